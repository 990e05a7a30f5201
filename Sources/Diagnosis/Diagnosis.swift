/// Everything that follows from the facts of a run: what is left to do, and which troubles are one incident.
///
/// It has no sentences. Outputs word it and decide nothing, so they cannot contradict each other.
package struct Diagnosis {
  package let facts: Facts
  /// The things to do followed by the things to check, in the order that every output uses.
  package let tasks: [Task]
  /// The incidents as people see them: recurrences are folded, and the main one is first.
  package let incidents: [Incident]
  /// One incident for each time that something happened, however minor, in no particular order.
  package let occurrences: [Incident]
  package let standingRisks: StandingRisks
  package let numbers: IncidentNumbers
  /// That of the whole cluster, whatever a filter has selected.
  package let plan: Plan

  package init(_ facts: Facts) {
    self.init(facts, plan: facts.whole?.plan(for: facts) ?? Plan(facts))
  }

  init(_ facts: Facts, plan: Plan) {
    var facts = facts
    if plan.step != nil { facts.unresolvedIssues = facts.unresolvedIssues.map(plan.aligned) }
    self.facts = facts
    self.plan = plan
    tasks = TaskList(facts).tasks
    let grouping = IncidentGrouping(facts, tasks: tasks)
    incidents = grouping.incidents
    occurrences = grouping.occurrences
    standingRisks = grouping.standingRisks
    numbers = grouping.numbers
  }

  /// The highest severity overall and among the tasks only, for `--fail-on`; nil if there is none.
  ///
  /// A task that is certain counts at least as a warning.
  package var severities: (all: Severity?, open: Severity?) {
    let ofFindings = facts.findings.filter { !$0.isRisk }.map(\.severity)
    let ofTasks = tasks.filter(\.isCertain).map { $0.severity(among: facts.findings) }
    let ofNodes = facts.nodeProblems.filter { $0.pod != nil || $0.minSeverity >= .warning }
    let ofLags = facts.unresolvedIssues.filter(\.isLag).map(\.severity)
    let all = ofFindings + ofTasks + ofNodes.map(\.minSeverity) + ofLags
    return (all.max(), tasks.map { $0.severity(among: facts.findings) }.max())
  }
}
