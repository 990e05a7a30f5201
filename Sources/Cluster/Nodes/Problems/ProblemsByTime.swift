import Primitives

/// Node problems that can be looked up by time; days of logs have hundreds, and each instance asks several times.
struct ProblemsByTime {
  let all: [NodeProblem]
  private let periods: PeriodIndex

  init(_ problems: [NodeProblem]) {
    all = problems
    periods = PeriodIndex(
      problems.borrowed.map { (min($0.began, $0.ended), max($0.began, $0.ended)) })
  }

  /// The problems that last at most `margin` ms from `moment`, in the order of `all`.
  func near(_ moment: Instant, within margin: Int64 = 0) -> [NodeProblem] {
    periods.overlapping(from: moment - margin, to: moment + margin).map { all[$0] }
  }
}
