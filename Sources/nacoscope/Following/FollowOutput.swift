import Primitives

/// Writes the messages of `follow` to stdout, whose failure must not silence the alerts or the files of `-o`.
final class FollowOutput {
  private let processEnvironment: ProcessEnvironment
  private let isOnlyOutput: Bool
  private var isClosed = false
  /// Whether a write has failed, so that stdout lacks a message.
  private(set) var hasFailed = false

  init(_ options: Options, _ processEnvironment: ProcessEnvironment) {
    self.processEnvironment = processEnvironment
    isOnlyOutput = options.alerts.isEmpty && options.outputs.allSatisfy { $0.path == nil }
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
      if !hasFailed { processEnvironment.printError(RunWords.stdoutFailed(reason: reason)) }
      hasFailed = true
      return !isOnlyOutput
    }
  }
}
