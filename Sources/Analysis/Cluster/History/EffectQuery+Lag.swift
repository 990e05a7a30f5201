import Primitives

// Which nodes took longer than usual to stop listing an instance.
extension EffectQuery {
  func addLags(to effects: inout [OperationEffect]) {
    guard operation.status < 400, operation.kind.hides || operation.isUnnamedOffline else { return }
    let isDoneSomewhere = effects.contains { $0.state == .applied || $0.reason == .already }
    guard isDoneSomewhere || operation.kind != .write else { return }
    for index in effects.indices {
      let due = span.to + Tolerance(isV1: service.replay(on: index)?.isV1 == true).lag
      let downtime = cluster.history(of: effects[index].node).downtime(
        from: due, asOf: service.moment)
      if let downtime, downtime.contains(due), effects[index].from ?? .distantFuture > due {
        judge(&effects[index], on: index, after: downtime)
        continue
      }
      if effects[index].reason == .secondCopy, let again = relisting(on: index, after: due) {
        effects[index] = heldTwice(on: index, effects[index].node, in: again, from: again.from)
        continue
      }
      switch effects[index].state {
      case .unchanged: continue
      case .applied:
        guard let applied = effects[index].from, applied > due else { continue }
        effects[index].lag = OperationEffect.Lag(until: applied, isCertain: true)
      case .notApplied, .notEvaluable:
        addLag(to: &effects[index], on: index, due: due, isDoneSomewhere)
      }
      if let stop = downtime?.lowerBound, let lag = effects[index].lag, stop < cluster.closing {
        effects[index].lag?.until = min(lag.until ?? stop, stop)
      }
    }
  }

  func endLagsAtReplacement(_ effects: inout [OperationEffect]) {
    guard let replacedAt else { return }
    for index in effects.indices {
      let due = span.to + Tolerance(isV1: service.replay(on: index)?.isV1 == true).lag
      effects[index].endAtReplacement(replacedAt, due: due)
    }
  }

  /// A node lists nothing while it is down.
  ///
  /// It is behind only if it loaded an old connection of the provider at its start.
  private func judge(
    _ effect: inout OperationEffect, on index: Int, after downtime: ClosedRange<Instant>
  ) {
    let (track, back) = (history.tracks[index], downtime.upperBound)
    guard back < service.moment, case let step = track.step(at: back), step.state == .online,
      step.reason == .heldTwice
    else {
      if effect.state == .notApplied {
        effect = OperationEffect(effect.node, .notEvaluable, .noLog)
      }
      return
    }
    effect = heldTwice(on: index, effect.node, in: step, from: back)
  }

  /// The step in which a node that had removed the instance loads the provider's old connection from a peer.
  private func relisting(on index: Int, after moment: Instant) -> ListingStep? {
    let track = history.tracks[index]
    let next = track.steps[track.index(at: moment)...].first { $0.state != .unknown }
    return next?.state == .online && next?.reason == .heldTwice ? next : nil
  }

  private func heldTwice(on index: Int, _ node: NodeID, in step: ListingStep, from start: Instant)
    -> OperationEffect
  {
    var effect = OperationEffect(node, .notApplied, .stillShown)
    effect.evidence = step.evidence
    effect.lag = OperationEffect.Lag(
      until: history.tracks[index].listingEnd(after: start)?.from, isCertain: true,
      reconnectedAt: reconnectedAt)
    return effect
  }

  /// When the connection that the operation removed was made; the time of the operation if that is unknown.
  private var reconnectedAt: Instant { cluster.reconnectTime(of: operation.client) ?? span.to }

