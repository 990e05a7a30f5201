import Cluster

// These rules judge the answers of the nodes, and have no detector.
extension RuleDescriptor {
  static let listsDiffer = RuleDescriptor(
    .listsDiffer, about: .view, severities: [.warning, .critical], detector: nil, events: [],
    role: .outcome, needs: [.distro, .raft, .copies])

  static let clusterRisk = RuleDescriptor(
    .clusterRisk, about: .nodes, severities: [.notice, .warning], detector: nil, events: [])
}
