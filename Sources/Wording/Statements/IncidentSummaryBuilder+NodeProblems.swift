import Primitives

// Summaries of node problems during which no node missed an offline or removal.
extension IncidentSummaryBuilder {
  func nodeProblem(_ main: Facts.NodeProblem) -> Draft {
    let isMaintenance = incident.maintenance?.title != nil
    let named = isMaintenance ? incident.nodeProblems : incident.problemsLikeMain
    var title = words.clause(commonTitle)
    // One period for all would say that they had the problem at the same time.
    if !isMaintenance, named.areInTurn, NodeProblemGroup.names(named).count > 1 {
      title = say(.inTurn(what: title))
    }
    let what = wording.dated(title, named.faultInterval, isOver: main.isOver)
    let failed = failedRequests
    let failures = failureIDs(of: failed)
    let request = leftOnline
    let isRequestHarm = request?.statement.role == .harm
    let harm = harm(besides: failures, isRequestHarm: isRequestHarm)
    let effects = [request?.statement].compactMap(\.self) + harm.statements

    let certainty = main.verdictOfSentence(atMost: isRequestHarm ? .likely : .proved)
    var draft = cause(main, as: what, certainty, hasEffects: !effects.isEmpty)
    // A lost majority already says that nodes were down, and a problem that goes on is a task.
    let other = incident.nodeProblems.first { other in
      if main.kind == .majorityLost, other.kind == .down { return false }
      return other.kind != main.kind && !named.contains { $0.id == other.id }
    }
    if isWidespread, let other, other.isOver { draft.add(.detail, also(other)) }
    // While it lasts, the task says what it breaks.
    if isWidespread, incident.isOver, let broken = incident.malfunction {
      draft.add(.detail, wording.localized(broken.title), topic: .item(broken.id))
    }
    draft.statements += effects
    let statesMissing = incident.wrongListings.contains { $0.kind == .missing && !$0.isOver }
    if effects.count < 2, !statesMissing {
      draft.statements += statementBuilder.missingInstances(.state, during: main).prefix(1)
    }
    draft.described = failed.prefix(1).compactMap(\.operation)
    if named.count == 1 { draft.described.append(incident.reason(for: main)?.id ?? main.id) }
    draft.covers = named.map(\.id) + harm.covers + [request?.id].compactMap(\.self)
    draft.covers += failed.compactMap(\.operation) + failures
    return draft
  }

  /// The statements on the problem itself, of which the first says what happened and when.
  private func cause(
    _ main: Facts.NodeProblem, as what: RichText, _ certainty: Certainty, hasEffects: Bool
  ) -> Draft {
    var draft = Draft(title: title(ofProblem: main))
    lazy var text = statementBuilder.statement(.detail, textOf: main)
    if let error = incident.reason(for: main) {
      let others = similarWording.similarSuffix(error, in: incident.findings)
      if error.isLoggedError {
        draft.add(.cause, cause(error) { $0 + others })
        draft.add(
          .harm, wording.dated(wording.localized(commonTitle), main.interval, isOver: false))
        if !hasEffects {
          draft.statements += statementBuilder.sentences(.detail, of: error).prefix(1)
        }
      } else {
        // A misconfiguration's title is only a vaguer form of its finding.
        draft.add(.cause, cause(error) { wording.dated($0 + others, main.interval, isOver: false) })
        draft.statements.append(text)
      }
      return draft
    }
    // The title of an unidentified problem says that the cause is not known.
    draft.add(.cause, main.kind == .unidentified ? what : cause(what, certainty))
    let isHurt = hasEffects || incident.mainCalls != nil || incident.drops.count > 0
    if !isHurt, leftNoTrace(main) { draft.add(.harm, say(.noHarm)) }
    guard !isWidespread else { return draft }
    draft.add(.detail, restartTimes)
    // The text of a cut only restates its title.
    let isPlainCut = [.cutOff, .link].contains(main.kind) && main.candidates.isEmpty
    if incident.problemsLikeMain.count == 1, !(isHurt && isPlainCut) {
      draft.statements.append(text)
    }
    addSlowedLink(to: &draft)
    return draft
  }

  /// Whether it is over and touched no instance; the status of a pod alone cannot show that.
  private func leftNoTrace(_ main: Facts.NodeProblem) -> Bool {
    if main.pod != nil, main.evidence.isEmpty { return false }
    return incident.isOver && incident.subjects.isEmpty && incident.drops.lost.isEmpty
  }

  /// The title of the error that explains the main problem, or else of all problems like it.
  func title(ofProblem main: Facts.NodeProblem) -> RichText {
    wording.localized(incident.reason(for: main)?.title ?? commonTitle)
  }

  /// One title for the maintenance, or for the problems like the main one.
  private var commonTitle: Message {
    if let title = incident.maintenance?.title { return title }
    let alike = incident.problemsLikeMain
    let names = NodeProblemGroup.names(alike)
    guard alike.count > 1 else { return alike[0].title }
    guard names.count > 1, !alike[0].sharedTitle.isEmpty else {
      return WordingSummary.repeated(count: alike.count, what: alike[0].title).message
    }
    var shared = alike[0].texts(forNodes: names.count).title
    if let times = alike.grouped(by: \.nodes).map(\.count).min(), times > 1 {
      shared = WordingSummary.repeated(count: times, what: shared).message
    }
    return [shared, NameList(names).message].joined(separator: Bilingual(": ", "："))
  }

  /// From when deploys are safe after maintenance; nil while a node is away or something is left to do.
  var safeToDeploy: RichText? {
    guard incident.isOver, facts.nodes.count > 1 else { return nil }
    return time(incident.maintenance?.safeFrom).map { words(WordingMaintenance.safeFrom(time: $0)) }
  }

