import Primitives

// The "what happened" part of the answer, and its entries for faults that have ended.
extension ShortAnswerBuilder {
  /// The entries about past events, in time order.
  func happened() -> [Entry] {
    let pastProblems = selection.remaining(facts.nodeProblems).filter(\.isOver)
    var all = byIncident(pastProblems).flatMap(entries(ofProblems:)) + otherConsequences()
    // The indices of the operations that need no further entry.
    var described = Set(lags + all.flatMap(\.failedOperations))
    described.formUnion(facts.operations.borrowed.indices { selection.has(.item($0.id)) })
    all += wrongListingEntries()
    all += pastFaults(described: &described)
    all += operationsBehindIssues(described: &described)
    all += notices() + unnamedFailures() + ordinaryOperations(besides: described)
    all += [stillEmpty(), lastOwnError()].compactMap(\.self)
    return (all + pastFailedCalls() + consumerEntries()).sorted { $0.at < $1.at }
  }

  /// Separates what belongs to different incidents, whose periods one line must not join.
  func byIncident<Part: Identifiable<String>>(_ parts: [Part]) -> [[Part]] {
    parts.grouped { wording.numbers[id: $0.id] }
  }

  // MARK: node problems

  /// The answer entries for past or ongoing node problems.
  ///
  /// A rolling restart, a repeated problem of one node, and a problem of many nodes are each one entry.
  func entries(ofProblems problems: [Facts.NodeProblem]) -> [Entry] {
    let statements = StatementBuilder(wording)
    // The plan tests a node before it stops it, and a test after that would fail.
    let plan = wording.diagnosis.plan
    let isTested = plan.test != nil && lead.flatMap { plan.step(for: $0.incident) } != nil
    return NodeProblemGroup.of(isTested ? problems.map(\.withoutProbe) : problems).map { group in
      let first = group.first
      // Ongoing problems all report the same missing instances.
      let isCounted = lead?.harms.contains { $0.kind == .missing } == true
      let blocking = group.all.filter { !isCounted && !$0.missingInstances.isEmpty }.prefix(1)
      let missing = blocking.flatMap { statements.missingInstances(.impact, during: $0) }
      let caused = consequences(of: group.all)
      let effects =
        selection.selecting(missing)
        + caused.map { alike in Statement(.impact) { describe(alike) } }
      let advice = first.isOver ? [] : ProblemGroupWording(wording).advice(group)
      var entry = Entry(
        at: first.interval.start,
        time: wording.period(group.all.faultInterval, isOver: first.isOver),
        statements: task(
          wording.asSentence(describe(group)), of: group.all.count == 1 ? first.id : nil,
          advice: advice) + effects,
        commands: group.all.compactMap(\.command).map(words.text),
        isPodFault: first.pod != nil && first.minSeverity >= .warning,
        failedOperations: caused.compactMap(failedOperation), evidence: first.evidence)
      // As code, the command is not broken across lines.
      if let test = first.test, let step = entry.statements.firstIndex(where: { $0.role == .step })
      {
        entry.statements[step].text = entry.statements[step].text.plainText
          .split(separator: words.text(test), omittingEmptySubsequences: false)
          .map { RichText(String($0)) }.joined(separator: words.code(test))
      }
      if first.isOver {
        let isRoutine = facts.nodes.count == 1 && first.isPlainDowntime && effects.isEmpty
        entry.weight = isRoutine ? .context : .outage
      } else {
        entry.keepsAdvice = wording.consequences(of: first).contains(where: \.isMalfunction)
      }
      return entry
    }
  }

  /// The first kinds of effects that node problems had on instances, and that no other part of the answer describes.
  private func consequences(of problems: [Facts.NodeProblem]) -> [[Facts.Finding]] {
    let all = selection.remaining(problems.flatMap { wording.consequences(of: $0) }).borrowed
      .filter { needsEntry($0) && $0.isAboutInstance && !$0.matches(.wrongListing) }
    return Array(all.grouped(by: \.kind).prefix(Self.maxNames))
  }

  /// Entries for the effects of the past node problems that the lead or an incident line names.
  private func otherConsequences() -> [Entry] {
    var incidents = incidentLines.map(\.incident)
    if incidents.isEmpty, let lead { incidents = [lead.incident] }
    return incidents.flatMap { incident in
      consequences(of: incident.nodeProblems.filter { $0.isOver && selection.has(.item($0.id)) })
    }.map { alike in
      var entry = event(describe(alike), at: alike[0].interval.from, evidence: alike[0].evidence)
      entry.isFailedRequest = alike[0].matches(.operationFailed)
      entry.failedOperations = [failedOperation(alike)].compactMap(\.self)
      return entry
    }
  }

  /// The index of the operation whose failure the title of these findings states, if there is one.
  private func failedOperation(_ alike: [Facts.Finding]) -> Int? {
    alike[0].matches(.operationFailed) ? wording.index.operation(of: alike[0]) : nil
  }

  private func describe(_ consequences: [Facts.Finding]) -> RichText {
    title(of: consequences, then: DropWording(wording).recovery(from: consequences))
  }

