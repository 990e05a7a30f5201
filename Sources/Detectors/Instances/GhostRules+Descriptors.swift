import Analysis

extension RuleDescriptor {
  static let ghostInstance = RuleDescriptor(
    .ghostInstance, about: .instance, severities: [.warning], detector: GhostRules.self,
    events: [
      .clientChange, .datumAdded, .datumRemoved, .beat, .unhealthy, .datumUnhealthy, .deregister,
      .autoDelete, .autoDeleteFailed, .switchChanged,
    ],
    limits: [RuleLimit("silent", \GhostRules.silent), RuleLimit("removals", \GhostRules.removals)])
}
