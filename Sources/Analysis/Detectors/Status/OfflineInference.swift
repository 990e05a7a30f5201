/// Decides whether a node lists an instance that is registered on it.
///
/// From 2.0 on, a node's own list is the only direct evidence. A node without a subscriber pushes none. It is assumed
/// to agree with the last request or a peer's later list, once raft trouble would have been logged.
struct OfflineInference {
  /// A statement that the instance is offline or online.
  private struct Claim {
    var isOffline: Bool
    /// The time at which that state began, if known.
    var since: Instant?
    /// The time up to which the statement is known to be true.
    var asOf: Instant
    var isRequest = false
  }

  /// Nacos keeps the offline state of an instance that has left for at least this long.
  private static let metadataLifetimeMs: Int64 = 60_000
  /// A follower that hears nothing from its leader logs `start preVote` within this time.
  ///
  /// Source: JRaft's `NodeImpl`: the election timeout is 5 s, and is checked every 5 to 6 s.
  private static let preVoteDueMs: Int64 = 11_000

  private let evaluator: StatusEvaluator
  private let service: ServiceEvidence
  private let consumers: ConsumerListings
  /// For each node, whether the known requests account for all instances that its last list leaves out.
  private var requestsExplainList: [Bool] = []
  private var cluster: ClusterState { evaluator.cluster }

  init(evaluator: StatusEvaluator, service: ServiceEvidence, consumers: ConsumerListings) {
    (self.evaluator, self.service, self.consumers) = (evaluator, service, consumers)
    requestsExplainList = service.replays.indices.map(isExplainedByRequests)
  }

  func listing(of one: InstanceEvidence, on index: Int) -> InstanceListing {
    let (node, own) = (evaluator.nodes[index].node, one.nodes[index])
    let request = lastRequest(one)
    if own.isDatum {
      // The lists in naming-event.log do not say which instances are offline.
      guard evaluator.nodes[index].hasDatum else { return .unknown(node, .noNamingLog) }
      let isOffline = own.hidden > 0
      let since = own.changed ?? (request?.isOffline == isOffline ? request?.since : nil)
      return InstanceListing(writer: node, state: isOffline ? .offline : .online, since: since)
    }
    let lists = one.nodes.indices.map { pushed(one, on: $0, request) }
    let newest = lists.indices.filter { evaluator.raftOutage(evaluator.nodes[$0].node) == nil }
      .compactMap { lists[$0] }.max { $0.asOf < $1.asOf }
    let claim = newest ?? request
    if let list = lists[index], !isOutdated(list, by: newest) {
      let confirmed = newest?.isOffline == list.isOffline ? newest ?? list : list
      if let doubt = doubt(about: confirmed, one, node) { return doubt }
      return InstanceListing(
        writer: node, state: listingState(list, one, index), since: list.since)
    }
    // A peer's list also settles a shared host, provided that both nodes have the same connections from it.
    let isLikePeers =
      newest != nil && one.nodes.allSatisfy { $0.count == own.count }
      && evaluator.problems.allSatisfy(\.isOver)
    if !isLikePeers, own.count < one.rivals || own.count > one.rivals && claim?.isOffline == true {
      return .unknown(node, .sharedAddress)
    }
    // Some list shows that an instance is offline, and it may be this one.
    if let other = one.nodes.indices.first(where: {
      let listedAt = service.replays[$0]?.state.listedAt ?? .distantPast
      return lists[$0] == nil && one.nodes[$0].shown < one.nodes[$0].count
        && listedAt > claim.map({ $0.asOf + OperationPushes.due }) ?? .distantPast
    }) {
      return .unknown(node, one.nodes[other].count > 1 ? .sharedAddress : .ambiguousList)
    }
    if let doubt = doubt(about: claim, one, node) { return doubt }
    guard let claim, claim.isOffline || request != nil || own.hidden > 0 else {
      guard claim != nil || evaluator.nodes.allSatisfy({ $0.hasAccess }) else {
        return .unknown(node, .noAccessLog)
      }
      return InstanceListing(writer: node, state: .online, since: own.changed ?? own.arrived)
    }
    return infer(claim, after: request, one, index)
  }

  private func listingState(_ claim: Claim, _ one: InstanceEvidence, _ index: Int) -> ListingState {
    // With fewer connections than instances on the host, this one may not be registered at all.
    !claim.isOffline ? .online : one.nodes[index].count < one.rivals ? .hidden : .offline
  }

