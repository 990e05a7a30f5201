package import Primitives

extension ClusterState {
  /// The effect of `operation` on each node, in node order.
  ///
  /// Pass the current `history` of its service if it is already available.
  package func effects(of operation: Operation, _ history: ServiceHistory? = nil)
    -> [OperationEffect]
  {
    guard !operation.service.isNone, let span = operation.span,
      operation.kind != .write || operation.isUnnamedOffline
    else {
      // If the instance is unknown, the service's lists are the only evidence.
      return operation.listed.isEmpty
        ? servers.map { OperationEffect($0, .notEvaluable, .hiddenBody) } : operation.listed
    }
    if let miss = operation.miss {
      let reason: OperationEffect.Reason =
        switch miss {
        case .kind: .otherKind
        case .cluster: .otherCluster
        case .twin: .twin
        }
      return servers.map { OperationEffect($0, .unchanged, reason) }
    }
    let service = history ?? ServiceHistory(operation.service, self)
    return EffectQuery(
      operation: operation, span: span, service: service, history: service.history(of: operation),
      replacedAt: replacement(of: operation.id)
    ).effects()
  }

  /// The time until which an operation's effects are tracked: the next operation on the same instance, or the time
  /// limit.
  package func windowEnd(_ operation: Operation) -> Instant {
    let limit = (operation.span?.to ?? now) + OperationStore.window
    return min(operation.closedAt ?? limit, limit)
  }
}

/// Reads from an instance's history whether and when each node showed an operation.
struct EffectQuery {
  /// How long after the tracked period a removal may still arrive, in ms.
  private static let removalMarginMs = Tolerance(isV1: true).late

  let operation: Operation
  let span: Operation.ProcessingPeriod
  let service: ServiceHistory
  let history: InstanceHistory
  /// When a later change replaced the operation's own on the executing node.
  let replacedAt: Instant?

  var cluster: ClusterState { service.cluster }
  private var names: SymbolTable { service.names }
  private var end: Instant { cluster.windowEnd(operation) }

  func effects() -> [OperationEffect] {
    var effects = cluster.servers.enumerated().map { index, node in
      let effect =
        operation.kind == .write ? unnamedEffect(on: index, node) : effect(on: index, node)
      // A list that changed in time refutes a replay that missed the change.
      guard effect.state == .notEvaluable || effect.state == .notApplied,
        let listed = operation.listed.first(where: { $0.node == node }), listed.state == .applied
      else { return effect }
      return listed
    }
    addLags(to: &effects)
    endLagsAtReplacement(&effects)
    doubtLags(&effects)
    return effects
  }

  private func unnamedEffect(on index: Int, _ node: NodeID) -> OperationEffect {
    guard let step = history.ownTracks[index].steps.first(where: { $0.state == .offline }),
      let push = step.push, cluster.clocks.isOrdered(node, span.node),
      step.from <= span.to + Tolerance.usualSync
        || push == .change && !service.lackedSubscriber(on: index, at: step.from)
    else { return unseen(on: index, node) }
    var effect = OperationEffect(node, .applied)
    cluster.clocks.setTime(
      &effect, from: step.from, to: step.from + Tolerance.listBefore + Tolerance.listAfter,
      after: span)
    (effect.basis, effect.evidence) = (.pushGap, step.evidence)
    return effect
  }

