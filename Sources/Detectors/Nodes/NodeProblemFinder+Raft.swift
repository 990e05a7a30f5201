import Analysis
import Primitives

// The causes of raft problems between nodes that reach each other.
extension NodeProblemFinder {
  /// Adds the nodes that are outside their raft groups; those whose addresses changed together are one problem.
  mutating func addExclusions(_ findings: [Finding]) {
    let all = findings.borrowed.filter { $0.rule == .raftMemberMissing && $0.variant != .unseen }
    for finding in all.inOrder() {
      // While the peers do not list the node, that is the cause.
      guard let own = finding.variant == .address ? finding : unexplained(finding) else { continue }
      var one = NodeProblem(finding.variant == .address ? .addressChanged : .outsideRaft, own)
      one.groups = finding.raftGroups
      if finding.variant == .list { one.kind = .misconfigured }
      guard one.kind == .addressChanged,
        let index = found.lastIndex(where: { $0.kind == one.kind && $0.overlaps(finding) })
      else {
        append(one)
        continue
      }
      found[index].nodes = Set(found[index].nodes + one.nodes).sorted()
      found[index].groups = Set(found[index].groups + one.groups).sorted()
      found[index].ended = max(found[index].ended, one.ended)
      found[index].isOver = found[index].isOver && one.isOver
      found[index].evidence += one.evidence
    }
  }

  /// Adds a closed raft port for each node that stops following its raft groups although all nodes see each other.
  mutating func addStuckGroups(_ findings: [Finding], _ clusterState: ClusterState) {
    let stuck = stuck.filter { $0.variant != .unanswered }
    for node in Set(stuck.flatMap(\.affected)).sorted() {
      // A single server has no peers.
      guard clusterState.servers.count > 1 || clusterState.membership.list(of: node).count > 1
      else { continue }
      let mine = stuck.filter { $0.affected == [node] && !follows($0, on: node) }
      var times: [[Finding]] = []
      for one in mine.sorted(by: { $0.began < $1.began }) {
        if times.last?.contains(where: {
          one.began - $0.ended <= cluster.tolerance(at: one.began).oneFault
        })
          == true
        {
          times[times.count - 1].append(one)
        } else {
          times.append([one])
        }
      }
      for time in times where time.count > 1 {
        var closed = NodeProblem(.portClosed, [node], .likely, over: time)
        closed.port = Int(time[0].measured[.port] ?? 0)
        closed.isPartlyRecovered = !closed.isOver && Self.hasRecoveredGroup(time)
        let signs = signs(of: node, during: closed, findings, clusterState)
        let causes = NodeCause.remaining(given: signs)
        guard closed.ended - closed.began >= Tolerance.elections,
          causes == [.raftPort] || causes == [.cut, .raftPort]
        else { continue }
        if causes.count > 1 { (closed.candidates, closed.verdict) = (causes, .possible) }
        append(closed)
      }
    }
  }

  /// The signs of a node that does not follow its raft groups.
  private func signs(
    of node: NodeID, during problem: NodeProblem, _ findings: [Finding],
    _ clusterState: ClusterState
  ) -> [NodeSign: Bool] {
    let own = findings.borrowed.filter { $0.opener?.node == node && problem.overlaps($0) }
    var signs: [NodeSign: Bool] = [.keepsRunning: true, .lacksLeader: true]
    // The log with the pre-votes would have this line beside each.
    signs[.isOutsideGroup] = own.contains {
      $0.rule == .raftMemberMissing && $0.variant != .unseen || $0.logged?.event == .raftExcluded
    }
    // In a cut every report fails, so a log that covers the last of them is enough.

    if own.contains(where: { $0.rule == .memberFlapping }) {
      signs[.isMissed] = true
    } else if showsEnd(
      of: problem, in: .nacosCluster, on: node,
      last: cluster.tolerance(at: problem.began).firstFailure, clusterState)
      || keptSyncing(node, during: problem, findings, clusterState)
    {
      signs[.isMissed] = false
    }
    return signs
  }

  /// True if a node exchanged instances with its peers throughout a problem.
  ///
  /// That shows that it still reached them when nacos-cluster.log has no line, as it has none while all is well.
  private func keptSyncing(
    _ node: NodeID, during problem: NodeProblem, _ findings: [Finding], _ clusterState: ClusterState
  ) -> Bool {
    let state = clusterState.state(of: node)
    let margin = Tolerance.elections
    return state.processStart == .distantPast
      && clusterState.coverage.shows(
        .protocolDistro, on: node, from: problem.began + margin, to: problem.ended - margin
      ).isComplete
      && !findings.borrowed.contains {
        ($0.rule == .syncFailed || $0.rule == .memberFlapping) && [$0.from, $0.to].contains(node)
          && problem.overlaps($0)
      }
  }

  /// True if a group recovered for good after all the groups that are still stuck had lost their leader.
  private static func hasRecoveredGroup(_ findings: [Finding]) -> Bool {
    let open = findings.borrowed.filter { $0.healed != true }
    return findings.borrowed.contains { one in
      one.healed == true && open.allSatisfy { $0.key != one.key && $0.began < one.ended }
    }
  }

  /// Adds a closed port for each peer without logs that does not answer a raft leader.
  mutating func addUnansweredPorts() {
    for finding in stuck
    where finding.variant == .unanswered
      && !follows(finding, on: finding.from)
    {
      var closed = NodeProblem(.portClosed, finding)
      closed.port = Int(finding.measured[.port] ?? 0)
      closed.reporter = finding.from
      closed.peers = [finding.detail]
      append(closed)
    }
  }

  /// True if another node problem explains the finding.
  private func follows(_ finding: Finding, on node: NodeID) -> Bool {
    found.borrowed.contains {
      ($0.nodes.contains(node) || $0.stopsGroup(finding, among: found)) && $0.kind != .portClosed
        && $0.mayBegin(finding) && $0.mayEnd(finding)
    }
  }
}
