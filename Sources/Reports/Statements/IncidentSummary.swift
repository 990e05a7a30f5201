import Analysis
import Detectors

/// The title of an incident, and one paragraph with its cause, its victims and the next step.
struct IncidentSummary {
  /// The headline of the incident, without a full stop.
  let title: RichText
  /// The whole paragraph, which is complete without the title: `account`, then `nextStep`.
  let text: RichText
  /// The paragraph without the next step, for outputs that list the tasks right after it.
  let account: RichText
  /// One sentence; empty if there is nothing to advise.
  let nextStep: RichText
  /// Ids of the lines that support the summary, the most important first.
  let evidence: [String]

  init(_ incident: Incident, _ sections: ReportSections, isLive: Bool = false) {
    let builder = IncidentSummaryBuilder(incident: incident, sections: sections, isLive: isLive)
    let draft = builder.draft()
    title = draft.title
    account = draft.sentences.map(sections.asSentence).joined(separator: sections.words.gap)
    nextStep = builder.nextStep()
    text = [account, nextStep].joined(separator: sections.words.gap)
    evidence = draft.evidence.distinct
  }
}

/// Chooses the sentences of an incident's summary.
struct IncidentSummaryBuilder {
  struct Draft {
    var title: RichText
    /// Empty sentences are skipped, and full stops are added.
    var sentences: [RichText]
    var evidence: [String]
  }

  let incident: Incident
  let sections: ReportSections
  /// Whether the logs are still growing, so that their end is the present.
  var isLive = false
  var report: Report { sections.report }
  var words: Localizer { sections.words }

  func draft() -> Draft {
    if let draft = laggedOperation() { return draft }
    let draft: Draft? =
      switch incident.kind {
      case .nodeProblem: incident.mainProblem.map(nodeProblem)
      case .hostLeft: incident.departure.map(hostLeft)
      case .operation: incident.operations.first.flatMap(failedOperation)
      case .failedCalls: incident.mainFinding.map(failedCalls)
      case .emptyService: emptyService()
      case .loggedError, .other: nil
      }
    return draft ?? incident.mainFinding.map(finding) ?? incident.unresolvedIssues.first.map(issue)
      ?? incident.findings.first.map(finding) ?? unknownOperation()
  }

  // MARK: kinds of incidents

  private func hostLeft(_ departure: HostDeparture) -> Draft {
    let services = departure.instances.grouped(by: \.subject.serviceOnly)
    let places: [String: RichText] = ["host": .code(departure.host), "count": "\(services.count)"]
    func shows(_ rule: Rule, _ variant: RuleVariant? = nil) -> Bool {
      incident.findings.contains { $0.matches(rule, variant) }
    }
    let cause: WordingSummary =
      shows(.serviceEmpty, .disconnected)
      ? .hostDisconnected
      : shows(.instanceExpired) || shows(.serviceEmpty, .silent) ? .hostSilent : .hostVanished
    let returns = services.compactMap { $0.compactMap(\.returnedAt).min() }
    let back = returns.max().map {
      say(.hostBack, ["count": "\(returns.count)", "time": duration($0 - departure.at)])
    }
    let empty =
      incident.unresolvedIssues.filter { $0.kind == .empty }.map(\.subject)
      + incident.findings.filter(\.isStillEmpty).map(\.subject)
    let stillEmpty = empty.isEmpty ? RichText() : say(.stillEmpty, serviceNames(empty))
    return Draft(
      title: say(.hostTitle, places),
      sentences: [
        say(cause, ["what": dated(say(.hostLeft, places), departure.at)]),
        back ?? say(.hostNotBack), stillEmpty, failedCallCount,
      ], evidence: departure.instances[0].evidence)
  }

