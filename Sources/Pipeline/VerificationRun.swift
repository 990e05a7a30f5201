package import Analysis
import Input
import Primitives
package import Reports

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
  package func verify(_ report: Report, root: String?, directories: [String])
    -> EvidenceVerification
  {
    let evidence = report.evidence.all
    let names = Set(evidence.map(\.file)).filter { !VerificationRun.isStream($0) }
    var sources =
      root == nil
      ? report.sources.filter { $0.location != "-" }
        .map { SourceArgument(node: $0.node, path: $0.location) } : []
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
    return EvidenceVerification(rows: states.rows(), places: Set(sources.map(\.path)).sorted())
  }

  /// Whether a name is that of standard input.
  fileprivate static func isStream(_ file: String) -> Bool { file.isEmpty || file == "-" }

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

/// Searches for a report's cited lines and tracks which have been found.
private struct CitedLineLocator {
  let evidence: [Report.Evidence]
  let streams: [DiscoveredStream]
  private(set) var found: [Int: (file: String, line: Int, isMoved: Bool)] = [:]
  /// The cited files that still exist, keyed by their names in the report.
  private(set) var present: [String: DiscoveredFile] = [:]

  /// The file names of the cited lines that have not been found.
  var lost: [String] { missing.map { evidence[$0].file } }

  private var missing: [Int] {
    evidence.indices.filter { found[$0] == nil && isCheckable(evidence[$0]) }
  }

  private func isCheckable(_ one: Report.Evidence) -> Bool {
    !one.sha256.isEmpty && !VerificationRun.isStream(one.file)
  }

  /// Checks the cited offsets in files with the cited names, including compressed copies.
  mutating func checkOriginalOffsets() {
    let byName = Dictionary(grouping: streams.flatMap(\.files)) {
      CitedLineLocator.bareName($0.shown)
    }
    for (name, places) in Dictionary(grouping: missing, by: { evidence[$0].file }) {
      let alike = (byName[CitedLineLocator.bareName(name)] ?? [])
        .map { (file: $0, common: CitedLineLocator.commonTail($0.shown, name)) }
        .sorted { ($0.common, $1.file.shown) > ($1.common, $0.file.shown) }
      // Accept a file in the same directory, or the only file with that name.
      if let best = alike.first, best.common > 1 || alike.count == 1 || !name.contains("/") {
        present[name] = best.file
      }
      var remaining = places
      for (file, _) in alike where !remaining.isEmpty { read(file, &remaining, name) }
    }
  }

  private mutating func read(_ file: DiscoveredFile, _ places: inout [Int], _ name: String) {
    var readBack = RecordRereader()
    readBack.add(SourceID(0), files: [file])
    let refs = places.map { index in
      RecordRef(
        source: SourceID(0), file: 0, offset: evidence[index].offset,
        length: UInt32(clamping: evidence[index].length), line: 0)
    }
    let texts = readBack.read(refs, cap: CitedRecordSearch.longest)
    let isSame = file.shown.split(separator: "/").last == name.split(separator: "/").last
    places = zip(places, texts).compactMap { index, text in
      guard let text, SHA256.hexadecimal(text.span) == evidence[index].sha256 else { return index }
      found[index] = (file.shown, evidence[index].line, !isSame)
      return nil
    }
  }

  /// Searches the rotated files of the same log for missing lines, then all other logs for lines whose file is gone.
  mutating func searchOtherFiles(among others: [DiscoveredStream]) {
    let all = streams + others
    let sets = Set(lost.map { DiscoveredStream.name(of: $0) })
    scan(missing, all.filter { sets.contains($0.name) })
    scan(
      missing.filter { present[evidence[$0].file] == nil }, all.filter { !sets.contains($0.name) })
  }

  private mutating func scan(_ places: [Int], _ streams: [DiscoveredStream]) {
    guard !places.isEmpty else { return }
    var search = CitedRecordSearch(places, of: evidence)
    for file in streams.flatMap(\.files) where search.missing > 0 { search.scan(in: file) }
    for (index, there) in search.found { found[index] = (there.file, there.line, true) }
  }

  func rows() -> [EvidenceVerification.CheckedLine] {
    evidence.enumerated().map { index, one in
      var row = EvidenceVerification.CheckedLine(
        one, isCheckable(one) ? lostState(one) : .unchecked)
      if let there = found[index] {
        row.state = there.isMoved ? .moved : .holds
        row.foundIn = there.file
        row.foundLine = there.line
      }
      return row
    }
  }

  /// Classifies a line that was not found: gone if its file is missing or now starts later, otherwise changed.
  private func lostState(_ one: Report.Evidence) -> EvidenceVerification.LineStatus {
    guard let file = present[one.file] else { return .gone }
    guard let first = file.firstTimestamp, let written = CitedLineLocator.timestamp(one.written)
    else {
      return .changed
    }
    return first > written ? .gone : .changed
  }

  /// Parses a timestamp such as `2026-11-23 07:12:20,427` into ms, as if it were UTC.
  private static func timestamp(_ written: String) -> Int64? {
    let numbers = written.split { !$0.isNumber }.compactMap { Int($0) }
    guard numbers.count >= 6, written.hasPrefix("2") else { return nil }
    return CivilCalendar.milliseconds(numbers)
  }

  /// Returns a file name without its directory and compression suffix.
  private static func bareName(_ file: String) -> String {
    let name = file.split(separator: "/").last ?? ""
    let packed = [".gz", ".zst", ".xz", ".bz2"].first { name.hasSuffix($0) }
    return String(name.dropLast(packed?.count ?? 0))
  }

