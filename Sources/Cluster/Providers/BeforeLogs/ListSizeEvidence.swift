import Events
import Primitives

/// Learns from the sizes of pushed lists what no other line shows.
///
/// `originalSize` counts a service's instances on a node and `DataSize` those that are not offline, also if they
/// registered before the logs or no line shows the request (docs/contributing/nacos.md, Pushes).
final class ListSizeEvidence {
  /// The longest time from a write to the list of the last node that applies it, in ms.
  private static let unloggedWriteMs = NacosTiming.pushDelay + OwnDuration.milliseconds(700)

  private let prior: PriorRegistrations
  private let operations: OperationStore
  private let names: SymbolTable
  /// Connections made around a node's failure whose registration or removal changed the size of a list.
  private(set) var soleConnections = IDSet<ClientID>()
  /// Connections whose registration added more than one instance to a list.
  private(set) var batches = IDSet<ClientID>()
  /// The ids of the offlines in force whose instance is unknown, oldest first.
  private(set) var unnamedOfflines: [ServiceID: [Int]] = [:]
  /// The most instances of each service that can have been offline since before the logs.
  private var hiddenAtStart: [ServiceID: Int32] = [:]
  /// The offline instances that left recently and whose host is unknown.
  private var hostlessDepartures: [(service: ServiceID, client: ClientID, at: Instant)] = []

  init(prior: PriorRegistrations, operations: OperationStore, names: SymbolTable) {
    (self.prior, self.operations, self.names) = (prior, operations, names)
  }

  func recordUnnamedOffline(_ id: Int, of service: ServiceID) {
    operations[id].hidesOne = true
    unnamedOfflines[service, default: []].append(id)
  }

  func expire(at now: Instant) {
    hostlessDepartures.removeAll { now - $0.at > 2 * NacosTiming.metadataExpiry }
  }

  /// A quick check of whether a push can show anything that the lines about clients and requests do not.
  @inline(__always)
  func mayRevealPriorState(
    _ push: inout Event, after last: ServiceViews.ViewSummary, _ cluster: ClusterState
  ) -> Bool {
    guard push.publishedSize >= 0 else { return false }
    if last.explains(push) {
      guard last.hasChanged, cluster.connectivity.hasLostNode || prior.hasStandIns(push.service)
      else {
        return false
      }
    } else if last.delivered >= 0, last.published == last.delivered,
      push.publishedSize == push.listSize, !cluster.connectivity.hasLostNode,
      !prior.hasStandIns(push.service)
    {
      // Only a client's line can explain the size. In a mass departure, too many lines fit.
      guard last.hasChanged || !prior.disconnects.isEmpty,
        !prior.massDepartures.isOngoing(at: push.at)
      else { return false }
    }
    return !cluster.coverage.showsAllRegistrations(on: push.node, at: push.at)
      || !cluster.coverage.hasAllAccessLogs
  }

  /// Learns from the list just appended to `view`, and returns true if it is a node's first and shows an offline.
  func learnFromList(
    _ push: Event, after last: ServiceViews.ViewSummary, view: Int, _ cluster: ClusterState
  ) -> Bool {
    if last.delivered < 0, push.publishedSize == push.listSize, !prior.hasStandIns(push.service) {
      // A first list that has every instance shows nothing else.
      hiddenAtStart[push.service] = 0
      cluster.views.changeBase(of: view) { $0.hiddenAtStart = 0 }
      return false
    }
    let base = (cluster.views.views[view].base.published, cluster.views.views[view].base.delivered)
    guard var change = ListChange(push, cluster.views.latestObservations(of: view), base: base)
    else { return false }
    let isUnlogged = !cluster.coverage.showsAllRegistrations(on: change.node, at: push.at)
    if isUnlogged {
      findUnloggedDeparture(&change, cluster)
      findSecondConnections(change, cluster)
      findRequestedInstances(change, cluster)
      if change.surplus > 0, change.removed.isEmpty { findBatches(change, cluster) }
    }
    if change.hidden < change.hiddenBefore ?? 0 {
      identifyHiddenDeparture(change, view: view, cluster)
    }
    lazy var isNewOffline = self.isNewOffline(change, cluster)
    if !cluster.coverage.hasAllAccessLogs, isNewOffline {
      openUnloggedOffline(change, push, cluster)
    }
    guard isUnlogged else { return false }
    guard change.before == nil || change.hidden < hiddenAtStart[push.service] ?? .max else {
      return false
    }
    let requested = operations.switches(of: push.service).count { $0.hides && !$0.hasFailed }
    let atStart = min(
      change.hidden,
      hiddenAtStart[push.service]
        ?? max(0, change.hidden - Int32(clamping: max(requested, isNewOffline ? 1 : 0))))
    hiddenAtStart[push.service] = atStart
    guard change.before == nil else { return false }
    cluster.views.changeBase(of: view) { $0.hiddenAtStart = atStart }
    return change.hidden > atStart
  }

