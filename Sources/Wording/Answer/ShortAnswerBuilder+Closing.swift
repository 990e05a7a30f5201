// The last sentences of the answer.
extension ShortAnswerBuilder {
  /// What to investigate and, unless the first line has that, when the problems ended.
  func closing(isEndKnown: Bool) -> RichText? {
    if facts.input == .responses { return nil }
    if facts.input == .answers { return isQuiet ? nil : words(WordingRegistry.addLogs) }

    if isQuiet { return closingOfQuietLogs.map { words($0) } }
    guard facts.nodeProblems.isEmpty else { return closingOnNodeProblems(isEndKnown: isEndKnown) }
    if let doubt = doubtAboutErrors {
      return paragraph(mayBeBug ? words(WordingAnswer.suspectVersion) : nil, words(doubt))
    }
    guard let end = endOfErrors else { return areNodesWell ? words(WordingAnswer.noTrouble) : nil }
    if isEndKnown, !wording.incidents.isEmpty { return nil }
    return words(WordingAnswer.errorsOver(time: end))
  }

  private var hasTasks: Bool { !wording.tasks.isEmpty }

  private var closingOfQuietLogs: WordingAnswer? {
    guard facts.input.hasRecords, !facts.inputProblems.contains(where: \.isRejection)
    else { return nil }
    let isUnderstood = !facts.nodes.flatMap(\.logs).contains { $0.unmatched > 0 }
    // A user who asks about the lines of a shutdown did not expect it.
    if facts.shutdown != nil, case .tooFewLines = wording.verdict.basis {
      return .stoppedFromOutside
    }
    if !isHistory, facts.shutdown == nil, !isUnderstood || !facts.excerpt.isEmpty {
      if facts.excerptShowsEvent { return nil }
      return facts.input.logs == .applications && isUnderstood ? .noFaultShown : .noErrorShown
    }
    // Users will see these lines in the logs and wonder about them.
    let harmless = facts.harmless.reduce(0) { $0 + $1.count }
    guard harmless > 0, facts.excerpt.isEmpty else { return nil }
    return .harmlessLines(count: harmless)
  }

  /// Why the input cannot settle its errors, if it cannot.
  private var doubtAboutErrors: WordingAnswer? {
    if let from = facts.span.from, let to = facts.span.to, to - from < Facts.minCoverageMs,
      facts.shutdown == nil, problems.contains(where: \.isUnsettledError)
    {
      return .tooShort
    }
    return hasTasks && isAboutErrors ? .unproved : nil
  }

  /// A bug is suggested only if no cause is known.
  private var mayBeBug: Bool {
    guard hasTasks, isAboutErrors, !problems.contains(where: \.isLeftToDo) else { return false }
    return problems.filter(\.isUnsettledError).allSatisfy(\.mayBeBug)
  }

  /// The time of the last error, if all problems are errors that have ended.
  private var endOfErrors: RichText? {
    // The sentence on the last starts says more.
    if isApplicationHistory, !facts.lastStarts.isEmpty { return nil }
    guard !hasTasks, problems.allSatisfy({ $0.isStatedByLog && $0.healed == true })
    else { return nil }
    // For longer logs the answer does not list every notice.
    return lastEnd(of: problems.filter { !isHistory || $0.severity >= .warning }.map(\.interval))
  }

  /// True if the logs would show a fault of a node, and no problem points to one.
  private var areNodesWell: Bool {
    let hasAllNodes = wording.verdict.gaps.allSatisfy { $0.log != nil }
    guard facts.includesNodeProblems, isHistory, hasAllNodes, facts.input.logs != .requests,
      lags.isEmpty,
      facts.wrongListings.allSatisfy(\.isDueToRequest),
      !problems.contains(where: { $0.isAboutCalls || $0.isIgnoredList || $0.isFromAnswers })
    else { return false }
    return problems.allSatisfy { $0.isAboutInstance || isApplicationNotice($0) }
  }

  /// True for a minor error of an application that is no sign of a node's failure, such as an empty list.
  private func isApplicationNotice(_ finding: Facts.Finding) -> Bool {
    // Beside an incident it may be a symptom, so the answer then makes no claim about the nodes.
    guard wording.incidents.isEmpty, facts.input.logs != .applications,
      finding.severity == .notice, finding.lost == nil, !finding.isUnsettledError
    else { return false }
    let nodes = finding.nodes.affected
    return !nodes.isEmpty && nodes.allSatisfy(facts.applications.contains)
  }

  private func closingOnNodeProblems(isEndKnown: Bool) -> RichText? {
    // Ongoing problems are listed as tasks instead.
    guard !standaloneFindings.hasErrorLeftToDo, facts.nodeProblems.allSatisfy(\.isOver)
    else { return nil }
    // A past restart or slowdown of a single server says nothing about its tasks.
    let isRoutine = facts.nodeProblems.allSatisfy {
      $0.kind == .down || hasTasks && [.slow, .logHole].contains($0.kind)
    }
    if facts.nodes.count == 1, isRoutine { return nil }
    let end = isEndKnown ? nil : time(facts.nodeProblems.compactMap(\.interval.to).max())
    return paragraph(end.map { words(WordingVerdict.recovered(time: $0)) }, followUp)
  }

  private var followUp: RichText? {
    // A misconfiguration that ended has been fixed, so earlier problems need no advice.
    let fixes = facts.nodeProblems.filter { $0.kind == .misconfigured }.compactMap(\.interval.to)
    for group in NodeProblemGroup.of(facts.nodeProblems) {
      guard !selection.has(.step(for: group.first.id)), isRecent(group.interval),
        fixes.allSatisfy({ $0 < group.interval.upperBound }),
        let advice = ProblemGroupWording(wording).advice(group).first
      else { continue }
      return wording.asSentence(words(WordingVerdict.followUp(step: words.clause(advice))))
    }
    return nil
  }
}
