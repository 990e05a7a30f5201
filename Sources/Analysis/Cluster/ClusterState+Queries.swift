package import Primitives

// Queries about instance lists and heartbeats, used by the detectors.
extension ClusterState {
  /// Size of the last list of `service` that `node` pushed; -1 where it pushed none.
  package func lastDelivered(of service: ServiceID, on node: NodeID) -> Int32 {
    knownView(service, node).map { views.lastDelivered($0) } ?? -1
  }

  /// The last list of `service` that `node` pushed, as far back as lists are kept.
  package func lastList(of service: ServiceID, on node: NodeID) -> Citation? {
    guard let slot = knownView(service, node) else { return nil }
    return views.observations(of: slot).last { $0.kind == .push }?.event
  }

  func knownView(_ service: ServiceID, _ node: NodeID) -> Int? {
    let key = viewKey(service, onNode: Int(node.rawValue))
    guard role(of: node) == .server, key < viewIndex.count, viewIndex[key] >= 0 else { return nil }
    return Int(viewIndex[key])
  }

  /// True if `node` has logged that `client` registered an instance of any service.
  package func hasPublished(_ client: ClientID, on node: NodeID) -> Bool {
    !servicesByClient[Int(node.rawValue)].isNew(client)
  }

  /// True if a successful offline or removal request explains why an instance left.
  package func isRequested(_ leaving: RecentEvents.InstanceDeparture) -> Bool {
    operations.ids(of: leaving.service).contains { id in
      guard operations[id].kind.hides, operations[id].status < 400, let span = operations[id].span,
        span.from <= leaving.at, span.to >= leaving.at - 5_000
      else { return false }
      let target = operations[id].instance
      if !target.isNone, !leaving.instance.isNone { return target == leaving.instance }
      let host = target.isNone ? names.ip(operations[id].client) : names.ip(target)
      // With NAT, the connection has another IP address than its instance.
      return host == leaving.host || host.isNone || leaving.host.isNone
        || !consumerNamespaces.wasServed(leaving.service, at: host)
    }
  }

  /// The node that an address text (`ip`, `ip:8848`, `ip:7848`) belongs to, as learned so far.
  package func node(of address: String) -> NodeID? { nodeNames.node(ofText: address) }

  /// The node that an interned address belongs to; the timeline has already parsed those of peers.
  package func node(of address: NameID) -> NodeID? {
    nodeNames.node(of: address) ?? node(of: names.text(address))
  }

  /// Replays `service` on every node that logged it, in node order.
  ///
  /// `moment` must be recent enough that its observations are still retained.
  package func replays(_ service: ServiceID, until moment: Instant = .distantFuture)
    -> [ServiceReplay]
  {
    let open = operations.switches(of: service)
    return (viewsOfService[service] ?? [])
      .map { views.replay(Int($0), open, until: moment, names: names) }
      .sorted { $0.node < $1.node }
  }

  /// The instance lists of a service, on all nodes, whose size changed for no known reason at or after `since`.
  /// - Complexity: O(observations kept of that service)
  func unexplained(_ service: ServiceID, since: Instant) -> [ServiceReplay.UnexplainedListChange] {
    let open = operations.switches(of: service)
    return (viewsOfService[service] ?? []).map(Int.init)
      .sorted { views.views[$0].node < views.views[$1].node }
      .flatMap {
        views.views[$0].unexplained(views.observations(of: $0), since: since, open, names: names)
      }
  }

  /// The slowest heartbeat that `node` answered in a period, and its end time on the reference clock.
  /// - Complexity: O(heartbeats of that node since `from`)
  package func slowestBeat(
    on node: NodeID, from: Instant, to: Instant
  ) -> (beat: Heartbeat, at: Instant)? {
    let skew = ahead(node)
    var slowest: Heartbeat?
    for index in routines.indices where routines[index].node == node {
      guard let beat = routines[index].slowest(from: from + skew, to: to + skew),
        beat.durationMs > slowest?.durationMs ?? 0
      else { continue }
      slowest = beat
    }
    return slowest.map { ($0, $0.written - skew) }
  }

  /// Calls `body` for each heartbeat of `instance` in a period, with its node and its time on the reference clock.
  ///
  /// With `onlyLast`, each access log contributes only its last such heartbeat.
  package func eachBeat(
    of instance: InstanceID, from: Instant, to: Instant, onlyLast: Bool = false,
    _ body: (NodeID, Heartbeat, Instant) -> Void
  ) {
    // Iterate by index over an array that `body` cannot change; otherwise each table is copied.
    let routines = routines
    for index in routines.indices where routines[index].count > 0 {
      let node = routines[index].node
      let skew = ahead(node)
      routines[index].each(of: instance, from: from + skew, to: to + skew) { beat in
        body(node, beat, beat.written - skew)
        return !onlyLast
      }
    }
  }
}

