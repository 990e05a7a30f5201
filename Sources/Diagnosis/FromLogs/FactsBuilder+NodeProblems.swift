import Analysis
import Detectors
import Primitives

// Problems of nodes and network links.
extension FactsBuilder {
  /// The node problems in the requested time range, each with the reported findings that it caused.
  ///
  /// Problems are derived from all node and link findings, including those that filters exclude.
  func nodeProblems(_ problems: [NodeProblem], _ reportedFindings: [Finding]) -> [NodeProblem] {
    LogAssessment.attributing(
      reportedFindings, to: problems.filter { isInSpan($0.began, $0.ended) })
  }

  /// Converts a node problem for the report, resolving its finding indices to ids.
  func nodeProblem(_ one: NodeProblem, _ reportedFindings: [Facts.Finding]) -> Facts.NodeProblem {
    // The id must stay the same if a broken link later turns out to be an isolated node.
    let first = one.evidence.min { ($0.at, $0.digest) < ($1.at, $1.digest) }

    var made = wording(one).worded
    made.title = made.title.worded(isStandalone: isStandalone)
    made.text = made.text.worded(isStandalone: isStandalone)
    made.advice = made.advice.map { $0.worded(isStandalone: isStandalone) }
    made.removedAt = one.removedAt?.milliseconds
    // A lost majority cites the lines of the outages that make it up.
    let parts = one.kind == .majorityLost ? [one.kind.rawValue] : []
    (made.id, made.interval) = (
      id("d-", parts, opener: first), Facts.Interval(one.began, one.ended)
    )
    made.evidence = evidence.ids(one.evidence)
    made.findings = one.findings.map { reportedFindings[$0].id }
    if let request = resetPeers(for: one), let command = request.command {
      made.command = command
      if request.api.isV3 {
        made.advice = made.advice.map { [$0, WordingTask.successProvesNothing.message].paragraph }
      }
    }
    made.reach = one.reach.map {
      Facts.NodeProblem.Reach(
        from: node($0.direction.from) ?? "", to: node($0.direction.to) ?? "", distro: $0.distro,
        raft: $0.raft)
    }
    if let outage = one.pod { describe(outage, in: &made) }
    for finding in one.findings.lazy.map({ reportedFindings[$0] })
    where finding.isMalfunction && finding.isOngoing {
      made.add(
        malfunction: finding,
        replacesAdvice: (one.isUnresponsive || one.cause == nil) && one.pod == nil)
    }
    return made
  }

  /// Gives each problem that still blocks the sync the instances that nodes lack.
  func addMissingInstances(_ problems: [NodeProblem]) {
    let rows = facts.wrongListings.filter { $0.kind == .missing && !$0.isOver && $0.isCertain }
    let lacking = rows.byInstance.map {
      Facts.MissingInstance(nodes: $0.byNode.map(\.node), subject: $0[0].subject)
    }.sorted(on: \.subject.order, by: <)
    for (index, problem) in problems.enumerated() where !problem.isOver && problem.blocksSync {
      facts.nodeProblems[index].missingInstances = lacking
    }
  }

  private func wording(_ one: NodeProblem) -> NodeProblemWording {
    // A peer that does not answer its leader has no logs, so it goes by its address.
    let silent = one.cause == .raftPort ? one.peers : []
    let peer =
      one.nodes.first { $0 != one.reporter }.flatMap { node($0) }
      ?? one.peers.first.map { InputText(String($0.prefix { $0 != ":" })) }
    // Lines without a date may follow the last one that has one.
    let end = min((one.repairedAt ?? one.ended).milliseconds, facts.span.to ?? .max)
    let address = one.nodes.first.flatMap { clusterState.nodeNames.addresses(of: $0).first }
    return NodeProblemWording(
      problem: one, nodes: nodes(one.nodes) + silent.map { InputText($0) },
      others: nodes(
        clusterState.servers.filter {
          !one.nodes.contains($0) && clusterState.wasMember($0, at: one.began)
        }),
      raftPort: MemberPort.raft.number(of: address),
      isSingleServer: clusterState.nodeCount == 1 && ClusterMembers(memberViews).listed.count < 2,
      isInPod: isInPod, hasUnreadMembers: clusterState.unreadMemberCount(at: one.began) > 0,
      durationMs: max(0, end - one.began.milliseconds),
      ends: (node(one.reporter) ?? "–", peer ?? "–"))
  }

  /// The command that repairs changed addresses, if all nodes agree on the list that it sends.
  private func resetPeers(for one: NodeProblem) -> ResetPeersRequest? {
    let lists = Set(memberViews.compactMap { $0.members?.keys.sorted() })
    // 2.0.4 does not know the command.
    let isTooOld = facts.nodes.contains { $0.version?.value.hasPrefix("2.0.") == true }
    guard one.kind == .addressChanged, !one.isOver, !one.sparesOfflines, !isTooOld, lists.count == 1
    else {
      return nil
    }
    var api = listCommand
    // Only 3.x has this group.
    if one.groups.contains("lock_acquire_service_v2") { api.isV3 = true }
    return lists.first.map { ResetPeersRequest(members: $0, api: api) }
  }

  /// The rows of the member table; logs show which peers miss a node only by the failures that still go on.
  func members(_ findings: [Finding], _ history: ClusterHistory) -> [Facts.Member] {
    let ongoing = findings.filter { $0.healed == false }
    var views = memberViews
    let addresses = Dictionary(firstOf: zip(clusterState.servers, views.map(\.address)))
    for loss in ongoing where loss.rule == .memberFlapping && !loss.from.isNone {
      let (index, peer) = (Int(loss.from.rawValue) - 1, addresses[loss.to] ?? loss.key)
      guard views.indices.contains(index), views[index].members?[peer] != nil else { continue }
      views[index].members?[peer] = .down
    }
    for index in views.indices where index < facts.nodes.count {
      views[index].version = facts.nodes[index].version?.value.unredacted
    }
    let names = Dictionary(firstOf: zip(views.map(\.address), nodeNames.dropFirst()))
    let members = ClusterMembers(views)
    var rows = Facts.Member.all(in: members) { names[$0] ?? InputText($0) }
    let (group, end) = (RaftGroup(rawValue: members.mainGroup), history.moment)
    for own in history.nodes {
      guard let index = rows.firstIndex(where: { $0.node == node(own.node) }),
        rows[index].role != .outside
      else { continue }
      if !own.isRunning(at: end) {
        (rows[index].role, rows[index].term) = (nil, nil)
      } else if let group, own.raftOutage(in: group, at: end, asOf: end) != nil {
        rows[index].role = .noLeader
      }
    }
    // Logs need not show which of the listed addresses is whose, and a node must not get two rows.
    return rows.contains { $0.address == nil }
      ? rows.filter { nodeNames.contains($0.node) || !$0.isWell } : rows
  }
}
