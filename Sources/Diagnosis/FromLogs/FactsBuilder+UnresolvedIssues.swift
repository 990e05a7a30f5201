import Analysis
import Detectors
import Primitives

// Tasks about instances and services: their texts, their causes, and the requests that fix them.
extension FactsBuilder {
  /// Converts the unresolved issues for the report.
  ///
  /// `problems` are the sources of `report.nodeProblems`, in the same order.
  func unresolvedIssues(_ issues: [UnresolvedIssue], _ problems: [NodeProblem]) -> [Facts
    .UnresolvedIssue]
  {
    // One time for all, because only issues with equal advice are joined into one task.
    let expiry = issues.compactMap(expiryOfOldConnection).max()
    return issues.map { unresolvedIssue($0, problems, connectionsExpireAt: expiry) }
  }

  /// When the provider of an instance that is held twice made its new connection; nil for other issues.
  private func reconnectTime(_ issue: UnresolvedIssue) -> Instant? {
    guard issue.reason == .heldTwice, issue.operation >= 0 else { return nil }
    let operation = clusterState.operations[issue.operation]
    return clusterState.reconnectTime(of: operation.client) ?? operation.span?.to
  }

  /// The time by which the nodes drop the connection that keeps an instance listed; nil if there is none or it is overdue.
  private func expiryOfOldConnection(_ issue: UnresolvedIssue) -> Instant? {
    guard let reconnect = reconnectTime(issue) else { return nil }
    // A node that starts while its peers still hold the connection loads it, and begins to count again.
    let loads = issue.nodes.compactMap { clusterState.state(of: $0).started.last?.at }
    let expiry = loads.reduce(reconnect, max) + Tolerance.deadConnection
    return expiry > clusterState.closing ? expiry : nil
  }

  private func unresolvedIssue(
    _ one: UnresolvedIssue, _ problems: [NodeProblem], connectionsExpireAt expiry: Instant?
  ) -> Facts.UnresolvedIssue {
    var made = Facts.UnresolvedIssue(
      kind: one.kind, reason: one.reason, isCertain: one.isCertain, verdict: one.identified,
      subject: subject(one.subject), nodes: nodes(one.nodes), since: one.since.milliseconds,
      evidence: evidence.ids(one.evidence))
    let texts = texts(of: one, made)
    made.text = texts.text.worded(isStandalone: isStandalone)
    made.advice = texts.advice.map { AdviceFormatter.safe($0).worded(isStandalone: isStandalone) }
    if let expiry, expiryOfOldConnection(one) != nil {
      let end = WordingTask.connectionExpires(time: clock.second(expiry.milliseconds))
      made.advice = made.advice.map { [$0, end.message].paragraph }
    }
    if one.operation >= 0 {
      let operation = clusterState.operations[one.operation]
      made.operation = id(of: operation, subject(Finding.Subject(operation)))
      let blocked = clusterState.servers.filter { isBlocked($0, problems) }
      let lagging = one.reason == .neverArrived ? one.nodes : []
      // A repeated request cannot reach a blocked node either.
      let waiting = lagging.filter(blocked.contains)
      let target =
        waiting.isEmpty
        ? target(for: one.subject, preferring: one.nodes, avoiding: blocked + lagging) : nil
      if let target {
        if one.reason == .failed, one.status >= 500, blocked.contains(one.operated) {
          made.advice = [
            AdviceFormatter.safe(WordingTask.retryElsewhere(through: node(target) ?? "–"))
          ]
        }
        if one.asked == .offline || one.asked == .delete, one.reason != .twin,
          one.reason != .unnamed, !one.isGuess
        {
          made.command = command(for: one.subject, through: target, advice: &made.advice)
        }
      } else if !blocked.isEmpty {
        let toFix = waiting.isEmpty ? blocked : waiting
        let cause = LogAssessment.obstacle(on: toFix, among: problems)
        made.cause = cause.map { facts.nodeProblems[$0].id }
        let names = NameList(nodes(toFix))
        if waiting.isEmpty {
          let first = AdviceFormatter.safe(WordingTask.fixFirst(blocked: names))
          made.advice = made.advice.map { [first, $0].paragraph }
        } else {
          let advice: WordingTask =
            switch cause.map({ problems[$0].kind }) {
            case nil: .awaitRaft(blocked: names)
            case .outsideRaft, .addressChanged, .misconfigured: .awaitRepair(blocked: names)
            default: .awaitNode(blocked: names)
            }
          made.advice = [AdviceFormatter.safe(advice)]
        }
      }
    }
    if lostOfflineStates.contains(one.operation), case let version = version(of: one.operated),
      let bug = NacosBug.behind(Rule.offlineRecordExpired.rawValue, on: version)
    {
      made.advice = made.advice.continued(by: [bug.sentence(on: version)]) + bug.caveats
    }
    if one.reason == .takenOffline, let instance = offlineInstance(of: one.subject.service),
      let target = target(
        for: instance, preferring: one.nodes,
        avoiding: clusterState.servers.filter { isBlocked($0, problems) })
    {
      let step = WordingTask.onlineOne(instance: subject(instance).address ?? "?")
      var advice = made.advice.map { [$0, AdviceFormatter.safe(step)].paragraph }
      made.command = command(for: instance, through: target, putsOnline: true, advice: &advice)
      if made.command != nil { made.advice = advice }
    }
    return made
  }

