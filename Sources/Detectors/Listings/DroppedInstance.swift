import Cluster
import Events
import Primitives

/// An instance that a fault cut off, and that the nodes dropped.
///
/// It has no row, since nothing shows that it runs.
struct DroppedInstance {
  /// A provider that can reach a node has registered again within this time.
  private static let returnMs = Tolerance().lag + NacosTiming.clientReconnect

  let key: InstanceKey
  /// When the provider lost its connection or its heartbeats.
  let cutOff: ProviderLife.Stage
  /// The time from which no node has listed it as healthy.
  let since: Instant
  /// The nodes that are known not to list it at the end.
  let nodes: [NodeID]
  /// The index in `history.problems`.
  let fault: Int

  init?(_ record: InstanceRecord, _ history: ClusterHistory) {
    let cutOff = record.stages.last
    guard cutOff.kind == .vanished, let index = history.fault(behind: cutOff, of: record) else {
      return nil
    }
    let fault = history.problems[index]
    let listings = record.tracks.flatMap { $0.ranges { $0.state == .online } }
    let unlisted = listings.map(\.upperBound).reduce(cutOff.since, max)
    let absences = record.tracks.map { $0.ranges { $0.state == .gone || $0.state == .unhealthy } }
    guard let first = absences.joined().filter({ $0.upperBound > unlisted }).map(\.lowerBound).min()
    else { return nil }
    // One that is dropped only after the fault could have come back, and so had stopped.
    let (since, end) = (max(first, unlisted), fault.hasLeft ? history.moment : fault.ended)
    guard min(end, history.moment) - since > Self.returnMs else { return nil }
    (key, self.cutOff, self.since, self.fault) = (record.key, cutOff, since, index)
    nodes = zip(history.cluster.servers, absences).compactMap { node, absences in
      absences.last?.contains(history.moment) == true ? node : nil
    }
  }
}

extension ClusterHistory {
  /// The index of the fault that took a provider's way to its node, one that goes on first.
  fileprivate func fault(behind cutOff: ProviderLife.Stage, of record: InstanceRecord) -> Int? {
    let isOverHTTP = record.life?.connections.isEmpty == true
    let near = problems.borrowed.indices { problem in
      guard problem.lasts(at: cutOff.since, within: NacosTiming.beatTimeout) else { return false }
      // Without a host of its own, a provider that has moved to another node cannot be recognised.
      guard record.key.client.isNone else { return cutsAllClients(problem) && !problem.isOver }
      return isOverHTTP ? problem.stopsHeartbeats || problem.blocksSync : problem.endsConnections
    }
    return near.last { !problems[$0].isOver } ?? near.last
  }

  func cutsAllClients(_ problem: NodeProblem) -> Bool {
    problem.kind == .clientsCut && problem.nodes.count == cluster.nodeCount
  }
}
