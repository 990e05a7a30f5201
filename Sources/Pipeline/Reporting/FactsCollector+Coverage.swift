import Events
import Input
import Outputs
import Primitives

/// Accounts for every input byte as parsed, unparsed, skipped or unreadable.
extension FactsCollector {
  /// Returns the files that were skipped or not recognised, sorted by reason and name.
  func skippedFiles() -> [(row: Facts.SkippedInput, errors: [InputError])] {
    var made = skipped.filter { $0.reason != .ownOutput }.map { count($0) }
    for source in sources where !source.isLog {
      made += source.files.enumerated().map { index, file in (row(source, index, file), []) }
    }
    // A path that is named twice is one file.
    for duplicate in duplicates where duplicate.path != duplicate.original {
      var one = Facts.SkippedInput()
      one.node = InputText(duplicate.node)
      one.file = InputText(shown(duplicate.path))
      one.reason = .duplicate
      one.bytes = duplicate.size
      one.original = InputText(shown(duplicate.original))
      made.append((one, []))
    }
    func key(_ row: Facts.SkippedInput) -> (Int, InputText, InputText) {
      (row.reason.rank, row.file, row.node ?? "")
    }
    return made.sorted { key($0.row) < key($1.row) }
  }

  /// Returns the time range of the logs that were skipped as too old.
  func older() -> Facts.Interval? {
    let files = skipped.filter { $0.reason == .older }.map(\.file)
    guard let first = files.compactMap(\.firstTimestamp).min() else { return nil }
    if let begin = plan.readingStart?.times.values.max(), first <= begin {
      return Facts.Interval(from: first, to: begin)
    }
    // Live reports are built every few seconds, so they read the end of the newest file only.
    let last = files.filter { !$0.isEncoded }.max {
      ($0.firstTimestamp ?? 0) < ($1.firstTimestamp ?? 0)
    }
    let ends = (countsSkipped ? files : last.map { [$0] } ?? []).compactMap { $0.lastTimestamp() }
    return Facts.Interval(from: first, to: ends.max() ?? first)
  }

  /// The time from which all logs were read, if older ones were left unread.
  var readFrom: Instant? {
    guard let first = analyzer.firstAt, let last = analyzer.lastAt else { return nil }
    var times: [Instant] = []
    if let begins = plan.readingStart?.times, !begins.isEmpty {
      // A node without records has no zone.
      let read = sources.filter { $0.run.coverage.total.records > 0 }.map(\.run.node)
      times = [first]
      for node in Set(read) where analyzer.clusterState.isPrimary(node) {
        guard let begin = begins[nodeNames[node]],
          let zone = analyzer.timeline.zones(of: node).first
        else { continue }
        times.append(Instant(begin - Int64(zone.minutes) * 60_000))
      }
    }
    if plan.leavesOutOlder, skipped.contains(where: { $0.reason == .older }) { times.append(first) }
    if plan.hasUnfetchedLogs, let period = plan.fetchedPeriod {
      // Logs that were written since then cannot end earlier, unless their clock is another.
      let lengthMs = period.upperBound - period.lowerBound
      times.append(period.lowerBound <= last ? period.lowerBound : last - lengthMs)
    }
    return times.max().map { min(max($0, first), last) }
  }

  /// How far the timestamps of the first node, which those of the options refer to, are ahead of UTC.
  var firstZoneOffsetMs: Int64 {
    Int64(analyzer.timeline.zones(of: NodeID(1)).first?.minutes ?? plan.machineZone) * 60_000
  }

  /// Whether a log of a node may be empty or absent only because all its lines are older than those that were read.
  func mayBeOnlyOlder(_ node: InputText, _ log: LogKind) -> Bool {
    let last = skipped.last {
      $0.reason == .older && InputText($0.node) == node
        && LogKind.of(fileName: $0.file.path.lastComponent.text) == log
    }
    // An access log that was written steadily and then ends may have been switched off.
    return log == .access ? last?.file.endsQuietly == true : plan.hasUnfetchedLogs || last != nil
  }

