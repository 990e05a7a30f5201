import Cluster
import Events
import Primitives

// The times in which a running node lacked something: files, names, its database, its clients or its logs.
extension NodeProblemFinder {
  /// The time for which errors must recur to be more than one failed request, in ms.
  private static let lastingMs = OwnDuration.seconds(5)
  /// The fewest clients whose silence says more about the network than about one of their hosts.
  private static let minLostClientCount = 10

  /// The errors in which a server says that it lacks a resource.
  func errors(_ resource: ErrorDefinition.Resource, on node: NodeID) -> [Finding] {
    shortages.borrowed.filter { $0.logged?.resource == resource && $0.affected == [node] }
  }

  /// Adds a problem for each time in which running members of a cluster kept logging the lack of a resource.
  ///
  /// The errors of a single server are the better answer, because they say more than a problem does.
  mutating func addShortages(of resources: [ErrorDefinition.Resource], _ findings: [Finding]) {
    guard cluster.nodeCount > 1, !shortages.isEmpty else { return }
    let others = findings.borrowed.filter {
      $0.logged.map { $0.isSevere && $0.resource == nil && !$0.isFromApplication } == true
    }
    for resource in resources {
      guard let (sign, channel) = resource.observation else { continue }
      let errors = shortages.borrowed.filter {
        $0.logged?.resource == resource && isOwnFault($0, channel, besides: others)
      }
      // All nodes share the database.
      let groups = Dictionary(grouping: errors) { resource == .database ? [] : $0.affected }
      for (_, group) in groups.sorted(by: { $0.key.lexicographicallyPrecedes($1.key) }) {
        for run in Self.runs(of: group, maxGapMs: Tolerance.retryGap) {
          addShortage(run, sign: sign)
        }
      }
    }
  }

  /// True if a running node logged the error, and neither another problem nor a more specific error explains it.
  private func isOwnFault(_ error: Finding, _ channel: NodeChannel, besides others: [Finding])
    -> Bool
  {
    guard let node = error.affected.first, let logged = error.logged, error.severity > .info,
      (channel == .database ? [error.began, error.ended] : [error.ended]).contains(
        where: cluster.history(of: node).isSettled)
    else { return false }
    let isExplained = found.borrowed.contains { problem in
      problem.nodes.contains(node)
        && [error.began, error.ended].allSatisfy { problem.blockage.explains([channel], at: $0) }
    }
    let hasReason = others.contains {
      $0.began <= error.ended && error.began <= $0.ended && $0.logged.map(logged.follows) == true
    }
    return !isExplained && !hasReason && (channel != .names || failsToFindPeers(error, on: node))
  }

  /// True if failed lookups keep a node from running peers that do reach it.
  ///
  /// The name of a pod is gone while the pod is, and a node that is cut off does not reach its name server either.
  private func failsToFindPeers(_ error: Finding, on node: NodeID) -> Bool {
    func isRunning(_ peer: NodeID) -> Bool {
      cluster.history(of: peer).isRunning(at: error.ended)
        && cluster.history(of: peer).isMember(at: error.ended)
        && cluster.runsNormally(peer, at: error.ended)
        && !found.borrowed.contains {
          $0.isUnresponsive && $0.nodes == [peer] && $0.blockage.explains([.names], at: error.ended)
        }
    }
    let from = error.ended - cluster.membership.tolerance(at: error.ended).firstFailure
    let failing = cluster.links.failingDirections(in: from...error.ended)
    return failing.contains { $0.from == node && isRunning($0.to) }
      && !failing.contains {
        $0.to == node && isRunning($0.from) && errors(.lookup, on: $0.from).isEmpty
      }
  }

  private mutating func addShortage(_ errors: [Finding], sign: NodeSign) {
    var one = NodeProblem(of: Array(Set(errors.flatMap(\.affected))), .proved, over: errors)
    guard one.ended - one.began >= Self.lastingMs else { return }
    one.isOver = errors.allSatisfy { error in
      let state = cluster.nodes[error.affected[0]]
      // Every node checks its database every 10 s (`ExternalDataSourceServiceImpl`), and logs each failure.
      let quietMs = sign == .lacksDatabase ? Tolerance.retryGap : error.logged?.quietMs ?? 0
      // The end of a process frees its files. Anything else is still lacking, unless some node has worked without the error.
      let witnesses = sign == .lacksDatabase ? one.nodes.map { cluster.nodes[$0] } : [state]
      return error.healed == true
        || sign == .lacksFiles && (state.lastStop != nil || state.processStart > error.ended)
        || witnesses.contains {
          $0.processStart > error.ended && $0.hasComeUp
            || ($0.lastStop?.at ?? now) - error.ended > quietMs
        }
    }
    if !one.isOver { one.ended = max(one.ended, now) }
    one.evidence = one.nodes.flatMap { node in
      errors.first { $0.affected == [node] }?.evidence ?? []
    }
    append(concluded(one, from: [sign: true]))
  }

