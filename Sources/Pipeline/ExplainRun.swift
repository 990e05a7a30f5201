package import Analysis
package import Explaining
package import Input
package import Primitives

/// Runs `Explainer` on a text, standard input, a file, or one line of a file.
package struct ExplainRun {
  private let plan: ExtractionPlan
  private let log: LogKind
  private let layouts: LayoutFile?

  /// Creates a run with patterns that must have been loaded with their samples.
  ///
  /// `log` is the log kind of the lines; `unknown` tries all kinds. `layouts` gives custom line formats by file; all of
  /// them are tried for lines that do not come from a file.
  package init(_ plan: ExtractionPlan, log: LogKind, layouts: LayoutFile? = nil) {
    self.plan = plan
    self.log = log
    self.layouts = layouts
  }

  package func explain(_ text: [UInt8], _ body: (Explanation) -> Void) {
    var explainer = Explainer(plan, log: log, formats: layouts?.formats ?? [])
    explainer.consume(text, body)
    explainer.finish(body)
  }

  /// Explains standard input until it ends or `body` returns false.
  ///
  /// `body` may still be called for records that were already read.
  package func explainStandardInput(_ body: (Explanation) -> Bool) throws(InputError) {
    let stream = DiscoveredStream(
      directory: Path("-"), name: "stdin", files: [DiscoveredFile.standardInput])
    // The explainer describes the collector's wrapping of each line, so the wrapping must be kept.
    try explain(
      StreamReader(stream, source: SourceID(0), peels: false),
      Explainer(plan, log: log, formats: layouts?.formats ?? []), body)
  }

  /// Explains every record of a plain or `.gz` file until `body` returns false.
  package func explain(file: String, _ body: (Explanation) -> Bool) throws(InputError) {
    let stream = try stream(file)
    var probe = LogKindProbe(plan.patterns)
    try explain(
      StreamReader(stream, source: SourceID(0)),
      Explainer(plan, log: log, hint: probe.kind(of: stream), file: file), body)
  }

  private func stream(_ file: String) throws(InputError) -> DiscoveredStream {
    let path = Path(file)
    return DiscoveredStream(
      directory: path.parent, name: path.lastComponent.text,
      files: [try DiscoveredFile(named: path, layouts: layouts)])
  }

  private func explain(
    _ reader: consuming StreamReader, _ explainer: consuming Explainer,
    _ body: (Explanation) -> Bool
  ) throws(InputError) {
    var goesOn = true
    var buffer = [UInt8](repeating: 0, count: 64 * 1024)
    while goesOn {
      switch unsafe buffer.withUnsafeMutableBytes({ unsafe reader.read(into: $0) }) {
      case .chunk(let chunk): explainer.consume(Array(buffer[..<chunk.count])) { goesOn = body($0) }
      case .failed(let trouble): throw trouble
      case .end: return explainer.finish { _ = body($0) }
      }
    }
  }

  /// Explains the record that contains a line of a plain or `.gz` file, or returns nil if the line is missing or blank.
  /// - Complexity: O(bytes of the file up to the line)
  package func explain(file: String, line: Int) throws(InputError) -> Explanation? {
    let stream = try stream(file)
    guard let (first, bytes) = try record(stream, line) else { return nil }
    var probe = LogKindProbe(plan.patterns)
    var explainer = Explainer(plan, log: log, hint: probe.kind(of: stream), file: file)
    var answer: Explanation?
    let choose = { (made: Explanation) in
      let itsFirst = made.line + first - 1
      guard line >= itsFirst, line < itsFirst + made.lineCount else { return }
      answer = made
      answer?.line = itsFirst
    }
    explainer.consume(bytes, choose)
    explainer.finish(choose)
    return answer
  }

  /// Returns the first line number and the bytes of the record that contains `line`.
  private func record(
    _ stream: DiscoveredStream, _ line: Int
  ) throws(InputError) -> (first: Int, bytes: [UInt8])? {
    var failure: InputError?
    var found: (first: Int, bytes: [UInt8])?
    let fails = { (trouble: InputError) in
      failure = trouble
      return false
    }
    RawRecordReader.read(stream, readSize: 64 * 1024, onError: fails) { batch in
      for record in batch.records {
        let first = Int(record.ref.line)
        guard line >= first, line < first + Int(record.lineCount) else { continue }
        found = (first, Array(batch.buffer[Int(record.bytes.start)..<Int(record.bytes.end)]))
      }
      return found == nil
    }
    if let failure { throw failure }
    return found
  }
}

