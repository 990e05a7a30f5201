internal import Analysis

/// The summary that opens the short answer on a terminal, and the parts of the report that it already describes.
struct AnswerLead {
  let episode: Episode
  let text: RichText
  /// True if `text` ends with the next step; otherwise the tasks below it give that.
  let hasNextStep: Bool
  /// Ids of the node problems, findings and the operation that need no entry of their own.
  let describedIDs: Set<String>

  /// Creates the lead for the main episode; nil if there is none, or if its entries are the better answer.
  init?(_ sections: ReportSections) {
    guard let episode = sections.episodes.first, Self.needsSummary(episode, in: sections.report)
    else { return nil }
    let summary = EpisodeSummary(episode, sections)
    self.episode = episode
    hasNextStep = episode.tasks.isEmpty && !summary.nextStep.isEmpty
    text = hasNextStep ? summary.text : summary.account
    let findings = episode.findings.filter { Self.isDescribed($0, in: episode) }
    describedIDs = Set(
      episode.nodeProblems.map(\.id) + episode.operations.prefix(1).map(\.id) + findings.map(\.id))
  }

  private static func needsSummary(_ episode: Episode, in report: Report) -> Bool {
    switch episode.kind {
    case .operation, .hostLeft: true
    case .failedCalls: episode.tasks.isEmpty
    // The operator of a single server already knows about its restarts.
    case .nodeProblem:
      report.nodes.count > 1 || episode.nodeProblems.contains { $0.kind != "down" }
    // The task for a single error names its reason, so the summary would only repeat it.
    case .loggedError, .emptyService, .other:
      episode.tasks.isEmpty && !report.isExcerpt && !report.hasOnlyApplications
    }
  }

  /// True if the finding is the subject of the summary, or a detail of it.
  private static func isDescribed(_ finding: Report.Finding, in episode: Episode) -> Bool {
    if finding.calls != nil, episode.kind != .failedCalls { return false }
    switch episode.kind {
    case .hostLeft, .emptyService: return true
    case .loggedError, .failedCalls, .other: return finding.kind == episode.findings.first?.kind
    case .nodeProblem, .operation:
      if finding.isStillEmpty { return false }
      if finding.severity < .warning { return true }
      guard let main = episode.operations.first?.subject else { return false }
      return finding.subject.ip == main.ip && finding.subject.service == main.service
    }
  }
}

extension ShortAnswerBuilder {
  /// True if the opening summary describes the node problem, finding or operation with this id.
  func isInLead(_ id: String) -> Bool { lead?.describedIDs.contains(id) ?? false }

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
