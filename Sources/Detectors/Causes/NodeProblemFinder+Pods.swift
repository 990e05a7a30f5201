package import Cluster
import Events
package import Primitives

// Joins what Kubernetes says about a pod with what the logs show of the same outage.
extension NodeProblemFinder {
  /// The problems, with the outages of pods in place of those that they explain; a node is nil for a pod without logs.
  package static func merging(
    _ outages: [(outage: PodOutage, node: NodeID?)], into problems: [NodeProblem], at now: Instant,
    _ cluster: ClusterState
  ) -> [NodeProblem] {
    var all = NodeProblemFinder(cluster: cluster, now: now, found: problems)
    // An eviction says more than the creation of the next pod.
    let creations = outages.filter { $0.outage.cause == .created }
    for (outage, node) in outages.filter({ $0.outage.cause != .created }) + creations {
      all.merge(outage, of: node)
    }
    for case (let outage, let node?) in creations.sorted(by: { $0.outage.began > $1.outage.began })
    {
      all.addUnloggedReplacement(outage, of: node)
    }
    return all.found.map { problem in
      var one = problem
      if one.pod != nil { one.isPlanned = all.isPlanned(one) }
      return one
    }
  }

  private mutating func insertInOrder(_ problem: NodeProblem) {
    insert(problem, at: found.firstIndex { $0.began > problem.began } ?? found.count)
  }

  /// Adds the replacement of a pod at the beginning of a rollout, whose witnesses have since lost their own logs.
  private mutating func addUnloggedReplacement(_ creation: PodOutage, of node: NodeID) {
    let (began, state) = (Instant(creation.began), cluster.nodes[node])
    guard let start = state.started.first, start.at >= began, !state.restarts.contains(start),
      let end = state.servingTime(afterStartAt: start.at, asOf: now), end - began <= Self.plannedMs,
      !found.contains(where: { $0.kind == .down && $0.nodes == [node] && $0.began <= end }),
      found.contains(where: {
        $0.pod?.cause == .created && $0.nodes != [node]
          && (end...end + Self.rolloutPauseMs).contains($0.began)
      })
    else { return }
    var one = NodeProblem(
      kind: .down, nodes: [node], began: began, ended: end, isOver: true, verdict: .proved,
      evidence: [start], isOrderly: true)
    (one.pod, one.signs) = (creation, [.hasEnded: true, .isAbsent: true])
    insertInOrder(one)
  }

  private mutating func merge(_ outage: PodOutage, of node: NodeID?) {
    func isSame(_ one: NodeProblem) -> Bool {
      node.map(one.mayBeOutage) == true && one.pod == nil && explains(outage, one)
    }
    let (logged, others) = (found.filter(isSame), found.filter { !isSame($0) })
    if outage.cause == .created, logged.isEmpty { return }
    let isRunning = outage.restartedAt != nil && !outage.isRepeated
    let began = logged.map(\.began).reduce(Instant(outage.began), min)
    // A probe can call a pod ready long before or after Nacos is up, so the logs decide once it runs.
    let isOver =
      logged.allSatisfy(\.isOver) && (outage.ended != nil || isRunning && !logged.isEmpty)
    let end = logged.map(\.ended).max() ?? Instant(outage.ended ?? outage.began)
    var one = NodeProblem(
      kind: .down, nodes: node.map { [$0] } ?? [], began: began,
      ended: max(began, isOver ? end : now), isOver: isOver, verdict: .proved,
      evidence: logged.flatMap(\.evidence),
      // Kubernetes stops a pod with SIGTERM before it creates the next.
      isOrderly: !outage.isFault && outage.cause != .exited && !logged.isEmpty)
    one.signs = [.hasEnded: true, .isAbsent: true]
    (one.pod, one.isStarting) = (outage, !isOver && isRunning)
    found = others
    insertInOrder(one)
  }

  private func explains(_ outage: PodOutage, _ one: NodeProblem) -> Bool {
    let began = Instant(outage.began)
    guard !one.isOver || one.ended >= began else { return false }
    guard outage.cause == .created else {
      return outage.restartedAt.map { one.began <= Instant($0) + one.tolerance.firstFailure }
        ?? true
    }
    // In a new cluster, the first nodes miss the others from their own start on.
    let hasRunBefore = cluster.servers.contains { node in
      let state = cluster.nodes[node]
      return state.firstSeen.happened(before: one.began)
        && !state.started.contains { abs($0.at - one.began) <= one.tolerance.detection }
    }
    return hasRunBefore && !one.isOrderly && one.began <= began + one.tolerance.firstFailure
  }
}

extension NodeProblem {
  /// True unless the problem is another node's, or the logs show that the node kept running.
  fileprivate func mayBeOutage(of node: NodeID) -> Bool {
    if kind == .link { return nodes.contains(node) && !reporter.isNone && reporter != node }
    return nodes == [node] && (isUnresponsive || kind == .logHole || candidates.contains(.restart))
  }
}
