/// The precomputed data for matching one pattern.
///
/// Built from the pattern's expression, or decoded twenty times faster from the tables embedded in the binary.
struct PatternTables {
  var fields: [PatternSet.NamedGroup] = []
  var literals = PatternLiterals()
  var program = FieldProgram()
  /// The tab-separated keywords of a reason pattern for `KeywordIndex`: the longest literal of each alternative.
  var words: [UInt8] = []

  /// Creates empty tables, as used by request patterns.
  init() {}

  init(_ definition: PatternDefinition) {
    guard case .expression(let source) = definition.shape else { return }
    let shape = ParsedRegex(source)
    fields = shape.groups
    program = FieldProgram(shape)
    // A reason pattern has no log; `PatternMatcher.reason` searches for it instead.
    if !definition.logs.isEmpty { literals = PatternLiterals(shape) }
    guard definition.isReason else { return }
    let longest = shape.alternativeRuns.map { runs in runs.max { $0.count < $1.count } ?? [] }
    words = Array(longest.joined(separator: [9]))
  }
}

/// The concatenated literals of one pattern, and the `PatternDispatchTable` candidates that refer to them.
struct PatternLiterals {
  private(set) var bytes: [UInt8] = []
  private(set) var candidates: [PatternDispatchTable.Candidate] = []

  init() {}

  init(_ shape: ParsedRegex) {
    var places: [[UInt8]: PatternDispatchTable.LiteralRange] = [:]
    func store(_ literal: [UInt8]) -> PatternDispatchTable.LiteralRange {
      if let place = places[literal] { return place }
      let place = PatternDispatchTable.LiteralRange(
        start: Int32(bytes.count), count: Int32(literal.count))
      bytes += literal
      places[literal] = place
      return place
    }
    func add(_ prefix: [UInt8], _ runs: [[UInt8]], from: Int = 0) {
      let inner = runs.max { $0.count < $1.count } ?? []
      candidates.append(
        PatternDispatchTable.Candidate(
          prefix: store(prefix), inner: store(inner), innerFrom: Int32(from)))
    }
    let prefixes = shape.prefixes
    guard prefixes.allSatisfy({ $0.count >= PatternDispatchTable.shortestKey }) else {
      for runs in shape.alternativeRuns { add([], runs) }
      return
    }
    let runs = shape.requiredRuns
    for prefix in prefixes {
      if runs.first == prefix {
        add(prefix, Array(runs.dropFirst()), from: prefix.count)
      } else {
        // A literal inside the prefix would filter nothing more.
        add(prefix, runs.filter { prefix.firstRange(of: $0) == nil })
      }
    }
  }

  /// Whether every literal lies within `bytes`.
  var isValid: Bool { candidates.allSatisfy { isInBounds($0.prefix) && isInBounds($0.inner) } }

  private func isInBounds(_ literal: PatternDispatchTable.LiteralRange) -> Bool {
    literal.start >= 0 && literal.count >= 0
      && Int(literal.start) + Int(literal.count) <= bytes.count
  }

  /// Encodes or decodes the literals and candidates.
  mutating func code(through text: inout PatternTableCoder) {
    text.code(bytes: &bytes)
    text.code(&candidates, of: PatternDispatchTable.Candidate()) { text, candidate in
      text.code(&candidate.prefix.start)
      text.code(&candidate.prefix.count)
      text.code(&candidate.inner.start)
      text.code(&candidate.inner.count)
      text.code(&candidate.innerFrom)
    }
  }
}
