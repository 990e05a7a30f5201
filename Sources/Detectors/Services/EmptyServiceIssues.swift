import Cluster
import Events
import Primitives

/// Decides which of the services that have no instance when the logs end need attention.
///
/// One that its own providers left does not. One that a fault, an expiry or an operator emptied does.
struct EmptyServiceIssues {
  /// Silence before a start that indicates a switched-off machine rather than a restart, in ms.
  private static let switchedOff = OwnDuration.hours(1)
  private static let settling = UnresolvedIssues.settling

  let problems: [NodeProblem]
  let cluster: ClusterState

  /// The issues from the `service-empty` findings, and from the services that became empty too late for one.
  func all(_ findings: [Finding]) -> [UnresolvedIssue] {
    let end = cluster.closing
    let reported = findings.filter { $0.rule == .serviceEmpty }
    let known = Set(reported.map(\.subject.service))
    let recent = cluster.services.emptied(at: end).filter { !known.contains($0.service) }
    let issues =
      reported.compactMap { issue(of: $0, at: end) } + recent.compactMap { issue(of: $0, at: end) }
    // Dubbo lists its consumers as services, which nobody calls.
    return issues.filter { !cluster.names.serviceName($0.subject.service).hasPrefix("consumers:") }
      .map(markedIfMoved)
  }

  /// Marks an empty service as moved if it is available in another namespace.
  private func markedIfMoved(_ empty: UnresolvedIssue) -> UnresolvedIssue {
    guard empty.reason != .takenOffline, let twin = cluster.services.twin(of: empty.subject.service)
    else { return empty }
    var moved = empty
    (moved.reason, moved.twin) = (.moved, twin)
    return moved
  }

  private func issue(of finding: Finding, at end: Instant) -> UnresolvedIssue? {
    guard finding.healed == false, finding.severity > .info, let variant = finding.lastTime,
      let since = finding.evidence.last?.at, end - since > Self.settling || variant == .silent,
      let reason = reason(
        for: variant, of: finding.subject.service, at: since,
        hadSeveral: finding.measured[.instances] ?? 1 > 1, isRequested: !finding.operated.isNone)
    else { return nil }
    // A service that ended long ago, or before the machine was switched off, is no longer needed.
    let off = end - since - cluster.idlePeriods.awake(from: since, to: end)
    let areNew = cluster.servers.allSatisfy { cluster.nodes[$0].processStart > since }
    let isOld = end - since > UnresolvedIssues.longAgo
    let isPast =
      finding.severity > .notice ? isOld && areNew : isOld || off >= Self.switchedOff && areNew
    guard reason == .takenOffline || !isPast else { return nil }
    return UnresolvedIssue(
      kind: .empty, reason: reason, isCertain: reason == .takenOffline,
      subject: Finding.Subject(service: finding.subject.service), nodes: finding.affected,
      since: since, hidden: Int(finding.measured[.hidden] ?? 0),
      evidence: finding.evidence.suffix(1))
  }

  private func issue(of service: EmptyService, at end: Instant) -> UnresolvedIssue? {
    let (variant, request) = service.cause(cluster)
    let first = cluster.servers.compactMap { cluster.nodes[$0].firstSeen }.min()
    // In a short excerpt, the last lines are the ones that the user cares about.
    let isExcerpt = end - (first ?? end) < 3 * Self.settling
    let isLostInRestart = variant == .starting && !cluster.isStandalone
    // An expired instance was gone long before its removal.
    guard variant == .silent || isExcerpt || end - service.last.changedAt > Self.settling,
      let reason = reason(
        for: service.hidden > 0 ? .offline : isLostInRestart ? .disconnected : variant,
        of: service.service, at: service.last.changedAt, hadSeveral: service.peakCount > 1,
        isRequested: request != nil)
    else { return nil }
    return UnresolvedIssue(
      kind: .empty, reason: reason, isCertain: reason == .takenOffline,
      subject: Finding.Subject(service: service.service), nodes: cluster.servers,
      since: service.last.from, hidden: service.hidden, evidence: service.last.evidence)
  }

  /// Why a service that became empty as `variant` says is an issue; nil if it is none.
  private func reason(
    for variant: RuleVariant, of service: ServiceID, at moment: Instant, hadSeveral: Bool,
    isRequested: Bool
  ) -> UnresolvedIssue.Reason? {
    switch variant {
    // Switching off a single server usually stops its applications too.
    case .starting: return nil
    // Deliberately removing a service's only instance is not a problem.
    case .offline: return hadSeveral ? .takenOffline : nil
    case .asked: return hadSeveral ? .deregistered : nil
    case _ where wasRefused(service, before: moment): return nil
    // Beside a standalone server, the only provider is often killed on purpose.
    case _ where cluster.isStandalone && !hadSeveral && !isInFault(moment): return nil
    // In a fault, an old copy from a peer is logged like a deregistration.
    case .left:
      return !isRequested && !cluster.isStandalone && isInFault(moment) ? .vanished : nil
    // One process that exits was usually stopped; all of several may as well have crashed.
    case .closed: return hadSeveral || isInFault(moment) ? .lost : nil
    case .silent, .disconnected: return .lost
    default: return .vanished
    }
  }

  /// True if a provider had just tried to deregister in vain; it left all the same.
  private func wasRefused(_ service: ServiceID, before moment: Instant) -> Bool {
    cluster.operations.of(service).contains {
      guard $0.kind == .deregister, !$0.wasAccepted, let span = $0.span else { return false }
      return span.from <= moment && moment - span.to <= Tolerance.beatExpiry + Tolerance.oneExpiry
    }
  }

  private func isInFault(_ moment: Instant) -> Bool {
    problems.contains {
      !$0.isMild && ($0.blocks(.clients) || $0.blocks(.distro))
        && $0.lasts(at: moment, within: Tolerance.recovery)
    }
  }
}
