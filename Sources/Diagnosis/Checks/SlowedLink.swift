package import Analysis
import Detectors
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
    var faults = problems.filter { $0.kind != .down }.map {
      (nodes: $0.nodes, interval: $0.interval)
    }
    faults += findings.borrowed.filter { $0.matches(.syncDelay) }.map {
      ($0.nodes.affected, $0.interval)
    }
    return links.compactMap { link in
      link.degradations.filter { period in
        period.slowestMs > 0
          && faults.contains { nodes, interval in
            period.from <= interval.to ?? .max && period.to + Self.leadMs >= interval.from ?? .min
              && (nodes.contains(link.from) || nodes.contains(link.to))
          }
      }.max { $0.slowestMs < $1.slowestMs }.map { SlowedLink(link: link, period: $0) }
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
