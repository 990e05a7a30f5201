import Analysis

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
  /// Whether the operation is so recent that even a healthy node may lack it.
  let isRecent: Bool

  /// The longest time that a change takes to reach a healthy node of any version, in ms.
  static let settlingMs = Tolerance(isV1: true).lag

  /// The progress at the log time `now`; nil for routine operations, and for writes that no line identifies.
  package init?(_ operation: Facts.Operation, now: Int64?) {
    let isListed = [.offline, .online, .delete, .deregister].contains(operation.kind)
    guard isListed || operation.isOffline || operation.setsZeroWeight else { return nil }
    let isRecent = now.map { $0 < (operation.began ?? 0) + Self.settlingMs } ?? false
    let isExpected = isRecent && operation.status ?? 200 < 400
    self.operation = operation
    self.isRecent = isRecent
    states = operation.effects.map { effect in
      if effect.lag?.isOver == false { return .waiting }
      switch effect.state {
      case .applied: return .applied
      case .unchanged:
        // A request that found no instance has changed nothing.
        return effect.reason == .already ? .applied : .unknown
      case .notApplied: return isExpected ? .waiting : .missed
      case .notEvaluable: return isExpected ? .waiting : .unknown
      }
    }
  }

  package var isWaiting: Bool { states.contains(.waiting) }
  package var hasFailed: Bool { operation.status ?? 200 >= 400 }
}
