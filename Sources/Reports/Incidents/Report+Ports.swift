import Analysis

extension Report {
  /// Sets the findings, most severe first, and groups them into incidents.
  /// - Complexity: O(n log n)
  mutating func setFindings(_ all: [Finding]) {
    findings = all.sorted(on: { (-$0.severity.rank, $0.interval.from ?? 0, $0.rule, $0.id) }, by: <)
    incidents = IncidentGrouping.incidents(of: findings)
  }

  /// Fills in the ports that server logs omit for gRPC clients.
  ///
  /// This runs after ids are derived from subjects, so that an id does not change when a port becomes known.
  mutating func fillPorts(from ports: InstancePorts) {
    guard !ports.isEmpty else { return }
    func complete(_ subject: inout Subject) {
      guard subject.port == nil, let namespace = subject.namespace, let group = subject.group,
        let service = subject.service, let ip = subject.ip
      else { return }
      subject.port = ports.port(namespace: namespace, group: group, service: service, ip: ip)
    }
    for i in operations.indices { complete(&operations[i].subject) }
    for i in findings.indices { complete(&findings[i].subject) }
    for i in unresolvedIssues.indices { complete(&unresolvedIssues[i].subject) }
    for i in timelines.indices { complete(&timelines[i].subject) }
  }
}
