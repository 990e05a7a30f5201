package import Primitives

/// The state of the cluster at one point of the merged timeline, queried by the detectors.
///
/// It is built only from events, in time order, and never looks ahead.
package final class ClusterState {
  /// The time between two sweeps of the tables that expire, in ms.
  private static let sweepMs = OwnDuration.seconds(10)

  package let names: SymbolTable
  /// The number of servers.
  package let nodeCount: Int
  package let servers: [NodeID]
  /// One heartbeat table per source, filled before the sources are merged.
  package var routines: [HeartbeatTable] = []
  package var membership: Membership
  package let operations = OperationStore()
  package let consumers: ConsumerLists
  package var consumerNamespaces = ConsumerNamespaces()
  package private(set) var nodes: [NodeState]
  package let clocks = NodeClocks()
  /// Which node an address belongs to, as learned so far; its name ids must be those of `names`.
  package var nodeNames: NodeAddressMap
  /// The time that the logs of `primaryNodes` have reached.
  package private(set) var now = Instant.distantPast
  /// The time of the latest event of an application.
  private(set) var applicationsNow = Instant.distantPast
  /// The periods in which no node logged anything.
  package private(set) var idlePeriods = IdlePeriods()
  /// In a live run, the time from which the logs of each remote writer without a connection are unavailable.
  package var disconnectedSince: [NodeID: Instant] = [:]

  /// How long a heartbeat is retained, in ms.
  ///
  /// Covers `HeartbeatCollector.settling` plus its polling interval, and the 30–35 s that an expiry looks back.
  package static let beatMemory = OwnDuration.minutes(1)

  var views: ServiceViews
  /// For each service, the indices in `views` of every node's view of it.
  package var viewsOfService: [ServiceID: [Int32]] { views.byService }
  var servicesByClient: [ServicesByClient]
  /// Recent HTTP registrations.
  package private(set) var posts = RecentRegistrations()
  private var nextSweep = Instant.distantPast
  /// Number of calls to `advance`, used to spread heartbeat expiry over several seconds.
  private var round = 0
  private static let rounds = 4
  /// Recent events that rules look back at.
  package internal(set) var recent = RecentEvents()
  package private(set) var connectivity = Connectivity()
  package internal(set) var marks = InstanceMarks()
  package private(set) var leaders = LeaderHistory()
  let registrations = RegistrationLog()
  package var listings = ListingStore()
  /// The time before which a live run no longer has the lines to tell whether a listing was wrong.
  var historyBegin = Instant.distantPast
  let silentConnections = SilentConnections()
  package let oldStores = OldStores()
  package let failedChanges: FailedChanges
  package let pushLog = PushLog()
  let prior: PriorRegistrations
  let listSizes: ListSizeEvidence
  let writeIdentifier: WriteIdentifier
  let storage: InstanceStorage
  var leadingClients = LeadingClients()
  var partialLists = PartialLists()
  private var loadedClients = LoadedClients()
  let quietDrops = QuietDrops()
  var disabledRegistrations = DisabledRegistrations()
  private(set) var mutedLogs = MutedLogs()
  package let interruptions: Interruptions
  package let logBreaks: LogBreaks
  /// False if the logs are the results of a search, whose silence shows nothing.
  package var hasRoutineLines = true
  /// Whether the logs are the results of a search, which may have kept routine lines and dropped warnings.
  package var isSearchResult = false
  package let observations: NodeObservations
  /// One bit for each log that `coverage` was asked about.
  var askedLogs = UInt32.max
  package private(set) var requestSettings = RequestSettings()
  /// Instances whose `ip:port` was logged, by service.
  ///
  /// Needed because a gRPC client's id lacks the instance's port.
  package var named: [ServiceID: [InstanceID]] { namedInstances.byService }
  var namedInstances = NamedInstances()
  /// The Nacos version of each node, if logged.
  private var versions: [ServerVersion?]
  package internal(set) var ports = InstancePorts()

  package init(nodeCount: Int, nodeNames: NodeAddressMap, names: SymbolTable = SymbolTable()) {
    self.names = names
    consumers = ConsumerLists(names: names)
    self.nodeCount = nodeCount
    servers = (0..<nodeCount).map { NodeID(UInt16($0 + 1)) }
    self.nodeNames = nodeNames
    membership = Membership(nodeCount: nodeCount)
    nodes = (0...nodeCount).map { NodeState(node: NodeID(UInt16($0))) }
    for _ in 0..<nodeCount { clocks.addWriter() }
    views = ServiceViews(nodeCount: nodeCount)
    interruptions = Interruptions(nodeCount: nodeCount)
    logBreaks = LogBreaks(nodeCount: nodeCount)
    observations = NodeObservations(nodeCount: nodeCount)
    failedChanges = FailedChanges(nodeCount: nodeCount)
    prior = PriorRegistrations(names: names)
    listSizes = ListSizeEvidence(prior: prior, operations: operations, names: names)
    writeIdentifier = WriteIdentifier(operations: operations)
    storage = InstanceStorage(names: names)
    servicesByClient = Array(repeating: ServicesByClient(), count: nodeCount + 1)
    versions = Array(repeating: nil, count: nodeCount + 1)
  }

  /// Adds an application, which is possible at any time, and returns its id.
  package func addApplication() -> NodeID {
    let node = NodeID(UInt16(nodes.count))
    nodes.append(NodeState(node: node))
    clocks.addWriter()
    versions.append(nil)
    return node
  }

  package func state(of node: NodeID) -> NodeState { nodes[Int(node.rawValue)] }

  /// Whether `client` is connected to `node` itself; only naming-distro.log tells a connection from a peer's copy.
  @inline(__always)
  package func isNative(_ client: ClientID, on node: NodeID) -> Bool {
    nodes[Int(node.rawValue)].hasUncopied(client) && coverage.has(.namingDistro, on: node)
  }

  /// True if `node` has a connection or a synced copy of `client`.
  package func knowsClient(_ client: ClientID, on node: NodeID) -> Bool {
    nodes[Int(node.rawValue)].knowsClient(client)
  }

  /// Whether a node removed a service of its own client because a peer's older copy of that client lacks it.
  package func isOverwritten(_ removal: Event) -> Bool {
    let state = state(of: removal.node)
    // A missing file can have the end of the client's connection.
    return state.isOverwritten(removal.client, at: removal.at)
      && ![LogKind.namingServer, .namingDistro, .remoteDigest].contains {
        coverage.lacksFile(of: $0, on: removal.node, from: state.processStart, to: removal.at)
      }
  }

  /// Whether `client` publishes `service` now, as the lines of `node` say.
  package func publishes(_ client: ClientID, _ service: ServiceID, on node: NodeID) -> Bool {
    servicesByClient[Int(node.rawValue)].contains(client, service)
  }

  // MARK: observe

  /// Applies the next event of a server, changing the event only to fill in a missing namespace.
  ///
  /// `inout` to avoid a copy: copying an event that was just written waits for all stores before it (80 cycles an event).
  package func observe(_ event: inout Event) {
    now = now.moved(to: event.at)
    resolveConsumerNamespace(&event)
    storage.resolveNamespace(&event)
    let node = Int(event.node.rawValue)
    if event.kind == .namingStarting, nodes[node].impliesStart(event) { observeImpliedStart(event) }
    nodes[node].observe(&event, isConnection: isOfConnection(event))
    // Checked here because a call that borrows part of a value under mutation copies that part (Swift 6.3).
    if event.kind == .healthyListChanged {
      observeMembers(event)
      if event.dropsMember, nodes[node].starting == nil { connectivity.recordDrop(at: event.at) }
    }
    if NodeState.mayBegin(event), nodes[node].begins(event) { restart(event) }
    switch event.kind {
    case .register:
      posts.append(event)
      requestSettings.record(event, names)
      name(event.instance)
      if event.status == 200 {
        storage.recordPersistence(event.instance, event.flags.contains(.persistent))
        operations.recordRegistration(event)
        disabledRegistrations.record(&event, names)
      } else if event.status >= 500 {
        failedChanges.recordFailedRegistration(event)
      }
    case .deregister, .update:
      name(event.instance)
      requestSettings.record(event, names)
      request(event)
    case .clientChange:
      prior.learnFromChange(&event)
      if let resumed = nodes[node].resumption(before: event.at) {
        loadedClients.append(event, since: resumed)
      }
      if !names.isConnection(event.client) {
        let instance = names.instance(event.service, names.address(event.client))
        storage.recordPersistence(instance, names.isPersistent(event.client))
        marks.everHeld.insert(instance)
      }
      let isNew = servicesByClient[node].add(event.client, event.service)
      recordRegistration(
        isNew || names.isConnection(event.client) ? .added : .updated, ofClient: &event)
      if isNew {
        recordObservation(&event, .add, service: event.service)
        prior.learnFromRegistration(&event, self)
      } else if isNative(event.client, on: event.node) {
        recent.republished[event.client.key(with: event.service)] = event.at
      }
    case .clientRemove:
      guard !removesNothing(&event) else { break }
      recordRegistration(.removed, ofClient: &event)
      let isDeregistration = prior.learnFromRemoval(&event, self)
      if servicesByClient[node].remove(event.client, event.service) {
        recordObservation(&event, .remove, service: event.service)
      } else if servicesByClient[node].isNew(event.client) {
        recordObservation(&event, .remove, service: event.service, marks: .isFromBefore)
      }
      if isDeregistration { grpcRemoval(event) }
    case .clientProxied: learnHost(event)
    case .alive: logBreaks.record(event, self)
    case .clientAdd:
      failedChanges.recordCopy(&event)
      if !event.client.isNone, !names.isConnection(event.client) {
        registrations.recordCopy(of: names.address(event.client), event)
      }
    case .copyFailed: failedChanges.recordFailedCopy(event)
    case .pushFailed: silentConnections.recordFailedPush(event, names)
    case .listPolled where !silentConnections.isIdle:
      silentConnections.recordSignOfLife(of: event.name)
    case .upgradePending: oldStores.recordPending(event, names)
    case .upgradedToV2: oldStores.end(on: event.node, at: event.at)
    case .raftSnapshotLoaded: applyRaftSnapshot(event)
    case .clientConnect where !event.client.isNone && !names.isConnection(event.client):
      registrations.recordConnect(of: names.address(event.client), event)
    case .snapshotLoaded: registrations.recordLoad(event)
    case .clientDisconnect:
      recordRegistration(.disconnected, ofClient: &event)
      prior.learnFromDisconnect(&event, self)
      for service in servicesByClient[node].removeAll(event.client) {
        recordObservation(&event, .remove, service: service, marks: .byDisconnect)
      }
    case .push: push(&event)
    case .pushScheduled where !event.service.isNone:
      pushLog.record(&event, builtAt: event.at, size: -1)
    case .datumAdded, .datumRemoved, .datumEnabled, .datumDisabled:
      if nodes[node].hasV2Core || !oldStores.periods.isEmpty { oldStores.recordDatum(event, names) }
      storage.applyDatum(&event, self)
    case .datumSame where !oldStores.periods.isEmpty: oldStores.recordList(event, names)
    case .listed, .unlisted: storage.applyListChange(&event, self)
    case .logLevelChanged: mutedLogs.record(event, names)
    // From 2.0 on, datums are only a late copy.
    case .datumHealthy where !nodes[node].isV1(at: event.at),
      .datumUnhealthy where !nodes[node].isV1(at: event.at):
      break
    case .healthy, .datumHealthy: recordRegistration(.healthy, of: event.instance, &event)
    case .unhealthy, .datumUnhealthy: recordRegistration(.unhealthy, of: event.instance, &event)
    case .datumWeight:
      marks.recordWeight(event)
      recent.weights.append(
        RecentEvents.WeightChange(
          at: event.at, node: event.node, instance: event.instance, weight: event.weight,
          formerWeight: event.formerWeight, citation: Citation(event)))
    case .version: recordVersion(event)
    case .nodeStarting, .memberList, .nodeStopping: observeMembers(event)
    case .memberLookup:
      nodes[node].standalone =
        names.text(event.name).hasPrefix("Standalone") ? Citation(event) : nil
    case .autoDelete: recent.expiries.append(RecentEvents.LoggedNodeEvent(event))
    case .metadataExpired:
      recent.metadataExpiries.append(RecentEvents.LoggedNodeEvent(event))
      marks.recordMetadataExpiry(event)
      registrations.recordOfflineExpiry(event)
      listSizes.learnFromMetadataExpiry(event)
      requestSettings.expireUpdate(of: event.instance)
      name(event.instance)
    case .verifyInvalid: recent.installed.append(RecentEvents.LoggedNodeEvent(event))
    case .removeUnknownClient: recent.unknownRemovals.append(RecentEvents.LoggedNodeEvent(event))
    case .raftPreVote:
      recent.preVotes.append(RecentEvents.LoggedNodeEvent(event))
      if let group = RaftGroup(rawValue: names.text(event.name)) {
        leaders.recordPreVote(event, in: group)
      }
    case .raftLeader, .raftBecameLeader, .raftInitialized, .raftLogEmpty:
      leaders.record(event, names)
    case .timerRan: observations.recordTimer(event, self)
    case .connectionsChecked: observations.recordConnections(event)
    case .distroEnd, .distroSyncFailed, .distroVerifyCancelled, .memberUnhealthy:
      observations.recordDistro(event, self)
      if quietDrops.isWaiting { quietDrops.recordSync(event, names) }
    case .raftRpcFailed: observations.recordRaftFailure(event, self)
    case .raftConnected: observations.recordRaftConnection(event, self)
    case .loggedError where event.log == .alipayJraft: observations.recordRaftFailure(event, self)
    case .memberReportFailed:
      observations.recordDistro(event, self)
      guard let peer = self.node(of: event.peer) else { break }
      let lastSeen = nodes[Int(peer.rawValue)].lastSeen
      connectivity.recordFailedReport(
        event, to: peer, peerLastSeen: lastSeen, tolerance(at: event.at))
    // 3.x writes it to nacos.log.
    case .raftApplyFailed where event.log == .namingServer || event.log == .nacos:
      recent.refusedByRaft.append(RecentEvents.LoggedNodeEvent(event))
    case .catalogRead: recent.append(RecentEvents.ConsolePageRead(&event))
    case .changeChecked:
      recent.permissionChecks.append(RecentEvents.LoggedNodeEvent(event))
      requestSettings.needsLogin = true
    case .forwardFailed:
      recent.lostForwards.append(
        RecentEvents.FailedForward(
          at: event.at, node: event.node, peer: event.peer, path: event.name))
    default: break
    }
  }

  /// Applies the next event of an application.
  package func observeApplication(_ event: inout Event) {
    applicationsNow = applicationsNow.moved(to: event.at)
    if nodeCount == 0 { now = now.moved(to: event.at) }
    resolveConsumerNamespace(&event)
    if !event.kind.isPulse { observeConsumer(event) }
    let node = Int(event.node.rawValue)
    nodes[node].observe(&event, isConnection: false)
    if NodeState.mayBegin(event) { _ = nodes[node].begins(event) }
    guard nodeCount > 0, !event.instance.isNone else { return }
    if event.kind == .registering { disabledRegistrations.record(&event, names) }
    if event.kind == .registering || event.kind.isOfConsumerList { ports.record(event, names) }
    if event.kind.isOfConsumerList { name(event.instance) }
  }

  /// Prefetches the client and service data that `observe` will read into the CPU cache.
  package func prefetch(_ client: ClientID, _ service: ServiceID, onNode node: Int) {
    servicesByClient[node].prefetch(client)
    names.prefetch(client)
    views.prefetch(service, onNode: node)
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

  /// Advances only the state of applications, to a second that the servers' logs may not cover.
  package func advanceApplications(to second: Instant) {
    consumers.now = max(consumers.now, second)
  }

  /// Advances to the next whole second, closing windows and dropping data that no rule needs any more.
  package func advance(to second: Instant) {
    now = max(now, second)
    advanceApplications(to: now)
    var latest = Instant.distantPast
    for node in 0...nodeCount { latest = max(latest, nodes[node].lastSeen ?? latest) }
    if latest > .distantPast, second - latest > IdlePeriods.minDurationMs {
      idlePeriods.record(since: latest, at: second)
    }
    recent.advance()
    prior.learnFromMissedDepartures(self)
    operations.advance(to: now)
    writeIdentifier.identifyDueWrites(self)
    views.fold(at: now, operations: operations, names: names)
    round &+= 1
    if round % ClusterState.rounds == 0 {
      registrations.heartbeats.poll(at: now, lastBeat: lastBeat)
    }
    for index in stride(
      from: round % ClusterState.rounds, to: routines.count, by: ClusterState.rounds)
    {
      routines[index].expire(
        before: now - ClusterState.beatMemory + clocks.ahead(routines[index].node))
    }
    if quietDrops.isWaiting { removeDroppedMembers() }
    guard now >= nextSweep else { return }
    nextSweep = now + Self.sweepMs
    membership.history.resolveNodes(nodeNames)
    posts.expire(before: now - RecentEvents.memoryMs)
    recent.expire(before: now - RecentEvents.memoryMs)
    prior.expire(at: now)
    silentConnections.closeEnded(at: now)
    listSizes.expire(at: now)
    storage.expire(before: now - ClusterState.beatMemory)
    operations.forget(foldedAt: views.foldedAtLeast)
  }

  /// Makes a last attempt to identify the remaining writes at the end of the input.
  package func finish() {
    writeIdentifier.finish(self)
    registrations.heartbeats.poll(at: now, lastBeat: lastBeat)
    // The report reads every service, and needs the memory.
    views.cache.close()
  }

  /// True after `finish`, when no query changes anything, so that several threads can read the histories.
  package var isFinished: Bool { views.cache.isClosed }

  /// The time at which a gRPC client last registered a service that it already published, according to the node with
  /// its connection.
  ///
  /// The port may have changed (`AbstractClient.addServiceInstance` keeps one instance per service), so the instance is
  /// then unknown.
  package func republished(_ client: ClientID, _ service: ServiceID) -> Instant? {
    recent.republished[client.key(with: service)]
  }

  func recordObservation(
    _ event: inout Event, _ kind: ServiceObservation.Kind, service: ServiceID,
    marks: ServiceViews.ObservationFlags = []
  ) {
    guard !service.isNone else { return }
    let slot = views.slot(service, event.node)
    views.append(&event, kind, marks: marks, view: slot)
    if kind == .add { leadingClients.insert(event.client, of: service, names) }
    guard kind == .remove || kind == .datumRemoved else { return }
    recordDeparture(event, service: service, isV1: kind == .datumRemoved)
    // Only a complete list reveals instances registered before the logs begin.
    if views.isEmptied(slot),
      kind == .datumRemoved || views.lastDelivered(slot) >= 0
        || nodes[Int(event.node.rawValue)].isLoggedSinceStart(at: event.at)
    {
      recent.emptied.append(.init(at: event.at, service: service))
    }
  }

  /// The further pushes of the list just observed that would change nothing but the time; nil if any of them may.
  package func repeats(of push: inout Event) -> PushRepeats? {
    guard push.listSize > 0, !push.flags.contains(.forSubscriber),
      let slot = views.knownSlot(push.service, push.node),
      nodes[Int(push.node.rawValue)].starting == nil,
      push.listSize >= push.publishedSize || !names.hasSeveralClusters(push.service)
    else { return nil }
    let last = views.summary(of: slot)
    let moment = push.at - Event.pushLag(push.sinceRebuilt)
    guard last.isOfSameChange(push, at: moment, []), last.delivered >= push.listSize else {
      return nil
    }
    let first =
      moment - Int64(Int32(truncatingIfNeeded: moment.milliseconds &- Int64(last.rebuilt)))
    return PushRepeats(rebuilt: (first - Tolerance.oneChange)...(first + Tolerance.oneChange))
  }

  private func push(_ event: inout Event) {
    guard !event.service.isNone else { return }
    if !silentConnections.isIdle { silentConnections.recordSignOfLife(of: event.name) }
    let slot = views.slot(event.service, event.node)
    let lag = Event.pushLag(event.sinceRebuilt)
    pushLog.record(&event, builtAt: event.at - lag, size: event.listSize)
    let isNew = event.flags.contains(.forSubscriber)
    if partialLists.record(&event, at: event.at - lag, view: slot, self) { return }
    let marks: ServiceViews.ObservationFlags = isNew ? .forSubscriber : []
    let before = views.summary(of: slot)
    var isOdd = views.append(&event, .push, lag: lag, marks: marks, view: slot)
    if views.newestRow(slot) != before.row,
      listSizes.mayRevealPriorState(&event, after: before, self)
    {
      isOdd = listSizes.learnFromList(event, after: before, view: slot, self) || isOdd
    }
    if isOdd { recent.unexplainedLists.append(.init(at: event.at - lag, service: event.service)) }
    if event.listSize == 0 {
      recent.emptied.append(.init(at: event.at - lag, service: event.service))
    }
  }

  private func recordDeparture(_ event: Event, service: ServiceID, isV1: Bool) {
    var instance = event.instance
    var host = names.ip(event.client)
    if isV1 {
      host = names.ip(instance)
    } else if !names.isConnection(event.client) {
      instance = names.knownInstance(service, names.address(event.client)) ?? .none
    }
    marks.recordRemoval(of: instance)
    recent.departures.append(
      RecentEvents.InstanceDeparture(
        at: event.at, service: service, instance: instance, host: host, isV1: isV1,
        isDeregistration: event.kind == .clientRemove && names.isConnection(event.client),
        citation: Citation(event)))
  }

  private func observeImpliedStart(_ line: Event) {
    var start = line
    (start.kind, start.name) = (.nodeStarting, .none)
    observe(&start)
  }

  private func restart(_ event: Event) {
    let node = Int(event.node.rawValue)
    guard nodes[node].followsEarlierProcess(event) else { return }
    let isLate =
      event.kind == .nodeStarted || event.isOfNamingModule
    let resumed = isLate ? nodes[node].resumption(before: event.at) : nil
    let loaded = loadedClients.remove(of: event.node, since: resumed ?? .distantFuture)
      .filter { !$0.service.isNone && servicesByClient[node].contains($0.client, $0.service) }
    servicesByClient[node].clear()
    registrations.restarts[event.node, default: []].append(resumed ?? event.at)
    pushLog.recordRestart(of: event.node, at: resumed ?? event.at)
    storage.restart(event.node)
    if event.kind != .nodeStarted {
      oldStores.end(on: event.node)
      oldStores.recordRestart(of: event.node, names)
    }
    mutedLogs.endAll(on: event.node, at: event.at)
    var lent = event
    for index in views.views.indices where views.views[index].node == event.node {
      // A single server has no peer to restore its data from.
      if nodeCount == 1, !views.isEmptied(index) {
        recent.emptied.append(.init(at: event.at, service: views.views[index].service))
      }
      views.append(&lent, .restart, view: index)
    }
    for var one in loaded where servicesByClient[node].add(one.client, one.service) {
      let (slot, lag) = (views.slot(one.service, one.node), one.at - event.at)
      views.append(&one, .add, lag: lag, view: slot)
      leadingClients.insert(one.client, of: one.service, names)
    }
  }

  private func recordVersion(_ event: Event) {
    guard let version = ServerVersion(names.text(event.name)) else { return }
    let node = event.peer.isNone ? event.node : self.node(of: event.peer) ?? .none
    if !node.isNone { versions[Int(node.rawValue)] = version }
  }

  /// The Nacos version of a node, as logged by itself or a peer.
  ///
  /// Falls back to the lowest version of the other nodes.
  package func version(of node: NodeID) -> ServerVersion? {
    versions[Int(node.rawValue)] ?? versions[...nodeCount].lazy.compactMap { $0 }.min()
  }

  /// Remembers that a line names this instance's ip:port.
  private func name(_ instance: InstanceID) {
    guard !instance.isNone, namedInstances.record(instance, at: now, names) else { return }
    writeIdentifier.retryNaming(of: names.service(instance))
    names.trust(host: names.ip(instance))
  }

  /// The logged instances of `service` at an IP address.
  package func named(_ service: ServiceID, at ip: NameID) -> [InstanceID] {
    namedInstances.of(service, at: ip)
  }

  /// The logged instance of `service` at an IP address, if there is exactly one.
  package func onlyNamed(_ service: ServiceID, at ip: NameID) -> InstanceID? {
    let same = named(service, at: ip)
    return same.count == 1 ? same.first : nil
  }

  private func learnHost(_ event: Event) {
    // A client that finds no address of its own reports one of these.
    let host = names.text(event.name)
    guard host != "null", !host.hasPrefix("127.") else { return }
    names.recordProxied(event.client, from: event.name)
  }
}
