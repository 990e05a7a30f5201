import Cluster
import Events
package import Primitives

/// The instances that a service had around its wrong listings.
package struct ServiceRoster: Sendable, Equatable {
  /// For each instance that the logs name, the periods in which it ran or a node held it.
  var presences: [[Range<Instant>]]
  /// The number of instances that only the sizes of pushed lists show.
  package var unnamedCount: Int

  package func count(from: Instant, to: Instant) -> Int {
    unnamedCount + presences.count { $0.contains { $0.lowerBound <= to && from < $0.upperBound } }
  }
}

/// Finds how far each wrong listing reached: the share of its service, and the subscribers that held the list.
final class ListingExtent {
  /// A list that a server pushed.
  private typealias PushedList = (node: NodeID, at: Instant, size: Int)
  typealias Tracks = [InstanceKey: [ListingTrack]]

  private let history: ClusterHistory
  private let cluster: ClusterState
  private let subscribers: SubscriberIndex
  /// For each server, the time in which its lists may have lagged behind its lines.
  private let lagging: [PeriodSet]
  /// The time in which no client reached any node.
  private let allCut: PeriodSet
  /// While all clients are cut off, only an HTTP instance can remain of those that earlier lists had.
  private lazy var mayRemain =
    allCut.contains(history.moment) ? history.lives.servicesWithUnloggedAddresses() : nil

  init(_ history: ClusterHistory) {
    (self.history, cluster) = (history, history.cluster)
    subscribers = SubscriberIndex(history.cluster)
    let local = history.problems.filter { !$0.kind.isOfNetwork }
    lagging = history.cluster.servers.map { node in
      local.filter { $0.nodes.contains(node) }.times(within: Tolerance.usualSync)
    }
    allCut = history.problems.filter(history.cutsAllClients).times()
  }

  /// Completes the rows of a service; `tracks` has those of the instances with a record.
  func add(to rows: inout [WrongListing], of service: ServiceID, tracks: Tracks) {
    for index in rows.indices {
      rows[index].subscribers = rows.borrowed.withElement(at: index, subscribers(of:))
    }
    addRosters(to: &rows, of: service, tracks: tracks)
  }

  /// True if the service has no healthy instance at the end, on each node that dropped one of these.
  func isEmptied(_ service: ServiceID, by drops: [DroppedInstance], tracks: Tracks) -> Bool {
    var rows = drops.flatMap { drop in
      drop.nodes.map {
        WrongListing(
          kind: .missing, key: drop.key, node: $0, from: drop.since, isCertain: false,
          mechanism: .unknown, origin: drop.since, evidence: [])
      }
    }
    addRosters(to: &rows, of: service, tracks: tracks)
    return !rows.isEmpty && rows.allSatisfy { $0.emptyPeriod?.upperBound == history.moment }
  }

  private func subscribers(of row: WrongListing) -> [NameID] {
    // The pushes that begin and end a row come just before its times. A list that misses a change was pushed earlier.
    let period =
      (row.from - Tolerance.listRebuild)...((row.to ?? .distantFuture) - Tolerance.listRebuild)
    let isNewList = [.droppedWhileAlive, .cameBack, .notLoaded].contains(row.mechanism)
    return subscribers.hosts(
      of: row.key.service, on: row.node, during: period, withEarlier: !isNewList)
  }

  private func addRosters(to rows: inout [WrongListing], of service: ServiceID, tracks: Tracks) {
    guard !rows.isEmpty, !service.isNone else { return }
    let lists = rows.borrowed.map { pushedLists(around: $0) }
    var periods = rows.borrowed.map { $0.from...($0.to ?? history.moment) }
    for list in lists.joined() { periods.append((list.at - Tolerance.usualSync)...list.at) }
    let lives = history.lives.lives(of: service, during: PeriodSet(closed: periods))
    guard !lives.isEmpty else { return }
    let members = ServiceMembers(lives, tracks: tracks, serverCount: cluster.nodeCount)
    for index in rows.indices {
      let (from, to) = (rows[index].from, rows[index].to)
      let hasNoOthers = to == nil && mayRemain?.contains(service) == false
      guard
        let unnamed = hasNoOthers
          ? 0 : unnamedCount(on: rows[index].node, at: from, in: lists[index], besides: members)
      else { continue }
      rows[index].roster = ServiceRoster(presences: members.presences, unnamedCount: unnamed)
      guard rows[index].kind == .missing, unnamed == 0 else { continue }
      rows[index].emptyPeriod = members.longestEmptiness(
        on: rows[index].node, in: from..<(to ?? history.moment))
    }
  }

  /// The number of instances that have been registered since before the logs without a line; nil if nothing shows it.
  private func unnamedCount(
    on node: NodeID, at time: Instant, in lists: [PushedList], besides members: ServiceMembers
  ) -> Int? {
    let isComplete = cluster.servers.contains { node in
      let isLogged =
        cluster.coverage.showsAllRegistrations(on: node, at: time)
        || history.lives.knowledge.showsEverything(on: node, at: time)
          && history.nodes[node].isRunning(at: time)
      return isLogged && !cluster.nodes[node].isV1(at: time)
    }
    if isComplete { return 0 }
    // Named instances are counted if they may have been in a list, so each surplus is a lower bound.
    let surpluses = lists.map { $0.size - members.count(inListOn: $0.node, at: $0.at) }
    if let most = surpluses.max() { return max(0, most) }
    // A list of 1.x names all its instances.
    if cluster.nodes[node].isV1(at: time) { return 0 }
    // Clients that reach no node all lose their connections, and so have lines.
    return allCut.contains(time) ? 0 : nil
  }

  /// The lists that the servers pushed before and after a row began.
  private func pushedLists(around row: WrongListing) -> [PushedList] {
    var lists: [PushedList] = []
    for node in cluster.servers {
      let (before, next) = cluster.pushLog.rounds(of: row.key.service, on: node, around: row.from)
      for case let round? in [before, next] where !lagging[node].contains(round.at) {
        if let size = round.size { lists.append((node, round.at, size)) }
      }
    }
    return lists
  }
}
