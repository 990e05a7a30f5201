import Cluster
import Detectors
import Primitives

extension Facts {
  /// Sets the findings, most severe first.
  /// - Complexity: O(n log n)
  package mutating func setFindings(_ all: [Finding]) {
    findings = all.sorted(on: { (-$0.severity.rank, $0.interval.start, $0.rule, $0.id) }, by: <)
  }

  /// Counts the elements that a truncated list lacks, if there are any.
  mutating func recordOmitted(_ count: Int, from list: String) {
    if count > 0 { omittedCounts[list, default: 0] += count }
  }

  /// Fills in the ports that server logs omit for gRPC clients.
  ///
  /// This runs after ids are derived from subjects, so that an id does not change when a port becomes known.
  mutating func fillPorts(from ports: InstancePorts) {
    guard !ports.isEmpty else { return }
    for i in operations.indices { operations[i].subject.fillPort(from: ports) }
    for i in providerChanges.indices { providerChanges[i].subject.fillPort(from: ports) }
    for i in findings.indices { findings[i].subject.fillPort(from: ports) }
    for i in unresolvedIssues.indices { unresolvedIssues[i].subject.fillPort(from: ports) }
    for i in wrongListings.indices { wrongListings[i].subject.fillPort(from: ports) }
    for i in timelines.indices { timelines[i].subject.fillPort(from: ports) }
    for i in status?.instances.indices ?? 0..<0 {
      status?.instances[i].subject.fillPort(from: ports)
    }
  }
}

extension Facts.Subject {
  mutating func fillPort(from ports: InstancePorts) {
    guard port == nil, let namespace, let group, let service, let ip else { return }
    port = ports.port(
      namespace: namespace.unredacted, group: group.unredacted, service: service.unredacted,
      ip: ip.unredacted)
  }
}
