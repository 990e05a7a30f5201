extension ClusterState {
  /// The effect of `operation` on each node, in node order.
  ///
  /// Pass the current `replays` of its service if they are already available.
  package func effects(of operation: Operation, _ replays: [ServiceReplay]? = nil)
    -> [OperationEffect]
  {
    let replays = replays ?? self.replays(operation.service)
    var effects = loggedEffects(of: operation, replays)
    addLags(to: &effects, of: operation, replays)
    return effects
  }

  /// The effects that each node's own naming logs show.
  private func loggedEffects(of operation: Operation, _ replays: [ServiceReplay])
    -> [OperationEffect]
  {
    guard !operation.service.isNone, operation.kind != .write else {
      // If the instance is unknown, the service's lists are the only evidence.
      return operation.listed.isEmpty
        ? servers.map { OperationEffect($0, .notEvaluable, .hiddenBody) } : operation.listed
    }
    if operation.missesKind { return servers.map { OperationEffect($0, .unchanged, .otherKind) } }
    return servers.map { node in
      guard let replay = replays.first(where: { $0.node == node }) else {
        return OperationEffect(
          node, .notEvaluable, nodes[Int(node.rawValue)].hasPushes ? .noPush : .noLog)
      }
      let effect = effect(of: operation, on: node, replay)
      guard effect.state == .notEvaluable,
        let listed = operation.listed.first(where: { $0.node == node }), listed.state == .applied
      else { return effect }
      return listed
    }
  }

  /// The time until which an operation's effects are tracked: the next operation on the same instance, or the time
  /// limit.
  package func windowEnd(_ operation: Operation) -> Instant {
    let limit = (operation.span?.to ?? now) + OperationStore.window
    return min(operation.closedAt ?? limit, limit)
  }

  private func effect(of operation: Operation, on node: NodeID, _ replay: ServiceReplay)
    -> OperationEffect
  {
    guard let span = operation.span else { return OperationEffect(node, .notEvaluable, .noLog) }
    if isDisconnected(node, at: span.from) { return OperationEffect(node, .notEvaluable, .noLog) }
    // An HTTP DELETE never reaches what a gRPC client publishes (docs/nacos.md, Offline).
    let onlyHTTP = operation.kind.isRemoval && operation.via != .grpc
    // A log that begins after the operation cannot show when it was applied.
    guard
      nodes[Int(node.rawValue)].begin(of: .namingServer) <= span.from
        || nodes[Int(node.rawValue)].begin(of: .namingServer) == .distantFuture
          && !replay.namesNoPublisher
    else { return OperationEffect(node, .notEvaluable, .noLog) }
    let mine = replay.transitions.filter {
      ($0.operation == operation.id || operation.isAbout($0, names))
        && !(onlyHTTP && names.isConnection($0.client)) && !mayBeNewcomer($0, operation, replay)
    }
    let start = span.from - uncertainty(node).before
    let before = mine.last { $0.changedAt < start && $0.operation != operation.id }
    let after = mine.filter { $0.changedAt >= start || $0.operation == operation.id }
    let end = windowEnd(operation)
    let shownBefore = before.map { $0.kind == .appeared || $0.kind == .shownAgain }
    let observed = OperationEvidenceOnNode(
      operation: operation, replay: replay, after: after, shownBefore: shownBefore, end: end)
    var effect =
      switch operation.kind {
      case .offline: offline(observed)
      case .online: online(observed)
      case .deregister, .delete: removal(observed)
      default: OperationEffect(node, .notEvaluable, .hiddenBody)
      }
    if effect.reason == .absent,
      !nodes[Int(node.rawValue)].isLoggedSinceStart(at: span.from) || replay.holdsUnloggedClients
    {
      return OperationEffect(node, .notEvaluable, .noLog)
    }
    if effect.state == .unchanged {
      guard logsContinue(node, replay, after: span.from, before) else {
        return OperationEffect(node, .notEvaluable, .noLog)
      }
      // Only an earlier list proves that the instance was already hidden; a later one may show this operation's effect.
      if effect.reason == .already, !replay.isV1, !operation.kind.isRemoval,
        !replay.lists(of: operation).isListedBefore, before?.kind != .gone
      {
        return OperationEffect(node, .notEvaluable, .noPush)
      }
    }
    guard let transition = effect.transition else { return effect }
    setTime(&effect, from: transition.from, to: transition.to, after: span)
    if (effect.delayLow ?? 0) > ClusterState.settling(replay.isV1) {
      if !isOrdered(node, span.node) { return OperationEffect(node, .notEvaluable, .clockUnknown) }
      if fitsAnother(transition, operation) {
        return OperationEffect(node, .notEvaluable, .overtaken)
      }
    }
    effect.basis = transition.basis
    effect.evidence = transition.evidence
    if operation.kind.hides {
      setReappearance(&effect, after, transition.changedAt, end, operation)
    }
    return effect
  }

  /// True if a list that grew may hold a newly registered instance rather than one that was offline.
  ///
  /// Before 2.1.1 a push has only one size, and the line of a registration can fall on either side of the list that first has it.
  private func mayBeNewcomer(
    _ transition: VisibilityTransition, _ operation: Operation, _ replay: ServiceReplay
  )
    -> Bool
  {
    guard transition.kind == .shownAgain, transition.basis == .pushGap, transition.operation < 0,
      replay.state.published < 0,
      !recent.metadataExpiries.contains(where: { $0.instance == operation.instance })
    else { return false }
    return replay.transitions.contains {
      $0.kind.isArrival && $0.client != transition.client
        && abs($0.changedAt - transition.changedAt) <= 1_000
    }
  }

  /// True if another operation on the service was due when the list attributed to `operation` arrived.
  ///
  /// Sizes alone cannot distinguish the two.
  private func fitsAnother(_ transition: VisibilityTransition, _ operation: Operation) -> Bool {
    guard transition.basis == .pushGap, transition.operation == operation.id else { return false }
    let list = transition.from...transition.to
    return operations.hidden.mayExplain(
      listsIn: list, of: operation.service, except: operation.id)
      || operations.switches(of: operation.service).contains {
        $0.id != operation.id && $0.hides == (operation.kind == .offline)
          && $0.from <= list.upperBound && list.lowerBound <= $0.to + OperationPushes.due
      }
  }

  /// True if the logs that showed the earlier state reach `moment`, so that a change would have been seen.
  private func logsContinue(
    _ node: NodeID, _ replay: ServiceReplay, after moment: Instant, _ before: VisibilityTransition?
  ) -> Bool {
    let state = nodes[Int(node.rawValue)]
    guard state.end(of: .namingServer) >= moment else { return false }
    // A state inferred from a push can only be changed by another push.
    guard !replay.isV1, let before, before.basis == .pushGap else { return true }
    return state.end(of: .namingPush) >= moment
  }

  /// True if timestamps of the two nodes can be compared, because the range of each one's clock skew is known.
  func isOrdered(_ one: NodeID, _ other: NodeID) -> Bool {
    one == other || clock(one) != nil && clock(other) != nil
  }

  /// Sets an effect's time range from its node's timestamps, and its delay after the operation.
  func setTime(
    _ effect: inout OperationEffect, from: Instant, to: Instant,
    after span: Operation.ProcessingPeriod
  ) {
    let slack = uncertainty(effect.node)
    let from = max(from - slack.before, span.from)
    let to = max(to + slack.after, from)
    (effect.from, effect.to) = (from, to)
    (effect.delayLow, effect.delayHigh) = (from - span.to, to - span.from)
  }

  /// Records in `effect` whether the instance was listed again, and when that ended.
  ///
  /// After an offline only a pushed list or a datum counts, because a registered client may still be hidden.
  func setReappearance(
    _ effect: inout OperationEffect, _ after: [VisibilityTransition], _ moment: Instant,
    _ end: Instant,
    _ operation: Operation
  ) {
    let back = after.first {
      $0.changedAt > moment && $0.changedAt < end
        && ($0.kind == .appeared || $0.kind == .shownAgain)
        && (operation.kind != .offline || $0.basis != .clientLine)
    }
    effect.back = back
    guard let back else { return }
    // The instance may leave and return repeatedly; the last transition counts.
    effect.backEnded = nil
    for next in after where next.changedAt > back.changedAt && next.changedAt < end {
      switch next.kind {
      case .hidden, .gone, .bornHidden: effect.backEnded = effect.backEnded ?? next
      case .appeared, .shownAgain:
        if operation.kind != .offline || next.basis != .clientLine { effect.backEnded = nil }
      }
    }
  }

  func applied(_ node: NodeID, _ transition: VisibilityTransition) -> OperationEffect {
    var effect = OperationEffect(node, .applied)
    effect.transition = transition
    return effect
  }

  func holds(_ replay: ServiceReplay, _ operation: Operation) -> ServiceView.Visibility? {
    if !operation.instance.isNone, let shown = replay.state.instances[operation.instance] {
      return shown
    }
    return replay.state.clients.filter { operation.isAbout($0.key, names) }
      .min { names.text($0.key) < names.text($1.key) }?.value
  }

  private func online(_ observed: OperationEvidenceOnNode) -> OperationEffect {
    let (operation, replay, node, end) = (
      observed.operation, observed.replay, observed.node, observed.end
    )
    let shown = observed.after.first { $0.kind == .shownAgain && $0.changedAt <= end + 2_000 }
    if let shown { return applied(node, shown) }
    guard replay.held(operation, at: operation.span?.from ?? end, names) else {
      return OperationEffect(node, .unchanged, .absent)
    }
    let held = holds(replay, operation)
    // Only a list says whether it was hidden.
    guard replay.lists(of: operation).first != nil || replay.isV1 else {
      return OperationEffect(node, .notEvaluable, .noPush)
    }
    if observed.shownBefore == true || held == .shown {
      return OperationEffect(node, .unchanged, .already)
    }
    guard operation.status < 400, held == .hidden else {
      return OperationEffect(node, .notEvaluable, operation.status < 400 ? .noPush : .failed)
    }
    // A list rebuilt immediately may lack the change. On 1.x every change is logged, provided that the log continues.
    let due = replay.lists(of: operation).due
    guard due != nil || replay.isV1 else { return OperationEffect(node, .notEvaluable, .noPush) }
    guard !replay.isV1 || nodes[Int(node.rawValue)].end(of: .namingServer) >= observed.due else {
      return OperationEffect(node, .notEvaluable, .noLog)
    }
    var effect = OperationEffect(node, .notApplied, due == nil ? .silent : .stillShown)
    effect.evidence = due.map { [$0.event] } ?? []
    return effect
  }

  private func removal(_ observed: OperationEvidenceOnNode) -> OperationEffect {
    let (operation, node, end) = (observed.operation, observed.node, observed.end)
    let shownBefore = observed.shownBefore
    let gone = observed.after.first { $0.kind == .gone }
    if gone?.byRestart == true
      || observed.after.first?.kind.isArrival == true && shownBefore != false
    {
      // The instance left with the process, or returned without a logged departure, so the time is unknown.
      return OperationEffect(node, .notEvaluable, .noLog)
    }
    if let gone, gone.changedAt <= end + 5_000, isOwn(gone, operation) {
      // A failed request removed nothing; a later expiry did.
      if let span = operation.span,
        operation.status >= 400
          ? expired(operation, from: span.from, to: gone.changedAt)
          : gone.changedAt > span.to + 10_000
            && expired(operation, from: gone.changedAt - 5_000, to: gone.changedAt)
      {
        return OperationEffect(node, .notApplied, .expired)
      }
      if !gone.wasShown || shownBefore == false {
        return OperationEffect(node, .unchanged, .already)
      }
      return applied(node, gone)
    }
    if shownBefore == false { return OperationEffect(node, .unchanged, .already) }
    guard observed.replay.held(operation, at: operation.span?.from ?? end, names) else {
      return OperationEffect(node, .unchanged, .absent)
    }
    guard operation.status < 400 else { return OperationEffect(node, .notEvaluable, .failed) }
    // A missing line counts only if the log continues.
    guard nodes[Int(node.rawValue)].end(of: .namingServer) >= observed.due else {
      return OperationEffect(node, .notEvaluable, .noLog)
    }
    return OperationEffect(node, .notApplied, .silent)
  }

  /// How long after an operation a node may lack the change before it counts as lagging, in ms.
  ///
  /// Covers the protocol's delay (docs/nacos.md, Delays) and the rebuilding of the list.
  static func settling(_ isV1: Bool) -> Int64 { isV1 ? 6_000 : 4_000 }

  /// True if a removal belongs to `operation` rather than to the next one on the same instance.
  ///
  /// Two removals in a row have only one effect.
  private func isOwn(_ gone: VisibilityTransition, _ operation: Operation) -> Bool {
    guard let closed = operation.closedAt, let span = operation.span, gone.changedAt >= closed,
      operation.closedBy?.hides == true
    else { return true }
    return gone.changedAt < span.to + 6_000
  }

  /// True if the instance expired for missing heartbeats between `from` and `to`, allowing for clock uncertainty.
  private func expired(_ operation: Operation, from: Instant, to: Instant) -> Bool {
    guard !operation.instance.isNone else { return false }
    return recent.expiries.contains {
      $0.instance == operation.instance && $0.at >= from && $0.at <= to + 1_000
    }
  }
}

