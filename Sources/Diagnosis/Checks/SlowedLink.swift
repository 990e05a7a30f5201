import Cluster
import Detectors
package import Events
import Primitives

/// A link between two nodes that became slow during a fault, with its slowest period.
package struct SlowedLink {
  /// How long before its first logged symptom a node problem may have slowed a link.
  private static let leadMs = OwnDuration.seconds(10)

  package let link: Facts.SyncStatistics
  package let period: SyncDegradation

  /// Those of `links` that these node problems or sync findings slowed.
  package static func all(
    among links: [Facts.SyncStatistics], problems: [Facts.NodeProblem], findings: [Facts.Finding]
  ) -> [SlowedLink] {
    // Sends to a node that has just started are always slow.
    let faults =
      problems.filter { $0.kind != .down }.map { (nodes: $0.nodes, interval: $0.interval) }
      + findings.borrowed.filter { $0.matches(.syncDelay) }.map {
        (nodes: $0.nodes.affected, interval: $0.interval)
      }
    return links.compactMap { link in
      let own = faults.filter { $0.nodes.contains(link.from) || $0.nodes.contains(link.to) }
      let slowed = link.degradations.filter { period in
        let span = Facts.Interval(from: period.from, to: period.to + Self.leadMs)
        return period.slowestMs > 0 && own.contains { $0.interval.overlaps(span) }
      }
      return slowed.max { $0.slowestMs < $1.slowestMs }.map { SlowedLink(link: link, period: $0) }
    }
  }
}

extension Facts {
  /// How long after its last slow or failed copy a link still counts as degraded.
  private static let recentMs = OwnDuration.seconds(15)

  /// The periods of slow or failed copies on these links that last until the end of the logs.
  package func currentDegradations(of links: [SyncStatistics]) -> [SyncDegradation] {
    links.flatMap(\.degradations).filter { $0.to + Self.recentMs >= span.to ?? .min }
  }
}
