import Primitives
import Analysis

extension Report {
  /// How long the clients of a node that went down stay on the nodes, in ms: 3 min, and the check for their expiry.
  static let deadCopyMs = ClusterState.deadConnectionMs

  /// Whether nodes copy each other's clients, as they do from 2.0 on.
  var keepsDeadCopies: Bool {
    nodes.count > 1 && !nodes.contains { $0.version?.value.hasPrefix("1.") == true }
  }
}
