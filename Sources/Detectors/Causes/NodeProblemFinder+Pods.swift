package import Analysis
package import Primitives

// Joins what Kubernetes says about a pod with what the logs show of the same outage.
extension NodeProblemFinder {
  /// The problems, with the outages of pods in place of those that they explain; a node is nil for a pod without logs.
  package static func merging(
    _ outages: [(outage: PodOutage, node: NodeID?)], into problems: [NodeProblem], at now: Instant,
    _ clusterState: ClusterState
  ) -> [NodeProblem] {
    // An eviction says more than the creation of the next pod.
    let creations = outages.filter { $0.outage.cause == .created }
    var all = (outages.filter { $0.outage.cause != .created } + creations).reduce(problems) {
      merging($1.outage, of: $1.node, into: $0, at: now, clusterState)
    }
    for case (let outage, let node?) in creations.sorted(by: { $0.outage.began > $1.outage.began })
    {
      guard let one = unloggedReplacement(outage, of: node, among: all, at: now, clusterState)
      else { continue }
      all.insert(one, at: all.firstIndex { $0.began > one.began } ?? all.count)
    }
    for index in all.indices where all[index].pod != nil {
      all[index].isPlanned = isPlanned(all[index], among: all, clusterState)
    }
    return all
  }

  /// The replacement of a pod at the beginning of a rollout, whose witnesses have since lost their own logs.
  private static func unloggedReplacement(
    _ creation: PodOutage, of node: NodeID, among problems: [NodeProblem], at now: Instant,
    _ clusterState: ClusterState
  ) -> NodeProblem? {
    let (began, state) = (Instant(creation.began), clusterState.state(of: node))
    guard let start = state.started.first, start.at >= began, !state.restarts.contains(start),
      let end = state.servingTime(afterStartAt: start.at, asOf: now), end - began <= plannedMs,
      !problems.contains(where: { $0.kind == .down && $0.nodes == [node] && $0.began <= end }),
      problems.contains(where: {
        $0.pod?.cause == .created && $0.nodes != [node]
          && (end...end + rolloutPauseMs).contains($0.began)
      })
    else { return nil }
    var one = NodeProblem(
      kind: .down, nodes: [node], began: began, ended: end, isOver: true, verdict: .proved,
      evidence: [start], isOrderly: true)
    (one.pod, one.memberCount) = (creation, clusterState.memberCount(at: end))
    one.signs = [.hasEnded: true, .isAbsent: true]
    return one
  }

  private static func merging(
    _ outage: PodOutage, of node: NodeID?, into problems: [NodeProblem], at now: Instant,
    _ clusterState: ClusterState
  ) -> [NodeProblem] {
    func isSame(_ one: NodeProblem) -> Bool {
      node.map(one.mayBeOutage) == true && one.pod == nil && explains(outage, one, clusterState)
    }
    let logged = problems.filter(isSame)
    if outage.cause == .created, logged.isEmpty { return problems }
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
    one.memberCount = clusterState.memberCount(at: began)
    one.signs = [.hasEnded: true, .isAbsent: true]
    (one.pod, one.isStarting) = (outage, !isOver && isRunning)
    var merged = problems.filter { !isSame($0) }
    merged.insert(one, at: merged.firstIndex { $0.began > began } ?? merged.count)
    return merged
  }

  private static func explains(
    _ outage: PodOutage, _ one: NodeProblem, _ clusterState: ClusterState
  ) -> Bool {
    let began = Instant(outage.began)
    guard !one.isOver || one.ended >= began else { return false }
    guard outage.cause == .created else {
      return outage.restartedAt.map { one.began <= Instant($0) + one.tolerance.firstFailure }
        ?? true
    }
    // In a new cluster, the first nodes miss the others from their own start on.
    let hasRunBefore = clusterState.servers.contains { node in
      let state = clusterState.state(of: node)
      return state.firstSeen ?? .distantFuture < one.began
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