  /// Splits findings wherever more than `maxGapMs` lie between them.
  static func runs(of findings: [Finding], maxGapMs: Int64) -> [[Finding]] {
    var runs: [[Finding]] = []
    var end = Instant.distantPast
    for one in findings.sorted(by: { $0.began < $1.began }) {
      if runs.isEmpty || one.began > end + maxGapMs { runs.append([]) }
      runs[runs.count - 1].append(one)
      end = max(end, one.ended)
    }
    return runs
  }

  // MARK: clients

  /// Adds a problem for each time at which nodes lost their clients, and nothing else about them explains that.
  mutating func addClientLosses() {
    let losses = cluster.servers.flatMap(cluster.observations.clientLosses).filter { loss in
      let node = loss.doubt.node
      // A node that has stood still for an idle period finds all its clients silent.
      let stalls = cluster.observations.timers(of: node).stalls(from: loss.began, to: loss.doubt.at)
      return cluster.runsNormally(node, at: loss.doubt.at)
        && !stalls.contains { $0.longest.lateMs >= NacosTiming.idleConnection }
        && !found.borrowed.contains {
          $0.nodes.contains(node) && $0.blockage.explains([.clients], at: loss.began)
        }
    }
    var rest = losses.sorted { $0.began < $1.began }[...]
    while let first = rest.first {
      let group = rest.prefix { $0.began - first.began <= NacosTiming.idleConnection }
      rest.removeFirst(group.count)
      let (nodes, count) = (Set(group.map(\.doubt.node)), group.reduce(0) { $0 + $1.lostCount })
      guard count >= Self.minLostClientCount else { continue }
      // Clients move to a node that they still reach, and do not come back.
      let isLeft = cluster.servers.contains {
        !nodes.contains($0) && cluster.observations.clientCount(of: $0) > 0
          && cluster.history(of: $0).isRunning(at: now)
      }
      let end = isLeft ? group.map(\.fall.at).max() : group.compactMap(\.recovery?.at).min()
      var one = NodeProblem(
        kind: .unidentified, nodes: nodes.sorted(), began: first.began, ended: end ?? now,
        isOver: end != nil, verdict: .proved, evidence: group.flatMap { [$0.doubt, $0.fall] })
      one.count = count
      one.port = port(.clients, of: first.doubt.node)
      append(concluded(one, from: [.losesClients: true]))
    }
  }

  /// Adds the same from the naming logs, where no connection check counts the clients.
  ///
  /// Providers that are killed and started again also come back together, but no push to them times out first.
  mutating func addMassReconnects(_ findings: [Finding]) {
    guard !cluster.servers.contains(where: cluster.coverage.hasConnectionChecks) else { return }
    let failedPushes = findings.borrowed.filter { $0.rule == .pushFailed }
    guard !failedPushes.isEmpty else { return }
    for loss in cluster.clients.massReconnects(minHostCount: Self.minLostClientCount) {
      let silence = (loss.firstDrop.at - NacosTiming.idleConnection)...loss.lastDrop.at
      let nodes = cluster.servers.filter { cluster.membership.wasMember($0, at: loss.firstDrop.at) }
      guard
        failedPushes.contains(where: {
          $0.began <= silence.upperBound && silence.lowerBound <= $0.ended
        }),
        nodes.allSatisfy({ cluster.runsNormally($0, at: loss.firstDrop.at) }),
        !found.borrowed.contains(where: {
          $0.blocks(.clients) && $0.lasts(at: loss.firstDrop.at, within: Tolerance.recovery)
        })
      else { continue }
      var one = NodeProblem(
        kind: .unidentified, nodes: nodes, began: silence.lowerBound, ended: loss.firstReturn.at,
        isOver: true, verdict: .likely, evidence: [loss.firstDrop, loss.lastDrop, loss.firstReturn])
      one.count = loss.hostCount
      one.port = port(.clients, of: loss.firstDrop.node)
      append(concluded(one, from: [.losesClients: true]))
    }
  }

  // MARK: logs

  /// Adds a problem for each gap in a continuously written log, or in all logs of a node that stayed reachable.
  mutating func addLogHoles(_ findings: [Finding]) {
    for hole in findings where hole.healed == true {
      let isOfLog = hole.rule == .logGap && hole.variant == .main && hole.verdict == .likely
      let isOfNode =
        hole.rule == .nodeSilent && hole.variant == .unnoticed
        && hole.ended - hole.began >= Tolerance.elections
      guard isOfLog || isOfNode, unexplained(hole, needing: .logs) != nil else { continue }
      var one = NodeProblem(hole)
      one.verdict = .likely
      join(concluded(one, from: [.losesLines: true]))
    }
  }
}

extension ErrorDefinition.Resource {
  /// The sign that errors about it give, and the channel whose blockage explains them.
  ///
  /// Nil for memory, whose lack can outlast any problem, and for a stall, which the timers show better.
  var observation: (sign: NodeSign, channel: NodeChannel)? {
    switch self {
    case .files: (.lacksFiles, .files)
    case .disk: (.lacksDisk, .disk)
    case .lookup: (.failsLookups, .names)
    case .database: (.lacksDatabase, .database)
    case .memory, .stall: nil
    }
  }
}
