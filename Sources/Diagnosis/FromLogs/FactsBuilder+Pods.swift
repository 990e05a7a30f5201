import Analysis
import Detectors
import Primitives

// The outages that the statuses of pods show.
extension FactsBuilder {
  /// How far back outages are reported if no log was read; as far as logs are fetched.
  private static let podLookbackMs = OwnDuration.hours(6)

  /// Joins the problems from the logs with the outages since the logs begin.
  func withPodOutages(_ assessment: LogAssessment) -> (findings: [Finding], problems: [NodeProblem])
  {
    guard let pods else { return (assessment.findings, assessment.problems) }
    let shift = offsetOfAssumedZone(readAt: pods.readAt)
    let now = pods.readAt + shift
    // Logs without a volume begin only after the restart.
    let start = facts.span.from.map { min($0, now) - Tolerance.longestStart }
    let from = selection.since?.milliseconds ?? start ?? now - Self.podLookbackMs
    let outages = pods.outages.map { $0.shifted(byMs: shift) }.filter {
      $0.ended ?? .max >= from && selection.includes(beginning: Instant($0.began))
    }
    return assessment.conclusions(
      with: outages.map { one in
        (one, clusterState.servers.first { node($0) == InputText(one.node) })
      },
      at: Instant(max(now, facts.span.to ?? now)), clusterState)
  }

  /// How far the times of logs in an unknown zone are ahead of UTC, if they were being written at `readAt`.
  ///
  /// It only places the outages among the lines; the zone stays unknown.
  private func offsetOfAssumedZone(readAt: Int64) -> Int64 {
    guard facts.nodes.flatMap(\.zone).allSatisfy({ $0.basis == .assumed }),
      let newest = facts.nodes.compactMap(\.newest).max()
    else { return 0 }
    let (stepMs, toleranceMs) = (OwnDuration.minutes(30), OwnDuration.minutes(2))
    let offset = Int64((Double(newest - readAt) / Double(stepMs)).rounded()) * stepMs
    return abs(newest - readAt - offset) <= toleranceMs && abs(offset) < CivilCalendar.day
      ? offset : 0
  }

}
