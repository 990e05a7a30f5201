import Primitives

/// An entry of a service on a node: an instance on 1.x, a client on later versions.
enum ServiceMember: Hashable {
  case instance(InstanceID)
  case client(ClientID)
}

/// What one node's replay has about the members of a service on one host.
struct HostLines {
  /// The members before the retained lines.
  var base: [(member: ServiceMember, visibility: ServiceView.Visibility)] = []
  var transitions: [VisibilityTransition] = []
  var revisions: [ServiceReplay.Revision] = []

  /// Sorts the lines of all nodes by host; each value has one element per server.
  static func index(of history: ServiceHistory, only wanted: NameID? = nil)
    -> [NameID: [HostLines]]
  {
    let (names, count) = (history.names, history.cluster.nodeCount)
    var index: [NameID: [HostLines]] = [:]
    for replay in history.replays {
      let node = Int(replay.node.rawValue) - 1
      func add(_ instance: InstanceID, _ client: ClientID, _ body: (inout HostLines) -> Void) {
        let host = instance.isNone ? names.ip(client) : names.ip(instance)
        guard wanted ?? host == host else { return }
        body(&index[host, default: Array(repeating: HostLines(), count: count)][node])
      }
      for (instance, visibility) in replay.base.instances {
        add(instance, .none) { $0.base.append((.instance(instance), visibility)) }
      }
      for (client, visibility) in replay.base.clients {
        add(.none, client) { $0.base.append((.client(client), visibility)) }
      }
      for one in replay.transitions {
        // A list that changed for a request's unlogged target names neither an instance nor a client.
        let isUnlogged = one.client.isNone && one.instance.isNone && one.operation >= 0
        let instance =
          isUnlogged ? history.cluster.operations[one.operation].instance : one.instance
        add(instance, one.client) { $0.transitions.append(one) }
      }
      for one in replay.revisions { add(one.instance, one.client) { $0.revisions.append(one) } }
    }
    return index
  }

  /// The members that the lines name; some may be repeated.
  fileprivate var members: [ServiceMember] {
    base.map(\.member) + transitions.map(\.member) + revisions.map(\.member)
  }
}

extension VisibilityTransition {
  var member: ServiceMember { instance.isNone ? .client(client) : .instance(instance) }
}

extension ServiceReplay.Revision {
  var member: ServiceMember { instance.isNone ? .client(client) : .instance(instance) }
}

/// Decides which members and requests belong to an instance.
///
/// The port that a gRPC connection publishes is not logged, so the connection counts for every instance on its host
/// that is not registered over HTTP. Successive connections may publish the same instance.
struct InstanceMembers {
  let key: InstanceKey
  /// `.none` if no line names the port.
  let instance: InstanceID
  /// The ids of the writes to the instance, oldest first.
  private(set) var writes: [Int] = []
  /// The ids of the writes that may have been about the instance, oldest first.
  private(set) var possibleWrites: [Int] = []
  /// The other named instances that a connection from the host may publish.
  private(set) var neighbours: [InstanceID] = []
  /// True if some node logged a registration that can be this instance.
  private(set) var wasRegistered = false
  /// True if some node's retained lines or base state have the instance.
  private(set) var isRetained = false
  /// True if all its members are connections that were made within the logs, so that each node logs its registration.
  private(set) var isNew = false
  private var members: Set<ServiceMember> = []

  init(_ key: InstanceKey, _ lines: [HostLines], _ history: ServiceHistory) {
    let (cluster, names) = (history.cluster, history.names)
    self.key = key
    instance = names.knownInstance(key.service, key.address) ?? .none
    let all = Set(lines.flatMap(\.members))
    var heldByAddress: Set<AddressID> = []
    for member in all {
      switch member {
      case .instance(let other) where history.replays.contains { $0.state.instances[other] != nil }:
        heldByAddress.insert(names.address(other))
      case .client(let client)
      where !names.isConnection(client) && !names.isStandIn(client)
        && history.replays.contains { $0.state.clients[client] != nil }:
        heldByAddress.insert(names.address(client))
      default: break
      }
    }
    func isHeldByAddress(_ other: InstanceID) -> Bool {
      heldByAddress.contains(names.address(other))
    }
    let atHost = key.host.isNone ? [] : cluster.named(key.service, at: key.host)
    let takesConnections = instance.isNone || !isHeldByAddress(instance)
    for member in all {
      let isOwn =
        switch member {
        case .instance(let other): other == instance
        case .client(let client): has(client, takesConnections, cluster)
        }
      if isOwn { members.insert(member) }
    }
    if !instance.isNone, takesConnections {
      neighbours = atHost.filter { $0 != instance && !isHeldByAddress($0) }
    }
    isRetained = !members.isEmpty
    isNew =
      isRetained
      && members.allSatisfy {
        if case .client(let client) = $0 { cluster.isNewProvider(client) } else { false }
      }
    wasRegistered =
      isRetained || cluster.marks.everHeld.contains(instance)
      || cluster.consumerNamespaces.wasServed(key.service, at: key.host)
        && !history.hadHTTPInstance(at: key.host)
    sortWrites(history)
  }

  /// The target of an offline that no line names.
  init(unnamed operation: Operation, _ history: ServiceHistory) {
    key = InstanceKey(operation.service, client: .none, history.names)
    instance = .none
    writes = [operation.id]
    (wasRegistered, isRetained) = (true, true)
  }

  func contains(_ member: ServiceMember) -> Bool { members.contains(member) }

  /// True if a node has held one of the clients, whether or not it still does.
  func wasHeld(on index: Int, _ cluster: ClusterState) -> Bool {
    members.contains {
      if case .client(let client) = $0 {
        !cluster.servicesByClient[index + 1].isNew(client)
      } else {
        false
      }
    }
  }

  /// True if the key is one connection, and an earlier one publishes the same instance.
  var hasEarlierConnection: Bool {
    !key.client.isNone && members.contains { $0 != .client(key.client) }
  }

  private func has(_ client: ClientID, _ takesConnections: Bool, _ cluster: ClusterState) -> Bool {
    let names = cluster.names
    if client.isNone { return !instance.isNone }
    if !key.client.isNone {
      // The connection that the same provider had before it reconnected counts too.
      return client == key.client
        || !key.host.isNone
          && (names.isStandIn(client)
            || names.isConnection(client) && cluster.isReconnect(key.client, replacing: client))
    }
    if names.isConnection(client) { return takesConnections }
    return names.address(client) == key.address || key.address.isNone && names.isStandIn(client)
  }

  private mutating func sortWrites(_ history: ServiceHistory) {
    let (operations, names) = (history.cluster.operations, history.names)
    for id in history.writes.named {
      let (target, client) = (operations[id].instance, operations[id].client)
      guard (target.isNone ? names.ip(client) : names.ip(target)) == key.host else { continue }
      if !target.isNone {
        if target == instance || key.address.isNone { writes.append(id) }
      } else if key.client.isNone || key.client == client || operations[id].via != .grpc {
        if neighbours.isEmpty, !key.host.isNone || key.client == client {
          writes.append(id)
        } else if !operations[id].kind.isRemoval {
          possibleWrites.append(id)
        }
      }
    }
    possibleWrites += history.writes.unnamed
    possibleWrites.sort { operations.start(of: $0) < operations.start(of: $1) }
  }
}
