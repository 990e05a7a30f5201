import Events
import Primitives

/// Learns from later lines which instances registered before the logs begin.
///
/// Such an instance is added to the base state of its service on each node, so that a replay has it from the start.
/// Until a line names its client, a stand-in takes that place.
final class PriorRegistrations {
  struct StandIn: Sendable {
    var client: ClientID
    var address: AddressID
    var host: NameID
    /// False if the request that named it may have had no effect.
    var isProved: Bool
    /// The time at which the lines showed that the instance exists.
    var namedAt = Instant.distantPast
    /// True once a newer connection from the host has registered the service.
    var hasSuccessor = false
    /// The time at which an instance left that may have been this one.
    var doubtedSince: Instant?
    /// For the earlier connection of a provider, the time by which the nodes drop it.
    var expiry = Instant.distantFuture
  }

  /// The longest time from a disconnect to the line that shows which service its client published, in ms.
  private static let disconnectMemoryMs = OwnDuration.seconds(10)

  private let names: SymbolTable
  private(set) var massDepartures = MassDepartures()
  private(set) var standIns: [ServiceID: [StandIn]] = [:]
  /// Spares most lines a lookup in `standIns`.
  private var everHadStandIns = IDSet<ServiceID>()
  /// The clients that each node is known to hold only from other lines; they may publish further services.
  private var clients: [NodeID: IDSet<ClientID>] = [:]
  /// The recent disconnects of clients of which their node has logged no service.
  private(set) var disconnects: [Event] = []
  /// The same connections for the whole run, by node.
  private var closed: [NodeID: IDSet<ClientID>] = [:]

  init(names: SymbolTable) { self.names = names }

  @inline(__always)
  func hasStandIns(_ service: ServiceID) -> Bool {
    everHadStandIns.contains(service) && standIns[service] != nil
  }

  /// The time since which one of these members may have left without a line that names it.
  func doubt(about members: some Collection<ServiceMember>, of service: ServiceID) -> Instant? {
    guard hasStandIns(service), members.count == 1, case .client(let client)? = members.first else {
      return nil
    }
    return standIns[service]?.first { $0.client == client }?.doubtedSince
  }

  /// True if only a request and a list without an earlier one show that the instance exists.
  func isUnproved(_ key: InstanceKey) -> Bool {
    standIns[key.service]?.contains { $0.address == key.address && !$0.isProved } ?? false
  }

  func expire(at now: Instant) {
    disconnects.removeAll { now - $0.at > Self.disconnectMemoryMs }
    for (service, all) in standIns {
      for index in all.indices where all[index].expiry <= now && all[index].doubtedSince == nil {
        standIns[service]?[index].doubtedSince = all[index].expiry
      }
    }
  }

  /// Learns from any `Client change`.
  @inline(__always)
  func learnFromChange(_ event: inout Event) {
    massDepartures.confirm(event.client, on: event.node)
  }

  /// Learns from a `Client remove` before it is applied, and returns true if it is the provider's own deregistration.
  func learnFromRemoval(_ event: inout Event, _ cluster: ClusterState) -> Bool {
    let (client, node) = (event.client, event.node)
    if massDepartures.confirm(client, on: event.node) { return false }
    let isKnown = cluster.nodes[node].knowsClient(client)
    // Nacos logs this line on the node with the connection. Peers may log only the disconnect.
    let isUnlogged =
      cluster.servicesByClient[node].isNew(client)
      || !cluster.clients.publishes(client, event.service, on: event.node)
        && clients[event.node]?.contains(client) == true
    let isFirstLine = isUnlogged && (!isKnown || cluster.clients.predatesLogs(client))
    let isConnection = names.isConnection(client)
    let isUnknownOwner =
      isConnection && !isKnown && mayHaveConnection(&event, isFirstLine: isFirstLine, cluster)
    let isMass =
      (isFirstLine || isConnection && !isKnown)
      && massDepartures.count(at: event.at, logsBegin: cluster.nodes[node].firstSeen ?? event.at)
    if isMass, isFirstLine || isUnknownOwner, !isRequested(&event, cluster) {
      massDepartures.watch(event, isDeregistration: isUnknownOwner)
      return false
    }
    if isFirstLine { addClient(client, of: event.service, cluster) }
    return isUnknownOwner
      || isConnection && isKnown && cluster.clients.isNative(client, on: event.node)
        && !cluster.clients.isOverwritten(event)
  }

