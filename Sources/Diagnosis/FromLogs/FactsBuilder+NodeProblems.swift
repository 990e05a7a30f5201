import Cluster
import Detectors
import Events
import Primitives

// Problems of nodes and network links, and the outages that the statuses of pods show.
extension FactsBuilder {
  /// The lines that decide a cause; for a closed sync port, the last of them shows that Raft still worked.
  func decidingLines(of problem: NodeProblem, _ results: [OperationResult]) -> (
    lines: [Citation], failing: Direction?
  ) {
    let (lines, failing) = cluster.links.decidingLines(of: problem)
    guard problem.cause == .syncPort, let node = problem.nodes.first else {
      return (lines, failing)
    }
    let offline = results.borrowed.first { result in
      guard result.operation.kind == .offline, problem.period.contains(result.operation.start)
      else { return false }
      return result.deliveries[node].to.happened(by: problem.ended)
    }
    // Raft logs no success, but a node logs each leader that it follows.
    let leader = cluster.history(of: node).leader(of: RaftGroup.instanceMetadata.rawValue)?.line
    let success = offline?.deliveries[node].evidence.last ?? leader
    return (lines + [success].compactMap(\.self).filter { $0.at <= problem.ended }, failing)
  }

  /// Names a node problem, and resolves the indices of its findings to ids.
  func nodeProblem(_ problem: NodeProblem, _ results: [OperationResult]) -> Facts.NodeProblem {
    let consequences = problem.findings.map { facts.findings[$0] }
    var details = details(of: problem)
    details.malfunctions = consequences.filter { $0.isMalfunction && $0.isOngoing }
    let deciding = decidingLines(of: problem, results)
    details.probe = deciding.failing.flatMap { probe(of: $0, for: problem) }
    var made = Facts.NodeProblem(details)
    made.id = id(of: problem)
    made.interval = Facts.Interval(problem.began, problem.ended)
    made.removedAt = problem.removedAt?.milliseconds
    made.evidence =
      (deciding.lines.flatMap { evidence.ids([$0]) } + evidence.ids(problem.evidence)).distinct
    made.findings = consequences.map(\.id)
    made.reach = problem.reach.map { link in
      Facts.NodeProblem.Reach(
        from: nodeName(link.direction.from), to: nodeName(link.direction.to), distro: link.distro,
        raft: link.raft)
    }
    made.pod = problem.pod
    if let outage = problem.pod { made.nodes = [InputText(outage.node)] }
    return made
  }

