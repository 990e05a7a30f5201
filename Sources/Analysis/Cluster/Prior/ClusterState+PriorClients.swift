import Primitives

// Evidence that works backwards: lines about a client that show what it published before the logs begin.
extension ClusterState {
  /// True if a `Client remove` is from a connection whose whole life is in the log and that does not publish the service.
  ///
  /// Nacos logs the line in any case (`AbstractClient.removeServiceInstance`), as for a stop hook with its own connection.
  @inline(__always)
  func removesNothing(_ event: inout Event) -> Bool {
    !publishes(event.client, event.service, on: event.node)
      && knowsClient(event.client, on: event.node)
      && !predatesLogs(event.client)
  }

  /// Learns from a `Client remove` before it is applied, and returns true if it is the provider's own deregistration.
  func learnFromRemoval(_ event: inout Event) -> Bool {
    let (client, index) = (event.client, Int(event.node.rawValue))
    if massDepartures.confirm(client, on: event.node) { return false }
    let isKnown = nodes[index].knowsClient(client)
    // Nacos logs this line on the node with the connection. Peers may log only the disconnect.
    let isUnlogged =
      servicesByClient[index].isNew(client)
      || !publishes(client, event.service, on: event.node)
        && prior.clients[event.node]?.contains(client) == true
    let isFirstLine = isUnlogged && (!isKnown || predatesLogs(client))
    let isConnection = names.isConnection(client)
    let isUnknownOwner =
      isConnection && !isKnown && mayHaveConnection(&event, isFirstLine: isFirstLine)
    let isMass =
      (isFirstLine || isConnection && !isKnown)
      && massDepartures.count(at: event.at, logsBegin: nodes[index].firstSeen ?? event.at)
    if isMass, isFirstLine || isUnknownOwner, !isRequested(&event) {
      massDepartures.watch(event, isDeregistration: isUnknownOwner)
      return false
    }
    if isFirstLine { addPriorClient(client, of: event.service) }
    return isUnknownOwner
      || isConnection && isKnown && nodes[index].isNative(client) && !isOverwritten(event)
  }

  /// True if the node that removes a connection of which it has logged nothing is the one that has it.
  private func mayHaveConnection(_ event: inout Event, isFirstLine: Bool) -> Bool {
    // A peer logs a sync before the removal, or does so after the node with the connection.
    let wouldShowCopy =
      begin(of: .namingDistro, on: event.node) < .distantFuture
      || nodeCount > 1 && isFirstLine && unreadMemberCount(at: event.at) == 0
    let client = event.client
    return wouldShowCopy && !isLoggedWhole(event.node, at: event.at)
      && !operations.ids(of: event.service).contains {
        operations[$0].client == client && operations[$0].via == .grpc
      }
  }

  /// True if a request has named an instance of the service on the client's host.
  private func isRequested(_ removal: inout Event) -> Bool {
    let host = names.ip(removal.client)
    return operations.ids(of: removal.service).contains {
      !operations[$0].instance.isNone && names.ip(operations[$0].instance) == host
    }
  }

  /// Evaluates the departures of a mass departure that some node has not logged in time.
  func learnFromMissedDepartures() {
    guard massDepartures.isWatching else { return }
    let logging = (1...nodeCount).lazy.map { NodeID(UInt16($0)) }
      .filter { self.begin(of: .namingServer, on: $0) < .distantFuture }
    let limit = now - SyncDelays.lagLimit(isV1: false)
    for missed in massDepartures.takeMissed(before: limit, by: logging) {
      let (client, service) = (missed.event.client, missed.event.service)
      let left = Array(logging).filter {
        missed.isSeen(by: $0) && !publishes(client, service, on: $0)
      }
      addPriorClient(client, of: service)
      for node in left { _ = servicesByClient[Int(node.rawValue)].remove(client, service) }
      if missed.isDeregistration { grpcRemoval(missed.event) }
    }
  }

  /// Learns from a client's first `Client change` for a service.
  @inline(__always)
  func learnFromRegistration(_ event: inout Event) {
    if prior.hasStandIns(event.service) { markSuccessor(event.client, of: event.service) }
    // A restarted node names the services of all clients that it loads from its peers.
    let index = Int(event.node.rawValue)
    if nodes[index].processStart > event.at - NodeState.longestStart, predatesLogs(event.client) {
      addPriorClient(event.client, of: event.service)
    }
  }

  private func markSuccessor(_ client: ClientID, of service: ServiceID) {
    guard let index = prior.standIns[service]?.firstIndex(where: { $0.host == names.ip(client) }),
      names.isConnection(client), !predatesLogs(client)
    else { return }
    prior.standIns[service]?[index].hasSuccessor = true
  }

  /// Remembers the disconnect of a client whose services the node has not logged.
  func learnFromDisconnect(_ event: inout Event) {
    let client = event.client
    massDepartures.confirm(client, on: event.node)
    guard !isLoggedWhole(event.node, at: event.at),
      !names.isConnection(client) || predatesLogs(client)
    else { return }
    defer {
      if names.isConnection(client) { prior.closed[event.node, default: IDSet()].insert(client) }
    }
    guard servicesByClient[Int(event.node.rawValue)].isNew(client) else { return }
    // The old connection of a provider that has reconnected leaves no trace in the size of a list.
    for (service, standIns) in prior.standIns {
      let host = names.ip(client)
      if standIns.contains(where: {
        $0.host == host && $0.hasSuccessor
          || $0.address == names.address(client) && !$0.address.isNone
      }) {
        addPriorClient(client, of: service)
      }
    }
    guard servicesByClient[Int(event.node.rawValue)].isNew(client) else { return }
    prior.disconnects.append(event)
  }

