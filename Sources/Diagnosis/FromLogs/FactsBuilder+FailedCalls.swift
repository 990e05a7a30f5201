import Analysis
import Detectors
import Primitives

extension FactsBuilder {
  /// Adds the details of failed calls to their finding.
  func addFailedCalls(_ found: FailedCalls, to finding: inout Facts.Finding) {
    let called = subject(found.service, found.instance, .none, persistent: nil)
    let calls = Facts.FailedCalls(
      consumer: node(found.consumer) ?? "", service: called.service,
      instance: called.address ?? (found.address.isEmpty ? nil : InputText(found.address)),
      isInferred: found.isInferred, count: found.count, first: found.first.milliseconds,
      last: found.last.milliseconds, client: found.client.rawValue, failure: found.failure.rawValue,
      stoppedAt: found.isStopLogged ? found.stoppedAt?.milliseconds : nil,
      nodesDroppedAt: found.nodesDroppedAt?.milliseconds, node: node(found.node),
      nodeDroppedAt: found.nodeDroppedAt?.milliseconds, droppedAt: found.droppedAt?.milliseconds,
      stages: found.stages.map { .init(cause: $0.cause, milliseconds: $0.milliseconds) })
    let details = Facts.FailedCalls.Details(found, hasAddress: calls.instance != nil, clock: clock)
    finding.calls = calls
    finding.origin = .failedCalls(details)
    // Findings that need the same first step are folded.
    finding.variant = details.steps[0].rawValue
  }
}
