import Analysis

/// Merges events into one timeline and feeds them to the cluster state and the rules.
///
/// Batch and live runs share this class and differ only in when they supply events.
final class Conclusions {
  var timeline: Timeline
  let world: World
  var detectors: Detectors
  /// Events collected for the `trace` command: exact matches first, then substring matches as a fallback.
  private(set) var traces: [TraceLog] = []
  /// Selects the traced instances for the visibility history, and caches the result for each name.
  private var wishes = TraceWishes([])
  /// The visibility of removed and traced instances on each node over time.
  private var showings = Showings()
  /// The number of operation results already added to the visibility history.
  private var shown = 0
  /// Receives every event for the `events` command.
  ///
  /// When it is set, events bypass the cluster state and the rules.
  var eventLog: EventLog?
  private(set) var late = LateRecords()
  private(set) var firstAt: Instant?
  private var lastDelivered: Instant?
  var lastAt: Instant? { lastDelivered?.moved(to: timeline.lastSkipped) }
  /// The distinct Nacos versions seen in startup banners and user agents.
  private(set) var versions: [VersionClaim] = []
  private(set) var events = 0

  struct VersionClaim: Hashable, Sendable {
    var node: NodeID
    /// The address of the server that sent the user agent; none for a banner.
    var sender: NameID
    var version: NameID
  }

  init(
    nodes: [NodeFacts], options: TimelineOptions, limits: [(String, String, Int64)] = [],
    patterns: PatternSet
  ) {
    timeline = Timeline(nodes: nodes, options: options)
    world = World(nodeCount: nodes.count, nodeNames: timeline.names)
    detectors = Detectors(nodeCount: nodes.count, limits: limits, patterns: patterns)
    for node in nodes where !node.members.isEmpty {
      world.membership.seed(node.id, members: node.members)
    }
  }

  /// Returns a node's zone offset and clock correction in ms ahead of UTC, or nil while its zone is unknown.
  func ahead(_ node: NodeID) -> (zone: Int64, clock: Int64)? {
    timeline.zones(of: node).last.map {
      (Int64($0.minutes) * 60_000, Int64(timeline.latestClock(of: node)?.applied ?? 0))
    }
  }

  func take(_ events: borrowing EventBatch, source: SourceID, newest: Int64) {
    timeline.add(events, source: source, newest: newest, names: world.names)
  }

  /// Delivers up to `budget` ready events to the cluster state and the rules.
  ///
  /// The result is independent of the budget and the read order, except for late records and names that are learned
  /// later. Callers must therefore drain at the same points in every run.
  func drain(budget: Int = .max) {
    var budget = budget
    var event = Event.nothing
    while budget > 0, let step = timeline.next(&event) {
      switch step {
      case .event:
        world.prefetch(timeline.coming, onNode: timeline.comingNode)
        observe(&event)
        budget &-= 1
      case .second(let second): advance(to: second)
      }
    }
  }

  /// `inout` only to avoid a copy, as in `World.observe`.
  private func observe(_ event: inout Event) {
    if let eventLog {
      eventLog.observe(
        event, clock: timeline.clock(of: event.node),
        zoneMinutes: Int(timeline.zones(of: event.node).last?.minutes ?? 0), world.names)
      // Routine events are only displayed and do not affect the analysis.
      if event.flags.contains(.routine) { return }
    }
    events &+= 1
    // A record that is out of order in its file may be earlier than all others.
    if firstAt.map({ event.at < $0 && !event.flags.contains(.late) }) ?? true { firstAt = event.at }
    lastDelivered = (lastDelivered ?? event.at).moved(to: event.at)
    if event.flags.contains(.late) {
      late.note(event, now: lastAt ?? event.at)
      // Timeline-only events are not delivered when they are on time either.
      if event.kind.isForTimelineOnly, traces.isEmpty { return }
    }
    if event.kind == .version, !event.name.isNone {
      let claim = VersionClaim(node: event.node, sender: event.peer, version: event.name)
      if !versions.contains(claim) { versions.append(claim) }
    }
    if !traces.isEmpty {
      let zone = Int(timeline.zones(of: event.node).last?.minutes ?? 0)
      for place in traces.indices {
        if let service = traces[place].observe(event, zoneMinutes: zone, world.names) {
          showings.follow(service)
        }
      }
    }
    guard eventLog == nil else { return }
    world.observe(&event)
    detectors.observe(event, world)
  }

  private func advance(to second: Instant) {
    guard eventLog == nil else {
      // The `events` command shows heartbeats as events, so the routine tables are not needed.
      for index in world.routines.indices {
        world.routines[index].expire(before: Instant(Int64.max))
      }
      return
    }
    for node in world.allNodes {
      world.setClock(node, timeline.clock(of: node))
      if let zone = timeline.zones(of: node).last {
        world.setZone(node, minutes: Int(zone.minutes), isKnown: zone.basis != .assumed)
      }
    }
    world.nodeNames = timeline.names
    detectors.advance(to: second, world)
    show(at: second)
    world.advance(to: second)
  }

  func trace(_ logs: [TraceLog]) {
    traces = logs
    wishes = TraceWishes(logs)
  }

  /// Updates the visibility history before the cluster state expires the data.
  private func show(at second: Instant) {
    let judgements = detectors.operations.judgements
    if shown < judgements.count {
      showings.take(judgements[shown...].lazy.map { ($0.operation, $0.effects) }, at: second, world)
      shown = judgements.count
    }
    showings.advance(to: second, world, &wishes)
  }

  /// Returns the visibility history, including the results of operations that are still pending.
  func shown(_ pending: [Judgement]) -> (strips: [Showings.Strips], leftOut: Int) {
    var showings = showings
    let rest = detectors.operations.judgements[shown...] + pending
    showings.take(rest.lazy.map { ($0.operation, $0.effects) }, at: nil, world)
    var wishes = wishes
    return (showings.finish(world, &wishes), showings.leftOut)
  }

  /// Delivers the remaining events at the end of the input and evaluates everything still pending.
  func finish() {
    timeline.finish()
    drain()
    if let eventLog {
      eventLog.finish()
      return
    }
    // Free memory for the final evaluation of the rules.
    timeline.forgetEvents()
    for node in world.allNodes { world.setClock(node, timeline.latestClock(of: node)) }
    world.nodeNames = timeline.names
    if let last = lastAt { world.advance(to: last) }
    world.finish()
    detectors.finish(world)
    // Free memory for the report.
    for index in world.routines.indices {
      let table = world.routines[index]
      world.routines[index] = RoutineTable(source: table.source, node: table.node)
    }
  }
}
