extension World {
  /// Records a DELETE, PUT or PATCH of an instance as an operation.
  func request(_ event: Event) {
    // 1.x removes an expired instance by a DELETE to itself (`ClientBeatCheckTask`), which is not a user's operation.
    if event.flags.contains(.loopback), event.flags.contains(.forwarded) { return }
    let isCopy = event.flags.contains(.forwarded)
    let agent = names.text(event.other)
    let kind = operationKind(event, agent: agent)
    guard kind != .update || event.weight != nil else { return }
    let slack = uncertainty(event.node)
    let span = Operation.Span(
      node: event.node, from: event.at - Int64(event.took) - slack.before,
      to: event.at + 1_000 + slack.after, evidence: Citation(event), status: event.status)
    var operation = Operation(
      id: operations.nextID, kind: kind, via: via(event, agent: agent), service: event.service,
      instance: event.instance, client: .none, persistent: event.flags.contains(.persistent),
      requested: isCopy ? nil : span, executed: isCopy ? span : nil,
      remote: isCopy ? .none : event.name, agent: event.other,
      api: event.flags.contains(.v3) ? 3 : event.flags.contains(.v2) ? 2 : 1,
      status: event.status, opener: event, evidence: [Citation(event)])
    operation.members = membership.list(of: event.node)
    if kind == .update { operation.weight = event.weight }
    if kind == .offline { switched.insert(event.service) }
    operation.missesKind = kind.isRemoval && isOfOtherKind(event)
    let silence = isCopy ? nodes[Int(event.node.rawValue)].silence(before: event.at) : nil
    let asker = event.peer.isNone ? event.name : event.peer
    operations.add(
      operation, isCopy: isCopy, waking: silence.map { (node(of: names.text(asker)), $0) })
  }

  private func operationKind(_ event: Event, agent: String) -> Operation.Kind {
    if event.kind == .deregister {
      // The provider deregisters itself: through the client API, a client library, or from the instance's own address.
      if event.isOfClientInterface { return .deregister }
      if agent.hasPrefix("Nacos-"), !agent.hasPrefix("Nacos-Server") { return .deregister }
      if !event.instance.isNone, names.ip(event.instance) == event.name {
        return .deregister
      }
      return .delete
    }
    if event.flags.contains(.disabled) { return .offline }
    if event.flags.contains(.enabled) { return .online }
    if event.flags.contains(.bodyHidden) { return .write }
    return !event.isPartial && isOffline(event.instance, asked: event) ? .online : .update
  }

  /// True if an instance is offline when an update arrives.
  ///
  /// Uses the last offline or online request or, without one, the nodes' lists.
  private func isOffline(_ instance: InstanceID, asked event: Event) -> Bool {
    guard !instance.isNone else { return false }
    let service = names.service(instance)
    let last = operations.of(service).last {
      $0.instance == instance && $0.status < 400 && ($0.kind == .offline || $0.kind == .online)
    }
    if let last {
      // The same request on another node: it was offline until then.
      let isTwin =
        last.isOnlineUnasked && last.opener.node != event.node
        && abs(last.opener.at - event.at) <= Operations.joining
      return last.kind == .offline || isTwin
    }
    let target = Operation.Target(instance: instance, client: .none, isOfConnection: false)
    return replays(service).contains { replay in
      replay.state.instances[instance] == .hidden
        || replay.state.clients.contains {
          $0.value == .hidden && target.isPublished(by: $0.key, names)
        }
    }
  }

  /// True if a removal names an ephemeral instance but the registered one is persistent, or vice versa.
  ///
  /// Nacos stores the two separately and still answers 200 (docs/nacos.md, Offline).
  private func isOfOtherKind(_ event: Event) -> Bool {
    guard !event.instance.isNone else { return false }
    let isPersistent = event.flags.contains(.persistent)
    return isPersistent
      ? isEphemeral(event.instance, at: event.at) : self.isPersistent(event.instance)
  }

  private func via(_ event: Event, agent: String) -> Operation.Via {
    if event.flags.contains(.console) { return .console }
    if event.flags.contains(.forwarded) { return .server }
    if agent.hasPrefix("Nacos-") { return .client }
    return .openapi
  }

