package import Events
package import Primitives

/// Builds the histories of a service's instances from the retained lines of all nodes.
///
/// Each node's own lines come first (`NodeListing`), then the lists that consumers logged, and then what follows from
/// requests and from other nodes (`ChangeSpread`). Steps before `OperationStore.foldLimit` show only their result;
/// `ListingStore` seals them in time.
package final class ServiceHistory: ClusterPart {
  let cluster: ClusterState
  package let service: ServiceID
  /// The time up to which lines were read.
  let moment: Instant
  /// The replays of the nodes that logged the service, in node order.
  package let replays: [ServiceReplay]
  /// Empty until a report is built.
  let problems: [NodeProblem]
  let writes: ServiceWrites
  private let instances: [InstanceID]
  /// The index in `replays` for each server.
  private let replayIndices: [Int?]
  /// The number of single histories built so far.
  private var queryCount = 0
  private lazy var linesByHost = HostLines.index(of: self)
  private var crowdedHosts: [NameID: CrowdedHost] = [:]
  private lazy var writesByHost = Dictionary(grouping: writes.named, by: host(ofWrite:))
  private lazy var httpHosts = Set(
    instances.filter(cluster.marks.everHeld.contains).map { names.ip($0) })

  /// The number of histories from which an index of all hosts is faster than a search for each.
  private static let manyQueries = 16

  package init(
    _ service: ServiceID, until moment: Instant = .distantFuture, instances: [InstanceID]? = nil,
    writes: ServiceWrites? = nil,
    problems: [NodeProblem] = [], _ cluster: ClusterState
  ) {
    (self.cluster, self.service, self.problems) = (cluster, service, problems)
    self.instances = instances ?? cluster.named.byService[service] ?? []
    self.moment = min(moment, cluster.now)
    self.writes = writes ?? ServiceWrites(recentOf: service, cluster.operations)
    let replays = cluster.services.replays(service, until: moment)
    self.replays = replays
    replayIndices = cluster.servers.map { node in replays.firstIndex { $0.node == node } }
  }

  func replay(on node: NodeID) -> ServiceReplay? { replayIndices[node].map { replays[$0] } }

  /// The time at which a node last rebuilt a list within `period`.
  package func lastList(on node: NodeID, in period: ClosedRange<Instant>) -> (
    at: Instant, line: Citation?
  )? {
    guard let place = replayIndices[node] else { return nil }
    let count = replays[place].lists.partitioningIndex { $0.at > period.upperBound }
    let list = count > 0 ? replays[place].lists[count - 1] : nil
    let at = list?.at ?? replays[place].base.listedAt
    return at > .distantPast && period.contains(at) ? (at, list?.event) : nil
  }

  /// The time at which a node first rebuilt a list at or after `moment`, as far as that is retained.
  func firstList(on node: NodeID, from moment: Instant) -> Instant? {
    guard let place = replayIndices[node] else { return nil }
    if replays[place].base.listedAt >= moment { return replays[place].base.listedAt }
    let next = replays[place].lists.partitioningIndex { $0.at >= moment }
    return next < replays[place].lists.count ? replays[place].lists[next].at : nil
  }

  /// True if the node pushed a list of the service for its last change, and no client has left it since.
  func hasSubscriber(on node: NodeID) -> Bool {
    guard let place = replayIndices[node] else { return false }
    let listedAt = replays[place].state.listedAt
    // The lists for subscribers of only some Nacos clusters are not replayed.
    let partial = cluster.views.knownSlot(service, replays[place].node).flatMap {
      cluster.partialLists.lastChange[$0]
    }
    return cluster.nodes[node].lastDisconnect < listedAt
      && (partial.map { $0 - Tolerance.oneChange <= listedAt } ?? true)
      && !lackedSubscriber(on: node, at: moment)
  }

  /// True if the node pushed nothing for a change between its lists before and after `time`, and so had no subscriber, or if its pushes are lost.
  ///
  /// The next list does not show that by itself: a new subscriber's is merged with that of a change (`PushDelayTask.merge`).
  func lackedSubscriber(on node: NodeID, at time: Instant) -> Bool {
    guard let transitions = replay(on: node)?.transitions else { return false }
    let before = lastList(on: node, in: .distantPast...time)?.at ?? .distantPast
    if coverage.shows(.namingPush, on: node, from: before, to: time, proof: .none) == .hole {
      return true
    }
    let next = transitions.partitioningIndex { $0.changedAt > before }
    return next < transitions.count
      && transitions[next].changedAt + Tolerance.usualSync < firstList(on: node, from: time)
        ?? moment
  }

  /// The history of an operation's target.
  package func history(of operation: Operation) -> InstanceHistory {
    guard operation.kind == .write else { return history(of: InstanceKey(operation, names)) }
    return history(ofUnnamedOffline: operation)
  }

  private func lines(about key: InstanceKey) -> [HostLines] {
    let host = key.host
    guard queryCount >= Self.manyQueries else { return HostLines.at(host, self) }
    let isOneConnection = !key.client.isNone && !host.isNone
    if isOneConnection, let crowd = crowdedHosts[host] {
      return crowd.lines(near: key.client, names)
    }
    let indexed = linesByHost[host] ?? Array(repeating: HostLines(), count: cluster.nodeCount)
    let all = HostLines.addingClients(at: host, to: indexed, self)
    if isOneConnection { crowdedHosts[host] = CrowdedHost(all, names) }
    return all
  }

  /// The ids of the writes to known instances at a host, oldest first.
  func writes(to host: NameID) -> [Int] {
    guard queryCount < Self.manyQueries else { return writesByHost[host] ?? [] }
    return writes.named.filter { self.host(ofWrite: $0) == host }
  }

  private func host(ofWrite id: Int) -> NameID { cluster.operations.target(of: id).host(names) }

  /// The hosts of the instances that a retained line adds, removes, hides or shows.
  package var changedHosts: IDMap<NameID, Bool> {
    var hosts = IDMap<NameID, Bool>()
    for replay in replays {
      for one in replay.transitions { hosts[host(of: one)] = true }
    }
    return hosts
  }

  func host(of change: VisibilityTransition) -> NameID {
    guard change.instance.isNone else { return names.ip(change.instance) }
    // A list that changed for a request's unlogged target names neither an instance nor a client.
    let isUnlogged = change.client.isNone && change.operation >= 0
    return isUnlogged
      ? names.ip(cluster.operations[change.operation].instance) : names.ip(change.client)
  }

  /// True if some node has held an instance of the service at `host` that was registered over HTTP.
  func hadHTTPInstance(at host: NameID) -> Bool {
    guard queryCount < Self.manyQueries else { return httpHosts.contains(host) }
    return instances.contains { cluster.marks.everHeld.contains($0) && names.ip($0) == host }
  }

  /// The instances that any line names or a retained line shows, in no particular order.
  package var keys: [InstanceKey] { keys(besides: instances) { _ in true } }

  /// The part of `keys` that is at `changedHosts`.
  package var changedKeys: [InstanceKey] {
    let hosts = changedHosts
    return keys(besides: hosts.keys.flatMap { cluster.named.of(service, at: $0) }) {
      hosts[$0] != nil
    }
  }

  @inline(__always)
  private func keys(besides named: [InstanceID], isWanted: (NameID) -> Bool) -> [InstanceKey] {
    var keys = Set(named.map { InstanceKey($0, names) })
    var connections: Set<ClientID> = []
    var heldByAddress: Set<AddressID> = []
    func add(_ instance: InstanceID, _ client: ClientID, isHeld: Bool) {
      guard isWanted(instance.isNone ? names.ip(client) : names.ip(instance)) else { return }
      guard !names.isConnection(client) else { return _ = connections.insert(client) }
      let key =
        instance.isNone ? InstanceKey(service, client: client, names) : InstanceKey(instance, names)
      guard !key.address.isNone else { return }
      keys.insert(key)
      if isHeld, !names.isStandIn(client) { heldByAddress.insert(key.address) }
    }
    for replay in replays {
      for instance in replay.state.instances.keys { add(instance, .none, isHeld: true) }
      for client in replay.state.clients.keys { add(.none, client, isHeld: true) }
      for one in replay.transitions { add(one.instance, one.client, isHeld: false) }
    }
    for id in writes.named { add(.none, cluster.operations[id].client, isHeld: false) }
    // A connection counts for every instance on its host that is not registered over HTTP.
    let hosts = Set(keys.lazy.filter { !heldByAddress.contains($0.address) }.map(\.host))
    for client in connections where !hosts.contains(names.ip(client)) {
      keys.insert(InstanceKey(service, client: client, names))
    }
    return Array(keys)
  }

  /// - Complexity: O(retained lines of the service)
  package func history(of key: InstanceKey) -> InstanceHistory {
    queryCount += 1
    let lines = lines(about: key)
    let members = InstanceMembers(key, lines, self)
    let listings = lines.servers.map { NodeListing(members, lines[$0], on: $0, self) }
    var tracks = listings.map(\.track)
    addConsumerLists(of: members.instance, to: &tracks, hasWrites: !members.writes.isEmpty)
    let spread = ChangeSpread(members, own: tracks, bases: listings.map(\.basis), self)
    return InstanceHistory(
      key: key, tracks: spread.tracks, ownTracks: tracks, transitions: listings.map(\.transitions),
      writes: members.writes)
  }
}
