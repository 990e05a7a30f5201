package import Analysis

extension Report {
  /// How long after a node problem applications may still be disconnected, in ms; clients try servers in turn.
  private static let reconnecting: Int64 = 60_000
  /// How long before a cluster shutdown client errors are ignored, in ms; clients often stop or disconnect first.
  private static let beforeShutdown: Int64 = 15_000

  /// Merges the report of the application logs into this report of the server logs.
  ///
  /// The two were analysed separately and are joined only by time. An application error during a node problem counts as
  /// its consequence; errors around the shutdown of the whole cluster are dropped.
  ///
  /// `clusterState` is the applications' state. Their registrations supply the ports that server logs omit.
  /// - Complexity: O(findings of both)
  package mutating func merge(applications other: Report, of clusterState: ClusterState) {
    applications = other.nodes.map(\.id)
    // Number the other report's evidence after this report's.
    let before = evidence.count
    func renumbered(_ id: String) -> String { Evidence.id(before + Evidence.number(id)) }
    var cited: Set<String> = []
    for found in other.findings where found.severity >= .notice {
      guard let began = found.interval.from,
        SyntheticTime.holds(began) || began < (shutdown ?? .max) - Report.beforeShutdown
      else { continue }
      var finding = found
      finding.evidence = found.evidence.map(renumbered)
      finding.alternatives = []
      // The application's log ends long before the servers' logs, so its current state is unknown.
      if finding.isLoggedError, finding.isLeftToDo, let ended = found.interval.to,
        (span.to ?? ended) - ended > LoggedErrorRules.longBefore
      {
        (finding.verdict, finding.mayBeOver) = (min(finding.verdict, .likely), true)
      }
      cited.formUnion(found.evidence)
      findings.append(finding)
      let cause = nodeProblems.lastIndex { one in
        began >= (one.interval.from ?? .min)
          && began <= (one.interval.to ?? .max - Report.reconnecting) + Report.reconnecting
      }
      if let cause { nodeProblems[cause].findings.append(finding.id) }
    }
    for var line in other.evidence.read(cited) {
      line.id = renumbered(line.id)
      evidence.append(line)
    }
    fillPorts(from: clusterState)
    setFindings(findings)
  }

  /// Sets the findings, most severe first, and groups them into incidents.
  /// - Complexity: O(n log n)
  mutating func setFindings(_ all: [Finding]) {
    findings = all.sorted(on: { (-$0.severity.rank, $0.interval.from ?? 0, $0.rule, $0.id) }, by: <)
    incidents = IncidentGrouping.incidents(of: findings)
  }

  /// Fills in ports that server logs omit, as for gRPC clients, if the application registered exactly one.
  private mutating func fillPorts(from clusterState: ClusterState) {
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
