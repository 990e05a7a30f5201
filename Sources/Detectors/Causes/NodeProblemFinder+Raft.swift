import Cluster
import Events
import Primitives

// The causes of raft problems between nodes that reach each other.
extension NodeProblemFinder {
  /// Adds the nodes that are outside their raft groups; those whose addresses changed together are one problem.
  mutating func addExclusions(_ findings: [Finding]) {
    let all = findings.borrowed.filter { $0.rule == .raftMemberMissing && $0.variant != .unseen }
    for finding in all.inOrder() {
      // While the peers do not list the node, that is the cause.
      let isMoved = finding.variant == .address
      guard let own = isMoved ? finding : unexplained(finding, needing: .distro) else { continue }
      let signs: NodeSigns = [
        .isOutsideGroup: true, .lacksLeader: true, .hasLostAddresses: isMoved,
        .isUnlisted: finding.variant == .list,
      ]
      var one = concluded(NodeProblem(own), from: signs)
      one.groups = finding.raftGroups
      if isMoved, !finding.detail.contains(",") { one.move = (finding.detail, finding.key) }
      guard isMoved,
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

  /// Adds one problem if most members run, but none has known a leader for offline states since its start.
  mutating func addMissingLeader() {
    let group = RaftGroup.instanceMetadata.rawValue
    let symptoms = raft.borrowed.filter {
      $0.healed == false && ($0.key == group || $0.variant == .joining)
    }
    guard !symptoms.isEmpty else { return }
    let end = cluster.closing
    let nodes = cluster.servers.filter { cluster.history(of: $0).isRunning(at: end) }
    let wasNeverLed = nodes.allSatisfy { node in
      cluster.coverage.isLoggedSinceStart(node, at: end) && hasDataPort(node)
        && cluster.history(of: node).leader(of: group) == nil
        && (cluster.coverage.showsLastStart(in: .protocolRaft, of: node)
          || symptoms.contains { $0.affected == [node] })
    }
    let isExplained = found.borrowed.contains {
      !$0.isOver && ($0.definition.place == .configuration || $0.kind == .majorityLost)
    }
    var one = NodeProblem(of: nodes, .proved, over: symptoms)
    guard wasNeverLed, !isExplained, nodes.count > 1,
      2 * nodes.count > cluster.membership.memberCount(at: end),
      end - one.began >= Tolerance.elections
    else { return }
    (one.kind, one.cause, one.signs) = (
      .leaderless, NodeProblem.Kind.leaderless.usualCause, [.lacksLeader: true]
    )
    one.candidates = [.raftPort, .memberList, .changedAddress]
    append(one)
  }

  /// Adds a problem for each node that stops following its raft groups although all nodes see each other.
  mutating func addStuckGroups(_ findings: [Finding]) {
    let stuck = raft.filter { $0.rule == .raftGroupStuck && $0.variant != .unanswered }
    // A single server has no peers.
    let nodes = Set(stuck.flatMap(\.affected)).sorted().filter {
      cluster.servers.count > 1 || cluster.membership.list(of: $0).count > 1
    }
    let runs = nodes.flatMap { node in
      Self.runs(
        of: stuck.filter { $0.affected == [node] && !follows($0, on: node) },
        maxGapMs: cluster.membership.tolerance(at: now).oneFault)
    }
    let relevant = findings.borrowed.filter {
      [.memberFlapping, .syncFailed, .raftMemberMissing].contains($0.rule)
        || $0.logged?.event == .raftExcluded
    }
    // A node that is stuck for long can take the majority away from one that is stuck briefly.
    for run in runs.sorted(by: { Self.durationMs($0) > Self.durationMs($1) }) {
      let node = run[0].affected[0]
      let own = run.filter { !follows($0, on: node) }
      guard own.count > 1, Self.durationMs(own) >= Tolerance.elections,
        !isAheadOfUpgrade(node, at: own[0].began)
      else { continue }
      var one = NodeProblem(of: [node], .likely, over: own)
      let signs = signs(of: node, during: one, relevant)
      // These have a problem of their own, if they last.
      guard signs[.isMissed] != true, signs[.isOutsideGroup] != true else { continue }
      if let refusal = refusals.first(where: { $0.affected == [node] && one.overlaps($0) }) {
        one.evidence.insert(contentsOf: refusal.evidence.prefix(1), at: 0)
        append(concluded(one, from: [.checksIdentity: true, .lacksLeader: true]))
        continue
      }
      one.port = Int(own[0].measured[.port] ?? 0)
      one.isPartlyRecovered =
        !one.isOver && (Self.hasRecoveredGroup(own) || isHeardAgain(node, during: one, own))
      if one.isOver {
        let reconnect = firstReconnect(of: node, during: one)
        one.repairedAt = [Self.firstRecovery(in: own), reconnect?.at].compactMap(\.self).min()
        if let reconnect, reconnect.at == one.repairedAt { one.evidence.append(reconnect) }
      }
      one = concluded(one, from: signs, likeliest: .raftPort)
      if !one.candidates.isEmpty { one.verdict = .possible }
      append(one)
    }
  }

  /// True if most members still run 1.x, and so lack the raft groups of a node that has been upgraded.
  private func isAheadOfUpgrade(_ node: NodeID, at moment: Instant) -> Bool {
    // Only the last version of a node is known, and an upgrade needs a restart.
    let old = cluster.servers.filter { peer in
      peer != node && (cluster.nodes[peer].isV1(at: moment) || isUpgraded(peer, after: moment))
        && (!hasDataPort(peer) || cluster.nodes[peer].restarts.contains { $0.at > moment })
    }
    // Without nacos.log, the version may be that of an earlier start.
    return (hasDataPort(node) || cluster.coverage.has(.remote, on: node)) && !old.isEmpty
      && 2 * (old.count + cluster.coverage.unreadMemberCount(at: moment))
        >= cluster.membership.memberCount(at: moment)
  }

  /// True if the node was started before `moment`, but its logs of gRPC, which 1.x lacks, begin only later.
  private func isUpgraded(_ node: NodeID, after moment: Instant) -> Bool {
    let answers = [LogKind.remote, .remoteDigest, .pluginControlConnection].map {
      cluster.coverage.shows($0, on: node, at: moment, proof: .start)
    }
    return answers.contains(.beginsLater)
      && answers.allSatisfy { $0 == .beginsLater || $0 == .missing }
      && cluster.nodes[node].started.contains { $0.at < moment }
  }

  private static func durationMs(_ findings: [Finding]) -> Int64 {
    guard let from = findings.map(\.began).min(), let to = findings.map(\.ended).max() else {
      return 0
    }
    return to - from
  }

  /// The signs of a node that does not follow its raft groups.
  private func signs(of node: NodeID, during problem: NodeProblem, _ findings: [Finding])
    -> NodeSigns
  {
    let near = findings.borrowed.filter { problem.overlaps($0) && !isAboutAbsentPeer($0, of: node) }
    let own = near.filter { $0.opener?.node == node }
    var signs: NodeSigns = [.isAbsent: false, .lacksLeader: true]
    // The log with the pre-votes would have this line beside each.
    signs[.isOutsideGroup] = own.contains {
      $0.rule == .raftMemberMissing && $0.variant != .unseen || $0.logged?.event == .raftExcluded
    }
    // In a cut every report fails, so a log that covers the last of them is enough.
    let lastReportsMs = cluster.membership.tolerance(at: problem.began).firstFailure
    if own.contains(where: { $0.rule == .memberFlapping }) {
      signs[.isMissed] = true
    } else if showsEnd(of: problem, in: .nacosCluster, on: node, last: lastReportsMs)
      || keptSyncing(node, during: problem, near)
    {
      signs[.isMissed] = false
    }
    return signs
  }

  /// True if `node` only lost a peer that had a fault of its own.
  private func isAboutAbsentPeer(_ finding: Finding, of node: NodeID) -> Bool {
    guard finding.rule == .memberFlapping || finding.rule == .syncFailed else { return false }
    let peer = finding.from == node ? finding.to : finding.from
    return found.borrowed.contains {
      ($0.nodes == [peer] || $0.cause == .host && $0.nodes.contains(peer))
        && $0.blockage.explains([.distro], at: finding.began)
        && $0.mayEnd(finding, [.distro])
    }
  }

  /// True if a node exchanged instances with its peers throughout a problem.
  ///
  /// That shows that it still reached them when nacos-cluster.log has no line, as it has none while all is well.
  private func keptSyncing(_ node: NodeID, during problem: NodeProblem, _ findings: [Finding])
    -> Bool
  {
    let margin = Tolerance.elections
    return cluster.nodes[node].processStart == .distantPast
      && cluster.coverage.shows(
        .protocolDistro, on: node, from: problem.began + margin, to: problem.ended - margin
      ).isComplete
      && !findings.borrowed.contains {
        ($0.rule == .syncFailed || $0.rule == .memberFlapping) && [$0.from, $0.to].contains(node)
      }
  }

  /// True if a group recovered for good after all the groups that are still stuck had lost their leader.
  private static func hasRecoveredGroup(_ findings: [Finding]) -> Bool {
    let open = findings.borrowed.filter { $0.healed != true }
    return findings.borrowed.contains { one in
      one.healed == true && open.allSatisfy { $0.key != one.key && $0.began < one.ended }
    }
  }

  /// True if a peer that the node's requests failed to reach has since refused a pre-vote, and none failed after that.
  ///
  /// A refusal alone shows nothing, because a port may be closed only for the connections to the node.
  private func isHeardAgain(_ node: NodeID, during problem: NodeProblem, _ findings: [Finding])
    -> Bool
  {
    // The only line of a peer in such a finding is its last refusal.
    findings.flatMap(\.evidence).contains { refusal in
      guard refusal.node != node, problem.period.contains(refusal.at) else { return false }
      let direction = Direction(from: node, to: refusal.node)
      return cluster.links.raftFails(direction, in: problem.began...refusal.at)
        && !cluster.links.raftFails(direction, in: refusal.at...problem.period.upperBound)
    }
  }

  /// When the first group recovered for good, after all had lost their leader.
  private static func firstRecovery(in findings: [Finding]) -> Instant? {
    let groups = Dictionary(grouping: findings, by: \.key).values
    let lastLoss = groups.compactMap { $0.map(\.began).min() }.max() ?? .distantFuture
    return groups.compactMap { $0.map(\.ended).max() }.filter { $0 > lastLoss }.min()
  }

  /// The first connection that got through the closed port of a node.
  ///
  /// The groups can need minutes more, because the connections that they use back off. A port may be closed in one
  /// direction only, so only a direction that has failed since the problem began counts.
  private func firstReconnect(of node: NodeID, during problem: NodeProblem) -> Citation? {
    let earliest = max(problem.began + Tolerance.raftNotice, problem.ended - Tolerance.raftRecovery)
    return cluster.observations.raftReconnects.first { direction, line, failingSince in
      (direction.from == node || direction.to == node) && earliest <= line.at
        && line.at <= problem.ended && failingSince <= problem.began + Tolerance.raftNotice
    }?.line
  }

  /// Adds a closed port for each peer without logs that does not answer a raft leader.
  mutating func addUnansweredPorts() {
    for finding in raft
    where finding.rule == .raftGroupStuck && finding.variant == .unanswered
      && !follows(finding, on: finding.from)
    {
      var closed = NodeProblem(finding)
      closed.port = Int(finding.measured[.port] ?? 0)
      // An address outside the members may belong to nobody.
      if cluster.membership.excludes(finding.detail) { closed.verdict = .possible }
      (closed.reporter, closed.peers) = (finding.from, [finding.detail])
      append(concluded(closed, from: [.isMissed: false, .isAbsent: false, .lacksLeader: true]))
    }
  }

  /// True if another node problem explains the finding.
  private func follows(_ finding: Finding, on node: NodeID) -> Bool {
    found.borrowed.contains {
      // The closed Raft port of one node says nothing about that of another.
      $0.blockage.explains([.raft], at: finding.began) && $0.signs[.isMissed] != false && !$0.isMild
        && $0.mayEnd(finding, [.raft]) && !($0.isFirstStart && finding.healed == false)
        && ($0.involves(anyOf: [node]) || $0.stopsGroup(finding, among: found))
    }
  }
}

extension Finding {
  /// True if a peer refuses the server identity, which proves that its port is open.
  var isRefusedIdentity: Bool {
    switch logged?.cause {
    case "reasons-network.raft-identity": true
    // In other logs the sender can be a client or a console.
    case "reasons-login.identity-differs": [.nacosCluster, .protocolDistro].contains(opener?.log)
    default: rule == .peersRefuse && verdict == .proved
    }
  }
}
