import Analysis

extension RuleDescriptor {
  static let pushFailed = RuleDescriptor(
    .pushFailed, about: .view, severities: [.warning], detector: PushRules.self,
    events: [.pushFailed, .pushAnswered, .push, .clientDisconnect, .listPolled],
    consequence: .ofNodes,
    needs: [.clients],
    limits: [
      RuleLimit("least", \PushRules.minCount), RuleLimit("apart", \PushRules.maxGapMs),
      RuleLimit("apart-udp", \PushRules.maxUDPGapMs),
      RuleLimit("least-udp", \PushRules.minUDPDurationMs),
    ])

  static let pushSlow = RuleDescriptor(
    .pushSlow, about: .view, severities: [.notice, .warning], detector: PushRules.self,
    events: [.push], consequence: .ofNodes, needs: [.clients],
    limits: [RuleLimit("slow", \PushRules.slow), RuleLimit("many", \PushRules.many)])
}
