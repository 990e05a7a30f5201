import Primitives

extension IncidentSummaryBuilder {
  /// The task that comes before the step against a node problem's cause.
  var urgentTask: Diagnosis.Task? { incident.tasks.first { $0.isCertain || $0.isAboutOperation } }

  /// The step of the plan, if it is for this incident.
  var stopgap: RichText? {
    let plan = PlanWording(wording)
    return plan.step(for: incident).map(plan.text)
  }

  /// The addresses of the nodes that an ongoing problem blames, unless their names say them.
  var addresses: RichText? {
    guard let problem = incident.mainProblem, !problem.isOver, facts.nodes.count > 1 else {
      return nil
    }
    let places = facts.members.filter { problem.nodes.contains($0.node) }.compactMap {
      member -> RichText? in
      guard let address = member.distinctAddress else { return nil }
      return words(WordingStopgap.address(address: words.code(address), node: member.node))
    }
    return places.isEmpty
      ? nil
      : wording.asSentence(
        wording.abbreviatedList(places, Wording.maxNames, separator: words.listComma))
  }

  /// The first task and, after a node problem, the step against its cause.
  func nextStep() -> RichText {
    var steps = mainSteps().compactMap(\.self)
    if steps.isEmpty, let step = fallbackStep() { steps = [step] }
    guard let first = steps.first else { return RichText() }
    // Calls that failed for a reason of their own would fail again after the node is fixed.
    let isDone = incident.tasks.isEmpty && incident.isOver
    if isDone, incident.mainProblem != nil, let main = incident.mainCalls,
      main.calls?.has(.nodeBehind) == false, let step = step(for: main)
    {
      steps.append(step)
    }
    // Once no node lists the instance that was asked about, the next step is about its callers.
    let isFollowUp = isDone || incident.isOver && wording.decision?.isUpToCallers == true
    let opening =
      isFollowUp
      ? words(WordingVerdict.followUp(step: first)) + words.stop : say(.next(step: first))
    return ([opening] + steps.dropFirst().map { say(.thenNext(step: $0)) })
      .joined(separator: words.gap)
  }

  /// At most two steps; nil stands for a part of the incident that has no advice.
  private func mainSteps() -> [RichText?] {
    let task = incident.tasks.first
    if let problem = incident.mainProblem {
      let own = step(for: problem)
      // Requests cannot fix anything while the problem lasts.
      guard problem.isOver else { return [own] }
      guard let own else { return [task.flatMap(step)] }
      return [urgentTask.flatMap(step), own]
    }
    if let host = incident.host.map(words.code) {
      return [say(incident.isOver ? .findOutHost(host: host) : .checkHost(host: host))]
    }
    lazy var ofFinding = incident.mainFinding.flatMap(step)
    switch incident.kind {
    case .failedCalls: return [ofFinding]
    case .operation:
      let open = incident.tasks.first(where: \.isAboutOperation)
      return [open.flatMap(step) ?? ofFinding ?? task.flatMap(step)]
    default:
      if let step = task.flatMap(step) { return [step] }
      if isWidespread, let step = firstSentence(of: incident.preventions.first) { return [step] }
      return [ofFinding]
    }
  }

  private func fallbackStep() -> RichText? {
    if let step = firstSentence(of: incident.preventions.first) { return step }
    guard incident.nodeProblems.isEmpty else { return nil }
    let faults = incident.findings.borrowed.filter { $0.isAboutInstance && $0.severity >= .warning }
    return faults.lazy.compactMap(step).first
  }

  private func step(for task: Diagnosis.Task) -> RichText? {
    switch task.source {
    case .open(let issue): step(for: issue)
    case .nodeProblem(let problem): step(for: problem)
    case .finding(let finding): naming(finding.subject, in: step(for: finding))
    }
  }

