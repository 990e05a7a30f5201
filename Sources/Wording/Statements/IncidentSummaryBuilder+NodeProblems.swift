import Primitives

// Summaries of node problems during which no node missed an offline or removal.
extension IncidentSummaryBuilder {
  func nodeProblem(_ main: Facts.NodeProblem) -> Draft {
    let alike = incident.problemsLikeMain
    let named = incident.maintenance?.title == nil ? alike : incident.nodeProblems
    let first =
      restartTimes
      ?? dated(
        describeProblems, named.faultInterval, isOver: main.isOver)
    let failed = failedRequests
    let failures = failureIDs(of: failed)
    let harm = harm(besides: failures)
    let effects = [leftOnline?.statement].compactMap(\.self) + harm.statements
    let statesMissing = incident.wrongListings.contains { $0.kind == .missing && !$0.isOver }
    let open =
      effects.count < 2 && !statesMissing
      ? statementBuilder.missingInstances(.state, during: main).prefix(1) : []
    // After its effects, the problem is introduced as their cause.
    let isProved = main.verdictOfSentence() == .proved && leftOnline?.statement.role != .harm
    func opening(_ text: RichText) -> Statement {
      let asCause: WordingSummary = isProved ? .causeIs(what: text) : .probableCauseIs(what: text)
      return Statement(.cause, effects.contains { $0.role == .harm } ? say(asCause) : text)
    }
    var draft = Draft(
      title: title(ofProblem: main), statements: [], evidence: main.evidence,
      covers: named.map(\.id) + harm.covers)
    if let error = incident.findings.borrowed.first(where: main.isExplained) {
      let others = SimilarFindingsWording(wording).similarSuffix(error, in: incident.findings)
      draft.evidence = error.evidence + main.evidence
      // A misconfiguration's title is only a vaguer form of its finding.
      draft.statements =
        error.isLoggedError
        ? [opening(wording.because(first, clause(error.title) + others, error.verdict))]
          + statementBuilder.sentences(.cause, of: error).prefix(effects.isEmpty ? 1 : 0)
        : [
          opening(dated(draft.title + others, main.interval, isOver: false)),
          statementBuilder.statement(.cause, textOf: main),
        ]
    } else {
      let isHurt = !effects.isEmpty || incident.mainCalls != nil
      let isHarmless =
        incident.isOver && incident.subjects.isEmpty && !isHurt && incident.drops.lost.isEmpty
        && (main.pod == nil || !main.evidence.isEmpty)
      draft.statements = [opening(isHarmless ? say(.noHarm(what: first)) : first)]
      // The text of a cut only restates its title, and totals need the space.
      if alike.count == 1, !hasTotals,
        !isHurt || ![.cutOff, .link].contains(main.kind) || !main.candidates.isEmpty
      {
        draft.statements.append(statementBuilder.statement(.cause, textOf: main))
      }
      draft.statements.append(slowedLink)
    }
    if hasTotals,
      let other = incident.nodeProblems.first(where: { one in
        one.kind != main.kind && (main.kind != .majorityLost || one.kind != .down)
          && !named.contains { $0.id == one.id }
      })
    {
      draft.statements.append(
        Statement(
          .cause,
          say(.also(what: dated(clause(other.title), other.faultInterval, isOver: other.isOver)))))
    }
    draft.statements += effects + open
    if let id = leftOnline?.id { draft.covers.append(id) }
    draft.failedOperation = failed.first?.operation
    draft.covers += failed.compactMap(\.operation) + failures
    return draft
  }

  /// The title of the error that explains the main problem, or else of all problems like it.
  func title(ofProblem main: Facts.NodeProblem) -> RichText {
    incident.findings.borrowed.first(where: main.isExplained).map { wording.localized($0.title) }
      ?? describeProblems
  }

  private var describeProblems: RichText {
    incident.maintenance?.title.map(wording.localized) ?? describe(incident.problemsLikeMain)
  }

  /// From when deploys are safe after maintenance; empty while a node is away or something is left to do.
  var safeToDeploy: Statement {
    guard incident.isOver, facts.nodes.count > 1, let from = incident.maintenance?.safeFrom,
      let time = time(from)
    else { return Statement(.state, RichText()) }
    return Statement(.state, words(WordingMaintenance.safeFrom(time: time)))
  }

  /// The problem with its times, as the clause after "because".
  func cause(_ problem: Facts.NodeProblem) -> RichText {
    let title = incident.findings.borrowed.first(where: problem.isExplained)?.title ?? problem.title
    let cause = dated(clause(title), problem.faultInterval, isOver: problem.isOver)
    guard let main = incident.mainProblem, main.kind != problem.kind else { return cause }
    let other = dated(clause(main.title), main.faultInterval, isOver: main.isOver)
    return say(.andAlso(other: other, what: cause))
  }

  /// The sentence that distinguishes a slow link from a broken one; empty for other problems.
  var slowedLink: Statement {
    let links =
      incident.mainProblem?.kind == .link ? SyncDelay(wording).slowedLinks(in: incident) : []
    return Statement(
      .cause, links.first ?? RichText(), topic: .slowedLink(of: incident.mainProblem?.id))
  }

