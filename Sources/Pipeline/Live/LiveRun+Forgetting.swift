import Detectors
import Primitives
package import Outputs

/// How far a live run has forgotten, and what it has kept of that time; it outlasts a restart of the analysis.
struct ForgetSchedule {
  /// The log time of the first report.
  var start: Int64?
  /// The log time up to which everything was reported.
  var reported = Int64.min
  /// Results that ended before this time are in `finished` and are no longer analysed.
  var horizon = Instant.distantPast
  var finished = FinishedResults()
  /// Whether the last report had a task, or a wrong listing or node problem that was not over.
  var hasOpen = false
  /// The log time at which each loss of input was first reported, by its source and reason.
  var losses: [Facts.InputProblem: Int64] = [:]
}

// Keeps the work and the memory of a run that lasts for months in proportion to what is current.
extension LiveRun {
  /// How long a run drops nothing after its start, and the shortest retention, in ms.
  package static let minRetentionMs: Int64 = 3_600_000
  /// The log time between two passes that drop old data, in ms.
  private static let forgetIntervalMs: Int64 = 1_200_000

  /// Whether the last report is so old that another is needed before more can be dropped.
  package var isForgettingDue: Bool {
    guard let start = schedule.start, let end = analyzer.lastAt?.milliseconds, gapStart == nil
    else { return false }
    return end - start >= Self.minRetentionMs && end - Self.forgetIntervalMs >= schedule.reported
  }

  /// Allows the run to finish what `report` has shown, once that has been over for `plan.finalAfterMs`.
  ///
  /// Nothing is dropped in the first hour, so that a run over finished logs ends with the report of `analyze`.
  package mutating func markReported(_ diagnosis: Diagnosis) {
    let report = diagnosis.facts
    guard let first = analyzer.firstAt, let last = analyzer.lastAt, gapStart == nil else { return }
    let end = last.milliseconds
    schedule.start = schedule.start ?? end
    // A loss gets a new reason whenever its count rises. Only those that the report hides for their age must stay.
    let known = schedule.losses
    schedule.losses = known.filter { $0.value < report.span.from ?? .min }
    for loss in report.inputProblems where loss.isPastLoss {
      schedule.losses[loss] = known[loss] ?? end
    }
    guard end - (schedule.start ?? end) >= Self.minRetentionMs else { return }
    schedule.reported = end
    schedule.hasOpen =
      !diagnosis.tasks.isEmpty || report.wrongListings.contains { !$0.isOver }
      || report.nodeProblems.contains { !$0.isOver }
    let horizon = last - plan.finalAfterMs
    guard horizon > first, horizon - schedule.horizon >= Self.forgetIntervalMs else { return }
    let before = Diagnosis(self.report())
    schedule.horizon = horizon
    forgetIfDue()
    schedule.finished.add(before, after: self.report(), horizon: horizon.milliseconds)
    schedule.finished.forget(until: end - plan.retentionMs)
    analyzer.forgetLosses(before: schedule.finished.begin)
  }

  /// Each node's local time in ms before which a restart can skip its logs, as they have left the retention.
  ///
  /// Nil while something is open, because its cause may be in those lines.
  var retainedBegins: [String: Int64]? {
    guard !schedule.hasOpen, schedule.finished.begin > .distantPast else { return nil }
    let leadMs = ReadingStart.minLeadMs(forFollow: plan.followsFrom != nil)
    let from = min(schedule.finished.begin.milliseconds, schedule.reported - leadMs)
    return begins.merging(aheadByServer.mapValues { from + $0 }, uniquingKeysWith: max)
  }

  /// The results that `report` lacks, as far as they are still retained.
  package var finishedResults: FinishedResults { schedule.finished }

  /// Drops old data up to the schedule's horizon; a run that has restarted does so in steps while it reads again.
  mutating func forgetIfDue() {
    guard analyzer.retention.horizon < schedule.horizon, let first = analyzer.firstAt,
      let last = analyzer.lastAt
    else { return }
    let horizon = min(last - plan.finalAfterMs, schedule.horizon)
    guard horizon > first,
      horizon == schedule.horizon || horizon - analyzer.retention.horizon >= Self.minRetentionMs
    else { return }
    analyzer.forget(before: horizon)
    textCache.forget(analyzer.retention, at: last)
    analyzer.forgetLosses(before: schedule.finished.begin)
  }

  /// Removes the losses of input that are older than the report, since they would prevent an all-clear for ever.
  func removeOldLosses(from report: inout Facts) {
    guard report.isRolling, let begin = report.span.from else { return }
    report.inputProblems.removeAll { schedule.losses[$0] ?? begin < begin }
  }
}
