import Cluster
import Detectors
import Events
import Outputs
import Primitives

/// Merges events into one timeline and feeds them to the cluster state and the rules.
///
/// Batch and live runs share this class and differ only in when they supply events.
final class Analyzer {
  var timeline: Timeline
  let clusterState: ClusterState
  var detectors: DetectorSet
  /// The names of servers and applications, indexed by node id; index 0 is unused.
  private(set) var nodeNames: NodeTable<String>
  /// Events collected for the `trace` command: exact matches first, then substring matches as a fallback.
  private(set) var traces: [TraceEventCollector] = []
  /// Selects the traced instances for the listing store, and caches the result for each name.
  private var traceFilter = TraceSubjectFilter([])

  private(set) var retention = Retention()
  private(set) var listingCache = ListingCache()

  /// Receives every event for the `events` command.
  ///
  /// When it is set, events bypass the cluster state and the rules.
  var eventLog: EventLog?
  /// Nil unless the user asks about an address.
  var askedHost: HostConnections?
  private(set) var late = LateRecords()
  /// The time of the first event of `ClusterState.primaryNodes`; `lastAt` is that of their last.
  private(set) var firstAt: Instant?
  private var lastDelivered: Instant?
  var lastAt: Instant? {
    lastDelivered.map { min($0.moved(to: timeline.lastSkipped), reachedCutoff ?? .distantFuture) }
  }
  /// The time from which events are ignored, so that the cluster state stays as it was then.
  var cutoff: (bound: RunOptions.TimeBound, machineZone: Int16)?
  private var reachedCutoff: Instant?
  /// The distinct Nacos versions seen in startup banners and user agents.
  private(set) var versions: [ObservedNacosVersion] = []
  private(set) var events = 0
  /// The current second while no server has logged yet; the servers' rules begin with it.
  private var secondBeforeServers: Instant?
  /// For each disconnected node, the findings that its lines had opened when the connection was lost.
  ///
  /// They replace the current ones, which the node's silence could open, worsen or heal.
  private var frozenFindings: [NodeID: [Finding]] = [:]

  struct ObservedNacosVersion: Hashable, Sendable {
    var node: NodeID
    /// The address of the server that sent the user agent; none for a banner.
    var sender: NameID
    var version: NameID
  }

  init(_ setup: TimelineSetup, limits: [(String, String, Int64)], patterns: PatternSet) {
    let nodes = Array(setup.nodes[..<setup.serverCount])
    nodeNames = NodeTable([""] + nodes.map(\.name))
    timeline = Timeline(nodes: nodes, options: setup.options)
    clusterState = ClusterState(nodeCount: nodes.count, nodeNames: timeline.names)
    detectors = DetectorSet(nodeCount: nodes.count, limits: limits, patterns: patterns)
    for (node, members) in zip(nodes, setup.initialMembers) where !members.isEmpty {
      clusterState.membership.seed(node.id, members: members)
    }
    for node in nodes where !node.clockSteps.isEmpty {
      clusterState.clocks.steps[node.id] = node.clockSteps
    }
    setup.nodes[setup.serverCount...].forEach(addApplication)
  }

  /// Adds an application, which must have the next free node id.
  func addApplication(_ application: NodeConfiguration) {
    nodeNames.append(application.name)
    timeline.addApplication(application)
    _ = clusterState.addApplication()
  }

  /// Registers a source whose events will be appended; `log` determines how long they may be out of order.
  func addSource(_ id: SourceID, node: NodeID, log: LogKind) {
    while clusterState.routines.count <= Int(id.rawValue) {
      let unread = SourceID(UInt16(clusterState.routines.count))
      clusterState.routines.append(HeartbeatTable(source: unread, node: .none))
    }
    clusterState.routines[Int(id.rawValue)] = HeartbeatTable(source: id, node: node)
    timeline.addSource(id, node: node, log: log)
  }

  /// The current findings that do not belong to an operation.
  var standing: [Finding] { standing(errorsSince: .distantPast) }

  func standing(errorsSince: Instant) -> [Finding] {
    LogAssessment.standing(
      of: detectors, at: lastAt ?? Instant(0), latest: clusterState.latest,
      errorsSince: errorsSince, frozen: frozenFindings)
  }

  /// Declares a node's logs unavailable from `time` on, for the rest of this analysis.
  func disconnect(_ node: NodeID, since time: Instant) {
    clusterState.disconnectedSince[node] = min(time, clusterState.disconnectedSince[node] ?? time)
  }

  private func freezeFindings(at second: Instant) {
    for (node, since) in clusterState.disconnectedSince
    where since < second && frozenFindings[node] == nil {
      frozenFindings[node] = standing.filter { $0.opener?.node == node }
    }
  }

  /// Returns a node's time zone offset and clock correction in ms ahead of UTC, or nil while its zone is unknown.
  func ahead(_ node: NodeID) -> (zone: Int64, clock: Int64)? {
    timeline.zones(of: node).last.map {
      (Int64($0.minutes) * 60_000, Int64(timeline.latestClock(of: node)?.applied ?? 0))
    }
  }

