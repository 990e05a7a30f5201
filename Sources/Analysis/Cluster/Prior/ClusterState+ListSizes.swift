import Primitives

/// How a node's list of a service differs from its previous one.
private struct ListChange {
  /// Longest time from a client's line to the list that shows it, in ms.
  static let rebuildMs: Int64 = 1_500

  let service: ServiceID
  let list: ServiceObservation
  /// The sizes of the node's previous list; nil if it has pushed none since it started.
  var before: (published: Int32, delivered: Int32)?
  /// Registrations minus removals that the node has logged since.
  var growth: Int32 = 0
  /// The clients that came or went just before the list.
  var added: [ClientID] = []
  var removed: [ServiceObservation] = []

  /// Nil if the node has already logged a newer list: a push is logged when its subscriber answers.
  init?(_ push: Event, _ observations: [ServiceObservation], base: ServiceView.State) {
    guard let last = observations.lastIndex(where: { $0.kind == .push }),
      observations[last].event.ref == push.evidence
    else { return nil }
    (service, list) = (push.service, observations[last])
    before = base.delivered >= 0 ? (base.published, base.delivered) : nil
    for one in observations[..<last].reversed() {
      if one.kind == .push || one.kind == .restart {
        before = one.kind == .push ? (one.published, one.delivered) : nil
        break
      }
      growth += one.kind == .add ? 1 : -1
      guard list.at - one.at <= SyncDelays.usual else { continue }
      if one.kind == .add { added.append(one.client) } else { removed.append(one) }
    }
    // A client that came and went is in neither list.
    let passing = Set(added).intersection(removed.map(\.client))
    added.removeAll(where: passing.contains)
    removed.removeAll { passing.contains($0.client) }
  }

  var node: NodeID { list.event.node }
  var hidden: Int32 { list.published - list.delivered }
  var hiddenBefore: Int32? { before.map { $0.published - $0.delivered } }
  /// How many more instances the node holds than its lines account for, compared with the previous list.
  var surplus: Int32 { before.map { list.published - $0.published - growth } ?? 0 }
}

// The sizes of pushed lists as evidence of their own.
//
// `originalSize` counts a service's instances on a node and `DataSize` those that are not offline, also if they
// registered before the logs or no line shows the request (docs/nacos.md, Pushes).
extension ClusterState {
  /// A quick check of whether a push can show anything that the lines about clients and requests do not.
  @inline(__always)
  func mayRevealPriorState(_ push: inout Event, after last: ServiceViews.ViewSummary) -> Bool {
    guard push.publishedSize >= 0 else { return false }
    if last.explains(push) {
      guard last.hasChanged, connectivity.hasLostNode || prior.hasStandIns(push.service) else {
        return false
      }
    } else if last.delivered >= 0, last.published == last.delivered,
      push.publishedSize == push.listSize, !connectivity.hasLostNode,
      !prior.hasStandIns(push.service)
    {
      // Only a client's line can explain the size. In a mass departure, too many lines fit.
      guard last.hasChanged || !prior.disconnects.isEmpty, !massDepartures.isOngoing(at: push.at)
      else { return false }
    }
    return !isLoggedWhole(push.node, at: push.at) || !hasAllAccessLogs
  }

  private var hasAllAccessLogs: Bool {
    nodes[1...nodeCount].allSatisfy(\.hasAccess) && unreadMemberCount(at: now) == 0
  }