  private func effect(on index: Int, _ node: NodeID) -> OperationEffect {
    guard let replay = service.replay(on: index) else {
      return OperationEffect(
        node, .notEvaluable, cluster.nodes[index + 1].hasPushes ? .noPush : .noLog)
    }
    guard !cluster.isDisconnected(node, at: span.from), isCovered(on: index, replay) else {
      return OperationEffect(node, .notEvaluable, .noLog)
    }
    // An HTTP DELETE never reaches what a gRPC client publishes (docs/contributing/nacos.md, Offline).
    let onlyHTTP = operation.kind.isRemoval && operation.via != .grpc
    let own = history.transitions[index].filter {
      !(onlyHTTP && (names.isConnection($0.client) || names.isStandIn($0.client)))
        && !mayBeNewcomer($0, replay)
    }
    let start = span.from - cluster.clocks.uncertainty(node).before
    // The end of a provider's earlier connection does not end its instance.
    let isHeld = operation.via == .grpc && history.ownTracks[index].step(at: start).isRegistered
    let before = own.last {
      $0.changedAt < start && $0.operation != operation.id
        && !(isHeld && $0.kind == .gone && $0.client != operation.client)
    }
    let after = own.filter { $0.changedAt >= start || $0.operation == operation.id }
    let wasShown = before.map { $0.kind == .appeared || $0.kind == .shownAgain }
    var effect =
      switch operation.kind {
      case .offline: offline(after, wasShown, on: index, node)
      case .online: online(after, on: index, node)
      case .deregister, .delete: removal(after, wasShown, on: index, node)
      default: OperationEffect(node, .notEvaluable, .hiddenBody)
      }
    if effect.state == .unchanged { return confirmed(effect, after: before, on: index, replay) }
    guard let transition = effect.transition else { return effect }
    // A new subscriber's list shows that the node had applied the change, but not when.
    let isUndated = transition.isFirstSight && transition.kind != .gone
    if transition.kind != .gone, transition.from > span.to + Tolerance.usualSync,
      isUndated
        || transition.basis == .pushGap && service.lackedSubscriber(on: index, at: transition.from)
    {
      var effect = unseen(on: index, node)
      if operation.kind.hides { setReappearance(&effect, after, transition.changedAt) }
      return effect
    }
    cluster.clocks.setTime(
      &effect, from: isUndated ? span.from : transition.from, to: transition.to, after: span)
    if effect.delayLow ?? 0 > Tolerance(isV1: replay.isV1).lag {
      if !cluster.clocks.isOrdered(node, span.node) {
        return OperationEffect(node, .notEvaluable, .clockUnknown)
      }
      if fitsAnother(transition) { return OperationEffect(node, .notEvaluable, .overtaken) }
    }
    (effect.basis, effect.evidence) = (transition.basis, transition.evidence)
    if operation.kind.hides { setReappearance(&effect, after, transition.changedAt) }
    return effect
  }

  /// False if the node's naming-server.log begins too late to show when the operation was applied.
  private func isCovered(on index: Int, _ replay: ServiceReplay) -> Bool {
    let answer = cluster.coverage.shows(
      .namingServer, on: replay.node, at: span.from, proof: .start)
    guard answer == .missing || answer == .beginsLater else { return answer.isComplete }
    if answer == .missing, !replay.namesNoPublisher { return true }
    // The log of a node that has run for long is empty until something happens.
    return cluster.nodes[index + 1].firstSeen ?? .distantFuture <= span.from
      && cluster.nodes[index + 1].processStart == .distantPast
  }

  /// Returns an unchanged effect only if the lines that showed the earlier state would also have shown a change.
  private func confirmed(
    _ effect: OperationEffect, after before: VisibilityTransition?, on index: Int,
    _ replay: ServiceReplay
  ) -> OperationEffect {
    let isByPush = !replay.isV1 && before?.basis == .pushGap
    guard
      cluster.coverage.shows(.namingServer, on: effect.node, at: span.from, proof: .end).isComplete,
      !isByPush
        || cluster.coverage.shows(.namingPush, on: effect.node, at: span.from, proof: .end)
          .isComplete,
      effect.reason != .absent
        || cluster.nodes[index + 1].isLoggedSinceStart(at: span.from)
          && !replay.holdsUnloggedClients
    else { return OperationEffect(effect.node, .notEvaluable, .noLog) }
    // Only an earlier list proves that the instance was already hidden; a later one may show this operation's effect.
    let isUnproved =
      effect.reason == .already && !replay.isV1 && !operation.kind.isRemoval
      && before?.kind != .gone && service.lastList(on: index, in: .distantPast...span.from) == nil
    return isUnproved ? OperationEffect(effect.node, .notEvaluable, .noPush) : effect
  }

  /// True if the node held the instance when the operation began, even if its offline state is in doubt.
  private func wasRegistered(on index: Int) -> Bool {
    history.tracks[index].step(at: span.from).isRegistered
      || history.ownTracks[index].step(at: span.from).isRegistered
  }

  private func applied(_ node: NodeID, _ transition: VisibilityTransition) -> OperationEffect {
    var effect = OperationEffect(node, .applied)
    effect.transition = transition
    return effect
  }

  private func offline(
    _ after: [VisibilityTransition], _ wasShown: Bool?, on index: Int, _ node: NodeID
  ) -> OperationEffect {
    let hidden = after.first { $0.kind == .hidden && $0.changedAt <= end + Tolerance.sameRequest }
    let gone = after.first { $0.kind == .gone }
    if let gone, gone.byRestart, hidden?.changedAt ?? .distantFuture > gone.changedAt {
      return OperationEffect(node, .notEvaluable, .noLog)
    }
    // A failed request may still be applied once the cluster recovers; instances can come and go until then.
    if let hidden,
      hidden.changedAt <= gone?.changedAt ?? hidden.changedAt
        || operation.status >= 500 && hidden.operation == operation.id
    {
      return applied(node, hidden)
    }
    let before = history.tracks[index].step(at: span.from)
    if wasShown == false || before.state == .offline && before.certainty == .logged {
      return OperationEffect(node, .unchanged, .already)
    }
    // It registered later without a logged departure, so the earlier state is unknown.
    if after.first?.kind.isArrival == true { return OperationEffect(node, .notEvaluable, .noPush) }
    guard wasRegistered(on: index) else {
      let isSeen = wasShown != nil || service.firstList(on: index, from: span.from) != nil
      return isSeen && gone == nil
        ? OperationEffect(node, .unchanged, .absent) : OperationEffect(node, .notEvaluable, .noPush)
    }
    var effect = unseen(on: index, node)
    if let gone, effect.state == .notApplied {
      (effect.reason, effect.evidence) = (.left, gone.evidence)
      setReappearance(&effect, after, gone.changedAt)
    }
    return effect
  }

