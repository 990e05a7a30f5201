package import Analysis
package import Primitives

/// Something that is left to do, or to be checked, when the logs end.
package struct UnresolvedIssue: Sendable {
  /// The type of unresolved issue.
  package enum Kind: String, CaseIterable, Sendable {
    /// An instance that was taken offline or removed is still listed.
    case stillShown = "still-shown"
    /// A service without an instance.
    case empty
    /// Saved instance lists of the nodes differ.
    case listsDiffer = "lists-differ"
    /// No list shows the result of a pasted request.
    case unconfirmed
    /// A saved list has reached the protection threshold of its service.
    case protected
  }

  /// The cause of an unresolved issue.
  package enum Reason: String, CaseIterable, Sendable {
    /// The request failed and did nothing.
    case failed
    /// The request was answered with 200 but had no effect.
    case withoutEffect = "without-effect"
    /// The change took effect and was reverted without a request.
    case undone
    /// The client registered the instance again.
    case registeredAgain = "registered-again"
    /// The change never reached the nodes that still list the instance.
    case neverArrived = "never-arrived"
    /// The provider deregistered after a reconnect, and nodes still hold its earlier connection.
    case heldTwice = "held-twice"
    /// A DELETE found no HTTP client, and the logs do not show whether a gRPC client publishes the instance.
    case nothingRemoved = "nothing-removed"
    /// An unrelated update put the offline instance online.
    case updated
    /// The request removed an ephemeral instance but the registered one is persistent, or vice versa.
    case otherKind = "other-kind"
    /// The request named another Nacos cluster than the instance's.
    case otherCluster = "other-cluster"
    /// The request changed only one of a persistent and an ephemeral instance with the same address.
    case twin
    /// The request failed or was undone, and the instance's final state is unknown.
    case unknown
    /// A click in the console failed, and no line names its instance.
    case unnamed
    /// The service's instances are all registered but offline.
    case takenOffline = "taken-offline"
    /// The service's providers deregistered.
    case deregistered
    /// The service's providers stopped sending heartbeats or disconnected.
    case lost
    /// The service became empty for no logged reason.
    case vanished
    /// The service is now available in another namespace.
    case moved
  }

  package var kind: Kind
  package var reason: Reason
  /// True if action is needed regardless of what the operator intended.
  package var isCertain: Bool
  /// True if the issue itself is only possible, so that it gets no command.
  package var isGuess = false
  package var subject = Finding.Subject()
  /// The nodes that still list the instance, or on which the service is empty.
  package var nodes: [NodeID] = []
  package var since: Instant
  /// Id of the unresolved operation, or -1.
  package var operation = -1
  /// The kind of the unresolved operation.
  package var asked: Operation.Kind?
  /// The node that received the request.
  package var operated = NodeID.none
  package var status: UInt16 = 0
  /// The caller's address, or `.none` if unknown.
  package var remote = NameID.none
  /// Number of offline instances of an empty service.
  package var hidden = 0
  /// The same service in the namespace in which it is offered now.
  package var twin = ServiceID.none
  /// The possible targets of a failed console click; empty if there are too many to list.
  package var candidates: [Finding.Subject] = []
  package var evidence: [Citation] = []
}

extension UnresolvedIssue {
  /// Creates an issue for an operation whose instance is still listed on the given nodes.
  init(
    _ reason: Reason, of operation: Operation, _ standings: [FinalListing],
    since: Instant?
  ) {
    self.init(
      kind: .stillShown, reason: reason, isCertain: false, subject: Finding.Subject(operation),
      nodes: standings.map(\.node), since: since ?? operation.span?.from ?? operation.opener.at,
      operation: operation.id, asked: operation.kind,
      operated: (operation.requested ?? operation.executed)?.node ?? .none,
      status: operation.status, remote: operation.remote,
      evidence: [Citation(operation.opener)] + standings.compactMap(\.evidence))
  }
}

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
  static let settling: Int64 = 10_000
  /// Silence before a start that indicates a switched-off machine rather than a restart, in ms.
  private static let switchedOff: Int64 = 3_600_000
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
      let state = clusterState.state(of: $0)
      return state.standalone != nil && state.begin(of: .namingServer) <= moment
        && state.hasDatumLog(at: moment)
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
