import Analysis

extension Report {
  /// Sets the findings, most severe first, and groups them into incidents.
  /// - Complexity: O(n log n)
  mutating func setFindings(_ all: [Finding]) {
    findings = all.sorted(on: { (-$0.severity.rank, $0.interval.from ?? 0, $0.rule, $0.id) }, by: <)
    incidents = IncidentGrouping.incidents(of: findings)
  }

  /// Fills in ports that server logs omit, as for gRPC clients, if the application registered exactly one.
  mutating func fillPorts(from clusterState: ClusterState) {
    guard !clusterState.registering.isEmpty else { return }
    let names = clusterState.names
    // Service and address alone: the client does not write the group of a service that it registers over gRPC.
    var ports: [Subject: Set<Int>] = [:]
    for instance in clusterState.registering {
      let address = names.address(instance)
      let key = Subject(
        service: names.serviceName(names.service(instance)), ip: names.text(names.ip(address)))
      ports[key, default: []].insert(names.port(address))
    }
    func complete(_ subject: inout Subject) {
      let known = ports[Subject(service: subject.service, ip: subject.ip)]
      if subject.port == nil, let known, known.count == 1 { subject.port = known.first }
    }
    for i in operations.indices { complete(&operations[i].subject) }
    for i in findings.indices { complete(&findings[i].subject) }
    for i in unresolvedIssues.indices { complete(&unresolvedIssues[i].subject) }
    for i in timelines.indices { complete(&timelines[i].subject) }
  }
}
