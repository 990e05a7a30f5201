import Primitives

// Summaries of node problems during which no node missed an offline or removal.
extension IncidentSummaryBuilder {
  func nodeProblem(_ main: Facts.NodeProblem) -> Draft {
    let isMaintenance = incident.maintenance?.title != nil
    let named = isMaintenance ? incident.nodeProblems : incident.problemsLikeMain
    let what = restartTimes ?? wording.dated(commonTitle, named.faultInterval, isOver: main.isOver)
    let failed = failedRequests
    let failures = failureIDs(of: failed)
    let request = leftOnline
    let isRequestHarm = request?.statement.role == .harm
    let harm = harm(besides: failures, isRequestHarm: isRequestHarm)
    let effects = [request?.statement].compactMap(\.self) + harm.statements

    var draft = cause(main, as: what, hasEffects: !effects.isEmpty)
    // After its effects, the problem is introduced as their cause.
    if effects.contains(where: { $0.role == .harm }) {
      let text = draft.statements[0].text
      let isProved = main.verdictOfSentence() == .proved && !isRequestHarm
      draft.statements[0].text = say(isProved ? .causeIs(what: text) : .probableCauseIs(what: text))
    }
    // A lost majority already says that nodes were down.
    let other = incident.nodeProblems.first { other in
      if main.kind == .majorityLost, other.kind == .down { return false }
      return other.kind != main.kind && !named.contains { $0.id == other.id }
    }
    if hasTotals, let other { draft.add(.cause, say(.also(what: clause(other.title, of: other)))) }
    draft.statements += effects
    let statesMissing = incident.wrongListings.contains { $0.kind == .missing && !$0.isOver }
    if effects.count < 2, !statesMissing {
      draft.statements += statementBuilder.missingInstances(.state, during: main).prefix(1)
    }
    draft.failedOperation = failed.first?.operation
    draft.covers = named.map(\.id) + harm.covers + [request?.id].compactMap(\.self)
    draft.covers += failed.compactMap(\.operation) + failures
    return draft
  }

