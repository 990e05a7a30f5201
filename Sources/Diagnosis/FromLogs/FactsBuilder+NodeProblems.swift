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
      reportedFindings, to: problems.filter { selection.includes(from: $0.began, to: $0.ended) })
  }

  /// Names a node problem, and resolves the indices of its findings to ids.
  func nodeProblem(_ problem: NodeProblem, _ findings: [Facts.Finding]) -> Facts.NodeProblem {
    let consequences = problem.findings.map { findings[$0] }
    var details = details(of: problem)
    details.malfunctions = consequences.filter { $0.isMalfunction && $0.isOngoing }
    var made = Facts.NodeProblem(details)
    made.id = id(of: problem)
    made.interval = Facts.Interval(problem.began, problem.ended)
    made.removedAt = problem.removedAt?.milliseconds
    made.evidence = evidence.ids(problem.evidence)
    made.findings = consequences.map(\.id)
    made.reach = problem.reach.map { link in
      Facts.NodeProblem.Reach(
        from: node(link.direction.from) ?? "", to: node(link.direction.to) ?? "",
        distro: link.distro,
        raft: link.raft)
    }
    made.pod = problem.pod
    if let outage = problem.pod { made.nodes = [InputText(outage.node)] }
    return made
  }

  private func id(of problem: NodeProblem) -> String {
    if let outage = problem.pod {
      return StableID([outage.node, String(outage.began), String(outage.cause == .created)]).text(
        prefix: "d-")
    }
    // The id must stay the same if a broken link later turns out to be an isolated node.
    let first = problem.evidence.min { ($0.at, $0.digest) < ($1.at, $1.digest) }
    // A lost majority cites the lines of the outages that make it up.
    let parts = problem.kind == .majorityLost ? [problem.kind.rawValue] : []
    return id("d-", parts, opener: first)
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

  private func details(of one: NodeProblem) -> Facts.NodeProblem.Details {
    // A peer that does not answer its leader has no logs, so it goes by its address.
    let silent = one.cause == .raftPort ? one.peers : []
    let peer =
      one.nodes.first { $0 != one.reporter }.flatMap { node($0) }
      ?? one.peers.first.map { InputText(String($0.prefix { $0 != ":" })) }
    // Lines without a date may follow the last one that has one.
    let end = min((one.repairedAt ?? one.ended).milliseconds, facts.span.to ?? .max)
    let address = one.nodes.first.flatMap { clusterState.nodeNames.addresses(of: $0).first }
    var details = Facts.NodeProblem.Details(
      problem: one, nodes: nodes(one.nodes) + silent.map { InputText($0) },
      others: nodes(
        clusterState.servers.filter {
          !one.nodes.contains($0) && clusterState.wasMember($0, at: one.began)
        }),
      raftPort: MemberPort.raft.number(of: address),
      isSingleServer: clusterState.nodeCount == 1 && ClusterMembers(memberViews).listed.count < 2,
      isStandalone: isStandalone, isInPod: isInPod,
      hasUnreadMembers: clusterState.unreadMemberCount(at: one.began) > 0,
      durationMs: max(0, end - one.began.milliseconds),
      reporter: node(one.reporter), peer: peer, resetPeers: resetPeers(for: one))
    if let outage = one.pod {
      details.consoleError = pods?.errors[outage.console] ?? nil
      details.podClock = clock
    }
    return details
  }

  /// The request that repairs changed addresses, if all nodes agree on the list that it sends.
  private func resetPeers(for one: NodeProblem) -> ResetPeersRequest? {
    let lists = Set(memberViews.compactMap { $0.members?.keys.sorted() })
    // 2.0.4 does not know the command.
    let isTooOld = facts.nodes.contains { $0.version?.value.hasPrefix("2.0.") == true }
    guard one.kind == .addressChanged, !one.isOver, !one.sparesOfflines, !isTooOld, lists.count == 1
    else {
      return nil
    }
    var api = api
    // Only 3.x has this group.
    if one.groups.contains("lock_acquire_service_v2") { api.isV3 = true }
    return lists.first.flatMap { ResetPeersRequest(members: $0, api: api) }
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
