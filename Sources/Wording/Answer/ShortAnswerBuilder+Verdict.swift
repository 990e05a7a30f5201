import Primitives

/// The first and the last sentence of the answer.
extension ShortAnswerBuilder {
  private var problems: [Facts.Finding] {
    standaloneFindings.filter { $0.severity >= .warning || $0.isLoggedError }
  }

  /// True if the input is a short excerpt that contains errors.
  var isAboutErrors: Bool { !facts.input.isHistory && problems.contains(where: \.isLoggedError) }

  private var isQuiet: Bool {
    facts.nodeProblems.isEmpty && facts.unresolvedIssues.isEmpty && problems.isEmpty
      && facts.wrongListings.isEmpty
  }

  /// True for a few lines whose errors are all harmless, so that the others are what the user asks about.
  private var showsMoreThanHarmlessErrors: Bool {
    isAboutErrors && (facts.showsChange || !facts.readings.isEmpty) && facts.nodeProblems.isEmpty
      && problems.allSatisfy { $0.disposition == .harmless }
  }

  /// The verdict, given the numbers of entries to do and to check.
  func verdict(toDo: Int, toCheck: Int) -> ShortAnswer.Verdict {
    if toDo > 0 {
      let says: WordingVerdict =
        toCheck > 0 ? .both(checks: toCheck, count: toDo) : .toDo(count: toDo)
      return .init(state: .toDo, headline: words(says))
    }
    if toCheck > 0 {
      return .init(
        state: .toCheck, headline: words(WordingVerdict.toCheck(count: toCheck)))
    }
    if !unfinishedStarts().isEmpty {
      return .init(state: .unknown, headline: words(WordingAnswer.endsInStart))
    }
    if let stale = staleListVerdict() { return stale }
    let quiet = QuietVerdict(wording).verdict
    let unseen = askedTimelines.flatMap(\.nodesNotShown)
    if !unseen.isEmpty, quiet.state != .unknown {
      return .init(
        state: .unknown,
        headline: words(WordingVerdict.notShown(nodes: wording.enumeration(unseen))))
    }
    if isQuiet || showsMoreThanHarmlessErrors { return quiet }
    // An all-clear requires logs that were fully read and understood.
    let isFew = isAboutErrors && facts.inputProblems.isEmpty
    return quiet.state == .unknown
      ? .init(state: .unknown, headline: words(isFew ? WordingVerdict.noCertainFault : .incomplete))
      : .init(
        state: .over, headline: words(WordingVerdict.noTask))
  }

  /// A sentence on how many incidents there were and whether they are over; empty if the input cannot show that.
  func incidentCount(after verdict: ShortAnswer.Verdict) -> RichText {
    guard facts.input.isHistory else { return RichText() }
    let all = wording.incidents
    guard !all.isEmpty else {
      let isComplete = verdict.state != .well && QuietVerdict(wording).verdict.state == .well
      return isComplete ? words(WordingVerdict.noIncident) : RichText()
    }
    let open = all.filter { !$0.isOver }
    let ends = all.compactMap(\.interval.to)
    let count = all.count
    // Undated times cannot be compared with dated ones.
    let end = Set(ends.map(SyntheticTime.holds)).count == 1 ? time(ends.max()) : nil
    let message: WordingVerdict =
      if open.isEmpty {
        end.map { .overSince(count: count, time: $0) } ?? .over(count: count)
      } else if open.flatMap(\.tasks).contains(where: \.isCertain) {
        open.count == count ? .notOver(count: count) : .someNotOver(count: count, open: open.count)
      } else {
        open.count == count
          ? .mayNotBeOver(count: count) : .someMayNotBeOver(count: count, open: open.count)
      }
    return words(message)
  }

