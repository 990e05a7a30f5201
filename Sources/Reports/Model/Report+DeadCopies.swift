import Primitives
import Analysis

extension Report {

  /// Whether nodes copy each other's clients, as they do from 2.0 on.
  var keepsDeadCopies: Bool {
    nodes.count > 1 && !nodes.contains { $0.version?.value.hasPrefix("1.") == true }
  }

  /// The channels of this cluster whose blockage can bring about a finding.
  func needs(of finding: Finding) -> [NodeChannel] {
    finding.needs.filter { $0 != .copies || keepsDeadCopies }
  }

  /// The nodes whose outage can have made a client reconnect at this time, or ended then.
  func nodesDown(around time: Int64) -> [InputText] {
    nodeProblems.filter {
      $0.kind == .down && $0.blockage.explains([.clients], at: Instant(time))
    }.flatMap(\.nodes).distinct
  }
}
