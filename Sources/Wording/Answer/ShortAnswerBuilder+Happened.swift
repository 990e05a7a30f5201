import Primitives

/// The "what happened" part of the answer: node problems, instance faults and user operations.
extension ShortAnswerBuilder {
  /// The entries about past events, in time order.
  func happened() -> [Entry] {
    let lagged = (entries: wrongListingEntries(), operations: Set(lags))
    let stated = facts.operations.borrowed.indices { selection.has(.item($0.id)) }
    let problems =
      byIncident(selection.remaining(facts.nodeProblems).filter(\.isOver)).flatMap { entries($0) }
      + otherConsequences()
    let reported = faults(
      besides: lagged.operations.union(stated + problems.flatMap(\.failedOperations)))
    let context = explaining(besides: reported.operations)
    let all =
      problems + lagged.entries + reported.entries + context.entries
      + ordinary(besides: reported.operations.union(context.operations))
      + [stillEmpty(), lastOwnError()].compactMap(\.self)
    return (all + pastFailedCalls() + consumerEntries()).sorted { $0.at < $1.at }
  }

  /// Separates what belongs to different incidents, whose periods one line must not join.
  func byIncident<Part: Identifiable<String>>(_ parts: [Part]) -> [[Part]] {
    parts.grouped { wording.numbers[id: $0.id] }
  }

  /// The answer entries for past or ongoing node problems.
  ///
  /// A rolling restart, a repeated problem of one node, and a problem of many nodes are each one entry.
  func entries(_ problems: [Facts.NodeProblem]) -> [Entry] {
    NodeProblemGroup.of(problems).map { group in
      let areOver = group.first.isOver
      // Ongoing problems all report the same missing instances.
      let blocking = group.all.filter { !$0.missingInstances.isEmpty }.prefix(1)
      var effects = selection.selecting(
        blocking.flatMap { StatementBuilder(wording).missingInstances(.impact, during: $0) })
      let caused = consequences(of: group.all).grouped(by: \.kind).prefix(Self.maxNames)
      effects += caused.map {
        Statement(.impact, title(of: $0, then: DropWording(wording).recovery(from: $0)))
      }
      // The operator of a single server already knows about its restarts.
      let isRoutine =
        facts.nodes.count == 1 && group.first.kind == .down && effects.isEmpty
        && group.first.pod == nil
      let problem = task(
        wording.asSentence(describe(group)),
        areOver ? [] : ProblemGroupWording(wording).advice(group))
      return Entry(
        at: group.first.interval.from ?? 0,
        time: wording.period(group.all.faultInterval, isOver: areOver),
        statements: problem + effects, weight: !areOver ? .fault : isRoutine ? .context : .outage,
        commands: group.all.compactMap(\.command).map(words.text),
        isPodFault: group.first.pod != nil && group.first.minSeverity >= .warning,
        keepsAdvice: !areOver
          && wording.consequences(of: group.first).contains(where: \.isMalfunction),
        failedOperations: caused.flatMap(failedOperation), evidence: group.first.evidence)
    }
  }

  /// The effects of node problems on instances that no other part of the answer describes.
  private func consequences(of problems: [Facts.NodeProblem]) -> [Facts.Finding] {
    selection.remaining(problems.flatMap { wording.consequences(of: $0) }).borrowed.filter {
      $0.severity >= .warning && $0.isAboutInstance && $0.calls == nil && !repeatsLag($0)
        && !$0.matches(.wrongListing)
    }
  }

  /// Entries for the effects of the past node problems that the lead or an incident line names.
  private func otherConsequences() -> [Entry] {
    let incidents =
      incidentLines.isEmpty ? [lead?.incident].compactMap(\.self) : incidentLines.map(\.incident)
    let groups = incidents.flatMap { incident in
      let problems = incident.nodeProblems.filter { $0.isOver && selection.has(.item($0.id)) }
      return consequences(of: problems).grouped(by: \.kind).prefix(Self.maxNames)
    }
    return groups.map { alike in
      Entry(
        at: alike[0].interval.from ?? 0, time: time(alike[0].interval.from),
        statements: [
          Statement(.harm, title(of: alike, then: DropWording(wording).recovery(from: alike)))
        ],
        isFailedRequest: alike[0].matches(.operationFailed),
        failedOperations: failedOperation(alike),
        evidence: alike[0].evidence)
    }
  }