  private func failedCalls(_ main: Report.Finding) -> Draft {
    let all = incident.findings.filter { $0.calls != nil }
    var first = dated(failedCallCount, Report.Interval(around: all.map(\.interval)))
    if let calls = main.calls, let (cause, clause) = mainCause(of: calls) {
      let rest = all.compactMap(\.calls).filter { !$0.has(cause) }
      let other = rest.max { $0.count < $1.count }.flatMap(mainCause)?.clause
      first = say(
        rest.isEmpty ? .because : other == nil ? .partlyBecause : .twoCauses,
        ["what": first, "cause": clause, "other": other ?? RichText()])
    }
    let others = sections.otherInstances(in: all.compactMap(\.calls), than: main)
    let emptied = incident.emptyServices.first {
      main.calls?.has(.noInstance) == true && $0.subject.service == main.calls?.service
    }
    let loss = emptied.map { dated(say(.emptied, serviceNames([$0.subject])), $0.interval.from) }
    return Draft(
      title: failedCallCount,
      sentences: [first, loss ?? RichText(), sections.localized(main.text), others],
      evidence: main.evidence)
  }

  /// The cause that lasted longest; a stale cache counts only if there is no other.
  private func mainCause(of calls: Report.FailedCalls) -> (
    cause: FailedCalls.Cause, clause: RichText
  )? {
    let specific = calls.stages.filter { $0.cause != .balancerCache }
    let stage = (specific.isEmpty ? calls.stages : specific).max {
      $0.milliseconds < $1.milliseconds
    }
    guard let cause = stage?.cause else { return nil }
    return (cause, say(Self.wording(of: cause), ["consumer": "\(calls.consumer)"]))
  }

  private static func wording(of cause: FailedCalls.Cause) -> WordingSummary {
    switch cause {
    case .notNoticed: .callsNotNoticed
    case .nodeBehind: .callsNodeBehind
    case .consumerDisconnected: .callsDisconnected
    case .balancerCache: .callsCached
    case .stillRegistered: .callsRegistered
    case .noInstance: .callsNoInstance
    }
  }

  private func emptyService() -> Draft? {
    let issues = incident.unresolvedIssues.filter { $0.kind == .empty }
    guard let last = issues.last else { return nil }
    var draft = issue(last)
    draft.title = say(.emptyTitle, serviceNames(issues.map(\.subject)))
    if incident.findings.contains(where: { $0.matches(.offlineInherited, .deploy) }) {
      draft.sentences.append(say(.stayedOffline))
    }
    return draft
  }

  private func issue(_ one: Report.UnresolvedIssue) -> Draft {
    let others = incident.unresolvedIssues.filter { $0.reason == one.reason && !$0.isUnnamed }
    let title =
      one.isUnnamed
      ? say(.clickTitle)
      : say(one.isCertain ? .onlineTitle : .maybeOnlineTitle, ["what": name(one.subject)])
    return Draft(
      title: title,
      sentences: [
        time(one.since).map {
          say(one.isUnnamed ? .atTime : .sinceTime, ["time": $0, "what": clause(one.text)])
        } ?? sections.localized(one.text),
        sameFor(others.map(\.subject), besides: one.subject),
      ], evidence: one.evidence)
  }

  private func finding(_ main: Report.Finding) -> Draft {
    let alike = incident.findings.filter { $0.kind == main.kind }
    if main.isLoggedError { return loggedError(main, alike: alike) }
    let title = sections.localized(main.title)
    var first = dated(
      title + sections.similarSuffix(main, in: alike),
      Report.Interval(around: alike.map(\.interval)), isOver: !main.isOngoing)
    if main.mayHaveReason, let reason = incident.findings.first(where: \.isReason) {
      first = because(first, clause(reason.title), .likely)
    }
    return Draft(
      title: title,
      sentences: [
        first, sections.localized(main.text),
        main.mayBeOver ? words(WordingAnswer.mayBeOver) : RichText(),
      ],
      evidence: main.evidence)
  }

  /// Says who logged the error, how often and when, and gives its usual cause.
  private func loggedError(_ main: Report.Finding, alike: [Report.Finding]) -> Draft {
    let title = sections.localized(main.title)
    let others = sections.similarSuffix(main, in: alike)
    let interval = Report.Interval(around: alike.map(\.interval))
    let writers = alike.flatMap(\.nodes.affected).distinct
    var first = dated(title + others, interval, isOver: !main.isOngoing)
    // An excerpt shows neither who wrote the error nor how often.
    if !report.isExcerpt, !writers.isEmpty {
      let count = alike.reduce(0) { $0 + ($1.measured["count"] ?? 1) }
      let who = say(
        count > 1 ? .loggedOften : .logged,
        [
          "nodes": sections.abbreviatedList(writers, ReportSections.maxNames),
          "count": "\(count)",
        ])
      first = dated(who, interval, isOver: !main.isOngoing) + words.colon + title + others
    }
    // Without this note, the time range would read as one long outage.
    let pauses = sections.pauses(in: alike)
    return Draft(
      title: title,
      sentences: [
        first, usualCause(of: main, maxSentences: pauses.isEmpty ? 2 : 1) + pauses,
        main.mayBeOver ? words(WordingAnswer.mayBeOver) : RichText(),
      ], evidence: main.evidence)
  }

