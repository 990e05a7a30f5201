import Cluster
import Detectors
package import Primitives

/// The usual suspects that the logs rule out for an incident's main operation.
package struct RuledOutCauses {
  package enum Suspect {
    /// Heartbeats after an offline, with their number if it was logged.
    case heartbeatsAfterOffline(count: Int64?)
    /// Heartbeats after a removal.
    case heartbeats(Facts.Cause)
    case sync
    case failedRequest(node: InputText)
  }

  package let subject: Facts.Subject
  package private(set) var suspects: [Suspect] = []
  package private(set) var evidence: [String]

  /// Nil if nothing is ruled out, or the incident is not about one request that went wrong.
  package init?(_ incident: Incident, in facts: Facts) {
    guard !incident.harm.isWidespread, let operation = incident.operations.first, operation.isAsked,
      operation.kind != .online,
      operation.differential.contains(where: { $0.verdict >= .possible }),
      incident.kind == .operation || operation.isOverdue
    else { return nil }
    subject = operation.subject
    evidence = Array(operation.evidence.prefix(1))
    // Once the offline state is lost, a heartbeat can be what registers the instance again.
    let isStateLost = incident.reappearance(of: subject)?.matches(.offlineForgotten) == true
    if let cause = operation.ruledOut(.heartbeatAfterOffline), !isStateLost {
      let harmless = facts.findings.borrowed.first { finding in
        finding.matches(.heartbeatAfterOffline) && finding.severity == .info
          && finding.evidence.contains(where: operation.evidence.contains)
      }
      if let harmless { evidence += harmless.evidence.filter { !operation.evidence.contains($0) } }
      suspects.append(
        operation.kind == .offline
          ? .heartbeatsAfterOffline(count: harmless?.measured[.beats]) : .heartbeats(cause))
    }
    if operation.ruledOut(.sync) != nil, !operation.isOverdue, facts.hasAllMembers,
      operation.deliveries.count(where: { $0.state == .applied }) > 1
    {
      suspects.append(.sync)
    }
    if operation.ruledOut(.operationFailed) != nil, !incident.harm.has(.requestFailed),
      let node = operation.requestedAt?.node
    {
      suspects.append(.failedRequest(node: node))
    }
    if suspects.isEmpty { return nil }
  }
}

extension Facts.Operation {
  fileprivate func ruledOut(_ name: CandidateCause.Name) -> Facts.Cause? {
    guard let cause = differential.first(where: { $0.cause == name }), cause.verdict == .ruledOut
    else { return nil }
    return cause
  }
}
