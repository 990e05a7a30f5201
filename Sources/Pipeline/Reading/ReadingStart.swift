import Events
import Input
import Primitives

/// The one rule for reading less than exists: where `--since`, and a start or restart of `follow`, begin to read.
///
/// An open task can be of any age, so the lead before the period is as long as `RunOptions.leadBytes` allow.
package struct ReadingStart: Sendable {
  /// The uncompressed bytes of all logs that are read before the period; they take some seconds.
  package static let leadBytes: Int64 = 2_000_000_000
  /// The offset of the westernmost time zone from UTC, in ms.
  private static let westernmostMs: Int64 = -12 * 3_600_000
  /// The largest difference between two time zones, in ms.
  private static let maxZoneGapMs: Int64 = 26 * 3_600_000
  /// All time zones are a multiple of this apart, in ms.
  private static let zoneStepMs: Int64 = 15 * 60_000

  /// One moment, in ms of the local time of each server by name or, if there is none, of each application.
  ///
  /// Empty if everything is read.
  private(set) var times: [String: Int64] = [:]

  /// The shortest lead in ms, however large the logs are; no rule looks back further than an hour.
  package static func minLeadMs(forFollow: Bool) -> Int64 {
    (forFollow ? 6 : 1) * LiveRun.minRetentionMs
  }

  /// The local time from which the logs of a node are read, or with nil those of an application beside the servers.
  ///
  /// The zone of such an application is inferred only while it is read, so it gets the earliest time of any zone.
  func time(of node: String?) -> Int64? {
    node.flatMap { times[$0] } ?? times.values.min().map { $0 - Self.maxZoneGapMs }
  }

  /// Reads everything after all, because no log had a record that is old enough to be skipped.
  mutating func cancel() { times = [:] }
}

extension ReadingStart {
  /// Finds the times before any zone is inferred, so where one is in doubt, more is read.
  ///
  /// Nil if the run has no period, or there are no logs yet. `others` are the logs of the applications beside `nodes`.
  /// - Complexity: O(files); reads samples of them only if they are larger than the lead
  init?(_ plan: RunOptions, nodes: [DiscoveredNode], others: [DiscoveredStream]) {
    let bounds = [plan.since, plan.followsFrom.map(RunOptions.TimeBound.instant)].compactMap(\.self)
    let streams = nodes.flatMap(\.streams) + others
    guard !bounds.isEmpty, streams.contains(where: { $0.firstTimestamp != nil }) else { return nil }
    let longGap = SourceDiscovery.longGap(in: nodes)?.middle
    guard longGap != nil || LogVolume.bytes(of: streams) > plan.leadBytes else { return }

    let clocks = Self.clocks(of: nodes, plan)
    guard let first = clocks.first, let end = clocks.map(\.end).max() else { return }
    let starts = bounds.map { bound -> Int64 in
      switch bound {
      case .beforeEnd(let length): end - length
      case .instant(let time):
        time.milliseconds + (Self.offsets(of: first.node, plan).min() ?? Self.westernmostMs)
      case .local(let time): time
      case .timeOfDay: Instant.distantPast.milliseconds
      }
    }
    let period = starts.reduce(end, min)
    let volume = LogVolume(
      clocks.map { ($0.node.streams, $0.aheadMs) } + [(others, 0)], toCount: plan.leadBytes)
    let minLeadMs = Self.minLeadMs(forFollow: plan.followsFrom != nil)
    let affordable = volume.time(plan.leadBytes, before: period)
    // Without a period, the logs before a long gap are not read either.
    let limits = [affordable, longGap.flatMap { $0 < period ? $0 : nil }].compactMap(\.self)
    guard let limit = limits.max() else { return }
    for clock in clocks { times[clock.node.name] = min(limit, period - minLeadMs) + clock.aheadMs }
  }

  /// How far the timestamps of a node are at least ahead of those of the first, and its last in the first's time.
  private typealias Clock = (node: DiscoveredNode, aheadMs: Int64, end: Int64)

  /// The clocks of the nodes that have a timestamp.
  private static func clocks(of nodes: [DiscoveredNode], _ plan: RunOptions) -> [Clock] {
    let dated = nodes.compactMap { node in
      node.streams.compactMap(\.lastTimestamp).max().map { (node: node, end: $0) }
    }
    guard let first = dated.first else { return [] }
    let reference = offsets(of: first.node, plan).last
    return dated.map { node, end in
      if let reference, let own = offsets(of: node, plan).last {
        return (node, own - reference, end - (own - reference))
      }
      // Logs that end earlier may be written further west, and those that end later further east.
      let steps = (Double(end - first.end) / Double(zoneStepMs)).rounded()
      let zoneMs = min(max(Int64(steps) * zoneStepMs, -maxZoneGapMs), maxZoneGapMs)
      return (node, min(0, zoneMs), end - zoneMs)
    }
  }

  /// How far a node's timestamps are known to be ahead of UTC, in ms and in time order.
  private static func offsets(of node: DiscoveredNode, _ plan: RunOptions) -> [Int64] {
    let configured = TimelineSetup.zones(of: node.name, plan)
    let minutes =
      configured.minutes.map { [$0] + configured.changes.map(\.minutes) }
      ?? node.streams.flatMap(\.files).compactMap(\.writtenZone)
    return (minutes.isEmpty ? [node.zone].compactMap(\.self) : minutes).map { Int64($0) * 60_000 }
  }

  /// Leaves out what is too old for a batch run; `logs` are those of the nodes of `discovery`, servers first.
  static func skipOlderRecords(
    in logs: inout [[ClassifiedLog]], _ discovery: inout SourceDiscovery, _ plan: RunOptions
  ) -> ReadingStart? {
    let primary = discovery.nodes.first?.role
    let others = discovery.nodes.filter { $0.role != primary }.flatMap(\.streams)
    guard
      let start = ReadingStart(
        plan, nodes: discovery.nodes.filter { $0.role == primary }, others: others)
    else { return nil }
    let count = discovery.skipped.count
    for (index, node) in discovery.nodes.enumerated() {
      guard let begin = start.time(of: node.role == primary ? node.name : nil) else { continue }
      for place in logs[index].indices {
        discovery.skipped += logs[index][place].skipRecords(before: begin, of: node.name)
      }
      discovery.nodes[index].streams = logs[index].map(\.stream)
    }
    return discovery.skipped.count > count ? start : nil
  }
}

extension DiscoveredStream {
  fileprivate var firstTimestamp: Int64? { files.lazy.compactMap(\.firstTimestamp).first }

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