  /// True if the node that removes a connection of which it has logged nothing is the one that has it.
  private func mayHaveConnection(_ event: inout Event, isFirstLine: Bool, _ cluster: ClusterState)
    -> Bool
  {
    // A peer logs a sync before the removal, or does so after the node with the connection.
    let wouldShowCopy =
      cluster.coverage.has(.namingDistro, on: event.node)
      || cluster.nodeCount > 1 && isFirstLine
        && cluster.coverage.unreadMemberCount(at: event.at) == 0
    let client = event.client
    return wouldShowCopy && !cluster.coverage.showsAllRegistrations(on: event.node, at: event.at)
      && !cluster.operations.ids(of: event.service).contains {
        cluster.operations[$0].client == client && cluster.operations[$0].via == .grpc
      }
  }

  /// True if a request has named an instance of the service on the client's host.
  private func isRequested(_ removal: inout Event, _ cluster: ClusterState) -> Bool {
    let host = names.ip(removal.client)
    return cluster.operations.ids(of: removal.service).contains {
      !cluster.operations[$0].instance.isNone && names.ip(cluster.operations[$0].instance) == host
    }
  }

  /// Evaluates the departures of a mass departure that some node has not logged in time.
  func learnFromMissedDepartures(_ cluster: ClusterState) {
    guard massDepartures.isWatching else { return }
    let logging = cluster.servers.lazy.filter { cluster.coverage.has(.namingServer, on: $0) }
    let limit = cluster.now - Tolerance(isV1: false).lag
    for missed in massDepartures.takeMissed(before: limit, by: logging) {
      let (client, service) = (missed.event.client, missed.event.service)
      let left = Array(logging).filter {
        missed.isSeen(by: $0) && !cluster.clients.publishes(client, service, on: $0)
      }
      addClient(client, of: service, cluster)
      for node in left { _ = cluster.servicesByClient[node].remove(client, service) }
      if missed.isDeregistration { cluster.requestReader.recordGRPCRemoval(missed.event) }
    }
  }

  /// Learns from a client's first `Client change` for a service.
  @inline(__always)
  func learnFromRegistration(_ event: inout Event, _ cluster: ClusterState) {
    if hasStandIns(event.service) { markSuccessor(event.client, of: event.service, cluster) }
    // A restarted node names the services of all clients that it loads from its peers.
    if cluster.nodes[event.node].processStart > event.at - Tolerance.longestStart,
      cluster.clients.predatesLogs(event.client)
    {
      addClient(event.client, of: event.service, cluster)
    }
  }

  private func markSuccessor(_ client: ClientID, of service: ServiceID, _ cluster: ClusterState) {
    guard let index = standIns[service]?.firstIndex(where: { $0.host == names.ip(client) }),
      names.isConnection(client), !cluster.clients.predatesLogs(client)
    else { return }
    standIns[service]?[index].hasSuccessor = true
  }

  /// Remembers the disconnect of a client whose services the node has not logged.
  func learnFromDisconnect(_ event: inout Event, _ cluster: ClusterState) {
    let client = event.client
    massDepartures.confirm(client, on: event.node)
    guard !cluster.coverage.showsAllRegistrations(on: event.node, at: event.at),
      !names.isConnection(client) || cluster.clients.predatesLogs(client)
    else { return }
    defer {
      if names.isConnection(client) { closed[event.node, default: IDSet()].insert(client) }
    }
    guard cluster.servicesByClient[event.node].isNew(client) else { return }
    // The old connection of a provider that has reconnected leaves no trace in the size of a list.
    for (service, standIns) in standIns {
      let host = names.ip(client)
      if standIns.contains(where: {
        $0.host == host && $0.hasSuccessor
          || $0.address == names.address(client) && !$0.address.isNone
      }) {
        addClient(client, of: service, cluster)
      }
    }
    guard cluster.servicesByClient[event.node].isNew(client) else { return }
    disconnects.append(event)
  }

  /// Records that a client has published `service` since before the logs, on each node that has no line about it.
  func addClient(_ client: ClientID, of service: ServiceID, _ cluster: ClusterState) {
    guard !service.isNone else { return }
    var isNew = false
    for node in cluster.coverage.nodesWithUnloggedClients {
      let disconnect = disconnects.last { $0.node == node && $0.client == client }
      guard cluster.servicesByClient[node].isNew(client) || clients[node]?.contains(client) == true,
        disconnect != nil || closed[node]?.contains(client) != true,
        cluster.views.knownSlot(service, node).flatMap({
          cluster.views.views[$0].base.clients[client]
        }) == nil, cluster.servicesByClient[node].add(client, service)
      else { continue }
      isNew = true
      clients[node, default: IDSet()].insert(client)
      hold(client, of: service, on: node, cluster)
      guard var disconnect else { continue }
      _ = cluster.servicesByClient[node].remove(client, service)
      cluster.recordObservation(&disconnect, .remove, service: service, marks: .byDisconnect)
    }
    guard isNew else { return }
    cluster.consumerNamespaces.recordServed(service, at: names.ip(client))
    let fitting = (standIns[service] ?? []).filter {
      names.isConnection(client) ? $0.host == names.ip(client) : $0.address == names.address(client)
    }
    if fitting.count == 1 { replace(fitting[0], of: service, by: client, cluster) }
  }

