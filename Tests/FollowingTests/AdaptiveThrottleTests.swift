import Testing

@testable import Following

@Suite("A throttle keeps a task within its share of the time")
struct AdaptiveThrottleTests {
  /// The start times of a task that is urgent for ten minutes.
  private func urgentRuns(costMs: Int64 = 100, share: Int64 = 20) -> [Int64] {
    var throttle = AdaptiveThrottle(minIntervalMs: 2_000, share: share)
    var starts: [Int64] = []
    for now in stride(from: Int64(0), to: 600_000, by: 100) where throttle.isDue(now, urgent: true)
    {
      throttle.begin(now)
      throttle.end(at: now + costMs)
      starts.append(now)
    }
    return starts
  }

  @Test("the first urgent runs follow each other quickly")
  func burst() { #expect(urgentRuns().prefix(5) == [0, 500, 1_000, 1_500, 2_000]) }

  @Test("runs overdraw the share once they have used up the burst, until a pause has repaid it")
  func overdrawn() {
    var throttle = AdaptiveThrottle(minIntervalMs: 2_000, share: 100)
    let states = [0, 2_000, 4_000, 100_000].map { (start: Int64) in
      throttle.begin(start)
      throttle.end(at: start + 400)
      return throttle.isOverdrawn
    }
    #expect(states == [false, false, true, false])
  }

  @Test("urgent runs that go on get only the share")
  func lasting() { #expect((300...315).contains(urgentRuns().count)) }

  @Test(
    "urgent runs that go on come every 5 s, or every 30 s at the latest if they are expensive",
    arguments: [(80, 5_000), (400, 20_000), (2_000, 30_000)] as [(Int64, Int64)])
  func longestInterval(costMs: Int64, intervalMs: Int64) {
    let starts = urgentRuns(costMs: costMs, share: 100)
    #expect(zip(starts.dropFirst(), starts).map { $0 - $1 }.max() == intervalMs)
  }
}
