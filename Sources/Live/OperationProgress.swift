import Analysis

/// How far one operation has spread: the line that `follow` prints and `status --watch` shows.
struct OperationProgress {
  enum NodeState: String {
    /// The node has the requested state.
    case applied
    /// The node has not shown the change yet.
    case waiting
    /// The node did not apply the change, and it is no longer expected.
    case missed
    /// The node's logs do not show whether it applied the change.
    case unknown
  }

  var operation: Facts.Operation
  /// The state of each of the operation's effects.
  let states: [NodeState]
  /// Whether the operation is so recent that even a healthy node may lack it.
  let isRecent: Bool

  /// The longest time that a change takes to reach a healthy node of any version, in ms.
  static let settlingMs = Tolerance(isV1: true).lag

  /// The progress at the log time `now`; nil for routine operations, and for writes that no line identifies.
  init?(_ operation: Facts.Operation, now: Int64?) {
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

  var isWaiting: Bool { states.contains(.waiting) }
  var hasFailed: Bool { operation.status ?? 200 >= 400 }
}

extension Wording {
  /// The operation without its time, as in "offline 10.0.15.1:8080 (wall-0): node1 ✓ node2 ✓ node3 waiting".
  func line(_ progress: OperationProgress) -> RichText {
    let operation = progress.operation
    let action =
      operation.setsZeroWeight
      ? words(WordingFollow.zeroWeight) : words(operation.isOffline ? .offline : operation.kind)
    var results: [RichText] = []
    if progress.hasFailed {
      let failure = words(WordingFollow.failed(status: operation.status ?? 0))
      results.append(.toned(failure, .trouble))
    }
    if !progress.hasFailed || progress.states.contains(.applied) {
      let nodes = zip(operation.effects, progress.states).map { effect, state -> RichText in
        "\(words(effect.node)) \(mark(state, lateMs: effect.lag.map { lag in wrongListings(after: operation).first { $0.node == effect.node }?.milliseconds ?? lag.milliseconds }))"
      }
      results.append(nodes.joined(separator: " "))
    }
    return "\(action) \(instanceName(operation.subject))\(words.colon)"
      + results.joined(separator: words.semicolon)
  }

  private func mark(_ state: OperationProgress.NodeState, lateMs: Int64?) -> RichText {
    switch state {
    case .applied:
      guard let lateMs else { return .toned("✓", .shown) }
      let time = RoundedDuration(lateMs, wholeSeconds: true)
      return .toned(words(WordingFollow.appliedLate(time: time)), .warning)
    case .waiting: return .toned(words(WordingFollow.waiting), .warning)
    case .missed: return .toned("✗", .trouble)
    case .unknown: return .toned("?", .faint)
    }
  }
}