  private func addLag(
    to effect: inout OperationEffect, on index: Int, due: Instant, _ isDoneSomewhere: Bool
  ) {
    let now = cluster.observedTime(of: effect.node, at: service.moment)
    let track = history.tracks[index]
    let step = track.step(at: due)
    let isListed = step.state.isListed == true
    // A listing also stops being wrong when the instance is put online.
    let putOnline = operation.closedBy?.hides == false ? operation.closedAt : nil
    let next = track.steps[track.index(at: due)...].first {
      isListed ? $0.state.isListed != true : $0.state != .unknown
    }
    let until = [next?.from, putOnline].compactMap(\.self).min()
    guard min(until ?? now, cluster.closing) > due else { return }
    let isHeldTwice = isListed && step.reason == .heldTwice
    if effect.state == .notApplied {
      // On a shared host the history cannot tell the instance from its neighbours, but its own lines can.
      guard isDoneSomewhere || isHeldTwice || step.reason == .noLeader,
        isListed || step.reason == .sharedAddress
      else { return }
      effect.lag = OperationEffect.Lag(
        until: until, isCertain: true, reconnectedAt: isHeldTwice ? reconnectedAt : nil)
      return
    }
    guard effect.reason == .noPush || effect.reason == .noLog, cluster.nodeCount > 1,
      cluster.nodes[index + 1].lastSeen ?? .distantPast >= due,
      cluster.nodes[index + 1].runsContinuously(from: span.from, to: due),
      cluster.nodes[index + 1].firstSeen ?? .distantFuture <= span.from,
      !mayListUnloggedInstances(effect.node, at: due)
    else { return }
    guard isListed, step.isBehind, step.reason != .changeNotLogged else {
      let isPossible =
        step.reason == .changeNotLogged || until == nil && mayHaveMissedPush(step, on: index)
      if isPossible, isDoneSomewhere { effect.lag = .init(until: until, isCertain: false) }
      return
    }
    guard isDoneSomewhere || step.reason == .noLeader else { return }
    if next?.state != .offline, next?.state != .unknown {
      effect = OperationEffect(effect.node, .notApplied, until == nil ? .silent : .left)
    }
    effect.lag = OperationEffect.Lag(until: until, isCertain: true)
    let outage =
      step.reason == .noLeader
      ? cluster.history(of: effect.node).raftOutage(
        in: .instanceMetadata, from: span.from, within: Tolerance.raftNotice,
        asOf: now)
      : cluster.history(of: effect.node).outage(
        on: cluster.channel(of: operation), at: due, asOf: now)
    effect.evidence += outage.map { [$0.first] } ?? []
  }

  /// Makes a node's lag uncertain if a log is missing that could refute it.
  func doubtLags(_ effects: inout [OperationEffect]) {
    for index in effects.indices
    where effects[index].lag != nil || effects[index].delayLow ?? 0 > Tolerance.usualSync {
      let node = effects[index].node
      guard service.replay(on: index)?.isV1 == false,
        mayBeOffset(on: node) || mayHaveBeenHidden(on: index, node)
      else { continue }
      effects[index].isDoubtful = true
      effects[index].lag?.isCertain = false
    }
  }

  /// True if unlogged registrations may have offset the change in the size of a list, and nothing kept it from the node.
  private func mayBeOffset(on node: NodeID) -> Bool {
    guard !cluster.coverage.has(.namingServer, on: node) else { return false }
    let (channel, due) = (cluster.channel(of: operation), span.to + Tolerance.usualSync)
    return cluster.history(of: node).outage(on: channel, at: due, asOf: service.moment) == nil
  }

  /// True if the instance that a node removed late may have been offline, which only its pushes would show.
  private func mayHaveBeenHidden(on index: Int, _ node: NodeID) -> Bool {
    guard operation.kind.isRemoval, !cluster.coverage.has(.namingPush, on: node) else {
      return false
    }
    let before = (span.from - OperationStore.window)...span.from
    return history.writes.contains {
      cluster.operations[$0].kind == .offline && before.contains(cluster.operations.start(of: $0))
    }
      || cluster.operations.hidden.mayExplain(listsIn: before, of: operation.service)
  }

  /// True if a node that has a subscriber or lost its leader has not shown the change.
  private func mayHaveMissedPush(_ step: ListingStep, on index: Int) -> Bool {
    step.state == .unknown && (step.reason == .missedPush || step.reason == .noLeader)
      && service.firstList(on: index, from: span.from) == nil
  }
}