  private func online(_ after: [VisibilityTransition], on index: Int, _ node: NodeID)
    -> OperationEffect
  {
    if let shown = after.first(where: {
      $0.kind == .shownAgain && $0.changedAt <= end + Tolerance.sameRequest
    }) {
      return applied(node, shown)
    }
    let before = history.tracks[index].step(at: span.from)
    guard wasRegistered(on: index) else { return OperationEffect(node, .unchanged, .absent) }
    guard
      service.firstList(on: index, from: span.from) != nil
        || service.replay(on: index)?.isV1 == true
    else { return OperationEffect(node, .notEvaluable, .noPush) }
    return before.state == .online
      ? OperationEffect(node, .unchanged, .already) : unseen(on: index, node)
  }

  private func removal(
    _ after: [VisibilityTransition], _ wasShown: Bool?, on index: Int, _ node: NodeID
  ) -> OperationEffect {
    let track = history.tracks[index]
    let due = span.to + Tolerance(isV1: service.replay(on: index)?.isV1 == true).lag
    if case let step = track.step(at: due), step.reason == .heldTwice, step.state == .online {
      return OperationEffect(node, .notApplied, .stillShown)
    }
    // A removal that comes after the next registration is that of a later request.
    let latest = replacedAt.map { max($0, span.to) + Tolerance.sameMoment } ?? .distantFuture
    let gone = after.first { $0.kind == .gone && $0.changedAt <= latest }
    // The provider had reconnected shortly before, and the node may still hold its earlier connection.
    if track.step(at: due).reason == .heldTwice {
      return OperationEffect(node, .notEvaluable, .secondCopy)
    }
    if gone?.byRestart == true || after.first?.kind.isArrival == true && wasShown != false {
      // The instance left with the process, or returned without a logged departure, so the time is unknown.
      return OperationEffect(node, .notEvaluable, .noLog)
    }
    if let gone, gone.changedAt <= end + Self.removalMarginMs, isOwn(gone) {
      // A failed request removed nothing; a later expiry did.
      if operation.status >= 400
        ? hasExpired(from: span.from, to: gone.changedAt)
        : gone.changedAt > span.to + Tolerance().split
          && hasExpired(from: gone.changedAt - NacosTiming.beatCheck, to: gone.changedAt)
      {
        return OperationEffect(node, .notApplied, .expired)
      }
      return gone.wasShown && wasShown != false
        ? applied(node, gone) : OperationEffect(node, .unchanged, .already)
    }
    let before = track.step(at: span.from)
    if wasShown == false || before.state == .offline {
      return OperationEffect(node, .unchanged, .already)
    }
    guard wasRegistered(on: index) else { return OperationEffect(node, .unchanged, .absent) }
    guard operation.status < 400 else { return OperationEffect(node, .notEvaluable, .failed) }
    // A missing line counts only if the log continues, and has lost nothing since the request.
    let isShown =
      cluster.coverage.shows(.namingServer, on: node, at: due, proof: .both).isComplete
      && cluster.coverage.shows(.namingServer, on: node, from: span.from, to: due, proof: .none)
        .isComplete
    return isShown
      ? OperationEffect(node, .notApplied, .silent) : OperationEffect(node, .notEvaluable, .noLog)
  }

