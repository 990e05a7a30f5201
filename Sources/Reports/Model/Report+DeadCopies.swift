import Primitives
import Analysis

extension Report {

  /// Whether nodes copy each other's clients, as they do from 2.0 on.
  var keepsDeadCopies: Bool {
    nodes.count > 1 && !nodes.contains { $0.version?.value.hasPrefix("1.") == true }
  }

  /// The nodes whose outage can have made a client reconnect at this time, or ended then.
  func nodesDown(around time: Int64) -> [InputText] {

    nodeProblems.filter {
      $0.kind == .down && $0.interval.from ?? .min <= time + Tolerance.reconnectBeforeLoss
        && (!$0.isOver || $0.interval.to ?? .max >= time - Tolerance.reconnectAfterLoss)
    }.flatMap(\.nodes).distinct
  }
}