  private func step(for problem: Facts.NodeProblem) -> RichText? {
    if let error = incident.reason(for: problem) { return step(for: error) }
    if problem.isOver, let upgrade = incident.bug?.prevention { return firstSentence(of: upgrade) }

    if problem.isPortStillClosed { return say(.openPort) }
    if problem.isOver, let maintenance = incident.maintenance {
      guard !maintenance.isRollingRestart, incident.preventions.isEmpty else { return nil }
    }

    let alike = incident.nodeProblems.filter {
      $0.kind == problem.kind && $0.sharesTitle(with: problem)
    }
    if problem.isOver {
      return firstSentence(of: problem.advice(for: alike.flatMap(\.nodes).distinct))
    }
    let names = NodeProblemGroup.names(alike)
    if !problem.namesAll(names), let shared = problem.texts(forNodes: names.count).advice.first {
      return firstSentence(of: shared)
    }
    return firstSentence(of: problem.advice.first)
  }

  func step(for issue: Facts.UnresolvedIssue) -> RichText? {
    let what = name(issue.subject)
    if issue.isLag, !issue.canBeStopped {
      let step = hasRaftOutage ? WordingSummary.checkRaftPort : WordingSummary.keepRunning
      return say(step(NameList(issue.nodes), what))
    }
    let kind = incident.operations.first { $0.id == issue.operation }?.kind
    switch (issue.reason, kind) {
    case _ where issue.canBeStopped: return say(.stopNow(what: what))
    case (.registeredAgain, .delete), (.withoutEffect, .delete):
      return naming(issue.subject, in: say(.offlineInstead))
    case (.failed, .offline) where !incident.nodeProblems.isEmpty:
      return say(.repeatOffline(what: what))
    case (.registeredAgain, .offline), (.undone, .offline), (.updated, _):
      return say(.offlineAgain(what: what))
    case (.lost, _), (.vanished, _), (.deregistered, _): return say(.startService(what: what))
    default: return naming(issue.subject, in: firstSentence(of: issue.advice.first))
    }
  }

  /// After totals or the title of a node problem, "it" and "the instance" would refer to nothing.
  private func naming(_ subject: Facts.Subject, in step: RichText?) -> RichText? {
    guard isWidespread || incident.mainProblem != nil, subject.isNamed else { return step }
    return step.map { say(.stepFor(step: $0, what: name(subject))) }
  }

  private func step(for finding: Facts.Finding) -> RichText? {
    switch finding.knownRule {
    case .loggedError: remedy(for: finding)
    case .heartbeatAfterOffline, .deleteHadNoEffect: say(.offlineInstead)
    case .splitView, .syncMissing, .syncDelay, .undoneByPeer:
      say(.checkNodes(nodes: NameList(finding.nodes.affected)))
    case .operationFailed where finding.matches(.operationFailed, .main): say(.checkRequest)
    case _ where finding.needsNoRepair && incident.tasks.isEmpty:
      firstSentence(of: FollowUpSteps(incident, wording).prevention.first)
    default: firstSentence(of: finding.advice.first)
    }
  }

  /// The first sentence of the advice as a clause; the actions have all of it.
  private func firstSentence(of advice: Message?) -> RichText? {
    advice.flatMap { words.clauses(of: $0).first }
  }

  /// The advice for an error in two sentences, since the first is often only a condition or a check.
  private func remedy(for error: Facts.Finding) -> RichText? {
    guard let advice = error.advice.first else { return nil }
    if error.mayBeOver { return say(.checkIfOver) }
    let rest = Sentences.split(words.text(advice)).dropFirst().prefix(1)
    return (words.clauses(of: advice).prefix(1) + rest.map { RichText(Sentences.withoutStop($0)) })
      .joined(separator: words.stop + words.gap)
  }
}

extension Diagnosis.Task {
  /// True if a known instance is not in the state that an operation asked for.
  fileprivate var isAboutOperation: Bool {
    if case .open(let issue) = source { issue.operation != nil && !issue.isUnnamed } else { false }
  }
}
