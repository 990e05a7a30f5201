import Analysis
import Detectors

/// Limits the lines of one kind, so that a storm of them does not push an alarm off the screen.
///
/// The others are counted in `Counts`, which gets one line when the window has passed.
struct LineAllowance<Counts> {
  private let maxLines: Int
  private let windowMs: Int64
  /// The times of the latest lines.
  private var recent: [Int64] = []
  private var folded: (counts: Counts, interval: Facts.Interval)?

  /// For lines that show trouble.
  static var generous: Self { Self(maxLines: 10, windowMs: OwnDuration.seconds(30)) }
  /// For lines that show that all is well.
  static var scarce: Self { Self(maxLines: 5, windowMs: OwnDuration.minutes(1)) }

  private init(maxLines: Int, windowMs: Int64) {
    self.maxLines = maxLines
    self.windowMs = windowMs
  }

  var hasFolded: Bool { folded != nil }

  /// Allows a line at this log time or, if there have been too many, counts it.
  mutating func take(at time: Int64, orCount count: (Counts?) -> Counts) -> Bool {
    let near = recent.filter { abs(time - $0) < windowMs }
    guard near.count < maxLines else {
      folded = (
        count(folded?.counts), Facts.Interval(from: folded?.interval.from ?? time, to: time)
      )
      return false
    }
    recent = near + [time]
    return true
  }

  /// The counts whose line is due at this log time.
  mutating func flush(at time: Int64) -> (counts: Counts, interval: Facts.Interval)? {
    guard let due = folded, time >= due.interval.start + windowMs else { return nil }
    folded = nil
    return due
  }
}