  /// The index of the operation whose failure the title of these findings states, if there is one.
  private func failedOperation(_ alike: [Facts.Finding]) -> [Int] {
    alike.prefix(1).filter { $0.matches(.operationFailed) }.compactMap {
      wording.index.operation(of: $0)
    }
  }

  /// The title of a group of node problems, with the nodes or times if there are several.
  private func describe(_ group: NodeProblemGroup) -> RichText {
    let title = ProblemGroupWording(wording).title(group)
    if group.isFolded {
      return group.names.count == 1
        ? title : title + words.colon + ProblemGroupWording(wording).abbreviatedNames(of: group)
    }
    guard group.all.count > 1 else { return title }
    // Restarts of a single node are not a rolling restart.
    let isRow = group.first.isRestart && group.names.count > 1
    let times = group.all.map { one in
      let time = wording.period(one.interval, isOver: one.isOver)
      return isRow ? "\(wording.list(one.nodes)) \(time)" : time
    }
    return (isRow ? words(WordingAnswer.restarts) : title) + words.colon
      + times.joined(separator: words.comma)
  }

  /// True if the finding only reports a lag that the answer's sentence about its operation already describes.
  private func repeatsLag(_ finding: Facts.Finding) -> Bool {
    [Rule.syncDelay, .syncMissing, .splitView].contains(finding.knownRule)
      && wording.index.operation(of: finding).map { facts.operations[$0].hasLag } == true
  }

  /// Entries for faults that have ended, one per kind, each preceded by the operation that caused it.
  private func faults(besides described: Set<Int>) -> (entries: [Entry], operations: Set<Int>) {
    var operations = described
    let symptoms = wording.facts.disconnectionSymptoms(among: standaloneFindings)
    let over = remainingFindings.borrowed.filter {
      $0.severity >= .warning && !$0.isOngoing && $0.calls == nil && !repeatsLag($0)
        && !symptoms.contains($0.id)
    }
    let taskKinds = Set(wording.tasks.map(\.kind))
    let entries = over.grouped(by: \.kind).flatMap(byIncident).map { alike in
      let first = alike[0]
      // Node and application faults get a duration and advice for the next time.
      if !first.isAboutInstance, first.healed == true {
        if facts.input == .history(.applications) { return entry(ofApplications: alike) }
        // In long logs other events matter more than this advice, so give it its own line, which is dropped first.
        let hasAdviceLine = first.isLoggedError && facts.input.isHistory
        let all = interval(of: alike)
        let isKnown =
          hasAdviceLine && isResolvedByRestart(alike)
          || taskKinds.contains(.findings(like: first))
        let advice = isRecent(all) && !isKnown ? first.advice : []
        let said = title(
          of: alike,
          then: hasAdviceLine ? SimilarFindingsWording(wording).pauses(in: alike) : RichText())
        return Entry(
          at: first.interval.from ?? 0, time: clock.span(all),
          statements: [Statement(.harm, said)]
            + self.first(hasAdviceLine ? .action : .step, of: advice) + why(first),
          weight: first.severity == .critical && isRecent(all) ? .outage : .fault,
          evidence: first.evidence)
      }
      var lines = [Statement(.harm, title(of: alike, then: outcome(alike)))]
      var at = first.interval.from
      if let place = wording.index.operation(of: first), operations.insert(place).inserted,
        !first.matches(.operationFailed),
        let says = OperationWording(wording).sentence(facts.operations[place])
      {
        lines = [Statement(.harm, says), Statement(.impact, lines[0].text)]
        at = facts.operations[place].began ?? at
      }
      if first.matches(.instanceExpired, .overdue) {
        lines +=
          [Statement(.impact, wording.localized(first.text))] + self.first(.step, of: first.advice)
        at = first.interval.to
      }
      let time = lines.count > 1 ? time(at) : time(of: alike)
      return Entry(at: at ?? 0, time: time, statements: lines, evidence: first.evidence)
    }
    return (entries, operations)
  }

