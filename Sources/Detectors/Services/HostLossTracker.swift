import Cluster
import Events
import Primitives

/// Detects instances of one host that leave within seconds of each other without a logged reason.
struct HostLossTracker: Sendable {
  /// Pending departures, grouped by host and node.
  private var groups: [[RecentEvents.InstanceDeparture]] = []
  /// The time at which each host was last reported, to avoid a duplicate from every node.
  private var lastReported: [NameID: Instant] = [:]
  private(set) var done: [Finding] = []

  /// Time in which other nodes log the same departures, in ms.
  private static let duplicateWindowMs = OwnDuration.seconds(30)

  mutating func record(_ leaving: RecentEvents.InstanceDeparture, atOnce: Int64) {
    if let place = groups.lastIndex(where: {
      $0[0].host == leaving.host && $0[0].node == leaving.node && leaving.at - $0[0].at <= atOnce
    }) {
      groups[place].append(leaving)
    } else {
      groups.append([leaving])
    }
  }

  /// Evaluates the groups that began before `limit`, for which any explanation has been logged by now.
  mutating func settle(before limit: Instant, _ cluster: ClusterState) {
    while let group = groups.first, group[0].at < limit {
      judge(groups.removeFirst(), cluster)
    }
  }

  private mutating func judge(_ group: [RecentEvents.InstanceDeparture], _ cluster: ClusterState) {
    let unexplained = group.filter { leaving in
      !cluster.requests.isRequested(leaving)
        && !cluster.recent.expiries.contains {
          $0.instance == leaving.instance && abs($0.at - leaving.at) <= Tolerance.oneExpiry
        }
    }
    guard Set(unexplained.map(\.instance)).count > 1, let first = unexplained.first,
      let last = unexplained.last,
      lastReported[first.host].map({ first.at - $0 > HostLossTracker.duplicateWindowMs }) ?? true
    else { return }
    lastReported[first.host] = first.at
    let host = cluster.names.text(first.host)
    done.append(
      Finding(
        rule: .hostGone, severity: .notice, verdict: .likely, began: first.at, ended: last.at,
        affected: [first.node], measured: [.count: Int64(unexplained.count)],
        evidence: unexplained.prefix(8).map(\.citation), opener: first.citation, key: host,
        detail: host))
  }

  mutating func forget(_ retention: Retention) {
    done.removeAll(where: retention.drops)
    lastReported = lastReported.filter { $0.value >= retention.limit }
  }
}
