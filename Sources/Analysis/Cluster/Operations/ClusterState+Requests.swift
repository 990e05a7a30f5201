extension ClusterState {
  /// Records a DELETE, PUT or PATCH of an instance as an operation.
  func request(_ event: Event) {
    // 1.x removes an expired instance by a DELETE to itself (`ClientBeatCheckTask`), which is not a user's operation.
    if event.flags.contains(.loopback), event.flags.contains(.forwarded) { return }
    let isCopy = event.flags.contains(.forwarded)
    let agent = names.text(event.other)
    let kind = operationKind(event, agent: agent)
    guard kind != .update || event.weight != nil else { return }
    let slack = uncertainty(event.node)
    let span = Operation.ProcessingPeriod(
      node: event.node, from: event.at - Int64(event.took) - slack.before,
      to: event.at + 1_000 + slack.after, evidence: Citation(event), status: event.status,
      forwarder: isCopy ? forwarder(of: event) : nil)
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
    operations.add(operation, isCopy: isCopy, afterPause: silence)
  }

  /// The node that sent a forwarded copy, by `Request-Source` or else by the remote address.
  private func forwarder(of copy: Event) -> NodeID? {
    let sender = node(of: copy.peer.isNone ? copy.name : copy.peer)
    // An address that resolves to the receiver belongs to a host with several nodes.
    return sender == copy.node ? nil : sender
  }

  private func operationKind(_ event: Event, agent: String) -> Operation.Kind {
    if event.kind == .deregister {
      // The provider deregisters itself: through the client API, a client library, or from the instance's own address.
      if event.usesClientAPI { return .deregister }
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
        last.isImplicitOnline && last.opener.node != event.node
        && abs(last.opener.at - event.at) <= OperationStore.joinWindowMs
      return last.kind == .offline || isTwin
    }
    let target = Operation.Target(instance: instance, client: .none, isFromConnection: false)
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

  private func via(_ event: Event, agent: String) -> Operation.RequestChannel {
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
    let span = Operation.ProcessingPeriod(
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
package struct RecentRegistrations: Sendable {
  package struct HTTPRegistration: Sendable {
    package var instance: InstanceID
    /// The time at which processing began, on the reference clock.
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

  private var rows: [HTTPRegistration] = []
  private var byInstance: [InstanceID: [Int]] = [:]
  private var dropped = 0

  /// Number of registrations currently stored.
  var count: Int { rows.count }

  mutating func append(_ event: Event) {
    guard !event.instance.isNone else { return }
    byInstance[event.instance, default: []].append(dropped + rows.count)
    rows.append(
      HTTPRegistration(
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
  package func of(_ instance: InstanceID, from: Instant, to: Instant) -> [HTTPRegistration] {
    (byInstance[instance] ?? []).map { rows[$0 - dropped] }
      .filter { $0.ended >= from && $0.ended <= to }
      .sorted { ($0.ended, $0.node) < ($1.ended, $1.node) }
  }
}

// Determines where an offline took effect: from a datum line on 1.x, from the sizes of the next list on later versions.
extension ClusterState {
  /// The evidence in one node's logs about the target of an operation.
  struct OperationEvidenceOnNode {
    let operation: Operation
    let replay: ServiceReplay
    /// The instance's transitions since the operation, in time order.
    let after: [VisibilityTransition]
    /// Whether the instance was listed before the operation; nil if unknown.
    let shownBefore: Bool?
    /// The time until which the operation's effects are tracked.
    let end: Instant

    var node: NodeID { replay.node }
    /// The time by which the change should be visible.
    var due: Instant { (operation.span?.to ?? end) + ClusterState.settling(replay.isV1) }
  }

  /// The effect of an offline on one node.
  func offline(_ observed: OperationEvidenceOnNode) -> OperationEffect {
    let hidden = observed.after.first { $0.kind == .hidden && $0.changedAt <= observed.end + 2_000 }
    let gone = observed.after.first { $0.kind == .gone }
    if let gone, gone.byRestart, hidden?.changedAt ?? .distantFuture > gone.changedAt {
      return OperationEffect(observed.node, .notEvaluable, .noLog)
    }
    if let hidden, hidden.changedAt <= gone?.changedAt ?? hidden.changedAt {
      return applied(observed.node, hidden)
    }
    // A failed request may still be applied once the cluster recovers; instances can come and go until then.
    if let hidden, observed.operation.status >= 500, hidden.operation == observed.operation.id {
      return applied(observed.node, hidden)
    }
    if observed.replay.ambiguousOfflines.contains(observed.operation.id) {
      return OperationEffect(observed.node, .notEvaluable, .noPush)
    }
    if observed.shownBefore == false { return OperationEffect(observed.node, .unchanged, .already) }
    if let first = observed.after.first, first.kind == .appeared || first.kind == .bornHidden {
      // Registered later without a logged departure, so the earlier state is unknown.
      return OperationEffect(observed.node, .notEvaluable, .noPush)
    }
    if let gone { return left(observed, gone) }
    let began = observed.operation.span?.from ?? observed.end
    guard observed.replay.held(observed.operation, at: began, names) else {
      return observed.replay.lists(of: observed.operation).first != nil
        || observed.shownBefore != nil
        ? OperationEffect(observed.node, .unchanged, .absent)
        : OperationEffect(observed.node, .notEvaluable, .noPush)
    }
    return observed.replay.isV1 ? stayedByDatum(observed) : stayedByLists(observed)
  }

  /// True if the instance is hidden, and not because of a later request.
  private func wasHidden(_ observed: OperationEvidenceOnNode) -> Bool {
    holds(observed.replay, observed.operation) == .hidden
      && !observed.after.contains { $0.kind == .hidden }
  }

  /// The effect of an offline whose instance left before the change was seen.
  private func left(_ observed: OperationEvidenceOnNode, _ gone: VisibilityTransition)
    -> OperationEffect
  {
    let lists = observed.replay.lists(of: observed.operation)
    // The old state counts as seen once a list should have shown the change; on 1.x the elapsed time is enough.
    let known =
      observed.replay.isV1
      ? observed.operation.span.map { $0.to + OperationPushes.due } : lists.due?.at
    // A new subscriber gets a list at once. So the recipient of the list without the instance subscribed earlier and
    // got no list in between.
    let isUnchanged =
      !observed.replay.isV1 && lists.first.map { $0.at > gone.changedAt } ?? false
      && gone.basis == .pushGap && gone.changedAt > observed.due
    // No list of this node shows the instance's visibility before it left.
    guard known ?? .distantFuture < gone.changedAt || isUnchanged,
      observed.replay.isV1 || lists.isListedBefore
    else { return OperationEffect(observed.node, .notEvaluable, .noPush) }
    var effect =
      gone.wasShown
      ? OperationEffect(observed.node, .notApplied, .left)
      : OperationEffect(observed.node, .unchanged, .already)
    effect.evidence = gone.evidence
    // Check whether the instance is listed again later.
    setReappearance(&effect, observed.after, gone.changedAt, observed.end, observed.operation)
    return effect
  }

  /// The effect of an offline for which a 1.x node logged no change.
  ///
  /// If the node kept writing its log, that proves that nothing changed.
  private func stayedByDatum(_ observed: OperationEvidenceOnNode) -> OperationEffect {
    guard nodes[Int(observed.node.rawValue)].end(of: .namingServer) >= observed.due else {
      return OperationEffect(observed.node, .notEvaluable, .noLog)
    }
    if wasHidden(observed) {
      return OperationEffect(observed.node, .unchanged, .already)
    }
    return undecided(observed)
      ?? stillShown(observed, observed.replay.lists(of: observed.operation).last)
  }

  /// The effect of an offline without a transition on 2.x and 3.x, where only a later list proves that nothing changed.
  private func stayedByLists(_ observed: OperationEvidenceOnNode) -> OperationEffect {
    let lists = observed.replay.lists(of: observed.operation)
    guard let last = lists.last else {
      return OperationEffect(observed.node, .notEvaluable, .noPush)
    }
    if wasHidden(observed) {
      // "Already hidden" needs an earlier list as evidence.
      return lists.isListedBefore
        ? OperationEffect(observed.node, .unchanged, .already)
        : OperationEffect(observed.node, .notEvaluable, .noPush)
    }
    if let undecided = undecided(observed) { return undecided }
    let began = observed.operation.span?.from ?? observed.end
    guard last.at >= observed.due,
      nodes[Int(observed.node.rawValue)].begin(of: .namingPush) <= began
    else { return OperationEffect(observed.node, .notEvaluable, .noPush) }
    return stillShown(observed, last)
  }

  /// A not-evaluable effect if the request failed or was superseded at once; otherwise nil.
  private func undecided(_ observed: OperationEvidenceOnNode) -> OperationEffect? {
    guard observed.operation.status < 400 else {
      return OperationEffect(observed.node, .notEvaluable, .failed)
    }
    if let closed = observed.operation.closedAt,
      closed < (observed.operation.span?.to ?? closed) + 3_000
    {
      return OperationEffect(observed.node, .notEvaluable, .overtaken)
    }
    return nil
  }

  private func stillShown(_ observed: OperationEvidenceOnNode, _ last: ServiceObservation?)
    -> OperationEffect
  {
    var effect = OperationEffect(observed.node, .notApplied, last == nil ? .silent : .stillShown)
    effect.evidence = last.map { [$0.event] } ?? []
    return effect
  }
}
