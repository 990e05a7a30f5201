import Events
import Input
import Primitives

// Applies `ReadingStart` to the logs of a live run.
extension LogFollower {
  /// A restart reads shorter parts of a file again, so that findings about all of the logs keep their start and id.
  private static let minRereadBytes: Int64 = 4 << 20

  /// Skips the older records in the logs of the first poll, and returns the local time from which each server is read.
  ///
  /// The start is decided once, and stored in `plan`: were it to move, a restart of the analysis would lose open tasks.
  /// A restart skips only what the run has read and no longer retains, up to the servers' times in `retained`.
  mutating func skipOlderRecords(
    of events: [FollowEvent], servers: [DiscoveredNode], retained: [String: Int64],
    _ plan: inout RunOptions, _ probe: inout LogKindProbe
  ) -> [String: Int64] {
    var logs: [(id: SourceID, node: String?, stream: DiscoveredStream)] = []
    for case .newStream(let id, let node, let stream) in events {
      let isOfServer =
        servers.contains { $0.name == node } && probe.verdict(on: stream).kind != .client
      logs.append((id, isOfServer || servers.isEmpty ? node : nil, stream))
    }
    let isFirst = plan.readingStart == nil
    if isFirst {
      let applications = Dictionary(grouping: logs) { $0.node ?? "" }.sorted { $0.key < $1.key }
        .map { DiscoveredNode($0.key, role: .application, streams: $0.value.map(\.stream)) }
      plan.readingStart = ReadingStart(
        plan, nodes: servers.isEmpty ? applications : servers,
        others: logs.filter { $0.node == nil }.map(\.stream))
    }
    for (id, node, _) in logs {
      if let begin = node.flatMap({ retained[$0] }) {
        skipRecords(of: id, before: begin, minPrefixBytes: Self.minRereadBytes)
      }
      if let begin = plan.readingStart?.time(of: node) { skipRecords(of: id, before: begin) }
    }
    if isFirst, older.isEmpty { plan.readingStart?.cancel() }
    return retained.merging(plan.readingStart?.times ?? [:], uniquingKeysWith: max)
  }
}