  /// Adds a client to the base state of a node's view.
  private func hold(
    _ client: ClientID, of service: ServiceID, on node: NodeID, _ cluster: ClusterState
  ) {
    let view = cluster.views.slot(service, node)
    cluster.leadingClients.insert(client, of: service, names)
    let isShown =
      cluster.views.views[view].base.published >= 0
      && cluster.views.views[view].base.hiddenCount == 0
    cluster.views.changeBase(of: view, at: names.ip(client), names) { base in
      guard base.clients.add(client, isShown ? .shown : .unknown), base.published >= 0 else {
        return
      }
      base.unloggedCount -= 1
    }
  }

  /// Whether no line shows the client of an instance, and no stand-in is proved to take its place.
  func needsStandIn(_ instance: InstanceID, _ cluster: ClusterState) -> Bool {
    let (service, address) = (names.service(instance), names.address(instance))
    return !instance.isNone && !cluster.consumerNamespaces.wasServed(service, at: names.ip(address))
      && !cluster.servers.contains { cluster.nodes[$0].hasDatum }
      && standIns[service]?.contains { $0.address == address && $0.isProved } != true
  }

  /// Adds a stand-in for an instance that a request names, unless a line shows its client.
  func addStandIn(for instance: InstanceID, isProved: Bool, _ cluster: ClusterState) {
    guard needsStandIn(instance, cluster) else { return }
    let (service, host) = (names.service(instance), names.ip(instance))
    add(
      .init(client: .none, address: names.address(instance), host: host, isProved: isProved),
      of: service, cluster)
  }

  /// Adds a stand-in for the earlier connection of a provider whose removal left the size of a list unchanged.
  func addStandIn(
    forEarlierConnectionOf client: ClientID, of service: ServiceID, _ cluster: ClusterState
  ) {
    let host = names.ip(client)
    guard !host.isNone, standIns[service]?.contains(where: { $0.host == host }) != true else {
      return
    }
    add(
      .init(
        client: .none, address: .none, host: host, isProved: true, hasSuccessor: true,
        expiry: Instant(names.epochMilliseconds(client)) + Tolerance.deadConnection),
      of: service, cluster)
  }

  private func add(_ new: StandIn, of service: ServiceID, _ cluster: ClusterState) {
    let holders = cluster.coverage.nodesWithUnloggedClients
    guard !holders.isEmpty else { return }
    var standIn = new
    standIn.namedAt = cluster.now
    standIn.client = names.standIn(address: new.address, host: new.host)
    if let index = standIns[service]?.firstIndex(where: { $0.client == standIn.client }) {
      if new.isProved { standIns[service]?[index].isProved = true }
      return
    }
    standIns[service, default: []].append(standIn)
    everHadStandIns.insert(service)
    for node in holders { hold(standIn.client, of: service, on: node, cluster) }
  }

  /// Lets the client that a stand-in turned out to be take its place.
  func replace(
    _ standIn: StandIn, of service: ServiceID, by client: ClientID, _ cluster: ClusterState
  ) {
    standIns[service]?.removeAll { $0.client == standIn.client }
    if standIns[service]?.isEmpty == true { standIns[service] = nil }
    names.setHost(of: client, to: standIn.host)
    cluster.leadingClients.insert(client, of: service, names)
    cluster.consumerNamespaces.recordServed(service, at: standIn.host)
    let isOld =
      !names.isConnection(client) || cluster.clients.predatesLogs(client) || standIn.hasSuccessor
    for view in cluster.viewsOfService[service] ?? [] {
      let node = cluster.views.views[Int(view)].node
      let isLogged = !cluster.servicesByClient[node].isNew(client)
      cluster.views.changeBase(of: Int(view), at: standIn.host, names) { base in
        guard let visibility = base.clients.remove(standIn.client) else { return }
        if isOld, isLogged, base.clients.add(client, visibility) { return }
        if visibility == .hidden, base.clients[client] != nil { base.clients[client] = .hidden }
        if base.published >= 0 { base.unloggedCount += 1 }
      }
    }
  }

  func doubtStandIns(of service: ServiceID, at list: Instant, where mayHaveLeft: (StandIn) -> Bool)
  {
    for (index, standIn) in (standIns[service] ?? []).enumerated()
    where standIn.doubtedSince == nil && mayHaveLeft(standIn) {
      standIns[service]?[index].doubtedSince = list - Tolerance.listBefore
    }
  }
}
