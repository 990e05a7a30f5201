package import Cluster
import Primitives

/// Node problems, indexed by the time in which they can have effects.
package struct NodeProblemIndex {
  let all: [NodeProblem]
  private let blockages: [Blockage]
  private let periods: PeriodIndex

  package init(_ problems: [NodeProblem]) {
    all = problems
    blockages = problems.map(\.blockage)
    periods = PeriodIndex(
      zip(problems, blockages).map { problem, blockage in
        let window = blockage.window(for: NodeChannel.allCases) ?? problem.period
        return (window.lowerBound, window.upperBound)
      })
  }

  /// The ascending indices of the problems that can make something fail at `moment` that needs one of these channels.
  func blocking(_ needs: [NodeChannel], at moment: Instant) -> [Int] {
    periods.overlapping(from: moment, to: moment).filter {
      blockages[$0].explains(needs, at: moment)
    }
  }
}
