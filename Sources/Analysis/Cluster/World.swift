/// The state of the cluster at one point of the merged timeline, queried by the detectors.
///
/// It is built only from events, in time order, and never looks ahead.
package final class World {
  package let names: Names
  package let nodeCount: Int
  /// One heartbeat table per source, filled before the sources are merged.
  package var routines: [RoutineTable] = []
  package var membership: Membership
  package let operations = Operations()
  package private(set) var nodes: [NodeState]
  package internal(set) var clocks: [ClockBound?]
  var zoneMilliseconds: [Int64]
  /// Which node an address belongs to, as learned so far.
  package var nodeNames: NodeNames
  package private(set) var now = Instant.distantPast
  /// The periods in which no node logged anything.
  package private(set) var rests = Rests()

  /// How long a heartbeat is retained, in ms.
  ///
  /// Covers `BeatWatch.settling` plus its polling interval, and the 30–35 s that an expiry looks back.
  package static let beatMemory: Int64 = 60_000

  /// Upper limit for the logged delay of a push, in ms; larger values are clamped.
  private static let longestPush: Int64 = 3_600_000

  private(set) var views = ServiceViews()
  /// Index in `views`, by service id × (nodes + 1) + node id; -1 when there is none.
  private(set) var viewIndex: [Int32] = []
  /// Views by service, for all nodes.
  private(set) var viewsOfService: [ServiceID: [Int32]] = [:]
  private(set) var holdings: [Holdings]
  /// Recent HTTP registrations.
  package private(set) var posts = Posts()
  /// Instances whose last request registered them.
  private(set) var registered = IDSet<InstanceID>()
  private var nextSweep = Instant.distantPast
  /// Number of calls to `advance`, used to spread heartbeat expiry over several seconds.
  private var round = 0
  private static let rounds = 4
  /// Recent events that rules look back at.
  package internal(set) var recent = Recent()
  package private(set) var connectivity = Connectivity()
  package private(set) var requestSettings = RequestSettings()
  /// Instances whose `ip:port` was logged, by service.
  ///
  /// Needed because a gRPC client's id lacks the instance's port.
  package private(set) var named: [ServiceID: [InstanceID]] = [:]
  /// Whether each instance is in `named`, indexed by instance id.
  private var isNamed: ContiguousArray<Bool> = []
  /// Services with a newly logged instance address since the last call of `nameWrites`.
  var namedLately: Set<ServiceID> = []
  /// An index of services by name, ignoring namespace and group.
  var namesakes = Namesakes()
  /// When each 1.x instance left a node's list, keyed by instance and node; the distant future while it is listed.
  var placed: [UInt64: Instant] = [:]
  /// Instances that were registered as persistent, and not as ephemeral since.
  var persistent: Set<InstanceID> = []
  /// Services with at least one logged offline.
  var switched: Set<ServiceID> = []
  /// Nodes whose time zone is known from a log line or an option.
  var hasZone: Set<NodeID> = []
  /// The Nacos version of each node, if logged.
  private var versions: [ServerVersion?]
  /// The instances that applications registered, according to their own logs.
  package private(set) var registering: Set<InstanceID> = []
  private static let mostRegistering = 100_000
  /// When to check unidentified writes next.
  var nextResolve = Instant.distantPast

  package init(nodeCount: Int, nodeNames: NodeNames, names: Names = Names()) {
    self.names = names
    self.nodeCount = nodeCount
    self.nodeNames = nodeNames
    membership = Membership(nodeCount: nodeCount)
    nodes = (0...nodeCount).map { NodeState(node: NodeID(UInt16($0))) }
    clocks = Array(repeating: nil, count: nodeCount + 1)
    zoneMilliseconds = Array(repeating: 0, count: nodeCount + 1)
    holdings = Array(repeating: Holdings(), count: nodeCount + 1)
    versions = Array(repeating: nil, count: nodeCount + 1)
  }

  /// All nodes, in order.
  package var allNodes: [NodeID] { (0..<nodeCount).map { NodeID(UInt16($0 + 1)) } }

  package func state(of node: NodeID) -> NodeState { nodes[Int(node.rawValue)] }

  /// Whether `client` is connected to `node` itself: `NodeState.isNative`, without a copy of the state.
  package func isNative(_ client: ClientID, on node: NodeID) -> Bool {
    nodes[Int(node.rawValue)].isNative(client)
  }

  /// True if `node` has a connection or a synced copy of `client`.
  ///
  /// Calls `NodeState.isTold` without copying the state.
  package func isTold(_ client: ClientID, on node: NodeID) -> Bool {
    nodes[Int(node.rawValue)].isTold(client)
  }

  /// Whether a node removed a service of its own client because a peer's older copy of that client lacks it.
  package func isOverwritten(_ removal: Event) -> Bool {
    nodes[Int(removal.node.rawValue)].isOverwritten(removal.client, at: removal.at)
  }

  /// Whether `client` publishes `service` now, as the lines of `node` say.
  package func publishes(_ client: ClientID, _ service: ServiceID, on node: NodeID) -> Bool {
    holdings[Int(node.rawValue)].contains(client, service)
  }

  /// When the first record of `log` was written: `NodeState.begin`, without a copy of the state.
  package func begin(of log: LogKind, on node: NodeID) -> Instant {
    nodes[Int(node.rawValue)].begin(of: log)
  }

  /// True if `node` is starting, shutting down or waking from a sleep, which all look the same to its peers.
  ///
  /// Calls `NodeState.isStartingOrStopping` without copying the state.
  package func isStartingOrStopping(_ node: NodeID, at moment: Instant) -> Bool {
    nodes[Int(node.rawValue)].isStartingOrStopping(moment) || rests.isWaking(at: moment)
  }

  // MARK: observe

  /// Applies the next event of the timeline, changing the event only to fill in a missing namespace.
  ///
  /// `inout` to avoid a copy: copying an event that was just written waits for all stores before it (80 cycles an event).
  package func observe(_ event: inout Event) {
    now = now.moved(to: event.at)
    if !placed.isEmpty, World.mayLackNamespace(event.kind) { findNamespace(&event) }
    let node = Int(event.node.rawValue)
    nodes[node].observe(&event, isConnection: isOfConnection(event))
    // Checked here because a call that borrows part of a value under mutation copies that part (Swift 6.3).
    if event.kind == .healthyListChanged { membership.observe(event, names) }
    if NodeState.mayBegin(event), nodes[node].begins(event) { restart(event) }
    switch event.kind {
    case .register:
      posts.append(event)
      requestSettings.record(event, names)
      name(event.instance)
      if event.status == 200 {
        notePersistence(event.instance, event.flags.contains(.persistent))
        if !event.instance.isNone { registered.insert(event.instance) }
      }
    case .deregister, .update:
      if event.kind == .deregister, !event.instance.isNone { registered.remove(event.instance) }
      name(event.instance)
      requestSettings.record(event, names)
      request(event)
    case .clientChange:
      if !names.isConnection(event.client) {
        let instance = names.instance(event.service, names.address(event.client))
        notePersistence(instance, names.isPersistent(event.client))
      }
      if holdings[node].add(event.client, event.service) {
        note(&event, .add, service: event.service)
      } else if nodes[node].isNative(event.client) {
        recent.republished[World.key(event.client, event.service)] = event.at
      }
    case .clientRemove:
      if holdings[node].remove(event.client, event.service) {
        note(&event, .remove, service: event.service)
      } else if holdings[node].isNew(event.client) {
        // Nacos logs a removal only for an instance that it held (`AbstractClient.removeServiceInstance`).
        note(&event, .remove, service: event.service, marks: .isFromBefore)
      }
      if names.isConnection(event.client), nodes[node].isNative(event.client),
        !isOverwritten(event)
      {
        grpcRemoval(event)
      }
    case .clientDisconnect:
      for service in holdings[node].removeAll(event.client) {
        note(&event, .remove, service: service, marks: .byDisconnect)
      }
    case .push: push(&event)
    case .datumAdded, .datumRemoved, .datumEnabled, .datumDisabled:
      datum(&event)
    case .listed, .unlisted:
      if !nodes[node].tellsData(at: event.at) { datum(&event) }
    case .datumWeight:
      recent.weights.append(
        Recent.WeightMark(
          at: event.at, node: event.node, instance: event.instance, weight: event.weight,
          formerWeight: event.formerWeight, citation: Citation(event)))
    case .version: noteVersion(event)
    case .nodeStarting, .memberList:
      if !event.name.isNone {
        membership.addConfigured(MemberList.addresses(names.text(event.name)))
      }
    case .memberLookup:
      nodes[node].standalone =
        names.text(event.name).hasPrefix("Standalone") ? Citation(event) : nil
    case .autoDelete: recent.expiries.append(Recent.Mark(event))
    case .metadataExpired:
      recent.forgotten.append(Recent.Mark(event))
      name(event.instance)
    case .verifyInvalid: recent.installed.append(Recent.Mark(event))
    case .removeUnknownClient: recent.unknownRemovals.append(Recent.Mark(event))
    case .raftPreVote:
      recent.preVotes.append(Recent.Mark(event))
      if names.text(event.name) == Connectivity.metadataGroup { connectivity.recordPreVote(event) }
    case .raftLeader, .raftBecameLeader:
      if names.text(event.name) == Connectivity.metadataGroup { connectivity.recordLeader(event) }
    case .memberReportFailed:
      guard let peer = self.node(of: names.text(event.peer)) else { break }
      let lastSeen = nodes[Int(peer.rawValue)].lastSeen
      connectivity.recordFailedReport(event, to: peer, peerLastSeen: lastSeen)
    // 3.x writes it to nacos.log.
    case .raftApplyFailed where event.log == .namingServer || event.log == .nacos:
      recent.refusedByRaft.append(Recent.Mark(event))
    case .catalogRead: recent.append(Recent.Read(&event))
    case .registering:
      if registering.count < World.mostRegistering { registering.insert(event.instance) }
    case .changeChecked:
      recent.checked.append(Recent.Mark(event))
      requestSettings.needsLogin = true
    case .forwardFailed:
      recent.lostForwards.append(
        Recent.Forward(at: event.at, node: event.node, peer: event.peer, path: event.name))
    default: break
    }
  }

  /// Prefetches the client data that `observe` will read into the CPU cache.
  package func prefetch(_ client: ClientID, onNode node: Int) {
    holdings[node].prefetch(client)
    names.prefetch(client)
  }

  /// True for a sync, connect or disconnect event whose client is a gRPC connection.
  @inline(__always)
  private func isOfConnection(_ event: Event) -> Bool {
    switch event.kind {
    case .clientAdd, .clientConnect, .clientDisconnect:
      !event.client.isNone && names.isConnection(event.client)
    default: false
    }
  }

  /// Advances to the next whole second, closing windows and dropping data that no rule needs any more.
  package func advance(to second: Instant) {
    now = max(now, second)
    let latest = nodes.reduce(Instant.distantPast) { max($0, $1.lastSeen ?? $0) }
    if latest > .distantPast, second - latest > Rests.least {
      let isSleep = nodes.contains { NodeState.ofChecks.contains(where: $0.isSteady) }
      rests.note(since: latest, at: second, isSleep: isSleep)
    }
    recent.advance()
    operations.advance(to: now)
    resolveHiddenWrites()
    views.fold(at: now, operations: operations, names: names)
    round &+= 1
    for index in stride(from: round % World.rounds, to: routines.count, by: World.rounds) {
      routines[index].expire(before: now - World.beatMemory + ahead(routines[index].node))
    }
    guard now >= nextSweep else { return }
    nextSweep = now + 10_000
    posts.expire(before: now - 660_000)
    recent.expire(before: now - 660_000)
    if placed.values.contains(where: { $0 < now - World.beatMemory }) {
      placed = placed.filter { $0.value >= now - World.beatMemory }
    }
    operations.forget(foldedAt: views.foldedAtLeast)
  }

  private static func key(_ client: ClientID, _ service: ServiceID) -> UInt64 {
    UInt64(client.rawValue) << 32 | UInt64(service.rawValue)
  }

  /// When a gRPC client last registered a service that it already published, according to the node with its connection.
  ///
  /// The port may have changed (`AbstractClient.addServiceInstance` keeps one instance per service), so the instance is
  /// then unknown.
  package func republished(_ client: ClientID, _ service: ServiceID) -> Instant? {
    recent.republished[World.key(client, service)]
  }

  private func note(
    _ event: inout Event, _ kind: Observation.Kind, service: ServiceID,
    marks: ServiceViews.Marks = []
  ) {
    guard !service.isNone else { return }
    let slot = viewSlot(service, event.node)
    views.append(&event, kind, marks: marks, view: slot)
    guard kind == .remove || kind == .datumRemoved else { return }
    noteLeaving(event, service: service, isV1: kind == .datumRemoved)
    // Only a complete list reveals instances registered before the logs begin.
    if views.isEmptied(slot),
      kind == .datumRemoved || views.lastDelivered(slot) >= 0
        || nodes[Int(event.node.rawValue)].isWhole(at: event.at)
    {
      recent.emptied.append(.init(at: event.at, service: service))
    }
  }

  private func noteLeaving(_ event: Event, service: ServiceID, isV1: Bool) {
    var instance = event.instance
    var host = names.ip(event.client)
    if isV1 {
      host = names.ip(instance)
    } else if !names.isConnection(event.client) {
      instance = names.knownInstance(service, names.address(event.client)) ?? .none
    }
    recent.leavings.append(
      Recent.Leaving(
        at: event.at, service: service, instance: instance, host: host, isV1: isV1,
        citation: Citation(event)))
  }

  private func restart(_ event: Event) {
    guard nodes[Int(event.node.rawValue)].begin(of: event.log) < event.at - 5_000 else { return }
    holdings[Int(event.node.rawValue)].clear()
    var lent = event
    for index in views.views.indices where views.views[index].node == event.node {
      // A single server has no peer to restore its data from.
      if nodeCount == 1, !views.isEmptied(index) {
        recent.emptied.append(.init(at: event.at, service: views.views[index].service))
      }
      views.append(&lent, .restart, view: index)
    }
  }

  private func datum(_ event: inout Event) {
    // 2.0.x writes 1.x lines beside the v2 ones, 4 s late: not a sync delay (docs/nacos.md, Storage).
    let node = Int(event.node.rawValue)
    guard !nodes[node].hasV2Core || nodes[node].isBeingUpgraded else { return }
    let kind: Observation.Kind =
      switch event.kind {
      case .datumAdded, .listed: .datumAdded
      case .datumRemoved, .unlisted: .datumRemoved
      case .datumEnabled: .datumEnabled
      default: .datumDisabled
      }
    if kind == .datumAdded {
      placed[World.key(event.instance, event.node)] = .distantFuture
      if event.kind == .datumAdded {
        notePersistence(event.instance, event.flags.contains(.persistent))
      }
    } else if kind == .datumRemoved {
      let isGone = placed.updateValue(event.at, forKey: World.key(event.instance, event.node))
      // The line for the single instance may come before or after the list without it.
      if event.kind == .unlisted, let isGone, event.at - isGone < 1_000, isGone <= event.at {
        return
      }
    }
    // In a log that begins mid-run, the first datum lists existing instances, not new ones.
    let isFromBefore =
      event.isOfFirstDatum && !nodes[Int(event.node.rawValue)].isWhole(at: event.at)
    note(&event, kind, service: event.service, marks: isFromBefore ? .isFromBefore : [])
    if kind == .datumEnabled || kind == .datumDisabled {
      recent.flips.append(Recent.Mark(event, disabled: kind == .datumDisabled))
    }
  }

  private func push(_ event: inout Event) {
    guard !event.service.isNone else { return }
    let slot = viewSlot(event.service, event.node)
    let lag = min(max(event.sinceRebuilt, 0), World.longestPush)
    let isNew = event.flags.contains(.forSubscriber)
    if isNew, views.isShorter(event, than: slot), !mayBeHidden(event, at: event.at - lag) { return }
    let marks: ServiceViews.Marks = isNew ? .forSubscriber : []
    if views.append(&event, .push, lag: lag, marks: marks, view: slot) {
      recent.oddLists.append(.init(at: event.at - lag, service: event.service))
    }
    if event.listSize == 0 {
      recent.emptied.append(.init(at: event.at - lag, service: event.service))
    }
  }

  /// True if an offline instance may explain why a new subscriber got a shorter list.
  ///
  /// Otherwise the subscriber asked for only some clusters (docs/nacos.md, Pushes).
  private func mayBeHidden(_ event: Event, at moment: Instant) -> Bool {
    switched.contains(event.service)
      || operations.hidden.mayExplain(listsIn: moment...moment, of: event.service)
  }

  private func noteVersion(_ event: Event) {
    guard let version = ServerVersion(names.text(event.name)) else { return }
    let node = event.peer.isNone ? event.node : self.node(of: names.text(event.peer)) ?? .none
    if !node.isNone { versions[Int(node.rawValue)] = version }
  }

  /// The Nacos version of a node, as logged by itself or a peer.
  ///
  /// Falls back to the lowest version of the other nodes.
  package func version(of node: NodeID) -> ServerVersion? {
    versions[Int(node.rawValue)] ?? versions.lazy.compactMap { $0 }.min()
  }

  /// Remembers that a line names this instance's ip:port.
  private func name(_ instance: InstanceID) {
    guard !instance.isNone else { return }
    let index = Int(instance.rawValue)
    if index >= isNamed.count {
      isNamed.append(contentsOf: repeatElement(false, count: index * 2 + 64 - isNamed.count))
    }
    guard !isNamed[index] else { return }
    isNamed[index] = true
    let service = names.service(instance)
    named[service, default: []].append(instance)
    namedLately.insert(service)
  }

  /// The logged instances of `service` at an IP address.
  func named(_ service: ServiceID, at ip: NameID) -> [InstanceID] {
    (named[service] ?? []).filter { names.ip(names.address($0)) == ip }
  }

  /// The logged instance of `service` at an IP address, if there is exactly one.
  func onlyNamed(_ service: ServiceID, at ip: NameID) -> InstanceID? {
    let same = named(service, at: ip)
    return same.count == 1 ? same.first : nil
  }

  private func viewSlot(_ service: ServiceID, _ node: NodeID) -> Int {
    let key = Int(service.rawValue) * (nodeCount + 1) + Int(node.rawValue)
    if key >= viewIndex.count {
      viewIndex.append(contentsOf: repeatElement(-1, count: key + 1 - viewIndex.count + 64))
    }
    if viewIndex[key] >= 0 { return Int(viewIndex[key]) }
    let index = views.add(service: service, node: node)
    viewIndex[key] = Int32(index)
    viewsOfService[service, default: []].append(Int32(index))
    return index
  }
}
