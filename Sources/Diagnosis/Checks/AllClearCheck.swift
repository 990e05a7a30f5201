import Analysis
import Detectors
package import Primitives

/// Decides whether a report without findings may say that nothing went wrong.
package enum AllClearCheck {
  // The input shows that all is well.
  case nothingWrong, nothingWrongLately
  /// Less than a full all-clear: the report is narrowed, or a service became empty without a request.
  case noTask
  case answersAgree(nodes: Int, instances: Int)
  case memberListsAgree, instanceListsAgree

  // The input cannot show it.
  case rejectedInput, nothingRead, allFiltered, onlyCollections, onlyRequests, incomplete
  case notUnderstood(records: Int64, unknown: Int64)
  case nothingInRest, missingAnswers, notComparable
  /// There are so few lines that the answer says what they mean instead.
  case tooFewLines

  package init(_ facts: Facts) {
    if facts.inputProblems.contains(where: \.isRejection) {
      self = .rejectedInput
    } else if let answers = facts.registry, !facts.input.hasRecords {
      self = Self.ofAnswers(answers, in: facts)
    } else if facts.input == .responses {
      self = Self.ofLists(in: facts)
    } else {
      self = Self.gap(in: facts) ?? Self.ofCompleteLogs(in: facts)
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
  private static func gap(in facts: Facts) -> Self? {
    let logs = facts.nodes.flatMap(\.logs)
    let understood = logs.reduce(0) { $0 + $1.matched + $1.known }
    let missed = logs.reduce(0) { $0 + $1.unmatched }
    guard understood + missed > 0 else { return .nothingRead }
    // Most application lines are expected to match no pattern, and every error is reported anyway.
    guard missed <= understood || facts.input == .history(.applications) else {
      return .notUnderstood(records: understood + missed, unknown: missed)
    }
    let filters = facts.otherFilters.map(\.option)
    let hidesOnlyThePast =
      facts.showsAllTasks && filters.allSatisfy(["--since", "--until", "--incident"].contains)
    guard filters.isEmpty || hidesOnlyThePast else { return .allFiltered }
    if logs.allSatisfy({ $0.log == LogKind.jvm.name }) { return .onlyCollections }
    if facts.input.logs == .requests { return .onlyRequests }
    if facts.inputProblems.contains(where: \.isFullTable) { return .incomplete }
    guard facts.unreadNodes.isEmpty, facts.inputProblems.isEmpty else { return .nothingInRest }
    return facts.meanings.isEmpty ? nil : .tooFewLines
  }

  private static func ofCompleteLogs(in facts: Facts) -> Self {
    let emptied = facts.findings.borrowed.filter { $0.isEmptyService && $0.severity > .info }
    var unexplained = Set(emptied.map(\.subject.serviceOnly))
    facts.operations.borrowed.visit {
      if !unexplained.isEmpty, $0.isAsked { unexplained.remove($0.subject.serviceOnly) }
    }
    let isAll = facts.filters.isEmpty && unexplained.isEmpty
    guard facts.skippedWithErrors.isEmpty else { return isAll ? .nothingInRest : .incomplete }
    guard isAll else { return .noTask }
    return facts.older == nil ? .nothingWrong : .nothingWrongLately
  }
}

extension Facts {
  /// The filters other than `--about`.
  package var otherFilters: [Filter] { filters.filter { $0.option != "--about" } }

  /// The rules whose findings the user has asked for.
  package var askedRules: [InputText] { filters.filter { $0.option == "--only" }.map(\.value) }
}
