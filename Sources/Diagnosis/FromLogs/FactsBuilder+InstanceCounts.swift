import Analysis
import Detectors
import Primitives

// The numbers of instances, for the metrics.
extension FactsBuilder {
  /// How long nodes must differ before that counts, in ms.
  private static let minDisputeMs = Tolerance().split

  /// Counts the last states of the records that `status` shows.
  /// - Complexity: One replay per service and node
  func instanceCounts(_ records: InstanceRecords) -> InstanceCounts {
    let history = records.history
    let down = facts.nodeProblems.filter { $0.kind == .down && !$0.isOver }.flatMap(\.nodes)
    let servers = clusterState.servers.enumerated().filter { _, id in
      clusterState.disconnectedSince[id] == nil && clusterState.departure(of: id) == nil
        && node(id).map(down.contains) == false
    }
    // Without access logs a lag shows only in the sizes of lists, and its instance has no history of its own.
    let lagging = facts.unresolvedIssues.filter {
      $0.isLag && $0.isCertain && $0.nodes.count < clusterState.nodeCount
        && $0.since ?? .max <= history.moment.milliseconds - Self.minDisputeMs
    }
    let lags = Dictionary(lagging.map { ($0.subject.listedService, 1) }, uniquingKeysWith: +)
    var counts = InstanceCounts()
    for id in PresentStates(records).services {
      let (service, instances) = (records.service(id), records.records(of: id))
      var row = InstanceCounts.Service(
        subject: subject(id, .none, .none, persistent: nil).listedService)
      row.disputed = max(
        instances.count { Self.isDisputed($0.tracks, at: history.moment) }, lags[row.subject] ?? 0)
      for (index, server) in servers {
        let steps = instances.map { $0.tracks[index].last }
        guard let count = service.listedCount(on: server, steps, at: history.moment) else {
          continue
        }
        row.listed.append((node(server) ?? "", count))
      }
      counts.services.append(row)
    }
    return counts
  }

  private static func isDisputed(_ tracks: [ListingTrack], at moment: Instant) -> Bool {
    let settled = tracks.filter { $0.since ?? .distantPast <= moment - minDisputeMs }
    return Set(settled.compactMap(\.last.state.isListed)).count > 1
  }
}
