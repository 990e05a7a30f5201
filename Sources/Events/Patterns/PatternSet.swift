package import Primitives
internal import Synchronization

/// All pattern files of a run, ready to be matched.
///
/// Immutable, shared by all workers; each has its own `PatternMatcher`.
package final class PatternSet: Sendable {
  /// A field of a pattern: its name and the number of its capturing group, from 1.
  package struct NamedGroup: Sendable, Equatable {
    package var name: String
    package var group: Int
  }

  /// The patterns in matching order, indexed by `PatternIndex`.
  package let definitions: [PatternDefinition]
  /// The fields of each pattern, in the order of their groups; a request has none.
  package let fields: [[NamedGroup]]
  /// The patterns that identify the cause of an error, in definition order.
  package let reasons: [PatternIndex]
  /// Likely mistakes in the pattern files that do not prevent their use.
  package let warnings: [YamlFileError]
  let dispatch: PatternDispatchTable
  let requests: RequestPatternTable
  let expressions: [LazyCompiledRegex]
  let programs: FieldPrograms
  /// The search keywords of each pattern (see `PatternTables.words`).
  let words: [[UInt8]]
  private let byID: [String: Int]
  private let reasonSlot = AtomicLazyReference<KeywordIndex>()
  private let applicationSlot = AtomicLazyReference<KeywordIndex>()

  /// Combines pattern files into one set and builds its matching tables.
  /// - Throws: An error for a duplicate id, an unknown id or a cycle in `before`.
  package convenience init(_ files: [PatternFile]) throws(YamlFileError) {
    let linker = try PatternLinker(files)
    let tables = linker.definitions.map { PatternTables($0) }
    self.init(linker.definitions, tables, warnings: linker.warnings)
  }

  convenience init(
    _ definitions: [PatternDefinition], _ tables: [PatternTables], warnings: [YamlFileError] = []
  ) {
    var programs = FieldPrograms()
    for own in tables { programs.append(own.program) }
    self.init(
      definitions: definitions, fields: tables.map(\.fields),
      dispatch: PatternDispatchTable(zip(tables, definitions).map { ($0.literals, $1.logs) }),
      programs: programs, words: tables.map(\.words), warnings: warnings)
  }

  /// Creates a set from prebuilt tables.
  init(
    definitions: [PatternDefinition], fields: [[NamedGroup]], dispatch: PatternDispatchTable,
    programs: FieldPrograms, words: [[UInt8]], warnings: [YamlFileError] = []
  ) {
    self.warnings = warnings
    self.words = words
    self.definitions = definitions
    self.fields = fields
    self.dispatch = dispatch
    self.programs = programs
    reasons = definitions.indices.filter { definitions[$0].isReason }.map { PatternIndex($0) }
    var requests = RequestPatternTable()
    var expressions: [LazyCompiledRegex] = []
    var byID: [String: Int] = [:]
    byID.reserveCapacity(definitions.count)
    for (index, definition) in definitions.enumerated() {
      byID[definition.id] = index
      switch definition.shape {
      case .expression(let source): expressions.append(LazyCompiledRegex(source))
      case .request(let method, let path):
        expressions.append(LazyCompiledRegex("^"))
        requests.add(method: method, path: path, PatternIndex(index))
      }
    }
    self.requests = requests
    self.expressions = expressions
    self.byID = byID
  }

  /// The keyword index of the reason patterns for lines with masked digits, built when the first error record needs it.
  var reasonSearch: KeywordIndex {
    if let ready = reasonSlot.load() { return ready }
    let keywords = reasons.map {
      words[Int($0.rawValue)].map(\.maskingDigit).split(
        separator: 9, omittingEmptySubsequences: false)
    }
    return reasonSlot.storeIfNil(KeywordIndex(keywords))
  }

  /// The keyword index of the application log's candidates without a literal prefix, built on first use.
  var applicationSearch: KeywordIndex {
    if let ready = applicationSlot.load() { return ready }
    let log = dispatch.logs[LogKind.client.index]
    let keywords = dispatch.candidates[Int(log.first)...].prefix(Int(log.count)).map {
      [dispatch.arena[Int($0.inner.start)...].prefix(Int($0.inner.count))]
    }
    return applicationSlot.storeIfNil(KeywordIndex(keywords))
  }

  /// Whether a reason is for stack frames, which are searched only if no other line gives a cause.
  func matchesStackFrames(_ reason: PatternIndex) -> Bool {
    expressions[Int(reason.rawValue)].source.hasPrefix(#"^.*\bat "#)
  }

  package var count: Int { definitions.count }

  package subscript(index: PatternIndex) -> PatternDefinition {
    definitions[Int(index.rawValue)]
  }

  /// Whether a pattern declares an error above `info`; copying its definition for this took 3 % of an error storm.
  package func isFault(_ index: PatternIndex) -> Bool {
    definitions[Int(index.rawValue)].declaredError?.severity ?? .info > .info
  }

  /// Returns the pattern that matches an HTTP request, and the path without its context path; nil if none matches.
  ///
  /// A request without a method is one that Tomcat could not parse; pattern files write it as `- -`.
  ///
  /// The lookup is here because passing the table to another module would copy it, retaining and releasing each of its
  /// arrays.
  package func request(
    method: ByteRange, path: ByteRange, in buffer: Span<UInt8>
  ) -> (index: PatternIndex, tail: ByteRange)? {
    guard method.exists else {
      let dash = [UInt8(ascii: "-")]
      return requests.pattern(.other, ByteRange(0, 1), in: dash.span).map { ($0, .none) }
    }
    guard path.exists else { return nil }
    let verb = RequestPatternTable.method(buffer.extracting(Int(method.start)..<Int(method.end)))
    let tail = RequestPatternTable.apiPath(of: path, in: buffer)
    return requests.pattern(verb, tail, in: buffer).map { ($0, tail) }
  }

  package func index(of id: String) -> PatternIndex? { byID[id].map(PatternIndex.init) }
}
