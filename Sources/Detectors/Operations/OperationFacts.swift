import Cluster
import Events
import Primitives

/// The log evidence about one operation, gathered once for the cause analysis and the findings.
final class OperationFacts {
  /// How far a node's naming-server.log may end before the others, in ms.
  private static let logEndMarginMs = OwnDuration.minutes(1)

  typealias Compensation = (
    beat: HeartbeatCollector.ObservedHeartbeat, post: RecentRegistrations.HTTPRegistration
  )

  let operation: Operation
  let span: Operation.ProcessingPeriod
  /// The replay of the operation's service on each node; empty for a routine operation.
  let replays: [ServiceReplay]
  private(set) var deliveries: [Delivery]
  /// The end of the operation's window.
  var end: Instant
  /// All heartbeats of the instance from just before the operation on, oldest first.
  private(set) var heard: [HeartbeatCollector.ObservedHeartbeat] = []
  /// The accepted ones that may have begun after the operation did.
  var beats: [HeartbeatCollector.ObservedHeartbeat] = []
  /// Registrations by POST after the operation began, oldest first, one per request.
  var posts: [RecentRegistrations.HTTPRegistration] = []
  /// A heartbeat answered with "unknown instance", and the registration that immediately followed.
  var compensation: Compensation?
  /// When a removal stopped being in force, because its provider had registered again.
  private(set) var providerReturn: Instant?
  /// True if the heartbeats of a running process undid a deregistration.
  private(set) var isStillRunning = false
  /// The `Remove expired metadata` lines for this instance within the window.
  var forgotten: [RecentEvents.LoggedNodeEvent] = []
  /// Removals of the instance for missing heartbeats within the window.
  var expiries: [RecentEvents.LoggedNodeEvent] = []
  /// Changes of the member list within 30 s of the operation.
  var memberChanges: [Membership.MemberListChange] = []
  /// True if any request that brought the instance back would be visible in the logs.
  ///
  /// Every access log (for gRPC, the log of the node with the connection) must cover the time until the return, with no
  /// unidentified write before it.
  var requestsAreKnown = true
  private(set) var returns: [Return] = []
  /// The clients that left the lists and came back.
  private(set) var returnedClients: [ClientID] = []
  /// True if some node was late or never showed the change.
  var isLate: Bool { deliveries.contains { $0.lackedMs > limit } }
  /// The time at which the instance first reappeared, if it did.
  var firstReturn: Instant? { returns.map(\.loggedAt).min() }
  /// How certain it is that the deliveries are those of one instance; a connection's own lines name it exactly.
  var identified: Certainty {
    let isExact =
      operation.via == .grpc && returns.isEmpty
      && deliveries.allSatisfy { $0.reconnectedAt == nil }
    return isHostDoubtful && !isExact ? .possible : operation.identified
  }
  /// True if any node applied the operation.
  var isApplied: Bool { deliveries.contains { $0.state == .applied } }
  /// True if the instance was registered again so soon that some node never removed it.
  var isOvertaken: Bool {
    operation.kind.isRemoval && deliveries.contains { $0.reason == .overtaken }
  }
  let isV1: Bool
  let isStandalone: Bool
  let channel: Channel
  /// True if no line shows the target's registration, which may be older than the logs.
  let mayPredateLogs: Bool
  /// True if the node's Nacos version forwards such writes, even if the forwarded copy was not seen.
  let isForwarded: Bool
  /// True if the access log of at least one node was read.
  let hasAccess: Bool
  /// True if every node's access log continues for two heartbeats after the operation.
  ///
  /// Only then is a missing request meaningful.
  private(set) var hasAllAccess = false
  /// How long the instance was absent from all nodes before it reappeared, in ms; 0 if some node always held it.
  private(set) var awayFor: Int64 = 0
  /// True if every node would have logged the deletion of the offline state, up to the instance's return.
  private(set) var showsExpiry = false
  /// True if the target is known only by a host that may be a proxy.
  private(set) var isHostDoubtful = false
  /// Number of cluster members whose logs were not read.
  let unreadMembers: Int64
  /// The size of a v2 or v3 response with status 200 that differs from a success body, if no effect was seen; otherwise
  /// nil.
  ///
  /// `{"code":0,"message":"success","data":"ok"}` has 42 bytes, 53 when chunked (docs/contributing/nacos.md, Logs).
  var oddAnswer: Int64? {
    let size = operation.opener.responseSize
    guard operation.api >= 2, operation.status == 200, size > 0, size != 42, size != 53,
      operation.via != .grpc,
      !deliveries.contains(where: { $0.state == .applied || $0.reason == .already })
    else { return nil }
    return size
  }
  /// True if no node's logs show whether the instance came back.
  var isBlind: Bool {
    isReturnUnseen || returns.isEmpty && deliveries.allSatisfy { $0.state == .notEvaluable }
  }
  /// True if the logs that show the operation all end too early to show the instance reappearing.
  private(set) var isReturnUnseen = false
  /// Nodes that did not push the change to their subscribers in time, although other nodes show it.
  private(set) var unlisted: [NodeID] = []
  /// Longest normal delay until a change is visible on all nodes, in ms (docs/contributing/nacos.md, Delays).
  var limit: Int64 { Tolerance(isV1: isV1).late }

