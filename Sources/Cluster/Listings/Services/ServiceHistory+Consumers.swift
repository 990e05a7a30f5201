import Events
import Primitives

// Nodes log only the size of a list, but its subscribers log which instances it has.
extension ServiceHistory {
  /// Fills the unknown steps of each node with the lists that its connected subscribers logged.
  func addConsumerLists(of instance: InstanceID, to tracks: inout [ListingTrack], hasWrites: Bool) {
    guard !instance.isNone else { return }
    let lists = cluster.consumers
    for consumer in lists.consumers(of: service) {
      guard let list = lists.list(of: consumer, service) else { continue }
      let periods = list.periods(of: instance)
      func fill(_ from: Instant, _ to: Instant, isListed: Bool, _ line: Citation?) {
        guard let (node, period) = connection(of: consumer, list, from: from, to: to) else {
          return
        }
        // The node's step begins with the list that the consumer logged a moment later.
        func pushed(_ at: Instant) -> Instant {
          guard at > .distantPast, at < .distantFuture else { return at }
          return lastList(on: node, in: (at - Tolerance.sameMoment)...(at + Tolerance.oneChange))
            .map { $0.at - Tolerance.listBefore }
            ?? at
        }
        let start = pushed(period.lowerBound)
        tracks[node].change(from: start, to: pushed(period.upperBound)) { step in
          guard step.state == .unknown, step.reason != .heldTwice,
            // A request for a port that the consumer never had may be a typo.
            line != nil || isListed || step.isRegistered && !hasWrites
          else { return }
          let state: ListingState = isListed ? .online : step.isRegistered ? .offline : .hidden
          step = ListingStep(
            from: step.from, state: state, evidence: line.map { [$0] } ?? [],
            push: line != nil && step.from == start ? .change : step.push)
        }
      }
      if periods.isEmpty, list.isComplete {
        fill(list.first.at, .distantFuture, isListed: false, nil)
      }
      for (position, period) in periods.enumerated() {
        let from = period.isFromBefore ? Instant.distantPast : period.from.at
        let line = period.isFromBefore ? nil : period.from
        fill(from, period.until?.at ?? .distantFuture, isListed: true, line)
        guard period.end == .dropped, let until = period.until else { continue }
        let next = position + 1 < periods.count ? periods[position + 1].from.at : .distantFuture
        fill(until.at, next, isListed: false, until)
      }
    }
  }

  /// The node from which a consumer got its lists during a period, and the part for which that is certain.
  private func connection(of consumer: NodeID, _ list: HeldList, from: Instant, to: Instant)
    -> (NodeID, Range<Instant>)?
  {
    let lists = cluster.consumers
    var end = to
    for gap in lists.disconnections(of: consumer) where !gap.until.happened(by: from) {
      end = min(end, gap.from.at)
    }
    for stop in [lists.stopped(consumer), lists.restarted(consumer)] {
      if let stop, stop.at > from, stop.at <= moment { end = min(end, stop.at) }
    }
    guard from < end, from <= moment,
      let node = lists.node(usedBy: consumer, at: min(end - 1, max(moment, cluster.latest))),
      lists.node(usedBy: consumer, at: from) ?? node == node, cluster.role(of: node) == .server
    else { return nil }
    guard end > moment, !isCurrent(list, on: node) else { return (node, from..<end) }
    return from < list.last.at ? (node, from..<list.last.at) : nil
  }

  /// True if a consumer's log has the last list that a node pushed; it logs only lists that differ from the previous one.
  private func isCurrent(_ list: HeldList, on node: NodeID) -> Bool {
    guard let replay = replay(on: node), list.isComplete,
      list.count(at: max(moment, min(list.last.at, moment + Tolerance.sameMoment)))
        == replay.state.delivered
    else { return false }
    let visible = replay.transitions.last {
      $0.kind == .gone ? $0.wasShown : $0.kind != .bornHidden
    }
    return [visible?.from, replay.unexplained.last?.at].allSatisfy {
      list.last.at >= ($0 ?? list.last.at) - Tolerance.sameMoment
    }
  }

  /// True if a connected subscriber of a node has the instance in its list now.
  func isListedBySubscriber(_ instance: InstanceID, of node: NodeID) -> Bool {
    cluster.consumers.consumers(of: service).contains { consumer in
      guard let list = cluster.consumers.list(of: consumer, service),
        list.has(instance)
      else { return false }
      return cluster.consumers.node(usedBy: consumer, at: moment) == node
        && cluster.consumers.disconnections(of: consumer).allSatisfy { $0.until != nil }
    }
  }

  /// The number of separate gRPC providers that a node now holds on the host of an instance.
  func connectionCount(of key: InstanceKey, on node: NodeID) -> Int {
    guard !key.host.isNone, let replay = replay(on: node) else { return 0 }
    let open = replay.state.clients.keys(at: key.host, names).filter {
      names.isConnection($0) && !names.isStandIn($0)
    }
    return open.count { new in !open.contains { cluster.clients.isReconnect(new, replacing: $0) } }
  }
}