  /// The effect of an offline or online on a node none of whose lines dates it.
  private func unseen(on index: Int, _ node: NodeID) -> OperationEffect {
    let isV1 = service.replay(on: index)?.isV1 == true
    let due = span.to + Tolerance.usualSync
    guard operation.status < 400 else { return OperationEffect(node, .notEvaluable, .failed) }
    guard end >= due else {
      let isListed = isV1 || service.lastList(on: index, in: span.from...max(span.from, end)) != nil
      return OperationEffect(node, .notEvaluable, isListed ? .overtaken : .noPush)
    }
    let track = history.tracks[index]
    let position = track.index(at: due - 1)
    let step = track.steps[position]
    let list = service.lastList(on: index, in: due...max(due, min(end, track.end(of: position))))
    let isWatched =
      list != nil || position + 1 < track.steps.count && track.steps[position + 1].push == .change
    let isOld = step.state == (operation.kind == .online ? .offline : .online)
    guard isOld, step.isBehind, step.reason != .changeNotLogged, isV1 || isWatched else {
      return OperationEffect(node, .notEvaluable, isV1 ? .noLog : .noPush)
    }
    if !isV1, mayListUnloggedInstances(node, at: due) {
      return OperationEffect(node, .notEvaluable, .noLog)
    }
    // The node applied the change later, which a new subscriber's list or its raft log shows.
    if !isV1, operation.kind != .online, let next = track.listingEnd(after: due),
      next.state == .offline, next.from <= end + Tolerance.sameRequest
    {
      return OperationEffect(node, .notEvaluable, .noPush)
    }
    let line = service.lastList(on: index, in: span.from...max(span.from, end))?.line
    var effect = OperationEffect(node, .notApplied, line == nil ? .silent : .stillShown)
    effect.evidence = line.map { [$0] } ?? []
    return effect
  }

  /// True if the registrations in a missing file can explain the size of a list, and no outage does.
  func mayListUnloggedInstances(_ node: NodeID, at due: Instant) -> Bool {
    let start = cluster.state(of: node).processStart
    guard cluster.coverage.lacksFile(of: .namingServer, on: node, from: start, to: due) else {
      return false
    }
    let channel = cluster.channel(of: operation)
    return cluster.history(of: node).outage(on: channel, at: due, asOf: service.moment) == nil
  }

  /// True if a list that grew may hold a newly registered instance rather than one that was offline.
  ///
  /// Before 2.1.1 a push has only one size, and the line of a registration can fall on either side of the list that first has it.
  private func mayBeNewcomer(_ transition: VisibilityTransition, _ replay: ServiceReplay) -> Bool {
    guard transition.kind == .shownAgain, transition.basis == .pushGap, transition.operation < 0,
      replay.state.published < 0,
      !cluster.recent.metadataExpiries.contains(where: { $0.instance == operation.instance })
    else { return false }
    return replay.transitions.contains {
      $0.kind.isArrival && $0.client != transition.client
        && abs($0.changedAt - transition.changedAt) <= Tolerance.sameMoment
    }
  }

  /// True if another operation on the service was due when the list attributed to this one arrived.
  ///
  /// Sizes alone cannot distinguish the two.
  private func fitsAnother(_ transition: VisibilityTransition) -> Bool {
    guard transition.basis == .pushGap, transition.operation == operation.id else { return false }
    let list = transition.from...transition.to
    return cluster.operations.hidden.mayExplain(
      listsIn: list, of: operation.service, except: operation.id)
      || cluster.operations.switches(of: operation.service).contains {
        $0.id != operation.id && $0.hides == (operation.kind == .offline)
          && $0.from <= list.upperBound && list.lowerBound <= $0.to + Tolerance.usualSync
      }
  }

  /// Records in `effect` whether the instance was listed again after `moment`, and when that ended.
  ///
  /// After an offline only a pushed list or a datum counts, because a registered client may still be hidden.
  private func setReappearance(
    _ effect: inout OperationEffect, _ after: [VisibilityTransition], _ moment: Instant
  ) {
    for next in after where next.changedAt > moment && next.changedAt < end {
      switch next.kind {
      case .appeared, .shownAgain:
        guard operation.kind != .offline || next.basis != .clientLine else { continue }
        // The logs that lack the offline request also lack the online request.
        if !operation.isLogged, next.kind == .shownAgain { return }
        (effect.back, effect.backEnded) = (effect.back ?? next, nil)
      case .hidden, .gone, .bornHidden:
        // The instance may leave and return repeatedly; the last transition counts.
        if let back = effect.back, next.changedAt > back.changedAt {
          effect.backEnded = effect.backEnded ?? next
        }
      }
    }
  }

  /// True if a removal belongs to this operation rather than to the next one on the same instance.
  ///
  /// Two removals in a row have only one effect.
  private func isOwn(_ gone: VisibilityTransition) -> Bool {
    guard let closed = operation.closedAt, gone.changedAt >= closed,
      operation.closedBy?.hides == true
    else { return true }
    return gone.changedAt < span.to + Tolerance(isV1: true).lag
  }

  /// True if the instance expired for missing heartbeats between `from` and `to`, allowing for clock uncertainty.
  private func hasExpired(from: Instant, to: Instant) -> Bool {
    !operation.instance.isNone
      && cluster.recent.expiries.contains {
        $0.instance == operation.instance && $0.at >= from && $0.at <= to + Tolerance.sameMoment
      }
  }
}