  var tally: HeartbeatTally?

  /// Gathers the evidence for an operation, given its deliveries and the histories that they were read from.
  init?(
    _ operation: Operation, _ watch: HeartbeatCollector?, deliveries found: [Delivery],
    _ service: ServiceHistory?, _ target: InstanceHistory?, _ cluster: ClusterState
  ) {
    guard let span = operation.span else { return nil }
    self.operation = operation
    self.span = span
    (deliveries, replays) = (found, service?.replays ?? [])
    if let service, let target {
      returns = cluster.deliveries.returns(of: operation, found, service, target)
    }
    isV1 = cluster.nodes[span.node].isV1(at: span.from)
    isStandalone = cluster.isStandalone
    channel = cluster.requests.channel(of: operation)
    mayPredateLogs =
      !cluster.consumerNamespaces.wasServed(
        operation.service, at: cluster.names.ip(operation.instance))
      && !cluster.coverage.showsAllRegistrations(on: span.node, at: span.from)
    isForwarded =
      operation.api >= 3 && cluster.version(of: span.node)?.has(.writesForwarded) == true
    hasAccess = cluster.servers.contains { cluster.coverage.has(.access, on: $0) }
    end = min(cluster.requests.windowEnd(operation), cluster.now)
    let lastChange = returns.map(\.loggedAt).min() ?? span.to
    unreadMembers = Int64(cluster.coverage.unreadMemberCount(at: lastChange))
    hasAllAccess = isAccessRead(until: min(end, span.to + 2 * NacosTiming.beatInterval), cluster)
    if !operation.instance.isNone { gather(watch, cluster) }
    memberChanges = cluster.membership.changed(
      from: span.from - Tolerance.ownerChange, to: span.to + Tolerance.ownerChange)
    if operation.kind.isRemoval { endAtProviderReturn(cluster) }
    for one in returns {
      let period =
        (span.from - Tolerance.listBefore)...max(span.from, one.from + Tolerance.listBefore)
      let changes = target?.transitions[one.node].filter { period.contains($0.changedAt) } ?? []
      returnedClients += changes.map(\.client).filter { !$0.isNone }
    }
    requestsAreKnown = areRequestsKnown(cluster)
    let judged = deliveries.filter { $0.state != .notEvaluable }
    isReturnUnseen =
      returns.isEmpty && !judged.isEmpty && judged.allSatisfy { endsEarly($0, cluster) }
    if operation.kind == .offline {
      awayFor = absence(cluster)
      showsExpiry = cluster.servers.allSatisfy {
        cluster.coverage.shows(
          .namingServer, on: $0, from: span.from, to: firstReturn ?? end, proof: .none
        ).isComplete
      }
    }
    if isLate || !returns.isEmpty {
      isHostDoubtful =
        operation.instance.isNone && cluster.clients.mayBeProxy(cluster.names.ip(operation.client))
    }
    if isApplied { unlisted = withoutList(cluster) }
  }

  /// True if the access log of every member covers the time from the operation to `end`.
  ///
  /// A member without logs may have received a request.
  private func isAccessRead(until end: Instant, _ cluster: ClusterState) -> Bool {
    unreadMembers == 0
      && cluster.servers.allSatisfy {
        cluster.coverage.shows(.access, on: $0, from: span.from, to: end).isComplete
      }
  }

  /// The nodes that should have pushed a list but did not.
  ///
  /// A node that pushed one earlier is assumed to still have a subscriber.
  private func withoutList(_ cluster: ClusterState) -> [NodeID] {
    guard !isV1, operation.kind == .offline || operation.kind == .online, operation.wasAccepted
    else { return [] }
    return deliveries.filter { delivery in
      delivery.reason == .noPush
        && replays.contains {
          $0.node == delivery.node
            && ($0.base.delivered >= 0 || $0.lists.first?.at ?? span.from < span.from)
        }
        && cluster.coverage.shows(
          .namingPush, on: delivery.node, from: span.from, to: span.to + Tolerance(isV1: isV1).lag
        ).isComplete
    }.map(\.node)
  }

  /// True if a node's logs cannot show a reappearance: they end before the others, or have a new registration without a
  /// pushed list.
  private func endsEarly(_ delivery: Delivery, _ cluster: ClusterState) -> Bool {
    // All nodes log client changes in naming-server.log within seconds of each other.
    let (coverage, margin) = (cluster.coverage, Self.logEndMarginMs)
    if coverage.endsBeforePeers(.namingServer, on: delivery.node, by: margin),
      !coverage.shows(.namingServer, on: delivery.node, at: end - margin, proof: .end).isComplete
    {
      return true
    }
    guard operation.kind == .offline, !isV1,
      let replay = replays.first(where: { $0.node == delivery.node }),
      let again = replay.unlisted(operation, cluster.names)
    else { return false }
    // With a subscriber, a list would have followed within a second.
    return again > span.to && again < end && cluster.now - again > NacosTiming.pushTimeout
  }