  /// The closing sentence: what to investigate and, unless the first line has that, when the problems ended.
  func closing(hasTasks: Bool, isEndKnown: Bool) -> RichText {
    if facts.input == .answers { return isQuiet ? RichText() : words(WordingRegistry.addLogs) }
    if facts.input == .responses { return RichText() }
    if !facts.readings.isEmpty, isQuiet || showsMoreThanHarmlessErrors {
      return facts.readings.map { wording.localized($0) }.joined(separator: words.gap)
    }
    guard !isQuiet else {
      if !facts.input.hasRecords || facts.inputProblems.contains(where: \.isRejection) {
        return RichText()
      }
      let isUnknown = facts.nodes.flatMap(\.logs).contains { $0.unmatched > 0 }
      let isOpen =
        !facts.input.isHistory && (isUnknown || !facts.meanings.isEmpty) && facts.shutdown == nil
      let isClean = facts.input.logs == .applications && !isUnknown
      if isOpen, facts.showsChange { return words(WordingAnswer.changeShown) }
      if isOpen { return words(isClean ? WordingAnswer.noFaultShown : .noErrorShown) }
      // Users will see these lines in the logs and wonder about them.
      let harmless = facts.harmless.reduce(0) { $0 + $1.count }
      return harmless > 0 && facts.meanings.isEmpty
        ? words(WordingAnswer.harmlessLines(count: harmless)) : RichText()
    }
    guard !facts.nodeProblems.isEmpty else {
      // Suggest a bug only if no cause is known.
      let isOpen = !problems.contains { $0.isLeftToDo || $0.isUnsettledError && !$0.mayBeBug }
      let mayBeBug = hasTasks && isAboutErrors && isOpen
      let version = mayBeBug ? words(WordingAnswer.suspectVersion) + words.gap : RichText()
      if let from = facts.span.from, let to = facts.span.to, to - from < Facts.minCoverageMs,
        facts.shutdown == nil, problems.contains(where: \.isUnsettledError)
      {
        return version + words(WordingAnswer.tooShort)
      }
      if hasTasks, isAboutErrors { return version + words(WordingAnswer.unproved) }
      // For longer logs the answer does not list every notice.
      let listed = problems.filter {
        !facts.input.isHistory || $0.severity >= .warning
      }
      if !hasTasks, facts.input != .history(.applications) || facts.lastStarts.isEmpty,
        problems.allSatisfy({ $0.isStatedByLog && $0.healed == true }),
        let over = areOver(listed)
      {
        return isEndKnown && !wording.incidents.isEmpty ? RichText() : over
      }
      let areNodesWell =
        facts.includesNodeProblems && facts.input.isHistory && facts.input.logs != .requests
        && problems.allSatisfy { $0.isAboutInstance || isApplicationNotice($0) }
        && lags.isEmpty
        && facts.wrongListings.allSatisfy {
          $0.mechanism == .cameBack || $0.mechanism == .requestFailed
        }
        && problems.allSatisfy { $0.calls == nil && !$0.isIgnoredList }
        && !problems.contains(where: \.isFromAnswers)
      return areNodesWell ? words(WordingAnswer.noTrouble) : RichText()
    }
    // Ongoing problems are listed as tasks instead.
    let isFailing = standaloneFindings.contains { $0.isLoggedError && $0.isLeftToDo }
    guard !isFailing, facts.nodeProblems.allSatisfy(\.isOver) else { return RichText() }
    // A past restart or slowdown of a single server says nothing about its tasks.
    let isSingle =
      facts.nodes.count == 1
      && facts.nodeProblems.allSatisfy { [.down, .slow, .logHole].contains($0.kind) }
    let isRoutine = isSingle && facts.nodeProblems.allSatisfy { $0.kind == .down }
    if isSingle && hasTasks || isRoutine { return RichText() }
    let end = isEndKnown ? nil : time(facts.nodeProblems.compactMap(\.interval.to).max())
    let says = end.map { words(WordingVerdict.recovered(time: $0)) } ?? RichText()
    // A misconfiguration that ended has been fixed, so earlier problems need no advice.
    let fixTimes = facts.nodeProblems.filter { $0.kind == .misconfigured }.compactMap(
      \.interval.to)
    let advised = NodeProblemGroup.of(facts.nodeProblems).lazy
      .filter { one in
        !selection.has(.step(for: one.first.id)) && isRecent(one.interval)
          && fixTimes.allSatisfy { $0 < one.interval.to ?? .max }
      }
      .compactMap { ProblemGroupWording(wording).advice($0).first }
    let step = advised.first.map {
      words(WordingVerdict.againstRepeat(step: wording.words.clause($0)))
    }
    return [says, step.map(wording.asSentence) ?? RichText()].joined(separator: words.gap)
  }

  /// True for a minor error of an application that is no sign of a node's failure, such as an empty list.
  ///
  /// Beside an incident it may be a symptom, so the answer then makes no claim about the nodes.
  private func isApplicationNotice(_ one: Facts.Finding) -> Bool {
    facts.input.logs != .applications && one.severity == .notice && one.lost == nil
      && !one.isUnsettledError && wording.incidents.isEmpty
      && !one.nodes.affected.isEmpty && one.nodes.affected.allSatisfy(facts.applications.contains)
  }

  /// A sentence with the time of the last error, or nil if that is unknown.
  private func areOver(_ errors: [Facts.Finding]) -> RichText? {
    let ends = errors.compactMap(\.interval.to)
    // Undated times cannot be compared with dated ones.
    guard Set(ends.map(SyntheticTime.holds)).count == 1 else { return nil }
    return time(ends.max()).map {
      words(WordingAnswer.errorsOver(time: $0))
    }
  }
}
