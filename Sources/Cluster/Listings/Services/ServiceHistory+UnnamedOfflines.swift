import Events
import Primitives

/// The sizes of one list that a node pushed.
private struct ListSize {
  var at: Instant
  /// Negative before 2.1.1, which logs only `delivered`.
  var published: Int32
  var delivered: Int32
  /// Nil if the line is no longer retained.
  var line: Citation?
  var isForSubscriber = false

  var hidesNothing: Bool { published == delivered }

  func hidesMore(than other: ListSize) -> Bool {
    min(published, other.published) < 0
      ? delivered < other.delivered : published - delivered > other.published - other.delivered
  }
}

// The history of an instance that a write took offline, when only the sizes of lists show it.
//
// No list can be searched for that instance. A node's list lacks the offline only if another node leaves out more
// instances at the same time.
extension ServiceHistory {
  func history(ofUnnamedOffline operation: Operation) -> InstanceHistory {
    let members = InstanceMembers(unnamed: operation, self)
    let nodes = cluster.servers
    let sizes = nodes.map(listSizes)
    let due = (operation.span?.to ?? moment) + Tolerance.usualSync
    // When no list leaves out anything, the instance has left or was put online.
    let ends = nodes.compactMap { node in
      sizes[node].first {
        $0.at >= due && $0.hidesNothing && !lacks(operation, $0, on: node, sizes)
      }?.at
    }
    let end = min(ends.min() ?? .distantFuture, operation.closedAt ?? .distantFuture)
    let own = nodes.map { node in
      var track = ListingTrack(ListingStep(state: .online, certainty: .inferred))
      if var step = firstStep(showing: operation, on: node, sizes) {
        if step.push != nil { step.basis = .pushGap }
        step.mayBeOlder = step.push != .change || lackedSubscriber(on: node, at: step.from)
        track.append(step)
      }
      guard end < .distantFuture else { return track }
      let isPushed = sizes[node].contains {
        !$0.isForSubscriber
          && ((end - Tolerance.listRebuild)...(end + Tolerance.usualSync)).contains($0.at)
      }
      track.change(from: end - Tolerance.listBefore) {
        $0 = ListingStep(from: $0.from, state: .gone, push: isPushed ? .change : nil)
      }
      return track
    }
    let spread = ChangeSpread(members, own: own, bases: own.map { _ in NodeListing.Basis() }, self)
    return InstanceHistory(
      key: members.key, tracks: spread.tracks, ownTracks: own, transitions: own.map { _ in [] },
      writes: members.writes)
  }

  /// A node's lists, oldest first, beginning with the last one that is no longer retained.
  private func listSizes(on node: NodeID) -> [ListSize] {
    guard let replay = replay(on: node) else { return [] }
    let base = replay.base
    let folded = ListSize(at: base.listedAt, published: base.published, delivered: base.delivered)
    return (base.listedAt > .distantPast ? [folded] : [])
      + replay.lists.map {
        ListSize(
          at: $0.at, published: $0.published, delivered: $0.delivered, line: $0.event,
          isForSubscriber: $0.isForSubscriber)
      }
  }

  /// The step from which a node's lists leave out the instance; nil if none is known to.
  private func firstStep(showing operation: Operation, on node: NodeID, _ sizes: [[ListSize]])
    -> ListingStep?
  {
    guard let span = operation.span else { return nil }
    let earliest = UnidentifiedWrites.listWindow(after: span).lowerBound
    let agreeing = sizes[node].first {
      $0.at >= earliest && !$0.hidesNothing && !lacks(operation, $0, on: node, sizes)
    }
    // A list that shrinks after the node has caught up shows a later offline.
    if let list = shrunkList(by: operation, on: node),
      list.at <= max(span.to + Tolerance.usualSync, agreeing?.at ?? .distantFuture)
    {
      return ListingStep(
        from: list.at - Tolerance.listBefore, state: .offline, evidence: [list.event],
        push: list.isForSubscriber ? .firstSight : .change)
    }
    guard let agreeing else { return nil }
    guard let line = agreeing.line else {
      return ListingStep(from: span.to, state: .offline, certainty: .inferred)
    }
    return ListingStep(
      from: agreeing.at - Tolerance.listBefore, state: .offline, evidence: [line],
      push: agreeing.isForSubscriber ? .firstSight : .change)
  }

  /// True if another node has left out more instances than `list`, from shortly before it until shortly after.
  private func lacks(
    _ operation: Operation, _ list: ListSize, on node: NodeID, _ sizes: [[ListSize]]
  )
    -> Bool
  {
    guard let span = operation.span else { return false }
    let from = max(list.at - Tolerance.usualSync, span.to + Tolerance.usualSync)
    let to = max(list.at, from) + Tolerance.usualSync
    return sizes.servers.contains { other in
      let theirs = sizes[other]
      guard other != node, let oldest = theirs.first else { return false }
      let next = theirs.partitioningIndex { $0.at > from }
      var compared = Array(theirs[next...].prefix { $0.at <= to })
      // The list that was in force counts unless the node has changed since without a subscriber.
      if let held = next > 0 ? theirs[next - 1] : oldest.line == nil ? oldest : nil,
        held.at >= span.from, !lackedSubscriber(on: other, at: from)
      {
        compared.append(held)
      }
      return !compared.isEmpty && compared.allSatisfy { $0.hidesMore(than: list) }
    }
  }

  /// The list of a node that shrank for no other reason after the offline.
  ///
  /// A node applies offlines in the order in which they were made.
  private func shrunkList(by operation: Operation, on node: NodeID)
    -> ServiceReplay.UnexplainedListChange?
  {
    var lists = replay(on: node)?.unexplained.filter { $0.change < 0 } ?? []
    for id in writes.unnamed where cluster.operations[id].isUnnamedOffline {
      guard let from = cluster.operations[id].span?.from else { continue }
      let period = from...max(from, cluster.operations[id].closedAt ?? .distantFuture)
      let place = lists.firstIndex { $0.change < 0 && period.contains($0.at) }
      if id == operation.id { return place.map { lists[$0] } }
      if let place { lists[place].change += 1 }
    }
    return nil
  }
}
