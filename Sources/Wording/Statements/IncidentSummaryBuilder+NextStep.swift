import Primitives

extension IncidentSummaryBuilder {
  /// The task that comes before the step against a node problem's cause.
  var urgentTask: Diagnosis.Task? { incident.tasks.first { $0.isCertain || $0.isAboutOperation } }

  /// One sentence with the first task and, after a node problem, the step against its cause.
  func nextStep() -> RichText {
    let task = incident.tasks.first
    let steps: [RichText?]
    if let problem = incident.mainProblem {
      let own = step(for: problem)
      // Requests cannot fix anything while the problem lasts.
      steps = problem.isOver ? [(own == nil ? task : urgentTask).flatMap(step), own] : [own]
    } else if let host = incident.host.map(words.code) {
      steps = [say(incident.isOver ? .findOutHost(host: host) : .checkHost(host: host))]
    } else if incident.kind == .failedCalls {
      steps = [incident.mainFinding.flatMap(step)]
    } else if incident.kind == .operation {
      let open = incident.tasks.first(where: \.isAboutOperation)
      steps = [open.flatMap(step) ?? incident.mainFinding.flatMap(step) ?? task.flatMap(step)]
    } else {
      steps = [
        task.flatMap(step) ?? firstSentence(of: hasTotals ? incident.preventions.first : nil)
          ?? incident.mainFinding.flatMap(step)
      ]
    }
    var known = steps.compactMap(\.self)
    if known.isEmpty, let step = firstSentence(of: incident.preventions.first) {
      known = [step]
    } else if known.isEmpty, incident.nodeProblems.isEmpty {
      let faults = incident.findings.borrowed.filter {
        $0.isAboutInstance && $0.severity >= .warning
      }
      known = faults.lazy.compactMap(step).first.map { [$0] } ?? []
    }
    guard let first = known.first else { return RichText() }
    guard incident.tasks.isEmpty, incident.isOver else {
      return known.count == 1
        ? say(.next(step: first)) : say(.nextTwo(other: known[1], step: first))
    }
    // Calls that failed for a reason of their own would fail again after the node is fixed.
    if incident.mainProblem != nil, let main = incident.mainCalls,
      main.calls?.has(.nodeBehind) == false
    {
      known += step(for: main).map { [$0] } ?? []
    }
    let all = known.joined(separator: words.semicolon)
    return words(WordingVerdict.againstRepeat(step: all)) + words.stop
  }

  private func step(for task: Diagnosis.Task) -> RichText? {
    switch task.source {
    case .open(let issue): step(for: issue)
    case .nodeProblem(let problem): step(for: problem)
    case .finding(let finding): step(for: finding)
    }
  }

  private func step(for problem: Facts.NodeProblem) -> RichText? {
    if let error = incident.findings.borrowed.first(where: problem.isExplained) {
      return step(for: error)
    }
    if problem.isOver, let upgrade = incident.bug?.prevention { return firstSentence(of: upgrade) }
    if problem.isOver, problem.kind == .oldMode {
      return firstSentence(of: WordingAction.keepData.message)
    }
    if problem.isPortStillClosed { return say(.openPort) }
    if problem.isOver,
      incident.maintenance?.isRollingRestart == true
        || incident.maintenance != nil && !incident.preventions.isEmpty
    {
      return nil
    }
    if problem.isOver, let check = problem.checkOfClientPort { return firstSentence(of: check) }
    let alike = incident.nodeProblems.filter { $0.sharedTitle == problem.sharedTitle }
    let names = NodeProblemGroup.names(alike)
    let shared = problem.namesAll(names) ? nil : problem.texts(forNodes: names.count).advice.first
    return firstSentence(of: shared ?? problem.advice.first)
  }

  private func step(for issue: Facts.UnresolvedIssue) -> RichText? {
    let (what, nodes) = (name(issue.subject), NameList(issue.nodes))
    if issue.isLag {
      return say(
        incident.findings.borrowed.contains { $0.isRaftOutage }
          ? .checkRaftPort(nodes: nodes, what: what) : .keepRunning(nodes: nodes, what: what))
    }
    let kind = incident.operations.first { $0.id == issue.operation }?.kind
    switch (issue.reason, kind) {
    case (.registeredAgain, .delete), (.withoutEffect, .delete): return say(.offlineInstead)
    case (.failed, .offline) where !incident.nodeProblems.isEmpty:
      return say(.repeatOffline(what: what))
    case (.registeredAgain, .offline), (.undone, .offline), (.updated, _):
      return say(.offlineAgain(what: what))
    case (.lost, _), (.vanished, _), (.deregistered, _): return say(.startService(what: what))
    default: return firstSentence(of: issue.advice.first)
    }
  }

  private func step(for finding: Facts.Finding) -> RichText? {
    switch finding.knownRule {
    case .loggedError: remedy(for: finding)
    case .heartbeatAfterOffline, .deleteHadNoEffect: say(.offlineInstead)
    case .splitView, .syncMissing, .syncDelay, .undoneByPeer:
      say(.checkNodes(nodes: NameList(finding.nodes.affected)))
    case .operationFailed where finding.matches(.operationFailed, .main): say(.checkRequest)
    default:
      firstSentence(
        of: (finding.isMalfunction && !finding.isOngoing ? finding.bug?.prevention : nil)
          ?? finding.advice.first)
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
    return words.clauses(of: advice).prefix(2).joined(separator: words.semicolon)
  }
}

extension Diagnosis.Task {
  /// True if a known instance is not in the state that an operation asked for.
  fileprivate var isAboutOperation: Bool {
    if case .open(let issue) = source { issue.operation != nil && !issue.isUnnamed } else { false }
  }
}
