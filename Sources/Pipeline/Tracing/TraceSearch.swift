import Cluster
import Events
import Input
import Outputs
import Primitives

/// Searches all records for lines about the traced subject that produced no event: routine lines and unmatched ones.
///
/// Repeated lines, mainly heartbeats, are collapsed into one row with a count.
struct TraceSearch {
  /// A record is shown if it matches any of these.
  var subjects: [TraceSubject]
  let window: TimeWindow
  private(set) var rows: [TraceRow] = []
  /// The number of `trace` output lines dropped because of `TraceEventCollector.maxRows`.
  private(set) var dropped = 0

  /// The `file:line` locations of records that are already in the trace.
  let listedLocations: Set<InputText>

  /// The maximum gap in ms between similar log lines that are collapsed into one line of `trace` output.
  ///
  /// Clients read a list every 10 s.
  private static let maxGapMs: Int64 = 30_000

  /// A series of similar lines, of which only the first is stored in `rows`.
  private struct RepeatedLines {
    var rowIndex: Int
    var count = 1
    /// The timestamp of the last line, as written.
    var last: Int64
  }

  /// Reads a stream again and adds rows for the records that match the subject.
  ///
  /// `template` supplies the node and log of each row, `ahead` is the node's clock offset in ms, and `clock` removes
  /// its steps.
  /// - Complexity: O(bytes)
  mutating func scan(
    _ stream: DiscoveredStream, _ template: TraceRow, zoneMinutes: Int16, ahead: Int64,
    clock: ClockChangeCorrector
  ) {
    guard !stream.files.contains(where: \.isStandardInput) else { return }
    var count = 0
    var runs: [String: RepeatedLines] = [:]
    var clock = clock
    RawRecordReader.read(stream) { batch in
      unsafe batch.buffer.withUnsafeBytes { buffer in
        for record in batch.records {
          if record.timestamp != Record.noTimestamp { clock.advance(to: record) }
          guard subjects.contains(where: { unsafe $0.isIn(record, buffer) }) else {
            continue
          }
          var row = template
          if record.timestamp != Record.noTimestamp {
            let zone = record.zoneMinutes == Record.noZone ? zoneMinutes : record.zoneMinutes
            let at = record.timestamp + clock.shift - Int64(zone) * 60_000 - ahead
            guard window.contains(Instant(at), local: record.timestamp) else { continue }
            row.at = at
          }
          let (file, line) = stream.files[Int(record.ref.file)].place(of: record.ref.line)
          row.evidence = "\(file):\(line)"
          if let place = row.evidence, listedLocations.contains(place) { continue }
          let bytes = unsafe buffer[record.bytes.indices]
          let kind = TraceSearch.kind(row.setText(unsafe Array(bytes)))
          if record.timestamp != Record.noTimestamp, var run = runs[kind],
            record.timestamp - run.last <= TraceSearch.maxGapMs
          {
            run.count += 1
            run.last = max(run.last, record.timestamp)
            runs[kind] = run
            continue
          }
          if let run = runs.removeValue(forKey: kind) { self.count(run) }
          count += 1
          guard count <= TraceEventCollector.maxRows else { continue }
          runs[kind] = RepeatedLines(rowIndex: rows.count, last: record.timestamp)
          rows.append(row)
        }
      }
      return true
    }
    for run in runs.values { self.count(run) }
    dropped += max(0, count - TraceEventCollector.maxRows)
  }

  /// Prefixes the output line for a series of similar log lines with their count and end time.
  private mutating func count(_ run: RepeatedLines) {
    guard run.count > 1 else { return }
    let until = RFC3339.text(run.last).dropFirst(11).prefix(8)
    let says = rows[run.rowIndex].says
    rows[run.rowIndex].says =
      WordingTrace.repeated(count: run.count, says: says, until: String(until)).message
  }

  /// Returns a key for grouping similar lines: a request's method, path and status, or else the start of the line
  /// without digits.
  private static func kind(_ line: String) -> String {
    let parts = line.split(separator: "\"", maxSplits: 2, omittingEmptySubsequences: false)
    if parts.count == 3, parts[1].hasSuffix("HTTP/1.1") || parts[1].hasSuffix("HTTP/1.0") {
      return "\(parts[1].prefix { $0 != "?" }) \(parts[2].prefix(4))"
    }
    return String(line.prefix(60).filter { !$0.isNumber })
      + (line.hasSuffix("false") ? " failed" : "")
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
    evidence = "\(texts.file(line.ref)):\(texts.line(line.ref))"
  }

  /// Returns a row that says how many rows were omitted.
  static func more(_ count: Int) -> TraceRow {
    var row = TraceRow()
    row.says = WordingTrace.more(count: count).message
    return row
  }

  /// Sets the row's text and written timestamp from the first line of a record, and returns the text.
  @discardableResult
  mutating func setText(_ record: [UInt8]) -> String {
    let line = RecordExcerpt.text(record.span, limit: TraceEventCollector.longest).text.prefix {
      $0 != "\n"
    }
    let isDated = line.first?.isNumber == true && line.dropFirst(4).first == "-"
    // Spring Boot 3 writes an offset after the milliseconds.
    let rest =
      line.dropFirst(10).first == "T"
      ? line.drop { $0 != " " }.drop { $0 == " " } : line.dropFirst(24)
    let message = String(isDated ? rest : line)
    written = InputText(Facts.Evidence.timestamp(String(line)))
    says = Message(message)
    return message
  }
}