  /// Records a gRPC deregistration: a `Client remove` for a local connection that stays open.
  ///
  /// The node with the connection logs it at once, the others when the sync reaches them (docs/nacos.md, Delays).
  func grpcRemoval(_ event: Event) {
    let slack = uncertainty(event.node)
    let span = Operation.Span(
      node: event.node, from: event.at - slack.before - 20, to: event.at + slack.after,
      evidence: Citation(event), status: 200)
    let operation = Operation(
      id: operations.nextID, kind: .deregister, via: .grpc, service: event.service,
      instance: .none, client: event.client, persistent: false, requested: span, executed: nil,
      remote: names.ip(event.client), agent: .none, api: 0, status: 200, opener: event,
      evidence: [Citation(event)])
    operations.open(operation)
  }
}

/// Recent HTTP registrations, used to explain why an instance reappeared.
package struct Posts: Sendable {
  package struct Post: Sendable {
    package var instance: InstanceID
    /// When processing began, on the reference clock.
    ///
    /// It finished within the second that starts at `ended`.
    package var began: Instant
    package var ended: Instant
    package var node: NodeID
    package var forwarded: Bool
    package var disabled: Bool
    package var api: Int
    package var status: UInt16
    package var citation: Citation
  }

  private var rows: [Post] = []
  private var byInstance: [InstanceID: [Int]] = [:]
  private var dropped = 0

  /// Registrations kept now.
  var count: Int { rows.count }

  mutating func append(_ event: Event) {
    guard !event.instance.isNone else { return }
    byInstance[event.instance, default: []].append(dropped + rows.count)
    rows.append(
      Post(
        instance: event.instance, began: event.at - Int64(event.took), ended: event.at,
        node: event.node, forwarded: event.flags.contains(.forwarded),
        disabled: event.flags.contains(.disabled),
        api: event.flags.contains(.v3) ? 3 : event.flags.contains(.v2) ? 2 : 1,
        status: event.status, citation: Citation(event)))
  }

  mutating func expire(before limit: Instant) {
    var cut = 0
    while cut < rows.count, rows[cut].ended < limit { cut += 1 }
    guard cut > 0 else { return }
    for row in rows[..<cut] {
      guard var list = byInstance[row.instance] else { continue }
      list.removeAll { $0 < dropped + cut }
      byInstance[row.instance] = list.isEmpty ? nil : list
    }
    rows.removeFirst(cut)
    dropped += cut
  }

  /// Registrations of `instance` that ended in `from...to`, oldest first.
  package func of(_ instance: InstanceID, from: Instant, to: Instant) -> [Post] {
    (byInstance[instance] ?? []).map { rows[$0 - dropped] }
      .filter { $0.ended >= from && $0.ended <= to }
      .sorted { ($0.ended, $0.node) < ($1.ended, $1.node) }
  }
}

// Determines where an offline took effect: from a datum line on 1.x, from the sizes of the next list on later versions.
extension World {
  /// The evidence in one node's logs about the target of an operation.
  struct Told {
    let operation: Operation
    let replay: Replay
    /// The instance's transitions since the operation, in time order.
    let after: [Transition]
    /// Whether the instance was listed before the operation; nil if unknown.
    let shownBefore: Bool?
    /// When the operation's window ends.
    let end: Instant

    var node: NodeID { replay.node }
    /// The time by which the change should be visible.
    var due: Instant { (operation.span?.to ?? end) + World.settling(replay.isV1) }
  }

  /// The effect of an offline on one node.
  func offline(_ told: Told) -> Effect {
    let hidden = told.after.first { $0.kind == .hidden && $0.changedAt <= told.end + 2_000 }
    let gone = told.after.first { $0.kind == .gone }
    if let gone, gone.byRestart, hidden?.changedAt ?? .distantFuture > gone.changedAt {
      return Effect(told.node, .notEvaluable, .noLog)
    }
    if let hidden, hidden.changedAt <= gone?.changedAt ?? hidden.changedAt {
      return applied(told.node, hidden)
    }
    // A failed request may still be applied once the cluster recovers; instances can come and go until then.
    if let hidden, told.operation.status >= 500, hidden.operation == told.operation.id {
      return applied(told.node, hidden)
    }
    if told.replay.ambiguousOfflines.contains(told.operation.id) {
      return Effect(told.node, .notEvaluable, .noPush)
    }
    if told.shownBefore == false { return Effect(told.node, .unchanged, .already) }
    if let first = told.after.first, first.kind == .appeared || first.kind == .bornHidden {
      // Registered later without a logged departure, so the earlier state is unknown.
      return Effect(told.node, .notEvaluable, .noPush)
    }
    if let gone { return left(told, gone) }
    let began = told.operation.span?.from ?? told.end
    guard told.replay.held(told.operation, at: began, names) else {
      return told.replay.lists(of: told.operation).first != nil || told.shownBefore != nil
        ? Effect(told.node, .unchanged, .absent) : Effect(told.node, .notEvaluable, .noPush)
    }
    return told.replay.isV1 ? stayedByDatum(told) : stayedByLists(told)
  }

