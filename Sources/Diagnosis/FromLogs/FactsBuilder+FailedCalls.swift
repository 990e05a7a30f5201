import Analysis
import Detectors
import Primitives

extension FactsBuilder {
  /// Adds the details of failed calls to their finding, and replaces the rule's general texts with specific ones.
  func addFailedCalls(_ facts: FailedCalls, to finding: inout Facts.Finding) {
    let called = subject(facts.service, facts.instance, .none, persistent: nil)
    let calls = Facts.FailedCalls(
      consumer: node(facts.consumer) ?? "", service: called.service,
      instance: called.address ?? (facts.address.isEmpty ? nil : InputText(facts.address)),
      isInferred: facts.isInferred, count: facts.count, first: facts.first.milliseconds,
      last: facts.last.milliseconds, client: facts.client.rawValue, failure: facts.failure.rawValue,
      stoppedAt: facts.isStopLogged ? facts.stoppedAt?.milliseconds : nil,
      nodesDroppedAt: facts.nodesDroppedAt?.milliseconds, node: node(facts.node),
      nodeDroppedAt: facts.nodeDroppedAt?.milliseconds, droppedAt: facts.droppedAt?.milliseconds,
      stages: facts.stages.map { .init(cause: $0.cause, milliseconds: $0.milliseconds) })
    FailedCallsWording(facts: facts, calls: calls, clock: clock).apply(to: &finding)
  }
}
