import Cluster
import Events
import Input
import Primitives

// Ends the wait for the servers' time zones. A batch run guesses them when the logs end, but followed logs never end,
// and nothing is analysed without the zones.
extension LiveRun {
  /// Tells the timeline when a server's logs were last modified, and returns whether that reveals a time zone.
  @discardableResult
  mutating func suggestZone(of node: NodeID, newest: Int64) -> Bool {
    let times = sources.filter { $0.run.node == node && $0.run.kind.isServerLog }
      .compactMap { follow.modificationTime($0.run.id) }
    guard let modified = times.max() else { return false }
    return analyzer.timeline.suggestZone(of: node, newest: newest, modified: modified)
  }

  /// Keeps the servers' time zones for a restart, which may skip the only lines that show them.
  mutating func rememberZones() {
    for node in analyzer.clusterState.servers {
      guard let zone = analyzer.timeline.zones(of: node).last else { continue }
      plan.formerZones[nodeNames[node]] = zone
    }
  }

  /// Guesses the zones that no line has shown in time, by the logs' clock or the monotonic `now`.
  ///
  /// If the file times reveal a zone, only a buffered access log is waited for.
  mutating func guessZonesIfDue(now: Int64) {
    let servers = analyzer.timeline.serversWithoutZone
    zoneWaitBegan = servers.isEmpty ? nil : zoneWaitBegan ?? now
    guard let began = zoneWaitBegan else { return }
    var waitedMs = now - began
    var limitMs = TimelineOptions().hold
    for (node, firstRecord) in servers {
      let stamps = sources.filter { $0.run.node == node }.map(\.newest)
      guard let newest = stamps.filter({ $0 != Record.noTimestamp }).max() else { continue }
      waitedMs = max(waitedMs, newest - firstRecord)
      if suggestZone(of: node, newest: newest) { limitMs = min(limitMs, analyzer.timeline.wait) }
    }
    if waitedMs >= limitMs { analyzer.timeline.guessZones() }
  }
}
