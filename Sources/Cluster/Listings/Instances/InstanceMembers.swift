import Events
import Primitives

/// Decides which members and requests belong to an instance.
///
/// The port that a gRPC connection publishes is not logged, so the connection counts for every instance on its host
/// that is not registered over HTTP. Successive connections may publish the same instance.
final class InstanceMembers {
  let key: InstanceKey
  /// `.none` if no line names the port.
  let instance: InstanceID
  /// The ids of the writes to the instance, oldest first.
  private(set) var writes: [Int] = []
  /// The id of the last write that may have been about the instance.
  private(set) var lastPossibleWrite: Int?
  /// The other named instances that a connection from the host may publish.
  private(set) var neighbours: [InstanceID] = []
  /// True if some node logged a registration that can be this instance.
  private(set) var wasRegistered = false
  /// True if some node's retained lines or base state have the instance.
  private(set) var isRetained = false
  /// True if all its members are connections that were made within the logs, so that each node logs its registration.
  private(set) var isNew = false
  private var members = IDMap<ServiceMember, Bool>()

  init(_ key: InstanceKey, _ lines: [HostLines], _ history: ServiceHistory) {
    let (cluster, names) = (history.cluster, history.names)
    self.key = key
    instance = names.knownInstance(key.service, key.address) ?? .none
    let all = HostLines.members(of: lines)
    var heldByAddress = IDMap<AddressID, Bool>()
    for member in all {
      switch member {
      case .instance(let other) where history.replays.contains { $0.state.instances[other] != nil }:
        heldByAddress[names.address(other)] = true
      case .client(let client)
      where !names.isConnection(client) && !names.isStandIn(client)
        && history.replays.contains { $0.state.clients[client] != nil }:
        heldByAddress[names.address(client)] = true
      default: break
      }
    }
    func isHeldByAddress(_ other: InstanceID) -> Bool {
      heldByAddress[names.address(other)] != nil
    }
    let atHost = key.host.isNone ? [] : cluster.named.of(key.service, at: key.host)
    let takesConnections = instance.isNone || !isHeldByAddress(instance)
    for member in all {
      let isOwn =
        switch member {
        case .instance(let other): other == instance
        case .client(let client): has(client, takesConnections, cluster)
        }
      if isOwn { members[member] = true }
    }
    if !instance.isNone, takesConnections {
      neighbours = atHost.filter { $0 != instance && !isHeldByAddress($0) }
    }
    isRetained = !members.isEmpty
    isNew =
      isRetained
      && members.allSatisfy {
        if case .client(let client) = $0.key {
          cluster.clients.isNewProvider(client)
        } else {
          false
        }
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

  var count: Int { members.count }

  func contains(_ member: ServiceMember) -> Bool { members[member] != nil }

  /// True if a node has held one of the clients, whether or not it still does.
  func wasHeld(on node: NodeID, _ cluster: ClusterState) -> Bool {
    members.keys.contains {
      if case .client(let client) = $0 {
        !cluster.servicesByClient[node].isNew(client)
      } else {
        false
      }
    }
  }

  /// True if the key is one connection, and an earlier one publishes the same instance.
  var hasEarlierConnection: Bool {
    !key.client.isNone && count > (contains(.client(key.client)) ? 1 : 0)
  }

  private func has(_ client: ClientID, _ takesConnections: Bool, _ cluster: ClusterState) -> Bool {
    let names = cluster.names
    if client.isNone { return !instance.isNone }
    if !key.client.isNone {
      // The connection that the same provider had before it reconnected counts too.
      return client == key.client
        || !key.host.isNone
          && (names.isStandIn(client)
            || names.isConnection(client)
              && cluster.clients.isReconnect(key.client, replacing: client))
    }
    if names.isConnection(client) { return takesConnections }
    return names.address(client) == key.address || key.address.isNone && names.isStandIn(client)
  }

  private func sortWrites(_ history: ServiceHistory) {
    let operations = history.cluster.operations
    for id in history.writes(to: key.host) {
      let (target, client) = (operations[id].instance, operations[id].client)
      if !target.isNone {
        if target == instance || key.address.isNone { writes.append(id) }
      } else if key.client.isNone || key.client == client || operations[id].via != .grpc {
        if neighbours.isEmpty, !key.host.isNone || key.client == client {
          writes.append(id)
        } else if !operations[id].kind.isRemoval {
          lastPossibleWrite = id
        }
      }
    }
    if let unnamed = history.writes.unnamed.last,
      !lastPossibleWrite.map(operations.start(of:)).happened(after: operations.start(of: unnamed))
    {
      lastPossibleWrite = unnamed
    }
  }
}
