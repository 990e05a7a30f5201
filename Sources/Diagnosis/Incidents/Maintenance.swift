package import Primitives

/// The orderly stops that make up an incident: a restart, a rolling restart, or members that leave.
package struct Maintenance {
  /// The nodes that were stopped, in that order.
  package let nodes: [InputText]
  /// The number of those that are back or, if they leave, gone.
  package let doneCount: Int
  package let memberCount: Int
  package let isLeaving: Bool
  /// True if several nodes were stopped, each after the one before was back.
  package let isRollingRestart: Bool
  /// The time from which no copy of the nodes' former clients can keep an instance listed; nil while one is away.
  package let safeFrom: Int64?

  /// Nil unless all problems are orderly stops of the same kind.
  init?(_ problems: [Facts.NodeProblem], _ scope: Facts.Scope) {
    guard let first = problems.first,
      problems.allSatisfy({ $0.isOrderly && $0.hasLeft == first.hasLeft })
    else { return nil }
    let away = Set(problems.filter { !$0.isOver }.flatMap(\.nodes))
    nodes = problems.flatMap(\.nodes).distinct
    doneCount = nodes.count - away.count
    memberCount = max(first.memberCount, nodes.count)
    isLeaving = first.hasLeft
    let isOneByOne = zip(problems, problems.dropFirst())
      .allSatisfy { $0.isOver && $0.end <= $1.start }
    isRollingRestart = !isLeaving && nodes.count > 1 && isOneByOne
    safeFrom = away.isEmpty ? problems.map(scope.recovery).max() : nil
  }

  package var isComplete: Bool { doneCount == memberCount }
  var awaitsNextNode: Bool { isRollingRestart && !isComplete }
}
