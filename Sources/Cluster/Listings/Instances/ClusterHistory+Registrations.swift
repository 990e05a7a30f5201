import Events
import Primitives

// The replays know which instances are offline, but keep only minutes of lines. The registration log knows what each
// node held, for the whole run. An instance's history is both, for the time in which the node served.
extension ClusterHistory {
  /// The reasons for an unknown state that the node's own registrations settle.
  private static let unsettled: [ListingReason?] = [
    .beforeLogs, .heldTwice, .unnamedDeparture, .sharedAddress, .neverRegistered, .logsMissing,
  ]

  /// Completes the tracks that the replays gave for an instance; `life` is that of its provider.
  package func complete(
    _ history: inout InstanceHistory, in service: ServiceHistory, _ life: ProviderLife?
  ) {
    service.addPresumptions(to: &history)
    let offline = life.map { offlineStates(of: history.key, $0) }
    for node in history.tracks.servers {
      if let life, let offline {
        add(life, offline, to: &history.tracks[node], on: node)
      } else {
        doubtLostConnections(of: history.key, in: &history.tracks[node])
      }
      hideWhileEmpty(&history.tracks[node], of: history.key.service, on: node)
      doubtChanges(in: &history.tracks[node], whileStarvedOn: node)
    }
    doubtEarlierConnections(in: &history.tracks)
  }

  /// Makes the offlines and removals unknown that no list of a starved node shows: it rebuilds those long after its lines.
  private func doubtChanges(in track: inout ListingTrack, whileStarvedOn node: NodeID) {
    for step in track.steps {
      let isInferredOffline = step.state == .offline && step.certainty != .logged
      let isUnlistedRemoval = step.state == .gone && step.basis == .clientLine
      guard isInferredOffline || isUnlistedRemoval,
        let slow = lives.knowledge.starvation(on: node, at: step.from)
      else { continue }
      track.change(from: step.from, to: slow.isOver ? slow.ended : .distantFuture) {
        if $0.state == step.state, $0.certainty == step.certainty {
          $0.assume(.unknown, because: .nodeProblem, since: slow.began)
        }
      }
    }
  }

  /// While one node may hold an earlier connection that no line names, so may one that has no line about the provider.
  private func doubtEarlierConnections(in tracks: inout [ListingTrack]) {
    guard
      let doubt = tracks.map(\.last).first(where: {
        $0.state == .unknown && $0.reason == .heldTwice
      })
    else { return }
    for node in tracks.servers
    where tracks[node].last.state == .gone && tracks[node].last.evidence.isEmpty {
      tracks[node].change(from: max(doubt.from, tracks[node].last.from)) {
        $0.assume(.unknown, because: .heldTwice, since: doubt.reasonSince)
      }
    }
  }

  /// Ends a listing at a list that the node pushed without any instance.
  private func hideWhileEmpty(_ track: inout ListingTrack, of service: ServiceID, on node: NodeID) {
    // A subscriber of some Nacos clusters gets an empty list although the service has instances.
    guard !cluster.names.hasSeveralClusters(service) else { return }
    let empty = cluster.pushLog.emptyPeriods(of: service, on: node)
    guard !empty.isEmpty else { return }
    for listed in track.ranges(where: { $0.state == .online }) {
      let next = empty.partitioningIndex {
        $0.lowerBound - Tolerance.listRebuild > listed.lowerBound
      }
      for period in empty[next...].prefix(while: {
        $0.lowerBound + Tolerance.listRebuild < listed.upperBound
      }) {
        track.change(from: period.lowerBound, to: min(period.upperBound, listed.upperBound)) {
          $0.assume(.hidden)
        }
      }
    }
  }

  /// Makes a listing unknown once every known connection of the host has ended; no line says what those published.
  private func doubtLostConnections(of key: InstanceKey, in track: inout ListingTrack) {
    guard track.last.state.isListed == true, key.client.isNone,
      let end = lives.lastDisconnect(of: key.host), track.since.happened(after: end)
    else { return }
    track.change(from: track.last.from) {
      $0.assume(.unknown, because: .unnamedDeparture, since: end)
    }
  }

