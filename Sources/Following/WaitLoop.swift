package import Console
package import Events
import Input
import NacosAPI
package import Outputs
package import Pipeline
import Primitives
import Remote

/// Follows the sources for `status --timeout` until their report meets a condition.
package struct WaitLoop {
  private let live: LiveSession
  /// The monotonic time in ms at which to give up.
  private let deadline: Int64
  private let isCancelled: () -> Bool

  /// The time without a write after which a node's logs count as an outdated copy.
  package static let maxIdleMs: Int64 = 120_000
  private static let pollIntervalMs: Int64 = 200
  /// Logs that are read in less time are read again and again, because a live run waits 12 s for late access lines.
  private static let quickReadMs: Int64 = 3_000

  package init(
    _ plan: RunOptions, _ patterns: ExtractionPlan, _ settings: FollowSettings,
    _ processEnvironment: ProcessEnvironment, deadline: Int64
  ) {
    live = LiveSession(plan, patterns, settings, processEnvironment)
    (self.deadline, isCancelled) = (deadline, { processEnvironment.signal() != 0 })
  }

  /// Returns the first complete report that meets the condition, or else the report at the deadline.
  ///
  /// `onWait` receives the report of the existing logs if it does not meet the condition. A cancelled wait returns an
  /// empty report.
  package func run(until isMet: (Facts) -> Bool, onWait: (Facts) -> Void) -> Facts {
    var isFirstRun = true
    while true {
      while live.run.awaitsStreams, MonotonicClock.milliseconds < deadline, !isCancelled() {
        live.wait(atMostMs: Self.pollIntervalMs)
        _ = live.poll(now: MonotonicClock.milliseconds)
      }
      let start = MonotonicClock.milliseconds
      repeat {
        _ = live.poll(now: MonotonicClock.milliseconds)
      } while live.run.hasMore && !live.run.hasCaughtUp && !live.run.awaitsStreams && !isCancelled()
      let readMs = MonotonicClock.milliseconds - start
      let end = readMs < Self.quickReadMs ? start + max(1_000, 3 * readMs) : deadline
      if !isFirstRun { follow(endingAt: end, until: isMet) }
      if isCancelled() { return Facts() }
      // A live report lacks the newest seconds, in which the instance may have come back.
      let logged = withOutdatedLogs(live.finishLogs())
      var report = live.withAnswers(logged)
      if let monitor = live.monitor, isMet(report) {
        // The address may have joined another service while only its own were asked for.
        monitor.readOnce()
        report = live.withAnswers(logged)
      }
      if isMet(report) || isHopeless || MonotonicClock.milliseconds >= deadline { return report }
      if isFirstRun { onWait(report) }
      isFirstRun = false
      Sleep.milliseconds(Self.pollIntervalMs)
      live.restart()
    }
  }

  /// Whether no further input can change the result.
  private var isHopeless: Bool {
    guard let monitor = live.monitor else { return live.run.isOver }
    return live.run.isOver || monitor.isLoginImpossible
      || live.run.plan.sources.isEmpty && monitor.isUnknownAddress
  }

  /// Polls until the condition is met, a record arrives late, or the time is up.
  private func follow(endingAt end: Int64, until isMet: (Facts) -> Bool) {
    var reports = AdaptiveThrottle(minIntervalMs: 400, share: 4, maxIntervalMs: 5_000)
    while case let now = MonotonicClock.milliseconds, now < deadline, !isCancelled(),
      !isHopeless
    {
      // Without a node the condition cannot be met, and each final report would retry its login at once.
      if live.disconnected.isEmpty, now >= end || live.run.isOutdated { return }
      _ = live.poll(now: now)
      if live.run.hasCaughtUp, reports.isDue(now) {
        reports.begin(MonotonicClock.milliseconds)
        if isMet(withOutdatedLogs(live.report())) { return }
        reports.end()
      }
      live.wait(atMostMs: Self.pollIntervalMs)
    }
  }

  private func withOutdatedLogs(_ analyzed: Facts) -> Facts {
    let message = FollowWords.notGrowing(seconds: Self.maxIdleMs / 1_000)
    var report = analyzed
    report.inputProblems += live.run.servers(
      notWrittenFor: Self.maxIdleMs, wall: WallClock.milliseconds
    )
    .filter { node in !live.disconnected.contains { $0.node == node } }
    .map { Facts.InputProblem(InputText($0), .error(message)) }
    report.inputProblems += live.run.plan.streams.all.filter(\.isCatchingUp)
      .map { Facts.InputProblem(InputText($0.source.path), .error(FollowWords.oldLinesArriving)) }
    return report
  }
}
