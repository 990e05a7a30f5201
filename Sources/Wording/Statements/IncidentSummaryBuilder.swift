import Primitives

/// Chooses the statements of an incident's summary.
struct IncidentSummaryBuilder: WordingClient {
  struct Draft {
    var title: RichText
    var statements: [Statement] = []
    /// Ids of what the statements describe.
    var covers: [String] = []
    /// Ids of the node problem and the failed operation that they describe in full.
    var described: [String] = []

    /// Appends a statement, if there is something to say.
    mutating func add(_ role: Statement.Role, _ text: RichText?, topic: Statement.Topic? = nil) {
      if let text { statements.append(Statement(role, text, topic: topic)) }
    }
  }

  let incident: Incident
  let wording: Wording
  var harmWording: HarmWording { HarmWording(wording) }
  var dropWording: DropWording { DropWording(wording) }
  var similarWording: SimilarFindingsWording { SimilarFindingsWording(wording) }
  var statementBuilder: StatementBuilder { StatementBuilder(wording) }

  func draft() -> Draft { isWidespread ? summaryOfAllInstances() : summaryOfMainEvent() }

  /// The summary by way of the main operation or finding.
  func summaryOfMainEvent() -> Draft {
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
    let differences = incident.titleOfDifferences.map(wording.localized)
    guard let cause = incident.mainProblem.map(title(ofProblem:)) ?? differences else {
      return isWidespread ? words(incident.withHarm(draft.title)) : draft.title
    }
    let isCounted = incident.hurtInstances.count > 1 || draft.title == cause
    return isCounted ? words(incident.withHarm(cause)) : cause + words.semicolon + draft.title
  }

  /// The statements of the draft and those that any summary can have, in the order of their roles.
  func statements(_ draft: Draft) -> [Statement] {
    var draft = draft
    draft.statements = failedCalls() + dropWording.statements(on: incident) + draft.statements

    draft.add(.state, safeToDeploy)
    draft.add(.state, addresses)
    draft.add(.step, stopgap)
    draft.add(.step, nextStep())
    let order = incident.harmOrder
    func rank(_ statement: Statement) -> (Statement.Role, Int) {
      (statement.role, statement.harmKind.flatMap(order.firstIndex) ?? order.count)
    }
    return draft.statements.filter { !$0.text.isEmpty }.sorted(on: rank, by: <)
  }

  /// The opening sentence, with a word of doubt unless the cause is proved.
  func cause(_ clause: RichText, _ certainty: Certainty) -> RichText {
    switch certainty {
    case .proved: say(.causeIs(what: clause))
    case .likely: say(.probableCauseIs(what: clause))
    default: say(.possibleCauseIs(what: clause))
    }
  }

  /// The opening sentence for a finding that is the cause; the title of a guess already says that it is one.
  func cause(_ finding: Facts.Finding, completedBy complete: (RichText) -> RichText = { $0 })
    -> RichText
  {
    guard finding.verdict > .possible else { return complete(wording.localized(finding.title)) }
    return cause(complete(words.clause(finding.title)), finding.verdict)
  }

  /// The opening sentence if only the mechanism of the wrong listings is known, or not even that.
  var causeOfListings: RichText? {
    let texts = incident.harm.byMechanism.lazy.compactMap(MechanismWording(wording).explanation)
    if let clause = texts.first.flatMap({ words.clauses(of: $0).first }) {
      return cause(clause, .ofInferredCause)
    }
    return unknownCause
  }

  /// Nil if a filter may have removed the cause.
  var unknownCause: RichText? { facts.filters.isEmpty ? say(.noCause) : nil }

  /// The log messages and notices that are symptoms of the incident, and so need no mention of their own.
  var explainedFindings: [Facts.Finding] {
    guard ![.loggedError, .emptyService].contains(incident.kind) else { return [] }
    return incident.findings.borrowed.filter { finding in
      guard !finding.needsOwnMention else { return false }
      return finding.severity < .warning || finding.isLoggedError && !finding.isOngoing
    }
  }

  // MARK: failed calls

