import Analysis
import Detectors

/// The summary that opens the short answer on a terminal, and the parts of the report that it already describes.
struct AnswerLead {
  let incident: Incident
  let text: RichText
  /// True if `text` ends with the next step; otherwise the tasks below it give that.
  let hasNextStep: Bool
  /// Ids of the node problems, findings and the operation that need no entry of their own.
  let describedIDs: Set<String>

  /// Creates the lead for the main incident; nil if there is none, or if its entries are the better answer.
  init?(_ sections: ReportSections) {
    guard let incident = sections.incidents.first, Self.needsSummary(incident, in: sections.report)
    else { return nil }
    let summary = IncidentSummary(incident, sections)
    self.incident = incident
    hasNextStep = incident.tasks.isEmpty && !summary.nextStep.isEmpty
    text = hasNextStep ? summary.text : summary.account
    // The summary cites the request of the operation that it describes.
    let operation = incident.operations.prefix(1).first {
      $0.evidence.prefix(1).allSatisfy(summary.evidence.contains)
    }
    describedIDs = Set(
      Self.describedProblems(of: incident, operation).map(\.id)
        + Self.describedFindings(of: incident, operation).map(\.id)
        + (operation.map { [$0.id] } ?? []))
  }

  private static func needsSummary(_ incident: Incident, in report: Report) -> Bool {
    switch incident.kind {
    case .hostLeft: true
    case .operation: incident.mainFinding != nil || incident.operations.contains(where: \.hasLag)
    case .failedCalls: incident.tasks.isEmpty
    // The operator of a single server already knows about its restarts.
    case .nodeProblem:
      report.nodes.count > 1 || incident.nodeProblems.contains { $0.kind != .down }
    // An entry for an error names its reason, so the summary would only repeat it.
    case .loggedError, .emptyService, .other:
      incident.tasks.isEmpty && !report.isExcerpt && !report.hasOnlyApplications
    }
  }

  /// The main problem, with the cause of the operation's lag or else with the problems like it.
  private static func describedProblems(of incident: Incident, _ operation: Report.Operation?)
    -> [Report.NodeProblem]
  {
    guard let main = incident.mainProblem else { return [] }
    if let operation {
      let causes = operation.effects.compactMap(\.lag?.cause)
      return [main] + incident.nodeProblems.filter { causes.contains($0.id) }.prefix(1)
    }
    return incident.problemsLikeMain
  }

  /// The findings that are the subject of the summary, or details of it.
  private static func describedFindings(of incident: Incident, _ operation: Report.Operation?)
    -> [Report.Finding]
  {
    let mainKind = incident.mainFinding?.kind
    return incident.findings.filter { one in
      switch incident.kind {
      case .hostLeft:
        return one.isEmptyService || one.severity < .warning && one.calls == nil || one.isHostLoss
      case .emptyService, .loggedError, .failedCalls, .other: return one.kind == mainKind
      case .nodeProblem, .operation:
        // The summary only counts failed calls, so their entry adds the causes.
        if one.calls != nil || one.isStillEmpty { return false }
        if one.severity < .warning { return true }
        if incident.kind == .operation, one.kind == mainKind, operation?.hasLag == false {
          return true
        }
        guard let main = operation?.subject else {
          return incident.kind == .nodeProblem && one.matches(.expiredWhileBeating)
        }
        return one.subject.ip == main.ip && one.subject.service == main.service
          && (one.subject.port == nil || one.subject.port == main.port)
      }
    }
  }
}

extension ShortAnswerBuilder {
  /// True if the opening summary describes the node problem, finding or operation with this id.
  func isInLead(_ id: String) -> Bool { lead?.describedIDs.contains(id) ?? false }

  /// True if the opening summary has this sentence word for word, apart from its first letter and full stop.
  func repeatsLead(_ sentence: RichText) -> Bool {
    lead?.text.plainText.contains(sentence.plainText.dropFirst().dropLast()) ?? false
  }

  /// True if the opening summary already says why the instance is still online.
  func isExplainedByLead(_ issue: Report.UnresolvedIssue) -> Bool {
    lead?.incident.kind == .operation && issue.isCertain && !issue.advice.isEmpty
      && issue.operation.map(isInLead) == true
  }

  /// Separates the standing risks that follow an incident in one line from the tasks that get an entry.
  ///
  /// A critical risk keeps its entry, since it may matter more than the incident.
  func partitionedTasks() -> (listed: [Report.Task], standing: [Report.Task]) {
    guard lead != nil else { return (sections.tasks, []) }
    func findingID(_ task: Report.Task) -> String? {
      if case .finding(let one) = task.source, one.severity < .critical { one.id } else { nil }
    }
    let ids = Set(sections.standingRisks.tasks.compactMap(findingID))
    // Similar tasks share an entry, so they stay together.
    let listedGroups = Set(
      sections.tasks.filter { findingID($0).map(ids.contains) != true }.map(\.group))
    return (
      sections.tasks.filter { listedGroups.contains($0.group) },
      sections.tasks.filter { !listedGroups.contains($0.group) }
    )
  }

  /// One sentence that names the first standing risk and counts the other kinds; empty if there are none.
  func standingRisks(_ tasks: [Report.Task]) -> RichText {
    guard let first = tasks.first else { return RichText() }
    let titles = tasks.grouped(by: \.group).map {
      sections.localized($0[0].asFinding(of: report).title)
    }
    let risks = sections.abbreviatedList(titles, 1, separator: words.semicolon)
    return sections.asSentence(
      words(first.isCertain ? WordingAnswer.riskToFix : .riskToCheck, ["risks": risks]))
  }
}