  /// A rolling restart with the downtime of each node; nil for other problems, and for too many to list.
  private var restartTimes: RichText? {
    let all = incident.nodeProblems
    guard incident.maintenance?.isRollingRestart == true, all.count < NodeProblemGroup.manyNodes
    else { return nil }
    return describeProblems + words.semicolon
      + all.map { dated(words(NameList($0.nodes)), $0.interval, isOver: $0.isOver) }.joined(
        separator: words.listComma)
  }

  /// One title for problems of the same kind.
  private func describe(_ alike: [Facts.NodeProblem]) -> RichText {
    let (first, names) = (alike[0], NodeProblemGroup.names(alike))
    let title = wording.localized(first.title)
    guard alike.count > 1 else { return title }
    guard names.count > 1, !first.sharedTitle.isEmpty else {
      return say(.repeated(count: alike.count, what: title))
    }
    let all = words(first.texts(forNodes: names.count).title)
    let times = alike.grouped(by: \.nodes).map(\.count).min() ?? 1
    let counted = times > 1 ? say(.repeated(count: times, what: all)) : all
    return counted + words.colon + words(NameList(names))
  }

  /// The worst consequence for instances that the analysis attributes to the problems.
  private func harm(besides stated: [String]) -> (statements: [Statement], covers: [String]) {
    let ids = Set(incident.nodeProblems.flatMap(\.findings)).subtracting(stated)
    let caused = incident.findings.borrowed.filter {
      ids.contains($0.id) && $0.severity >= .notice && $0.isAboutInstance && $0.calls == nil
        && !$0.matches(.offlineRecordExpired)
    }
    // A story has room for one open request, or else for the wrong listings.
    let isStated = leftOnline?.statement.role == .harm
    let listed = isStated ? incident.harm.of(.missing).ongoing : incident.harm
    let counted = Set(listed.emptiness.rows.map(\.subject) + incident.drops.emptyServices)
    let dropped = dropWording.ongoing(incident.drops)
    let (shown, emptied) = (
      caused.filter { $0.isEmptyService && counted.contains($0.subject.serviceOnly) },
      caused.filter {
        $0.isEmptyService && $0.severity >= .warning && !counted.contains($0.subject.serviceOnly)
      }
    )
    var clauses: [RichText] = []
    var covers = listed.rows.compactMap(\.finding).distinct + shown.map(\.id)
    if !emptied.isEmpty {
      let what = sayOfServices(emptied.map(\.subject), WordingSummary.emptied)
      clauses.append(
        dropWording.refillTime(of: emptied).map { say(.refilled(time: $0, what: what)) } ?? what)
    }
    if clauses.isEmpty, listed.isEmpty, dropped.isEmpty,
      let worst = caused.first(where: { firstOpenRequest == nil || !$0.matches(.wrongListing) })
    {
      let others = SimilarFindingsWording(wording).similarSuffix(worst, in: caused)
      // A notice may only coincide with the problem.
      guard worst.severity >= .warning else {
        return ([Statement(.state, say(.meanwhile(what: clause(worst.title) + others)))], [])
      }
      let alike = caused.filter { $0.isSameKind(as: worst) }
      let what = wording.asSentence(wording.localized(worst.title) + others)
      clauses = [[what, dropWording.recovery(from: alike)].joined(separator: words.gap)]
      covers = alike.map(\.id)
    }
    let texts =
      dropped + harmWording.totals(of: listed) + [clauses.joined(separator: words.semicolon)]
    return (texts.filter { !$0.isEmpty }.map { Statement(.harm, $0) }, covers)
  }

  private var firstOpenRequest: Facts.UnresolvedIssue? {
    // Totals count what a node missed, but do not say that a request must be repeated.
    incident.unresolvedIssues.first {
      $0.operation != nil && (!hasTotals || $0.reason == .failed && $0.isCertain)
    }
  }

  /// The failed requests that `leftOnline` states.
  var failedRequests: [Facts.UnresolvedIssue] {
    guard let first = firstOpenRequest, first.reason == .failed else { return [] }
    return incident.unresolvedIssues.filter {
      $0.reason == .failed && $0.isCertain == first.isCertain
    }
  }

  /// The ids of the findings that report the failure of these requests.
  private func failureIDs(of issues: [Facts.UnresolvedIssue]) -> [String] {
    let operations = Set(issues.compactMap(\.operation))
    return ids { one in
      guard one.matches(.operationFailed), let index = wording.index.operation(of: one) else {
        return false
      }
      return operations.contains(facts.operations[index].id)
    }
  }

  /// The first instance that should be offline and is not, or that has lost its offline state.
  private var leftOnline: (statement: Statement, id: String)? {

    if let issue = firstOpenRequest {
      let others = sameFor(failedRequests.map(\.subject), besides: issue.subject).text
      let text = [wording.localized(issue.text), others].joined(separator: words.gap)
      // A failed click need not have hurt anybody.
      return (Statement(issue.isUnnamed || hasTotals ? .state : .harm, text), issue.id)
    }
    if hasTotals { return nil }
    return incident.findings.borrowed.first { $0.matches(.offlineRecordExpired) }.map {
      (
        Statement(.harm, dated(wording.localized($0.title), $0.interval, isOver: !$0.isOngoing)),
        $0.id
      )
    }
  }
}
