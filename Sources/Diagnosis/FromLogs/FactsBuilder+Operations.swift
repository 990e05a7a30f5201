import Analysis
import Detectors
import Primitives

// The operations, and their effects on each node.
extension FactsBuilder {
  /// Converts the operations at the given indices, sorted by request time and then by id.
  func operations(at places: [Int], in results: [OperationResult], _ problems: NodeProblemIndex)
    -> [Facts.Operation]
  {
    let keys = places.map { place in
      results.borrowed.withElement(at: place) { result in
        let period = result.operation.requested ?? result.operation.executed
        return (began: period?.from ?? Instant(0), id: id(of: result.operation), place: place)
      }
    }
    return keys.sorted(by: <).map { key in
      results.borrowed.withElement(at: key.place) { operation($0, id: key.id, problems) }
    }
  }

  private func operation(_ result: OperationResult, id: String, _ problems: NodeProblemIndex)
    -> Facts.Operation
  {
    let operation = result.operation
    var made = Facts.Operation(
      id: id, kind: operation.kind, subject: subject(Finding.Subject(operation)),
      identified: operation.identified, executedAt: operation.executed.map(moment),
      by: name(operation.remote).map { ($0, name(operation.agent) ?? "") },
      weight: operation.weight.map { (operation.formerWeight?.value, $0.value) },
      effects: result.effects.borrowed.map { effect($0, of: operation, problems) },
      differential: convertCauses(result.differential),
      evidence: evidence.ids([Citation(operation.opener)] + operation.evidence),
      heartbeats: result.heartbeats.map(heartbeats),
      connection: openConnection(after: result, among: publications))
    // A failed request that was not forwarded has no evidence of being executed.
    if made.executedAt == nil, operation.wasAccepted {
      made.executedAt = operation.requested.map(moment)
    }
    if operation.isLogged {
      made.requestedAt = operation.requested.map(moment)
      made.via = operation.via
      if operation.via != .grpc { made.status = Int(operation.status) }
    }
    guard operation.kind == .write else { return made }
    made.candidates = operation.candidates.prefix(8).map { candidate in
      let subject = subject(
        service: candidate.service, instance: candidate.instance,
        client: candidate.instance.isNone ? candidate.client : .none,
        isPersistent: clusterState.isPersistent(candidate.instance))
      return Facts.OperationCandidate(
        kind: candidate.kind, subject: subject, verdict: candidate.certainty,
        evidence: evidence.ids(candidate.evidence))
    }
    return made
  }

  private func moment(_ span: Operation.ProcessingPeriod) -> Facts.NodeInterval {
    Facts.NodeInterval(node: nodeName(span.node), interval: Facts.Interval(span.from, span.to))
  }

  private func effect(
    _ effect: OperationEffect, of operation: Operation, _ problems: NodeProblemIndex
  ) -> Facts.NodeEffect {
    var made = Facts.NodeEffect(
      node: nodeName(effect.node), state: effect.state, basis: effect.basis?.rawValue,
      reason: effect.reason, evidence: evidence.ids(effect.evidence))
    if let from = effect.from, let to = effect.to { made.interval = Facts.Interval(from, to) }
    if let low = effect.delayLow, let high = effect.delayHigh {
      made.delayMs = (Int(low), Int(high))
    }
    if let lag = effect.lag, let span = operation.span {
      let observed = clusterState.observedTime(of: effect.node, at: clusterState.closing)
      let end = lag.until ?? min(observed, span.to + OperationStore.window)
      if let limit = facts.lateLimitMs, lag.until != nil, end - span.to <= limit { return made }
      let cause = NodeProblemFinder.cause(
        of: lag, on: effect.node, after: operation, through: clusterState.channel(of: operation),
        until: end, among: problems)
      made.lag = Facts.PropagationLag(
        milliseconds: max(0, end - span.to), isOver: lag.until != nil, isCertain: lag.isCertain,
        cause: cause.map { facts.nodeProblems[$0].id })
    }
    return made
  }
}

extension Operation {
  var wasAccepted: Bool { status < 400 }
  /// The key that sorts operations by time, those without one first.
  var start: Instant { span?.from ?? .distantPast }
}
