package import Console
import Primitives

/// Writes the messages of `follow` to stdout, whose failure must not silence the alerts or the files of `-o`.
package final class FollowOutput {
  private let processEnvironment: ProcessEnvironment
  private let isOnlyOutput: Bool
  private var isClosed = false
  /// Whether a write has failed, so that stdout lacks a message.
  package private(set) var hasFailed = false

  package init(_ settings: FollowSettings, _ processEnvironment: ProcessEnvironment) {
    self.processEnvironment = processEnvironment
    isOnlyOutput = settings.alerts.isEmpty && !settings.hasFiles
  }

  /// Whether the run should end, because the reader has gone or no result would reach anybody.
  var endsRun: Bool {
    isClosed || hasFailed && isOnlyOutput || processEnvironment.isOutClosed()
  }

  /// Prints a message, and returns false if it must be offered again, by this run or the next.
  func offer(_ text: String) -> Bool {
    switch processEnvironment.offer(Array(text.utf8)) {
    case .delivered: return true
    case .later: return false
    case .closed:
      isClosed = true
      return false
    case .failed(let reason):
      if !hasFailed { processEnvironment.printError(FollowWords.stdoutFailed(reason: reason)) }
      hasFailed = true
      return !isOnlyOutput
    }
  }
}
