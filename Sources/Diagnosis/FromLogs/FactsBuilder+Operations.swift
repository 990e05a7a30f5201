import Cluster
import Detectors
import Events
import Primitives

// The operations, and their deliveries.
extension FactsBuilder {
  /// Converts the operations at the given indices, sorted by request time and then by id.
  func operations(
    at places: [Int], in results: [OperationResult], _ explanations: DelayExplanations
  )
    -> [Facts.Operation]
  {
    let keys = places.map { place in
      results.borrowed.withElement(at: place) { result in
        let period = result.operation.requested ?? result.operation.executed
        return (began: period?.from ?? Instant(0), id: id(of: result.operation), place: place)
      }
    }
    return keys.sorted(by: <).map { key in
      results.borrowed.withElement(at: key.place) { operation($0, id: key.id, explanations) }
    }
  }

  private func operation(_ result: OperationResult, id: String, _ explanations: DelayExplanations)
    -> Facts.Operation
  {
    let operation = result.operation
    var made = Facts.Operation(
      id: id, kind: operation.kind, subject: subject(Finding.Subject(operation)),
      identified: operation.identified, executedAt: operation.executed.map(moment),
      by: name(operation.remote).map { ($0, name(operation.agent) ?? "") },
      weight: operation.weight.map { (operation.formerWeight?.value, $0.value) },
      deliveries: deliveries(of: result, explanations),
      differential: convertCauses(result.differential),
      evidence: evidence.ids([Citation(operation.opener)] + operation.evidence),
      signsOfLife: signsOfLife(after: result))
    made.hasLostState = result.fate.lostStateAt != nil
    made.returns = result.returns.filter(\.isCertain).map { one in
      Facts.Return(
        node: nodeName(one.node), afterMs: one.afterMs,
        lastedMs: one.until.map { max(0, $0 - one.from) })
    }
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
      Facts.OperationCandidate(
        kind: candidate.kind, subject: subject(of: candidate), verdict: candidate.certainty,
        evidence: evidence.ids(candidate.evidence), signsOfLife: signsOfLife(of: candidate, result))
    }
    return made
  }

  private func moment(_ span: Operation.ProcessingPeriod) -> Facts.NodeInterval {
    Facts.NodeInterval(node: nodeName(span.node), interval: Facts.Interval(span.from, span.to))
  }
}

extension Operation {
  /// The key that sorts operations by time, those without one first.
  var start: Instant { span?.from ?? .distantPast }
}
