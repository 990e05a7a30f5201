import Testing

@testable import nacoscope

@Suite("A throttle keeps a task within its share of the time")
struct AdaptiveThrottleTests {
  /// The start times of a task that takes 100 ms and is urgent for ten minutes.
  private func urgentRuns() -> [Int64] {
    var throttle = AdaptiveThrottle(minIntervalMs: 2_000, share: 20)
    var starts: [Int64] = []
    for now in stride(from: Int64(0), to: 600_000, by: 100) where throttle.isDue(now, urgent: true)
    {
      throttle.begin(now)
      throttle.end(at: now + 100)
      starts.append(now)
    }
    return starts
  }

  @Test("the first urgent runs follow each other quickly")
  func burst() { #expect(urgentRuns().prefix(5) == [0, 500, 1_000, 1_500, 2_000]) }

  @Test("urgent runs that go on get only the share")
  func lasting() { #expect((300...315).contains(urgentRuns().count)) }
}