  /// A sentence on a further problem of the incident.
  func also(_ problem: Facts.NodeProblem) -> RichText { say(.also(what: clause(on: problem))) }

  /// The problem, or the error that explains it, with its times.
  func clause(on problem: Facts.NodeProblem) -> RichText {
    let title = incident.reason(for: problem)?.title ?? problem.title
    return wording.dated(words.clause(title), problem.faultInterval, isOver: problem.isOver)
  }

  /// Adds the sentence that distinguishes a slow link from a broken one.
  func addSlowedLink(to draft: inout Draft) {
    guard let main = incident.mainProblem, main.kind == .link else { return }
    let link = SyncDelay(wording).slowedLinks(in: incident).first
    draft.add(.detail, link, topic: .slowedLink(of: main.id))
  }

  /// The downtime of each node in a rolling restart; nil for other problems, and for too many to list.
  private var restartTimes: RichText? {
    let all = incident.nodeProblems
    guard incident.maintenance?.isRollingRestart == true, all.count < NodeProblemGroup.manyNodes
    else { return nil }
    let times = all.map { wording.dated(words(NameList($0.nodes)), $0.interval, isOver: $0.isOver) }
    return say(.downtimes(times: times.joined(separator: words.listComma)))
  }

  /// The worst consequence for instances that the analysis attributes to the problems.
  private func harm(besides stated: [String], isRequestHarm: Bool) -> (
    statements: [Statement], covers: [String]
  ) {
    let ids = Set(incident.nodeProblems.flatMap(\.findings)).subtracting(stated)
    let caused = incident.findings.borrowed.filter { ids.contains($0.id) && $0.hurtsInstances }
    // A story has room for one open request, or else for the wrong listings.
    let listed = isRequestHarm ? incident.harm.of(.missing).ongoing : incident.harm
    let counted = Set(listed.emptiness.rows.map(\.subject) + incident.drops.emptyServices)
    var statements = harmWording.statements(on: listed, in: incident)
    let empty = caused.filter(\.isEmptyService)
    let isCounted = { (finding: Facts.Finding) in counted.contains(finding.subject.serviceOnly) }
    let emptied = empty.filter { $0.severity >= .warning && !isCounted($0) }
    var covers = listed.rows.compactMap(\.finding).distinct + empty.filter(isCounted).map(\.id)
    if !emptied.isEmpty {
      let what = sayOfServices(emptied.map(\.subject), WordingSummary.emptied)
      let time = dropWording.refillTime(of: emptied)
      statements.append(
        Statement(on: .empty, time.map { say(.refilled(time: $0, what: what)) } ?? what))
    } else if listed.isEmpty, incident.drops.ongoing.isEmpty,
      let worst = caused.first(where: { firstOpenRequest == nil || !$0.matches(.wrongListing) })
    {
      let others = similarWording.similarSuffix(worst, in: caused)
      // A notice may only coincide with the problem.
      guard worst.severity >= .warning else {
        return ([Statement(.state, say(.meanwhile(what: words.clause(worst.title) + others)))], [])
      }
      let alike = caused.filter { $0.isSameKind(as: worst) }
      let what = wording.asSentence(wording.localized(worst.title) + others)
      statements += [what, dropWording.recovery(from: alike)].map { Statement(.harm, $0) }
      covers = alike.map(\.id)
    }
    return (statements, covers)
  }

  private var firstOpenRequest: Facts.UnresolvedIssue? {
    // The story of one instance has no room for a click that may have been about another.
    let requests = incident.unresolvedIssues.filter {
      $0.operation != nil && (!$0.isUnnamed || wording.decision == nil)
    }
    // The lines on the harm count these instances, and the tasks name them.
    return isWidespread ? nil : requests.first
  }

  /// The failed requests that `leftOnline` states.
  private var failedRequests: [Facts.UnresolvedIssue] {
    guard let first = firstOpenRequest, first.reason == .failed else { return [] }
    let failed = incident.unresolvedIssues.filter { $0.reason == .failed }
    return failed.filter { $0.isCertain == first.isCertain }
  }

  /// The ids of the findings that report the failure of these requests.
  private func failureIDs(of issues: [Facts.UnresolvedIssue]) -> [String] {
    let operations = Set(issues.compactMap(\.operation))
    return ids { finding in
      guard finding.matches(.operationFailed), let index = wording.index.operation(of: finding)
      else { return false }
      return operations.contains(facts.operations[index].id)
    }
  }

  /// The first instance that should be offline and is not, or that has lost its offline state.
  private var leftOnline: (statement: Statement, id: String)? {
    if let issue = firstOpenRequest {
      var text = wording.localized(issue.text)
      let others = sameFor(failedRequests.map(\.subject), besides: issue.subject)
      if let others { text = [text, others].joined(separator: words.gap) }
      // A failed click need not have hurt anybody.
      return (Statement(issue.isUnnamed ? .state : .harm, text), issue.id)
    }
    let lost = incident.findings.borrowed.first { $0.matches(.offlineRecordExpired) }
    guard let lost, !isWidespread else { return nil }
    let text = wording.dated(wording.localized(lost.title), lost.interval, isOver: !lost.isOngoing)
    return (Statement(.harm, text), lost.id)
  }
}

extension Facts.UnresolvedIssue {
  /// True if a request failed, and the instance is certainly not as it was meant to be.
  var isCertainFailure: Bool { reason == .failed && isCertain }
}

extension Facts.Finding {
  /// True for harm to instances; failed calls and a lost offline state have sentences of their own.
  fileprivate var hurtsInstances: Bool {
    severity >= .notice && isAboutInstance && !isAboutCalls && !matches(.offlineRecordExpired)
  }
}
