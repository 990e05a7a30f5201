/// Words how far an operation has spread.
package struct OperationProgressLine: SectionBuilder {
  package let wording: Wording

  package init(wording: Wording) { self.wording = wording }

  /// The operation without its time, as in "offline 10.0.15.1:8080 (wall-0): node1 ✓ node2 ✓ node3 waiting".
  package func line(_ progress: OperationProgress) -> RichText {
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
      let nodes = zip(operation.deliveries, progress.states).map { delivery, state -> RichText in
        "\(words(delivery.node)) \(mark(state, lateMs: lateMs(of: delivery, after: operation)))"
      }
      results.append(nodes.joined(separator: " "))
    }
    return "\(action) \(wording.instanceName(operation.subject))\(words.colon)"
      + results.joined(separator: words.semicolon)
  }

  /// How long the node listed the instance wrongly, or else lagged; nil if it did not lag.
  private func lateMs(of delivery: Facts.Delivery, after operation: Facts.Operation) -> Int64? {
    guard delivery.isOverdue else { return nil }
    let listing = wording.wrongListings(after: operation).first { $0.node == delivery.node }
    return listing?.milliseconds ?? delivery.milliseconds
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
