import Analysis

extension RuleDescriptor {
  static let failedCalls = RuleDescriptor(
    .failedCalls, about: .view, severities: [.warning], detector: FailedCallRules.self,
    events: [.callFailed, .unhealthy, .healthy], role: .outcome, needs: [.distro, .raft, .clients])
}
