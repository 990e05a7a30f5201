package import Analysis
import Primitives

extension Finding.Subject {
  /// Creates the subject from an operation's target.
  package init(_ operation: Operation) {
    let isKnown = !operation.service.isNone && operation.kind != .write
    self.init(
      service: operation.service, instance: operation.instance, client: operation.client,
      persistent: isKnown ? operation.persistent : nil)
  }
}

/// Collects the issues left at the end of the logs: instances still listed after an offline or removal, and empty
/// services.
package enum UnresolvedIssues {
  /// Requests this close to the end of the logs may still be propagating, in ms.
  static let settling = Tolerance().split
  /// Silence before a start that indicates a switched-off machine rather than a restart, in ms.
  private static let switchedOff = OwnDuration.hours(1)
  /// Age after which a missing service or configuration is assumed to be unneeded, in ms.
  static let longAgo = CivilCalendar.day

  /// The issues from the last requests and from empty services, certain ones first, then by time.
  package static func of(
    _ requests: UnfinishedRequests, _ findings: [Finding], _ clusterState: ClusterState
  ) -> [UnresolvedIssue] {
    let end = clusterState.closing
    // In a short excerpt, the last lines are the ones that the user cares about.
    let first =
      clusterState.servers.compactMap { clusterState.state(of: $0).firstSeen }.min() ?? end
    let isExcerpt = end - first < 3 * settling
    let reported = Set(findings.filter { $0.rule == .serviceEmpty }.map(\.subject.service))
    let empty =
      findings.compactMap { emptied($0, at: end, clusterState) }
      + clusterState.emptied(at: end).filter { !reported.contains($0.service) }
      .compactMap { emptied($0, isExcerpt: isExcerpt, at: end, clusterState) }
    func rank(_ one: UnresolvedIssue) -> (Int, Instant, Int) {
      (one.isCertain ? 0 : 1, one.since, one.operation)
    }
    // Dubbo lists its consumers as services, which nobody calls.
    let called = empty.filter {
      !clusterState.names.serviceName($0.subject.service).hasPrefix("consumers:")
    }
    return (requests.open + called.map { moved($0, clusterState) }).sorted { rank($0) < rank($1) }
  }

  /// Marks an empty service as moved if it is available in another namespace.
  private static func moved(_ empty: UnresolvedIssue, _ clusterState: ClusterState)
    -> UnresolvedIssue
  {
    guard empty.reason != .takenOffline, let twin = clusterState.twin(of: empty.subject.service)
    else {
      return empty
    }
    var moved = empty
    moved.reason = .moved
    moved.twin = twin
    return moved
  }

  /// The issue for a `service-empty` finding that still needs attention, or nil.
  private static func emptied(_ finding: Finding, at end: Instant, _ clusterState: ClusterState)
    -> UnresolvedIssue?
  {
    // Switching off a single server usually stops its applications too.
    guard finding.rule == .serviceEmpty, finding.healed == false, finding.lastTime != .starting,
      finding.severity > .info,
      let since = finding.evidence.last?.at, end - since > settling || finding.lastTime == .silent
    else { return nil }
    // A client that was refused when it deregistered left all the same.
    let isRefused = clusterState.operations.of(finding.subject.service).contains {
      $0.kind == .deregister && $0.status >= 400
        && $0.span?.from ?? .distantFuture <= since
    }
    let reason: UnresolvedIssue.Reason =
      switch finding.lastTime {
      case .offline: .takenOffline
      case .asked: .deregistered
      case _ where isRefused: .deregistered
      case .silent, .disconnected: .lost
      default: unexplained(at: since, clusterState)
      }
    // Deliberately removing a service's only instance is not a problem.
    guard finding.severity > .notice || reason == .lost || reason == .vanished else { return nil }
    // Nor is a service that ended long ago, or before the machine was switched off.
    let off = end - since - clusterState.idlePeriods.awake(from: since, to: end)
    let areNew = clusterState.servers.allSatisfy {
      clusterState.state(of: $0).processStart > since
    }
    let isOld = end - since > longAgo
    let isPast =
      finding.severity > .notice ? isOld && areNew : isOld || off >= switchedOff && areNew
    guard reason == .takenOffline || !isPast else { return nil }
    return UnresolvedIssue(
      kind: .empty, reason: reason, isCertain: reason == .takenOffline,
      subject: Finding.Subject(service: finding.subject.service), nodes: finding.affected,
      since: since, hidden: Int(finding.measured[.hidden] ?? 0),
      evidence: finding.evidence.suffix(1))
  }

  /// Infers why an instance left when no reason was logged.
  ///
  /// A standalone node logs every expiry, so the instance must have deregistered.
  private static func unexplained(at moment: Instant, _ clusterState: ClusterState)
    -> UnresolvedIssue.Reason
  {
    let wouldLogExpiry = clusterState.servers.allSatisfy {
      clusterState.standalone($0) != nil
        && clusterState.coverage.shows(.namingServer, on: $0, at: moment, proof: .start).isComplete
        && clusterState.coverage.showsDatums(on: $0, at: moment)
    }
    return wouldLogExpiry ? .deregistered : .vanished
  }

  private static func emptied(
    _ service: ClusterState.EmptyService, isExcerpt: Bool, at end: Instant,
    _ clusterState: ClusterState
  ) -> UnresolvedIssue? {
    // An expired instance was gone long before its removal.
    let isExpired = clusterState.recent.hasExpired(service.service, around: service.last.changedAt)
    guard isExpired || isExcerpt || end - service.last.changedAt > settling else { return nil }
    let wasAsked = clusterState.operations.of(service.service).contains {
      guard let span = $0.span, $0.kind.hides else { return false }
      return span.from <= service.last.to && span.to >= service.last.from - 2 * settling
    }
    let isLost = service.last.byDisconnect || isExpired
    let reason: UnresolvedIssue.Reason =
      service.hidden > 0
      ? .takenOffline
      : wasAsked
        ? .deregistered : isLost ? .lost : unexplained(at: service.last.changedAt, clusterState)
    // Deliberately removing a service's only instance is not a problem.
    guard service.peakCount > 1 || reason == .lost || reason == .vanished else { return nil }
    return UnresolvedIssue(
      kind: .empty, reason: reason, isCertain: reason == .takenOffline,
      subject: Finding.Subject(service: service.service), nodes: clusterState.servers,
      since: service.last.from, hidden: service.hidden, evidence: service.last.evidence)
  }
}