  /// Learns from the list just appended to `view`, and returns true if it is a node's first and shows an offline.
  func learnFromList(_ push: Event, after last: ServiceViews.ViewSummary, view: Int) -> Bool {
    if last.delivered < 0, push.publishedSize == push.listSize, !prior.hasStandIns(push.service) {
      // A first list that has every instance shows nothing else.
      prior.hiddenAtStart[push.service] = 0
      views.changeBase(of: view) { $0.hiddenAtStart = 0 }
      return false
    }
    guard var change = ListChange(push, views.observations(of: view), base: views.views[view].base)
    else { return false }
    let isUnlogged = !isLoggedWhole(change.node, at: push.at)
    if isUnlogged {
      findUnloggedDeparture(&change)
      findSecondConnections(change)
      findRequestedInstances(change)
      if change.surplus > 0, change.removed.isEmpty { findBatches(change) }
    }
    if change.hidden < change.hiddenBefore ?? 0 { identifyHiddenDeparture(change, view: view) }
    let isNewOffline = isNewOffline(change)
    if isNewOffline, !hasAllAccessLogs { openUnloggedOffline(change, push) }
    guard isUnlogged else { return false }
    guard change.before == nil || change.hidden < prior.hiddenAtStart[push.service] ?? .max else {
      return false
    }
    let requested = operations.switches(of: push.service).count { $0.hides && !$0.hasFailed }
    let atStart = min(
      change.hidden,
      prior.hiddenAtStart[push.service]
        ?? max(0, change.hidden - Int32(clamping: max(requested, isNewOffline ? 1 : 0))))
    prior.hiddenAtStart[push.service] = atStart
    guard change.before == nil else { return false }
    views.changeBase(of: view) { $0.hiddenAtStart = atStart }
    return change.hidden > atStart
  }

  private func disconnects(before change: ListChange) -> [ClientID] {
    prior.disconnects.filter {
      $0.node == change.node && (0...ListChange.rebuildMs).contains(change.list.at - $0.at)
    }.map(\.client)
  }

  /// Attributes a list that lost an instance without a removal to the only client that disconnected just before.
  private func findUnloggedDeparture(_ change: inout ListChange) {
    let standIns = prior.standIns[change.service] ?? []
    if change.surplus < 0, change.added.isEmpty {
      let all = disconnects(before: change)
      let fitting = all.filter { client in standIns.contains { $0.host == names.ip(client) } }
      let found = all.count == -change.surplus ? all : fitting
      for client in found where found.count <= -change.surplus {
        addPriorClient(client, of: change.service)
        var removal = change.list
        (removal.client, removal.at) = (client, change.list.at - ListChange.rebuildMs)
        change.removed.append(removal)
        change.growth -= 1
      }
    }
    let isUnnamed =
      change.surplus < 0 && change.added.isEmpty
      || change.removed.contains { names.ip($0.client).isNone }
    // If as many instances are offline as before, the one that left was online.
    if isUnnamed { doubtStandIns(change) { !isRequestedOffline($0, of: change.service) } }
  }

  private func doubtStandIns(
    _ change: ListChange, where mayHaveLeft: (PriorRegistrations.StandIn) -> Bool
  ) {
    for (index, standIn) in (prior.standIns[change.service] ?? []).enumerated()
    where standIn.doubtedSince == nil && mayHaveLeft(standIn) {
      prior.standIns[change.service]?[index].doubtedSince = change.list.at - 60
    }
  }

  private func isRequestedOffline(_ standIn: PriorRegistrations.StandIn, of service: ServiceID)
    -> Bool
  {
    let instance = names.knownInstance(service, standIn.address)
    let last = operations.all.lastIndex { $0.instance == instance && $0.isSwitch }
    return last.map { operations.all[$0].kind == .offline } ?? false
  }

  /// Finds the providers that a node holds twice: their registration or removal does not change the size of the list.
  ///
  /// After a crash, the peers keep the dead node's connections for three minutes, while its clients reconnect.
  private func findSecondConnections(_ change: ListChange) {
    guard change.before != nil, change.added.isEmpty != change.removed.isEmpty else { return }
    let clients = (change.added + change.removed.map(\.client)).filter {
      names.isConnection($0) && !predatesLogs($0)
    }
    if change.surplus == 0 {
      for client in clients {
        prior.soleConnections.insert(client)
        let standIns = prior.standIns[change.service]?.filter { $0.host == names.ip(client) } ?? []
        if change.added.isEmpty, standIns.count == 1,
          isReconnect(client)
            || !standIns[0].address.isNone && named(change.service, at: standIns[0].host).count == 1
        {
          replace(standIns[0], of: change.service, by: client)
        }
      }
    } else if change.surplus == -change.added.count {
      for client in clients { names.markAsSecondConnection(client) }
    } else if change.surplus == change.removed.count {
      // The earlier connection may have been dropped just before the list, which does not show that yet.
      let held = replays(change.service).filter { $0.node == change.node }.flatMap { replay in
        replay.state.clients.keys
          + replay.transitions.filter { $0.changedAt >= change.list.at - SyncDelays.usual }
          .map(\.client)
      }
      for client in clients where !prior.soleConnections.contains(client) {
        names.markAsSecondConnection(client)
        if !held.contains(where: { $0 != client && names.ip($0) == names.ip(client) }) {
          addStandIn(forEarlierConnectionOf: client, of: change.service)
        }
      }
    }
  }