/// Whether and when an operation became visible on one node.
package struct OperationEffect: Sendable {
  package enum State: String, Sendable {
    case applied
    case notApplied = "not-applied"
    case unchanged
    case notEvaluable = "not-evaluable"
  }

  /// The reason for a state other than `applied`.
  package enum Reason: String, Sendable {
    /// The node pushed no list, so the contents of its list are unknown.
    case noPush = "no-push"
    /// The relevant log of the node was not read.
    case noLog = "no-log"
    /// The instance already had the requested state.
    case already
    /// The instance was not there.
    case absent
    /// The instance vanished because it expired, not because of the operation.
    case expired
    /// The instance left before the change could be seen.
    case left
    /// Lists rebuilt after the operation still show the old state.
    case stillShown = "still-shown"
    /// No line of the node shows the change, although the node kept writing that log.
    case silent
    /// The next operation on the instance came before this one's effect was seen.
    case overtaken
    /// The request failed.
    case failed
    /// The change appears late, but the clock skew between this node and the executing node is unknown.
    case clockUnknown = "clock-unknown"
    /// The instance is persistent, and the request was about an ephemeral one, or the other way round.
    case otherKind = "other-kind"
    /// The request's parameters are in a body that was not logged.
    case hiddenBody = "hidden-body"
  }

  package var node: NodeID
  package var state: State
  /// Earliest and latest time of the first list that shows the change, including clock uncertainty.
  package var from: Instant?
  package var to: Instant?
  /// Lower and upper bound of the delay from execution to visibility, in ms.
  package var delayLow: Int64?
  package var delayHigh: Int64?
  package var basis: VisibilityTransition.EvidenceKind?
  package var reason: Reason?
  package var evidence: [Citation] = []
  /// The transition by which the instance was listed again while the operation's effects were tracked.
  @Boxed package var back: VisibilityTransition?
  /// The transition that hid or removed the reappeared instance; nil if it stayed listed.
  @Boxed package var backEnded: VisibilityTransition?
  /// Set if the node kept listing the instance for longer than usual.
  package var lag: NodeLag?
  /// The transition that the operation caused.
  @Boxed package var transition: VisibilityTransition?

  /// True if the node still listed the instance when the operation was judged, or may have.
  package var isLagging: Bool { lag != nil && lag?.until == nil }

  /// True if the node still has the old state: its lists show it, or its log continues without the change.
  package var isBehind: Bool {
    state == .notApplied && (reason == .stillShown || reason == .silent)
  }

  init(_ node: NodeID, _ state: State, _ reason: Reason? = nil) {
    self.node = node
    self.state = state
    self.reason = reason
  }
}

/// Stores a large optional value on the heap, so that nil takes only one word.
///
/// A day of deployments keeps tens of thousands of effects.
@propertyWrapper
package struct Boxed<Value: Sendable>: Sendable {
  private var box: [Value] = []

  package init() {}

  package var wrappedValue: Value? {
    get { box.first }
    set { box = newValue.map { [$0] } ?? [] }
  }
}
