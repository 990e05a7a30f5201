import Events
import Primitives

// Writes without a logged body whose service is known: with authentication, the receiving node's core-auth.log names
// it.
//
//     core-auth   auth permission: … name='orders' …       when it began, and the service
//     access      "PUT /v3/console/ns/instance?" 200       that it was done
//     naming-push originalSize=5, DataSize=4               on each node: the next list that changed is its doing
extension HiddenWrite {
  /// The permission checks that may belong to a request.
  ///
  /// The request's start is its end time, logged in whole seconds, minus its duration.
  /// - Complexity: O(log n + permissions of that second)
  func permissionChecks() -> [RecentEvents.LoggedNodeEvent] {
    guard !cluster.recent.permissionChecks.isEmpty else { return [] }
    let began = operation.opener.at - Int64(operation.opener.took)
    let first = cluster.recent.permissionChecks.partitioningIndex {
      $0.at >= began - Tolerance.requestLine
    }
    return cluster.recent.permissionChecks[first...].prefix {
      $0.at <= began + NacosTiming.accessLogResolution + Tolerance.requestLine
    }
    .filter { $0.node == span.node && !isOfLoggedRequest($0) }
  }

  /// True if a permission check belongs to another request whose parameters were logged.
  private func isOfLoggedRequest(_ mark: RecentEvents.LoggedNodeEvent) -> Bool {
    operations.ids(of: mark.service).contains {
      guard operations[$0].opener.kind == .update, let span = operations[$0].requested else {
        return false
      }
      return !operations[$0].opener.flags.contains(.bodyHidden) && span.node == mark.node
        && span.from <= mark.at && mark.at <= span.to
    }
  }

  /// Assigns a service to a write if all permission checks at that time were for that service.
  func inferService() {
    var span = span
    let marks = permissionChecks()
    guard let mark = marks.first, marks.allSatisfy({ $0.service == mark.service }) else { return }
    if marks.count == 1 {
      let slack = cluster.clocks.uncertainty(span.node)
      span.from = max(span.from, mark.at - slack.before)
      span.to = min(
        span.to, mark.at + Int64(operation.opener.took) + Tolerance.requestLine + slack.after)
    }
    operations.setService(operation.id, mark, in: span)
  }

  /// Infers a write's effect and possible targets from each node's lists of its service; nil if no list changed.
  func changeByLists(_ replays: [ServiceReplay]) -> ListSizeChange? {
    let rivals = operations.hidden.ids(of: operation.service, around: span.from...span.to)
      .filter { $0 != operation.id }.compactMap { operations[$0].requested }
    var lists: [ServiceReplay.UnexplainedListChange] = []
    var deliveries: [Delivery] = []
    for node in servers {
      let replay = replays.first { $0.node == node }
      guard let replay, let list = change(rivals, replay) else {
        deliveries.append(Delivery(node, .unknown, .noPush))
        continue
      }
      // If nodes disagree, one of the lists has another cause.
      if let first = lists.first, first.change != list.change { return nil }
      deliveries.append(delivery(of: list, on: node))
      if isReliable(node, until: list.at) { lists.append(list) }
    }
    if !deliveries.contains(where: { $0.reason != .noPush }),
      let unchanged = unchanged(rivals, replays)
    {
      deliveries = unchanged
    }
    let evaluatedCount = deliveries.count { $0.state != .notEvaluable }
    if evaluatedCount > 0,
      evaluatedCount >= operation.listed.count(where: { $0.state != .notEvaluable })
    {
      operations[operation.id].listed = deliveries
    }
    return changed(operation.service, by: lists)
  }

  /// True if nothing between the write and `moment` keeps the lists of a node from identifying its instance.
  func isReliable(_ node: NodeID, until moment: Instant) -> Bool {
    coverage.showsEachChange(on: node, from: span.from, to: moment)
  }

  /// The period in which a write can cause `node` to rebuild its list, in that node's timestamps.
  private func window(of span: Operation.ProcessingPeriod, on node: NodeID) -> ClosedRange<Instant>
  {
    let slack = cluster.clocks.uncertainty(node)
    let due = UnidentifiedWrites.listWindow(after: span)
    return (due.lowerBound - slack.before)...(due.upperBound + slack.after)
  }