  private func add(
    _ life: ProviderLife, _ offline: Steps<OfflineState>, to track: inout ListingTrack,
    on node: NodeID
  ) {
    let (replayed, offlinePeriods) = (track, offline.periods)
    for (range, holding) in life.holdings[node].periods {
      if holding.isInOldStore {
        track.change(from: range.lowerBound, to: range.upperBound) {
          $0 = holding.step(from: $0.from)
        }
        continue
      }
      if let doubt = holding.doubt {
        forget(&track, during: range, because: doubt, on: node, life.key.service)
      }
      for position in replayed.index(
        at: range.lowerBound)...replayed.index(at: range.upperBound - 1)
      {
        let step = replayed.steps[position]
        let from = max(step.from, range.lowerBound)
        let to = min(replayed.end(of: position), range.upperBound)
        let isUnsettled = step.state == .unknown && Self.unsettled.contains(step.reason)
        // A pushed list dates a change better than its line does.
        guard isUnsettled || min(to, moment) - from > Tolerance.listRebuild else { continue }
        // A connection from before the logs shows only when it ends.
        let mayHoldUnlogged = step.reason == .heldTwice && life.connections.count < 2
        let isStillHeld = to == .distantFuture || step.state == .online
        if holding.state == .absent, mayHoldUnlogged, isStillHeld { continue }
        if holding.state == .absent, isUnsettled || step.isRegistered {
          track.change(from: from, to: to) {
            $0 = ListingStep(from: $0.from, state: .gone, evidence: holding.line.map { [$0] } ?? [])
            $0.basis = holding.basis(of: $0)
          }
        } else if holding.state == .held {
          // A list counts the connections of one provider once, so its size misleads a replay. And nobody changes a dead instance.
          let stage = life.stages[from]
          let isDead =
            stage.kind.shouldBeListed == false
            && (step.reason == .noList || replayed.step(at: stage.since - 1).state == .online)
          let isOpen =
            isUnsettled || step.state == .gone || step.state == .unknown && isDead && !step.isBehind
          for (part, state) in offlinePeriods where part.overlaps(from..<to) {
            if case .online = state, !isOpen { continue }
            // The expiry of an offline state rebuilds no list, so neither it nor a peer's list dates the return.
            var isEarly = false
            if case .expired(let expiry) = state, step.state == .online {
              isEarly =
                (step.from <= expiry || step.certainty != .logged)
                && track.step(at: expiry - 1).state == .offline
              if step.from >= part.lowerBound, !isEarly { continue }
            }
            let isRepeated =
              state.isOffline && step.from > part.lowerBound
              && repeatsRegistration(step, life, on: node)
            let hasOldCopy =
              holding.hasOldCopy
              || life.holdings[node][step.from - Tolerance.listRebuild].hasOldCopy
            guard isOpen || isEarly || state.explains(step) || isRepeated || hasOldCopy else {
              continue
            }
            setHeld(
              holding, state, from: max(from, part.lowerBound), to: min(to, part.upperBound),
              in: &track, on: node, life.key.service)
          }
        }
      }
      // After a start, an instance that registers again was not listed until then.
      if holding.state == .unknown, range.lowerBound > .distantPast,
        range.upperBound < .distantFuture,
        case let next = life.stages[range.upperBound], next.kind == .registered,
        next.since > range.lowerBound
      {
        track.change(from: range.lowerBound, to: range.upperBound) {
          if $0.state == .online, $0.evidence.isEmpty {
            $0.assume(.unknown, because: .logsMissing, since: $0.from)
          }
        }
      }
      // The size of a list does not show health, so by the lists alone the instance would be online again.
      if holding.state == .unknown, holding.doubt == nil, range.lowerBound > .distantPast,
        !life.holdings[node][range.lowerBound - 1].isHealthy
      {
        track.change(from: range.lowerBound, to: range.upperBound) {
          if $0.state == .online { $0.assume(.unknown, because: .logsMissing, since: $0.from) }
        }
      }
      guard holding.state != .absent, !holding.isHealthy else { continue }
      track.change(from: range.lowerBound, to: range.upperBound) { step in
        guard step.state == .online else { return }
        step.state = .unhealthy
        if holding.isHealthInferred, step.certainty == .logged { step.certainty = .inferred }
      }
    }
  }

  /// True if a replay took a node's first line about an older instance for a new registration, which would be online.
  private func repeatsRegistration(_ step: ListingStep, _ life: ProviderLife, on node: NodeID)
    -> Bool
  {
    let holdings = life.holdings[node]
    let before = holdings[step.from - Tolerance.listRebuild]
    let after = holdings[step.from + Tolerance.listRebuild]
    return step.state == .online && before.state != .absent && before.line == nil
      && after.line != nil
  }

  /// Makes a state unknown that a replay has only carried across the end of knowledge, until the node's next list.
  private func forget(
    _ track: inout ListingTrack, during period: Range<Instant>, because doubt: ListingReason,
    on node: NodeID, _ service: ServiceID
  ) {
    let from = period.lowerBound
    let nextList = cluster.pushLog.rounds(of: service, on: node, around: from).next
    // The size of a list identifies no instance while the lines about others are lost.
    let showsInstance = doubt != .logsMissing && nextList?.size != nil
    let listedAt = nextList.flatMap { showsInstance ? $0.at : nil } ?? .distantFuture
    track.change(from: from, to: min(period.upperBound, listedAt)) {
      // An offline outlasts a sleep.
      if doubt != .slept || $0.state != .offline {
        $0.assume(.unknown, because: doubt, since: from)
      }
    }
  }