  private func unknownOperation() -> Draft {
    Draft(
      title: say(.lateTitle), sentences: incident.operations.prefix(1).map(sections.describe),
      evidence: incident.operations.first?.evidence ?? [])
  }

  // MARK: phrases

  /// The opening of an error's explanation, without its closing count of repetitions.
  func usualCause(of error: Report.Finding, maxSentences: Int) -> RichText {
    let text = LoggedError.explanation(in: words.language.pick(error.text))
    let repeats = LoggedError.repetitionNote(count: error.measured["count"] ?? 1)
    return StatedSentences.split(text).filter { $0 != repeats.en && $0 != repeats.zh }
      .prefix(maxSentences).map { RichText($0) }.joined(separator: words.gap)
  }

  /// The total of the incident's failed calls; empty if there are none.
  var failedCallCount: RichText {
    let calls = incident.findings.compactMap(\.calls)
    return calls.isEmpty ? RichText() : sections.localized(FailedCallsWording.title(of: calls))
  }

  func say(_ message: WordingSummary, _ places: [String: RichText] = [:]) -> RichText {
    words(message, places)
  }

  /// Joins a statement and its cause, with a word of doubt unless the cause is proved.
  func because(_ what: RichText, _ cause: RichText, _ verdict: Report.Verdict) -> RichText {
    say(
      verdict == .proved ? .because : verdict == .likely ? .probablyBecause : .possiblyBecause,
      ["what": what, "cause": cause])
  }

  func clause(_ text: Report.Text) -> RichText { sections.clause(text) }
  func name(_ subject: Report.Subject) -> RichText { sections.subject(subject.short) }
  func list(_ names: [String]) -> RichText { sections.localized(Wording.list(names)) }

  func duration(_ milliseconds: Int64) -> RichText {
    RichText(own: Wording.roundedDuration(max(1_000, milliseconds)))
  }

  /// The formatted time, or nil if the lines had none.
  func time(_ at: Int64?) -> RichText? {
    at.flatMap { sections.clock.isKnown($0) ? sections.clock.second($0) : nil }
  }

  func dated(_ what: RichText, _ at: Int64?) -> RichText {
    time(at).map { say(.at, ["what": what, "time": $0]) } ?? what
  }

  func dated(_ what: RichText, _ interval: Report.Interval, isOver: Bool = true) -> RichText {
    guard let from = time(interval.from) else { return what }
    let span = isOver ? sections.clock.span(interval, isOver: true) : from
    return say(isOver ? .during : .since, ["what": what, "time": span])
  }

  /// A sentence that names the other subjects to which the same happened; empty if there are none.
  func sameFor(_ all: [Report.Subject], besides main: Report.Subject) -> RichText {
    let others = all.map(\.instanceOnly).distinct.filter { $0 != main.instanceOnly }
    return others.isEmpty ? RichText() : words(WordingAnswer.alsoTrue, ["names": names(others)])
  }

  func names(_ subjects: [Report.Subject]) -> RichText {
    let shown = subjects.prefix(ReportSections.maxNames).map(name).joined(
      separator: words.listComma)
    let rest = subjects.count - ReportSections.maxNames
    return rest > 0 ? say(.andMore, ["names": shown, "count": "\(rest)"]) : shown
  }

  /// The placeholders `names` and `count` for the services of the subjects.
  func serviceNames(_ subjects: [Report.Subject]) -> [String: RichText] {
    let services = subjects.map(\.serviceOnly).distinct.sorted(on: { $0.service ?? "" }, by: <)
    return ["names": names(services), "count": "\(services.count)"]
  }
}