  /// Marks the connections that may have published several ports, which is one line (`AbstractClient.addServiceInstance`).
  private func findBatches(_ change: ListChange) {
    let again = recent.republished.filter {
      UInt32(truncatingIfNeeded: $0.key) == change.service.rawValue
        && change.list.at - $0.value <= SyncDelays.usual
    }
    for client in change.added + again.keys.map({ ClientID(UInt32($0 >> 32)) }) {
      prior.batches.insert(client)
    }
  }

  /// Adds a stand-in for each unlogged instance whose offline this list is the node's first to show.
  private func findRequestedInstances(_ change: ListChange) {
    guard change.hidden > change.hiddenBefore ?? 0 else { return }
    let offlines = operations.ids(of: change.service).filter {
      operations[$0].kind == .offline && operations[$0].miss == nil
        && !operations[$0].instance.isNone && operations[$0].closedAt == nil
        && operations.start(of: $0) <= change.list.at
    }.map { operations[$0] }
    guard !offlines.isEmpty else { return }
    let due = offlines.filter { change.list.at <= ($0.span?.to ?? now) + SyncDelays.usual }
    let lists = (viewsOfService[change.service] ?? []).flatMap { view in
      views.observations(of: Int(view)).filter { $0.kind == .push }
    }
    for offline in due.isEmpty ? offlines.filter({ $0.status < 400 }) : due {
      guard let span = offline.span else { continue }
      // A list after the request that lacked the change shows that a much later change has another cause.
      let isRefuted = lists.contains {
        $0.event.node == change.node && span.from <= $0.at
          && $0.at < change.list.at
      }
      if isRefuted, change.list.at - span.to > SyncDelays.raftNotice { continue }
      let earlier =
        change.hiddenBefore ?? lists.filter { $0.at < span.from }.max { $0.at < $1.at }
        .map { $0.published - $0.delivered } ?? foldedHiddenCount(of: change.service)
      guard change.hidden > earlier ?? 0, due.count <= change.hidden - (earlier ?? 0) else {
        continue
      }
      // The console and consumers name only instances that exist.
      let isListed = isInConsumerList(offline.instance)
      let isProved = earlier != nil || offline.via == .console || isListed
      guard isProved || change.hidden <= offlines.count else { continue }
      addStandIn(for: offline.instance, isProved: isProved)
    }
  }

  private func isInConsumerList(_ instance: InstanceID) -> Bool {
    let service = names.service(instance)
    return consumers.consumers(of: service).contains { consumer in
      consumers.periods(of: consumer, service).contains { $0.instance == instance }
    }
  }

  /// The number of offline instances in the newest list that is no longer retained.
  private func foldedHiddenCount(of service: ServiceID) -> Int32? {
    (viewsOfService[service] ?? []).map { views.views[Int($0)].base }.filter { $0.published >= 0 }
      .max { $0.listedAt < $1.listedAt }?.hiddenCount
  }