  /// An entry for services that are still empty but are not tasks, the most recently emptied first.
  private func stillEmpty() -> Entry? {
    func since(_ one: Facts.Finding) -> Int64 {
      (one.interval.to ?? 0) - (one.measured[.emptyMs] ?? 0)
    }
    let all = remainingFindings.borrowed.filter { $0.isStillEmpty }.sorted {
      since($0) > since($1)
    }
    guard let last = all.first, let first = all.last else { return nil }
    let names = all.compactMap { wording.name($0.subject) }
    let some = wording.abbreviatedList(
      names, 2 * ShortAnswerBuilder.maxNames, separator: words.listComma)
    return Entry(
      at: since(first), time: span(Facts.Interval(from: since(first), to: since(last))),
      statements: [
        Statement(.harm, words(WordingAnswer.stillEmpty(count: all.count, names: some)))
      ],
      weight: isRecent(Facts.Interval(to: since(last))) ? .outage : .context,
      evidence: last.evidence)
  }

  /// A sentence on whether dropped instances or empty services came back; empty for other findings.
  private func outcome(_ alike: [Facts.Finding]) -> RichText {
    alike.contains { $0.isEmptyService && $0.healed != true }
      ? words(WordingAnswer.mayBeBack(count: alike.count))
      : DropWording(wording).recovery(from: alike)
  }

  /// The interval that covers all the findings.
  func interval(of alike: [Facts.Finding]) -> Facts.Interval {
    Facts.Interval(
      from: alike.compactMap(\.interval.from).min(), to: alike.compactMap(\.interval.to).max())
  }

  /// The findings' time range, or only the first start time if any is ongoing.
  private func time(of alike: [Facts.Finding]) -> RichText? {
    alike.contains(where: \.isOngoing) ? time(alike[0].interval.from) : span(interval(of: alike))
  }

  private func span(_ interval: Facts.Interval) -> RichText? {
    time(interval.from).map { _ in clock.span(interval) }
  }

  /// True if the node was restarted after these errors, so that they need no advice.
  private func isResolvedByRestart(_ errors: [Facts.Finding]) -> Bool {
    errors.allSatisfy { error in
      facts.nodeProblems.contains {
        $0.kind == .down && $0.isOver && $0.nodes == error.nodes.affected
          && error.interval.to ?? .max < $0.interval.to ?? .min
      }
    }
  }

  /// Entries for the first few operations on instances that have unresolved issues.
  private func explaining(besides reported: Set<Int>) -> (entries: [Entry], operations: Set<Int>) {
    let ids = Set(facts.unresolvedIssues.compactMap(\.operation))
    let subjects = Set(facts.unresolvedIssues.filter { $0.operation != nil }.map(\.subject))
    guard !ids.isEmpty else { return ([], []) }
    let places = facts.operations.borrowed.indices {
      !$0.isUnnamedFailure && (ids.contains($0.id) || subjects.contains($0.subject))
    }.filter { !reported.contains($0) }
    let entries = places.prefix(2 * ShortAnswerBuilder.maxNames).compactMap {
      entry(facts.operations[$0], .context)
    }
    return (entries, Set(places))
  }

