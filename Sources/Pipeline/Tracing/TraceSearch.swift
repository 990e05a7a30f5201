import Analysis
import Input
import Primitives
import Reports

/// Searches all records for lines about the traced subject that produced no event: routine lines and unmatched ones.
///
/// Repeated lines, mainly heartbeats, are collapsed into one row with a count.
struct TraceSearch {
  let subject: TraceSubject
  let window: TimeWindow
  private(set) var rows: [Report.TraceRow] = []
  /// The number of `trace` output lines dropped because of `TraceEventCollector.maxRows`.
  private(set) var dropped = 0

  /// The `file:line` locations of records that are already in the trace.
  let listedLocations: Set<String>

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
  /// `template` supplies the node and log of each row, and `ahead` is the node's clock offset in ms.
  /// - Complexity: O(bytes)
  mutating func scan(
    _ stream: DiscoveredStream, _ template: Report.TraceRow, zoneMinutes: Int16, ahead: Int64
  ) {
    guard !stream.files.contains(where: \.isStandardInput) else { return }
    var count = 0
    var runs: [String: RepeatedLines] = [:]
    RawRecordReader.read(stream) { batch in
      unsafe batch.buffer.withUnsafeBytes { buffer in
        for record in batch.records where unsafe subject.isIn(record, buffer) {
          var row = template
          if record.timestamp != Record.noTimestamp {
            let zone = record.zoneMinutes == Record.noZone ? zoneMinutes : record.zoneMinutes
            let at = record.timestamp - Int64(zone) * 60_000 - ahead
            guard window.contains(Instant(at), local: record.timestamp) else { continue }
            row.at = at
          }
          row.evidence = "\(stream.files[Int(record.ref.file)].shown):\(record.ref.line)"
          if let place = row.evidence, listedLocations.contains(place) { continue }
          let bytes = unsafe buffer[Int(record.bytes.start)..<Int(record.bytes.end)]
          row.setText(unsafe Array(bytes))
          let kind = TraceSearch.kind(row.says.en)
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
    rows[run.rowIndex].says = Report.Text(
      en: "\(run.count) × until \(until): \(says.en)", zh: "至 \(until) 共 \(run.count) 次：\(says.zh)")
  }

  /// Returns a key for grouping similar lines: a request's method, path and status, or else the start of the line
  /// without digits.
  private static func kind(_ line: String) -> String {
    let parts = line.split(separator: "\"", maxSplits: 2, omittingEmptySubsequences: false)
    if parts.count == 3, parts[1].hasSuffix("HTTP/1.1") || parts[1].hasSuffix("HTTP/1.0") {
      return "\(parts[1].prefix { $0 != "?" }) \(parts[2].prefix(4))"
    }
    return String(line.prefix(60).filter { !$0.isNumber })
  }

  /// Returns the `trace` output lines sorted by time and node, up to the limit, followed by a count of any omitted
  /// ones.
  func sorted() -> [Report.TraceRow] {
    let all = rows.sorted { ($0.at ?? .min, $0.node) < ($1.at ?? .min, $1.node) }
    var kept = Array(all.prefix(TraceEventCollector.maxRows))
    let missing = dropped + all.count - kept.count
    if missing > 0 { kept.append(.more(missing)) }
    return kept
  }
}

/// Collects the events about one traced subject during a run.
struct TraceEventCollector: Sendable {
  let subject: TraceSubject
  var matcher: TraceMatcher
  let window: TimeWindow
  /// The maximum number of `trace` output lines kept; further ones are only counted.
  static let maxRows = 20_000
  /// The maximum number of bytes shown per record.
  static let longest = 600
  private(set) var events: [Event] = []
  private(set) var dropped = 0

  init(_ subject: TraceSubject, _ window: TimeWindow) {
    self.subject = subject
    self.window = window
    matcher = TraceMatcher(subject)
  }

  /// Stores an event if it matches the subject, and returns the service that it refers to.
  mutating func observe(_ event: Event, zoneMinutes: Int, _ names: SymbolTable) -> ServiceID? {
    guard !event.kind.isPulse, !event.hasCompanionEvent,
      window.contains(
        event.at, local: event.written.milliseconds + Int64(zoneMinutes) * 60_000),
      matcher.matches(event, zoneMinutes: zoneMinutes, names)
    else { return nil }
    if events.count < TraceEventCollector.maxRows { events.append(event) } else { dropped += 1 }
    guard subject.moment == nil else { return nil }
    return event.instance.isNone ? event.service : names.service(event.instance)
  }

  /// Returns one line of `trace` output per event, quoting the event's record.
  func rows(nodeNames: [String], names: SymbolTable, texts: some EvidenceLoader) -> [Report
    .TraceRow]
  {
    // A failed call is also a logged error.
    let calls = Set(events.filter { $0.kind == .callFailed }.map(\.evidence))
    let events = events.filter { $0.kind == .callFailed || !calls.contains($0.evidence) }
    let bytes = texts.texts(events.map(\.evidence))
    let rows = zip(events, bytes).map { event, record in
      var row = Report.TraceRow(Citation(event), record, nodeNames: nodeNames, texts: texts)
      row.says = ConsumerTraceText.of(event, names) ?? row.says
      row.mark = TraceEventCollector.mark(event)
      return row
    }
    return dropped > 0 ? rows + [.more(dropped)] : rows
  }

  /// Returns `trace` output lines for operations that concern the traced subject but whose log lines do not name it.
  ///
  /// This happens for console requests, whose bodies are not logged.
  func operationRows(_ report: Report, beside rows: [Report.TraceRow]) -> [Report.TraceRow] {
    let listed = Set(rows.compactMap(\.evidence))
    let operations = report.operations.filter { subject.matches($0) }
    let cited = report.evidence.read(operations.flatMap(\.evidence))
    let places = Dictionary(firstOf: cited.map { ($0.id, $0) })
    return operations.compactMap { operation in
      // The node that executes a forwarded request may log it before the node that received it.
      let lines = operation.evidence.compactMap { places[$0] }
      guard
        let opener = lines.first(where: { $0.node == operation.requestedAt?.node }) ?? lines.first,
        !listed.contains("\(opener.file):\(opener.line)")
      else { return nil }
      var row = Report.TraceRow()
      row.at = operation.began ?? opener.at
      row.node = opener.node
      row.written = opener.written
      row.says = Wording.trace(operation)
      row.evidence = "\(opener.file):\(opener.line)"
      row.mark = .operation
      return row
    }
  }

  private static func mark(_ event: Event) -> Report.TraceRow.RowMarker {
    switch event.kind {
    case .register, .deregister, .update: event.status >= 400 ? .trouble : .operation
    case .clientChange, .datumAdded, .datumEnabled, .listed: .shown
    case .datumDisabled: .hidden
    case .clientRemove, .clientDisconnect, .datumRemoved, .unlisted, .autoDelete: .gone
    case .beatRefused, .autoDeleteFailed, .distroSyncFailed, .distroSyncCancelled, .pushFailed,
      .forwardFailed, .verifyInvalid:
      .trouble
    case .consumerAdded, .consumerChanged: event.isListedHealthy ? .shown : .hidden
    case .consumerDropped: .gone
    case .callFailed, .connectionLost: .trouble
    case .distroEnd: event.flags.contains(.ok) ? .plain : .trouble
    case .push: event.publishedSize >= 0 && event.listSize < event.publishedSize ? .hidden : .plain
    default: .plain
    }
  }
}

extension Report.TraceRow {
  /// Creates a row that quotes a record; `record` is nil if it can no longer be read.
  init(_ line: Citation, _ record: [UInt8]?, nodeNames: [String], texts: some EvidenceLoader) {
    self.init()
    at = line.at.milliseconds
    node = nodeNames[Int(line.node.rawValue)]
    log = line.log.name
    setText(record ?? [])
    evidence = "\(texts.file(line.ref)):\(line.ref.line)"
  }

  /// Returns a row that says how many rows were omitted.
  static func more(_ count: Int) -> Report.TraceRow {
    var row = Report.TraceRow()
    row.says = Report.Text(en: "… \(count) more", zh: "… 还有 \(count) 条")
    return row
  }

  /// Sets the row's text and written timestamp from the first line of a record.
  mutating func setText(_ record: [UInt8]) {
    let line = RecordExcerpt.text(record.span, limit: TraceEventCollector.longest).text.prefix {
      $0 != "\n"
    }
    let isDated = line.first?.isNumber == true && line.dropFirst(4).first == "-"
    // Spring Boot 3 writes an offset after the milliseconds.
    let rest =
      line.dropFirst(10).first == "T"
      ? line.drop { $0 != " " }.drop { $0 == " " } : line.dropFirst(24)
    let message = String(isDated ? rest : line)
    written = Report.Evidence.timestamp(String(line))
    says = Report.Text(en: message, zh: message)
  }
}
