import Cluster
import Events
import Primitives

// The findings on the instances that the nodes dropped.
extension ListingTable {
  private static let maxNamed = 3

  /// One finding for each fault whose dropped instances have not come back.
  package func dropFindings(besides issues: [UnresolvedIssue]) -> [Finding] {
    Dictionary(grouping: drops, by: \.fault).sorted { $0.key < $1.key }.map { index, own in
      let fault = history.problems[index]
      let services =
        own.map(\.key.service).filter(emptiedServices.contains)
        + servicesLost(in: fault, among: issues)
      return finding(own, in: fault, emptying: services.distinct)
    }
  }

  /// The services whose lists alone show that they lost their last client while no client reached any node.
  private func servicesLost(in fault: NodeProblem, among issues: [UnresolvedIssue]) -> [ServiceID] {
    guard history.cutsAllClients(fault) else { return [] }
    return issues.filter { $0.kind == .empty && $0.reason == .lost && fault.lasts(at: $0.since) }
      .map(\.subject.service)
  }

  private func finding(
    _ drops: [DroppedInstance], in fault: NodeProblem, emptying services: [ServiceID]
  )
    -> Finding
  {
    let (names, sinceFault) = (cluster.names, history.moment - fault.ended)
    // A node that has left never takes its providers back, so only an empty service keeps that open.
    let awaitsReturn =
      fault.hasLeft && !services.isEmpty ? UnresolvedIssues.longAgo : Tolerance.reconnect
    let isOngoing = !fault.isOver || sinceFault < awaitsReturn
    let named = drops.prefix(Self.maxNamed)
    var finding = Finding(
      rule: .providersVanished, severity: isOngoing ? .critical : .notice, verdict: .likely,
      began: drops.map(\.cutOff.since).reduce(drops[0].since, min),
      ended: isOngoing ? history.moment : drops[drops.count - 1].since,
      healed: isOngoing ? false : nil, affected: fault.nodes,
      measured: [.instances: Int64(drops.count)], evidence: named.compactMap(\.cutOff.line),
      opener: fault.evidence.first, variant: isOngoing ? .dropped : .main)
    finding.detail =
      named.map { "\(names.text($0.key.host)) (\(names.serviceName($0.key.service)))" }
      .joined(separator: ", ") + (drops.count > named.count ? " …" : "")
    finding.instances = drops.map { AffectedInstance(key: $0.key, from: $0.since) }
    guard isOngoing else { return finding }
    finding.emptyServices = services
    if history.cutsAllClients(fault) {
      finding.instances += history.lives.unnamedDisconnects(after: fault.began).map {
        AffectedInstance(key: InstanceKey(.none, client: $0.client, names), from: $0.at)
      }
    }
    return finding
  }
}

extension RuleDescriptor {
  static let providersVanished = RuleDescriptor(
    .providersVanished, about: .view, severities: [.notice, .critical], detector: nil, events: [],
    needs: [.clients])
}
