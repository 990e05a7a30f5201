import Cluster
import Events
import Primitives

/// When each node began and ceased to offer the instances of one service.
///
/// The cluster state forgets these changes sooner than an outage may end, so they are copied while calls fail.
struct OfferChanges: Sendable {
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
        && $0.client == change.client && abs($0.at - change.at) < Tolerance.sameMoment
    }
    guard isKnown != true else { return }
    var changes = byHost.removeValue(forKey: host) ?? []
    changes.insert(change, at: changes.firstIndex { $0.at > change.at } ?? changes.count)
    byHost[host] = changes.suffix(Self.maxChangesPerHost)
  }

  /// Drops the hosts whose last change was before `limit`.
  mutating func forget(before limit: Instant) {
    byHost = byHost.filter { $0.value.last?.at ?? limit >= limit }
  }

  /// Copies the changes that the instances' histories and the consumers' lists show now.
  mutating func update(_ service: ServiceID, _ cluster: ClusterState) {
    let names = cluster.names
    let history = ServiceHistory(service, cluster)
    nodes.formUnion(history.replays.map(\.node))
    for one in history.changedKeys.map(history.history) where !one.key.host.isNone {
      for (track, transitions) in zip(one.tracks, one.transitions) {
        for transition in transitions where !transition.byRestart {
          let kind: Change.Kind =
            switch transition.kind {
            case .appeared, .shownAgain: .offered
            case .hidden, .bornHidden: .hidden
            case .gone: transition.byDisconnect ? .lost : .deregistered
            }
          // Another connection of the provider keeps the instance in the list.
          let isKept = !one.key.address.isNone && track.step(at: transition.to).state == .online
          guard kind == .offered || !isKept else { continue }
          let client = transition.client
          let instance =
            client.isNone ? transition.instance : names.instance(service, names.address(client))
          record(
            Change(
              kind: kind, node: transition.cause.node, instance: instance, client: client,
              line: transition.cause), host: one.key.host)
        }
      }
    }
    for consumer in cluster.consumers.consumers(of: service) {
      let list = cluster.consumers.list(of: consumer, service)
      let recent = list?.periods(since: cluster.latest - CallRun.longestPauseMs, or: []) ?? []
      for period in recent where period.receivesCalls {
        for (kind, line) in [(Change.Kind.offered, period.from), (.dropped, period.until)] {
          guard let line, cluster.latest - line.at < CallRun.longestPauseMs,
            kind == .dropped ? period.end != .consumerStopped : !period.isFromBefore
          else { continue }
          let node = cluster.consumers.node(usedBy: consumer, at: line.at) ?? .none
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
          && offer.at > listing.from && change.at - offer.at < Tolerance.beatExpiry
        return offer.node == change.node && (offer.at >= change.at || isSuccessor)
      }
    }
  }
}
