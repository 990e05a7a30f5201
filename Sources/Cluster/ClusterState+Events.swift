package import Events
package import Primitives

// Passes each event on to the parts that it concerns.
extension ClusterState {
  /// Applies the next event of a server, changing the event only to fill in a missing namespace.
  ///
  /// `inout` to avoid a copy: copying an event that was just written waits for all stores before it (80 cycles an event).
  package func observe(_ event: inout Event) {
    now = now.moved(to: event.at)
    resolveConsumerNamespace(&event)
    storage.resolveNamespace(&event)
    let node = event.node
    if event.kind == .namingStarting, nodes[node].impliesStart(event) { observeImpliedStart(event) }
    lineProofs.record(&event)
    if event.kind == .clientDisconnect, !nodes[node].hasCopy(event.client) {
      pushLog.recordDisconnect(of: names.ip(event.client), on: node, at: event.at)
    }
    nodes[node].observe(&event, isConnection: isOfConnection(event))
    // Checked here because a call that borrows part of a value under mutation copies that part (Swift 6.3).
    if event.kind == .healthyListChanged {
      observeMembers(event)
      if event.dropsMember, nodes[node].starting == nil { connectivity.recordDrop(at: event.at) }
    }
    if NodeState.mayBegin(event), nodes[node].begins(event) { restart(event) }
    switch event.kind {
    case .unhealthy, .autoDelete, .connectionsChecked, .raftStepDown:
      logBreaks.recordCheck(event, self)
    default: break
    }
    switch event.kind {
    case .register:
      posts.append(event)
      requestSettings.record(event, names)
      name(event.instance)
      if event.status == 200 {
        storage.recordPersistence(event.instance, event.flags.contains(.persistent))
        operations.recordRegistration(event)
        disabledRegistrations.record(&event, names)
      } else if event.isServerError {
        failedChanges.recordFailedRegistration(event)
      }
    case .deregister, .update:
      name(event.instance)
      requestSettings.record(event, names)
      requestReader.record(event)
    case .clientChange:
      prior.learnFromChange(&event)
      storage.recordKind(ofClient: event)
      if let resumed = nodes[node].resumption(before: event.at) {
        loadedClients.append(event, since: resumed)
      }
      if !names.isConnection(event.client) {
        let instance = names.instance(event.service, names.address(event.client))
        storage.recordPersistence(instance, names.isPersistent(event.client))
        marks.everHeld.insert(instance)
      }
      let isNew =
        !clients.mayBeHeldUnseen(&event) && servicesByClient[node].add(event.client, event.service)
      recordRegistration(
        isNew || names.isConnection(event.client) ? .added : .updated, ofClient: &event)
      if isNew {
        recordObservation(&event, .add, service: event.service)
        prior.learnFromRegistration(&event, self)
      } else if clients.isNative(event.client, on: event.node) {
        recent.republished[event.client.key(with: event.service)] = event.at
      }
    case .clientRemove:
      guard !clients.removesNothing(&event) else { break }
      recordRegistration(.removed, ofClient: &event)
      storage.recordKind(ofClient: event)
      let isDeregistration = prior.learnFromRemoval(&event, self)
      if servicesByClient[node].remove(event.client, event.service) {
        recordObservation(&event, .remove, service: event.service)
      } else if servicesByClient[node].isNew(event.client) {
        recordObservation(&event, .remove, service: event.service, marks: .isFromBefore)
      }
      if isDeregistration { requestReader.recordGRPCRemoval(event) }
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
        lineProofs.expectPush(of: service, &event)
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
      .datumUnhealthy where !nodes[node].isV1(at: event.at),
      .unhealthy where event.isCopiedMark && !nodes[node].isV1(at: event.at):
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
      listSizes.learnFromMetadataExpiry(event, self)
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
      let lastSeen = nodes[peer].lastSeen
      connectivity.recordFailedReport(
        event, to: peer, peerLastSeen: lastSeen, membership.tolerance(at: event.at))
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
    let node = event.node
    nodes[node].observe(&event, isConnection: false)
    if NodeState.mayBegin(event) { _ = nodes[node].begins(event) }
    guard nodeCount > 0, !event.instance.isNone else { return }
    if event.kind == .registering { disabledRegistrations.record(&event, names) }
    if event.kind == .registering || event.kind.isOfConsumerList { ports.record(event, names) }
    if event.kind.isOfConsumerList { name(event.instance) }
  }

  /// Prefetches the client and service data that `observe` will read into the CPU cache.
  package func prefetch(_ client: ClientID, _ service: ServiceID, on node: NodeID) {
    servicesByClient[node].prefetch(client)
    names.prefetch(client)
    views.prefetch(service, on: node)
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

  private func observeImpliedStart(_ line: Event) {
    var start = line
    (start.kind, start.name) = (.nodeStarting, .none)
    observe(&start)
  }

  private func restart(_ event: Event) {
    let node = event.node
    guard nodes[node].followsEarlierProcess(event) else { return }
    let isLate = event.kind == .nodeStarted || event.isOfNamingModule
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

  /// Applies an event that may show the members.
  private func observeMembers(_ event: Event) {
    switch event.kind {
    case .healthyListChanged:
      membership.observe(event, names)
      quietDrops.recordHealthyMembers(event, self)
    case .nodeStopping: membership.history.recordStop(of: event.node, at: event.at)
    default:
      guard !event.name.isNone else { return }
      let members = MemberList.addresses(names.text(event.name))
      membership.addConfigured(members, of: event.node)
      membership.history.record(members, of: event.node, at: event.at)
    }
    membership.history.resolveNodes(nodeNames)
  }

  private func recordVersion(_ event: Event) {
    guard let version = ServerVersion(names.text(event.name)) else { return }
    let node = event.peer.isNone ? event.node : self.node(of: event.peer) ?? .none
    if !node.isNone { versions[node] = version }
  }

  /// Remembers that a line names this instance's ip:port.
  private func name(_ instance: InstanceID) {
    guard !instance.isNone, named.record(instance, at: now, names) else { return }
    writeIdentifier.retryNaming(of: names.service(instance))
    names.trust(host: names.ip(instance))
  }

  private func learnHost(_ event: Event) {
    // A client that finds no address of its own reports one of these.
    let host = names.text(event.name)
    guard host != "null", !host.hasPrefix("127.") else { return }
    names.recordProxied(event.client, from: event.name)
  }
}