// Offsets of the nodes' timestamps from reference time.
extension ClusterState {
  package func setClock(_ node: NodeID, _ bound: ClockOffsetBounds?) {
    clocks[Int(node.rawValue)] = bound
  }

  /// Copies what the timeline has learnt about a node's clock and zone.
  ///
  /// `inout` only to avoid copying the timeline, which took 4 % of a day's analysis.
  package func updateClock(of node: NodeID, from timeline: inout Timeline) {
    setClock(node, timeline.clock(of: node))
    if let zone = timeline.zones(of: node).last {
      setZone(node, minutes: Int(zone.minutes), isKnown: zone.basis != .assumed)
    }
  }

  /// Copies the nodes' addresses from the timeline, and returns whether the servers' logs have ended before `second`.
  package func updateAddresses(from timeline: inout Timeline, at second: Instant) -> Bool {
    nodeNames = timeline.names
    return timeline.isAfterServerLogs(second)
  }

  /// Sets a node's time zone in minutes east of UTC.
  ///
  /// Heartbeat tables need it because they store timestamps as written.
  package func setZone(_ node: NodeID, minutes: Int, isKnown: Bool = true) {
    zoneMilliseconds[Int(node.rawValue)] = Int64(minutes) * 60_000
    if isKnown, !hasZone.contains(node) { hasZone.append(node) }
  }

  /// A node's time zone in minutes east of UTC, or 0 if unknown.
  package func zoneMinutes(of node: NodeID) -> Int {
    Int(zoneMilliseconds[Int(node.rawValue)] / 60_000)
  }

  /// Time from an instance's last heartbeat to its removal, in ms; nil if the line does not give it.
  package func silence(_ removal: Event) -> Int64? {
    guard let beat = removal.lastBeat else { return nil }
    let silence = removal.written - beat
    if hasZone.contains(removal.node) { return silence >= 0 ? silence : nil }
    // The heartbeat is in UTC and the timestamp in an unknown zone, so discard whole hours.
    let hour: Int64 = 3_600_000
    return (silence % hour + hour) % hour
  }

  /// Offset of a node's written timestamps from reference time, in ms: time zone plus clock skew.
  func ahead(_ node: NodeID) -> Int64 {
    zoneMilliseconds[Int(node.rawValue)] + Int64(clocks[Int(node.rawValue)]?.applied ?? 0)
  }

  package func clock(_ node: NodeID) -> ClockOffsetBounds? { clocks[Int(node.rawValue)] }

  /// Possible error of a corrected timestamp of `node` in each direction, in ms; 500 if its clock skew is unknown.
  package func uncertainty(_ node: NodeID) -> (before: Int64, after: Int64) {
    guard let bound = clock(node) else { return (500, 500) }
    // corrected = written − applied; true = written − offset, offset in low…high.
    return (Int64(bound.high - bound.applied), Int64(bound.applied - bound.low))
  }
}

extension ClusterState {
  /// An instance that some node has and others do not know.
  package struct MissingInstance: Sendable {
    package var service: ServiceID
    /// The instance, or `.none` if its port was not logged.
    package var instance: InstanceID
    /// The publishing client, or `.none` on 1.x.
    package var client: ClientID
    /// The nodes that lack the instance.
    package var nodes: [NodeID]
  }

  /// The instances that only some of the nodes running at `moment` have, sorted by service and logged id.
  ///
  /// Nodes whose log is missing or begins mid-run are skipped, because their contents are unknown.
  /// - Complexity: One replay per service and node
  package func missingInstances(at moment: Instant) -> [MissingInstance] {
    let running = servers.filter {
      (lastStop(of: $0)?.at ?? .distantFuture) > moment && !isDisconnected($0, at: moment)
    }
    guard running.count > 1 else { return [] }
    return viewsOfService.keys.sorted { $0.rawValue < $1.rawValue }.flatMap {
      missingInstances(of: $0, among: running, at: moment)
    }
  }

