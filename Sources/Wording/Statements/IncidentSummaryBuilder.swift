import Primitives

/// Chooses the statements of an incident's summary.
struct IncidentSummaryBuilder {
  struct Draft {
    var title: RichText
    var statements: [Statement]
    var evidence: [String]
    /// Ids of what the statements describe.
    var covers: [String] = []
    /// The id of a failed operation that they describe in full.
    var failedOperation: String?
  }

  let incident: Incident
  let wording: Wording
  /// Whether the logs are still growing, so that their end is the present.
  var isLive = false
  var facts: Facts { wording.facts }
  var words: Localizer { wording.words }
  var harmWording: HarmWording { HarmWording(wording) }
  var dropWording: DropWording { DropWording(wording) }
  var statementBuilder: StatementBuilder { StatementBuilder(wording) }

  func draft() -> Draft { hasTotals ? totals() : story() }

  /// The summary by way of the main operation or finding.
  func story() -> Draft {
    if incident.drops.ongoing.isEmpty, let draft = laggedOperation() { return draft }
    let draft: Draft? =
      switch incident.kind {
      case .nodeProblem: incident.mainProblem.map(nodeProblem)
      case .hostLeft: incident.departure.map(hostLeft)
      case .operation: incident.operations.first.flatMap(failedOperation)
      case .failedCalls: incident.mainFinding.map(historyOfCalls)
      case .emptyService: emptyService()
      case .loggedError, .other: nil
      }
    return draft ?? incident.mainFinding.map(finding) ?? incident.unresolvedIssues.first.map(issue)
      ?? incident.findings.first.map(finding) ?? unknownOperation()
  }

  /// The cause followed by the harm: the number of instances that it hurt, or what happened to the only one.
  func title(_ draft: Draft) -> RichText {
    guard
      let cause = incident.mainProblem.map(title(ofProblem:))
        ?? incident.titleOfDifferences.map(wording.localized)
    else { return hasTotals ? words(incident.withHarm(draft.title)) : draft.title }
    return incident.hurtInstances.count > 1 || draft.title == cause
      ? words(incident.withHarm(cause)) : cause + words.semicolon + draft.title
  }

  /// The log messages and notices that are symptoms of the incident, and so need no mention of their own.
  var explainedFindings: [Facts.Finding] {
    guard ![.loggedError, .emptyService].contains(incident.kind) else { return [] }
    return incident.findings.borrowed.filter {
      $0.calls == nil && !$0.isStillEmpty
        && ($0.severity < .warning || $0.isLoggedError && !$0.isOngoing)
    }
  }

  // MARK: failed calls

  /// The number, time and cause of the incident's failed calls, which lead any summary; empty if there are none.
  func failedCalls() -> [Statement] {
    let all = incident.findings.borrowed.filter { $0.calls != nil }
    guard let main = incident.mainCalls?.calls else { return [] }
    var text = failedCallCount
    if incident.occurrences > 1 {
      text = say(.inOutages(count: incident.occurrences, what: text))
    }
    text = dated(
      text, Facts.Interval(around: all.map(\.interval)), isOver: !all.contains(where: \.isOngoing))
    if let (cause, clause) = mainCause(of: main) {
      let rest = all.compactMap(\.calls).filter { !$0.has(cause) }
      let other = rest.max { $0.count < $1.count }.flatMap(mainCause)?.clause
      let partly: WordingSummary =
        other.map { .twoCauses(cause: clause, other: $0, what: text) }
        ?? .partlyBecause(cause: clause, what: text)
      text = say(rest.isEmpty ? .because(cause: clause, what: text) : partly)
    }
    return [Statement(.harm, text)]
  }

  var failedCallCount: RichText {
    wording.localized(FailedCallsWording.title(of: incident.findings.compactMap(\.calls)))
  }

  private func historyOfCalls(_ main: Facts.Finding) -> Draft {
    let emptied = incident.emptyServices.first {
      main.calls?.has(.noInstance) == true && $0.subject.service == main.calls?.service
    }
    let loss = emptied.map {
      dated(sayOfServices([$0.subject], WordingSummary.emptied), $0.interval.from)
    }
    let others = SimilarFindingsWording(wording).otherInstances(
      in: incident.findings.compactMap(\.calls), than: main)
    return Draft(
      title: failedCallCount,
      statements: [Statement(.cause, loss ?? RichText())]
        + statementBuilder.sentences(.cause, of: main)
        + [Statement(.cause, others)], evidence: main.evidence,
      covers: ids { $0.kind == main.kind || $0.id == emptied?.id && !$0.isStillEmpty })
  }

