package import Primitives

/// Unidentified write requests whose body was not logged, in arrival order.
///
/// Each is checked three times: once every list that it could have changed has arrived; once no request waits for its
/// forwarded copy, which may identify a competing write; and once an instance taken offline has had time to leave.
package struct UnidentifiedWrites: Sendable {
  private struct PendingWrite: BitwiseCopyable, Sendable {
    let id: Int
    /// The period in which the receiving node processed the request.
    var from: Instant
    var to: Instant
    /// The affected service, or `.none` while unknown.
    var service = ServiceID.none
    /// True if the request failed and so changed nothing.
    let hasFailed: Bool
    var checkCount = 0

    /// True if the write may have changed a list of `service`.
    func mayAffect(of service: ServiceID) -> Bool {
      !hasFailed && (self.service.isNone || self.service == service)
    }

    /// Time of the next check, or nil after the last one.
    var due: Instant? {
      checkCount < UnidentifiedWrites.checkDelaysMs.count
        ? to + UnidentifiedWrites.checkDelaysMs[checkCount] : nil
    }
  }

  /// Longest delay from a write to the rebuilt instance list, in ms.
  ///
  /// It is 1.2 s with a slow follower, and more on a busy host.
  package static let maxListDelayMs: Int64 = 2_500
  /// The period in which a write can cause an instance list to be rebuilt.
  ///
  /// A write is applied at once and listed 500–700 ms later.
  static func listWindow(after span: Operation.ProcessingPeriod) -> ClosedRange<Instant> {
    (span.from + 200)...(span.to + maxListDelayMs)
  }
  /// Delay from a write to each of its checks, in ms.
  private static let checkDelaysMs = [
    maxListDelayMs * 2, OperationStore.joinWindowMs + 2_000, 60_000,
  ]

  private var writes: [PendingWrite] = []
  /// Index of the first write that still needs a check.
  private var firstDue = 0
  /// The ids of the successful writes whose service is known.
  private var byService: [ServiceID: [Int]] = [:]

  package var count: Int { writes.count }
  package var isEmpty: Bool { writes.isEmpty }

  /// Adds an original request.
  ///
  /// Forwarded copies are ignored: if a copy does not name its target, nothing else will.
  mutating func append(_ operation: Operation) {
    guard let span = operation.requested, operation.executed == nil else { return }
    writes.append(
      PendingWrite(
        id: operation.id, from: span.from, to: span.to, hasFailed: operation.status >= 400))
  }

  /// Removes a write that has been identified.
  mutating func remove(_ id: Int) {
    let position = writes.partitioningIndex { $0.id >= id }
    guard position < writes.count, writes[position].id == id else { return }
    unindex(writes.remove(at: position))
    if position < firstDue { firstDue -= 1 }
  }

  private mutating func unindex(_ write: PendingWrite) {
    byService[write.service]?.removeAll { $0 == write.id }
    if byService[write.service]?.isEmpty == true { byService[write.service] = nil }
  }

  /// Removes the writes that ended before `limit`.
  mutating func expire(before limit: Instant) {
    let count = writes.firstIndex { $0.to >= limit } ?? writes.count
    guard count > 0 else { return }
    for position in 0..<count { unindex(writes[position]) }
    writes.removeFirst(count)
    firstDue = max(0, firstDue - count)
  }

  /// Returns the ids of all writes with checks outstanding, for a final check at the end of the input.
  mutating func drainRemaining() -> [Int] {
    let last = writes[firstDue...].filter { $0.due != nil }.map(\.id)
    firstDue = writes.count
    return last
  }

  /// Returns the ids of the writes that are due for a check, and counts that check.
  /// - Complexity: O(writes of the last seconds)
  mutating func dequeueDue(at now: Instant) -> [Int] {
    var due: [Int] = []
    for position in firstDue..<writes.count {
      guard let next = writes[position].due, next <= now else { continue }
      writes[position].checkCount += 1
      due.append(writes[position].id)
    }
    while firstDue < writes.count, writes[firstDue].due == nil { firstDue += 1 }
    return due
  }

  /// Records the service of a write and its exact processing period.
  mutating func setService(_ id: Int, _ service: ServiceID, in span: Operation.ProcessingPeriod) {
    let position = writes.partitioningIndex { $0.id >= id }
    guard position < writes.count, writes[position].id == id else { return }
    unindex(writes[position])
    if !writes[position].hasFailed { byService[service, default: []].append(id) }
    writes[position].service = service
    writes[position].from = span.from
    writes[position].to = span.to
  }

  /// True if a successful write other than `id` may have caused a list of `service` rebuilt in `range`.
  /// - Complexity: O(log n + writes of the minute before)
  package func mayExplain(
    listsIn range: ClosedRange<Instant>, of service: ServiceID, except id: Int = -1
  ) -> Bool {
    around(range).contains {
      $0.id != id && $0.mayAffect(of: service) && $0.from <= range.upperBound
        && $0.to + UnidentifiedWrites.maxListDelayMs >= range.lowerBound
    }
  }

  /// Ids of the successful writes that may affect `service`, within a minute of `range`.
  /// - Complexity: O(log n + writes of that time)
  func ids(of service: ServiceID, around range: ClosedRange<Instant>) -> [Int] {
    around(range).filter { $0.mayAffect(of: service) }.map(\.id)
  }

  /// Ids of the successful writes that are known to concern `service`.
  func ids(knownToBeOf service: ServiceID) -> [Int] { byService[service] ?? [] }

  private func around(_ range: ClosedRange<Instant>) -> ArraySlice<PendingWrite> {
    // Writes are sorted by end time, up to clock uncertainty.
    let first = writes.partitioningIndex { $0.to >= range.lowerBound - 60_000 }
    return writes[first...].prefix { $0.to <= range.upperBound + 60_000 }
  }
}