  private func missingInstances(of service: ServiceID, among running: [NodeID], at moment: Instant)
    -> [MissingInstance]
  {
    let replays = replays(service, until: moment)
    var held: [(node: NodeID, has: Set<ServiceMember>)] = []
    for node in running {
      let state = nodes[Int(node.rawValue)]
      guard let replay = replays.first(where: { $0.node == node }), !replay.namesNoPublisher else {
        // The node's log is complete and never mentions this service.
        if state.isLoggedSinceStart(at: moment),
          state.begin(of: .namingServer) <= state.processStart + NodeState.longestStart
        {
          held.append((node, []))
        }
        continue
      }
      guard !replay.holdsUnloggedClients else { continue }
      let clients = replay.state.clients.keys.filter { !names.isStandIn($0) }.map(
        ServiceMember.client)
      held.append((node, Set(clients + replay.state.instances.keys.map(ServiceMember.instance))))
    }
    let all = held.reduce(into: Set<ServiceMember>()) { $0.formUnion($1.has) }
    var found: [(text: String, lack: MissingInstance)] = []
    for one in all {
      let missing = held.filter { !$0.has.contains(one) }.map(\.node)
      guard !missing.isEmpty else { continue }
      switch one {
      case .client(let client):
        let known = instance(of: client, service) ?? .none
        let lack = MissingInstance(
          service: service, instance: known, client: client, nodes: missing)
        found.append((names.text(client), lack))
      case .instance(let instance):
        let lack = MissingInstance(
          service: service, instance: instance, client: .none, nodes: missing)
        found.append((names.text(names.address(instance)), lack))
      }
    }
    return found.sorted { $0.text < $1.text }.map(\.lack)
  }

  /// The instance of `service` that a client publishes; nil unless exactly one was logged at its address.
  private func instance(of client: ClientID, _ service: ServiceID) -> InstanceID? {
    names.isConnection(client)
      ? onlyNamed(service, at: names.ip(client))
      : names.knownInstance(service, names.address(client))
  }
}

// Infers details that lines omit: an instance's namespace, and whether it is persistent.
extension ClusterState {
  /// True if lines of this kind omit the namespace on 1.x, so that `public` was assumed.
  @inline(__always)
  static func mayLackNamespace(_ kind: EventKind) -> Bool {
    switch kind {
    case .autoDelete, .autoDeleteFailed, .unhealthy, .healthy, .unlisted: true
    default: false
    }
  }

  static func key(_ instance: InstanceID, _ node: NodeID) -> UInt64 {
    UInt64(instance.rawValue) << 16 | UInt64(node.rawValue)
  }

  /// True if a node lists the instance or did so very recently.
  ///
  /// Some lines about a removal come after it.
  private func isRecentlyListed(_ instance: InstanceID, on node: NodeID, at moment: Instant) -> Bool
  {
    listedUntil[ClusterState.key(instance, node)].map { moment - $0 <= 15_000 } ?? false
  }

  /// Sets an event's namespace if its node has the instance in exactly one other namespace.
  func findNamespace(_ event: inout Event) {
    let service = event.service
    guard !event.instance.isNone, names.namespace(service) == "public",
      !isRecentlyListed(event.instance, on: event.node, at: event.at)
    else { return }
    servicesByName.learn(names)
    let address = names.address(event.instance)
    var found: InstanceID?
    for other in servicesByName.of(service, names)
    where other != service && names.group(other) == names.group(service) {
      guard let instance = names.knownInstance(other, address),
        isRecentlyListed(instance, on: event.node, at: event.at)
      else { continue }
      if found != nil { return }
      found = instance
    }
    guard let found else { return }
    event.instance = found
    event.service = names.service(found)
  }

  func recordPersistence(_ instance: InstanceID, _ isPersistent: Bool) {
    if isPersistent {
      persistent.insert(instance)
    } else if !persistent.isEmpty {
      persistent.remove(instance)
    }
  }

  /// True if the instance was last registered as persistent.
  ///
  /// A request to remove an ephemeral instance then has no effect on it.
  package func isPersistent(_ instance: InstanceID) -> Bool { persistent.contains(instance) }

  /// True if any node lists the instance as ephemeral 1.x data.
  func isEphemeral(_ instance: InstanceID, at moment: Instant) -> Bool {
    !isPersistent(instance) && servers.contains { isRecentlyListed(instance, on: $0, at: moment) }
  }
}

/// An index of services by name, ignoring namespace and group.
package struct ServicesByName: Sendable {
  private var services: [String: [ServiceID]] = [:]
  private var known = 0

  package init() {}

  /// Indexes the services that were added to the symbol table since the last call.
  /// - Complexity: O(new services)
  package mutating func learn(_ names: SymbolTable) {
    while known < names.serviceCount {
      known += 1
      let service = ServiceID(UInt32(known))
      services[names.serviceName(service), default: []].append(service)
    }
  }

  /// All indexed services with the same name as `service`, sorted by id.
  package func of(_ service: ServiceID, _ names: SymbolTable) -> [ServiceID] {
    service.isNone ? [] : services[names.serviceName(service)] ?? []
  }
}
