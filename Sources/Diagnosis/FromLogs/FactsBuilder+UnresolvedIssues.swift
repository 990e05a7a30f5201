import Cluster
import Detectors
import Events
import Primitives

// Tasks about instances and services: their remedies, their causes, and the requests that fix them.
extension FactsBuilder {
  /// Converts the unresolved issues for the report.
  ///
  /// `problems` are the sources of `facts.nodeProblems`, in the same order.
  func unresolvedIssues(_ issues: [UnresolvedIssue], _ problems: [NodeProblem])
    -> [Facts.UnresolvedIssue]
  {
    // One time for all, because only issues with equal advice are joined into one task.
    let expiry = issues.compactMap(expiryOfOldConnection).max()
    return issues.map { unresolvedIssue($0, problems, connectionsExpireAt: expiry) }
  }

  /// When the provider of an instance that is held twice made its new connection; nil for other issues.
  private func reconnectTime(_ issue: UnresolvedIssue) -> Instant? {
    guard issue.reason == .heldTwice, let operation = operation(of: issue) else { return nil }
    return cluster.clients.reconnectTime(of: operation.client) ?? operation.span?.to
  }

  /// The time by which the nodes drop the connection that keeps an instance listed; nil if there is none or it is overdue.
  private func expiryOfOldConnection(_ issue: UnresolvedIssue) -> Instant? {
    guard let reconnect = reconnectTime(issue) else { return nil }
    // A node that starts while its peers still hold the connection loads it, and begins to count again.
    let loads = issue.nodes.compactMap { cluster.nodes[$0].started.last?.at }
    let expiry = loads.reduce(reconnect, max) + Tolerance.deadConnection
    return expiry > cluster.closing ? expiry : nil
  }

  private func unresolvedIssue(
    _ issue: UnresolvedIssue, _ problems: [NodeProblem], connectionsExpireAt expiry: Instant?
  ) -> Facts.UnresolvedIssue {
    let details = details(of: issue)
    var plan = plan(for: issue, details, problems)
    if let expiry, expiryOfOldConnection(issue) != nil, plan.remedy.step == details.situation.step {
      plan.remedy.connectionExpiry = NodeTime(milliseconds: expiry.milliseconds, clock: clock)
    }
    if lostOfflineStates.contains(issue.operation) {
      plan.remedy.bug = KnownBug(
        behind: Rule.offlineRecordExpired.rawValue, on: version(of: issue.operated))
    }
    plan.remedy.caveat = plan.request?.caveat
    return Facts.UnresolvedIssue(
      kind: issue.kind, reason: issue.reason, isCertain: issue.isCertain, verdict: issue.identified,
      subject: details.loggedSubject, nodes: nodes(issue.nodes), since: issue.since.milliseconds,
      operation: operation(of: issue).map(id(of:)),
      cause: plan.obstacle.map { facts.nodeProblems[$0].id },
      observation: .logs(details), repair: .own(plan.remedy),
      request: plan.request.map { .change($0) }, evidence: evidence.ids(issue.evidence))
  }

  private func operation(of issue: UnresolvedIssue) -> Operation? {
    issue.operation < 0 ? nil : cluster.operations[issue.operation]
  }

  private func details(of issue: UnresolvedIssue) -> Facts.UnresolvedIssue.Details {
    let named = subject(issue.subject)
    let failed = reconnectTime(issue).map { facts.nodeProblems.nodesDown(around: $0.milliseconds) }
    return Facts.UnresolvedIssue.Details(
      situation: .init(issue, hasHost: named.ip != nil), loggedSubject: named,
      node: node(issue.operated), sender: name(issue.remote), request: operation(of: issue)?.kind,
      status: Int(issue.status), candidates: issue.candidates.map(subject),
      hiddenCount: Int(issue.hidden), failedNode: failed?.count == 1 ? failed?.first : nil,
      namespace: namespace(issue.subject.service), newNamespace: namespace(issue.twin),
      nodeCount: facts.hasAllMembers ? cluster.nodeCount : nil, isStandalone: isStandalone)
  }

  /// A remedy, with the request that carries it out or the index of the node problem that prevents that.
  private struct Plan {
    var remedy: Remedy
    var request: OfflineRequest?
    var obstacle: Int?
  }

  private func plan(
    for issue: UnresolvedIssue, _ details: Facts.UnresolvedIssue.Details, _ problems: [NodeProblem]
  ) -> Plan {
    var plan = Plan(remedy: Remedy(step: details.situation.step))
    if plan.remedy.step == .askSender { plan.remedy.names = [details.sender].compactMap(\.self) }
    if plan.remedy.step == .alignNamespace { plan.remedy.names = [details.namespace] }
    let blocked = blockedNodes(problems)
    if issue.operation >= 0 { planRepetition(of: issue, blocked: blocked, problems, &plan) }
    if issue.reason == .takenOffline, let instance = offlineInstance(of: issue.subject.service),
      let target = target(for: instance, preferring: issue.nodes, avoiding: blocked)
    {
      plan.request = request(for: instance, through: target, putsOnline: true)
      if plan.request != nil { plan.remedy.instance = subject(instance).address }
    }
    return plan
  }

