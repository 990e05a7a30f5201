import Console
import Primitives

/// Prints on stderr how far `follow -v` has read the logs of each node.
///
/// A line comes after the messages that are due, so a program that feeds logs in steps can wait for it.
struct ProgressLines {
  private let processEnvironment: ProcessEnvironment
  /// The last printed time of each node, in seconds, so that a busy node gets at most one line a second.
  private var printedSeconds: [String: Int64] = [:]

  /// Nil without `-v`.
  init?(_ settings: FollowSettings, _ processEnvironment: ProcessEnvironment) {
    guard settings.verbosity == .verbose else { return nil }
    self.processEnvironment = processEnvironment
  }

  /// Prints the timestamps (UTC, ms) that have changed, except those made up for lines without a date.
  mutating func print(_ timestamps: [String: Int64]) {
    for (node, time) in timestamps.sorted(by: { $0.key < $1.key }) where !SyntheticTime.holds(time)
    {
      let second = time / CivilCalendar.second
      guard printedSeconds.updateValue(second, forKey: node) != second else { continue }
      processEnvironment.printMessage(FollowWords.readUpTo(node: node, time: RFC3339.text(time)))
    }
  }
}