  /// The statements on the problem itself, of which the first says what happened and when.
  private func cause(_ main: Facts.NodeProblem, as what: RichText, hasEffects: Bool) -> Draft {
    var draft = Draft(title: title(ofProblem: main), evidence: main.evidence)
    lazy var text = statementBuilder.statement(.cause, textOf: main)
    if let error = incident.reason(for: main) {
      let others = similarWording.similarSuffix(error, in: incident.findings)
      draft.evidence = error.evidence + main.evidence
      if error.isLoggedError {
        draft.add(.cause, wording.because(what, words.clause(error.title) + others, error.verdict))
        if !hasEffects {
          draft.statements += statementBuilder.sentences(.cause, of: error).prefix(1)
        }
      } else {
        // A misconfiguration's title is only a vaguer form of its finding.
        draft.add(.cause, wording.dated(draft.title + others, main.interval, isOver: false))
        draft.statements.append(text)
      }
      return draft
    }
    let isHurt = hasEffects || incident.mainCalls != nil
    draft.add(.cause, !isHurt && leftNoTrace(main) ? say(.noHarm(what: what)) : what)
    // The text of a cut only restates its title, and totals need the space.
    let isPlainCut = [.cutOff, .link].contains(main.kind) && main.candidates.isEmpty
    if incident.problemsLikeMain.count == 1, !hasTotals, !(isHurt && isPlainCut) {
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
    incident.reason(for: main).map { wording.localized($0.title) } ?? commonTitle
  }

  /// One title for the maintenance, or for the problems like the main one.
  private var commonTitle: RichText {
    if let title = incident.maintenance?.title { return wording.localized(title) }
    let alike = incident.problemsLikeMain
    let names = NodeProblemGroup.names(alike)
    let title = wording.localized(alike[0].title)
    guard alike.count > 1 else { return title }
    guard names.count > 1, !alike[0].sharedTitle.isEmpty else {
      return say(.repeated(count: alike.count, what: title))
    }
    var shared = words(alike[0].texts(forNodes: names.count).title)
    if let times = alike.grouped(by: \.nodes).map(\.count).min(), times > 1 {
      shared = say(.repeated(count: times, what: shared))
    }
    return shared + words.colon + words(NameList(names))
  }

  /// From when deploys are safe after maintenance; nil while a node is away or something is left to do.
  var safeToDeploy: RichText? {
    guard incident.isOver, facts.nodes.count > 1 else { return nil }
    return time(incident.maintenance?.safeFrom).map { words(WordingMaintenance.safeFrom(time: $0)) }
  }

  /// The problem with its times, as the clause after "because".
  func becauseClause(_ problem: Facts.NodeProblem) -> RichText {
    let cause = clause(incident.reason(for: problem)?.title ?? problem.title, of: problem)
    guard let main = incident.mainProblem, main.kind != problem.kind else { return cause }
    return say(.andAlso(other: clause(main.title, of: main), what: cause))
  }

  private func clause(_ title: Message, of problem: Facts.NodeProblem) -> RichText {
    wording.dated(words.clause(title), problem.faultInterval, isOver: problem.isOver)
  }

  /// Adds the sentence that distinguishes a slow link from a broken one.
  func addSlowedLink(to draft: inout Draft) {
    guard let main = incident.mainProblem, main.kind == .link else { return }
    let link = SyncDelay(wording).slowedLinks(in: incident).first
    draft.add(.cause, link, topic: .slowedLink(of: main.id))
  }

  /// A rolling restart with the downtime of each node; nil for other problems, and for too many to list.
  private var restartTimes: RichText? {
    let all = incident.nodeProblems
    guard incident.maintenance?.isRollingRestart == true, all.count < NodeProblemGroup.manyNodes
    else { return nil }
    let times = all.map { wording.dated(words(NameList($0.nodes)), $0.interval, isOver: $0.isOver) }
    return commonTitle + words.semicolon + times.joined(separator: words.listComma)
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
    let dropped = dropWording.ongoing(incident.drops)
    var texts = dropped + harmWording.totals(of: listed)
    let empty = caused.filter(\.isEmptyService)
    let isCounted = { (finding: Facts.Finding) in counted.contains(finding.subject.serviceOnly) }
    let emptied = empty.filter { $0.severity >= .warning && !isCounted($0) }
    var covers = listed.rows.compactMap(\.finding).distinct + empty.filter(isCounted).map(\.id)
    if !emptied.isEmpty {
      let what = sayOfServices(emptied.map(\.subject), WordingSummary.emptied)
      let time = dropWording.refillTime(of: emptied)
      texts.append(time.map { say(.refilled(time: $0, what: what)) } ?? what)
    } else if listed.isEmpty, dropped.isEmpty,
      let worst = caused.first(where: { firstOpenRequest == nil || !$0.matches(.wrongListing) })
    {
      let others = similarWording.similarSuffix(worst, in: caused)
      // A notice may only coincide with the problem.
      guard worst.severity >= .warning else {
        return ([Statement(.state, say(.meanwhile(what: words.clause(worst.title) + others)))], [])
      }
      let alike = caused.filter { $0.isSameKind(as: worst) }
      let what = wording.asSentence(wording.localized(worst.title) + others)
      texts.append([what, dropWording.recovery(from: alike)].joined(separator: words.gap))
      covers = alike.map(\.id)
    }
    return (texts.filter { !$0.isEmpty }.map { Statement(.harm, $0) }, covers)
  }

  private var firstOpenRequest: Facts.UnresolvedIssue? {
    let requests = incident.unresolvedIssues.lazy.filter { $0.operation != nil }
    guard hasTotals else { return requests.first }
    // Totals count what a node missed, but do not say that a request must be repeated.
    return requests.first(where: \.isCertainFailure)
  }

  /// The failed requests that `leftOnline` states.
  var failedRequests: [Facts.UnresolvedIssue] {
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
      return (Statement(issue.isUnnamed || hasTotals ? .state : .harm, text), issue.id)
    }
    let lost = incident.findings.borrowed.first { $0.matches(.offlineRecordExpired) }
    guard let lost, !hasTotals else { return nil }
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
