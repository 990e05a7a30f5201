/// The summary that opens the short answer on a terminal.
package struct AnswerLead {
  package let incident: Incident
  let summary: IncidentSummary

  /// One sentence, after the number of the incident if there are several.
  package let cause: RichText
  package var harms: [IncidentSummary.HarmLine] { summary.harms }
  package var story: RichText { summary.story }
  /// While the incident goes on, only its stopgap, because the tasks that follow are the repair.
  package var step: RichText { incident.isOver ? summary.step : summary.stopgap }
  /// The step for a summary that is too long to leave it to the tasks.
  package var earlyStep: RichText { step.isEmpty ? summary.step : step }
  /// The topics that the rest of the answer must not repeat.
  var selection: StatementSelection { summary.selection(withStep: incident.isOver) }

  /// Creates the lead for the main incident; nil if there is none, or if its entries are the better answer.
  package init?(_ wording: Wording) {
    guard let incident = wording.incidents.first, Self.needsSummary(incident, in: wording.facts)
    else { return nil }
    self.incident = incident
    summary = IncidentSummary(incident, wording)
    if wording.incidents.count > 1, let number = incident.number {
      cause = wording.words(WordingSummary.ofIncident(number: number, what: summary.cause))
    } else {
      cause = summary.cause
    }
  }

  private static func needsSummary(_ incident: Incident, in facts: Facts) -> Bool {
    if incident.harm.isWidespread, facts.input.isHistory { return true }
    switch incident.kind {
    case .hostLeft, .failedCalls: return true
    case .operation:
      return incident.mainFinding != nil || incident.operations.contains(where: \.isOverdue)
    case .nodeProblem:
      return facts.nodes.count > 1 || !incident.nodeProblems.allSatisfy(\.isPlainDowntime)
    case .loggedError, .emptyService, .other:
      guard case .history(let logs) = facts.input, logs != .applications else { return false }
      // An entry for an error names its reason, so the summary would only repeat it.
      if incident.tasks.isEmpty || incident.mainFinding?.isIgnoredList == true { return true }
      return incident.kind == .emptyService && incident.hasInheritedOffline
    }
  }
}
