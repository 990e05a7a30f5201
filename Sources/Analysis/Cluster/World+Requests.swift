extension World {
  /// Takes a DELETE, PUT or PATCH of an instance.
  func request(_ event: Event) {
    // 1.x removes an expired instance by a DELETE to itself (`ClientBeatCheckTask`): not an operation of anybody.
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
      // By the publisher itself: through the interface of clients, by a client library, or from the instance's own address.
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

  /// Whether an instance is offline when somebody changes something else of it: by the last request that said so, else by the
  /// lists of any node.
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

  /// Whether a removal is asked for an ephemeral instance and the one that is there is persistent, or the other way round: they are
  /// apart, and it is answered 200 all the same (docs/nacos.md, Offline).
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

  /// A `Client remove` of a connection of this node that stays: its client deregistered over gRPC.
  ///
  /// The node that holds the connection
  /// logs it at once, the others when the sync reaches them (docs/nacos.md, Delays).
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

/// Registrations by HTTP, lately: who came back by asking for it.
package struct Posts: Sendable {
  package struct Post: Sendable {
    package var instance: InstanceID
    /// When it was in work, on the reference clock: it ended within the second that begins at `ended`.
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

// Where an offline took effect: on 1.x a datum line says so, later the sizes of the next list.
extension World {
  /// What the lines of one node tell of the instance of an operation.
  struct Told {
    let operation: Operation
    let replay: Replay
    /// What happened to it from the operation on, in order.
    let after: [Transition]
    /// Whether it was shown before; nil when no line says.
    let shownBefore: Bool?
    /// When the operation's window ends.
    let end: Instant

    var node: NodeID { replay.node }
    /// When the change had to be there.
    var due: Instant { (operation.span?.to ?? end) + World.settling(replay.isV1) }
  }

  /// What an offline came to on one node.
  func offline(_ told: Told) -> Effect {
    let hidden = told.after.first { $0.kind == .hidden && $0.changedAt <= told.end + 2_000 }
    let gone = told.after.first { $0.kind == .gone }
    if let gone, gone.byRestart, hidden?.changedAt ?? .distantFuture > gone.changedAt {
      return Effect(told.node, .notEvaluable, .noLog)
    }
    if let hidden, hidden.changedAt <= gone?.changedAt ?? hidden.changedAt {
      return applied(told.node, hidden)
    }
    // What failed may be done once the cluster is whole again; until then instances come and go.
    if let hidden, told.operation.status >= 500, hidden.operation == told.operation.id {
      return applied(told.node, hidden)
    }
    if told.replay.ambiguousOfflines.contains(told.operation.id) {
      return Effect(told.node, .notEvaluable, .noPush)
    }
    if told.shownBefore == false { return Effect(told.node, .unchanged, .already) }
    if let first = told.after.first, first.kind == .appeared || first.kind == .bornHidden {
      // Published later, without having been seen to leave: what was there before no line says.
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

  /// Whether it is hidden, and not by a later request.
  private func wasHidden(_ told: Told) -> Bool {
    holds(told.replay, told.operation) == .hidden && !told.after.contains { $0.kind == .hidden }
  }

  /// It left before the change was seen.
  private func left(_ told: Told, _ gone: Transition) -> Effect {
    let lists = told.replay.lists(of: told.operation)
    // Seen in a list that was due, on 1.x by the time alone.
    let known =
      told.replay.isV1 ? told.operation.span.map { $0.to + Lists.due } : lists.due?.at
    // Who subscribes is sent a list at once: whom the list without it was sent to subscribed before, and had no other one since.
    let isUnchanged =
      !told.replay.isV1 && lists.first.map { $0.at > gone.changedAt } ?? false
      && gone.basis == .pushGap && gone.changedAt > told.due
    // No list of this node tells whether it was hidden before it left, or shown before that.
    guard known ?? .distantFuture < gone.changedAt || isUnchanged,
      told.replay.isV1 || lists.isListedBefore
    else { return Effect(told.node, .notEvaluable, .noPush) }
    var effect =
      gone.wasShown
      ? Effect(told.node, .notApplied, .left) : Effect(told.node, .unchanged, .already)
    effect.evidence = gone.evidence
    // Whether it comes back shown.
    setBack(&effect, told.after, gone.changedAt, told.end, told.operation)
    return effect
  }

  /// 1.x: the silence of a log that goes on says that nothing changed.
  private func stayedByDatum(_ told: Told) -> Effect {
    guard nodes[Int(told.node.rawValue)].end(of: .namingServer) >= told.due else {
      return Effect(told.node, .notEvaluable, .noLog)
    }
    if wasHidden(told) {
      return Effect(told.node, .unchanged, .already)
    }
    return undecided(told) ?? stillShown(told, told.replay.lists(of: told.operation).last)
  }

  /// 2.x and 3.x: only a list that had to show the change says that it did not.
  private func stayedByLists(_ told: Told) -> Effect {
    let lists = told.replay.lists(of: told.operation)
    guard let last = lists.last else { return Effect(told.node, .notEvaluable, .noPush) }
    if wasHidden(told) {
      // That is old news only where a list was seen before.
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

  /// Why nothing had to change: the request failed, or the next one came at once; nil when it had to.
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
