import Detectors
import Primitives
package import Reports

/// How far a live run may forget; it outlasts a restart of the analysis.
struct ForgetSchedule {
  /// The log time of the first report.
  var start: Int64?
  /// The log time up to which everything was reported.
  var reported = Int64.min
  /// The log time at which each loss of input was first reported, by its source and text.
  var losses: [[Message]: Int64] = [:]
}

// Keeps the memory of a run that lasts for months in proportion to what is current.
extension LiveRun {
  /// The log time between two passes that drop old data, in ms.
  package static let forgetIntervalMs: Int64 = 3_600_000

  /// Whether the last report is so old that another is needed before more can be dropped.
  package var isForgettingDue: Bool {
    guard let start = schedule.start, let end = analyzer.lastAt, gapStart == nil else {
      return false
    }
    return end.milliseconds - max(start, schedule.reported) >= Self.forgetIntervalMs
  }

  /// Allows the run to drop what `report` has shown, once that has been over for `plan.retentionMs`.
  ///
  /// Nothing is dropped in the first hour, so that a run over finished logs ends with the report of `analyze`.
  package mutating func markReported(_ report: Report) {
    guard let end = analyzer.lastAt?.milliseconds, gapStart == nil else { return }
    schedule.start = schedule.start ?? end
    // A loss gets a new text whenever its count rises. Only those that the report hides for their age must stay.
    let known = schedule.losses
    schedule.losses = known.filter { $0.value < report.span.from ?? .min }
    for loss in report.inputProblems where loss.isPastLoss {
      schedule.losses[loss.key] = known[loss.key] ?? end
    }
    guard end - (schedule.start ?? end) >= Self.forgetIntervalMs else { return }
    schedule.reported = end
    forgetIfDue()
  }

  /// Drops old data if the last pass is long enough ago; a run that has restarted does so while it reads again.
  mutating func forgetIfDue() {
    guard schedule.reported > .min, let first = analyzer.firstAt, let last = analyzer.lastAt else {
      return
    }
    let horizon = min(last, Instant(schedule.reported)) - plan.retentionMs
    guard horizon > first, horizon - analyzer.retention.horizon >= Self.forgetIntervalMs else {
      return
    }
    analyzer.forget(before: horizon)
    textCache.forget(analyzer.retention, at: last)
  }

  /// Removes the losses of input that are older than the report, since they would prevent an all-clear for ever.
  func removeOldLosses(from report: inout Report) {
    guard report.isRolling, let begin = report.span.from else { return }
    report.inputProblems.removeAll { schedule.losses[$0.key] ?? begin < begin }
  }
}

extension Report.InputProblem {
  fileprivate var key: [Message] { [source.message, message] }
}
