/// The tests for input that a user picked to ask about, as opposed to whole logs.
///
/// Each uses what is known at its step: a file's size before it is read, a record's timestamp, and the number of
/// records afterwards.
package enum Excerpt {
  /// Whether a file holds hand-picked lines, any of which may name the cause of an error.
  package static func isHandPicked(isNamedByUser: Bool, bytes: Int64) -> Bool {
    isNamedByUser && bytes <= 64 * 1024
  }

  /// Whether a record came without any time, so that its duration and frequency are unknown.
  package static func isPasted(at time: Instant) -> Bool {
    SyntheticTime.isOrder(time.milliseconds)
  }

  /// Whether the whole input is short enough for the answer to explain each line.
  package static func fitsOnScreen(records: Int64) -> Bool { records <= 40 }
}
