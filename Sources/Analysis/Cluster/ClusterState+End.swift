// The state of the cluster at the end of the logs.
extension ClusterState {
  /// Nodes that shut down within this many ms of each other belong to one shutdown of the cluster.
  private static let oneShutdown: Int64 = 30_000
  /// Departures of clients this long before a cluster shutdown are ignored, in ms.
  ///
  /// Clients are often stopped before their servers.
  private static let clientsLeave: Int64 = 15_000

  /// The first line of a node's final shutdown, read without copying its `NodeState`; nil while it runs.
  package func lastStop(of node: NodeID) -> Citation? { nodes[Int(node.rawValue)].lastStop }

  /// The line that shows that a node runs standalone, if any, read without copying its `NodeState`.
  func standalone(_ node: NodeID) -> Citation? { nodes[Int(node.rawValue)].standalone }

  /// Whether no node that was read belongs to a cluster.
  package var isStandalone: Bool { primaryNodes.allSatisfy { standalone($0) != nil } }

  /// Whether the logs come from several members of a cluster, or list several.
  package var showsCluster: Bool {
    let members = servers.count { node in
      standalone(node) == nil
        && LogKind.allCases.contains { $0.isServerLog && begin(of: $0, on: node) < .distantFuture }
    }
    return members > 1 || members == 1 && membership.maxMemberCount > 1
  }

  /// One log line for each restart of a node, read without copying its `NodeState`.
  func restarts(of node: NodeID) -> [Citation] { nodes[Int(node.rawValue)].restarts }

  /// True if `node` tried and failed to start after its last shutdown.
  package func failedToStart(_ node: NodeID) -> Bool {
    lastStop(of: node).map { nodes[Int(node.rawValue)].processStart > $0.at } ?? false
  }

  /// The time at which the whole cluster was shut down; nil if a node kept running or tried to restart.
  package var shutdown: Instant? { shutdown(of: primaryNodes) }

  private func shutdown(of writers: [NodeID]) -> Instant? {
    let stops = writers.compactMap { failedToStart($0) ? nil : lastStop(of: $0)?.at }
    guard stops.count == writers.count, let last = stops.max() else { return nil }
    return stops.filter { last - $0 <= ClusterState.oneShutdown }.min()
  }

  /// Time of the last record with a known date that any of `writers` logged.
  package func lastDated(of writers: [NodeID]) -> Instant? {
    writers.compactMap { nodes[Int($0.rawValue)].lastDated }.max()
  }

  /// True if the last stop of every node was a failed start.
  package var gaveUpStarting: Bool {
    primaryNodes.map(state(of:)).allSatisfy {
      $0.lastStop.map($0.failedStartStops.contains) == true
    }
  }

  /// The time at which unresolved issues are assessed: the end of the input, or just before the cluster shut down.
  package var closing: Instant { closing(of: nodeCount > 0 ? .server : .application) }

  /// The end of the logs with this role, or the time just before all their writers shut down.
  package func closing(of role: WriterRole) -> Instant {
    let writers = role == .server ? servers : applications
    let stops = writers.map { lastStop(of: $0)?.at ?? .distantFuture }
    guard let last = stops.max(), last < .distantFuture else { return now(of: role) }
    return (shutdown(of: writers) ?? last) - ClusterState.clientsLeave
  }

  /// Silence after which a node that normally logs every few seconds counts as dead, in ms.
  private static let dead: Int64 = 20_000

  /// True if the node had been neither shut down nor killed at `moment`, so that it still served its lists.
  private func isRunning(_ node: NodeID, at moment: Instant) -> Bool {
    let state = nodes[Int(node.rawValue)]
    if (state.lastStop?.at ?? .distantFuture) <= moment { return false }
    if isDisconnected(node, at: moment) { return false }
    guard let seen = state.lastSeen, seen < moment - ClusterState.dead else { return true }
    return !NodeState.connectionCheckLogs.contains(where: state.isSteady)
      || !nodes[...nodeCount].contains { $0.lastSeen ?? .distantPast > seen + ClusterState.dead }
  }

