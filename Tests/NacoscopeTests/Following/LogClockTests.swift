import Testing

@testable import Pipeline

@Suite("The live log clock tolerates a single wrong timestamp")
struct LogClockTests {
  private let minute: Int64 = 60_000

  @Test("a timestamp hours ahead is ignored until another confirms it")
  func leap() {
    var clock = LogTimeEstimator()
    clock.begin([1_000, 5_000], now: 0, wall: nil)
    clock.observe(8 * 60 * minute, now: 1_000, wall: nil)
    #expect(clock.time(now: 2_000) == 7_000)
    clock.observe(9_000, now: 3_000, wall: nil)
    #expect(clock.time(now: 3_000) == 9_000)
    // Logging resumes after a silent night.
    clock.observe(8 * 60 * minute + 500, now: 4_000, wall: nil)
    #expect(clock.time(now: 4_000) == 8 * 60 * minute + 500)
  }

  @Test("timestamps ahead of the system clock do not confirm each other")
  func future() {
    var clock = LogTimeEstimator()
    let wall = 100 * minute
    clock.begin([wall - 1_000, wall + 480 * minute], now: 0, wall: wall)
    #expect(clock.time(now: 0) == wall - 1_000)
    for second in 1...5 as ClosedRange<Int64> {
      clock.observe(wall + 480 * minute + second, now: second, wall: wall)
    }
    #expect(clock.time(now: 1_000) == wall)
  }

  @Test("the wait grows only after lines arrive late twice")
  func lateness() {
    var lateness = AdaptiveWait()
    let asked = [(0, 0, 0), (5, 20_000, 1), (6, 20_000, 2), (9, 24_000, 30)].map {
      lateness.increaseIfNeeded(
        records: $0.0, latest: Int64($0.1), wait: 12_000, now: Int64($0.2) * 1_000)
    }
    #expect(asked == [false, false, false, true])
    #expect(lateness.wait == 42_000)
  }

  @Test("the wait also grows if lines stay late for a minute")
  func lastingLateness() {
    var lateness = AdaptiveWait()
    let second = (1...100).first {
      lateness.increaseIfNeeded(records: $0, latest: 20_000, wait: 12_000, now: Int64($0) * 1_000)
    }
    #expect(second == 61)
  }
}