// Writes without a logged body whose service is known: with authentication, the receiving node's core-auth.log names
// it.
//
//     core-auth   auth permission: … name='orders' …       when it began, and the service
//     access      "PUT /v3/console/ns/instance?" 200       that it was done
//     naming-push originalSize=5, DataSize=4               on each node: the next list that changed is its doing
extension ClusterState {
  /// The permission checks that may belong to a request.
  ///
  /// The request's start is its end time, logged in whole seconds, minus its duration.
  /// - Complexity: O(log n + permissions of that second)
  func permissionChecks(_ operation: Operation) -> [RecentEvents.LoggedNodeEvent] {
    guard let span = operation.requested, !recent.permissionChecks.isEmpty else { return [] }
    let began = operation.opener.at - Int64(operation.opener.took)
    let first = recent.permissionChecks.partitioningIndex { $0.at >= began - 50 }
    return recent.permissionChecks[first...].prefix { $0.at <= began + 1_050 }
      .filter { $0.node == span.node && !isOfLoggedRequest($0) }
  }

  /// True if a permission check belongs to another request whose parameters were logged.
  private func isOfLoggedRequest(_ mark: RecentEvents.LoggedNodeEvent) -> Bool {
    operations.of(mark.service).contains {
      guard let span = $0.requested, $0.opener.kind == .update else { return false }
      return !$0.opener.flags.contains(.bodyHidden) && span.node == mark.node
        && span.from <= mark.at && mark.at <= span.to
    }
  }

  /// Assigns a service to a write if all permission checks at that time were for that service.
  func inferService(_ id: Int) {
    guard operations[id].service.isNone, var span = operations[id].requested else { return }
    let marks = permissionChecks(operations[id])
    guard let mark = marks.first, marks.allSatisfy({ $0.service == mark.service }) else { return }
    if marks.count == 1 {
      let slack = uncertainty(span.node)
      span.from = max(span.from, mark.at - slack.before)
      span.to = min(span.to, mark.at + Int64(operations[id].opener.took) + 50 + slack.after)
    }
    operations.setService(id, mark, in: span)
  }