  /// Decides through which node to repeat a request, or which nodes to repair first.
  private func planRepetition(
    of issue: UnresolvedIssue, blocked: [NodeID], _ problems: [NodeProblem], _ plan: inout Plan
  ) {
    let lagging = issue.reason == .neverArrived ? issue.nodes : []
    // A repeated request cannot reach a blocked node either.
    let waiting = lagging.filter(blocked.contains)
    guard waiting.isEmpty else {
      plan.obstacle = problems.obstacle(on: waiting)
      let step: Remedy.Step =
        switch plan.obstacle.map({ problems[$0].kind }) {
        case nil: .awaitRaft
        case .outsideRaft, .addressChanged, .misconfigured: .awaitRepair
        default: .awaitNode
        }
      plan.remedy = Remedy(step: step, names: nodes(waiting))
      return
    }
    let avoided = blocked + lagging
    guard let target = target(for: issue.subject, preferring: issue.nodes, avoiding: avoided) else {
      plan.remedy.blockedNodes = nodes(blocked)
      plan.obstacle = problems.obstacle(on: blocked)
      return
    }
    if issue.reason == .failed, issue.status >= 500, blocked.contains(issue.operated) {
      plan.remedy = Remedy(step: .retryElsewhere, names: nodes([target]))
    }
    let isInstanceKnown = ![.twin, .unnamed].contains(issue.reason) && !issue.isGuess
    guard isInstanceKnown, [.offline, .delete].contains(issue.asked) else { return }
    plan.request = request(for: issue.subject, through: target)
  }

  /// An instance of the service that was taken offline and has not left or been put online since.
  ///
  /// Nacos 2.x accepts an offline for an unregistered address, so the one most recently in use is preferred.
  private func offlineInstance(of service: ServiceID) -> Finding.Subject? {
    var changed: Set<Facts.Subject> = []
    var offline: [Finding.Subject] = []
    let accepted = cluster.operations.of(service).filter(\.wasAccepted)
    for operation in accepted.sorted(on: \.start, by: <).reversed() {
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

  private func namespace(_ service: ServiceID) -> InputText {
    let name = service.isNone ? "" : cluster.names.namespace(service)
    return name.isEmpty ? "public" : InputText(name)
  }

  /// The nodes that can neither make changes nor receive them when the logs end.
  private func blockedNodes(_ problems: [NodeProblem]) -> [NodeID] {
    let end = cluster.closing
    return cluster.servers.filter { node in
      if problems.obstacle(on: [node]) != nil { return true }
      return cluster.history(of: node).raftOutage(in: .instanceMetadata, at: end, asOf: end) != nil
    }
  }

  /// A node that can execute a request for the instance.
  private func target(
    for subject: Finding.Subject, preferring nodes: [NodeID], avoiding blocked: [NodeID]
  ) -> NodeID? {
    let usable = (nodes + cluster.servers).filter { node in
      guard !blocked.contains(node), cluster.membership.departure(of: node) == nil else {
        return false
      }
      // Up to 2.x the node forwards the request to the one that is responsible for the instance.
      guard api(of: node) != .v3,
        let owner = cluster.requests.owner(of: subject.instance, seenBy: node)
      else { return true }
      return !blocked.contains(owner)
    }
    return usable.first { addresses(of: $0).urlHost != nil } ?? usable.first
  }

  /// Adds the request to an ongoing finding whose advice is to take its instance offline or put it online.
  func addRequest(to made: inout Facts.Finding, for finding: Finding, _ problems: [NodeProblem]) {
    let rules: [Rule] = [.offlineRecordExpired, .offlineInherited]
    guard rules.contains(finding.rule), made.isOngoing, made.severity >= .warning,
      made.verdict >= .likely
    else { return }
    let blocked = blockedNodes(problems)
    guard let target = target(for: finding.subject, preferring: finding.affected, avoiding: blocked)
    else { return }
    made.request = request(
      for: finding.subject, through: target, putsOnline: finding.rule == .offlineInherited)
  }

  /// The request that changes the instance through a node.
  private func request(
    for instance: Finding.Subject, through target: NodeID, putsOnline: Bool = false
  ) -> OfflineRequest? {
    var named = subject(instance)
    if !instance.instance.isNone {
      let names = cluster.names
      named.ip = InputText(names.loggedHost(names.address(instance.instance)))
    }
    guard var request = OfflineRequest(named, through: addresses(of: target), api: api(of: target))
    else { return nil }
    let settings = cluster.requestSettings
    let weight = settings.weight(of: instance.instance)
    request.contextPath = InputText(settings.contextPath)
    request.needsLogin = settings.needsLogin
    request.putsOnline = putsOnline
    if let weight { request.weight = InputText(weight.value.text) }
    // A request whose parameters were not logged may have changed the weight.
    if request.api != .v1KeepingWeight, weight?.isCertain != true {
      request.caveat = .setsWeight(request.weight)
    } else if version(of: target)?.has(.patchForwarded) == false, !cluster.isStandalone {
      request.caveat = .notForwarded
    }
    return request
  }

  private func addresses(of id: NodeID) -> [InputText] {
    facts.nodes.first { $0.id == node(id) }?.addresses ?? []
  }
}

extension [NodeProblem] {
  /// The index of the problem that must end before a request can take effect on these nodes.
  fileprivate func obstacle(on nodes: [NodeID]) -> Int? {
    lastIndex { !$0.isOver && $0.blocksChanges && $0.nodes.contains(where: nodes.contains) }
  }
}
