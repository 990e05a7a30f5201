package import Events
package import Primitives

/// The offsets of the writers' timestamps from reference time.
package final class NodeClocks {
  /// The largest offset of a time zone, in ms.
  package static let widestZoneMs = OwnDuration.hours(14)

  private var bounds: NodeTable<ClockOffsetBounds?> = NodeTable([nil])
  private var zoneMilliseconds: NodeTable<Int64> = NodeTable([0])
  /// Nodes whose time zone is known from a log line or an option.
  private var hasZone: [NodeID] = []
  /// The steps that are removed from each node's timestamps.
  package var steps: [NodeID: [ClockStep]] = [:]

  func addWriter() {
    bounds.append(nil)
    zoneMilliseconds.append(0)
  }

  package func setClock(_ node: NodeID, _ bound: ClockOffsetBounds?) { bounds[node] = bound }

  /// Sets a node's time zone in minutes east of UTC.
  ///
  /// Heartbeat tables need it because they store timestamps as written.
  package func setZone(_ node: NodeID, minutes: Int, isKnown: Bool = true) {
    zoneMilliseconds[node] = Int64(minutes) * 60_000
    if isKnown, !hasZone.contains(node) { hasZone.append(node) }
  }

  package func knowsZone(of node: NodeID) -> Bool { hasZone.contains(node) }

  /// A node's time zone in minutes east of UTC, or 0 if unknown.
  package func zoneMinutes(of node: NodeID) -> Int { Int(zoneMilliseconds[node] / 60_000) }

  /// Time from an instance's last heartbeat to its removal, in ms; nil if the line does not give it.
  ///
  /// If the zone is unknown, it is the least that any zone of whole hours leaves.
  package func silence(_ removal: Event) -> Int64? {
    guard let beat = removal.lastBeat else { return nil }
    // The heartbeat's time is in the message, which no step was removed from.
    let local = removal.written.milliseconds + zoneMilliseconds[removal.node]
    let stepped = steps[removal.node]?.reduce(0) { $0 + ($1.before < local ? $1.sizeMs : 0) }
    let silence = removal.written - beat + (stepped ?? 0)
    if hasZone.contains(removal.node) { return silence >= 0 ? silence : nil }
    return Self.leastAge(silence + zoneMilliseconds[removal.node])
  }

  /// The step by which a node's clock had just been set forward, so that recent heartbeats looked old to it.
  package func forwardStep(on node: NodeID, before time: Instant) -> ClockStep? {
    steps[node]?.last {
      let sinceMs = time.milliseconds + ahead(node) - $0.before
      return $0.sizeMs > NacosTiming.beatInterval && (0...NacosTiming.beatTimeout).contains(sinceMs)
    }
  }

  /// The least age of an epoch time that lies `difference` ms before a local time; nil if it is later in any zone.
  package static func leastAge(_ difference: Int64) -> Int64? {
    guard difference >= -widestZoneMs else { return nil }
    return max(difference - widestZoneMs, (difference + widestZoneMs) % CivilCalendar.hour)
  }

  /// Converts a local time from a log that is not part of the timeline, as the timeline converts those of events.
  package func times(ofLocal local: Int64, zoneMinutes: Int, on node: NodeID) -> (
    written: Instant, at: Instant
  ) {
    let zone = zoneMilliseconds[node]
    // While the node's zone is only assumed, all its times must be off by the same amount.
    var time = hasZone.contains(node) ? local - Int64(zoneMinutes) * 60_000 : local - zone
    for step in steps[node] ?? [] where time + zone - max(0, step.sizeMs) > step.before {
      time -= step.sizeMs
    }
    return (Instant(time), Instant(time - Int64(bounds(of: node)?.applied ?? 0)))
  }

  /// Offset of a node's written timestamps from reference time, in ms: time zone plus clock skew.
  func ahead(_ node: NodeID) -> Int64 { zoneMilliseconds[node] + Int64(bounds[node]?.applied ?? 0) }

  package func bounds(of node: NodeID) -> ClockOffsetBounds? { bounds[node] }

  /// Possible error of a corrected timestamp of `node` in each direction, in ms.
  package func uncertainty(_ node: NodeID) -> (before: Int64, after: Int64) {
    guard let bound = bounds(of: node) else {
      return (Tolerance.sameMoment / 2, Tolerance.sameMoment / 2)
    }
    // corrected = written − applied; true = written − offset, offset in low…high.
    return (Int64(bound.high - bound.applied), Int64(bound.applied - bound.low))
  }

  /// True if timestamps of the two nodes can be compared, because the range of each one's clock skew is known.
  func isOrdered(_ one: NodeID, _ other: NodeID) -> Bool {
    one == other || bounds(of: one) != nil && bounds(of: other) != nil
  }
}