  func learnHost(_ event: Event) {
    // A client that finds no address of its own reports one of these.
    let host = names.text(event.name)
    guard host != "null", !host.hasPrefix("127.") else { return }
    names.recordProxied(event.client, from: event.name)
  }

  /// Gives its address to the offline instance behind a proxy that left a minute before its metadata expired.
  func learnFromMetadataExpiry(_ event: Event) {
    let lifetime = SyncDelays.metadataLifetime
    let fitting = prior.hostlessDepartures.filter {
      $0.service == event.service
        && (lifetime - 3_000...lifetime + 8_000).contains(event.at - $0.at)
    }
    guard fitting.count == 1, !event.instance.isNone, names.ip(fitting[0].client).isNone else {
      return
    }
    names.setHost(of: fitting[0].client, to: names.ip(event.instance))
  }

  /// The nodes that may hold clients of which they have logged no registration.
  private var nodesWithUnloggedClients: [NodeID] {
    servers.filter { nodes[Int($0.rawValue)].firstSeen != nil && !isLoggedWhole($0, at: now) }
  }

  /// Records that a client has published `service` since before the logs, on each node that has no line about it.
  func addPriorClient(_ client: ClientID, of service: ServiceID) {
    guard !service.isNone else { return }
    var isNew = false
    for node in nodesWithUnloggedClients {
      let index = Int(node.rawValue)
      let disconnect = prior.disconnects.last { $0.node == node && $0.client == client }
      guard servicesByClient[index].isNew(client) || prior.clients[node]?.contains(client) == true,
        disconnect != nil || prior.closed[node]?.contains(client) != true,
        knownView(service, node).flatMap({ views.views[$0].base.clients[client] }) == nil,
        servicesByClient[index].add(client, service)
      else { continue }
      isNew = true
      prior.clients[node, default: IDSet()].insert(client)
      hold(client, of: service, on: node)
      guard var disconnect else { continue }
      _ = servicesByClient[index].remove(client, service)
      recordObservation(&disconnect, .remove, service: service, marks: .byDisconnect)
    }
    guard isNew else { return }
    consumerNamespaces.recordServed(service, at: names.ip(client))
    let fitting = (prior.standIns[service] ?? []).filter {
      names.isConnection(client) ? $0.host == names.ip(client) : $0.address == names.address(client)
    }
    if fitting.count == 1 { replace(fitting[0], of: service, by: client) }
  }

  /// Adds a client to the base state of a node's view.
  private func hold(_ client: ClientID, of service: ServiceID, on node: NodeID) {
    let view = viewSlot(service, node)
    views.changeBase(of: view) { base in
      let isShown = base.published >= 0 && base.hiddenCount == 0
      guard base.clients.add(client, isShown ? .shown : .unknown), base.published >= 0 else {
        return
      }
      base.unloggedCount -= 1
    }
  }

  /// Adds a stand-in for an instance that a request names, unless a line shows its client.
  func addStandIn(for instance: InstanceID, isProved: Bool) {
    let (service, host) = (names.service(instance), names.ip(instance))
    guard !instance.isNone, !consumerNamespaces.wasServed(service, at: host),
      !nodes[...nodeCount].contains(where: \.hasDatum)
    else { return }
    add(
      .init(client: .none, address: names.address(instance), host: host, isProved: isProved),
      of: service)
  }

  /// Adds a stand-in for the earlier connection of a provider whose removal left the size of a list unchanged.
  func addStandIn(forEarlierConnectionOf client: ClientID, of service: ServiceID) {
    let host = names.ip(client)
    guard !host.isNone, prior.standIns[service]?.contains(where: { $0.host == host }) != true else {
      return
    }
    add(
      .init(
        client: .none, address: .none, host: host, isProved: true, hasSuccessor: true,
        expiry: Instant(names.epochMilliseconds(client)) + Self.deadConnectionMs),
      of: service)
  }

  private func add(_ new: PriorRegistrations.StandIn, of service: ServiceID) {
    let holders = nodesWithUnloggedClients
    guard !holders.isEmpty else { return }
    var standIn = new
    standIn.client = names.standIn(address: new.address, host: new.host)
    if let index = prior.standIns[service]?.firstIndex(where: { $0.client == standIn.client }) {
      if new.isProved { prior.standIns[service]?[index].isProved = true }
      return
    }
    prior.standIns[service, default: []].append(standIn)
    prior.everHadStandIns.insert(service)
    for node in holders { hold(standIn.client, of: service, on: node) }
  }

  /// Lets the client that a stand-in turned out to be take its place.
  func replace(_ standIn: PriorRegistrations.StandIn, of service: ServiceID, by client: ClientID) {
    prior.standIns[service]?.removeAll { $0.client == standIn.client }
    if prior.standIns[service]?.isEmpty == true { prior.standIns[service] = nil }
    names.setHost(of: client, to: standIn.host)
    consumerNamespaces.recordServed(service, at: standIn.host)
    let isOld = !names.isConnection(client) || predatesLogs(client) || standIn.hasSuccessor
    for view in viewsOfService[service] ?? [] {
      let index = Int(views.views[Int(view)].node.rawValue)
      let isLogged = !servicesByClient[index].isNew(client)
      views.changeBase(of: Int(view)) { base in
        guard let visibility = base.clients.remove(standIn.client) else { return }
        if isOld, isLogged, base.clients.add(client, visibility) { return }
        if visibility == .hidden, base.clients[client] != nil { base.clients[client] = .hidden }
        if base.published >= 0 { base.unloggedCount += 1 }
      }
    }
  }
}
