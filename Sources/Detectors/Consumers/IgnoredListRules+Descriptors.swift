import Analysis

extension RuleDescriptor {
  static let emptyListIgnored = RuleDescriptor(
    .emptyListIgnored, about: .view, severities: [.notice, .warning],
    detector: IgnoredListRules.self, events: [.emptyListIgnored],
    limits: [RuleLimit("short", \IgnoredListRules.minDurationMs)])
}
