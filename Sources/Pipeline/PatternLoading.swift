import EmbeddedPatterns
package import Events
import Input
import Primitives

/// Loads the built-in patterns and those of `--patterns`.
///
/// A later pattern replaces an earlier one if it sets `override: true`.
package enum PatternLoading {
  package enum Failure: Error {
    case unreadable(file: String)
    case file(PatternFileError)
  }

  /// The amount of information that a command needs about each built-in pattern.
  package enum Detail {
    /// The tables for matching lines.
    case matching
    /// The tables plus each pattern's source, location and sample lines.
    case explaining
    /// Everything in the YAML files, which takes about ten times as long to load.
    case complete
  }

  // The built-in patterns are loaded on first use, once for all commands of a process (`mcp` and the tests run many).
  private static let matchingPlan = Result { () throws(YamlFileError) in
    try ExtractionPlan.shipped()
  }
  private static let explainingPlan = Result { () throws(YamlFileError) in
    try ExtractionPlan.shipped(withDetails: true)
  }
  private static let shippedFiles = Result { () throws(YamlFileError) in
    try ShippedPatterns.load(vocabulary: .events)
  }

  /// Loads the built-in patterns and the user's patterns; expressions are compiled on first use.
  /// - Returns: The extraction plan and a SHA-256 hash that identifies all pattern files.
  package static func load(paths: [String], detail: Detail = .matching) throws(Failure) -> (
    plan: ExtractionPlan, hash: String
  ) {
    var given: [(name: String, bytes: [UInt8])] = []
    for path in paths { given += try texts(at: path) }
    do throws(PatternFileError) {
      if paths.isEmpty, detail != .complete {
        let plan = try (detail == .explaining ? explainingPlan : matchingPlan).get()
        return (plan, ShippedPatterns.hash)
      }
      var files = try shippedFiles.get()
      for (name, bytes) in given {
        files.append(try PatternFile(name: name, text: SmallFile.text(bytes), vocabulary: .events))
      }
      var digest = SHA256()
      digest.update(Array(ShippedPatterns.hash.utf8).span)
      for (_, bytes) in given { digest.update(bytes.span) }
      let hash = given.isEmpty ? ShippedPatterns.hash : SHA256.hexadecimal(digest: digest.finish())
      return (ExtractionPlan(try PatternSet(files)), hash)
    } catch {
      throw .file(error)
    }
  }

  /// The file at `path` or, for a directory, its `.yml` and `.yaml` files, sorted by name.
  package static func texts(at path: String) throws(Failure) -> [(name: String, bytes: [UInt8])] {
    guard let names = SmallFile.names(in: Path(path)) else {
      return [(path, try bytes(of: Path(path)))]
    }
    let files = names.sorted().filter { $0.text.hasSuffix(".yml") || $0.text.hasSuffix(".yaml") }
    return try files.map { Path(path).appending($0) }
      .map { file throws(Failure) in (file.text, try bytes(of: file)) }
  }

  private static func bytes(of path: Path) throws(Failure) -> [UInt8] {
    if let bytes = SmallFile.bytes(of: path) { return bytes }
    throw .unreadable(file: path.text)
  }
}

/// Determines a stream's log kind from its first records, reusing one buffer for all streams.
struct LogKindProbe: ~Copyable {
  /// The maximum number of bytes sampled per file.
  static let reach = 256 * 1024
  /// The size of one read in bytes.
  ///
  /// A few dozen records identify most logs.
  private static let readSize = 16 * 1024

  private var matcher: PatternMatcher
  private var memory = RecordBatch()

  init(_ patterns: PatternSet) { matcher = PatternMatcher(patterns) }

  /// Returns a stream's log kind, or `.unknown` if neither its content nor its name is recognised.
  mutating func kind(of stream: DiscoveredStream) -> LogKind { verdict(on: stream).kind }

  /// The classification of a stream, based on its current content.
  struct Classification {
    var kind: LogKind
    /// Whether the log kind is certain to stay the same as the stream grows.
    var isFinal = true
    /// Whether the log kind was derived from the file name alone.
    var isByName = false
    /// Whether a server or an application wrote the stream, or nil if that is uncertain.
    var writer: WriterRole?
  }

  mutating func verdict(on stream: DiscoveredStream) -> Classification {
    if stream.isClientLog { return Classification(kind: .client, writer: .application) }
    if stream.files.contains(where: \.isCollectorLog) {
      return Classification(kind: .jvm)
    }
    var isFinal = false
    var vote = LogKindDetector(
      fileName: stream.name + (stream.name.contains(".") ? "" : ".log"),
      isUserExcerpt: stream.isUserExcerpt)
    for file in stream.files where !file.isStandardInput {
      var one = stream
      one.files = [file]
      var reader = StreamReader(one, source: SourceID(0))
      var framer = RecordFramer(source: SourceID(0), readSize: LogKindProbe.readSize)
      framer.borrow(&memory)
      var read = 0
      while read < LogKindProbe.reach, vote.decision == nil {
        guard case .chunk(let chunk) = unsafe framer.readRecords({ unsafe reader.read(into: $0) })
        else {
          framer.finish()
          vote.observe(framer.batch, matcher: &matcher)
          break
        }
        vote.observe(framer.batch, matcher: &matcher)
        read += chunk.count - chunk.fillers
      }
      framer.giveBack(&memory)
      isFinal = read >= LogKindProbe.reach
      if vote.decision != nil { break }
    }
    var kind = vote.decision ?? vote.conclusion
    let isByName = vote.isByName && kind != .client
    let writer: WriterRole? =
      kind == .client ? .application : kind.isServerLog && vote.showsServer ? .server : nil
    // Undated text is read only if it reports a failure, which comes from an application, a proxy or the system.
    if kind == .unknown, stream.files.contains(where: \.readOptions.isUndated) { kind = .client }
    return Classification(
      kind: kind, isFinal: isFinal || vote.decision != nil, isByName: isByName, writer: writer)
  }
}