  /// Infers a write's effect and possible targets from each node's lists of its service; nil if no list changed.
  func changeByLists(
    _ operation: Operation, _ span: Operation.ProcessingPeriod, _ replays: [ServiceReplay]
  ) -> ListSizeChange? {
    let rivals = operations.hidden.ids(of: operation.service, around: span.from...span.to)
      .filter { $0 != operation.id }.compactMap { operations[$0].requested }
    var found: ListSizeChange?
    var effects: [OperationEffect] = []
    for node in servers {
      let replay = replays.first { $0.node == node }
      guard let replay, let list = change(by: span, rivals, replay) else {
        effects.append(OperationEffect(node, .notEvaluable, .noPush))
        continue
      }
      // If nodes disagree, one of the lists has another cause.
      if let found, found.change != list.change { return nil }
      effects.append(effect(of: list, on: node, span))
      if found == nil { found = ListSizeChange(operation.service, list) } else { found?.add(list) }
    }
    if found == nil, let unchanged = unchanged(span, rivals, replays) { effects = unchanged }
    let evaluatedCount = effects.count { $0.state != .notEvaluable }
    if evaluatedCount > 0,
      evaluatedCount >= operation.listed.count(where: { $0.state != .notEvaluable })
    {
      operations[operation.id].listed = effects
    }
    return found
  }

  /// The period in which a write can cause `node` to rebuild its list, in that node's timestamps.
  private func window(of span: Operation.ProcessingPeriod, on node: NodeID) -> ClosedRange<Instant>
  {
    let slack = uncertainty(node)
    let due = UnidentifiedWrites.listWindow(after: span)
    return (due.lowerBound - slack.before)...(due.upperBound + slack.after)
  }

  /// The first list that grew or shrank by one instance, if only this write can have caused it.
  private func change(
    by span: Operation.ProcessingPeriod, _ rivals: [Operation.ProcessingPeriod],
    _ replay: ServiceReplay
  ) -> ServiceReplay.UnexplainedListChange? {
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

  private func effect(
    of list: ServiceReplay.UnexplainedListChange, on node: NodeID,
    _ span: Operation.ProcessingPeriod
  ) -> OperationEffect {
    guard isOrdered(node, span.node) else {
      return OperationEffect(node, .notEvaluable, .clockUnknown)
    }
    var effect = OperationEffect(node, .applied)
    setTime(&effect, from: list.at - 60, to: list.at + 20, after: span)
    effect.basis = .pushGap
    effect.evidence = [list.event]
    return effect
  }

  /// The effects of a write after which nodes rebuilt their lists with the same size and no other cause.
  ///
  /// Returns nil unless at least two nodes show this.
  private func unchanged(
    _ span: Operation.ProcessingPeriod, _ rivals: [Operation.ProcessingPeriod],
    _ replays: [ServiceReplay]
  ) -> [OperationEffect]? {
    var effects = servers.map { OperationEffect($0, .notEvaluable, .noPush) }
    for position in effects.indices {
      let node = effects[position].node
      guard let replay = replays.first(where: { $0.node == node }) else { continue }
      let own = window(of: span, on: node)
      if replay.unexplained.contains(where: { own.contains($0.at) }) { return nil }
      let list = replay.lists.first { list in
        own.contains(list.at) && !list.isForSubscriber
          && !rivals.contains { window(of: $0, on: node).contains(list.at) }
          && !replay.transitions.contains {
            $0.changedAt >= list.at - 3_000 && $0.changedAt <= list.at
          }
      }
      guard let list else { continue }
      effects[position] = OperationEffect(node, .unchanged, .already)
      effects[position].evidence = [list.event]
    }
    return effects.count { $0.state == .unchanged } > 1 ? effects : nil
  }

  /// Finds the target of an offline: the client that later left without shrinking the list.
  ///
  /// Only departures before the service's next write count.
  func leftHidden(
    _ operation: Operation, _ span: Operation.ProcessingPeriod, _ found: ListSizeChange,
    _ replays: [ServiceReplay]
  ) -> VisibilityTransition? {
    let others = operations.hidden.ids(of: found.service, around: span.from...span.to + 60_000)
      .filter { $0 != operation.id }
    let next =
      (others.compactMap { operations[$0].requested?.from }
      + operations.switches(of: found.service).map(\.from)).filter { $0 > span.to }.min()
    var left: VisibilityTransition?
    for replay in replays {
      for gone in replay.transitions
      where gone.kind == .gone && !gone.wasShown && gone.changedAt > span.from
        && gone.changedAt < next ?? .distantFuture && found.clients.contains(gone.client)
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
