import Primitives

// The verdict of a report without findings.
extension Wording {
  /// The verdict without findings: it says that nothing went wrong only if the logs can show that.
  func quiet() -> ShortAnswer.Verdict {
    func unknown(_ says: RichText) -> ShortAnswer.Verdict { .init(state: .unknown, headline: says) }
    if facts.inputProblems.contains(where: \.isRejection) {
      return unknown(words(WordingScope.rejectedInput))
    }
    if let answers = facts.registry, !facts.input.hasRecords { return verdictOnAnswers(answers) }
    if facts.input == .responses { return verdictOnLists() }
    let logs = facts.nodes.flatMap(\.logs)
    let understood = logs.reduce(0) { $0 + $1.matched + $1.known }
    let missed = logs.reduce(0) { $0 + $1.unmatched }
    guard understood + missed > 0 else { return unknown(words(WordingNote.nothingRead)) }
    // Most application lines are expected to match no pattern, and every error is reported anyway.
    guard missed <= understood || facts.input == .history(.applications) else {
      return unknown(
        words(WordingScope.notUnderstood(records: understood + missed, unknown: missed)))
    }
    let hidesOnlyThePast =
      facts.showsAllTasks
      && otherFilters.allSatisfy { ["--since", "--until", "--incident"].contains($0.option) }
    guard otherFilters.isEmpty || hidesOnlyThePast else {
      return unknown(words(WordingScope.nothingLeft))
    }
    if logs.allSatisfy({ $0.log == LogKind.jvm.name }) {
      return unknown(words(WordingScope.onlyCollections))
    }
    if facts.input.logs == .requests { return unknown(words(WordingScope.onlyRequests)) }
    if facts.inputProblems.contains(where: \.isFullTable) {
      return unknown(words(WordingVerdict.incomplete))
    }
    guard facts.unreadNodes.isEmpty, facts.inputProblems.isEmpty else {
      return unknown(words(WordingScope.nothingInRest))
    }
    guard !facts.meanings.isEmpty else {
      // Avoid a full all-clear if the report is narrowed, or a service became empty without a request.
      let well = facts.older == nil ? WordingNote.nothingWrong : .nothingWrongLately
      let emptied = facts.findings.borrowed.filter { $0.isEmptyService && $0.severity > .info }
      var unexplained = Set(emptied.map(\.subject.serviceOnly))
      facts.operations.borrowed.visit {
        if !unexplained.isEmpty, $0.isAsked { unexplained.remove($0.subject.serviceOnly) }
      }
      let isAll = facts.filters.isEmpty && unexplained.isEmpty
      guard skippedErrors().isEmpty else {
        return unknown(isAll ? words(WordingScope.nothingInRest) : words(WordingVerdict.incomplete))
      }
      return .init(state: .well, headline: isAll ? words(well) : words(WordingVerdict.noTask))
    }
    let harmless = Set(facts.harmless.map(\.pattern))
    let meanings = facts.meanings.prefix(4).map { one in
      words(
        harmless.contains(one.pattern)
          ? WordingScope.meansNoHarm(count: one.count, says: localized(one.says))
          : .means(count: one.count, says: localized(one.says)))
    }
    let all = meanings.joined(separator: words.semicolon)
    // A user who asks about shutdown lines did not expect the shutdown.
    return unknown(
      words(facts.shutdown == nil ? WordingScope.tooFew(meanings: all) : .stopped(meanings: all)))
  }

  /// The verdict on answers of the members that gave no task.
  func verdictOnAnswers(_ answers: Facts.RegistrySummary) -> ShortAnswer.Verdict {
    guard facts.inputProblems.isEmpty, otherFilters.isEmpty else {
      let headline = facts.missingAnswers ?? WordingVerdict.incomplete.message
      return .init(state: .unknown, headline: localized(headline))
    }
    let (nodes, count) = (answers.members.count, answers.instanceCount)
    let says: WordingRegistry =
      nodes > 1 ? .agree(count: count, nodes: nodes) : .single(count: count)
    return .init(state: .well, headline: words(says))
  }

  /// The verdict on instance lists that gave no task.
  func verdictOnLists() -> ShortAnswer.Verdict {
    if facts.responses.nodes == 0, facts.responses.memberLists > 0, facts.inputProblems.isEmpty {
      return .init(state: .well, headline: words(WordingList.membersAgree))
    }
    guard facts.responses.areComparable, facts.inputProblems.isEmpty else {
      return .init(state: .unknown, headline: words(WordingList.notComparable))
    }
    return .init(
      state: .well, headline: words(WordingList.agree(count: facts.responses.nodes)))
  }
}
