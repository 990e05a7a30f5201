import Primitives

// The notices and operations in "what happened".
extension ShortAnswerBuilder {
  /// The maximum number of ordinary operations listed individually.
  private static let maxListedOperations = 4

  /// Entries for the first few kinds of notices.
  func notices() -> [Entry] {
    let isAllThereIs =
      facts.operations.isEmpty && facts.nodeProblems.isEmpty
      && !standaloneFindings.contains { $0.severity > .notice }
    let notices = remainingFindings.borrowed.filter { isPlainNotice($0) }
      .filter { isWorthMentioning($0, isAllThereIs: isAllThereIs) }
    var ordered = notices.prioritizing(isConspicuous)
    var weight = Entry.Importance.ordinary
    if !isHistory {
      // A user who pastes a few lines wants their meaning, even if they are harmless.
      ordered += facts.findings.borrowed.filter {
        $0.severity == .info && !$0.isAboutLogs && !$0.isEmptyService
      }
      // Do not drop these entries if they are the whole answer.
      if isAllThereIs, wording.tasks.isEmpty { weight = .fault }
    }
    let kinds = ordered.grouped(by: \.kind).prefix(Self.maxNames).flatMap(byPeriod)
    return kinds.map { entry(ofRedeployed: $0) ?? entry(ofNotices: $0, weight: weight) }
  }

  /// Separates a few services that were empty at different times.
  private func byPeriod(_ alike: [Facts.Finding]) -> [[Facts.Finding]] {
    guard alike[0].isEmptyService else { return [alike] }
    let services = alike.grouped(by: \.subject)
    let areApart = alike.contains {
      abs($0.interval.start - alike[0].interval.start) > Trouble.gapMs
    }
    return areApart && services.count <= Self.maxNames ? services : [alike]
  }

  /// True for a notice that no other part of the answer is responsible for.
  private func isPlainNotice(_ finding: Facts.Finding) -> Bool {
    finding.severity == .notice && !finding.isAboutCalls && !finding.isAboutLogs
      && !finding.isStillEmpty && !finding.isUnsettledError && !isOwnError(finding)
  }

  private func isWorthMentioning(_ notice: Facts.Finding, isAllThereIs: Bool) -> Bool {
    if isSideIssue(notice) { return isAllThereIs && lead == nil }
    // Mention errors that a Nacos version logs by mistake only if there is nothing else to report.
    guard notice.isLoggedError, !isAllThereIs else { return true }
    if notice.isFrequent, !isApplicationHistory { return true }
    return notice.isOngoing && !notice.reason.isEmpty
  }

  /// Internals that affect no instance distract from the answer, and so do minor errors next to an incident of a cluster.
  private func isSideIssue(_ notice: Facts.Finding) -> Bool {
    guard isHistory else { return false }
    guard notice.isLoggedError else { return notice.matches(.verifyLoop) }
    return lead != nil && facts.nodes.count > 1
  }

  /// Users notice frequent errors in the log, and unhealthy instances in the console.
  private func isConspicuous(_ notice: Facts.Finding) -> Bool {
    isHistory && (notice.isFrequent || notice.matches(.healthCheckFailing))
  }

  private func entry(ofNotices alike: [Facts.Finding], weight: Entry.Importance) -> Entry {
    let first = alike[0]
    let isSeen = isConspicuous(first)
    // Applications log many minor errors of their own.
    let isWeighty = isSeen && !isApplicationHistory
    let hasAdvice = isWeighty ? first.isOngoing : !isHistory
    var text = title(of: alike, then: outcome(alike))
    if isSeen { text = paragraph(text, SimilarFindingsWording(wording).pauses(in: alike)) }
    return Entry(
      at: first.interval.start,
      time: isSeen && first.isOngoing ? since(first.interval.from) : time(of: alike),
      statements: task(text, advice: hasAdvice ? first.advice : []) + why(first),
      weight: isWeighty ? .fault : weight, evidence: first.evidence)
  }

  /// The entry for offline instances that are online after a restart of their provider; nil for other notices.
  private func entry(ofRedeployed alike: [Facts.Finding]) -> Entry? {
    let first = alike[0]
    guard first.matches(.offlineForgotten, .record), first.isOngoing,
      let from = first.interval.from, let back = first.measured[.backAfterMs].map({ from + $0 })
    else { return nil }
    let hasDeregistered = facts.operations.borrowed.contains { operation in
      operation.kind == .deregister && operation.subject.isSame(as: first.subject)
        && Facts.Interval(from: from, to: back).isNear(operation.began, within: 0)
    }
    guard hasDeregistered else { return nil }
    let text = title(of: alike, then: words(WordingAnswer.redeployed))
    return event(text, at: back, weight: .ordinary, evidence: first.evidence)
  }

  // MARK: operations

  /// The ids of the operations that have an unresolved issue.
  var unresolvedOperations: Set<String> { Set(facts.unresolvedIssues.compactMap(\.operation)) }

  /// Entries for the first few operations on instances that have unresolved issues.
  func operationsBehindIssues(described: inout Set<Int>) -> [Entry] {
    let ids = unresolvedOperations
    guard !ids.isEmpty else { return [] }
    let subjects = Set(facts.unresolvedIssues.filter { $0.operation != nil }.map(\.subject))
    let indices = facts.operations.borrowed.indices {
      !$0.isUnnamedFailure && (ids.contains($0.id) || subjects.contains($0.subject))
    }.filter { described.insert($0).inserted }
    return indices.prefix(2 * Self.maxNames).compactMap { entry(facts.operations[$0], .context) }
  }

  /// Entries for the first few failed requests whose instance is unknown and that are no task.
  func unnamedFailures() -> [Entry] {
    let open = unresolvedOperations
    let failures = facts.operations.borrowed.filter { $0.isUnnamedFailure && !open.contains($0.id) }
    return selection.remaining(failures).prefix(Self.maxNames).compactMap { entry($0, .context) }
  }

  /// Entries for successful operations; many are summarised as counts.
  func ordinaryOperations(besides described: Set<Int>) -> [Entry] {
    let all = facts.operations
    let asked = all.borrowed.indices { $0.isAsked || $0.setsZeroWeight }
      .filter { !described.contains($0) }
    guard asked.count > Self.maxListedOperations else {
      return asked.compactMap { entry(all[$0], .ordinary) }
    }
    let counts = asked.grouped { all[$0].kind }.map { alike in
      words(WordingReport.operationCount(count: alike.count, kind: all[alike[0]].kind))
    }
    let text = words(WordingAnswer.operations(counts: counts.joined(separator: words.comma)))
    let period = Facts.Interval(from: all[asked[0]].began, to: all[asked[asked.count - 1]].began)
    return [event(text, at: period.from, label: clock.span(period), weight: .ordinary)]
  }

  func entry(_ operation: Facts.Operation, _ weight: Entry.Importance) -> Entry? {
    guard let text = OperationWording(wording).sentence(operation) else { return nil }
    var entry = event(text, at: operation.began, weight: weight, evidence: operation.evidence)
    entry.isFailedRequest = operation.isRejected
    return entry
  }
}
