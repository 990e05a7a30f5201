import Events
package import Primitives

// Corrects the last state of an instance where the nodes' lines suggest more than they prove.
extension ServiceHistory {
  package func addPresumptions(to history: inout InstanceHistory) {
    for node in history.tracks.servers { addPresumptions(to: &history, on: node) }
  }

  private func addPresumptions(to history: inout InstanceHistory, on node: NodeID) {
    let last = history.tracks[node].last
    // A node that had a subscriber owes it the list without the instance.
    if let left = history.transitions[node].last, left.kind == .gone, left.basis == .clientLine,
      left.wasShown, left.to > moment, last.state == .gone,
      replay(on: node)?.state.delivered ?? 0 > 0
    {
      history.tracks[node].change(from: last.from) {
        $0.assume(.unknown, because: .missedPush, since: last.from)
      }
    }
    // The lists in naming-event.log do not say which instances are offline.
    let isByEventLog = replay(on: node)?.isV1 == true && !cluster.nodes[node].hasDatum
    let isUnproved = cluster.prior.isUnproved(history.key)
    let miss = history.writes.last.flatMap {
      cluster.operations[$0].kind.hides ? cluster.operations[$0].miss : nil
    }
    let mayBeMisspelled = mayHaveMissedSpelling(history)
    history.tracks[node].change(from: last.from) {
      if $0.state == .online, isByEventLog {
        ($0.certainty, $0.reason) = (.presumed, .noNamingLog)
      } else if $0.state == .offline, isUnproved {
        ($0.certainty, $0.reason) = (.presumed, .noEarlierList)
      } else if $0.state == .offline, mayBeMisspelled {
        ($0.certainty, $0.reason) = (.presumed, .otherSpelling)
      } else if $0.state.isListed == true, $0.reason == nil, miss == .cluster || miss == .twin {
        $0.reason = miss == .twin ? .twin : .otherCluster
      }
    }
    guard replay(on: node)?.isV1 == false else { return }
    if last.state == .offline, !isOfflineExplained(history, on: node) {
      history.tracks[node].change(from: last.from) { $0.assume(.unknown, because: .partialList) }
    } else if last.state == .online || last.reason == .ambiguousList {
      addDisabledRegistration(to: &history, on: node)
    }
  }

  /// The id of the last offline or online that reached the instance; unlike with `isSwitch`, it may have failed.
  private func lastSwitch(of history: InstanceHistory) -> Int? {
    history.writes.last { (id: Int) -> Bool in
      let kind = cluster.operations[id].kind
      return (kind == .offline || kind == .online) && cluster.operations[id].miss == nil
    }
  }

  /// True if only a plain update shows the offline, and Nacos may have stored it under another spelling of the host.
  private func mayHaveMissedSpelling(_ history: InstanceHistory) -> Bool {
    guard names.hasSeveralSpellings(history.key.address), let id = lastSwitch(of: history) else {
      return false
    }
    return !cluster.operations[id].opener.isPartial
      && !history.ownTracks.contains { $0.last.state == .offline }
  }

  /// False if the only sign of an offline is a list that never had the instance (docs/contributing/nacos.md, Pushes).
  private func isOfflineExplained(_ history: InstanceHistory, on node: NodeID) -> Bool {
    if let id = lastSwitch(of: history), cluster.operations[id].kind == .offline { return true }
    if cluster.disabledRegistrations.time(of: history.key, names) != nil { return true }
    let hiddenCount = replay(on: node)?.state.clients.count(of: .hidden) ?? 0
    if max(1, hiddenCount) <= writes.unnamed.count { return true }
    return history.ownTracks.contains { (track: ListingTrack) -> Bool in
      guard let position = track.steps.lastIndex(where: { $0.state != .offline }),
        position + 1 < track.steps.count
      else { return false }
      let (before, after) = (track.steps[position], track.steps[position + 1])
      return before.state == .online && after.push == .change
        && before.from < after.from - Tolerance.usualSync
    }
  }

  /// Makes an instance offline that registered so, unless a request or a list shows that it is online.
  private func addDisabledRegistration(to history: inout InstanceHistory, on node: NodeID) {
    guard let registered = cluster.disabledRegistrations.time(of: history.key, names) else {
      return
    }
    let arrivals = history.ownTracks.compactMap { (track: ListingTrack) -> Instant? in
      track.steps.lastIndex { $0.state == .gone }.map(track.end(of:))
    }
    let isReplaced = arrivals.min().map { $0 > registered + NacosTiming.metadataExpiry } ?? false
    let isListed = replays.contains {
      $0.state.listedAt > registered + Tolerance.usualSync && $0.state.published > 0
        && $0.state.hiddenCount == 0
    }
    let online = lastSwitch(of: history).map(cluster.operations.start(of:))
    guard !isReplaced, !isListed, !online.happened(since: registered) else { return }
    // The stored result of an earlier request overrides a registration, and an unlogged one may have followed.
    let unidentified =
      writes.unnamed.map(cluster.operations.start(of:)) + [
        writes.lastUnidentified?.to ?? .distantPast
      ]
    let isSure =
      online == nil && unidentified.allSatisfy { $0 < registered }
      && cluster.coverage.hasAccessLogs
    history.tracks[node].change(from: history.tracks[node].last.from) {
      $0.assume(isSure ? .offline : .unknown, because: .registeredDisabled, since: registered)
    }
  }

  /// True if a node lists more instances than its lines name, and a connection from `host` may publish them.
  ///
  /// A connection can publish several ports in one batch, which is one line.
  package func mayListOtherPorts(at host: NameID) -> Bool {
    replays.contains { (replay: ServiceReplay) -> Bool in
      let clients = replay.state.clients
      guard replay.holdsUnloggedClients,
        Int(replay.state.delivered) > clients.count - clients.count(of: .hidden)
      else { return false }
      let isWhole = cluster.coverage.showsAllRegistrations(on: replay.node, at: moment)
      return clients.keys(at: host, names).contains { (client: ClientID) -> Bool in
        names.isConnection(client)
          && (isWhole || cluster.listSizes.batches.contains(client))
      }
    }
  }
}