  private func count(_ file: SkippedFile) -> (row: Facts.SkippedInput, errors: [InputError]) {
    var one = Facts.SkippedInput()
    one.node = file.node.isEmpty ? nil : InputText(file.node)
    one.file = InputText(file.file.shown)
    one.bytes = file.file.size
    one.reason =
      switch file.reason {
      case .noLog, .ownOutput: .noLog
      case .binary: .binary
      case .otherCompression: .otherCompression
      case .otherEncoding: .otherEncoding
      case .older: .older
      case .repeated: .duplicate
      case .besideNodes: .besideNodes
      case .clientLog: .clientLog
      case .unrecognised: .unrecognised
      }
    // The size of a shared file includes the lines of all its writers.
    let isShared = file.reason == .noLog && file.file.readOptions.label != nil
    if isShared { one.bytes = 0 }
    guard isShared || [.besideNodes, .clientLog, .duplicate, .unrecognised].contains(one.reason)
    else { return (one, []) }
    guard countsSkipped else {
      if !isShared, one.reason != .duplicate { one.errorLines = recentErrorLines(in: file.file) }
      return (one, [])
    }
    let count = SkippedFileStatistics(file.file, redacts: plan.redacts)
    one.bytes = count.bytes
    one.lines = count.lines
    if one.reason != .duplicate { one.errorLines = count.errorLines.count }
    one.shape = one.reason == .unrecognised ? count.shape : nil
    return (one, count.errors)
  }

  /// Returns the report's skipped-file entry for a file that was read but is not a Nacos server log.
  private func row(_ source: Source, _ index: Int, _ file: DiscoveredFile) -> Facts.SkippedInput {
    var one = Facts.SkippedInput()
    one.node = name(of: source.run.node)
    one.file = InputText(file.shown)
    one.reason = source.run.kind == .client ? .clientLog : .unrecognised
    let counts = source.run.coverage.files.first { Int($0.file) == index }?.counts
    one.bytes = counts?.bytes ?? 0
    one.lines = counts?.lines ?? 0
    guard one.reason == .unrecognised, !file.isStandardInput else { return one }
    if countsSkipped {
      let statistics = SkippedFileStatistics(file, redacts: plan.redacts)
      (one.shape, one.errorLines) = (statistics.shape, statistics.errorLines.count)
    } else {
      one.errorLines = recentErrorLines(in: file)
    }
    return one
  }

  /// Counts the error lines at the end of a file, which is cheap enough for every live report.
  private func recentErrorLines(in file: DiscoveredFile) -> Int64 {
    var counter = ErrorLineCounter()
    counter.append((file.lastBytes() ?? [])[...])
    return counter.count
  }

  /// Returns the display path of a file, abbreviated like that of a source file in the same directory if there is one.
  private func shown(_ path: Path) -> String {
    for file in sources.lazy.flatMap(\.files) where file.path == path { return file.shown }
    for file in sources.lazy.flatMap(\.files) where file.path.parent == path.parent {
      let name = file.path.lastComponent.text
      guard file.shown.hasSuffix(name) else { continue }
      return String(file.shown.dropLast(name.count)) + path.lastComponent.text
    }
    return path.text
  }

  func totals(_ skipped: [Facts.SkippedInput]) -> Facts.ByteTotals {
    var all = Facts.ByteTotals()
    // A shared file is listed once per writer but counts as one file.
    let parted = self.skipped.map(\.file).filter { !$0.sharedFiles.isEmpty }
    let shared = parted + sources.filter(\.isLog).flatMap(\.files)
    all.files = skipped.count - parted.count
    all.files -= self.skipped.count {
      $0.file.skippedPrefix.bytes > 0 && $0.file.sharedFiles.isEmpty
    }
    all.files += Set(shared.flatMap(\.sharedFiles)).count
    for source in sources where source.isLog {
      let counts = source.run.coverage.total
      all.files += source.files.count(where: \.sharedFiles.isEmpty)
      all.bytes += counts.bytes
      let unparsed = source.run.unmatchedBytes + source.run.reader.crowdedOut.bytes
      all.unparsed += unparsed
      // In live mode, the incomplete last record counts as parsed.
      all.parsed += counts.recordBytes + counts.unaccountedBytes - unparsed
      all.separators += counts.separatorBytes
      all.cut += counts.cutBytes
      let missing = unread(source)
      all.unreadable += missing
      all.bytes += missing
    }
    for file in skipped {
      all.bytes += file.bytes
      if file.reason == .otherCompression || file.reason == .otherEncoding {
        all.unreadable += file.bytes
      } else {
        all.skipped += file.bytes
      }
    }
    return all
  }

  /// Returns the number of bytes of uncompressed files that were not read because of an error.
  private func unread(_ source: Source) -> Int64 {
    guard !source.run.errors.isEmpty else { return 0 }
    var missing: Int64 = 0
    for (index, file) in source.numberedFiles where !file.isEncoded && !file.isStandardInput {
      let counts = source.run.coverage.files.first { Int($0.file) == index }?.counts
      missing += max(0, file.size - file.skippedPrefix.bytes - (counts?.bytes ?? 0))
    }
    return missing
  }

