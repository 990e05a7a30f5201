import Events
import Input
import Primitives

/// The initial configuration of a batch or live run's timeline: its servers and applications, their time zones and
/// clocks, and the members in `cluster.conf`.
struct TimelineSetup {
  /// The servers, followed by the applications.
  var nodes: [NodeConfiguration]
  let serverCount: Int
  /// The members of each server when its logs begin, in the order of `nodes`; empty without a `cluster.conf`.
  private(set) var initialMembers: [[String]] = []
  var options = TimelineOptions()

  /// Configures the writers in `found`, in which servers come first.
  ///
  /// `begins` has the local time from which a node's logs are read, if that is not their start.
  /// `knownMembers` has the initial members that an earlier pass found, by node name.
  init(
    _ plan: RunOptions, _ found: [DiscoveredNode], _ patterns: PatternSet, isLive: Bool = false,
    begins: [String: Int64]? = nil, knownMembers: [String: [String]] = [:]
  ) {
    serverCount = found.count { $0.role == .server }
    nodes = found.enumerated().map { Self.configuration(of: $1, id: NodeID(UInt16($0 + 1)), plan) }
    initialMembers = zip(found, nodes[..<serverCount]).map {
      knownMembers[$0.name]
        ?? InitialMembers.of($0, final: $1.members, begin: begins?[$0.name], patterns)
    }
    options.wait = plan.wait
    options.machineZoneMinutes = plan.machineZone
    options.isLive = isLive
    if serverCount > 0 {
      guard isLive || serverCount < found.count else { return }
      for i in 0..<serverCount { nodes[i].loggedRange = found[i].loggedRange }
      return
    }
    // Timestamps without a date cannot be compared with epoch times to infer a zone.
    let isDated = !found.flatMap(\.streams).flatMap(\.files).contains(
      where: \.readOptions.isUndated)
    options.guessesZones = found.count == 1 && isDated || found.allSatisfy { $0.zone != nil }
    // Applications alone are assumed to share a zone unless their logs show different ones.
    if !isDated || Set(nodes.compactMap(\.applicationClock.zone?.minutes)).count < 2 {
      for i in nodes.indices { nodes[i].applicationClock = ApplicationClock() }
    }
  }

  static func configuration(of node: DiscoveredNode, id: NodeID, _ plan: RunOptions)
    -> NodeConfiguration
  {
    let (minutes, changes) = zones(of: node.name, plan)
    var made = NodeConfiguration(
      id: id, name: node.name, zoneMinutes: minutes,
      clockMilliseconds: plan.clocks[node.name], members: members(node.confFiles))
    made.likelyZone = node.zone
    made.formerZone = plan.formerZones[node.name]
    made.clockSteps = plan.clockSteps[node.name] ?? []
    if node.role == .application {
      made.applicationClock = ApplicationClock(probing: node.streams)
      if made.applicationClock.zone == nil { made.loggedRange = node.loggedRange }
    }
    if let first = node.streams.flatMap(\.files).compactMap(\.firstTimestamp).min() {
      if let now = changes.last(where: { $0.raw <= first }) { made.zoneMinutes = now.minutes }
      made.zoneChanges = changes.filter { $0.raw > first }
    }
    return made
  }

  /// The time zone that the options give a node, in minutes east of UTC, and its changes.
  static func zones(of node: String, _ plan: RunOptions) -> (
    minutes: Int16?, changes: [UTCOffsetChange]
  ) {
    let key = plan.zones[node] == nil ? "" : node
    return (plan.zones[key], plan.zoneChanges[node] ?? plan.zoneChanges[key] ?? [])
  }

  /// Parses the members in `cluster.conf`: one `ip[:port]` per line, where `#` starts a comment and `?` starts options.
  ///
  /// A file with an invalid address is ignored, and the node is then identified from the other nodes' lists.
  static func members(_ files: [Path]) -> [String] {
    for file in files {
      guard let bytes = try? TextFileReader.bytes(of: file, SmallFile.maxBytes) else { continue }
      let lines = String(decoding: bytes, as: UTF8.self).split(whereSeparator: \.isNewline)
      let members = lines.compactMap { line -> String? in
        let text = line.prefix { $0 != "#" && $0 != "?" && $0 != " " }
        guard !text.isEmpty else { return nil }
        return text.contains(":") ? String(text) : "\(text):8848"
      }
      guard members.allSatisfy({ MemberList.urlHost($0) != nil }) else { continue }
      if !members.isEmpty { return members.sorted() }
    }
    return []
  }
}
