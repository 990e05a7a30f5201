import Detectors
package import Primitives

/// Decides whether the input is enough for an all-clear, and why not; `Diagnosis.Verdict` adds the findings.
package enum AllClearCheck {
  // The input shows that all is well.
  case nothingWrong
  /// Less than a full all-clear: the report is narrowed, or a service became empty without a request.
  case noTask
  case answersAgree(nodes: Int, instances: Int)
  case memberListsAgree, instanceListsAgree

  // The input cannot show it.
  case rejectedInput, nothingRead, onlyCollections, onlyRequests, incomplete
  /// Rules or thresholds were changed, so that the logs may have problems that nothing looked for.
  case allFiltered
  case noNamingLogs, searchResults, gaps, olderLogsUnread
  case notUnderstood(records: Int64, unknown: Int64)
  case nothingInRest, missingAnswers, notComparable
  /// There are so few lines that the answer says what they mean instead.
  case tooFewLines

  init(_ facts: Facts, gaps: [Facts.Gap]) {
    if facts.inputProblems.contains(where: \.isRejection) {
      self = .rejectedInput
    } else if let answers = facts.registry, !facts.input.hasRecords {
      self = Self.ofAnswers(answers, in: facts)
    } else if facts.input == .responses {
      self = Self.ofLists(in: facts)
    } else {
      self = Self.limit(of: facts, gaps: gaps) ?? Self.ofCompleteLogs(in: facts)
    }
  }

  /// True if only the filters or the choice of logs rule out an all-clear, and all that was given has been read.
  package var isOnlyNarrow: Bool {
    switch self {
    case .allFiltered, .noNamingLogs, .gaps, .olderLogsUnread: true
    default: false
    }
  }

  var showsAllIsWell: Bool {
    switch self {
    case .nothingWrong, .noTask, .answersAgree, .memberListsAgree,
      .instanceListsAgree:
      true
    default: false
    }
  }

  private static func ofAnswers(_ answers: Facts.RegistrySummary, in facts: Facts) -> Self {
    guard facts.inputProblems.isEmpty, facts.otherFilters.isEmpty else {
      return facts.lacksAnswers ? .missingAnswers : .incomplete
    }
    return .answersAgree(nodes: answers.members.count, instances: answers.instanceCount)
  }

  private static func ofLists(in facts: Facts) -> Self {
    guard facts.inputProblems.isEmpty else { return .notComparable }
    if facts.responses.nodes == 0, facts.responses.memberLists > 0 { return .memberListsAgree }
    return facts.responses.areComparable ? .instanceListsAgree : .notComparable
  }

  /// What the logs lack for an all-clear; nil if they lack nothing.
  private static func limit(of facts: Facts, gaps: [Facts.Gap]) -> Self? {
    let logs = facts.nodes.flatMap(\.logs)
    let understood = logs.reduce(0) { $0 + $1.matched + $1.known + $1.unimportant }
    let missed = logs.reduce(0) { $0 + $1.unmatched - $1.unimportant }
    guard understood + missed > 0 else { return .nothingRead }
    // Most application lines are expected to match no pattern, and every error is reported anyway.
    guard missed <= understood || facts.input == .history(.applications) else {
      return .notUnderstood(records: understood + missed, unknown: missed)
    }

    if logs.allSatisfy({ $0.log == LogKind.jvm.name }) { return .onlyCollections }
    if facts.input.logs == .requests { return .onlyRequests }
    if facts.inputProblems.contains(where: \.isFullTable) { return .incomplete }
    guard facts.unreadNodes.isEmpty, facts.inputProblems.isEmpty else { return .nothingInRest }
    guard facts.excerpt.isEmpty else { return .tooFewLines }
    if facts.isSearchResult { return .searchResults }
    let selectsOnlyTime = facts.otherFilters.map(\.option)
      .allSatisfy(["--since", "--until", "--incident"].contains)
    guard selectsOnlyTime else { return .allFiltered }
    if gaps.isEmpty { return nil }
    return facts.showsNoLists ? .noNamingLogs : .gaps
  }

  private static func ofCompleteLogs(in facts: Facts) -> Self {
    let emptied = facts.findings.borrowed.filter { $0.isEmptyService && $0.severity > .info }
    var unexplained = Set(emptied.map(\.subject.serviceOnly))
    facts.operations.borrowed.visit {
      if !unexplained.isEmpty, $0.isAsked { unexplained.remove($0.subject.serviceOnly) }
    }
    let isAll = facts.filters.isEmpty && unexplained.isEmpty
    guard facts.skippedWithErrors.isEmpty else { return isAll ? .nothingInRest : .incomplete }
    guard facts.readFrom == nil else { return .olderLogsUnread }
    return isAll ? .nothingWrong : .noTask
  }
}

extension Facts {
  /// The filters other than `--about`.
  package var otherFilters: [Filter] { filters.filter { $0.option != "--about" } }

  /// True if no log can show what a server listed, and the members were not asked for their lists.
  package var showsNoLists: Bool {
    registry == nil && !nodes.flatMap(\.logs).contains { $0.log.hasPrefix("naming-") }
  }

  /// True for logs of servers in which a request that had no effect leaves no line.
  var lacksAccessLogs: Bool { !servers.isEmpty && nodes(without: .access) == servers }

  /// True if that limits a verdict on instances; a few lines, or a server's other logs, do not allow one anyway.
  package var missesRequests: Bool { lacksAccessLogs && input.isHistory && !showsNoLists }

  /// True if a risk is more than a notice, which rules out a check mark.
  package var hasSeriousRisk: Bool { risks.contains { $0.severity >= .warning } }

  /// The rules whose findings the user has asked for.
  package var askedRules: [InputText] { filters.filter { $0.option == "--only" }.map(\.value) }
}
