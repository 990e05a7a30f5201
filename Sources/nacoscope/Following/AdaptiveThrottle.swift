/// Limits how often a task of growing cost runs, so that it takes only a small fraction of the elapsed time.
struct AdaptiveThrottle {
  /// The minimum interval between runs, in ms.
  let minIntervalMs: Int64
  /// The ratio of the interval to the task's duration: 100 allows the task 1 % of the time.
  let share: Int64
  /// The maximum interval between runs, in ms.
  var maxIntervalMs: Int64 = 30_000
  /// The maximum interval between urgent runs, in ms.
  private static let maxUrgentIntervalMs: Int64 = 5_000
  /// The factor by which the pause between runs, as computed from their duration, is shortened for urgent runs.
  private static let urgency: Int64 = 20

  private(set) var last = Int64.min / 2
  private(set) var cost: Int64 = 0

  /// Whether the task should run now; `urgent` shortens the interval.
  func isDue(_ now: Int64, urgent: Bool = false) -> Bool {
    let rest = cost * share
    return now - last
      >= (urgent
        ? min(rest / AdaptiveThrottle.urgency, AdaptiveThrottle.maxUrgentIntervalMs)
        : min(max(minIntervalMs, rest), maxIntervalMs))
  }

  /// Whether the task is due and at least `pause` ms have passed since its last run.
  func isDue(_ now: Int64, after pause: Int64) -> Bool { now - last >= pause && isDue(now) }

  /// Makes the task due, whatever it costs.
  mutating func reset() { last = Int64.min / 2 }

  mutating func begin(_ now: Int64) { last = now }

  mutating func end() { cost = MonotonicClock.milliseconds - last }

  mutating func time<Value>(_ body: () -> Value) -> Value {
    begin(MonotonicClock.milliseconds)
    defer { end() }
    return body()
  }
}
