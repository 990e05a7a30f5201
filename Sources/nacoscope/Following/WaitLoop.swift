import Analysis
import Pipeline
import Reports

/// Follows the logs for `status --timeout` until their report meets a condition.
struct WaitLoop {
  let plan: RunOptions
  let patterns: ExtractionPlan
  /// The monotonic time in ms at which to give up.
  let deadline: Int64

  /// The time without a write after which a node's logs count as an outdated copy.
  static let maxIdleMs: Int64 = 120_000
  private static let pollIntervalMs: Int64 = 200
  /// Logs that are read in less time are read again and again, because a live run waits 12 s for late access lines.
  private static let quickReadMs: Int64 = 3_000

  /// Returns the first complete report that meets the condition, or else the report at the deadline.
  ///
  /// `onWait` receives the report of the existing logs if it does not meet the condition.
  func run(until isMet: (Report) -> Bool, onWait: (Report) -> Void) -> Report {
    var isFirstRun = true
    while true {
      let start = MonotonicClock.milliseconds
      var run = LiveRun(plan, patterns)
      _ = run.poll(now: start, wall: WallClock.milliseconds)
      let lateCount = run.lateCount
      let readMs = MonotonicClock.milliseconds - start
      let end = readMs < Self.quickReadMs ? start + max(1_000, 3 * readMs) : deadline
      if !isFirstRun { follow(&run, endingAt: min(end, deadline), until: isMet) }
      // Records that arrived late were analysed out of order, so only a new run gives the right state.
      if run.lateCount > lateCount { run = LiveRun(plan, patterns) }
      // A live report lacks the newest seconds, in which the instance may have come back.
      var report = run.finish(now: MonotonicClock.milliseconds)
      report.inputProblems += outdatedLogs(run)
      if isMet(report) || MonotonicClock.milliseconds >= deadline { return report }
      if isFirstRun { onWait(report) }
      isFirstRun = false
      Sleep.milliseconds(Self.pollIntervalMs)
    }
  }

  /// Polls until the condition is met, a record arrives late, or the time is up.
  private func follow(_ run: inout LiveRun, endingAt end: Int64, until isMet: (Report) -> Bool) {
    let lateCount = run.lateCount
    var reports = AdaptiveThrottle(minIntervalMs: 400, share: 4, maxIntervalMs: 5_000)
    while case let now = MonotonicClock.milliseconds, now < end, run.lateCount <= lateCount {
      _ = run.poll(now: now, wall: WallClock.milliseconds)
      if reports.isDue(now) {
        reports.begin(MonotonicClock.milliseconds)
        var report = run.report()
        report.inputProblems += outdatedLogs(run)
        if isMet(report) { return }
        reports.end()
      }
      Sleep.milliseconds(Self.pollIntervalMs)
    }
  }

  private func outdatedLogs(_ run: borrowing LiveRun) -> [Report.InputProblem] {
    let message = Report.Text(StatusWords.notGrowing(seconds: Self.maxIdleMs / 1_000))
    return run.servers(notWrittenSince: WallClock.milliseconds - Self.maxIdleMs)
      .map { Report.InputProblem($0, message) }
  }
}