  /// Identifies an offline instance when it leaves: the node then holds one instance less, and lists as many as before.
  private func identifyHiddenDeparture(_ change: ListChange, view: Int) {
    let service = change.service
    if !massDepartures.isOngoing(at: change.list.at) {
      identifyWrites(to: service, before: change.list.at)
    }
    let unnamed = (prior.unnamedOfflines[service] ?? []).filter { operations[$0].kind == .write }
    prior.unnamedOfflines[service] = unnamed.isEmpty ? nil : unnamed
    let standIns = prior.standIns[service] ?? []
    guard !unnamed.isEmpty || !standIns.isEmpty, let hiddenBefore = change.hiddenBefore else {
      return
    }
    let left = change.removed.map(\.at).min() ?? change.list.at
    let known = views.replay(view, operations.switches(of: service), until: left - 1, names: names)
      .state.clients.keys { $1 == .hidden }
    let departed = change.removed.map(\.client).filter { !known.contains($0) }
    let drop = Int(hiddenBefore - change.hidden) - (change.removed.count - departed.count)
    guard drop > 0 else { return }
    let hiddenStandIns = standIns.filter { known.contains($0.client) }
    let unknownCount = max(0, Int(hiddenBefore) - known.count)
    // A client whose host is known cannot be a stand-in at another one, unless a proxy was not recognised.
    let candidates =
      departed.count == 1 && !names.ip(departed[0]).isNone && unknownCount > 0 ? [] : hiddenStandIns
    if departed.count == 1, candidates.count + unknownCount == 1 {
      if let standIn = candidates.first { return replace(standIn, of: service, by: departed[0]) }
      if unnamed.count == 1 { return identify(unnamed[0], as: departed[0], change) }
    }
    let hasLeft = !departed.isEmpty || change.surplus < 0
    if hasLeft { doubtStandIns(change) { one in candidates.contains { $0.client == one.client } } }
    let stillHidden = max(0, Int(change.hidden) - known.count)
    let ended = unnamed.prefix(min(drop, max(0, unnamed.count - stillHidden)))
    for id in ended {
      (operations[id].closedAt, operations[id].closedBy) = (
        change.list.at, hasLeft ? .deregister : .online
      )
    }
    prior.unnamedOfflines[service]?.removeFirst(ended.count)
  }

  private func identify(_ offline: Int, as client: ClientID, _ change: ListChange) {
    let service = change.service
    operations.identify(
      offline, kind: .offline, service: service,
      instance: names.knownInstance(service, names.address(client)) ?? .none, client: client,
      identified: .likely, evidence: change.removed.map(\.event))
    operations[offline].candidates = []
    prior.unnamedOfflines[service] = nil
    namedLately.insert(service)
    if names.ip(client).isNone {
      prior.hostlessDepartures.append((service, client, change.list.at))
    }
  }

  /// True if a list leaves out more instances than any node did before, and no line accounts for that.
  private func isNewOffline(_ change: ListChange) -> Bool {
    guard change.hidden > change.hiddenBefore ?? 0, !change.list.isForSubscriber,
      change.added.isEmpty
    else { return false }
    // A node that catches up repeats what its peers have pushed.
    let peers = (viewsOfService[change.service] ?? []).filter {
      views.views[Int($0)].node != change.node
    }
    .map { views.summary(of: Int($0)) }.filter { $0.published >= 0 }
    guard peers.allSatisfy({ $0.published - $0.delivered < change.hidden || $0.growth < 0 }) else {
      return false
    }
    // Without an earlier list, only a push that nothing else explains shows a change.
    return change.before != nil || !peers.isEmpty
      || change.hidden == 1 && change.removed.isEmpty && disconnects(before: change).isEmpty
  }

  /// Records an offline that only a list shows, as a write whose target is still to be identified.
  private func openUnloggedOffline(_ change: ListChange, _ push: Event) {
    let at = change.list.at
    guard !operations.hidden.mayExplain(listsIn: at...at, of: change.service),
      !operations.switches(of: change.service).contains(where: {
        $0.hides && $0.from <= at && at <= $0.to + SyncDelays.raftNotice
      })
    else { return }
    // A node rebuilds its list 500 to 700 ms after it applies a change, and may be the last to do so.
    let slack = uncertainty(change.node)
    let span = Operation.ProcessingPeriod(
      node: change.node, from: at - 1_200 - slack.before, to: at - 500 + slack.after,
      evidence: change.list.event, status: 200)
    let id = operations.nextID
    operations.open(
      Operation(
        id: id, kind: .write, via: .unlogged, service: .none, instance: .none, client: .none,
        persistent: push.flags.contains(.persistent), requested: span, executed: nil, remote: .none,
        agent: .none, api: 0, status: 200, opener: push, evidence: [change.list.event]))
    operations.setService(id, change.service)
  }
}