  /// The cause that lasted longest; a stale cache counts only if there is no other.
  func mainCause(of calls: Facts.FailedCalls) -> (
    cause: Facts.FailedCalls.Cause, clause: RichText
  )? {
    let specific = calls.stages.filter { $0.cause != .balancerCache }
    let stage = (specific.isEmpty ? calls.stages : specific).max {
      $0.milliseconds < $1.milliseconds
    }
    guard let cause = stage?.cause else { return nil }
    return (cause, say(Self.wording(of: cause, for: calls.consumer)))
  }

  private static func wording(of cause: Facts.FailedCalls.Cause, for consumer: InputText)
    -> WordingSummary
  {
    switch cause {
    case .notNoticed: .callsNotNoticed
    case .nodeBehind: .callsNodeBehind(consumer: consumer)
    case .consumerDisconnected: .callsDisconnected(consumer: consumer)
    case .balancerCache: .callsCached
    case .stillRegistered: .callsRegistered(consumer: consumer)
    case .noInstance: .callsNoInstance
    }
  }

  // MARK: other kinds of incidents

  private func hostLeft(_ departure: HostDeparture) -> Draft {
    let services = departure.instances.grouped(by: \.subject.serviceOnly)
    let host = words.code(departure.host)
    let what = dated(say(.hostLeft(count: services.count, host: host)), departure.at)
    func shows(_ rule: Rule, _ variant: RuleVariant? = nil) -> Bool {
      incident.findings.borrowed.contains { $0.matches(rule, variant) }
    }
    let cause: WordingSummary =
      shows(.serviceEmpty, .disconnected) || shows(.serviceEmpty, .closed)
      ? .hostDisconnected(what: what)
      : shows(.instanceExpired) || shows(.serviceEmpty, .silent)
        ? .hostSilent(what: what) : .hostVanished(what: what)
    let returns = services.compactMap { $0.compactMap(\.returnedAt).min() }
    let back = returns.max().map {
      say(.hostBack(count: returns.count, time: duration($0 - departure.at)))
    }
    let empty =
      incident.unresolvedIssues.filter { $0.kind == .empty }.map(\.subject)
      + incident.findings.borrowed.filter { $0.isStillEmpty }.map(\.subject)
    let stillEmpty = empty.isEmpty ? RichText() : sayOfServices(empty, WordingSummary.stillEmpty)
    return Draft(
      title: say(.hostTitle(count: services.count, host: host)),
      statements: [
        Statement(.harm, say(cause)),
        Statement(.state, back ?? say(.hostNotBack)), Statement(.state, stillEmpty),
      ], evidence: departure.instances[0].evidence,
      covers: ids { $0.isEmptyService || $0.isHostLoss })
  }

  private func emptyService() -> Draft? {
    let issues = incident.unresolvedIssues.filter { $0.kind == .empty }
    guard let last = issues.last else { return nil }
    var draft = issue(last)
    draft.title = sayOfServices(issues.map(\.subject), WordingSummary.emptyTitle)
    draft.covers += ids(of: \.isEmptyService)
    if incident.findings.borrowed.contains(where: { $0.matches(.offlineInherited, .deploy) }) {
      draft.statements.append(Statement(.cause, say(.stayedOffline)))
    }
    return draft
  }

  private func issue(_ one: Facts.UnresolvedIssue) -> Draft {
    let others = incident.unresolvedIssues.filter { $0.reason == one.reason && !$0.isUnnamed }
    let title =
      one.isUnnamed
      ? say(.clickTitle)
      : say(
        one.isCertain
          ? .onlineTitle(what: name(one.subject)) : .maybeOnlineTitle(what: name(one.subject)))
    let text = time(one.since).map {
      say(
        one.isUnnamed
          ? .atTime(time: $0, what: clause(one.text)) : .sinceTime(time: $0, what: clause(one.text))
      )
    }
    return Draft(
      title: title,
      statements: [
        Statement(.harm, text ?? wording.localized(one.text)),
        sameFor(others.map(\.subject), besides: one.subject),
      ], evidence: one.evidence, covers: [one.id])
  }

