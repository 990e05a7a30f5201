/// Divides the problems of a report into episodes and standing risks.
struct EpisodeGrouping {
  private(set) var episodes: [Episode] = []
  private(set) var standingRisks = StandingRisks()

  init(_ report: Report, tasks: [Report.Task]) {
    for group in NodeProblemGroup.of(report.nodeProblems) {
      let (ids, caused) = (Set(group.all.map(\.id)), Set(group.all.flatMap(\.findings)))
      let operations = report.operations.filter {
        $0.effects.contains { ids.contains($0.lag?.cause ?? "") }
      }
      episodes.append(
        Episode(
          kind: .nodeProblem, interval: group.interval, isOver: group.first.isOver,
          nodeProblems: group.all, operations: operations,
          findings: ReportIndex.worstFirst(report.findings.filter { caused.contains($0.id) }),
          subjects: operations.map(\.subject)))
    }
    standingRisks.tasks = tasks
  }
}
