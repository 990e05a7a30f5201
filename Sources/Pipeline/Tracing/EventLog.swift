package import Events
package import Export
import Input
package import Primitives

/// Filters the events of a run and writes them as rows in timeline order, for `nacoscope events`.
///
/// This is a class because several parts of a run share it. Only one thread uses it.
package final class EventLog {
  /// Selects the events to write; a nil or empty field matches everything.
  package struct Filter: Sendable {
    package var subject: TraceSubject?
    package var nodes: Set<String> = []
    package var kinds: Set<EventKind> = []
    package var log = LogKind.unknown
    package var since: RunOptions.TimeBound?
    package var until: RunOptions.TimeBound?
    /// Whether to include heartbeats, list reads and periodic requests between servers.
    package var withRoutine = false

    package init() {}
  }

  private let filter: Filter
  private let window: TimeWindow
  private var matcher: TraceMatcher?
  private let plan: ExtractionPlan
  /// Looking one up in the plan would copy its whole definition.
  private let patternIDs: [String]
  private let write: (EventRow) -> Bool
  private var nodeNames = NodeTable<String>()
  private var files: [[DiscoveredFile]] = []
  private var watchers: [EventPatternTracker] = []
  /// Events held back, oldest first, until a `--since` or `--until` relative to the end of the logs can be evaluated.
  private var held: ArraySlice<EventRow> = []
  private var newest = Int64.min
  package private(set) var isStopped = false
  /// The number of routine requests between servers for which the extractor produced an event.
  package private(set) var extractedRequests = 0

  /// Creates a log that passes each matching row to `write` until `write` returns false.
  package init(_ plan: ExtractionPlan, _ filter: Filter, _ write: @escaping (EventRow) -> Bool) {
    self.plan = plan
    patternIDs = plan.patterns.definitions.map(\.id)
    self.filter = filter
    window = TimeWindow(since: filter.since, until: filter.until)
    matcher = filter.subject.map { TraceMatcher($0) }
    self.write = write
  }

  // MARK: setup

  func watcher(node: NodeID) -> EventPatternTracker {
    let watcher = EventPatternTracker(plan, node: node, withRoutine: filter.withRoutine)
    watchers.append(watcher)
    return watcher
  }

  func begin(_ analyzer: Analyzer, files: [[DiscoveredFile]]) {
    nodeNames = analyzer.nodeNames
    matcher?.findApplications(in: analyzer)
    self.files = files
  }

  // MARK: events in timeline order

  func observe(_ event: Event, clock: ClockOffsetBounds?, zoneMinutes: Int, _ names: SymbolTable) {
    guard !event.kind.isPulse else { return }
    let source = Int(event.evidence.source.rawValue)
    // Must be called for every event: the watcher frees a record's entry at the record's last event.
    let pattern = watchers[source].pattern(of: event)
    if let pattern, !event.flags.contains(.routine), plan.isRoutineRequest(pattern) {
      extractedRequests += 1
    }
    newest = max(newest, event.at.milliseconds)
    if !isStopped, !event.hasCompanionEvent, isWanted(event, zoneMinutes: zoneMinutes, names) {
      let row = row(event, pattern, clock, zoneMinutes, names)
      if waits { held.append(row) } else { emit(row) }
    }
    if waits { settle(isOver: false) }
  }

  func finish() { settle(isOver: true) }

  private func isWanted(_ event: Event, zoneMinutes: Int, _ names: SymbolTable) -> Bool {
    guard filter.log == .unknown || filter.log == event.log,
      filter.kinds.isEmpty || filter.kinds.contains(event.kind),
      filter.nodes.isEmpty || filter.nodes.contains(nodeNames[event.node])
    else { return false }
    let local = event.written.milliseconds + Int64(zoneMinutes) * 60_000
    return window.contains(event.at, local: local)
      && matcher?.matches(event, zoneMinutes: zoneMinutes, names) ?? true
  }

  private func row(
    _ event: Event, _ pattern: PatternIndex?, _ clock: ClockOffsetBounds?, _ zoneMinutes: Int,
    _ names: SymbolTable
  ) -> EventRow {
    let facts = ResolvedEvent(event, names)
    var row = EventRow(
      at: event.at.milliseconds, written: event.written.milliseconds, zoneMinutes: zoneMinutes,
      facts: facts)
    row.bound = clock.map { (Int($0.applied - $0.high), Int($0.applied - $0.low)) }
    row.node = InputText(nodeNames[event.node])
    row.log = event.log.name
    let places = files[Int(event.evidence.source.rawValue)]
    let place = places[Int(event.evidence.file)].place(of: event.evidence.line)
    (row.file, row.line) = (InputText(place.shown), place.line)
    row.offset = event.evidence.offset
    row.length = Int(event.evidence.length)
    row.pattern = pattern.map { patternIDs[Int($0.rawValue)] }
    return row
  }

  private func emit(_ row: EventRow) { isStopped = isStopped || !write(row) }

  // MARK: bounds relative to the end

  private var sinceBeforeEnd: Int64? { filter.since?.msBeforeEnd }
  private var untilBeforeEnd: Int64? { filter.until?.msBeforeEnd }
  private var waits: Bool { sinceBeforeEnd != nil || untilBeforeEnd != nil }

  /// Writes or drops the held-back events whose selection no longer depends on when the logs end.
  private func settle(isOver: Bool) {
    while let row = held.first {
      let age = newest - row.at
      let isTooOld = sinceBeforeEnd.map { age > $0 } ?? false
      let isOldEnough = untilBeforeEnd.map { age >= $0 } ?? true
      guard isTooOld || isOver || sinceBeforeEnd == nil && isOldEnough else { return }
      if !isTooOld, isOldEnough { emit(row) }
      held.removeFirst()
    }
  }
}

/// The time range selected by `--since` and `--until`.
struct TimeWindow: Sendable {
  /// The start of the range, or nil if it is unbounded.
  let since: RunOptions.TimeBound?
  let until: RunOptions.TimeBound?

  /// Whether a time lies within the absolute bounds.
  ///
  /// `local` is the same time on the node's own clock, in ms as if it were UTC.
  func contains(_ at: Instant, local: Int64) -> Bool {
    func distance(_ bound: RunOptions.TimeBound?) -> Int64 {
      switch bound {
      case .instant(let time): at.milliseconds - time.milliseconds
      case .local(let time): local - time
      case .beforeEnd, .timeOfDay, nil: 0
      }
    }
    return distance(since) >= 0 && distance(until) <= 0
  }

  /// Whether a time lies within the bounds that are relative to the end of the logs; true for an unknown time.
  func contains(_ at: Int64?, end: Instant) -> Bool {
    func distance(_ bound: RunOptions.TimeBound?) -> Int64 {
      guard case .beforeEnd(let length) = bound, let at else { return 0 }
      return at - (end.milliseconds - length)
    }
    return distance(since) >= 0 && distance(until) <= 0
  }
}