  /// The number and time of the incident's failed calls, and the causes that the opening sentence does not give.
  func failedCalls() -> [Statement] {
    guard let main = incident.mainCalls?.calls else { return [] }
    let all = incident.callFindings
    var text = failedCallCount
    if incident.occurrences > 1 { text = say(.inOutages(count: incident.occurrences, what: text)) }
    let period = all.wholeInterval
    var sentences = [wording.dated(text, period, isOver: !all.contains(where: \.isOngoing))]
    if let (cause, clause) = mainCause(of: main) {
      let rest = incident.failedCalls.filter { !$0.has(cause) }
      if incident.kind != .failedCalls {
        sentences.append(
          say(rest.isEmpty ? .allFailedBecause(cause: clause) : .someFailedBecause(cause: clause)))
      }
      if let other = rest.max(by: { $0.count < $1.count }).flatMap(mainCause) {
        let failed =
          sentences.count > 1
          ? WordingSummary.othersFailedBecause : WordingSummary.someFailedBecause
        sentences.append(say(failed(other.clause)))
      }
    }
    return sentences.map { Statement(on: .calls, $0) }
  }

  var failedCallCount: RichText {
    wording.localized(FailedCallsWording.title(of: incident.failedCalls))
  }

  private func historyOfCalls(_ main: Facts.Finding) -> Draft {
    let alike = ids { $0.kind == main.kind }
    var draft = Draft(title: failedCallCount, covers: alike)
    draft.add(.cause, main.calls.flatMap(mainCause).map { cause($0.clause, main.verdict) })
    if let calls = main.calls, calls.has(.noInstance),
      let emptied = incident.emptyServices.first(where: { $0.subject.service == calls.service })
    {
      let loss = sayOfServices([emptied.subject], WordingSummary.emptied)
      draft.statements.append(Statement(on: .empty, dated(loss, at: emptied.interval.from)))
      if !emptied.isStillEmpty { draft.covers.append(emptied.id) }
    }
    draft.statements += statementBuilder.sentences(.detail, of: main)
    draft.add(.detail, similarWording.otherInstances(in: incident.failedCalls, than: main))
    return draft
  }

  /// The cause that lasted longest; a stale cache counts only if there is no other.
  func mainCause(of calls: Facts.FailedCalls) -> (cause: Facts.FailedCalls.Cause, clause: RichText)?
  {
    let causes = calls.stages.sorted(on: \.milliseconds, by: >).map(\.cause)
    let cause = causes.first { $0 != .balancerCache } ?? causes.first
    guard let cause else { return nil }
    let clause: WordingSummary =
      switch cause {
      case .notNoticed: .callsNotNoticed
      case .nodeBehind: .callsNodeBehind(consumer: calls.consumer)
      case .consumerDisconnected: .callsDisconnected(consumer: calls.consumer)
      case .balancerCache: .callsCached
      case .stillRegistered: .callsRegistered(consumer: calls.consumer)
      case .noInstance: .callsNoInstance(service: wording.targets(of: [calls]))
      }
    return (cause, say(clause))
  }

  // MARK: other kinds of incidents

  private func hostLeft(_ departure: HostDeparture) -> Draft {
    let services = departure.instances.grouped(by: \.subject.serviceOnly)
    let host = words.code(departure.host)
    var draft = Draft(
      title: say(.hostTitle(count: services.count, host: host)),
      covers: ids { $0.isEmptyService || $0.isHostLoss })
    let what = dated(say(.hostLeft(count: services.count, host: host)), at: departure.at)
    draft.add(.cause, causeOfDeparture(of: host))
    draft.add(.harm, what)
    let returns = services.compactMap { $0.compactMap(\.registeredAgainAt).min() }
    let time = returns.max().map { duration($0 - departure.at) }
    draft.add(.state, say(time.map { .hostBack(count: returns.count, time: $0) } ?? .hostNotBack))
    let stillEmpty = incident.findings.borrowed.filter { $0.isStillEmpty }
    let empty = emptyIssues.map(\.subject) + stillEmpty.map(\.subject)
    if !empty.isEmpty { draft.add(.state, sayOfServices(empty, WordingSummary.stillEmpty)) }
    return draft
  }

