/// The summary that opens the short answer on a terminal.
package struct AnswerLead {
  package let incident: Incident
  let summary: IncidentSummary

  /// The summary ends with its step unless the tasks that follow are that step.
  var hasStep: Bool { incident.isOver }
  var text: RichText { hasStep ? summary.text : summary.account }

  /// The topics that the rest of the answer must not repeat.
  var selection: StatementSelection { summary.selection(withStep: hasStep) }

  /// Creates the lead for the main incident; nil if there is none, or if its entries are the better answer.
  package init?(_ wording: Wording) {
    guard let incident = wording.incidents.first, Self.needsSummary(incident, in: wording.facts)
    else { return nil }
    self.incident = incident
    summary = IncidentSummary(incident, wording)
  }

  private static func needsSummary(_ incident: Incident, in facts: Facts) -> Bool {
    if incident.harm.isWidespread, facts.input.isHistory { return true }
    return switch incident.kind {
    case .hostLeft, .failedCalls: true
    case .operation: incident.mainFinding != nil || incident.operations.contains(where: \.hasLag)
    // The operator of a single server already knows about its restarts.
    case .nodeProblem:
      facts.nodes.count > 1 || incident.nodeProblems.contains { $0.kind != .down || $0.pod != nil }
    // An entry for an error names its reason, so the summary would only repeat it.
    case .loggedError, .emptyService, .other:
      (incident.tasks.isEmpty || incident.mainFinding?.isIgnoredList == true)
        && facts.input.isHistory
        && facts.input.logs != .applications
    }
  }
}
