import Analysis

extension RuleDescriptor {
  static let emptyListPushed = RuleDescriptor(
    .emptyListPushed, about: .view, severities: [.warning], detector: EmptyListRules.self,
    events: [.push], consequence: .ofNodes, needs: [.clients, .distro],
    limits: [RuleLimit("settled", \EmptyListRules.settled)])
}
