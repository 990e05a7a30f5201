import Console
import Pipeline
import Primitives

/// The progress line on stderr, shown only if enabled.
struct ProgressLine: Sendable {
  private let isOn: Bool
  private let processEnvironment: ProcessEnvironment
  private let began = MonotonicClock.milliseconds

  init(_ options: Options, _ processEnvironment: ProcessEnvironment) {
    isOn = options.showsProgress
    self.processEnvironment = processEnvironment
  }

  func show(_ progress: BatchRun.Progress) {
    guard isOn else { return }
    let elapsed = MonotonicClock.milliseconds - began
    processEnvironment.progress(
      ProgressLine.text(progress, after: elapsed, processEnvironment.language))
  }

  func clear() {
    if isOn { processEnvironment.progress(nil) }
  }

  /// The delay before the remaining time is shown, in ms, since early estimates are unreliable.
  private static let estimateDelayMs: Int64 = 2_000

  /// Formats the bytes read, the percentage done and the estimated time left after `elapsed` ms.
  static func text(
    _ progress: BatchRun.Progress, after elapsed: Int64, _ language: Language
  ) -> String {
    var text = language.pick(RunWords.bytesRead(size: ByteCount.text(progress.bytes)))
    guard let share = progress.share else { return text }
    text += language.pick(RunWords.share(percent: Int(share * 100)))
    guard elapsed >= estimateDelayMs, share > 0.01 else { return text }
    let seconds = Int((Double(elapsed) / 1_000 * (1 - share) / share).rounded(.up))
    let rest =
      seconds < 100
      ? RunWords.secondsLeft(count: seconds) : RunWords.minutesLeft(count: (seconds + 59) / 60)
    return text + language.pick(rest)
  }
}