  /// The first list that grew or shrank by one instance, if only this write can have caused it.
  private func change(_ rivals: [Operation.ProcessingPeriod], _ replay: ServiceReplay)
    -> ServiceReplay.UnexplainedListChange?
  {
    let own = window(of: span, on: replay.node)
    guard let list = replay.unexplained.first(where: { own.contains($0.at) }),
      abs(list.change) == 1
    else { return nil }
    let isShared = rivals.contains { rival in
      let theirs = window(of: rival, on: replay.node)
      guard theirs.contains(list.at) else { return false }
      // An earlier write that already produced its own list is ruled out.
      return !replay.unexplained.contains { theirs.contains($0.at) && $0.at < own.lowerBound }
    }
    return isShared ? nil : list
  }

  private func delivery(of list: ServiceReplay.UnexplainedListChange, on node: NodeID) -> Delivery {
    guard clocks.isOrdered(node, span.node) else { return Delivery(node, .unknown, .clockUnknown) }
    return Delivery(on: node, listAt: list.at, of: span, [list.event], clocks)
  }

  /// The deliveries of a write after which nodes rebuilt their lists with the same size and no other cause.
  ///
  /// Returns nil unless at least two nodes show this.
  private func unchanged(_ rivals: [Operation.ProcessingPeriod], _ replays: [ServiceReplay])
    -> [Delivery]?
  {
    var deliveries = cluster.servers.map { Delivery($0, .unknown, .noPush) }
    for position in deliveries.indices {
      let node = deliveries[position].node
      guard let replay = replays.first(where: { $0.node == node }) else { continue }
      let own = window(of: span, on: node)
      if replay.unexplained.contains(where: { own.contains($0.at) }) { return nil }
      let list = replay.lists.first { list in
        own.contains(list.at) && !list.isForSubscriber
          && !rivals.contains { window(of: $0, on: node).contains(list.at) }
          && !replay.transitions.contains {
            $0.changedAt >= list.at - Tolerance.usualSync && $0.changedAt <= list.at
          }
      }
      guard let list else { continue }
      deliveries[position] = Delivery(node, .needless, .already)
      deliveries[position].evidence = [list.event]
    }
    return deliveries.count { $0.state == .unchanged } > 1 ? deliveries : nil
  }

  /// True if the provider has another connection on the node, so that losing this one leaves the list as it is.
  private func hasSuccessor(_ client: ClientID, _ replay: ServiceReplay) -> Bool {
    replay.state.clients.keys(at: names.ip(client), names).contains {
      names.isConnection($0) && cluster.clients.isReconnect($0, replacing: client)
    }
  }

  /// Finds the target of an offline: the client that later left without shrinking the list.
  ///
  /// Only departures before the service's next write count.
  func leftHidden(_ found: ListSizeChange, _ replays: [ServiceReplay]) -> VisibilityTransition? {
    let others = operations.hidden.ids(
      of: found.service, around: span.from...span.to + UnidentifiedWrites.lastCheckMs
    )
    .filter { $0 != operation.id }
    let next =
      (others.compactMap { operations[$0].requested?.from }
      + operations.switches(of: found.service).map(\.from)).filter { $0 > span.to }.min()
    var left: VisibilityTransition?
    for replay in replays {
      for gone in replay.transitions
      where gone.kind == .gone && !gone.wasShown && gone.changedAt > span.from
        && !next.happened(by: gone.changedAt) && found.contains(gone.client)
        && isReliable(replay.node, until: gone.changedAt) && !hasSuccessor(gone.client, replay)
      {
        if let left, left.client != gone.client { return nil }
        left = left ?? gone
      }
    }
    guard let left else { return nil }
    // An earlier offline with an unknown target may have hidden the same client.
    let isShared = others.contains { id in
      guard let earlier = operations[id].requested, earlier.from < span.from else { return false }
      return operations[id].candidates.contains { $0.kind == .offline && $0.client == left.client }
        && !replays.contains { replay in
          replay.transitions.contains {
            $0.client == left.client && $0.kind == .appeared && $0.changedAt > earlier.to
              && $0.changedAt < span.from
          }
        }
    }
    return isShared ? nil : left
  }
}