  private func disconnects(before change: ListChange) -> [ClientID] {
    prior.disconnects.filter {
      $0.node == change.node && (0...Tolerance.listRebuild).contains(change.list.at - $0.at)
    }.map(\.client)
  }

  /// Attributes a list that lost an instance without a removal to the only client that disconnected just before.
  private func findUnloggedDeparture(_ change: inout ListChange, _ cluster: ClusterState) {
    if change.surplus < 0 {
      let standIns = prior.standIns[change.service] ?? []
      let all = disconnects(before: change)
      let fitting = all.filter { client in standIns.contains { $0.host == names.ip(client) } }
      // A registration that the list does not have yet also lowers the surplus, so then the host must fit.
      let found = all.count == -change.surplus && change.added.isEmpty ? all : fitting
      for client in found where found.count <= -change.surplus {
        prior.addClient(client, of: change.service, cluster)
        if change.hidden >= change.hiddenBefore ?? 0, names.isConnection(client) {
          cluster.registrations.inferredServices[.connection(client), default: []].append(
            change.service)
        }
        var removal = change.list
        (removal.client, removal.at) = (client, change.list.at - Tolerance.listRebuild)
        change.removed.append(removal)
        change.growth -= 1
      }
    }
    let isUnnamed =
      change.surplus < 0 && change.added.isEmpty
      || change.removed.contains { names.ip($0.client).isNone }
    // If as many instances are offline as before, the one that left was online.
    if isUnnamed {
      prior.doubtStandIns(of: change.service, at: change.list.at) {
        !isRequestedOffline($0, of: change.service)
      }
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
  private func findSecondConnections(_ change: ListChange, _ cluster: ClusterState) {
    guard change.before != nil, change.added.isEmpty != change.removed.isEmpty else { return }
    let clients = (change.added + change.removed.map(\.client)).filter {
      names.isConnection($0) && !cluster.clients.predatesLogs($0)
    }
    if change.surplus == 0 {
      for client in clients {
        soleConnections.insert(client)
        guard change.added.isEmpty, prior.hasStandIns(change.service) else { continue }
        let standIns = prior.standIns[change.service]?.filter { $0.host == names.ip(client) } ?? []
        if standIns.count == 1,
          cluster.clients.isReconnect(client)
            || !standIns[0].address.isNone
              && cluster.named.of(change.service, at: standIns[0].host).count == 1
        {
          prior.replace(standIns[0], of: change.service, by: client, cluster)
        }
      }
    } else if change.surplus == -change.added.count {
      for client in clients { names.markAsSecondConnection(client) }
    } else if change.surplus == change.removed.count, !clients.allSatisfy(soleConnections.contains)
    {
      // The earlier connection may have been dropped just before the list, which does not show that yet.
      let held = cluster.services.replays(change.service).filter { $0.node == change.node }.flatMap
      {
        replay in
        clients.flatMap { replay.state.clients.keys(at: names.ip($0), names) }
          + replay.transitions.filter { $0.changedAt >= change.list.at - Tolerance.usualSync }
          .map(\.client)
      }
      for client in clients where !soleConnections.contains(client) {
        names.markAsSecondConnection(client)
        if !held.contains(where: { $0 != client && names.ip($0) == names.ip(client) }) {
          prior.addStandIn(forEarlierConnectionOf: client, of: change.service, cluster)
        }
      }
    }
  }

  /// Marks the connections that may have published several ports, which is one line (`AbstractClient.addServiceInstance`).
  private func findBatches(_ change: ListChange, _ cluster: ClusterState) {
    let again = cluster.recent.republished.filter {
      UInt32(truncatingIfNeeded: $0.key) == change.service.rawValue
        && change.list.at - $0.value <= Tolerance.usualSync
    }
    for client in change.added + again.keys.map({ ClientID(UInt32($0 >> 32)) }) {
      batches.insert(client)
    }
  }

  /// Adds a stand-in for each unlogged instance whose offline this list is the node's first to show.
  private func findRequestedInstances(_ change: ListChange, _ cluster: ClusterState) {
    guard change.hidden > change.hiddenBefore ?? 0 else { return }
    let offlines = operations.ids(of: change.service).filter {
      operations[$0].kind == .offline && operations[$0].miss == nil
        && !operations[$0].instance.isNone && operations[$0].closedAt == nil
        && operations.start(of: $0) <= change.list.at
    }
    guard !offlines.isEmpty else { return }
    let due = offlines.filter {
      change.list.at <= (operations.span(of: $0)?.to ?? cluster.now) + Tolerance.usualSync
    }
    lazy var lists = (cluster.viewsOfService[change.service] ?? []).flatMap { view in
      cluster.views.observations(of: Int(view)).filter { $0.kind == .push }
    }
    for offline in due.isEmpty ? offlines.filter({ operations[$0].wasAccepted }) : due {
      let instance = operations[offline].instance
      guard prior.needsStandIn(instance, cluster), let span = operations.span(of: offline) else {
        continue
      }
      // A list after the request that lacked the change shows that a much later change has another cause.
      let isRefuted =
        change.list.at - span.to > Tolerance.raftNotice
        && lists.contains {
          $0.event.node == change.node && span.from <= $0.at && $0.at < change.list.at
        }
      if isRefuted { continue }
      let earlier =
        change.hiddenBefore ?? lists.filter { $0.at < span.from }.max { $0.at < $1.at }
        .map { $0.published - $0.delivered } ?? foldedHiddenCount(of: change.service, cluster)
      guard change.hidden > earlier ?? 0, due.count <= change.hidden - (earlier ?? 0) else {
        continue
      }
      // The console and consumers name only instances that exist.
      let isProved =
        earlier != nil || operations[offline].via == .console || isInConsumerList(instance, cluster)
      guard isProved || change.hidden <= offlines.count else { continue }
      prior.addStandIn(for: instance, isProved: isProved, cluster)
    }
  }

  private func isInConsumerList(_ instance: InstanceID, _ cluster: ClusterState) -> Bool {
    let service = names.service(instance)
    return cluster.consumers.consumers(of: service).contains { consumer in
      cluster.consumers.periods(of: consumer, service).contains { $0.instance == instance }
    }
  }

  /// The number of offline instances in the newest list that is no longer retained.
  private func foldedHiddenCount(of service: ServiceID, _ cluster: ClusterState) -> Int32? {
    (cluster.viewsOfService[service] ?? []).map { cluster.views.views[Int($0)].base }.filter {
      $0.published >= 0
    }
    .max { $0.listedAt < $1.listedAt }?.hiddenCount
  }

  /// Identifies an offline instance when it leaves: the node then holds one instance less, and lists as many as before.
  ///
  /// A departure proves nothing if the same list may show an online, or another departure that no line names.
  private func identifyHiddenDeparture(_ change: ListChange, view: Int, _ cluster: ClusterState) {
    let service = change.service
    if !prior.massDepartures.isOngoing(at: change.list.at) {
      cluster.writeIdentifier.identifyWrites(to: service, before: change.list.at, cluster)
    }
    let unnamed = (unnamedOfflines[service] ?? []).filter { operations[$0].kind == .write }
    unnamedOfflines[service] = unnamed.isEmpty ? nil : unnamed
    let standIns = prior.standIns[service] ?? []
    guard !unnamed.isEmpty || !standIns.isEmpty, let hiddenBefore = change.hiddenBefore else {
      return
    }
    let left = change.removed.map(\.at).min() ?? change.list.at
    let known = cluster.views.replay(
      view, operations.switches(of: service), until: left - 1, names: names
    )
    .state.clients.keys(of: .hidden)
    let departed = change.removed.map(\.client).filter { !known.contains($0) }
    let drop = Int(hiddenBefore - change.hidden) - (change.removed.count - departed.count)
    guard drop > 0 else { return }
    let hiddenStandIns = standIns.filter { known.contains($0.client) }
    let unknownCount = max(0, Int(hiddenBefore) - known.count)
    // A client whose host is known cannot be a stand-in at another one, unless a proxy was not recognised.
    let candidates =
      departed.count == 1 && !names.ip(departed[0]).isNone && unknownCount > 0
      ? [] : hiddenStandIns.filter { departed.count != 1 || mayBe(departed[0], $0, cluster) }
    if departed.count == 1, candidates.count + unknownCount == 1, change.surplus >= 0,
      cluster.coverage.showsEachChange(
        on: change.node, from: left - Tolerance.raftNotice, to: change.list.at),
      !operations.mayPutOnline(in: service, listedAt: change.list.at)
    {
      if let standIn = candidates.first {
        return prior.replace(standIn, of: service, by: departed[0], cluster)
      }
      if unnamed.count == 1 { return identify(unnamed[0], as: departed[0], change, cluster) }
    }
    let hasLeft = !departed.isEmpty || change.surplus < 0
    if hasLeft {
      for client in departed { recordDeparture(of: client, change) }
      prior.doubtStandIns(of: change.service, at: change.list.at) { one in
        candidates.contains { $0.client == one.client }
      }
    }
    let stillHidden = max(0, Int(change.hidden) - known.count)
    let ended = unnamed.prefix(min(drop, max(0, unnamed.count - stillHidden)))
    for id in ended {
      (operations[id].closedAt, operations[id].closedBy) = (
        change.list.at, hasLeft ? .deregister : .online
      )
    }
    unnamedOfflines[service]?.removeFirst(ended.count)
  }

  private func identify(
    _ offline: Int, as client: ClientID, _ change: ListChange, _ cluster: ClusterState
  ) {
    let service = change.service
    operations.identify(
      offline, kind: .offline, service: service,
      instance: names.knownInstance(service, names.address(client)) ?? .none, client: client,
      identified: .likely, evidence: change.removed.map(\.event))
    operations[offline].candidates = []
    unnamedOfflines[service] = nil
    cluster.writeIdentifier.retryNaming(of: service)
    recordDeparture(of: client, change)
  }

  private func recordDeparture(of client: ClientID, _ change: ListChange) {
    let isNew = !hostlessDepartures.contains { $0.client == client && $0.service == change.service }
    if isNew, names.ip(client).isNone {
      hostlessDepartures.append((change.service, client, change.list.at))
    }
  }

  /// False if the client came after the stand-in's instance was named, or is known to be on another host.
  private func mayBe(
    _ client: ClientID, _ standIn: PriorRegistrations.StandIn, _ cluster: ClusterState
  ) -> Bool {
    guard names.isConnection(client), names.ip(client) != standIn.host else { return true }
    if !names.ip(client).isNone, names.isProxied(client) { return false }
    return Instant(names.epochMilliseconds(client)) <= standIn.namedAt
      || cluster.clients.isReconnect(client)
  }

  /// True if a list leaves out more instances than any node did before, and no line accounts for that.
  private func isNewOffline(_ change: ListChange, _ cluster: ClusterState) -> Bool {
    guard change.hidden > change.hiddenBefore ?? 0, !change.list.isForSubscriber,
      change.added.isEmpty
    else { return false }
    // A node that catches up repeats what its peers have pushed.
    let peers = (cluster.viewsOfService[change.service] ?? []).filter {
      cluster.views.views[Int($0)].node != change.node
    }
    .map { cluster.views.summary(of: Int($0)) }.filter { $0.published >= 0 }
    guard peers.allSatisfy({ $0.published - $0.delivered < change.hidden || $0.growth < 0 }) else {
      return false
    }
    // Without an earlier list, only a push that nothing else explains shows a change.
    return change.before != nil || !peers.isEmpty
      || change.hidden == 1 && change.removed.isEmpty && disconnects(before: change).isEmpty
  }

  /// Records an offline that only a list shows, as a write whose target is still to be identified.
  private func openUnloggedOffline(_ change: ListChange, _ push: Event, _ cluster: ClusterState) {
    let at = change.list.at
    guard !operations.hidden.mayExplain(listsIn: at...at, of: change.service),
      !operations.switches(of: change.service).contains(where: {
        $0.hides && $0.from <= at && at <= $0.to + Tolerance.raftNotice
      })
    else { return }
    // A node rebuilds its list 500 to 700 ms after it applies a change, and may be the last to do so.
    let slack = cluster.clocks.uncertainty(change.node)
    let span = Operation.ProcessingPeriod(
      node: change.node, from: at - Self.unloggedWriteMs - slack.before,
      to: at - NacosTiming.pushDelay + slack.after,
      evidence: change.list.event, status: 200)
    let id = operations.nextID
    operations.open(
      Operation(
        id: id, kind: .write, via: .unlogged, service: .none, instance: .none, client: .none,
        persistent: push.flags.contains(.persistent), requested: span, executed: nil, remote: .none,
        agent: .none, api: 0, status: 200, opener: push, evidence: [change.list.event]))
    operations.setService(id, change.service)
  }

  /// Gives its address to the offline instance behind a proxy that left a minute before its metadata expired.
  func learnFromMetadataExpiry(_ event: Event, _ cluster: ClusterState) {
    let fitting = hostlessDepartures.filter {
      $0.service == event.service
        && Tolerance.metadataExpiry.contains(event.at - $0.at)
    }
    guard fitting.count == 1, !event.instance.isNone, names.ip(fitting[0].client).isNone else {
      return
    }
    let (client, address) = (fitting[0].client, names.address(event.instance))
    guard let standIn = prior.standIns[event.service]?.first(where: { $0.address == address })
    else {
      return names.setHost(of: client, to: names.ip(event.instance))
    }
    if mayBe(client, standIn, cluster) {
      prior.replace(standIn, of: event.service, by: client, cluster)
    }
  }
}