  /// Returns the number of trailing components that two paths share; the file name always counts.
  private static func commonTail(_ one: String, _ other: String) -> Int {
    let parts = zip(one.split(separator: "/").reversed(), other.split(separator: "/").reversed())
    return 1 + parts.dropFirst().prefix { $0 == $1 }.count
  }
}

/// Scans files for cited records, identifying them by timestamp and hash.
struct CitedRecordSearch {
  /// Indices into `evidence` of the records to find, keyed by the fingerprint of their first line.
  private var wanted: [UInt64: [Int]] = [:]
  private let evidence: [Report.Evidence]
  private(set) var found: [Int: (file: String, line: Int)] = [:]
  private(set) var missing: Int

  /// The maximum number of bytes of a record that its hash covers.
  static let longest = 64 * 1024
  private static let readSize = 1 << 20

  init(_ places: [Int], of evidence: [Report.Evidence]) {
    self.evidence = evidence
    missing = places.count
    for index in places {
      let one = evidence[index]
      let written = Array((one.written.isEmpty ? one.text : one.written).utf8)
      let key =
        one.written.isEmpty
        ? CitedRecordSearch.fingerprint(written[...]) : Fingerprint.of(written.span)
      wanted[key, default: []].append(index)
    }
  }

  /// Scans a file from the start until all records are found or the file ends.
  /// - Complexity: O(bytes)
  mutating func scan(in file: DiscoveredFile) {
    var reader = StreamReader(DiscoveredStream(file), source: SourceID(0))
    var bytes: [UInt8] = []
    var line = 1
    var isOver = false
    while !isOver, missing > 0 {
      let known = bytes.count
      bytes += [UInt8](repeating: 0, count: CitedRecordSearch.readSize)
      let result = unsafe bytes.withUnsafeMutableBytes { buffer in
        unsafe reader.read(into: UnsafeMutableRawBufferPointer(rebasing: buffer[known...]))
      }
      let chunk: FileChunk? = if case .chunk(let chunk) = result { chunk } else { nil }
      isOver = chunk?.endsFile ?? true
      bytes.removeLast(bytes.count - known - (chunk?.count ?? 0))
      let seen = scanLines(bytes, file.shown, line: &line, isLast: isOver)
      bytes.removeFirst(seen)
    }
  }

  /// Checks each line that is followed by enough bytes for a whole record, and returns the number of bytes consumed.
  private mutating func scanLines(
    _ bytes: [UInt8], _ file: String, line: inout Int, isLast: Bool
  ) -> Int {
    var start = 0
    while start < bytes.count, isLast || start + CitedRecordSearch.longest <= bytes.count {
      let end = ByteSearch.find(0x0A, in: bytes.span, from: start) ?? bytes.count
      if end == bytes.count, !isLast { break }
      compare(bytes, start, end, file, line)
      start = end + 1
      line += 1
    }
    return min(start, bytes.count)
  }

  private mutating func compare(
    _ bytes: [UInt8], _ start: Int, _ end: Int, _ file: String, _ line: Int
  ) {
    let key = CitedRecordSearch.fingerprint(bytes[start..<end])
    guard let places = wanted[key] else { return }
    for index in places where found[index] == nil {
      let length = min(Int(evidence[index].length), CitedRecordSearch.longest)
      guard start + length <= bytes.count,
        SHA256.hexadecimal(Array(bytes[start..<start + length]).span) == evidence[index].sha256
      else { continue }
      found[index] = (file, line)
      missing -= 1
    }
  }

  /// Returns a hash of the line's timestamp, or of its first bytes if it has none.
  private static func fingerprint(_ line: ArraySlice<UInt8>) -> UInt64 {
    func isDigit(_ byte: UInt8?) -> Bool { byte?.isDigit ?? false }
    var part = line.prefix(16).prefix { $0 != 0x0A }
    if line.count >= 23, isDigit(line.first), line.dropFirst(4).first == UInt8(ascii: "-") {
      part = line.prefix(23)
    } else if let open = line.firstIndex(of: UInt8(ascii: "[")),
      let close = line[open...].prefix(42).firstIndex(of: UInt8(ascii: "]")),
      isDigit(line[open...].dropFirst().first)
    {
      part = line[(open + 1)..<close]
    }
    return Fingerprint.of(part.span)
  }
}

extension DiscoveredStream {
  init(_ file: DiscoveredFile) {
    self.init(directory: file.path.parent, name: "", files: [file])
  }
}

/// Reads the records of a stream without matching patterns or extracting events.
enum RawRecordReader {
  /// Calls `body` with each batch of records until the stream ends or `body` returns false.
  ///
  /// `input` supplies standard input, including the bytes already read from it. Read errors go to the error closure,
  /// which returns false to stop. By default they are skipped, because the main run reports them.
  /// - Complexity: O(bytes read)
  static func read(
    _ stream: DiscoveredStream, readSize: Int = 256 * 1024, input: SpooledInput? = nil,
    onError goesOn: (InputError) -> Bool = { _ in true }, _ body: (borrowing RecordBatch) -> Bool
  ) {
    var reader = StreamReader(stream, source: SourceID(0), input: input)
    var framer = RecordFramer(source: SourceID(0), readSize: readSize)
    while true {
      switch unsafe framer.readRecords({ unsafe reader.read(into: $0) }) {
      case .chunk: guard body(framer.batch) else { return }
      case .failed(let trouble): guard goesOn(trouble) else { return }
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