  /// The difference between the fastest and the slowest server clock in ms, as far as it is known.
  var clockSkew: Int64 {
    let offsets = clusterState.servers.compactMap { ahead($0)?.clock }
    return (offsets.max() ?? 0) - (offsets.min() ?? 0)
  }

  func append(_ events: borrowing EventBatch, source: SourceID, newest: Int64) {
    timeline.add(events, source: source, newest: newest, names: clusterState.names)
  }

  /// Delivers up to `budget` ready events to the cluster state and the rules.
  ///
  /// The result is independent of the budget and the read order, except for late records and names that are learned
  /// later. Callers must therefore drain at the same points in every run.
  func drain(budget: Int = .max) {
    if let cutoff { return drain(before: cutoff.bound, machineZone: cutoff.machineZone) }
    var budget = budget
    var event = Event.placeholder
    while budget > 0, let step = timeline.next(&event) {
      switch step {
      case .event:
        clusterState.prefetch(
          timeline.upcoming.client, timeline.upcoming.service, on: timeline.upcomingNode)
        observe(&event)
        budget &-= 1
        if event.kind == .push { budget &-= skipRepeats(of: &event, budget: budget) }
      case .second(let second): advance(to: second)
      }
    }
  }

  /// Skips the following pushes of the same list that would change nothing, and returns their number.
  private func skipRepeats(of push: inout Event, budget: Int) -> Int {
    guard timeline.upcoming.service == push.service, eventLog == nil, !isTraced(&push),
      clusterState.role(of: push.node) == .server,
      var repeats = clusterState.repeats(of: &push), detectors.restrict(&repeats, after: push)
    else { return 0 }
    let count = timeline.skip(repeats, of: &push, budget: budget) { [log = clusterState.pushLog] in
      log.recordRepeat(to: $0)
      return traces.isEmpty || !isTraced(receiver: $0)
    }
    events &+= count
    return count
  }

  /// True if a trace may show this push, whoever receives it.
  @inline(__always)
  private func isTraced(_ push: inout Event) -> Bool {
    traces.indices.contains {
      traces[$0].subject.moment != nil
        || traces[$0].matcher.matches(push, zoneMinutes: 0, clusterState.names)
    }
  }

  private func isTraced(receiver: NameID) -> Bool {
    !receiver.isNone
      && traces.indices.contains { traces[$0].matcher.isAbout(receiver, clusterState.names) }
  }

  /// Delivers the ready events before a time, and discards the later ones.
  private func drain(before bound: RunOptions.TimeBound, machineZone: Int16) {
    var event = Event.placeholder
    var resolved: Instant?
    while let step = timeline.next(&event) {
      // The time zone may be unknown before the first step.
      let end = resolved ?? instant(bound, machineZone: machineZone) ?? .distantFuture
      resolved = end
      switch step {
      case .event where event.at < end: observe(&event)
      case .second(let second) where second <= end: advance(to: second)
      default: reachedCutoff = end
      }
    }
  }

  /// Resolves a `--since` or `--until` value to an instant, using the end of the logs and the first node's time zone.
  func instant(_ bound: RunOptions.TimeBound?, machineZone: Int16) -> Instant? {
    switch bound {
    case .none, .timeOfDay: nil
    case .instant(let instant): instant
    case .local(let ms):
      Instant(
        ms - Int64(timeline.zones(of: NodeID(1)).first?.minutes ?? machineZone)
          * 60_000)
    case .beforeEnd(let ms): (lastAt ?? Instant(0)) - ms
    }
  }

  /// Passes one event to the event log, or else to the traces, the cluster state and the rules.
  ///
  /// The parameter is `inout` only to avoid a copy, as in `ClusterState.observe`.
  private func observe(_ event: inout Event) {
    if eventLog != nil || !traces.isEmpty { clusterState.resolveConsumerNamespace(&event) }
    if let eventLog {
      eventLog.observe(
        event, clock: timeline.clock(of: event.node),
        zoneMinutes: Int(timeline.zones(of: event.node).last?.minutes ?? 0), clusterState.names)
      // Routine events are only displayed and do not affect the analysis.
      if event.flags.contains(.routine) { return }
    }
    events &+= 1
    let isApplication = clusterState.role(of: event.node) == .application
    if !isApplication || clusterState.nodeCount == 0 { recordSpanAndVersion(&event) }
    // The timeline has skipped the timeline-only events of servers that were on time.
    if isApplication || event.flags.contains(.late), event.kind.isForTimelineOnly, traces.isEmpty {
      return
    }
    if !traces.isEmpty {
      let zone = Int(timeline.zones(of: event.node).last?.minutes ?? 0)
      for traceIndex in traces.indices {
        if let service = traces[traceIndex].observe(event, zoneMinutes: zone, clusterState.names) {
          clusterState.listings.follow(service)
        }
      }
    }
    guard eventLog == nil else { return }
    if isApplication {
      clusterState.updateClock(of: event.node, from: &timeline)
      clusterState.observeApplication(&event)
      detectors.observeApplication(event, clusterState)
    } else {
      askedHost?.record(event, clusterState)
      clusterState.observe(&event)
      detectors.observe(event, clusterState)
    }
  }

