package import Events
package import Primitives

/// The long and the full garbage collections of one node.
///
/// They are no events: the log has times of its own, is silent for minutes, and goes on in a JVM that no longer serves.
struct CollectorHistory: Sendable {
  /// The length from which a young collection is kept, in ms; G1 aims at 200 ms.
  private static let longMs = OwnDuration.milliseconds(500)
  private static let maxPauseCount = 16_384

  /// Sorted by their start.
  private(set) var pauses: [CollectorPause] = []
  /// The first and the last pause of any length, between which `pauses` is complete.
  private(set) var extent: (first: CollectorPause, last: CollectorPause)?

  /// Records a pause or completes a known one, and returns whether it is kept.
  ///
  /// Rotated files may come in any order, because the JVM reuses their numbers.
  mutating func record(_ pause: CollectorPause) -> Bool {
    let (first, last) = extent ?? (pause, pause)
    extent = (pause.start < first.start ? pause : first, pause.start > last.start ? pause : last)
    guard pause.isFull || pause.durationMs >= Self.longMs else { return false }
    let index = pauses.partitioningIndex { $0.start >= pause.start }
    if index < pauses.count, pauses[index].start == pause.start {
      pauses[index] = pause
    } else {
      pauses.insert(pause, at: index)
    }
    if pauses.count > Self.maxPauseCount {
      pauses.removeFirst(Self.maxPauseCount / 4)
      extent?.first = pauses[0]
    }
    return true
  }
}

extension CollectorPause {
  fileprivate var start: Int64 { localStart - Int64(zoneMinutes) * 60_000 }
}

/// A long or full garbage collection, on the reference clock.
package struct GarbageCollection: Sendable {
  /// The part of the heap in percent from which it counts as full.
  ///
  /// G1 holds a tenth in reserve (`G1ReservePercent`), and the other collectors leave a survivor space empty.
  package static let fullPercent: Int64 = 85
  /// The same for an old generation of a fixed size, which `startup.sh` limits to half of the heap.
  ///
  /// From this share on CMS collects without a break (`CMSTriggerRatio`).
  private static let oldFullPercent: Int64 = 92

  package var pause: CollectorPause
  /// The line, dated at the start of the pause.
  package var line: Citation

  package var from: Instant { line.at }
  package var until: Instant { line.at + pause.durationMs }

  /// True for a full collection that found little to free.
  package var leavesHeapFull: Bool {
    guard pause.isFull, !pause.canGrow else { return false }
    let usedPercent = pause.capacityKB > 0 ? pause.usedAfterKB * 100 / pause.capacityKB : 0
    // An old generation that is full at far less than its half of the heap is still growing.
    let isOldFull = pause.oldPercent >= Self.oldFullPercent && 2 * usedPercent >= Self.fullPercent
    return usedPercent >= Self.fullPercent || isOldFull
  }

  /// Whether the collector waited; with a core for itself its threads use the real time, less a tenth for rounding and I/O.
  package var waitedForCPU: Bool? { pause.cpuMs.map { 10 * $0 < 9 * pause.durationMs } }
}

/// The servers' garbage collections on the reference clock.
package struct GarbageCollections: ClusterPart {
  let cluster: ClusterState

  /// How long a server may go without any collection, in ms; an idle one with a large young generation does so.
  private static let longestWithoutCollection = OwnDuration.hours(1)

  /// The long and the full collections of each server that had ended by now, in time order.
  /// - Complexity: O(collections)
  package var byNode: [NodeID: [GarbageCollection]] {
    Dictionary(
      uniqueKeysWithValues: servers.map { node in
        let all = observations.collectors[node].pauses.map { collection($0, on: node) }
        return (node, all.filter { $0.until <= now + Tolerance.sameMoment })
      })
  }

  /// True if the GC log would show the collections from `moment` on.
  package func showsCollections(on node: NodeID, from moment: Instant) -> Bool {
    guard let (first, last) = observations.collectors[node].extent else { return false }
    return collection(first, on: node).from <= moment
      && collection(last, on: node).from >= moment - Self.longestWithoutCollection
  }

  /// True if a GC log was read that begins after `moment`; Java 8 overwrites it at each start.
  package func hasOnlyLaterCollections(on node: NodeID, than moment: Instant) -> Bool {
    observations.collectors[node].extent.map { collection($0.first, on: node).from > moment }
      ?? false
  }

  /// The hours, in ms, that make a GC log end within the node's other logs, if it lies wholly outside them.
  ///
  /// `-Duser.timezone` changes the times that Nacos logs, but not those of the JVM.
  private func zoneDifference(on node: NodeID) -> Int64 {
    guard !clocks.knowsZone(of: node), let (first, last) = observations.collectors[node].extent,
      let begin = nodes[node].firstSeen, let end = nodes[node].lastSeen
    else { return 0 }
    func time(_ pause: CollectorPause) -> Instant {
      clocks.times(ofLocal: pause.localStart, zoneMinutes: pause.zoneMinutes, on: node).at
    }
    guard time(last) < begin || time(first) > end else { return 0 }
    let shift = Timeline.floor(end + Tolerance.retryGap - time(last), to: CivilCalendar.hour)
    return abs(shift) <= NodeClocks.widestZoneMs && time(last) + shift >= begin ? shift : 0
  }

  private func collection(_ pause: CollectorPause, on node: NodeID) -> GarbageCollection {
    let (written, at) = clocks.times(
      ofLocal: pause.localStart + zoneDifference(on: node), zoneMinutes: pause.zoneMinutes, on: node
    )
    return GarbageCollection(
      pause: pause,
      line: Citation(
        ref: pause.line, digest: pause.digest, at: at, written: written, node: node, log: .jvm,
        ordinal: 0))
  }
}
