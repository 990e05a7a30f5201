import Analysis
import Detectors

/// Limits the lines of one kind, so that a storm of them does not push an alarm off the screen.
struct LineAllowance {
  static let windowMs = OwnDuration.seconds(30)
  private static let maxLinesPerWindow = 10

  /// The times of the latest lines.
  private var recent: [Int64] = []

  /// Counts a line at this log time, unless there have been too many.
  mutating func take(at time: Int64) -> Bool {
    let near = recent.filter { abs(time - $0) < Self.windowMs }
    guard near.count < Self.maxLinesPerWindow else { return false }
    recent = near + [time]
    return true
  }
}
