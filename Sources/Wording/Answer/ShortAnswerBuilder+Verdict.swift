import Primitives

// The first line of the answer, and the caveats that limit it.
extension ShortAnswerBuilder {
  typealias Verdict = ShortAnswer.Verdict

  /// The warnings and logged errors that no node problem or unresolved issue covers.
  var problems: [Facts.Finding] {
    standaloneFindings.borrowed.filter { $0.severity >= .warning || $0.isLoggedError }
  }

  /// True if the input is a short excerpt that contains errors.
  var isAboutErrors: Bool { !isHistory && standaloneFindings.contains(where: \.isLoggedError) }

  var isQuiet: Bool {
    facts.nodeProblems.isEmpty && facts.unresolvedIssues.isEmpty && facts.wrongListings.isEmpty
      && problems.isEmpty
  }

  /// True if nothing went wrong, or if a few lines have only harmless errors and the user asks about the others.
  var hasNoFault: Bool {
    if isQuiet { return true }
    guard isAboutErrors, facts.nodeProblems.isEmpty else { return false }
    let showsMore = facts.excerpt.contains { $0.effect != .routine && !$0.isKnownError }
    return showsMore && problems.allSatisfy { $0.disposition == .harmless }
  }

  /// The verdict, given the numbers of entries to do and to check.
  func verdict(toDo: Int, toCheck: Int) -> Verdict {
    var verdict =
      switch (toDo, toCheck) {
      case (0, 0): verdictWithoutTasks()
      case (0, _): verdict(.toCheck, WordingVerdict.toCheck(count: toCheck))
      case (_, 0): verdict(.toDo, WordingVerdict.toDo(count: toDo))
      default: verdict(.toDo, WordingVerdict.both(checks: toCheck, count: toDo))
      }
    if facts.missesRequests { verdict.limit = words.gap + words(WordingVerdict.requestsUnseen) }
    verdict.isAllClear = verdict.isClear && wording.verdict.isAllClear
    return verdict
  }

  func verdict(_ state: Verdict.State, _ headline: some MessageArgument) -> Verdict {
    .init(state: state, headline: words(headline))
  }

  private func verdictWithoutTasks() -> Verdict {
    if !unfinishedStarts().isEmpty { return verdict(.unknown, WordingAnswer.endsInStart) }
    if let stale = staleListVerdict() { return stale }
    if !wording.verdict.unprovedEnds.isEmpty { return verdict(.unknown, WordingVerdict.endUnseen) }
    let quiet = QuietVerdict(wording).verdict
    // An all-clear requires logs that were fully read and understood.
    let isComplete = quiet.state != .unknown || wording.verdict.basis.isOnlyNarrow
    // An answer about one name is a full answer about that name, and its notes count the other tasks.
    if isComplete, facts.hiddenTaskCount > 0, !facts.otherFilters.isEmpty {
      return verdict(.unknown, WordingVerdict.hidesTasks(count: facts.hiddenTaskCount))
    }
    if quiet.state == .unknown, hasNoFault { return quiet }
    guard isComplete else {
      let isFew = isAboutErrors && facts.inputProblems.isEmpty
      return verdict(.unknown, isFew ? WordingVerdict.noCertainFault : .incomplete)
    }
    guard facts.connectionsWithoutListing.isEmpty else {
      return verdict(.unknown, WordingConnection.verdict)
    }
    let unseen = InstanceLives(wording).askedTimelines.flatMap(\.nodesNotShown)
    guard unseen.isEmpty else {
      return verdict(.unknown, WordingVerdict.notShown(nodes: wording.enumeration(unseen)))
    }
    if wording.verdict.lacksOlderLogs { return verdict(.unknown, WordingVerdict.noTaskInPeriod) }
    return hasNoFault ? quiet : verdict(.over, WordingVerdict.noTask)
  }

  /// How many incidents there were and whether they are over; nil if the input cannot show that.
  func incidentCount(after verdict: Verdict) -> WordingVerdict? {
    guard isHistory, facts.connectionsWithoutListing.isEmpty else { return nil }
    let count = wording.incidents.count
    guard count > 0 else {
      guard verdict.state != .well, facts.hiddenTaskCount == 0,
        QuietVerdict(wording).verdict.state == .well
      else { return nil }
      return .noIncident
    }
    let open = wording.incidents.filter { !$0.isKnownToBeOver }
    guard !open.isEmpty else {
      let end = lastEnd(of: wording.incidents.map(\.period))
      return end.map { .overSince(count: count, time: $0) } ?? .over(count: count)
    }
    let isCertain = open.contains(where: \.hasCertainTask)
    return switch (isCertain, open.count) {
    case (true, count): .notOver(count: count)
    case (true, _): .someNotOver(count: count, open: open.count)
    case (false, count): .mayNotBeOver(count: count)
    case (false, _): .someMayNotBeOver(count: count, open: open.count)
    }
  }

  /// The latest end; nil if it is unknown, or if undated times would have to be compared with dated ones.
  func lastEnd(of intervals: [Facts.Interval]) -> RichText? {
    let ends = intervals.compactMap(\.to)
    return Set(ends.map(SyntheticTime.holds)).count == 1 ? time(ends.max()) : nil
  }

  /// A sentence for each node that is still starting when its logs end and that no task mentions.
  func unfinishedStarts() -> [RichText] {
    // An excerpt can end anywhere, and unread input may show that the start finished.
    guard !facts.starting.isEmpty, isHistory, facts.inputProblems.isEmpty else { return [] }
    let tasks = wording.tasks.filter(\.isCertain).map { $0.asFinding(among: facts.findings) }
    let reportedNodes = Set(tasks.flatMap(\.nodes.affected))
    let starts = facts.starting.filter { !reportedNodes.contains($0.node) }.prefix(Self.maxNames)
    return starts.compactMap { node, since in
      time(since).map { words(WordingAnswer.notUp(node: node, time: $0)) }
    }
  }

  /// Caveats about faults that the input cannot show.
  ///
  /// A log that is missing altogether matters only if no task was found, and only logs show that raft works.
  func unshown() -> [RichText] {
    if !facts.input.hasRecords, !facts.members.isEmpty {
      guard wording.tasks.isEmpty, facts.leavesRaftUnproved else { return [] }
      return [words(WordingRegistry.raftUnproved)]
    }
    let gaps = (isHistory && !facts.isSearchResult ? wording.verdict.gaps : []).filter { gap in
      gap.kind != .log || wording.tasks.isEmpty
    }
    return VerdictNotes(wording).sentences(on: gaps, unprovedEnds: wording.verdict.unprovedEnds)
  }
}