  /// The title of a group of node problems, with the nodes or times if there are several.
  private func describe(_ group: NodeProblemGroup) -> RichText {
    let title = ProblemGroupWording(wording).title(group)
    if group.isFolded, group.names.count != 1 {
      return title + words.colon + wording.abbreviatedNodes(group.names)
    }
    guard !group.isFolded, group.all.count > 1 else { return title }
    var times = group.all.map { wording.period($0.interval, isOver: $0.isOver) }
    // Restarts of a single node are not a rolling restart.
    let isRolling = group.first.isRestart && group.names.count > 1
    if isRolling { times = zip(group.all, times).map { "\(wording.list($0.nodes)) \($1)" } }
    let label = isRolling ? words(WordingAnswer.restarts) : title
    return label + words.colon + times.joined(separator: words.comma)
  }

  // MARK: other faults

  /// True for a fault, unless the entry of its failed calls or of its late operation describes it.
  private func needsEntry(_ finding: Facts.Finding) -> Bool {
    guard finding.severity >= .warning, !finding.isAboutCalls else { return false }
    guard finding.matches(anyOf: .syncDelay, .syncMissing, .splitView),
      let operation = wording.index.operation(of: finding)
    else { return true }
    return !facts.operations[operation].isOverdue
  }

  /// Entries for faults that have ended, one per kind and incident.
  private func pastFaults(described: inout Set<Int>) -> [Entry] {
    let symptoms = facts.disconnectionSymptoms(among: standaloneFindings)
    let faults = remainingFindings.borrowed.filter {
      !$0.isOngoing && needsEntry($0) && !symptoms.contains($0.id)
    }
    return faults.grouped(by: \.kind).flatMap(byIncident).map { alike in
      guard !alike[0].isAboutInstance, alike[0].healed == true else {
        return entry(ofInstanceFaults: alike, described: &described)
      }
      return isApplicationHistory ? entry(ofApplications: alike) : entry(ofNodeFaults: alike)
    }
  }

  /// One entry for similar faults of nodes, with their duration and advice for the next time.
  private func entry(ofNodeFaults alike: [Facts.Finding]) -> Entry {
    let fault = alike[0]
    let period = alike.wholeInterval
    var entry = event(title(of: alike), at: fault.interval.from, label: clock.span(period))
    entry.evidence = fault.evidence
    if isRecent(period), fault.severity == .critical { entry.weight = .outage }
    let advice = isRecent(period) && !hasTask(like: fault) ? fault.advice : []
    if fault.isLoggedError, isHistory {
      entry.statements[0] = Statement(.harm) {
        paragraph(title(of: alike), SimilarFindingsWording(wording).pauses(in: alike))
      }
      // In long logs other events matter more than this advice, so give it its own line, which is dropped first.
      if !alike.allSatisfy(isResolvedByRestart) { entry.statements += first(.action, of: advice) }
    } else {
      entry.statements += first(.step, of: advice) + why(fault)
    }
    return entry
  }

  /// One entry for similar faults of instances, preceded by the operation that caused the first.
  private func entry(ofInstanceFaults alike: [Facts.Finding], described: inout Set<Int>) -> Entry {
    let fault = alike[0]
    var lines = [Statement(.harm) { title(of: alike, then: outcome(alike)) }]
    var at = fault.interval.from
    if let index = wording.index.operation(of: fault), described.insert(index).inserted,
      !fault.matches(.operationFailed),
      let request = OperationWording(wording).sentence(facts.operations[index])
    {
      lines[0].role = .impact
      lines.insert(Statement(.harm, request), at: 0)
      at = facts.operations[index].began ?? at
    }
    if fault.matches(.instanceExpired, .overdue) {
      lines += [Statement(.impact, wording.localized(fault.text))] + first(.step, of: fault.advice)
      at = fault.interval.to
    }
    let time = lines.count > 1 ? time(at) : time(of: alike)
    return Entry(at: at ?? 0, time: time, statements: lines, evidence: fault.evidence)
  }

  /// An entry for services that are still empty but are not tasks, the most recently emptied first.
  private func stillEmpty() -> Entry? {
    func since(_ empty: Facts.Finding) -> Int64 {
      empty.interval.end - (empty.measured[.emptyMs] ?? 0)
    }
    let all = remainingFindings.borrowed.filter { $0.isStillEmpty }.sorted(on: since, by: >)
    guard let last = all.first, let first = all.last else { return nil }
    let names = wording.abbreviatedList(
      all.compactMap { wording.name($0.subject) }, 2 * Self.maxNames, separator: words.listComma)
    let period = Facts.Interval(from: since(first), to: since(last))
    return event(
      words(WordingAnswer.stillEmpty(count: all.count, names: names)), at: period.start,
      label: span(period), weight: isRecent(period) ? .outage : .context, evidence: last.evidence)
  }

  /// A sentence on whether dropped instances or empty services came back; empty for other findings.
  func outcome(_ alike: [Facts.Finding]) -> RichText {
    alike.contains { $0.isEmptyService && $0.healed != true }
      ? words(WordingAnswer.mayBeBack(count: alike.count))
      : DropWording(wording).recovery(from: alike)
  }

  /// The findings' time range, or only the first start time if any is ongoing.
  func time(of alike: [Facts.Finding]) -> RichText? {
    alike.contains(where: \.isOngoing) ? time(alike[0].interval.from) : span(alike.wholeInterval)
  }

  func hasTask(like finding: Facts.Finding) -> Bool {
    wording.tasks.map(\.kind).contains(.findings(like: finding))
  }

  /// True if the node was restarted after this error, so that it needs no advice.
  private func isResolvedByRestart(_ error: Facts.Finding) -> Bool {
    facts.nodeProblems.contains {
      $0.kind == .down && $0.isOver && $0.nodes == error.nodes.affected
        && error.interval.ends(before: $0.interval.to ?? .min)
    }
  }
}
