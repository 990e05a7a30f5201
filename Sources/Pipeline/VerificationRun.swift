package import Events
import Input
package import Outputs
import Primitives

/// Checks the lines that a report cites against the log files, even if those were moved or rotated.
package struct VerificationRun {
  private let plan: RunOptions
  private let patterns: ExtractionPlan

  /// Creates a run that uses the read options of `plan` and ignores its sources.
  package init(_ plan: RunOptions, _ patterns: ExtractionPlan) {
    self.plan = plan
    self.patterns = patterns
  }

  /// Compares each cited line with its hash in the report.
  ///
  /// Files are searched for in `root` if it is given, otherwise at their original locations and then in `directories`.
  /// - Complexity: O(files found), plus O(bytes) of the logs that were rotated
  package func verify(_ report: Facts, root: String?, directories: [String])
    -> EvidenceVerification
  {
    let evidence = report.evidence.all
    let names = Set(evidence.map(\.file.unredacted)).filter { !VerificationRun.isStream($0) }
    var sources =
      root == nil
      ? report.sources.filter { $0.location != "-" }
        .map { SourceArgument(node: $0.node?.unredacted, path: $0.location.unredacted) } : []
    var streams = discover(sources)
    if streams.isEmpty {
      sources = LogLocator.sources(of: names, in: root.map { [$0] } ?? directories)
      if sources.isEmpty, let root { sources = [SourceArgument(path: root)] }
      streams = discover(sources)
    }
    var states = CitedLineLocator(evidence: evidence, streams: streams)
    states.checkOriginalOffsets()
    // If a source is a single file, its rotated files are next to it.
    let places = root == nil ? places(ofFiles: sources) : []
    let beside = places.isEmpty ? [] : LogLocator.sources(of: Set(states.lost), in: places)
    states.searchOtherFiles(among: beside.isEmpty ? [] : discover(beside))
    return EvidenceVerification(
      rows: states.rows(), places: Set(sources.map { InputText($0.path) }).sorted())
  }

  /// Whether a name is that of standard input.
  static func isStream(_ file: String) -> Bool { file.isEmpty || file == "-" }

  /// Returns the grandparent directory of each source that is a file: `/logs` for `/logs/node1/naming-server.log`.
  private func places(ofFiles sources: [SourceArgument]) -> [String] {
    let files = sources.map { Path($0.path) }
      .filter { (try? SystemCalls.status(of: $0).kind) != .directory }
    return Set(files.map { $0.parent.parent.text }).sorted()
  }

  private func discover(_ sources: [SourceArgument]) -> [DiscoveredStream] {
    guard !sources.isEmpty else { return [] }
    let found = SourceDiscovery(
      sources, layouts: plan.layouts, zones: plan.zones, normalizer: plan.normalizer(patterns))
    return found.nodes.flatMap(\.streams) + found.skipped.map { DiscoveredStream($0.file) }
  }
}

extension DiscoveredStream {
  init(_ file: DiscoveredFile) {
    self.init(
      directory: file.path.parent, name: DiscoveredStream.name(of: file.path.text), files: [file])
  }
}

/// Reads the records of a stream without matching patterns or extracting events.
enum RawRecordReader {
  /// Calls `body` with each batch of records until the stream ends or `body` returns false.
  ///
  /// Read errors go to the error closure, which returns false to stop. By default they are skipped, because the main
  /// run reports them.
  /// - Complexity: O(bytes read)
  static func read(
    _ stream: DiscoveredStream, readSize: Int = 256 * 1024,
    onError goesOn: (InputError) -> Bool = { _ in true }, _ body: (borrowing RecordBatch) -> Bool
  ) {
    var reader = StreamReader(stream, source: SourceID(0))
    var framer = RecordFramer(source: SourceID(0), readSize: readSize)
    while true {
      switch unsafe framer.readRecords({ unsafe reader.read(into: $0) }) {
      case .chunk: guard body(framer.batch) else { return }
      case .failed(let error): guard goesOn(error) else { return }
      case .end:
        framer.finish()
        _ = body(framer.batch)
        return
      }
    }
  }

  /// Whether a file has a record whose timestamp, as written, lies in the range.
  /// - Complexity: O(bytes in front of the first such record)
  static func hasRecord(_ time: ClosedRange<Int64>, in file: DiscoveredFile) -> Bool {
    var isFound = false
    read(DiscoveredStream(file), readSize: 64 * 1024) { batch in
      isFound = batch.records.contains { time.contains($0.timestamp) }
      return !isFound
    }
    return isFound
  }
}
