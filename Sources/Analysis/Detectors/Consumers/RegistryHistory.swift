/// A period in which a consumer's list offered an instance, and how that period ended on the nodes.
struct Listing: Sendable {
  /// The longest time that healthy nodes need to notice a silent provider, in ms.
  static let noticeMs: Int64 = 35_000
  /// The default of `spring.cloud.loadbalancer.cache.ttl` plus a second, in ms; Ribbon refreshes every 30 s.
  static let cacheMs: Int64 = 36_000
  /// The usual time from a provider's stop until every list shows it, in ms.
  static let spreadMs: Int64 = 3_000

  var instance: InstanceID
  var from: Instant
  var dropped: Citation?
  /// The time at which the consumer stopped, or its list offered the instance again.
  var supersededAt = Instant.distantFuture
  /// The changes by which nodes stopped offering the instance, in time order.
  var removals: [RegistryHistory.Change] = []

  /// The first sign anywhere that the instance was dropped.
  var firstDrop: Instant? { [removals.first?.at, dropped?.at].compactMap { $0 }.min() }

  /// The provider's deregistration, unless the nodes had already given it up.
  var deregistration: Citation? {
    let first = removals.first { $0.kind == .deregistered || $0.kind == .lost }
    return first?.kind == .deregistered ? first?.line : nil
  }

  func offers(at moment: Instant) -> Bool { from <= moment && moment < dropped?.at ?? supersededAt }

  /// The listings of a service in a consumer's lists, oldest first.
  static func all(of consumer: NodeID, _ service: ServiceID, _ lists: ConsumerLists) -> [Listing] {
    var listings: [Listing] = []
    var latest: [InstanceID: Int] = [:]
    for period in lists.periods(of: consumer, service) where period.receivesCalls {
      let previous = latest[period.instance]
      // A change of weight ends one period and begins the next with the same record.
      if previous.flatMap({ listings[$0].dropped }) != period.from {
        if let previous {
          listings[previous].supersededAt = min(listings[previous].supersededAt, period.from.at)
        }
        latest[period.instance] = listings.count
        listings.append(
          Listing(
            instance: period.instance, from: period.isFromBefore ? .distantPast : period.from.at))
      }
      guard let index = latest[period.instance] else { continue }
      listings[index].dropped = period.end == .consumerStopped ? nil : period.until
      if period.end == .consumerStopped, let stop = period.until {
        listings[index].supersededAt = stop.at
      }
    }
    return listings
  }
}

/// When each node began and ceased to offer the instances of one service.
///
/// The cluster state forgets these changes sooner than an outage may end, so they are copied while calls fail.
struct RegistryHistory: Sendable {
  struct Change: Sendable {
    enum Kind: Sendable {
      case offered
      /// Taken offline, which does not stop the provider.
      case hidden
      case deregistered
      /// The connection or the heartbeats ended.
      case lost
      /// Dropped for a reason that the line does not show.
      case dropped
    }

    var kind: Kind
    /// The node; none if a consumer's list shows the change and its node is unknown.
    var node: NodeID
    /// The instance; none for a gRPC client, whose lines show only the host.
    var instance: InstanceID
    var client = ClientID.none
    var line: Citation
    var at: Instant { line.at }
  }

  private static let maxChangesPerHost = 128

  private var byHost: [NameID: [Change]] = [:]
  /// The nodes whose logs mention the service.
  private(set) var nodes: Set<NodeID> = []

  /// Stores a change, unless it repeats one that is known.
  mutating func record(_ change: Change, host: NameID) {
    let isKnown = byHost[host]?.contains {
      $0.node == change.node && $0.instance == change.instance && $0.kind == change.kind
        && $0.client == change.client && abs($0.at - change.at) < 1_000
    }
    guard isKnown != true else { return }
    var changes = byHost.removeValue(forKey: host) ?? []
    changes.insert(change, at: changes.firstIndex { $0.at > change.at } ?? changes.count)
    byHost[host] = changes.suffix(Self.maxChangesPerHost)
  }

  /// Copies the changes that the nodes' lines and the consumers' lists show now.
  mutating func update(_ service: ServiceID, _ clusterState: ClusterState) {
    let names = clusterState.names
    for replay in clusterState.replays(service) {
      nodes.insert(replay.node)
      for transition in replay.transitions where !transition.byRestart {
        let kind: Change.Kind =
          switch transition.kind {
          case .appeared, .shownAgain: .offered
          case .hidden, .bornHidden: .hidden
          case .gone: transition.byDisconnect ? .lost : .deregistered
          }
        let client = transition.client
        let instance =
          client.isNone ? transition.instance : names.instance(service, names.address(client))
        record(
          Change(
            kind: kind, node: replay.node, instance: instance, client: client,
            line: transition.cause), host: instance.isNone ? names.ip(client) : names.ip(instance))
      }
    }
    for consumer in clusterState.consumers.consumers(of: service) {
      for period in clusterState.consumers.periods(of: consumer, service) where period.receivesCalls
      {
        for (kind, line) in [(Change.Kind.offered, period.from), (.dropped, period.until)] {
          guard let line, clusterState.latest - line.at < CallRun.longestPauseMs,
            kind == .dropped ? period.end != .consumerStopped : !period.isFromBefore
          else { continue }
          let node = clusterState.consumers.node(usedBy: consumer, at: line.at) ?? .none
          record(
            Change(kind: kind, node: node, instance: period.instance, line: line),
            host: names.ip(period.instance))
        }
      }
    }
  }

  /// The changes that ended a listing on the nodes, without those that a node has taken back.
  ///
  /// With `sharesHost`, a line that names only the host counts only if the consumer's list changed with it.
  func removals(of listing: Listing, host: NameID, sharesHost: Bool) -> [Change] {
    let end = listing.dropped?.at ?? .distantFuture
    let changes = (byHost[host] ?? []).filter { change in
      guard change.instance.isNone else { return change.instance == listing.instance }
      return !sharesHost
        || listing.dropped.map { abs($0.at - change.at) <= Listing.spreadMs } == true
    }
    let offers = changes.filter { $0.kind == .offered && $0.at <= end }
    return changes.filter { change in
      guard change.kind != .offered, listing.from < change.at, change.at < listing.supersededAt
      else {
        return false
      }
      return !offers.contains { offer in
        // A client that reconnects registers again before its old connection ends.
        let isSuccessor =
          !offer.client.isNone && !change.client.isNone && offer.client != change.client
          && offer.at > listing.from && change.at - offer.at < Listing.noticeMs
        return offer.node == change.node && (offer.at >= change.at || isSuccessor)
      }
    }
  }
}

extension HeldPeriod {
  /// Whether `NamingService.selectInstances` returns the instance to a load balancer.
  fileprivate var receivesCalls: Bool { isHealthy && weight?.value != 0 }
}
