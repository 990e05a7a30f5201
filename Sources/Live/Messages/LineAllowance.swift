import Detectors
import Events

/// The counts of the lines that a `LineAllowance` refused, which share one line.
protocol FoldedLines {
  init()
  var interval: Facts.Interval { get set }
  var content: FollowMessage.Content { get }
}

/// Limits the lines of one kind, so that a storm of them does not push an alarm off the screen.
///
/// The others are counted in `Counts`, which gets one line when the window has passed.
struct LineAllowance<Counts: FoldedLines> {
  private let maxLines: Int
  private let windowMs: Int64
  /// The times of the latest lines.
  private var recent: [Int64] = []
  private var folded: Counts?

  /// For lines that show trouble.
  static var generous: Self { Self(maxLines: 10, windowMs: OwnDuration.seconds(30)) }
  /// For lines that show that all is well.
  static var scarce: Self { Self(maxLines: 5, windowMs: OwnDuration.minutes(1)) }

  var hasFolded: Bool { folded != nil }

  /// Allows a line at this log time or, if there have been too many, counts it.
  mutating func take(at time: Int64, orCount count: (inout Counts) -> Void) -> Bool {
    let near = recent.filter { abs(time - $0) < windowMs }
    guard near.count < maxLines else {
      var counts = folded ?? Counts()
      counts.interval = Facts.Interval(from: folded?.interval.from ?? time, to: time)
      count(&counts)
      folded = counts
      return false
    }
    recent = near + [time]
    return true
  }

  /// The line with the counts, if it is due at this log time.
  mutating func flush(at time: Int64) -> [OperationFeed.Line] {
    guard let due = folded, time >= due.interval.start + windowMs else { return [] }
    folded = nil
    return [(due.content, due.interval.end)]
  }
}
