import Testing

@testable import Following

@Suite("An alarm does not wait for the budget of reports")
struct AlarmPaceTests {
  private struct Run {
    var reports: [Int64] = []
    var busyMs: Int64 = 0
  }

  private static let hourMs: Int64 = 3_600_000

  /// An hour of the main loop, in which checks and reports take time; the first report is not counted.
  private func run(
    checkMs: Int64 = 10, reportMs: Int64 = 1_000, isAwaited: Bool = false,
    fingerprint: (Int64) -> Int
  ) -> Run {
    var (pace, run, now) = (AlarmPace(), Run(), Int64(0))
    pace.record(fingerprint: fingerprint(0), at: -Self.hourMs)
    pace.recordReport(from: -Self.hourMs, to: reportMs - Self.hourMs)
    while now < Self.hourMs {
      let start = now
      if pace.isCheckDue(now) {
        pace.record(fingerprint: fingerprint(now), at: now, costMs: checkMs)
        now += checkMs
      }
      if pace.isReportDue(now, isAwaited: isAwaited) {
        run.reports.append(now)
        pace.recordReport(from: now, to: now + reportMs)
        now += reportMs
      }
      run.busyMs += now - start
      now += 50
    }
    return run
  }

  @Test("a quiet cluster gets no report, even if routine lines are held back")
  func quiet() {
    let run = run(isAwaited: true) { _ in 0 }
    #expect(run.reports.isEmpty && run.busyMs <= Self.hourMs / 100)
  }

  @Test(
    "each change is reported within about two seconds, however expensive reports are",
    arguments: [10, 1_000, 3_000] as [Int64])
  func changes(reportMs: Int64) {
    let changes: [Int64] = [60_000, 65_000, 70_000, 75_000]
    let run = run(checkMs: 50, reportMs: reportMs) { now in changes.count { $0 <= now } }
    #expect(run.reports.count == changes.count)
    #expect(zip(run.reports, changes).allSatisfy { (0...2_200).contains($0 - $1) })
  }

  @Test("the reports of a backlog do not hold up the next change") func backlog() {
    var pace = AlarmPace()
    for start in stride(from: Int64(0), to: 600_000, by: 500) {
      pace.recordReport(from: start, to: start + 400)
    }
    pace.record(fingerprint: 1, at: 600_000)
    #expect(pace.isReportDue(602_000, isAwaited: false))
  }

  @Test("the first minute of a storm has no pause, even with expensive reports")
  func firstMinute() {
    let reports = run(reportMs: 5_000) { Int($0) }.reports
    #expect(reports.count { $0 <= 60_000 } == 12)
  }

  @Test("a message that is held back gets reports while the incident unfolds, and no longer")
  func awaited() throws {
    let reports = run(reportMs: 400, isAwaited: true) { $0 < 60_000 ? 0 : 1 }.reports
    #expect(zip(reports.dropFirst(), reports).allSatisfy { (2_000...2_100).contains($0 - $1) })
    #expect((178_000...182_000).contains(try #require(reports.last)))
  }

  @Test("awaited reports leave room for a change")
  func changeAfterAwaited() throws {
    let run = run(reportMs: 2_000, isAwaited: true) { $0 < 1_000 ? 0 : $0 < 100_000 ? 1 : 2 }
    #expect(try #require(run.reports.first { $0 >= 100_000 }) <= 103_000)
  }

  @Test(
    "a long storm takes at most a third of a core",
    arguments: [10, 500] as [Int64], [100, 1_000, 8_000] as [Int64])
  func storm(checkMs: Int64, reportMs: Int64) {
    let run = run(checkMs: checkMs, reportMs: reportMs, isAwaited: true) { Int($0) }
    #expect(run.busyMs <= Self.hourMs / 3 && run.reports.count >= 100)
  }
}
