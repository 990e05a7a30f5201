/// Schedules the reports that may raise an alarm, which must not wait for the small budget of the others.
///
/// Times are readings of a monotonic clock in ms. In a long storm, reports take a quarter of a core and checks a twentieth.
struct AlarmPace {
  /// The interval between checks: 1 % of the time within these bounds, in ms.
  private static let checkIntervalMs: ClosedRange<Int64> = 1_000...2_000
  private static let checkShare: Int64 = 100
  /// The least ratio of the interval to the duration, for checks that are too expensive for those bounds.
  private static let minCheckShare: Int64 = 20
  /// The ratio of the elapsed time to that of the reports, in the long run.
  private static let reportShare: Int64 = 4
  /// The time that reports of changes may take beyond that share, in ms.
  ///
  /// It lasts for a minute without a pause. With 12,000 pods, the first signs of an outage used up 10 s before its alarm.
  private static let burstMs: Int64 = 45_000
  private static let changeIntervalMs: Int64 = 1_000
  private static let awaitedIntervalMs: Int64 = 2_000
  /// How long after a change the incident counts as unfolding, in ms; no message is held back for longer.
  private static let unfoldingMs: Int64 = 120_000

  private var fingerprint: Int?
  private var hasUnreportedChange = false
  private var lastChange = Int64.min / 2
  private var lastCheck = Int64.min / 2
  private var checkCostMs: Int64 = 0
  private var lastReport = Int64.min / 2
  /// The time that reports had taken beyond their share at `lastReport`, including that one, in ms.
  private var debtMs: Int64 = 0

  /// Whether the fingerprint should be computed again.
  func isCheckDue(_ now: Int64) -> Bool {
    let bounds = Self.checkIntervalMs
    let usual = min(max(checkCostMs * Self.checkShare, bounds.lowerBound), bounds.upperBound)
    return !hasUnreportedChange && now - lastCheck >= max(usual, checkCostMs * Self.minCheckShare)
  }

  /// Records the fingerprint of what can raise an alarm; `costMs` is nil if it came with other work.
  mutating func record(fingerprint new: Int, at now: Int64, costMs: Int64? = nil) {
    (lastCheck, checkCostMs) = (now, costMs ?? checkCostMs)
    guard new != fingerprint else { return }
    (fingerprint, hasUnreportedChange, lastChange) = (new, true, now)
  }

  /// Whether to report now; `isAwaited` says that time alone may bring an alarm.
  ///
  /// Awaited reports leave half of the burst to the changes.
  func isReportDue(_ now: Int64, isAwaited: Bool) -> Bool {
    let elapsed = now - lastReport
    if hasUnreportedChange {
      return elapsed >= Self.changeIntervalMs && debt(at: now) <= Self.burstMs
    }
    return isAwaited && now - lastChange <= Self.unfoldingMs && elapsed >= Self.awaitedIntervalMs
      && debt(at: now) <= Self.burstMs / 2
  }

  /// Records a report, whatever made it due.
  ///
  /// The debt is capped, because the many reports of a backlog would otherwise hold up alarms for minutes.
  mutating func recordReport(from start: Int64, to end: Int64) {
    debtMs = min(debt(at: start), Self.burstMs) + end - start
    (lastReport, hasUnreportedChange) = (start, false)
  }

  private func debt(at now: Int64) -> Int64 {
    max(0, debtMs - (now - lastReport) / Self.reportShare)
  }
}