  private func finding(_ main: Facts.Finding) -> Draft {
    let alike = incident.findings.borrowed.filter { $0.kind == main.kind }
    let title = wording.localized(main.title)
    let what = title + SimilarFindingsWording(wording).similarSuffix(main, in: alike)
    let interval = Facts.Interval(around: alike.map(\.interval))
    var first = dated(what, interval, isOver: !main.isOngoing)
    var text = statementBuilder.sentences(.cause, of: main)
    if main.isLoggedError {
      let writers = alike.flatMap(\.nodes.affected).distinct
      // An excerpt shows neither who wrote the error nor how often.
      if facts.input.isHistory, !writers.isEmpty {
        let count = alike.reduce(0) { $0 + ($1.measured[.count] ?? 1) }
        let nodes = wording.abbreviatedList(writers, Wording.maxNames)
        let who = say(count > 1 ? .loggedOften(count: count, nodes: nodes) : .logged(nodes: nodes))
        first = dated(who, interval, isOver: !main.isOngoing) + words.colon + what
      }
      // Without this note, the time range would read as one long outage.
      text =
        text.prefix(2)
        + [Statement(.state, SimilarFindingsWording(wording).pauses(in: alike))]
    } else if main.isStanding, !incident.hurtInstances.isEmpty {
      // The title of a limitation names no harm.
      first = harmWording.totals(of: incident.harm).joined(separator: words.gap)
    } else if let reason = incident.findings.borrowed.first(where: main.mayFollow) {
      first = wording.because(first, clause(reason.title), .ofInferredCause)
    }
    // The text of an empty service already says how long that lasted.
    if !main.isEmptyService { text.append(Statement(.state, dropWording.recovery(from: alike))) }
    let doubt = main.mayBeOver ? words(WordingAnswer.mayBeOver) : RichText()
    return Draft(
      title: title, statements: [Statement(.harm, first)] + text + [Statement(.state, doubt)],
      evidence: main.evidence, covers: alike.map(\.id))
  }

  private func unknownOperation() -> Draft {
    Draft(
      title: say(.lateTitle),
      statements: incident.operations.prefix(1).map {
        Statement(.harm, OperationWording(wording).describe($0))
      },
      evidence: incident.operations.first?.evidence ?? [])
  }

  // MARK: phrases

  /// The ids of the incident's findings that meet the condition.
  func ids(of isCovered: (Facts.Finding) -> Bool) -> [String] {
    incident.findings.borrowed.filter(isCovered).map(\.id)
  }

  func say(_ message: WordingSummary) -> RichText { words(message) }
  func clause(_ text: Message) -> RichText { wording.words.clause(text) }
  func name(_ subject: Facts.Subject) -> RichText { wording.subject(subject.short) }

  func duration(_ milliseconds: Int64) -> RichText {
    words(RoundedDuration(atLeastOneSecond: milliseconds))
  }

  /// The formatted time, or nil if the lines had none.
  func time(_ at: Int64?) -> RichText? {
    at.flatMap { wording.clock.isKnown($0) ? wording.clock.second($0) : nil }
  }

  func dated(_ what: RichText, _ at: Int64?) -> RichText {
    time(at).map { say(.at(time: $0, what: what)) } ?? what
  }

  func dated(_ what: RichText, _ interval: Facts.Interval, isOver: Bool = true) -> RichText {
    wording.dated(what, interval, isOver: isOver)
  }

  /// A sentence that names the other subjects to which the same happened; empty if there are none.
  func sameFor(_ all: [Facts.Subject], besides main: Facts.Subject) -> Statement {
    let others = all.map(\.instanceOnly).distinct.filter { $0 != main.instanceOnly }
    return Statement(
      .state, others.isEmpty ? RichText() : words(WordingAnswer.alsoTrue(names: names(others))))
  }

  func names(_ subjects: [Facts.Subject]) -> RichText {
    let shown = subjects.prefix(Wording.maxNames).map(name).joined(
      separator: words.listComma)
    let rest = subjects.count - Wording.maxNames
    return rest > 0 ? say(.andMore(count: rest, names: shown)) : shown
  }

  /// Words the number and the names of the subjects' services.
  func sayOfServices(_ subjects: [Facts.Subject], _ wording: (Int, RichText) -> WordingSummary)
    -> RichText
  {
    let services = subjects.map(\.serviceOnly).distinct.sorted(on: { $0.service ?? "" }, by: <)
    return say(wording(services.count, names(services)))
  }
}

extension Facts.Finding {
  /// Whether the other finding, which is in the same incident, can be the cause of this one.
  fileprivate func mayFollow(_ other: Facts.Finding) -> Bool {
    mayHaveReason && other.isReason || matches(.pushFailed) && other.lost != nil
  }
}