  // MARK: evidence

  /// The last successful offline or online, or the last one of the given kind.
  private func lastRequest(_ one: InstanceEvidence, isOffline: Bool? = nil) -> Claim? {
    for id in one.writes.reversed() where cluster.operations[id].status < 400 {
      let kind = cluster.operations[id].kind
      guard kind == .offline && isOffline != false || kind == .online && isOffline != true,
        let span = cluster.operations[id].span
      else { continue }
      return Claim(
        isOffline: kind == .offline, since: min(span.to, evaluator.moment), asOf: span.from,
        isRequest: true)
    }
    return nil
  }

  /// The state in the node's last list; nil if the list does not show it, or is older than the last request.
  private func pushed(_ one: InstanceEvidence, on index: Int, _ request: Claim?) -> Claim? {
    let own = one.nodes[index]
    guard let replay = service.replays[index], own.count > 0, replay.state.delivered >= 0,
      replay.state.listedAt >= own.arrived ?? .distantPast
    else { return nil }
    var list = Claim(isOffline: false, since: own.changed, asOf: replay.state.listedAt)
    // A request for a port that the consumer never had may be a typo.
    if let logged = consumers.lastPush(of: one.instance, by: replay),
      logged.since != nil || logged.state != .hidden || own.shown == 0 || one.writes.isEmpty
    {
      list.isOffline = logged.state == .hidden
      if own.unknown > 0 || own.count > 1 || list.since == nil { list.since = logged.since }
    } else if own.hidden == own.count {
      list.isOffline = true
    } else if own.shown < max(own.count, one.rivals) {
      guard requestsExplainList[index], own.count == one.rivals else { return nil }
      (list.isOffline, list.since) = (request?.isOffline == true, nil)
    }
    if list.since == nil {
      let asked = request?.isOffline == list.isOffline ? request?.since : nil
      let began = [asked, own.arrived].compactMap(\.self).max()
      list.since = list.isOffline && asked == nil ? list.asOf : began
    }
    guard let request, let answered = request.since else { return list }
    guard request.isOffline == list.isOffline else {
      return list.asOf >= answered + OperationPushes.due ? list : nil
    }
    // A repeated request changes nothing, unless the opposite one came after the list.
    let opposite = lastRequest(one, isOffline: !request.isOffline)?.since ?? .distantPast
    guard list.asOf >= request.asOf || list.asOf - OperationPushes.due >= opposite else {
      return nil
    }
    list.asOf = max(list.asOf, request.asOf)
    return list
  }

  /// True if a peer's list changed after this node pushed its last one.
  private func isOutdated(_ list: Claim, by newest: Claim?) -> Bool {
    guard let newest, newest.isOffline != list.isOffline else { return false }
    // An offline gives way to any later list, because the time of an old change is not retained.
    return list.asOf < (list.isOffline ? newest.asOf : newest.since ?? newest.asOf)
  }

  private func isExplainedByRequests(_ index: Int) -> Bool {
    guard let state = service.replays[index]?.state, state.published > state.delivered,
      service.unidentifiedWrites.isEmpty
    else { return false }
    var count: Int32 = 0
    for one in service.instances where one.nodes[index].count > 0 {
      guard let request = lastRequest(one) else { continue }
      guard request.asOf <= state.listedAt else { return false }
      guard request.isOffline else { continue }
      guard expiry(of: one, after: request.asOf) == nil else { return false }
      count += 1
    }
    return count == state.published - state.delivered
  }

  private func expiry(of one: InstanceEvidence, after time: Instant) -> Instant? {
    cluster.marks.metadataExpiries[one.instance].flatMap {
      time < $0 && $0 <= evaluator.moment ? $0 : nil
    }
  }

  /// True if the node pushed a list of the service and no client has left it since.
  private func hasSubscriber(_ index: Int) -> Bool {
    evaluator.nodes[index].lastDisconnect < service.replays[index]?.state.listedAt ?? .distantPast
  }

  // MARK: inference

