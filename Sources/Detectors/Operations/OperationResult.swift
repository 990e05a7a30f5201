package import Cluster
import Primitives

/// The evaluation of one operation: its deliveries, returns, candidate causes and findings.
///
/// It is a class, because the records of instances and the report pass thousands of them around.
package final class OperationResult: Sendable {
  package let operation: Operation
  package let deliveries: [Delivery]
  /// At most one for each node.
  package let returns: [Return]
  package let differential: [CandidateCause]
  package let findings: [Finding]
  package let fate: RequestFate
  /// Those of the instance or, if no line names that, of each candidate; empty if none followed.
  package let heartbeats: [HeartbeatTally]

  init(
    operation: Operation, deliveries: [Delivery], returns: [Return] = [],
    differential: [CandidateCause], findings: [Finding], fate: RequestFate = RequestFate(),
    heartbeats: [HeartbeatTally] = []
  ) {
    (self.operation, self.deliveries, self.returns) = (operation, deliveries, returns)
    (self.differential, self.findings, self.fate) = (differential, findings, fate)
    self.heartbeats = heartbeats
  }

  /// The same result with some parts replaced.
  func with(
    deliveries: [Delivery]? = nil, returns: [Return]? = nil, differential: [CandidateCause]? = nil,
    findings: [Finding]? = nil, heartbeats: [HeartbeatTally]? = nil
  ) -> OperationResult {
    OperationResult(
      operation: operation, deliveries: deliveries ?? self.deliveries,
      returns: returns ?? self.returns, differential: differential ?? self.differential,
      findings: findings ?? self.findings, fate: fate, heartbeats: heartbeats ?? self.heartbeats)
  }

  /// A hash of the findings, and of the deliveries of a request, for change detection.
  ///
  /// It also changes when a later operation ends one of the findings.
  var fingerprint: Int {
    findings.reduce(deliveriesFingerprint) {
      $0 &+ $1.fingerprint &+ ($1.healed == false && operation.closedAt != nil ? 1 : 0)
    }
  }

  private var deliveriesFingerprint: Int {
    switch operation.kind {
    case .register, .beatStop, .expire: 0
    case .offline, .online, .deregister, .delete, .update, .write:
      deliveries.reduce(operation.kind == .write ? 1 : 2) {
        $0 &* 31 &+ ($1.state == .applied ? 1 : 0) &+ ($1.isPending ? 2 : 0)
      }
    }
  }
}
