/// Limits the message rate, with growing delays during alert storms and after failures.
///
/// Times are monotonic, in ms.
struct AlertRateLimiter: Sendable {
  private let perMinute: Int
  /// Whether the delay between messages grows during an alert storm.
  private let slowsDown: Bool
  /// The earliest time at which the next message may be sent.
  private(set) var next = Int64.min
  /// The number of failed attempts to send the current message.
  private(set) var attempts = 0

  private var gap: Int64
  private var sent: [Int64] = []

  private static let longestGap: Int64 = 60_000
  private static let firstRetry: Int64 = 5_000
  private static let longestRetry: Int64 = 600_000

  init(_ receiver: AlertReceiver) {
    perMinute = receiver.perMinute
    slowsDown = receiver.preset.isChat
    gap = 60_000 / Int64(perMinute)
  }

  /// The earliest time for a message that does not wait for the end of a storm, but only for the receiver's own limit.
  var nextIfUrgent: Int64 {
    guard attempts == 0, let last = sent.last else { return next }
    return min(next, last + 60_000 / Int64(perMinute))
  }

  /// True if a message may be sent now; `isLast` marks the final chance before exit.
  func isOpen(_ now: Int64, isLast: Bool, isUrgent: Bool = false) -> Bool {
    if isLast, attempts == 0 { return sent.count { $0 > now - 60_000 } < perMinute }
    return now >= (isUrgent ? nextIfUrgent : next)
  }

  /// Records that a message is being sent whose first change was queued at `since`.
  ///
  /// If that was soon after the previous message, a storm is under way and the delay doubles.
  mutating func begin(_ now: Int64, since: Int64) {
    let least = 60_000 / Int64(perMinute)
    let isStorm = slowsDown && attempts == 0 && sent.last.map { since < $0 + 2 * gap } ?? false
    gap = isStorm ? min(gap * 2, max(least, AlertRateLimiter.longestGap)) : least
    next = now + gap
    sent = sent.suffix(perMinute) + [now]
  }

  mutating func succeed() { attempts = 0 }

  /// Records a failed delivery and delays the retry exponentially, by at least the given time in ms.
  mutating func fail(_ now: Int64, minDelayMs least: Int64) {
    let pause = min(AlertRateLimiter.firstRetry << min(attempts, 10), AlertRateLimiter.longestRetry)
    attempts += 1
    next = max(next, now + max(pause, least))
  }
}