  /// An unknown state if something may have changed the instance after `claim` without leaving a line.
  private func doubt(about claim: Claim?, _ one: InstanceEvidence, _ node: NodeID)
    -> InstanceListing?
  {
    let (asOf, isOffline) = (claim?.asOf ?? .distantPast, claim?.isOffline == true)
    let hasList = claim?.isRequest == false
    // A subscriber would have got a list. That it is still there needs proof only for the riskier answer.
    let isWatched = hasList && (!isOffline || one.nodes.indices.contains(where: hasSubscriber))
    if isOffline, !isWatched, let expired = expiry(of: one, after: asOf) {
      return .unknown(node, .offlineMayHaveExpired, since: expired)
    }
    func isUnseen(_ span: Operation.ProcessingPeriod?) -> Bool {
      guard let span, span.from > asOf else { return false }
      guard
        isOffline
          || one.nodes.contains(where: {
            $0.arrived ?? .distantPast < span.to + Self.metadataLifetimeMs
          })
      else { return false }
      return !isWatched
        || isOffline && span.to + UnidentifiedWrites.maxListDelayMs > evaluator.moment
    }
    let operations = cluster.operations
    if let id = one.writes.last(where: { operations[$0].kind == (isOffline ? .online : .offline) }),
      operations[id].status >= 500, isUnseen(operations[id].span)
    {
      return .unknown(node, .failedWrite, since: operations[id].opener.at)
    }
    let clicks = [
      service.unidentifiedWrites.last.flatMap { operations[$0].span },
      evaluator.lastUnidentifiedWrite, isOffline && !hasList ? evaluator.lastGuessedWrite : nil,
    ]
    return clicks.first(where: isUnseen).map {
      .unknown(node, .unidentifiedWrite, since: $0?.evidence.at)
    }
  }

  /// The state on a node that has pushed no list since the change that `claim` describes.
  private func infer(_ claim: Claim, after request: Claim?, _ one: InstanceEvidence, _ index: Int)
    -> InstanceListing
  {
    let (state, own) = (evaluator.nodes[index], one.nodes[index])
    let node = state.node
    let asked = request?.isOffline == claim.isOffline ? request?.since : nil
    let changed = claim.since ?? claim.asOf
    if claim.isOffline, let arrived = own.arrived, arrived > claim.asOf + Self.metadataLifetimeMs {
      return .unknown(node, .offlineMayHaveExpired, since: arrived)
    }
    if let outage = evaluator.raftOutage(node),
      outage.first.at <= max(changed, state.processStart) + ClusterState.raftNoticeMs
    {
      var listing = InstanceListing.unknown(node, .noLeader, since: outage.first.at)
      let missedIt =
        hasSubscriber(index)
        || cluster.connectivity.raftOutage(of: node, at: asked ?? changed, asOf: evaluator.moment)
          != nil
      if claim.isOffline, own.shown == own.count, missedIt {
        (listing.state, listing.since) = (.online, own.changed ?? own.arrived)
      }
      return listing
    }
    if claim.isOffline, consumers.isListed(one.instance, bySubscriberOf: node) {
      return .unknown(node, .missedPush, since: changed)
    }
    if hasSubscriber(index) { return .unknown(node, .missedPush, since: changed) }
    if let doubt = raftDoubt(on: state, since: changed) { return doubt }
    return InstanceListing(
      writer: node, state: listingState(claim, one, index),
      since: max(recovery(of: node, after: changed), own.arrived ?? changed), isInferred: true)
  }

  /// The time at which a change could first reach a node that has a leader now.
  private func recovery(of node: NodeID, after changed: Instant) -> Instant {
    cluster.connectivity.raftOutage(of: node, at: changed, asOf: evaluator.moment)?
      .end(asOf: evaluator.moment) ?? changed
  }

  /// An unknown state unless the node's logs rule out that it missed a change made at `changed`.
  private func raftDoubt(on state: NodeState, since changed: Instant) -> InstanceListing? {
    // A single server answers a request only after it has applied it.
    if cluster.isStandalone { return nil }
    let node = state.node
    var reachable = max(changed, state.processStart)
    for problem in evaluator.problems
    where problem.nodes.contains(node) && !problem.isDataPort
      && problem.began <= reachable + ClusterState.raftNoticeMs
    {
      guard problem.isOver else { return .unknown(node, .nodeProblem, since: problem.began) }
      reachable = max(reachable, problem.ended)
    }
    reachable = max(reachable, recovery(of: node, after: changed))
    guard state.begin(of: .alipayJraft) < .distantFuture else { return .unknown(node, .noRaftLog) }
    guard state.lastSeen ?? .distantPast >= reachable + Self.preVoteDueMs else {
      return .unknown(node, .tooRecent, since: reachable + Self.preVoteDueMs)
    }
    return nil
  }
}