  private func causeOfDeparture(of host: RichText) -> RichText {
    if has(.serviceEmpty, .disconnected) || has(.serviceEmpty, .closed) {
      return cause(say(.hostDisconnected(host: host)), .proved)
    }
    if has(.instanceExpired) || has(.serviceEmpty, .silent) {
      return cause(say(.hostSilent(host: host)), .proved)
    }
    return cause(say(.hostVanished(host: host)), .ofInferredCause)
  }

  private func has(_ rule: Rule, _ variant: RuleVariant? = nil) -> Bool {
    incident.findings.borrowed.contains { $0.matches(rule, variant) }
  }

  private var emptyIssues: [Facts.UnresolvedIssue] {
    incident.unresolvedIssues.filter { $0.kind == .empty }
  }

  private func emptyService() -> Draft? {
    guard var draft = emptyIssues.last.map(issue) else { return incident.mainFinding.map(emptied) }
    draft.title = sayOfServices(emptyIssues.map(\.subject), WordingSummary.emptyTitle)
    draft.covers += ids(of: \.isEmptyService)
    if incident.hasInheritedOffline { draft.add(.cause, cause(say(.stayedOffline), .proved)) }
    return draft
  }

  /// Gives each service its own period, since they may be far apart.
  private func emptied(_ main: Facts.Finding) -> Draft {
    let alike = incident.findings.borrowed.filter { $0.kind == main.kind }
    let others = alike.filter { $0.subject != main.subject }.grouped(by: \.subject)
    var draft = finding(main, among: alike.filter { $0.subject == main.subject })
    guard !others.isEmpty else { return draft }
    draft.title = sayOfServices(alike.map(\.subject), WordingSummary.emptied)
    draft.covers = alike.map(\.id)
    let told = Wording.maxNames - 1
    for own in others.prefix(told) {
      let isOver = !own.contains(where: \.isOngoing)
      draft.add(
        .state, wording.dated(wording.localized(own[0].title), own.wholeInterval, isOver: isOver))
    }
    draft.add(.state, sameFor(others.dropFirst(told).map { $0[0].subject }, besides: main.subject))
    return draft
  }

  private func issue(_ issue: Facts.UnresolvedIssue) -> Draft {
    let what = name(issue.subject)
    var title: WordingSummary =
      issue.isCertain ? .onlineTitle(what: what) : .maybeOnlineTitle(what: what)
    if issue.isUnnamed { title = .clickTitle }
    var draft = Draft(title: say(title), covers: [issue.id])
    let timed = issue.isUnnamed ? WordingSummary.atTime : WordingSummary.sinceTime
    let text = time(issue.since).map { say(timed($0, words.clause(issue.text))) }
    draft.add(.harm, text ?? wording.localized(issue.text))
    let others = incident.unresolvedIssues.filter { $0.reason == issue.reason && !$0.isUnnamed }
    draft.add(.state, sameFor(others.map(\.subject), besides: issue.subject))
    return draft
  }

  private func finding(_ main: Facts.Finding) -> Draft {
    finding(main, among: incident.findings.borrowed.filter { $0.kind == main.kind })
  }

  private func finding(_ main: Facts.Finding, among alike: [Facts.Finding]) -> Draft {
    var draft = Draft(title: wording.localized(main.title), covers: alike.map(\.id))
    draft.statements = opening(of: main, among: alike)
    let text = statementBuilder.sentences(.detail, of: main)
    draft.statements += text.prefix(main.isLoggedError ? 2 : .max)
    // Without this note, the time range would read as one long outage.
    if main.isLoggedError { draft.add(.state, similarWording.pauses(in: alike)) }
    // The text of an empty service already says how long that lasted.
    if !main.isEmptyService { draft.add(.state, dropWording.recovery(from: alike)) }
    if main.mayBeOver { draft.add(.state, words(WordingAnswer.mayBeOver)) }
    return draft
  }