  /// An instance of the service that was taken offline and has not left or been put online since.
  ///
  /// Nacos 2.x accepts an offline for an unregistered address, so the one most recently in use is preferred.
  private func offlineInstance(of service: ServiceID) -> Finding.Subject? {
    var changed: Set<Facts.Subject> = []
    var offline: [Finding.Subject] = []
    let accepted = clusterState.operations.of(service).filter { $0.status < 400 }
    for operation in accepted.sorted(on: { $0.span?.from ?? .distantPast }, by: <).reversed() {
      let instance = subject(Finding.Subject(operation))
      if [.online, .register].contains(operation.kind),
        let used = offline.first(where: { $0.instance == operation.instance })
      {
        return used
      }
      if operation.kind == .offline {
        if instance.port != nil, !changed.contains(where: instance.isSame) {
          offline.append(Finding.Subject(operation))
        }
      } else if operation.kind.hides || operation.kind == .online {
        changed.insert(instance.instanceOnly)
      }
    }
    return offline.first
  }

  private func texts(of one: UnresolvedIssue, _ made: Facts.UnresolvedIssue) -> ProblemTexts {
    let isEverywhere = one.nodes.count == clusterState.nodeCount && clusterState.nodeCount > 1
    let kind = one.operation < 0 ? nil : clusterState.operations[one.operation].kind
    let failed =
      reconnectTime(one).map { facts.nodeProblems.nodesDown(around: $0.milliseconds) } ?? []
    return WordingIssue.of(one, hasHost: made.subject.ip != nil || one.asked != .offline).texts(
      candidates: one.candidates.map { describe(subject($0)) }.joined(separator: Bilingual(", ")),
      failed: failed.count == 1 ? failed[0].message : WordingTask.someNode.message,
      from: namespace(one.subject.service), hidden: Int(one.hidden),
      node: node(one.operated) ?? "–",
      nodes: isEverywhere ? Counted(WordingTask.allNodes, one.nodes.count) : NameList(made.nodes),
      removal: WordingRemoval(kind), service: made.subject.service ?? "?", status: Int(one.status),
      subject: describe(made.subject), to: namespace(one.twin), who: name(one.remote) ?? "–")
  }

  private func namespace(_ service: ServiceID) -> String {
    let name = service.isNone ? "" : clusterState.names.namespace(service)
    return name.isEmpty ? "public" : name
  }

  /// True if, when the logs end, a node can neither make changes nor receive them.
  private func isBlocked(_ node: NodeID, _ problems: [NodeProblem]) -> Bool {
    let end = clusterState.closing
    return problems.contains { !$0.isOver && $0.blocksChanges && $0.nodes.contains(node) }
      || clusterState.history(of: node).raftOutage(in: .instanceMetadata, at: end, asOf: end)
        != nil
  }

  /// A node that can execute a request for the instance.
  private func target(
    for subject: Finding.Subject, preferring nodes: [NodeID], avoiding blocked: [NodeID]
  ) -> NodeID? {
    let usable = (nodes + clusterState.servers).filter { node in
      guard !blocked.contains(node), clusterState.departure(of: node) == nil else { return false }
      // Up to 2.x the node forwards the request to the one that is responsible for the instance.
      guard api(of: node) != .v3,
        let owner = clusterState.owner(of: subject.instance, seenBy: node)
      else { return true }
      return !blocked.contains(owner)
    }
    return usable.first { addresses(of: $0).urlHost != nil }
      ?? usable.first
  }

  /// Adds the request to an ongoing finding whose advice is to take its instance offline or put it online.
  func addCommand(to made: inout Facts.Finding, for finding: Finding, _ problems: [NodeProblem]) {
    let rules: [Rule] = [.offlineRecordExpired, .offlineInherited]
    guard rules.contains(finding.rule), made.isOngoing, made.severity >= .warning,
      made.verdict >= .likely
    else { return }
    let blocked = clusterState.servers.filter { isBlocked($0, problems) }
    guard let target = target(for: finding.subject, preferring: finding.affected, avoiding: blocked)
    else { return }
    made.command = command(
      for: finding.subject, through: target, putsOnline: finding.rule == .offlineInherited,
      advice: &made.advice)
  }

  /// The command that changes the instance through a node; its limits are appended to the first `advice`.
  private func command(
    for instance: Finding.Subject, through target: NodeID, putsOnline: Bool = false,
    advice: inout [Message]
  ) -> InputText? {
    let settings = clusterState.requestSettings
    let weight = settings.weight(of: instance.instance)
    var named = subject(instance)
    if !instance.instance.isNone {
      named.ip = InputText(
        clusterState.names.loggedHost(clusterState.names.address(instance.instance)))
    }
    let request = OfflineRequest(
      subject: named, addresses: addresses(of: target), api: api(of: target),
      contextPath: InputText(settings.contextPath), needsLogin: settings.needsLogin,
      weight: weight?.value.text, isWeightInDoubt: weight?.isCertain == false,
      putsOnline: putsOnline)
    guard let command = request.command, let first = advice.first else { return request.command }
    if request.mayChangeWeight {
      advice[0] = [first, WordingTask.weightUnknown(weight: request.sentWeight).message].paragraph
    } else if version(of: target)?.has(.patchForwarded) == false, !clusterState.isStandalone {
      advice[0] = [first, WordingTask.tryEachNode.message].paragraph
    }
    return command
  }

  private func addresses(of id: NodeID) -> [InputText] {
    facts.nodes.first { $0.id == node(id) }?.addresses ?? []
  }
}
