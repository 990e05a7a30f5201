/// The registrations of one instance on one node.
struct NodeEvidence {
  /// The number of clients that may publish the instance, by their visibility in the node's last list.
  var shown = 0
  var hidden = 0
  var unknown = 0
  /// True if a 1.x datum gives the state, which includes `enabled`.
  var isDatum = false
  /// The times of the latest registration and visible change, if they are still known.
  var arrived: Instant?
  var changed: Instant?
  /// True if the latest retained change is a logged removal.
  var hasLeft = false
  /// True if the latest change is so recent that the node has not rebuilt its list yet.
  var awaitsPush = false

  var count: Int { shown + hidden + unknown }

  fileprivate mutating func add(_ visibility: ServiceView.Visibility) {
    switch visibility {
    case .shown: shown += 1
    case .hidden: hidden += 1
    case .unknown: unknown += 1
    }
  }
}

/// The registrations of one instance on all nodes, and the requests about it.
struct InstanceEvidence {
  var instance: InstanceID
  var host: NameID
  /// One entry per server, in node order.
  var nodes: [NodeEvidence]
  /// The ids of the writes to the instance, oldest first.
  var writes: [Int] = []
  /// The number of instances that a gRPC connection from the host may publish, including this one.
  var rivals = 1
  /// False if no node ever logged a registration that can be this instance.
  var wasRegistered = false
}

/// Sorts the clients, transitions and requests of a service by instance.
///
/// The port that a gRPC connection publishes is not logged, so it counts for every instance on its host that is not
/// registered over HTTP.
struct ServiceEvidence {
  /// One entry per server, in node order; nil if the node logged nothing about the service.
  private(set) var replays: [ServiceReplay?]
  private(set) var instances: [InstanceEvidence] = []
  /// The ids of the writes whose instance is unknown, oldest first.
  private(set) var unidentifiedWrites: [Int] = []

  private let names: SymbolTable
  private var byAddress: [AddressID: Int] = [:]
  /// The instances that a connection from each host may publish.
  private var byHost: [NameID: [Int]] = [:]

  init(
    _ service: ServiceID, instances known: [InstanceID], writes: [Int],
    at moment: Instant, _ cluster: ClusterState
  ) {
    names = cluster.names
    let all = cluster.replays(service, until: moment)
    replays = cluster.servers.map { node in all.first { $0.node == node } }
    var heldByAddress: Set<AddressID> = []
    for replay in all {
      for instance in replay.state.instances.keys { heldByAddress.insert(names.address(instance)) }
      for (client, _) in replay.state.clients { heldByAddress.insert(names.address(client)) }
    }
    let httpHosts = Set(known.filter(cluster.marks.everHeld.contains).map { cluster.names.ip($0) })
    for instance in known {
      let (address, host) = (names.address(instance), names.ip(instance))
      let index = append(instance, host)
      byAddress[address] = index
      if !heldByAddress.contains(address) { byHost[host, default: []].append(index) }
      instances[index].wasRegistered =
        cluster.marks.everHeld.contains(instance)
        || !httpHosts.contains(host) && cluster.consumerNamespaces.wasServed(service, at: host)
    }
    for group in byHost.values where group.count > 1 {
      for index in group { instances[index].rivals = group.count }
    }
    for replay in all { add(replay, at: moment, cluster) }
    for id in writes { add(cluster.operations[id]) }
  }

  private mutating func append(_ instance: InstanceID, _ host: NameID) -> Int {
    let nodes = Array(repeating: NodeEvidence(), count: replays.count)
    instances.append(InstanceEvidence(instance: instance, host: host, nodes: nodes))
    return instances.count - 1
  }

  /// The instances that a node's line may be about; adds one without a port for an unknown gRPC host.
  private mutating func matches(_ address: AddressID, _ host: NameID) -> [Int] {
    if let index = byAddress[address] {
      instances[index].wasRegistered = true
      return [index]
    }
    guard address.isNone, !host.isNone else { return [] }
    let found = byHost[host] ?? [append(.none, host)]
    byHost[host] = found
    for index in found { instances[index].wasRegistered = true }
    return found
  }

  private mutating func matches(_ instance: InstanceID, _ client: ClientID) -> [Int] {
    instance.isNone
      ? matches(names.address(client), names.ip(client))
      : matches(names.address(instance), names.ip(instance))
  }

  private mutating func add(_ replay: ServiceReplay, at moment: Instant, _ cluster: ClusterState) {
    let node = Int(replay.node.rawValue) - 1
    // An upgraded node has both datums and clients, but serves only one of them.
    if cluster.state(of: replay.node).isV1(at: moment) || !cluster.state(of: replay.node).hasV2Core
    {
      for (instance, visibility) in replay.state.instances {
        for index in matches(instance, .none) {
          instances[index].nodes[node].add(visibility)
          instances[index].nodes[node].isDatum = true
        }
      }
    } else {
      for (client, visibility) in replay.state.clients {
        let since = replay.state.added[client]?.at ?? replay.state.clients.since(client)
        for index in matches(.none, client) {
          instances[index].nodes[node].add(visibility)
          if since ?? .distantPast > instances[index].nodes[node].arrived ?? .distantPast {
            instances[index].nodes[node].arrived = since
          }
        }
      }
    }
    for transition in replay.transitions {
      for index in matches(transition.instance, transition.client) {
        instances[index].nodes[node].changed = min(transition.from, moment)
        instances[index].nodes[node].hasLeft = transition.kind == .gone && !transition.byRestart
        instances[index].nodes[node].awaitsPush =
          transition.basis == .clientLine && transition.wasShown && transition.to > moment
          && replay.state.delivered > 0
      }
    }
  }

  private mutating func add(_ operation: Operation) {
    guard operation.kind != .write else { return unidentifiedWrites.append(operation.id) }
    let found =
      operation.instance.isNone
      ? matches(.none, operation.client)
      : byAddress[names.address(operation.instance)].map { [$0] } ?? []
    if found.count == 1 {
      instances[found[0]].writes.append(operation.id)
    } else if !operation.kind.isRemoval {
      unidentifiedWrites.append(operation.id)
    }
  }
}