  /// Whether a node that holds an instance should hide it, by the requests alone.
  private enum OfflineState {
    case online, unknown
    /// Somebody changed it by a request that no line names.
    case changedUnseen
    case offline(since: Instant)
    /// Nacos deleted the offline state, which a node shows with its next list.
    case expired(at: Instant)

    var isOffline: Bool { if case .offline = self { true } else { false } }

    /// True if it tells which instance made a list longer.
    func explains(_ step: ListingStep) -> Bool {
      if case .expired = self {
        step.state == .unknown && [.ambiguousList, .unnamedDeparture].contains(step.reason)
      } else {
        false
      }
    }
  }

  private func offlineStates(of key: InstanceKey, _ life: ProviderLife) -> Steps<OfflineState> {
    var states = Steps(OfflineState.online)
    // Nacos keeps a state only for an instance that somebody changed, perhaps before the logs.
    if let instance = cluster.names.knownInstance(key.service, key.address),
      let expiry = lives.offlineExpiries(of: instance).first,
      !requests(at: key.host, of: key.service).contains(where: {
        !cluster.operations[$0].kind.isRemoval && cluster.operations.start(of: $0) < expiry
      })
    {
      states.set(.changedUnseen, from: .distantPast, to: expiry)
    }
    for id in requests(at: key.host, of: key.service) where cluster.operations.isSwitch(id) {
      let operation = cluster.operations[id]
      guard let span = operation.span,
        operation.instance.isNone || key.address.isNone
          || cluster.names.address(operation.instance) == key.address
      else { continue }
      states.set(
        life.sharesHost ? .unknown : operation.kind == .online ? .online : .offline(since: span.to),
        from: span.to)
      if operation.kind == .offline, !life.sharesHost,
        let expiry = lives.offlineExpiries(of: operation.instance).first(where: { $0 > span.to })
      {
        states.set(.expired(at: expiry), from: expiry)
      }
    }
    return states
  }

  private func setHeld(
    _ holding: ProviderLife.Holding, _ offline: OfflineState, from: Instant, to: Instant,
    in track: inout ListingTrack, on node: NodeID, _ service: ServiceID
  ) {
    func set(_ state: ListingState, from: Instant, because reason: ListingReason? = nil) {
      track.change(from: from, to: to) {
        guard $0.state != state || state == .unknown else { return }
        $0.assume(state, because: reason)
        $0.evidence = holding.line.map { [$0] } ?? []
        $0.basis = holding.basis(of: $0)
      }
    }
    if let isEnabled = holding.isEnabled { return set(isEnabled ? .online : .offline, from: from) }
    let reason: ListingReason? = holding.replacedAt.happened(by: from) ? .heldTwice : nil
    switch offline {
    case .online: set(.online, from: from, because: reason)
    case .unknown: set(.unknown, from: from, because: .sharedAddress)
    case .changedUnseen: set(.unknown, from: from, because: .noList)
    case .offline(let since):
      let wasHidden = track.steps.contains {
        $0.state == .offline && $0.from >= since - Tolerance.sameRequest && $0.from <= from
      }
      guard !wasHidden else { return set(.offline, from: from) }
      if let outage = nodes[node].raftOutage(
        in: .instanceMetadata, from: since, within: Tolerance.raftNotice, asOf: moment)
      {
        if let recovery = outage.end(asOf: moment) { set(.offline, from: max(from, recovery)) }
        return
      }
      // A node that has missed an offline says that it has no leader.
      let isProved = cluster.coverage.shows(
        .alipayJraft, on: node, from: since, to: since + Tolerance.preVote, proof: .nodeEnd
      ).isYes
      set(isProved ? .offline : .unknown, from: from, because: isProved ? nil : .noList)
    case .expired(let expiry):
      let isNew = holding.line?.at ?? expiry > expiry
      let rebuilt =
        isNew
        ? from
        : [
          lives.firstChange(of: service, on: node, after: expiry),
          firstRequest(of: service, after: expiry),
          cluster.pushLog.firstList(of: service, on: node, after: expiry),
        ].compactMap(\.self).min()
      track.change(from: from, to: min(to, rebuilt ?? to)) {
        if $0.state != .offline {
          $0.assume(.unknown, because: .offlineMayHaveExpired, since: expiry)
        }
      }
      if let rebuilt { set(.online, from: max(from, rebuilt), because: reason) }
    }
  }
}

extension ProviderLife.Holding {
  /// The kind of line that dates a step, if the step begins with this holding.
  fileprivate func basis(of step: ListingStep) -> VisibilityTransition.EvidenceKind? {
    step.from == dating?.at && step.state != .unknown ? dating?.basis : nil
  }
  /// The listing of a node that answers from this content of its old store.
  fileprivate func step(from: Instant) -> ListingStep {
    guard state != .unknown else { return ListingStep(from: from, reason: .nodeProblem) }
    return ListingStep(
      from: from, state: state == .absent ? .gone : isEnabled == false ? .offline : .online,
      evidence: line.map { [$0] } ?? [], basis: from == line?.at ? .datum : nil)
  }
}
