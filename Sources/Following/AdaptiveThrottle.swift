import Console

/// Limits how often a task of growing cost runs, so that it takes only a small fraction of the elapsed time.
struct AdaptiveThrottle {
  /// The minimum interval between runs, in ms.
  let minIntervalMs: Int64
  /// The ratio of the interval to the task's duration: 100 allows the task 1 % of the time.
  let share: Int64
  /// The maximum interval between runs, in ms.
  var maxIntervalMs: Int64 = 30_000
  /// The maximum interval between urgent runs that take less than a fiftieth of it, in ms.
  var maxUrgentIntervalMs: Int64 = 5_000
  /// The ratio of the interval to the duration for urgent runs, until they have used up `burstMs`.
  private static let urgentShare: Int64 = 5
  /// The same ratio after that, for runs that are too expensive for `maxUrgentIntervalMs`.
  private static let lastingUrgentShare: Int64 = 50
  /// The time that urgent runs may take beyond the task's share, in ms.
  private static let burstMs: Int64 = 1_000

  private(set) var last = Int64.min / 2
  private(set) var cost: Int64 = 0
  /// The time that runs had taken beyond the task's share when the last one ended, in ms.
  private(set) var debtMs: Int64 = 0

  /// Whether runs have used up the time that urgent ones may take beyond the task's share.
  var isOverdrawn: Bool { debtMs > Self.burstMs }

  /// Whether the task should run now; `urgent` shortens the interval.
  func isDue(_ now: Int64, urgent: Bool = false) -> Bool {
    let elapsed = now - last
    guard urgent else { return elapsed >= min(max(minIntervalMs, cost * share), maxIntervalMs) }
    let longest = max(maxUrgentIntervalMs, cost * Self.lastingUrgentShare)
    let repayment = min((debtMs - Self.burstMs) * share, longest)
    return elapsed >= min(max(cost * Self.urgentShare, repayment), maxIntervalMs)
  }

  /// Whether the task is due and at least `pause` ms have passed since its last run.
  func isDue(_ now: Int64, after pause: Int64) -> Bool { now - last >= pause && isDue(now) }

  /// Makes the task due, whatever it costs.
  mutating func reset() { last = Int64.min / 2 }

  mutating func begin(_ now: Int64) {
    debtMs = max(0, debtMs - (now - last) / share)
    last = now
  }

  mutating func end(at now: Int64 = MonotonicClock.milliseconds) {
    cost = now - last
    debtMs = min(debtMs, Self.burstMs) + cost
  }

  mutating func time<Value>(_ body: () -> Value) -> Value {
    begin(MonotonicClock.milliseconds)
    defer { end() }
    return body()
  }
}