  /// Returns a problem for each unrecognised file that was given explicitly or has a Nacos log name.
  func unrecognisedFileProblems(_ skipped: [Facts.SkippedInput]) -> [Facts.InputProblem] {
    let files = self.skipped.map(\.file) + sources.flatMap(\.files)
    func called(_ names: [String]) -> Set<String> {
      let paths = Set(names.map { Path($0).normalized })
      return Set(files.filter { paths.contains(Path($0.sourceName)) }.map(\.shown))
    }
    let explicit = called(plan.sources.map(\.path)).subtracting(called(errors.map(\.source)))
    let blank = Set(files.filter { $0.size > 0 && $0.isBlank }.map(\.shown))
    return skipped.compactMap { row in
      guard row.reason == .unrecognised || row.reason == .binary, row.bytes > 0,
        !blank.contains(row.file.unredacted),
        explicit.contains(row.file.unredacted)
          || FactsCollector.isNamedAsNacosLog(row.file.unredacted)
      else { return nil }
      return .unrecognised(row)
    }
  }

  /// Whether a file has the name of a Nacos log whose lines begin with a timestamp.
  ///
  /// Those of the JVM's GC log (`nacos_gc.log.0`) and of `config-pull-check.log` need not, and no rule misses them.
  private static func isNamedAsNacosLog(_ shown: String) -> Bool {
    let name = shown.split(separator: "/").last.map(String.init) ?? shown
    let hasOwnFormat = ["nacos_gc", "config-pull-check"].contains(where: name.hasPrefix)
    return !hasOwnFormat && LogKind.of(fileName: name) != .unknown
  }

  func late(_ texts: some EvidenceLoader) -> [Facts.LateRecordSummary] {
    analyzer.late.byFile.map { key, count in
      var row = Facts.LateRecordSummary()
      row.node = name(of: key.node)
      row.file = InputText(
        texts.file(RecordRef(source: key.source, file: key.file, offset: 0, length: 0, line: 0)))
      row.count = count.records
      row.interval = Facts.Interval(count.first, count.last)
      row.latestMs = count.latest
      return row
    }
    .sorted { ($0.node, $0.file) < ($1.node, $1.file) }
  }
}

extension DiscoveredFile {
  /// Whether the last lines of a plain log are further apart than those of one that is written steadily.
  fileprivate var endsQuietly: Bool {
    let stamps = (lastBytes() ?? []).split(separator: 0x0A).compactMap { line -> Int64? in
      if case .server(let stamp) = LogLineKind(line) { stamp } else { nil }
    }
    guard let first = stamps.first, let last = stamps.last else { return false }
    return last - first >= Int64(stamps.count - 1) * Tolerance.regularPause
  }
}

/// Statistics of a skipped file: its bytes, its lines, and the shape of its first line.
struct SkippedFileStatistics: Sendable {
  private(set) var bytes: Int64 = 0
  private(set) var lines: Int64 = 0
  private(set) var errorLines = ErrorLineCounter()
  /// The first non-blank line, redacted and with variable parts replaced; nil if there is none.
  private(set) var shape: InputText?
  /// The errors that occurred while reading the file.
  private(set) var errors: [InputError] = []

  /// The size of one read in bytes.
  private static let readSize = 256 * 1024

  /// Reads and counts the whole file.
  /// - Complexity: O(bytes)
  init(_ file: DiscoveredFile, redacts: Bool) {
    var reader = StreamReader(DiscoveredStream(file), source: SourceID(0))
    var buffer = [UInt8](repeating: 0, count: SkippedFileStatistics.readSize)
    var last = UInt8(ascii: "\n")
    while true {
      let result = unsafe buffer.withUnsafeMutableBytes { unsafe reader.read(into: $0) }
      switch result {
      case .end:
        if last != UInt8(ascii: "\n") { lines += 1 }
        return
      case .failed(let error): errors.append(error)
      case .chunk(let chunk):
        guard chunk.count > 0 else { continue }
        if shape == nil { shape = SkippedFileStatistics.shape(buffer[..<chunk.count], redacts) }
        errorLines.append(buffer[..<chunk.count])
        bytes += Int64(chunk.count - chunk.fillers)
        let ends = unsafe buffer[..<chunk.count].withUnsafeBytes {
          unsafe ByteSearch.count(0x0A, in: $0)
        }
        lines += Int64(ends - chunk.fillers)
        last = buffer[chunk.count - 1]
      }
    }
  }

  private static func shape(_ bytes: ArraySlice<UInt8>, _ redacts: Bool) -> InputText? {
    let lines = bytes.split { $0 == UInt8(ascii: "\n") || $0 == UInt8(ascii: "\r") }
    guard let first = lines.first(where: { $0.contains { $0 > 0x20 } }) else { return nil }
    let line = Array(first)
    var folded: [UInt8] = []
    UnmatchedLineCounter.fold(line.span, redacts: redacts, into: &folded)
    return InputText(String(decoding: folded, as: UTF8.self))
  }
}