  /// True if the instance is hidden, and not because of a later request.
  private func wasHidden(_ told: Told) -> Bool {
    holds(told.replay, told.operation) == .hidden && !told.after.contains { $0.kind == .hidden }
  }

  /// The effect of an offline whose instance left before the change was seen.
  private func left(_ told: Told, _ gone: Transition) -> Effect {
    let lists = told.replay.lists(of: told.operation)
    // Seen in a list that was due, on 1.x by the time alone.
    let known =
      told.replay.isV1 ? told.operation.span.map { $0.to + Lists.due } : lists.due?.at
    // A new subscriber gets a list at once. So the recipient of the list without the instance subscribed earlier and
    // got no list in between.
    let isUnchanged =
      !told.replay.isV1 && lists.first.map { $0.at > gone.changedAt } ?? false
      && gone.basis == .pushGap && gone.changedAt > told.due
    // No list of this node shows the instance's visibility before it left.
    guard known ?? .distantFuture < gone.changedAt || isUnchanged,
      told.replay.isV1 || lists.isListedBefore
    else { return Effect(told.node, .notEvaluable, .noPush) }
    var effect =
      gone.wasShown
      ? Effect(told.node, .notApplied, .left) : Effect(told.node, .unchanged, .already)
    effect.evidence = gone.evidence
    // Check whether the instance is listed again later.
    setBack(&effect, told.after, gone.changedAt, told.end, told.operation)
    return effect
  }

  /// The effect of an offline without a transition on 1.x, where a log that continues silently proves that nothing
  /// changed.
  private func stayedByDatum(_ told: Told) -> Effect {
    guard nodes[Int(told.node.rawValue)].end(of: .namingServer) >= told.due else {
      return Effect(told.node, .notEvaluable, .noLog)
    }
    if wasHidden(told) {
      return Effect(told.node, .unchanged, .already)
    }
    return undecided(told) ?? stillShown(told, told.replay.lists(of: told.operation).last)
  }

  /// The effect of an offline without a transition on 2.x and 3.x, where only a later list proves that nothing changed.
  private func stayedByLists(_ told: Told) -> Effect {
    let lists = told.replay.lists(of: told.operation)
    guard let last = lists.last else { return Effect(told.node, .notEvaluable, .noPush) }
    if wasHidden(told) {
      // "Already hidden" needs an earlier list as evidence.
      return lists.isListedBefore
        ? Effect(told.node, .unchanged, .already) : Effect(told.node, .notEvaluable, .noPush)
    }
    if let undecided = undecided(told) { return undecided }
    let began = told.operation.span?.from ?? told.end
    guard last.at >= told.due,
      nodes[Int(told.node.rawValue)].begin(of: .namingPush) <= began
    else { return Effect(told.node, .notEvaluable, .noPush) }
    return stillShown(told, last)
  }

  /// A not-evaluable effect if the request failed or was superseded at once; otherwise nil.
  private func undecided(_ told: Told) -> Effect? {
    guard told.operation.status < 400 else { return Effect(told.node, .notEvaluable, .failed) }
    if let closed = told.operation.closedAt,
      closed < (told.operation.span?.to ?? closed) + 3_000
    {
      return Effect(told.node, .notEvaluable, .overtaken)
    }
    return nil
  }

  private func stillShown(_ told: Told, _ last: Observation?) -> Effect {
    var effect = Effect(told.node, .notApplied, last == nil ? .silent : .stillShown)
    effect.evidence = last.map { [$0.event] } ?? []
    return effect
  }
}
