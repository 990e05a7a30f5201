/// Derives the present state of every instance from the cluster state.
///
/// Nodes log registrations, so those are read from the replays. From 2.0 on, an offline shows only in the lists that a
/// node pushes; `OfflineInference` decides for the nodes that pushed none.
package struct StatusEvaluator {
  /// A node whose logs end this long before the others may have died, or been copied too early.
  private static let maxSilenceMs: Int64 = 20_000

  let cluster: ClusterState
  /// The end of the servers' logs, or the time just before they all shut down.
  package let moment: Instant
  let nodes: [NodeState]
  let problems: [NodeProblem]
  private var instances: [ServiceID: [InstanceID]] = [:]
  /// The ids of the writes that changed or may have changed each service, oldest first.
  private var writes: [ServiceID: [Int]] = [:]
  /// The last write of which not even the service is known.
  private(set) var lastUnidentifiedWrite: Operation.ProcessingPeriod?
  /// The last write whose service is only a guess, such as the console page that its sender read last.
  private(set) var lastGuessedWrite: Operation.ProcessingPeriod?

  /// Creates an evaluator; `problems` are those of the whole run.
  /// - Complexity: O(instances + operations log operations)
  package init(_ cluster: ClusterState, problems: [NodeProblem]) {
    let moment = cluster.nodeCount > 0 && cluster.shutdown != nil ? cluster.closing : cluster.now
    (self.cluster, self.moment) = (cluster, moment)
    nodes = cluster.servers.map(cluster.state)
    self.problems = problems.filter { $0.began <= moment }
    for instance in cluster.names.allInstances {
      instances[cluster.names.service(instance), default: []].append(instance)
    }
    let operations = cluster.operations
    let starts = operations.all.map { $0.span?.from ?? .distantFuture }
    for id in starts.indices.sorted(by: { starts[$0] < starts[$1] })
    where starts[id] <= moment && !(400..<500).contains(operations[id].status) {
      let own = operations[id].service
      if let service = own.isNone ? operations[id].candidates.first?.service : own {
        writes[service, default: []].append(id)
        if own.isNone { lastGuessedWrite = operations[id].span }
      } else {
        lastUnidentifiedWrite = operations[id].span
      }
    }
  }

  /// The services that a node or a consumer's list names, in no particular order.
  package var services: [ServiceID] {
    Array(
      Set(cluster.viewsOfService.keys).union(cluster.named.keys)
        .union(cluster.consumers.allServices).subtracting([.none]))
  }

  /// The state of every instance that a service has or had, in no particular order.
  /// - Complexity: One replay per node
  package func instances(of service: ServiceID) -> [InstanceStatus] {
    let evidence = ServiceEvidence(
      service, instances: instances[service] ?? [], writes: writes[service] ?? [], at: moment,
      cluster)
    let consumers = ConsumerListings(
      service, at: moment < cluster.now ? moment : cluster.latest, cluster)
    let inference = OfflineInference(evaluator: self, service: evidence, consumers: consumers)
    return evidence.instances.map { one in
      var status = InstanceStatus(service: service, instance: one.instance, host: one.host)
      status.consumers = consumers.listings(of: one.instance).map { disconnected($0.writer) ?? $0 }
      status.weight = weight(of: one.instance, consumers)
      status.nodes = nodes.indices.map { index in
        disconnected(nodes[index].node) ?? unavailable(nodes[index])
          ?? (one.nodes[index].count == 0
            ? absence(of: one, on: index, evidence, consumers)
            : inference.listing(of: one, on: index))
      }
      status.lastOperation = lastOperation(on: one, status.nodes)
      for index in nodes.indices {
        checkAgainstPeers(&status, index, one)
        applyHealth(to: &status.nodes[index], of: one, index)
      }
      return status
    }
  }

  /// The last effective write; of those before a restart of the provider, only an offline that is still in force.
  private func lastOperation(on one: InstanceEvidence, _ listings: [InstanceListing]) -> Int? {
    let effective = one.writes.filter { tookEffect(cluster.operations[$0], listings) }
    guard let last = effective.last, cluster.operations[last].kind == .deregister,
      let left = cluster.operations[last].span?.to,
      one.nodes.allSatisfy({ $0.arrived ?? .distantPast > left })
    else { return effective.last }
    guard listings.contains(where: { $0.state == .offline }) else { return nil }
    return effective.last { cluster.operations[$0].kind == .offline }
  }

  /// True if a request succeeded, or was an offline that timed out and is in force all the same.
  private func tookEffect(_ operation: Operation, _ listings: [InstanceListing]) -> Bool {
    guard operation.status >= 400, let span = operation.span else { return true }
    return operation.kind == .offline
      && listings.contains { $0.state == .offline && $0.since ?? .distantPast >= span.from }
  }

  private func disconnected(_ writer: NodeID) -> InstanceListing? {
    cluster.disconnectedSince[writer] == nil ? nil : .unknown(writer, .notConnected)
  }

  /// An unknown state if the node's logs say nothing about the present; otherwise nil.
  private func unavailable(_ node: NodeState) -> InstanceListing? {
    if let stop = node.lastStop?.at, stop <= moment {
      return .unknown(node.node, .down, since: stop)
    }
    guard let lastSeen = node.lastSeen else { return .unknown(node.node, .noNamingLog) }
    if lastSeen < moment - Self.maxSilenceMs {
      return .unknown(node.node, .logsEnd, since: lastSeen)
    }
    guard let start = node.starting?.at, start <= moment else { return nil }
    return .unknown(node.node, .down, since: start)
  }

  /// The state on a node whose lines name no registration of the instance.
  private func absence(
    of one: InstanceEvidence, on index: Int, _ service: ServiceEvidence,
    _ consumers: ConsumerListings
  ) -> InstanceListing {
    let (node, own, replay) = (nodes[index].node, one.nodes[index], service.replays[index])
    if own.awaitsPush { return .unknown(node, .missedPush, since: own.changed) }
    let isComplete = namesEveryInstance(nodes[index], replay)
    if one.wasRegistered, isComplete || own.hasLeft && one.rivals == 1 {
      return InstanceListing(writer: node, state: .gone, since: own.changed)
    }
    if var listing = replay.flatMap({ consumers.lastPush(of: one.instance, by: $0) }) {
      // The last list may be older than a request that has not reached the node.
      let isContradicted = one.nodes.contains { $0.shown > 0 }
      if listing.state.isListed == true || listing.since != nil && !isContradicted {
        (listing.writer, listing.server, listing.reason) = (node, nil, nil)
        return listing
      }
    }
    // A node logged the removal so long ago that the line is not retained, and Distro has since verified all copies.
    if one.wasRegistered, one.rivals == 1, replay != nil,
      nodes[index].begin(of: .namingServer) < moment - ServiceView.retentionMs,
      one.nodes.allSatisfy({ $0.count == 0 && $0.changed == nil }), problems.allSatisfy(\.isOver)
    {
      return InstanceListing(writer: node, state: .gone, isInferred: true)
    }
    return .unknown(node, isComplete ? .neverRegistered : .noNamingLog)
  }

  /// True if the node holds no instance of the service that its lines do not name.
  private func namesEveryInstance(_ node: NodeState, _ replay: ServiceReplay?) -> Bool {
    if let replay {
      if replay.holdsUnloggedClients { return false }
      if replay.state.published >= 0 || replay.isV1 { return true }
    }
    return node.isLoggedSinceStart(at: moment) && (node.hasDatum || node.hasV2Core)
      && node.begin(of: .namingServer) <= node.processStart + NodeState.longestStart
  }

  /// Explains a difference from the other nodes, or marks the state as unknown if lost lines may be its cause.
  private func checkAgainstPeers(
    _ status: inout InstanceStatus, _ index: Int, _ one: InstanceEvidence
  ) {
    let own = status.nodes[index]
    guard let isListed = own.state.isListed, own.reason == nil,
      let other = status.nodes.first(where: { $0.state.isListed == !isListed })
    else { return }
    if let changed = other.since, changed > own.since ?? .distantPast,
      let hole = problems.first(where: {
        $0.kind == .logHole && $0.nodes.contains(own.writer)
          && $0.lasts(at: changed, before: OperationPushes.due, after: OperationPushes.due)
      })
    {
      status.nodes[index] = .unknown(own.writer, .logHole, since: hole.began)
      return
    }
    guard isListed, let request = status.lastOperation.map({ cluster.operations[$0] }),
      request.kind.hides, let span = request.span
    else { return }
    if cluster.awaitsRaft(own.writer, for: request, at: moment), let outage = raftOutage(own.writer)
    {
      (status.nodes[index].reason, status.nodes[index].reasonSince) = (.noLeader, outage.first.at)
    } else if one.nodes[index].changed ?? .distantPast < span.from {
      (status.nodes[index].reason, status.nodes[index].reasonSince) = (
        .notApplied, request.opener.at
      )
    }
  }

  /// The outage of a node that has no raft leader now, or had none when its connection was lost.
  func raftOutage(_ node: NodeID) -> Connectivity.Outage? {
    let moment = cluster.observedTime(of: node, at: moment)
    return cluster.connectivity.raftOutage(of: node, at: moment, asOf: moment)
  }

  /// Marks a listed instance as unhealthy.
  ///
  /// From 2.0 on only the responsible node logs that, and Distro copies it to the nodes that it can reach.
  private func applyHealth(
    to listing: inout InstanceListing, of one: InstanceEvidence, _ index: Int
  ) {
    guard listing.state == .online else { return }
    let node = listing.writer
    let sources = one.nodes[index].isDatum ? [node] : cluster.servers
    let marks = sources.compactMap { cluster.marks.health(of: one.instance, on: $0) }.filter {
      mark in
      mark.since <= moment
        && (one.nodes[index].isDatum || !isIsolated(mark, from: node))
    }
    guard let last = marks.max(by: { $0.since < $1.since }) else { return }
    listing.since = max(last.since, listing.since ?? .distantPast)
    guard !last.isHealthy else { return }
    listing.state = .unhealthy
    listing.isInferred = listing.isInferred || last.node != node
  }

  /// True if a change of health was made during a partition, and did not reach `node` or was overwritten after it.
  private func isIsolated(_ mark: InstanceMarks.Health, from node: NodeID) -> Bool {
    problems.contains { problem in
      guard problem.blocksSync, problem.lasts(at: mark.since, before: 0, after: 0) else {
        return false
      }
      return problem.isOver
        ? problem.nodes.contains(mark.node)
        : mark.node != node && problem.nodes.allSatisfy { $0 == node || $0 == mark.node }
    }
  }

  private func weight(of instance: InstanceID, _ consumers: ConsumerListings) -> InstanceWeight? {
    consumers.weight(of: instance) ?? cluster.marks.weights[instance]
      ?? cluster.requestSettings.weight(of: instance)?.value
  }
}