  /// The first sentences on a finding: the cause, and then the harm or who logged it.
  private func opening(of main: Facts.Finding, among alike: [Facts.Finding]) -> [Statement] {
    let period = alike.wholeInterval
    // The title names the node that failed to push, which would be read for the other subscribers too.
    let named =
      main.matches(.pushFailed) ? alike.filter { $0.nodes.affected == main.nodes.affected } : alike
    let similar = similarWording.similarSuffix(main, in: named)
    // From the fullest to the shortest.
    let completions: [(RichText) -> RichText] = [
      { wording.dated($0 + similar, period, isOver: !main.isOngoing) },
      { wording.dated($0, period, isOver: !main.isOngoing) }, { $0 },
    ]
    lazy var asCause = Statement(
      .cause, wording.firstShort(completions.map { cause(main, completedBy: $0) }))
    lazy var asHarm = Statement(
      .harm, wording.firstShort(completions.map { $0(wording.localized(main.title)) }))
    if main.isLoggedError {
      let writers = alike.flatMap(\.nodes.affected).distinct
      // An excerpt shows neither who wrote the error nor how often.
      guard facts.input.isHistory, !writers.isEmpty else { return [asHarm] }
      let count = alike.reduce(0) { $0 + ($1.measured[.count] ?? 1) }
      let nodes = wording.abbreviatedList(writers, Wording.maxNames)
      let who = say(count > 1 ? .loggedOften(count: count, nodes: nodes) : .logged(nodes: nodes))
      return [asCause, Statement(.harm, who)]
    }
    // The title of a limitation or malfunction does not say who was hurt.
    if main.isStanding || main.isMalfunction, !incident.hurtInstances.isEmpty {
      let opening = main.isStanding ? Statement(.cause, cause(main)) : asCause
      return [opening] + harmWording.statements(on: incident.harm, in: incident)
    }
    if let reason = incident.findings.borrowed.first(where: main.mayFollow) {
      return [Statement(.cause, cause(words.clause(reason.title), .ofInferredCause)), asHarm]
    }
    guard main.matches(.wrongListing) else { return [main.namesCause ? asCause : asHarm] }
    return [causeOfListings.map { Statement(.cause, $0) }, asHarm].compactMap(\.self)
  }

  private func unknownOperation() -> Draft {
    guard let operation = incident.operations.first else { return Draft(title: say(.lateTitle)) }
    let statement = Statement(.harm, OperationWording(wording).describe(operation))
    return Draft(title: say(.lateTitle), statements: [statement])
  }

  // MARK: phrases

  /// The ids of the incident's findings that meet the condition.
  func ids(of isCovered: (Facts.Finding) -> Bool) -> [String] {
    incident.findings.borrowed.filter(isCovered).map(\.id)
  }

  func say(_ message: WordingSummary) -> RichText { words(message) }
  func name(_ subject: Facts.Subject) -> RichText { wording.subject(subject.short) }

  func duration(_ milliseconds: Int64) -> RichText {
    words(RoundedDuration(atLeastOneSecond: milliseconds))
  }

  /// The formatted time, or nil if the lines had none.
  func time(_ at: Int64?) -> RichText? { clock.secondIfKnown(at) }

  func dated(_ what: RichText, at: Int64?) -> RichText {
    time(at).map { say(.at(time: $0, what: what)) } ?? what
  }

  /// A sentence that names the other subjects to which the same happened.
  func sameFor(_ all: [Facts.Subject], besides main: Facts.Subject) -> RichText? {
    let others = all.map(\.instanceOnly).distinct.filter { $0 != main.instanceOnly }
    return others.isEmpty ? nil : words(WordingAnswer.alsoTrue(names: names(others)))
  }

  func names(_ subjects: [Facts.Subject]) -> RichText { wording.firstFew(subjects) }

  /// Words the number and the names of the subjects' services.
  func sayOfServices(_ subjects: [Facts.Subject], _ wording: (Int, RichText) -> WordingSummary)
    -> RichText
  {
    let services = subjects.map(\.serviceOnly).distinct.sorted(on: { $0.service ?? "" }, by: <)
    return say(wording(services.count, names(services)))
  }
}

extension Facts.Finding {
  /// True for harm that is never a mere symptom: failed calls, and a service that is still empty.
  var needsOwnMention: Bool { isAboutCalls || isStillEmpty }

  /// False if its title says only what happened to instances or services.
  fileprivate var namesCause: Bool {
    isMalfunction || isIgnoredList || !isAboutInstance && !isFromAnswers
  }

  /// Whether the other finding, which is in the same incident, can be the cause of this one.
  fileprivate func mayFollow(_ other: Facts.Finding) -> Bool {
    mayHaveReason && other.isReason || matches(.pushFailed) && other.lost != nil
  }
}
