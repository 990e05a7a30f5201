import Events
import Primitives

extension ClockChange {
  /// Returns the changes that remove a node's steps, which are in time order, from its timestamps.
  static func removing(_ steps: [ClockStep]) -> [ClockChange] {
    var ahead: Int64 = 0
    return steps.map { step in
      defer { ahead += step.sizeMs }
      // The step came within one interval of the timer after this.
      let before = step.before + ahead
      let (firstAfter, lastBefore) = (
        before + step.sizeMs - NacosTiming.accessLogResolution, before + NacosTiming.connectionCheck
      )
      let middle = (firstAfter + lastBefore) / 2
      return ClockChange(
        twice: step.sizeMs < 0 ? firstAfter...lastBefore : middle...middle, by: -step.sizeMs,
        isMeasured: true)
    }
  }
}

extension RunOptions {
  mutating func addClockStep(_ step: ClockStep, of node: String) {
    let known = clockSteps[node] ?? []
    // The time of a step is given as if no earlier one had happened.
    let later = known.filter { $0.before > step.before }.map {
      ClockStep(before: $0.before - step.sizeMs, sizeMs: $0.sizeMs)
    }
    clockSteps[node] = known.dropLast(later.count) + [step] + later
  }
}