  /// Replays a service up to `moment` on each node that was running at that time.
  private func running(_ service: ServiceID, at moment: Instant) -> [ServiceReplay] {
    replays(service, until: moment).filter { isRunning($0.node, at: moment) }
  }

  /// The visibility of an instance on one node at the end of the logs.
  package struct FinalVisibility: Sendable {
    package var node: NodeID
    /// Whether the node lists the instance; nil if unknown.
    package var isShown: Bool?
    /// Whether the node holds the instance and leaves it out of its list.
    package var isOffline = false
    /// True if the node's logs reveal offline instances, through pushed lists or 1.x data.
    package var logsOfflines = false
    /// The supporting line: the node's last list, or the instance's last change.
    package var evidence: Citation?
  }

  /// The visibility of the operation's target at `moment` on each running node, in node order.
  ///
  /// `applied` are the nodes whose lists showed the operation when it was judged, `lagging` those that still lacked it then.
  package func standings(
    of operation: Operation, applied: [NodeID] = [], lagging: [NodeID] = [], at moment: Instant,
    _ known: inout ReplayCache
  ) -> [FinalVisibility] {
    var all = known.of(operation.service, until: moment, self)
      .filter {
        // Losing the connection to a node does not end its lag.
        isRunning($0.node, at: moment)
          || lagging.contains($0.node) && isDisconnected($0.node, at: moment)
      }
      .map { replay in
        var one = standing(of: operation, replay, wasApplied: applied.contains(replay.node))
        guard one.isShown != false, lagging.contains(one.node), operation.kind == .offline,
          !replay.isV1
        else { return one }
        // Without a list, the node's raft state decides.
        if awaitsRaft(one.node, for: operation, at: moment) {
          (one.isShown, one.logsOfflines) = (true, true)
        } else if !one.logsOfflines {
          (one.isShown, one.isOffline) = (false, true)
        }
        return one
      }
    // An offline also reaches nodes that have no subscriber and so do not log it.
    if all.contains(where: { $0.isOffline || $0.logsOfflines && $0.isShown == nil }) {
      for index in all.indices where !all[index].logsOfflines && all[index].isShown == true {
        all[index].isShown = nil
      }
    }
    return all
  }

  private func standing(of operation: Operation, _ replay: ServiceReplay, wasApplied: Bool)
    -> FinalVisibility
  {
    var standing = FinalVisibility(node: replay.node, isShown: nil, evidence: nil)
    let mine = replay.transitions.last { operation.isAbout($0, names) }
    standing.evidence = replay.lists(of: operation).last?.event ?? mine?.evidence.last
    standing.logsOfflines = replay.state.delivered >= 0 || replay.isV1
    // An upgraded node logs both datums and clients.
    if let datum = replay.state.instances[operation.instance] {
      (standing.isShown, standing.isOffline) = (datum == .shown, datum == .hidden)
      return standing
    }
    let held = replay.state.clients.filter { operation.isAbout($0.key, names) }
    if held.isEmpty {
      let isUnlogged =
        mine?.kind != .gone && (replay.namesNoPublisher || replay.holdsUnloggedClients)
      standing.isShown = isUnlogged ? nil : false
    } else if operation.kind == .offline, operation.status < 400,
      replay.lists(of: operation).due == nil, !(wasApplied && standing.logsOfflines)
    {
      // Only a list shows whether an offline is in force.
      standing.isShown = held.allSatisfy { $0.value == .hidden } ? false : nil
    } else if operation.kind == .offline, replay.state.published > replay.state.delivered,
      held.contains(where: { names.isConnection($0.key) })
    {
      // Some instance is hidden, and gRPC ports are not logged: the visible one may be another instance on the same
      // host.
      standing.isShown = held.contains { $0.value == .hidden } ? false : nil
    } else {
      let isUnknown = held.contains { $0.value == .unknown }
      standing.isShown = held.contains { $0.value == .shown } ? true : isUnknown ? nil : false
    }
    standing.isOffline = standing.isShown == false && !held.isEmpty
    return standing
  }

