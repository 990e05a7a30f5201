import Events
package import Primitives

/// Finds the hosts that held a list, in the push log as it is when first asked.
package final class SubscriberIndex {
  /// The subscriptions to one service on one node.
  private final class Subscriptions {
    let all: [PushLog.Subscriber]
    let periods: PeriodIndex
    /// In time order.
    let startsByHost: [NameID: [Instant]]

    init(_ all: [PushLog.Subscriber]) {
      self.all = all
      periods = PeriodIndex(all.map { ($0.period.from, $0.period.to) })
      startsByHost = Dictionary(grouping: all, by: \.host).mapValues {
        $0.map(\.period.from).sorted()
      }
    }

    func hasStart(of host: NameID, after: Instant, by end: Instant) -> Bool {
      guard let starts = startsByHost[host] else { return false }
      let next = starts.partitioningIndex { $0 > after }
      return next < starts.count && starts[next] <= end
    }
  }

  private let cluster: ClusterState
  /// In node order.
  private var byService: [ServiceID: [Subscriptions]] = [:]
  private var byName = ServicesByName()

  /// The answers so far; most wrong listings of a service have the same, and share its storage.
  private var answers: Set<[NameID]> = []

  package init(_ cluster: ClusterState) { self.cluster = cluster }

  /// The hosts that got a node's list of a service during a period and, with `withEarlier`, the last list before it.
  package func hosts(
    of service: ServiceID, on node: NodeID, during period: ClosedRange<Instant>, withEarlier: Bool
  ) -> [NameID] {
    let all = receivers(of: service, on: node, during: period, withEarlier: withEarlier)
    return answers.insert(all.sorted { $0.rawValue < $1.rawValue }).memberAfterInsert
  }

  private func receivers(
    of service: ServiceID, on node: NodeID, during period: ClosedRange<Instant>, withEarlier: Bool
  ) -> [NameID] {
    guard cluster.nodes[node].isV1(at: period.lowerBound) else {
      return logged(service, on: node, during: period, withEarlier: withEarlier)
    }
    // The push lines of 1.x name no namespace.
    let names = cluster.names
    byName.learn(names)
    let namesakes = byName.of(service, names).filter { names.group($0) == names.group(service) }
    guard namesakes.count(where: { cluster.viewsOfService[$0] != nil }) < 2 else { return [] }
    return namesakes.flatMap { logged($0, on: node, during: period, withEarlier: withEarlier) }
      .distinct
  }

  private func logged(
    _ service: ServiceID, on node: NodeID, during period: ClosedRange<Instant>, withEarlier: Bool
  ) -> [NameID] {
    let all = subscriptions(of: service)
    let (before, next) = cluster.pushLog.rounds(of: service, on: node, around: period.lowerBound)
    let from = withEarlier ? before?.at ?? .distantPast : period.lowerBound
    let hasRound = withEarlier || next.map { period.contains($0.at) } == true
    var latest = IDMap<NameID, Instant>()
    for place in all[node].periods.indices(begunBy: period.upperBound, lastingUntil: from) {
      let (host, own) = all[node].all[place]
      if hasRound || own.from >= from { latest[host] = max(latest[host] ?? own.to, own.to) }
    }
    // A host that has subscribed on another node since its last push has moved there.
    guard withEarlier else { return latest.keys }
    return latest.keys { host, lastPush in
      // No later start can lie before the period.
      lastPush >= period.lowerBound
        || !all.servers.contains {
          $0 != node && all[$0].hasStart(of: host, after: lastPush, by: period.lowerBound)
        }
    }
  }

  private func subscriptions(of service: ServiceID) -> [Subscriptions] {
    if let known = byService[service] { return known }
    let made = cluster.servers.map {
      Subscriptions(cluster.pushLog.subscribers(of: service, on: $0))
    }
    byService[service] = made
    return made
  }
}