  private func absence(_ cluster: ClusterState) -> Int64 {
    guard let back = firstReturn, returns.allSatisfy(\.isRegistration) else {
      return 0
    }
    // Copies are removed and added a second or two after their original.
    for replay in replays
    where replay.held(operation, at: back - Tolerance.sameMoment, cluster.names) { return 0 }
    let left = replays.compactMap { replay in
      replay.transitions.last {
        $0.kind == .gone && $0.changedAt < back && $0.instance.isNone
          && operation.isAbout($0.client, cluster.names)
      }?.changedAt
    }.max()
    return left.map { back - $0 } ?? 0
  }

  private func areRequestsKnown(_ cluster: ClusterState) -> Bool {
    guard let first = firstReturn else { return true }
    if operation.via == .grpc {
      return cluster.coverage.shows(.namingServer, on: span.node, from: span.from, to: first)
        .isComplete
    }
    guard isAccessRead(until: first, cluster) else { return false }
    return !cluster.operations.hidden.mayExplain(
      listsIn: first...first, of: operation.service, except: operation.id)
  }

  private func gather(_ watch: HeartbeatCollector?, _ cluster: ClusterState) {
    let instance = operation.instance
    let start = span.from
    var watch = watch ?? HeartbeatCollector(from: start - HeartbeatCollector.before)
    watch.collect(instance, to: end + NacosTiming.accessLogResolution + 1, cluster)
    heard = watch.beats.filter { $0.to <= end + Tolerance.sameRequest }
    // The original and its forwarded copy are one beat: the line of the node that executed it counts, by which the
    // answer was made; copies lie within a second of each other.
    beats = heard.filter { $0.wasAccepted && $0.to > start }
    posts = cluster.posts.of(
      instance, from: start - NacosTiming.accessLogResolution,
      to: end + NacosTiming.accessLogResolution
    )
    .filter { $0.status == 200 }
    if operation.kind.isRemoval { posts = postsAfterRemoval(cluster) }
    compensation = promptedRegistration(cluster)
    let isOfIt = { [end] (mark: RecentEvents.LoggedNodeEvent) in
      mark.instance == instance && mark.at >= start && mark.at <= end
    }
    forgotten = cluster.recent.metadataExpiries.filter(isOfIt)
    expiries = cluster.recent.expiries.filter(isOfIt)
  }

  /// Ends a removal once its provider registers again.
  ///
  /// After the provider's own removal that is no reappearance, so it is not tracked any further.
  private func endAtProviderReturn(_ cluster: ClusterState) {
    let deliberate = deliberateRegistration(cluster)
    providerReturn = deliberate
    if let deliberate { beats.removeAll { $0.from >= deliberate } }
    if let deliberate, operation.kind == .deregister, deliberate < end {
      end = deliberate
      returns.removeAll { $0.loggedAt >= deliberate - Tolerance.sameRequest }
    }
    guard let back = returnOfRunningProvider(cluster), !deliberate.happened(by: back)
    else { return }
    (providerReturn, isStillRunning) = (back, true)
    let due = span.to + Tolerance(isV1: isV1).lag
    for index in deliveries.indices { deliveries[index].revoke(at: back, due: due) }
  }

  /// Adds the return that only a heartbeat shows, and marks those as certain whose `cause` is known.
  func completeReturns(undoneBy cause: CandidateCause?) {
    let hasNoList = operation.kind.isRemoval || deliveries.allSatisfy { $0.end == .unknown }
    let isUndoneAtOnce = isOvertaken && cause != nil
    if returns.isEmpty, hasNoList,
      let beat = tally?.revival ?? (isUndoneAtOnce ? tally?.first : nil)
    {
      returns = [Return(on: beat.node, at: beat.at, loggedAt: beat.at, requestedAt: span.from)]
    }
    for index in returns.indices {
      returns[index].isCertain = cause?.verdict ?? .possible >= .likely || !returns[index].isListed
    }
  }

  /// Beats that certainly began after the operation had ended.
  var beatsAfter: [HeartbeatCollector.ObservedHeartbeat] {
    beats.filter { $0.from > span.to && $0.from < end }
  }

  /// Creates a finding that lasts from the start of the operation to `end`, or to the operation's end if nil.
  func finding(
    _ rule: Rule, _ severity: Severity, _ verdict: Certainty, until end: Instant? = nil,
    healed: Bool? = nil, from: NodeID = .none, to: NodeID = .none, affected: [NodeID] = [],
    measured: [Measure: Int64] = [:], evidence: [Citation] = [], variant: RuleVariant = .main
  ) -> Finding {
    Finding(
      rule: rule, severity: severity, verdict: verdict, began: span.from,
      ended: max(end ?? span.to, span.from), healed: healed, from: from, to: to, affected: affected,
      measured: measured, evidence: evidence, variant: variant)
  }
}
