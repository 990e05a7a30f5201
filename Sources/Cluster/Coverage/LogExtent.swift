import Events
import Primitives

/// The times of the first and the last line of one log of one node.
struct LogExtent: Sendable {
  /// The fewest seconds with a line that show a rhythm: a minute of connection checks.
  private static let minSeconds: Int64 = 20

  /// The distant future and the distant past for a log that was not read.
  var first = Instant.distantFuture
  var last = Instant.distantPast
  /// The number of seconds that have at least one line.
  var seconds: Int64 = 0

  var isEmpty: Bool { first == .distantFuture }

  var isRegular: Bool {
    seconds >= Self.minSeconds && last - first <= seconds * Tolerance.regularPause
  }
}