  /// A service that has no available instance on any node.
  package struct EmptyService: Sendable {
    package var service: ServiceID
    /// The largest number of instances that the service ever listed.
    package var peakCount: Int
    /// Instances that are registered and offline.
    package var hidden: Int
    /// The transition that emptied the service, on the first node to log it.
    package var last: VisibilityTransition
    /// The nodes whose logs show the service.
    package var nodes: [NodeID]
  }

  /// The services that once had an instance and have none at `moment`, sorted by id.
  /// - Complexity: O(services), and a replay for each whose last list was empty
  package func emptied(at moment: Instant) -> [EmptyService] {
    viewsOfService.keys.sorted { $0.rawValue < $1.rawValue }.compactMap { emptied($0, at: moment) }
  }

  /// A quick check, without a replay, of whether the views of the nodes running at `moment` may all be empty.
  private func mayBeEmpty(_ own: [Int32], at moment: Instant) -> Bool {
    let running = own.filter { isRunning(views.views[Int($0)].node, at: moment) }
    // Only a complete list reveals instances registered before the logs begin.
    guard
      running.contains(where: {
        let node = nodes[Int(views.views[Int($0)].node.rawValue)]
        return views.lastDelivered(Int($0)) >= 0 || node.hasDatum || !node.hasV2Core
          || node.isLoggedSinceStart(at: moment)
      })
    else { return false }
    // After a shutdown nearly every list is empty, so use the state before it.
    return moment < now
      ? !running.contains { views.showedAny(Int($0), at: moment) } : views.areEmpty(running)
  }

  /// Describes a service that recently became empty; nil if it has an available instance.
  package func emptied(_ service: ServiceID, at moment: Instant) -> EmptyService? {
    let own = viewsOfService[service] ?? []
    let most = views.peakInstanceCount(of: own)
    return most > 0 && mayBeEmpty(own, at: moment) ? emptied(service, most, at: moment) : nil
  }

  /// True if any running node has an online instance of the service.
  package func isOffered(_ service: ServiceID) -> Bool {
    running(service, at: now).contains(where: \.offersAny)
  }

  /// The addresses of the 1.x instances that any node holds at the end of the logs.
  /// - Complexity: a replay of each service
  func offeredAddresses() -> Set<AddressID> {
    let all = viewsOfService.keys.flatMap { running($0, at: closing) }
    return Set(all.flatMap(\.state.instances.keys).map(names.address))
  }

  /// The service of the same group and name that some node offers in another namespace; nil where there is none.
  package func twin(of service: ServiceID) -> ServiceID? {
    let (name, group) = (names.serviceName(service), names.group(service))
    return viewsOfService.keys.filter {
      $0 != service && names.serviceName($0) == name && names.group($0) == group && isOffered($0)
    }.min { $0.rawValue < $1.rawValue }
  }

  /// A counter that increases with every logged change or push of the service, so that callers can skip unchanged
  /// services.
  package func changes(of service: ServiceID) -> Int {
    (viewsOfService[service] ?? []).reduce(0) { $0 &+ views.newestRow(Int($1)) }
  }

  private func emptied(_ service: ServiceID, _ most: Int, at moment: Instant) -> EmptyService? {
    var last: VisibilityTransition?
    var hidden = 0
    let informative = running(service, at: moment).filter { !$0.namesNoPublisher }
    // Only a complete list reveals instances registered before the logs begin.
    guard
      informative.contains(where: {
        $0.isV1 || $0.state.delivered >= 0
          || nodes[Int($0.node.rawValue)].isLoggedSinceStart(at: moment)
      })
    else { return nil }
    // Only a list shows whether an instance is offline.
    let listed = informative.filter { $0.state.delivered >= 0 }
    for replay in listed.isEmpty ? informative : listed {
      guard !replay.offersAny, !replay.holdsUnloggedClients else { return nil }
      hidden = max(
        hidden, replay.state.clients.count + replay.state.instances.count)
      if let own = replay.transitions.last(where: { $0.kind == .gone || $0.kind == .hidden }),
        own.changedAt < last?.changedAt ?? .distantFuture
      {
        last = own
      }
    }
    return last.map {
      EmptyService(
        service: service, peakCount: most, hidden: hidden, last: $0,
        nodes: (listed.isEmpty ? informative : listed).map(\.node))
    }
  }
}
