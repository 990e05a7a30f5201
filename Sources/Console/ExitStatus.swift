/// The exit status of the process.
package enum ExitStatus: Int32, Sendable {
  /// Nothing at or above `--fail-on`.
  case finished = 0
  /// Tasks or findings at or above `--fail-on`, or a failing sample in `patterns check`.
  case findings = 1
  /// Some input could not be read, or nothing in it was recognised, or a result could not be written.
  case incomplete = 2
  /// The arguments or a pattern file are invalid; nothing was done.
  case usage = 64
  case defect = 70
  case interrupted = 130
}
