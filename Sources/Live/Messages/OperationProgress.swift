import Cluster
import Events

/// How far one operation has spread: the line that `follow` prints and `status --watch` shows.
package struct OperationProgress {
  package enum NodeState: String {
    /// The node has the requested state.
    case applied
    /// The node has not shown the change yet.
    case waiting
    /// The node did not apply the change, and it is no longer expected.
    case missed
    /// The node's logs do not show whether it applied the change.
    case unknown
  }

  package var operation: Facts.Operation
  /// The state of each of the operation's effects.
  package let states: [NodeState]
  let began: Int64
  /// Whether the operation is so recent that even a healthy node may lack it.
  let isRecent: Bool

  /// The longest time that a change takes to reach a healthy node of any version, in ms.
  static let settlingMs = Tolerance(isV1: true).lag

  /// The progress at the log time `now`; nil for routine operations, and for writes that no line identifies.
  package init?(_ operation: Facts.Operation, now: Int64?) {
    let isListed = [.offline, .online, .delete, .deregister].contains(operation.kind)
    guard isListed || operation.isOffline || operation.setsZeroWeight else { return nil }
    self.operation = operation
    began = operation.began ?? 0
    isRecent = now ?? .max < began + Self.settlingMs
    let isExpected = isRecent && !operation.isRejected
    states = operation.deliveries.map { delivery in
      if delivery.isOverdue, delivery.isOngoing { return .waiting }
      switch delivery.state {
      case .applied: return .applied
      // A request that found no instance has changed nothing.
      case .unchanged: return delivery.reason == .already ? .applied : .unknown
      case .notApplied where isExpected, .notEvaluable where isExpected: return .waiting
      case .notApplied: return delivery.end == .arrived ? .applied : .missed
      case .notEvaluable: return .unknown
      }
    }
  }

  package var isWaiting: Bool { states.contains(.waiting) }
  package var hasFailed: Bool { operation.isRejected }
}
