package import Primitives

/// Builds the histories of a service's instances from the retained lines of all nodes.
///
/// Each node's own lines come first (`NodeListing`), then the lists that consumers logged, and then what follows from
/// requests and from other nodes (`ChangeSpread`). Steps before `OperationStore.foldLimit` show only their result;
/// `HistoryArchive` stores them in time.
package final class ServiceHistory {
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
  private lazy var linesByHost = HostLines.index(of: self) { _ in true }
  private lazy var writesByHost = Dictionary(grouping: writes.named, by: host(ofWrite:))

  /// The number of histories from which an index of all hosts is faster than a search for each.
  private static let manyQueries = 16

  var names: SymbolTable { cluster.names }

  package init(
    _ service: ServiceID, until moment: Instant = .distantFuture, instances: [InstanceID]? = nil,
    writes: ServiceWrites? = nil,
    problems: [NodeProblem] = [], _ cluster: ClusterState
  ) {
    (self.cluster, self.service, self.problems) = (cluster, service, problems)
    self.instances = instances ?? cluster.named[service] ?? []
    self.moment = min(moment, cluster.now)
    self.writes = writes ?? ServiceWrites(recentOf: service, cluster.operations)
    let replays = cluster.replays(service, until: moment)
    self.replays = replays
    replayIndices = cluster.servers.map { node in replays.firstIndex { $0.node == node } }
  }

  func replay(on index: Int) -> ServiceReplay? { replayIndices[index].map { replays[$0] } }

  /// The time at which a node last rebuilt a list within `period`.
  package func lastList(on index: Int, in period: ClosedRange<Instant>) -> (
    at: Instant, line: Citation?
  )? {
    guard let place = replayIndices[index] else { return nil }
    let count = replays[place].lists.partitioningIndex { $0.at > period.upperBound }
    let list = count > 0 ? replays[place].lists[count - 1] : nil
    let at = list?.at ?? replays[place].base.listedAt
    return at > .distantPast && period.contains(at) ? (at, list?.event) : nil
  }

  /// The time at which a node first rebuilt a list at or after `moment`, as far as that is retained.
  func firstList(on index: Int, from moment: Instant) -> Instant? {
    guard let place = replayIndices[index] else { return nil }
    if replays[place].base.listedAt >= moment { return replays[place].base.listedAt }
    let next = replays[place].lists.partitioningIndex { $0.at >= moment }
    return next < replays[place].lists.count ? replays[place].lists[next].at : nil
  }

  /// True if the node pushed a list of the service and no client has left it since.
  func hasSubscriber(on index: Int) -> Bool {
    guard let place = replayIndices[index] else { return false }
    let listedAt = replays[place].state.listedAt
    // The lists for subscribers of only some Nacos clusters are not replayed.
    let partial = cluster.knownView(service, replays[place].node).flatMap {
      cluster.lastPartialList[$0]
    }
    return cluster.nodes[index + 1].lastDisconnect < listedAt
      && (partial.map { $0 - ServiceViews.oneChange <= listedAt } ?? true)
  }

  /// The history of an operation's target.
  package func history(of operation: Operation) -> InstanceHistory {
    guard operation.kind == .write else { return history(of: InstanceKey(operation, names)) }
    return history(ofUnnamedOffline: operation)
  }

  /// - Complexity: O(retained lines and clients of the service)
  package func history(of key: InstanceKey) -> InstanceHistory {
    let index =
      queryCount < Self.manyQueries ? HostLines.index(of: self) { $0 == key.host } : linesByHost
    return history(of: key, lines: index[key.host])
  }

  /// The histories of `keys`.
  package func histories(of keys: [InstanceKey]) -> [InstanceHistory] {
    guard keys.count > 1 else { return keys.map(history) }
    var hosts = IDMap<NameID, Bool>()
    for key in keys { hosts[key.host] = true }
    let index = HostLines.index(of: self) { hosts[$0] != nil }
    return keys.map { history(of: $0, lines: index[$0.host]) }
  }

  /// The ids of the writes to known instances at a host, oldest first.
  func writes(to host: NameID) -> [Int] {
    guard queryCount < Self.manyQueries else { return writesByHost[host] ?? [] }
    return writes.named.filter { self.host(ofWrite: $0) == host }
  }

  private func host(ofWrite id: Int) -> NameID {
    let target = cluster.operations[id].instance
    return target.isNone ? names.ip(cluster.operations[id].client) : names.ip(target)
  }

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
    instances.contains { cluster.marks.everHeld.contains($0) && names.ip($0) == host }
  }

  /// The instances that any line names or a retained line shows, in no particular order.
  package var keys: [InstanceKey] { keys(besides: instances) { _ in true } }

  /// The part of `keys` that is at `changedHosts`.
  package var changedKeys: [InstanceKey] {
    let hosts = changedHosts
    return keys(besides: hosts.keys.flatMap { cluster.named(service, at: $0) }) { hosts[$0] != nil }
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

  private func history(of key: InstanceKey, lines: [HostLines]?) -> InstanceHistory {
    queryCount += 1
    let lines = lines ?? Array(repeating: HostLines(), count: cluster.nodeCount)
    let members = InstanceMembers(key, lines, self)
    let listings = lines.indices.map { NodeListing(members, lines[$0], on: $0, self) }
    var tracks = listings.map(\.track)
    addConsumerLists(of: members.instance, to: &tracks, hasWrites: !members.writes.isEmpty)
    let spread = ChangeSpread(members, own: tracks, isDatum: listings.map(\.isDatum), self)
    return InstanceHistory(
      key: key, tracks: spread.tracks, ownTracks: tracks, transitions: listings.map(\.transitions),
      writes: members.writes)
  }

  /// The history of the instance that a write took offline, when only the sizes of lists show it.
  private func history(ofUnnamedOffline operation: Operation) -> InstanceHistory {
    let members = InstanceMembers(unnamed: operation, self)
    let end = operation.closedAt ?? .distantFuture
    let own = replayIndices.indices.map { index in
      var track = ListingTrack(ListingStep(state: .online, certainty: .inferred))
      if let list = shrunkList(by: operation, on: index) {
        track.append(
          ListingStep(
            from: list.at - 60, state: .offline, evidence: [list.event],
            push: list.isForSubscriber ? .firstSight : .change))
      } else if hasCaughtUp(on: index, since: operation) {
        track.append(
          ListingStep(from: operation.span?.to ?? moment, state: .offline, certainty: .inferred))
      }
      if end < .distantFuture {
        let isPushed = lastList(on: index, in: (end - 1_500)...(end + SyncDelays.usual)) != nil
        track.change(from: end) { $0 = ListingStep(from: $0.from, state: .gone) }
        if isPushed { track.change(from: end) { $0.push = .change } }
      }
      return track
    }
    let spread = ChangeSpread(members, own: own, isDatum: own.map { _ in false }, self)
    return InstanceHistory(
      key: members.key, tracks: spread.tracks, ownTracks: own, transitions: own.map { _ in [] },
      writes: members.writes)
  }

  /// The list of a node that first left out the target of an unnamed offline.
  ///
  /// A node applies offlines in the order in which they were made.
  func shrunkList(by operation: Operation, on index: Int) -> ServiceReplay.UnexplainedListChange? {
    var lists = replay(on: index)?.unexplained.filter { $0.change < 0 } ?? []
    for id in writes.unnamed where cluster.operations[id].isUnnamedOffline {
      guard let from = cluster.operations[id].span?.from else { continue }
      let period = from...max(from, cluster.operations[id].closedAt ?? .distantFuture)
      let place = lists.firstIndex { $0.change < 0 && period.contains($0.at) }
      if id == operation.id { return place.map { lists[$0] } }
      if let place { lists[place].change += 1 }
    }
    return nil
  }

  /// True if a list of the node since an unnamed offline leaves out as many instances as the newest list of any node.
  ///
  /// The list that shrank may no longer be retained, or may have been the node's first.
  private func hasCaughtUp(on index: Int, since operation: Operation) -> Bool {
    guard let own = replay(on: index)?.state, own.listedAt > operation.span?.from ?? moment,
      own.hiddenCount > 0
    else { return false }
    return replays.allSatisfy {
      $0.state.hiddenCount <= own.hiddenCount || $0.state.listedAt < own.listedAt - SyncDelays.usual
    }
  }
}