  func id(of problem: NodeProblem) -> String {
    if let outage = problem.pod {
      let parts = [outage.node, String(outage.began), String(outage.cause == .created)]
      return StableID(parts).text(prefix: "d-")
    }
    // The id must stay the same if a broken link later turns out to be an isolated node.
    let first = problem.evidence.min { ($0.at, $0.digest) < ($1.at, $1.digest) }
    // A lost majority cites the lines of the outages that make it up.
    let parts = problem.kind == .majorityLost ? [problem.kind.rawValue] : []
    return id(prefix: "d-", parts: parts, opener: first)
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

  private func details(of problem: NodeProblem) -> Facts.NodeProblem.Details {
    // A peer that does not answer its leader has no logs, so it goes by its address.
    let silent = problem.cause == .raftPort ? problem.peers : []
    let peer =
      problem.nodes.first { $0 != problem.reporter }.flatMap { node($0) }
      ?? problem.peers.first.map { InputText(String($0.prefix { $0 != ":" })) }
    // Lines without a date may follow the last one that has one.
    let end = min((problem.repairedAt ?? problem.ended).milliseconds, facts.span.upperBound)
    let address = problem.nodes.first.flatMap { cluster.nodeNames.addresses(of: $0).first }
    let members = cluster.servers.filter { cluster.membership.wasMember($0, at: problem.began) }
    var details = Facts.NodeProblem.Details(
      problem: problem, nodes: nodes(problem.nodes) + silent.map { InputText($0) },
      others: nodes(members.filter { !problem.nodes.contains($0) }),
      raftPort: MemberPort.raft.number(of: address),
      isSingleServer: cluster.nodeCount == 1 && ClusterMembers(memberViews).listed.count < 2,
      isStandalone: isStandalone, isInPod: isInPod,
      hasUnreadMembers: cluster.coverage.unreadMemberCount(at: problem.began) > 0,
      durationMs: max(0, end - problem.began.milliseconds),
      reporter: node(problem.reporter), peer: peer, resetPeers: resetPeers(for: problem))
    if let outage = problem.pod {
      details.consoleError = pods?.errors[outage.console] ?? nil
      details.podClock = clock
    }
    return details
  }

  /// The connection that shows whether a failing direction works again.
  private func probe(of direction: Direction, for problem: NodeProblem) -> Facts.NodeProblem.Details
    .Probe?
  {
    guard problem.definition.place == .network, let from = node(direction.from),
      let member = cluster.nodeNames.addresses(of: direction.to).first
    else { return nil }
    let hasSyncPort = cluster.version(of: direction.to)?.has(.instancesApart) ?? true
    let port: MemberPort = problem.cause == .raftPort ? .raft : hasSyncPort ? .sync : .main
    let host = MemberPort.split(member).host.filter { !"[]".contains($0) }
    // The address comes from a log, and the command will be pasted into a shell.
    let isPlain = host.allSatisfy { $0.isLetter || $0.isNumber || ".:-_".contains($0) }
    guard isPlain, host.first != "-" else { return nil }
    let command =
      problem.kind == .lossy ? "ping -c 30 \(host)" : "nc -vz \(host) \(port.number(of: member))"
    return .init(from: from, command: InputText(command))
  }

  /// The request that repairs changed addresses, if all nodes agree on the list that it sends.
  private func resetPeers(for problem: NodeProblem) -> ResetPeersRequest? {
    guard problem.kind == .addressChanged, !problem.isOver, !problem.sparesOfflines else {
      return nil
    }
    let lists = Set(memberViews.compactMap { $0.members?.keys.sorted() })
    // 2.0.4 does not know the command.
    let isTooOld = facts.nodes.contains { $0.version?.value.hasPrefix("2.0.") == true }
    guard !isTooOld, lists.count == 1, let members = lists.first else { return nil }
    var api = api
    // Only 3.x has this group.
    if problem.groups.contains("lock_acquire_service_v2") { api.isV3 = true }
    return ResetPeersRequest(members: members, api: api)
  }

  // MARK: pods

  /// How far back outages are reported if no log was read; as far as logs are fetched.
  private static let podLookbackMs = OwnDuration.hours(6)

  /// Joins the problems from the logs with the outages since the logs begin.
  func withPodOutages(_ assessment: LogAssessment) -> (findings: [Finding], problems: [NodeProblem])
  {
    guard let pods else { return (assessment.findings, assessment.problems) }
    let shift = offsetOfAssumedZone(readAt: pods.readAt)
    let now = pods.readAt + shift
    // Logs without a volume begin only after the restart.
    let start = facts.span.from.map { min($0, now) - Tolerance.longestStart }
    let from = selection.since?.milliseconds ?? start ?? now - Self.podLookbackMs
    let outages = pods.outages.map { $0.shifted(byMs: shift) }
      .filter { $0.ended ?? .max >= from && selection.includes(beginning: Instant($0.began)) }
      .map { outage in (outage, cluster.servers.first { node($0) == InputText(outage.node) }) }
    let end = Instant(max(now, facts.span.to ?? now))
    return assessment.conclusions(with: outages, at: end, cluster)
  }

  /// How far the times of logs in an unknown zone are ahead of UTC, if they were being written at `readAt`.
  ///
  /// It only places the outages among the lines; the zone stays unknown.
  private func offsetOfAssumedZone(readAt: Int64) -> Int64 {
    guard facts.nodes.flatMap(\.zone).allSatisfy({ $0.basis == .assumed }),
      let newest = facts.nodes.compactMap(\.newest).max()
    else { return 0 }
    let stepMs = OwnDuration.minutes(30)
    let offset = Int64((Double(newest - readAt) / Double(stepMs)).rounded()) * stepMs
    let wasBeingWritten = abs(newest - readAt - offset) <= OwnDuration.minutes(2)
    return wasBeingWritten && abs(offset) < CivilCalendar.day ? offset : 0
  }
}
