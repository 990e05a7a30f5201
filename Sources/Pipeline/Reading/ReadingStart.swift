import Events
import Input
import Primitives

/// The times from which logs are read if `--since` is given, for `analyze` and `follow` alike.
package struct ReadingStart {
  /// How long before `--since` reading begins, in ms; nothing that was over by then affects a later result.
  package static let lookbackMs = LiveRun.minRetentionMs
  /// The offset of the westernmost time zone from UTC, in ms.
  private static let westernmostMs: Int64 = -12 * 3_600_000
  /// The largest difference between two time zones, in ms.
  private static let maxZoneGapMs: Int64 = 26 * 3_600_000

  /// The local time in ms for each server by name or, if there is none, for each application.
  let times: [String: Int64]

  /// The time for the applications beside the servers, whose zones are inferred only while they are read.
  var ofApplications: Int64? { times.values.min().map { $0 - Self.maxZoneGapMs } }
}

extension ReadingStart {
  /// Finds the times before any zone is inferred, so where one is in doubt, more is read.
  ///
  /// A node whose logs end earlier keeps their last hour, which shows that they end, and often why.
  /// - Complexity: O(logs); reads the end of each, or its last file if that is encoded
  init(_ since: RunOptions.TimeBound, of nodes: [DiscoveredNode], _ plan: RunOptions) {
    let ends = nodes.map { $0.streams.compactMap(\.lastTimestamp).max() }
    var times: [String: Int64] = [:]
    for case (let node, let end?) in zip(nodes, ends) {
      let asked: Int64
      switch since {
      case .beforeEnd(let length): asked = end - length
      case .instant(let time): asked = time.milliseconds + Self.leastOffset(of: node, plan)
      case .local(let time):
        // The time is that of the first node. Logs that end earlier may be written further west.
        asked = time - min(max(0, (ends[0] ?? end) - end), Self.maxZoneGapMs)
      case .timeOfDay: continue
      }
      times[node.name] = min(asked, end) - Self.lookbackMs
    }
    self.times = times
  }

  /// The least that a node's timestamps can be ahead of UTC, in ms.
  private static func leastOffset(of node: DiscoveredNode, _ plan: RunOptions) -> Int64 {
    let configured = TimelineSetup.zones(of: node.name, plan)
    let minutes =
      configured.minutes.map { [$0] + configured.changes.map(\.minutes) }
      ?? node.streams.flatMap(\.files).compactMap(\.writtenZone)
    return (minutes.min() ?? node.zone).map { Int64($0) * 60_000 } ?? westernmostMs
  }

  /// Leaves out what is too old for `--since`; `logs` are those of the nodes of `discovery`, servers first.
  static func skipOlderRecords(
    in logs: inout [[ClassifiedLog]], _ discovery: inout SourceDiscovery, _ plan: RunOptions
  ) {
    guard let since = plan.since, let primary = discovery.nodes.first?.role else { return }
    let start = ReadingStart(since, of: discovery.nodes.filter { $0.role == primary }, plan)
    for (index, node) in discovery.nodes.enumerated() {
      guard let begin = node.role == primary ? start.times[node.name] : start.ofApplications
      else { continue }
      for place in logs[index].indices {
        discovery.skipped += logs[index][place].skipRecords(before: begin, of: node.name)
      }
      discovery.nodes[index].streams = logs[index].map(\.stream)
    }
  }
}

extension DiscoveredStream {
  fileprivate var lastTimestamp: Int64? {
    files.last { $0.firstTimestamp != nil }?.lastTimestamp()
  }
}

extension ClassifiedLog {
  fileprivate mutating func skipRecords(before begin: Int64, of node: String) -> [SkippedFile] {
    let fileCount = stream.files.count
    let skipped = stream.skipRecords(before: begin, of: node)
    for index in steps.indices {
      steps[index].place?.dropFiles(UInt16(clamping: fileCount - stream.files.count))
    }
    return skipped
  }
}
