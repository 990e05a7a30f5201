import Cluster
import Events
import Input
import Outputs
import Primitives

/// Makes rows of the lines about the traced subject that produced no event: routine lines and unmatched ones.
///
/// Repeated lines, mainly heartbeats, are collapsed into one row with a count.
struct TraceSearch {
  let window: TimeWindow
  private(set) var rows: [TraceRow] = []
  /// The number of `trace` output lines dropped because of `TraceEventCollector.maxRows`.
  private(set) var dropped = 0

  /// The records that are already in the trace.
  let listed: Set<RecordRef>

  /// The maximum gap in ms between similar log lines that are collapsed into one line of `trace` output.
  ///
  /// Clients read a list every 10 s.
  private static let maxGapMs: Int64 = 30_000

  /// A series of similar lines, with the row of the first.
  private struct RepeatedLines {
    var row: TraceRow
    let first: RecordRef
    var count = 1
    /// The timestamp of the last line, as written.
    var last: Int64
  }

  /// Adds the rows for the mentions in one stream.
  ///
  /// `template` supplies the node and log of each row, `ahead` is the node's clock offset in ms, and `clock` removes
  /// its steps.
  mutating func add(
    _ mentions: [TraceMentions.Mention], in stream: DiscoveredStream, _ template: TraceRow,
    zoneMinutes: Int16, ahead: Int64, clock: ClockChangeCorrector
  ) {
    var runs: [RepeatedLines] = []
    var runByKind: [UInt64: Int] = [:]
    var clock = clock
    for mention in mentions {
      let record = mention.record
      var time: Int64?
      if record.timestamp != Record.noTimestamp {
        clock.advance(to: record)
        let zone = record.zoneMinutes == Record.noZone ? zoneMinutes : record.zoneMinutes
        let at = record.timestamp + clock.shift - Int64(zone) * 60_000 - ahead
        guard window.contains(Instant(at), local: record.timestamp) else { continue }
        time = at
      }
      if listed.contains(record.ref) { continue }
      if time != nil, let index = runByKind[mention.kind],
        record.timestamp - TraceSearch.maxGapMs <= runs[index].last
      {
        runs[index].count += 1
        runs[index].last = max(runs[index].last, record.timestamp)
      } else if runs.count < TraceEventCollector.maxRows {
        var row = template
        let (file, line) = stream.files[Int(record.ref.file)].place(of: record.ref.line)
        (row.at, row.evidence) = (time, "\(file):\(line)")
        runByKind[mention.kind] = runs.count
        runs.append(RepeatedLines(row: row, first: record.ref, last: record.timestamp))
      } else {
        runByKind[mention.kind] = nil
        dropped += 1
      }
    }
    append(runs, from: stream)
  }

  /// Quotes the first line of each series, with their count and end time if there are more.
  private mutating func append(_ runs: [RepeatedLines], from stream: DiscoveredStream) {
    guard let source = runs.first?.first.source else { return }
    var texts = RecordRereader()
    texts.add(source, files: stream.files)
    for (run, text) in zip(runs, texts.read(runs.map(\.first))) {
      var row = run.row
      row.setText(text ?? [])
      if run.count > 1 {
        let until = String(RFC3339.text(run.last).dropFirst(11).prefix(8))
        row.says = WordingTrace.repeated(count: run.count, says: row.says, until: until).message
      }
      rows.append(row)
    }
  }

  /// Returns the `trace` output lines sorted by time and node, up to the limit, followed by a count of any omitted
  /// ones.
  func sorted() -> [TraceRow] {
    let all = rows.sorted { ($0.at ?? .min, $0.node) < ($1.at ?? .min, $1.node) }
    var kept = Array(all.prefix(TraceEventCollector.maxRows))
    let missing = dropped + all.count - kept.count
    if missing > 0 { kept.append(.more(missing)) }
    return kept
  }
}

extension TraceRow {
  /// Creates a row that quotes a record; `record` is nil if it can no longer be read.
  init(
    _ line: Citation, _ record: [UInt8]?, nodeNames: NodeTable<String>, texts: some EvidenceLoader
  ) {
    self.init()
    at = line.at.milliseconds
    node = InputText(nodeNames[line.node])
    log = InputText(line.log.name)
    setText(record ?? [])
    self.record = line.ref
    evidence = "\(texts.file(line.ref)):\(texts.line(line.ref))"
  }

  /// Returns a row that says how many rows were omitted.
  static func more(_ count: Int) -> TraceRow {
    var row = TraceRow()
    row.says = WordingTrace.more(count: count).message
    return row
  }

  /// Sets the row's text and written timestamp from the first line of a record.
  mutating func setText(_ record: [UInt8]) {
    let text = RecordExcerpt.text(record.span, limit: TraceEventCollector.longest).text
    written = InputText(Facts.Evidence.timestamp(text))
    says = Message(String(decoding: Self.message(of: Array(text.utf8)[...]), as: UTF8.self))
  }

  /// The first line of a record, without the date and time at its start.
  static func message(of record: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    var line = record[..<(record.firstIndex(of: 0x0A) ?? record.endIndex)]
    if line.last == 0x0D { line.removeLast() }
    guard line.first?.isDigit == true, line.dropFirst(4).first == UInt8(ascii: "-") else {
      return line
    }
    // Spring Boot 3 writes an offset after the milliseconds.
    return line.dropFirst(10).first == UInt8(ascii: "T")
      ? line.drop { $0 != 0x20 }.drop { $0 == 0x20 } : line.dropFirst(24)
  }
}
