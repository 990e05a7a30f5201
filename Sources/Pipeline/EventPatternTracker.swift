import Events
import Primitives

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
    guard var note = notes.removeValue(forKey: event.evidence) else { return nil }
    note.left -= 1
    if note.left > 0 { notes[event.evidence] = note }
    return note.patterns.first { plan.kind(of: $0) == event.kind } ?? note.patterns.first
  }

  /// Records the patterns that matched in a batch, and adds routine requests to `events` if they were requested.
  func watch(
    _ batch: borrowing RecordBatch, _ found: borrowing ScannedBatch, _ kind: LogKind,
    names: SymbolTable, events: inout [Event]
  ) {
    if kind == .access, withRoutine { addRoutine(batch, names: names, events: &events) }
    var counts = [RecordRef: Int](minimumCapacity: events.count)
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