/// Tracks which pattern produced each event of one source, for the `events` command.
///
/// On request it also adds the routine requests that the extractor only counts.
final class EventPatternTracker {
  private struct MatchedPatterns {
    var patterns: [PatternIndex]
    /// The number of the record's events whose pattern has not been looked up yet; at 0 the entry is freed.
    var left: Int
  }

  private let plan: ExtractionPlan
  private let withRoutine: Bool
  private var routine: RoutineRequestReader
  private var notes: [RecordRef: MatchedPatterns] = [:]

  init(_ plan: ExtractionPlan, node: NodeID, withRoutine: Bool) {
    self.plan = plan
    self.withRoutine = withRoutine
    routine = RoutineRequestReader(plan: plan, node: node)
  }

  func pattern(of event: Event) -> PatternIndex? {
    guard var note = notes[event.evidence] else { return nil }
    note.left -= 1
    notes[event.evidence] = note.left > 0 ? note : nil
    return note.patterns.first { plan.kind(of: $0) == event.kind } ?? note.patterns.first
  }

  /// Records the patterns that matched in a batch, and adds routine requests to `events` if they were requested.
  func watch(
    _ batch: borrowing RecordBatch, _ found: borrowing ScannedBatch, _ kind: LogKind,
    names: SymbolTable, events: inout [Event]
  ) {
    if kind == .access, withRoutine { addRoutine(batch, names: names, events: &events) }
    var counts: [RecordRef: Int] = [:]
    for event in events where !event.kind.isPulse {
      counts[event.evidence, default: 0] += 1
    }
    var next = 0
    for i in batch.records.indices {
      let record = batch.records[i]
      let matches = found.matches(of: i, from: next)
      next = matches.upperBound
      let made = counts[record.ref] ?? 0
      // A record without a timestamp produces its events in a later batch, one per pattern.
      guard made > 0 || record.timestamp == Record.noTimestamp else { continue }
      let patterns =
        kind == .access
        ? request(record, in: batch.buffer.span) : patterns(record, matches, found)
      guard !patterns.isEmpty else { continue }
      notes[record.ref] = MatchedPatterns(
        patterns: patterns, left: made > 0 ? made : patterns.count)
    }
  }

  private func request(_ record: Record, in buffer: Span<UInt8>) -> [PatternIndex] {
    guard record.timestamp != Record.noTimestamp,
      let line = AccessLogLine(buffer, message: record.message),
      let pattern = plan.patterns.request(method: line.method, path: line.path, in: buffer)
    else { return [] }
    return [pattern.index]
  }

  private func patterns(
    _ record: Record, _ matches: Range<Int>, _ found: borrowing ScannedBatch
  ) -> [PatternIndex] {
    let isStamped = record.timestamp != Record.noTimestamp
    // Each line of a banner may match a pattern. A line with only a time of day produces no event.
    guard isStamped || record.message.start == record.bytes.start else { return [] }
    var patterns: [PatternIndex] = []
    for match in matches {
      guard let pattern = found.pattern(of: match) else { continue }
      if isStamped || plan.kind(of: pattern) != .none { patterns.append(pattern) }
      if !isStamped, plan.declaresError(pattern) { patterns.append(pattern) }
    }
    return patterns
  }

  /// Inserts events for routine requests among the other events, in file order.
  private func addRoutine(_ batch: borrowing RecordBatch, names: SymbolTable, events: inout [Event])
  {
    var merged: [Event] = []
    var next = 0
    let buffer = batch.buffer.span
    for record in batch.records {
      var hasEvent = false
      while next < events.count, events[next].evidence == record.ref {
        let kind = events[next].kind
        if !kind.isPulse, kind != .version { hasEvent = true }
        merged.append(events[next])
        next += 1
      }
      if let event = routine.event(record, in: buffer, names: names), !hasEvent {
        merged.append(event)
      }
    }
    merged += events[next...]
    events = merged
  }
}