  /// Entries for successful operations and for notices; many operations are summarised as counts.
  private func ordinary(besides operations: Set<Int>) -> [Entry] {
    // Mention errors that a Nacos version logs by mistake only if there is nothing else to report.
    let isQuiet =
      facts.operations.isEmpty && facts.nodeProblems.isEmpty
      && !standaloneFindings.contains { $0.severity > .notice }
    let notices = remainingFindings.borrowed.filter {
      $0.severity == .notice && $0.calls == nil && !isOwnError($0) && !$0.isStillEmpty
        && !$0.isAboutLogs && (isQuiet && lead == nil || !isSideIssue($0))
        && !$0.isUnsettledError
        && (isQuiet || !$0.isLoggedError || $0.isFrequent && facts.input != .history(.applications)
          || $0.isOngoing && !$0.reason.isEmpty)
    }
    // A user who pastes a few lines wants their meaning, even if they are harmless.
    let isAsked = !facts.input.isHistory
    let remarks = facts.findings.borrowed.filter {
      isAsked && $0.severity == .info && !$0.isAboutLogs && !$0.isEmptyService
    }
    // Do not drop these entries if they are the whole answer.
    let weight: Entry.Importance = isAsked && isQuiet && wording.tasks.isEmpty ? .fault : .ordinary
    // Users notice frequent errors in the log, and unhealthy instances in the console.
    func isPlain(_ one: Facts.Finding) -> Bool {
      !isAsked && (one.isFrequent || one.matches(.healthCheckFailing))
    }
    let ordered = notices.filter(isPlain) + notices.filter { !isPlain($0) } + remarks
    let reported = ordered.grouped(by: \.kind).prefix(ShortAnswerBuilder.maxNames).map { alike in
      if let entry = entry(ofRedeployed: alike) { return entry }
      let (first, isSeen) = (alike[0], isPlain(alike[0]))
      // Applications log many minor errors of their own.
      let isWeighty = isSeen && facts.input.logs != .applications
      let advice = isAsked || isWeighty && first.isOngoing ? first.advice : []
      let says = title(
        of: alike, then: outcome(alike),
        isSeen ? SimilarFindingsWording(wording).pauses(in: alike) : "")
      return Entry(
        at: first.interval.from ?? 0,
        time: isSeen && first.isOngoing ? since(first.interval.from) : time(of: alike),
        statements: task(says, advice) + why(first),
        weight: isWeighty ? .fault : weight, evidence: first.evidence)
    }
    // Failed requests whose instance is unknown.
    let open = Set(facts.unresolvedIssues.compactMap(\.operation))
    let unnamed = selection.remaining(
      facts.operations.borrowed.filter { $0.isUnnamedFailure && !open.contains($0.id) }
    )
    .prefix(ShortAnswerBuilder.maxNames)
    let others = reported + unnamed.compactMap { entry($0, .context) }
    let all = facts.operations
    let asked = all.borrowed.indices { $0.isAsked || $0.setsZeroWeight }.filter {
      !operations.contains($0)
    }
    guard asked.count > ShortAnswerBuilder.maxListedOperations else {
      return others + asked.compactMap { entry(all[$0], .ordinary) }
    }
    let counts = asked.grouped { all[$0].kind }.map { alike in
      words(WordingReport.operationCount(count: alike.count, kind: all[alike[0]].kind))
    }
    let says = words(WordingAnswer.operations(counts: counts.joined(separator: words.comma)))
    let span = Facts.Interval(from: all[asked[0]].began, to: all[asked[asked.count - 1]].began)
    return others + [
      Entry(
        at: span.from ?? 0, time: clock.span(span), statements: [Statement(.harm, says)],
        weight: .ordinary)
    ]
  }

  /// The entry for offline instances that are online after a restart of their provider; nil for other notices.
  private func entry(ofRedeployed alike: [Facts.Finding]) -> Entry? {
    let first = alike[0]
    guard first.matches(.offlineForgotten, .record), first.isOngoing,
      let from = first.interval.from, let back = first.measured[.backAfterMs].map({ from + $0 })
    else { return nil }
    let hasDeregistered = facts.operations.borrowed.contains { one in
      one.kind == .deregister && one.subject.isSame(as: first.subject)
        && one.began.map { from <= $0 && $0 <= back } == true
    }
    guard hasDeregistered else { return nil }
    return Entry(
      at: back, time: time(back),
      statements: [Statement(.harm, title(of: alike, then: words(WordingAnswer.redeployed)))],
      weight: .ordinary, evidence: first.evidence)
  }

  /// True for a notice that would distract from the rest of the answer.
  ///
  /// These are internals that affect no instance, and minor errors next to an incident of a cluster.
  private func isSideIssue(_ notice: Facts.Finding) -> Bool {
    guard facts.input.isHistory else { return false }
    return notice.matches(.verifyLoop)
      || lead != nil && facts.nodes.count > 1 && notice.isLoggedError
  }

  func entry(_ operation: Facts.Operation, _ weight: Entry.Importance) -> Entry? {
    guard let says = OperationWording(wording).sentence(operation) else { return nil }
    let at = operation.began
    return Entry(
      at: at ?? 0, time: time(at), statements: [Statement(.harm, says)], weight: weight,
      isFailedRequest: operation.status ?? 0 >= 400, evidence: operation.evidence)
  }

  /// The maximum number of ordinary operations listed individually.
  private static let maxListedOperations = 4
}
