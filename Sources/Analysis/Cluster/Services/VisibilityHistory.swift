/// Records when each node listed selected instances: those taken offline or removed, those that consumers lost or
/// failed to call, and those being traced.
///
/// The cluster state discards old observations, so they are collected once per operation, when its window ends and they
/// are all still available. The cost grows with the number of operations, not records.
package struct VisibilityHistory: Sendable {
  /// Identifies a tracked instance.
  package struct TrackedInstance: Hashable, Sendable {
    package var service: ServiceID
    /// The instance's `ip:port`, or `.none` for a gRPC client whose port was not logged.
    package var address: AddressID
    package var host: NameID
  }

  package enum State: String, Sendable {
    case shown
    /// Registered, and offline.
    case offline
    /// Not registered, as far as the node knows.
    case gone
    case unknown
  }

  /// The start of a period with one visibility state on one node.
  package struct VisibilityChange: Sendable {
    /// The time at which the state began; nil if before the logs begin.
    package var at: Instant?
    package var state: State
    /// The lines that show the state; empty if it is only assumed.
    package var evidence: [Citation]
    /// The reason why the state is unknown.
    package var doubt: UnknownReason?
  }

  /// The reason why an instance's visibility on a node is unknown.
  package enum UnknownReason: Sendable {
    /// The node's logs do not cover the period.
    case noLog
    /// The node pushed no list that would show the state.
    case noPush
    /// The node has not logged a change that other nodes have applied.
    case changeNotSeen
    /// Several instances share the address, and no line says which of them is the one that is shown.
    case sharedAddress
  }

  /// The visibility history of one instance on all nodes.
  package struct InstanceHistory: Sendable {
    package var subject: TrackedInstance
    /// Each node's state changes in time order.
    ///
    /// Nodes that log nothing about the service are omitted.
    package internal(set) var steps: [NodeID: [VisibilityChange]] = [:]
    /// The time up to which the history is complete.
    var recordedUntil = Instant.distantPast
    /// True if the instance was listed after its offline or removal, or the nodes disagreed.
    package internal(set) var isUnusual = false
    /// Index of the first matching trace filter, or nil.
    ///
    /// A matching instance is never evicted.
    package internal(set) var filterIndex: Int?
  }

  /// Maximum number of tracked instances.
  package static let maxCount = 400
  /// How long to wait for late evidence that explains a list, in ms.
  private static let settling: Int64 = 30_000
  /// Safety margin for collecting observations before the cluster state drops them, in ms.
  private static let ahead: Int64 = 10_000

  private var all: [InstanceHistory] = []
  private var indexBySubject: [TrackedInstance: Int] = [:]
  private var ofService: [ServiceID: [Int]] = [:]
  /// Number of instances omitted because the limit was reached.
  package private(set) var leftOut = 0
  /// The traced services, each with the time up to which its history has been collected.
  private var followed: [ServiceID: Instant] = [:]
  /// The services that consumers list, each with the time up to which it was searched for instances that left.
  private var consumed: [ServiceID: Instant] = [:]
  private var nextPoll = Instant.distantPast

  package init() {}

  // MARK: choose

  /// Also tracks the instances of `service` that match the trace filter.
  package mutating func follow(_ service: ServiceID) {
    guard !service.isNone, followed.count < 256, followed[service] == nil else { return }
    followed[service] = .distantPast
  }

  /// The instance that an operation tried to take offline or remove; nil if unknown.
  private func subject(of operation: Operation, _ clusterState: ClusterState) -> TrackedInstance? {
    if operation.kind.hides {
      return subject(operation.service, operation.instance, operation.client, clusterState)
    }
    // If the request's body was not logged, use the most likely candidate.
    guard operation.kind == .write, let best = operation.candidates.first, best.kind.hides else {
      return nil
    }
    return subject(best.service, best.instance, best.client, clusterState)
  }

  private func subject(
    _ service: ServiceID, _ instance: InstanceID, _ client: ClientID, _ clusterState: ClusterState
  ) -> TrackedInstance? {
    guard !service.isNone else { return nil }
    if !instance.isNone {
      let address = clusterState.names.address(instance)
      return TrackedInstance(
        service: service, address: address, host: clusterState.names.ip(address))
    }
    guard !client.isNone else { return nil }
    var made = TrackedInstance(
      service: service, address: clusterState.names.address(client),
      host: clusterState.names.ip(client))
    if made.address.isNone { made.address = VisibilityHistory.onlyAddress(of: made, clusterState) }
    return made.host.isNone ? nil : made
  }

  /// The only `ip:port` that a line named at the host.
  private static func onlyAddress(of subject: TrackedInstance, _ clusterState: ClusterState)
    -> AddressID
  {
    clusterState.onlyNamed(subject.service, at: subject.host).map { clusterState.names.address($0) }
      ?? .none
  }

  /// The only tracked `ip:port` at a host whose port just a failed call has named.
  private func onlyCalledAddress(of subject: TrackedInstance, _ clusterState: ClusterState)
    -> AddressID
  {
    guard clusterState.named(subject.service, at: subject.host).isEmpty else { return .none }
    let atHost = (ofService[subject.service] ?? []).map { all[$0].subject }.filter {
      $0.host == subject.host && !$0.address.isNone
    }
    return atHost.count == 1 ? atHost[0].address : .none
  }

  /// Starts tracking an instance; returns false if the limit prevents it.
  private mutating func add(
    _ subject: TrackedInstance, isUnusual isOdd: Bool, filterIndex wish: Int? = nil
  ) -> Bool {
    if let position = indexBySubject[subject] {
      all[position].isUnusual = all[position].isUnusual || isOdd
      all[position].filterIndex = [all[position].filterIndex, wish].compactMap { $0 }.min()
      return true
    }
    var position = all.count
    if position >= VisibilityHistory.maxCount {
      leftOut += 1
      guard isOdd || wish != nil,
        let plain = all.firstIndex(where: { !$0.isUnusual && $0.filterIndex == nil })
      else { return false }
      indexBySubject[all[plain].subject] = nil
      ofService[all[plain].subject.service]?.removeAll { $0 == plain }
      position = plain
    }
    let made = InstanceHistory(subject: subject, isUnusual: isOdd, filterIndex: wish)
    if position < all.count { all[position] = made } else { all.append(made) }
    indexBySubject[subject] = position
    ofService[subject.service, default: []].append(position)
    return true
  }

  /// Tracks the instances that calls failed to reach and, without server logs, the traced ones that consumers listed.
  package mutating func track(
    _ calls: [(consumer: NodeID, service: ServiceID, instance: InstanceID)],
    _ clusterState: ClusterState, _ traceFilter: inout some TraceFilter
  ) {
    let (lists, names) = (clusterState.consumers, clusterState.names)
    let hasServers = clusterState.nodeCount > 0
    // An error alone shows no history.
    let called = calls.filter { hasServers || lists.firstList(of: $0.consumer, $0.service) != nil }
      .map(\.instance)
    let listed =
      hasServers
      ? []
      : lists.allServices.filter { followed[$0] != nil }.flatMap { service in
        lists.consumers(of: service).flatMap { lists.periods(of: $0, service).map(\.instance) }
      }
    let failed = Set(called)
    var seen: Set<InstanceID> = [.none]
    for instance in called + listed where seen.insert(instance).inserted {
      let service = names.service(instance)
      let filterIndex = traceFilter.first(service, instance, .none, names)
      guard failed.contains(instance) || filterIndex != nil,
        let subject = subject(service, instance, .none, clusterState)
      else { continue }
      _ = add(subject, isUnusual: failed.contains(instance), filterIndex: filterIndex)
    }
  }

  /// Tracks the instances of a consumed service that left a node since the last search, with or without a request.
  ///
  /// Waiting for a consumer to drop them would be too late: it may do so after the nodes' observations have expired.
  private mutating func chooseDeparted(
    _ service: ServiceID, _ replays: [ServiceReplay], until limit: Instant,
    _ clusterState: ClusterState
  ) {
    let since = consumed.updateValue(limit, forKey: service) ?? .distantPast
    var seen: Set<TrackedInstance> = []
    for change in replays.flatMap(\.transitions)
    where change.kind == .gone && change.from > since && change.from <= limit {
      guard let subject = subject(service, change.instance, change.client, clusterState),
        seen.insert(subject).inserted
      else { continue }
      // The other half is reserved for the instances of operations and failed calls.
      if all.count < Self.maxCount / 2 || indexBySubject[subject] != nil {
        _ = add(subject, isUnusual: false)
      } else {
        leftOut += 1
      }
    }
  }

  // MARK: record

  /// Records the history for operations whose tracking ended at `second`, before the cluster state drops it.
  ///
  /// The effects determine whether an instance is unusual. If `second` is nil, recording is left to `finish`.
  package mutating func record(
    _ operations: some Sequence<(operation: Operation, effects: [OperationEffect])>,
    at second: Instant?,
    _ clusterState: ClusterState
  ) {
    var due: [ServiceID] = []
    for (operation, effects) in operations {
      guard let subject = subject(of: operation, clusterState) else { continue }
      let isOdd = effects.contains { $0.isBehind || $0.lag != nil || $0.back != nil }
      guard add(subject, isUnusual: isOdd), !due.contains(subject.service) else { continue }
      due.append(subject.service)
    }
    guard let second else { return }
    for service in due {
      recordSteps(
        service, clusterState.replays(service), until: second - VisibilityHistory.settling,
        clusterState)
    }
  }

  /// Collects the history of traced and consumed services before the cluster state drops it.
  package mutating func advance(
    to second: Instant, _ clusterState: ClusterState, _ traceFilter: inout some TraceFilter
  ) {
    guard second >= nextPoll else { return }
    nextPoll = second + 5_000
    for service in clusterState.consumers.allServices
    where clusterState.operations.foldLimit(service, at: second + Self.ahead) >= consumed[service]
      ?? .distantPast
    {
      let replays = clusterState.hasObservations(of: service) ? clusterState.replays(service) : []
      chooseDeparted(service, replays, until: second - Self.settling, clusterState)
      if !replays.isEmpty {
        recordSteps(service, replays, until: second - Self.settling, clusterState)
      }
    }
    for (service, noted) in followed.sorted(by: { $0.key.rawValue < $1.key.rawValue })
    where clusterState.operations.foldLimit(service, at: second + VisibilityHistory.ahead) >= noted
    {
      let replays = clusterState.replays(service)
      choose(replays, clusterState, &traceFilter)
      followed[service] = second - VisibilityHistory.settling
      recordSteps(service, replays, until: second - VisibilityHistory.settling, clusterState)
    }
  }

  /// Completes and returns the histories of all tracked instances at the end of the input.
  package mutating func finish(_ clusterState: ClusterState, _ traceFilter: inout some TraceFilter)
    -> [InstanceHistory]
  {
    let services = Set(ofService.keys).union(followed.keys).union(
      clusterState.consumers.allServices)
    for service in services.sorted(by: { $0.rawValue < $1.rawValue }) {
      let replays = clusterState.replays(service)
      if followed[service] != nil { choose(replays, clusterState, &traceFilter) }
      if !clusterState.consumers.consumers(of: service).isEmpty {
        chooseDeparted(service, replays, until: clusterState.closing, clusterState)
      }
      // Ignore instances that leave because the whole cluster shuts down.
      recordSteps(service, replays, until: clusterState.closing, clusterState)
    }
    var kept: [TrackedInstance: InstanceHistory] = [:]
    for one in all {
      // A later line may have named the port.
      var named = one
      if one.subject.address.isNone {
        named.subject.address = VisibilityHistory.onlyAddress(of: one.subject, clusterState)
      }
      if named.subject.address.isNone {
        named.subject.address = onlyCalledAddress(of: one.subject, clusterState)
      }
      if let other = kept[named.subject] {
        if other.steps.count >= named.steps.count { named = other }
        named.filterIndex = [one.filterIndex, other.filterIndex].compactMap(\.self).min()
      }
      kept[named.subject] = named
    }
    // Sort by name, because ids depend on the reading order.
    return kept.values.map { (VisibilityHistory.title($0.subject, clusterState.names), $0) }
      .sorted { $0.0.lexicographicallyPrecedes($1.0) }.map(\.1)
  }

  private static func title(_ subject: TrackedInstance, _ names: SymbolTable) -> [String] {
    [
      names.serviceName(subject.service), names.group(subject.service),
      names.namespace(subject.service), names.text(subject.host), names.text(subject.address),
    ]
  }

  private mutating func recordSteps(
    _ service: ServiceID, _ replays: [ServiceReplay], until limit: Instant,
    _ clusterState: ClusterState
  ) {
    let chosen = ofService[service] ?? []
    guard !chosen.isEmpty else { return }
    let known = clusterState.operations.foldLimit(service, at: clusterState.now)
    let closing = clusterState.closing
    for replay in replays {
      var members = VisibilityHistoryBuilder(
        chosen.map { all[$0].subject }, replay, from: clusterState.held(service, on: replay.node),
        named: clusterState.named[service] ?? [], closing: closing, clusterState.names)
      for (index, position) in chosen.enumerated() {
        let observed = members.steps(of: index)
        let before = all[position].steps[replay.node]
        all[position].steps[replay.node] = VisibilityHistory.joined(
          before, observed, noted: all[position].recordedUntil, until: limit, knownSince: known)
      }
    }
    for position in chosen { all[position].recordedUntil = max(all[position].recordedUntil, limit) }
  }

  private mutating func choose(
    _ replays: [ServiceReplay], _ clusterState: ClusterState, _ traceFilter: inout some TraceFilter
  ) {
    for replay in replays {
      var named = replay.transitions.map { ($0.instance, $0.client) }
      named += replay.state.instances.keys.sorted { $0.rawValue < $1.rawValue }.map { ($0, .none) }
      named += replay.state.clients.keys.sorted { $0.rawValue < $1.rawValue }.map { (.none, $0) }
      for (instance, client) in named {
        guard let wish = traceFilter.first(replay.service, instance, client, clusterState.names),
          let subject = subject(replay.service, instance, client, clusterState)
        else { continue }
        _ = add(subject, isUnusual: false, filterIndex: wish)
      }
    }
  }

  /// Appends newly observed steps to the ones already recorded.
  private static func joined(
    _ before: [VisibilityChange]?, _ observed: [VisibilityChange], noted: Instant,
    until limit: Instant,
    knownSince known: Instant
  ) -> [VisibilityChange] {
    // A service that has long been quiet has no observations left.
    if let before, observed.count == 1, observed[0].doubt == .noLog { return before }
    var steps = before ?? []
    if before == nil {
      steps = observed.first.map { [$0] } ?? []
    } else if let last = steps.last {
      // Detect a state change in the gap since the last collection.
      let then = observed.last { $0.at ?? .distantPast <= noted } ?? observed.first
      if let then, then.state != last.state {
        if known > noted {
          steps.append(VisibilityChange(at: noted, state: .unknown, evidence: [], doubt: .noLog))
        }
        steps.append(
          VisibilityChange(
            at: max(known, noted), state: then.state, evidence: then.evidence, doubt: then.doubt))
      }
    }
    for step in observed {
      guard let at = step.at, at > noted, at <= limit, steps.last?.state != step.state else {
        continue
      }
      steps.append(step)
    }
    return steps
  }
}

extension ClusterState {
  /// Whether any node logged something about the service that is still retained.
  fileprivate func hasObservations(of service: ServiceID) -> Bool {
    viewsOfService[service]?.contains { !views.observations(of: Int($0)).isEmpty } ?? false
  }

  /// The clients of a service in a node's base state, before the retained observations.
  fileprivate func held(_ service: ServiceID, on node: NodeID) -> ClientVisibilityMap {
    knownView(service, node).map { views.views[$0].base.clients } ?? ClientVisibilityMap()
  }
}

/// Selects instances to track in addition to those that were taken offline or removed.
package protocol TraceFilter {
  /// Index of the first filter that matches the instance, or the client if the instance is unknown; nil if none
  /// matches.
  mutating func first(
    _ service: ServiceID, _ instance: InstanceID, _ client: ClientID, _ names: SymbolTable
  ) -> Int?
}
