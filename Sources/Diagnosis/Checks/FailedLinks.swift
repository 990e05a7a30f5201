package import Cluster
import Events
import Primitives

extension Incident {
  /// The main node problem, or else another, in which connections of more than two nodes failed.
  package var problemWithFailedLinks: Facts.NodeProblem? {
    ([mainProblem].compactMap(\.self) + nodeProblems).first { problem in
      let failing = problem.reach.filter { $0.distro.hasFailures || $0.raft.hasFailures }
      return Set(failing.flatMap { [$0.from, $0.to] }).count > 2
    }
  }
}

extension Facts {
  /// False if a node was down or paused at the same time, which would add failed links of its own.
  package func isOnlyFault(_ problem: NodeProblem) -> Bool {
    !nodeProblems.contains { other in
      guard other.kind != problem.kind, [.down, .paused].contains(other.kind) else { return false }
      return other.start <= problem.end && problem.start <= other.end + Tolerance().split
    }
  }
}

extension LinkState {
  package var hasFailures: Bool { self == .fails || self == .worksSometimes }
}
