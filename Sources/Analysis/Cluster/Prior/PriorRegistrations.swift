package import Primitives

/// What later lines have shown about the instances that registered before the logs begin.
///
/// Such an instance is added to the base state of its service on each node, so that a replay has it from the start.
/// Until a line names its client, a stand-in takes that place.
struct PriorRegistrations: Sendable {
  struct StandIn: Sendable {
    var client: ClientID
    var address: AddressID
    var host: NameID
    /// False if the request that named it may have had no effect.
    var isProved: Bool
    /// True once a newer connection from the host has registered the service.
    var hasSuccessor = false
    /// The time at which an instance left that may have been this one.
    var doubtedSince: Instant?
    /// For the earlier connection of a provider, the time by which the nodes drop it.
    var expiry = Instant.distantFuture
  }

  /// The longest time from a disconnect to the line that shows which service its client published, in ms.
  private static let disconnectMemoryMs: Int64 = 10_000

  var standIns: [ServiceID: [StandIn]] = [:]
  /// Spares most lines a lookup in `standIns`.
  var everHadStandIns = IDSet<ServiceID>()
  /// The clients that each node is known to hold only from other lines; they may publish further services.
  var clients: [NodeID: IDSet<ClientID>] = [:]
  /// The recent disconnects of clients of which their node has logged no service.
  var disconnects: [Event] = []
  /// The same connections for the whole run, by node.
  var closed: [NodeID: IDSet<ClientID>] = [:]
  /// Connections made around a node's failure whose registration or removal changed the size of a list.
  var soleConnections = IDSet<ClientID>()
  /// Connections whose registration added more than one instance to a list.
  var batches = IDSet<ClientID>()
  /// The most instances of each service that can have been offline since before the logs.
  var hiddenAtStart: [ServiceID: Int32] = [:]
  /// The ids of the offlines in force whose instance is unknown, oldest first.
  var unnamedOfflines: [ServiceID: [Int]] = [:]
  /// The offline instances that left recently and whose host is unknown.
  var hostlessDepartures: [(service: ServiceID, client: ClientID, at: Instant)] = []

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

  mutating func expire(at now: Instant) {
    disconnects.removeAll { now - $0.at > Self.disconnectMemoryMs }
    for (service, all) in standIns {
      for index in all.indices where all[index].expiry <= now && all[index].doubtedSince == nil {
        standIns[service]?[index].doubtedSince = all[index].expiry
      }
    }
    hostlessDepartures.removeAll { now - $0.at > 2 * SyncDelays.metadataLifetime }
  }
}

// What the beginning of the logs leaves open.
extension ClusterState {
  /// How long the peers of a failed node keep its connections, in ms: `clientExpiredTime`, plus a check round.
  package static let deadConnectionMs: Int64 = 200_000

  /// True if naming-server.log covers the process that runs at `moment` from its start.
  package func isLoggedWhole(_ node: NodeID, at moment: Instant) -> Bool {
    let index = Int(node.rawValue)
    return nodes[index].isLoggedSinceStart(at: moment)
      && nodes[index].begin(of: .namingServer) <= nodes[index].processStart + NodeState.longestStart
  }

  /// True for a gRPC connection that was made before the logs of some node begin.
  func predatesLogs(_ client: ClientID) -> Bool {
    guard names.isConnection(client) else { return false }
    let made = Instant(names.epochMilliseconds(client))
    return (1..<nodeCount + 1).contains {
      let first = nodes[$0].begin(of: .namingServer)
      return made < (first < .distantFuture ? first : nodes[$0].firstSeen ?? made)
        && !isLoggedWhole(nodes[$0].node, at: made)
    }
  }

  /// True for a connection that may replace one to a failed node, which that node's peers still hold.
  package func isReconnect(_ client: ClientID) -> Bool {
    guard names.isConnection(client), !names.isStandIn(client) else { return false }
    if names.isSecondConnection(client) { return true }
    // Clients notice a crash before the peers do, and a host that went silent after up to a minute and a half.
    let made = Instant(names.epochMilliseconds(client))
    return connectivity.hasLostNode
      && connectivity.hasLostNode(in: (made - 90_000)...(made + 15_000))
  }

  package func isReconnect(_ new: ClientID, replacing old: ClientID) -> Bool {
    let (before, after) = (
      Instant(names.epochMilliseconds(old)), Instant(names.epochMilliseconds(new))
    )
    guard before < after, isReconnect(new) else { return false }
    return names.isSecondConnection(new)
      || connectivity.hasLostNode(in: (before + 1)...(after + 15_000))
        && after - before > SyncDelays.usual
  }

  /// True for a connection that was made within the logs and replaces no earlier one.
  func isNewProvider(_ client: ClientID) -> Bool {
    names.isConnection(client) && !names.isStandIn(client) && !predatesLogs(client)
      && !names.isSecondConnection(client)
      && (!isReconnect(client) || prior.soleConnections.contains(client))
  }

  /// The time until which a node may still hold an unlogged connection of the provider that left; nil if it has none.
  func expiryOfEarlierConnection(of removal: VisibilityTransition) -> Instant? {
    guard isReconnect(removal.client), !prior.soleConnections.contains(removal.client),
      !isLoggedWhole(removal.cause.node, at: removal.changedAt)
    else { return nil }
    return Instant(names.epochMilliseconds(removal.client)) + Self.deadConnectionMs
  }

  /// True if the absence of pre-votes shows that a node had a raft leader.
  func wouldLogRaftTrouble(_ node: NodeID) -> Bool {
    begin(of: .alipayJraft, on: node) < .distantFuture || isRaftQuiet(on: node)
  }

  /// True if a node has no raft log because nothing happened.
  ///
  /// Raft writes nothing while it works, but it does write at a start, and all nodes write when one has trouble.
  package func isRaftQuiet(on node: NodeID) -> Bool {
    let index = Int(node.rawValue)
    return nodes[index].processStart == .distantPast
      && NodeState.connectionCheckLogs.contains(where: nodes[index].isSteady)
      && nodes[...nodeCount].allSatisfy {
        $0.begin(of: .alipayJraft) == .distantFuture
          && $0.begin(of: .protocolRaft) == .distantFuture
      }
  }
}