  @inline(__always)
  private func recordSpanAndVersion(_ event: inout Event) {
    // A record that is out of order in its file may be earlier than all others.
    if firstAt.map({ event.at < $0 && !event.flags.contains(.late) }) ?? true {
      firstAt = event.at
      if let second = secondBeforeServers.take() { advance(to: second) }
    }
    lastDelivered = (lastDelivered ?? event.at).moved(to: event.at)
    if event.flags.contains(.late) { late.record(event, now: lastAt ?? event.at) }
    if event.kind == .version, !event.name.isNone {
      let claim = ObservedNacosVersion(node: event.node, sender: event.peer, version: event.name)
      if !versions.contains(claim) { versions.append(claim) }
    }
  }

  private func advance(to second: Instant) {
    guard eventLog == nil else {
      // The `events` command shows heartbeats as events, so the routine tables are not needed.
      for index in clusterState.routines.indices {
        clusterState.routines[index].expire(before: Instant(Int64.max))
      }
      return
    }
    let isAfterServerLogs = clusterState.updateAddresses(from: &timeline, at: second)
    freezeFindings(at: second)
    // Servers are judged only for the time that their own logs cover.
    if firstAt == nil { secondBeforeServers = second }
    guard firstAt != nil, !isAfterServerLogs else {
      detectors.advanceApplications(to: second, clusterState)
      clusterState.advanceApplications(to: second)
      return
    }
    for node in clusterState.servers { clusterState.updateClock(of: node, from: &timeline) }
    timeline.takeRoundTrips(clusterState.observations.record)
    detectors.advance(to: second, clusterState)
    clusterState.listings.advance(to: second, clusterState, &traceFilter)
    clusterState.advance(to: second)
  }

  func trace(_ logs: [TraceEventCollector]) {
    traces = logs
    for index in traces.indices { traces[index].matcher.findApplications(in: self) }
    traceFilter = TraceSubjectFilter(logs)
  }

  /// Drops what was over before `horizon`, which must be older than the window of an operation.
  func forget(before horizon: Instant) {
    let results = detectors.operations.results + detectors.operations.pending(clusterState)
    var context = LogAssessment.Context()
    context.rules = detectors.operations.deliveryRules
    context.store = finishedListings(calls: [])
    let assessment = LogAssessment(results, standing: standing, clusterState, context)
    retention = retention.advanced(
      to: horizon, assessment.results, assessment.conclusions, clusterState)
    detectors.forget(retention)
    listingCache = ListingCache()
    clusterState.listings.forget(before: horizon, except: retention.operations, clusterState)
    clusterState.forget(
      before: retention.limit, except: retention.operations,
      wronglyListed: retention.wronglyListedHosts(assessment.listings.rows, assessment.findings))
  }

  /// Forgets the late records and the full tables from before `horizon`, which make a report incomplete.
  func forgetLosses(before horizon: Instant) {
    late.forget(before: horizon)
    let now = clusterState.latest
    detectors.forEachTable(with: clusterState) { capacity, _ in
      capacity.forgetRefusals(before: horizon, now: now)
    }
  }

  /// The tables that have refused entries, each with the rules that may have missed something for that reason.
  var fullTables: [(capacity: TableCapacity, rules: [Rule])] {
    var full: [(capacity: TableCapacity, rules: [Rule])] = []
    detectors.forEachTable(with: clusterState) { capacity, rules in
      if capacity.refusedCount > 0 { full.append((capacity, rules)) }
    }
    return full
  }

  /// Returns the listing store, with the instances of the operations that are still pending.
  func finishedListings(calls: [FailedCalls]) -> ListingStore {
    var finished = clusterState.listings
    var traceFilter = traceFilter
    finished.finish(
      calls: calls.map { ($0.consumer, $0.service, $0.instance) }, clusterState, &traceFilter)
    return finished
  }

  /// Passes the remaining events to the cluster state and the rules, and evaluates everything still pending.
  func finish() {
    timeline.finish()
    drain()
    if let eventLog {
      eventLog.finish()
      return
    }
    // Free memory for the final evaluation of the rules.
    timeline.forgetEvents()
    for node in clusterState.servers {
      clusterState.clocks.setClock(node, timeline.confirmedClock(of: node))
    }
    clusterState.nodeNames = timeline.names
    if let last = lastAt { clusterState.advance(to: last) }
    clusterState.finish()
    detectors.finish(clusterState)
    // Free memory for the report.
    for index in clusterState.routines.indices {
      let table = clusterState.routines[index]
      clusterState.routines[index] = HeartbeatTable(source: table.source, node: table.node)
    }
  }
}
