package import Events
package import Primitives

/// The heartbeats of the last `ClusterState.beatMemory` in all access logs, on the reference clock.
package struct Heartbeats: ClusterPart {
  let cluster: ClusterState

  /// The slowest heartbeat that `node` answered in a period, and its end time on the reference clock.
  /// - Complexity: O(heartbeats of that node since `from`)
  package func slowestBeat(
    on node: NodeID, from: Instant, to: Instant
  ) -> (beat: Heartbeat, at: Instant)? {
    let skew = clocks.ahead(node)
    var slowest: Heartbeat?
    for index in cluster.routines.indices where cluster.routines[index].node == node {
      guard let beat = cluster.routines[index].slowest(from: from + skew, to: to + skew),
        beat.durationMs > slowest?.durationMs ?? 0
      else { continue }
      slowest = beat
    }
    return slowest.map { ($0, $0.written - skew) }
  }

  /// The heartbeats that `node` answered in a period.
  func beats(on node: NodeID, since from: Instant, until to: Instant) -> [Heartbeat] {
    let skew = clocks.ahead(node)
    return cluster.routines.filter { $0.node == node }.flatMap {
      $0.beats(from: from + skew, to: to + skew)
    }
  }

  /// Calls `body` for each heartbeat of `instance` in a period, with its node and its time on the reference clock.
  ///
  /// With `onlyLast`, each access log contributes only its last such heartbeat.
  package func eachBeat(
    of instance: InstanceID, from: Instant, to: Instant, onlyLast: Bool = false,
    _ body: (NodeID, Heartbeat, Instant) -> Void
  ) {
    // Iterate by index over an array that `body` cannot change; otherwise each table is copied.
    let routines = cluster.routines
    for index in routines.indices where routines[index].count > 0 {
      let node = routines[index].node
      let skew = clocks.ahead(node)
      routines[index].each(of: instance, from: from + skew, to: to + skew) { beat in
        body(node, beat, beat.written - skew)
        return !onlyLast
      }
    }
  }

  package func lastBeat(of instance: InstanceID, until end: Instant = .distantFuture) -> Instant? {
    var last: Instant?
    eachBeat(of: instance, from: now - ClusterState.beatMemory, to: min(end, now), onlyLast: true) {
      _, _, at in
      last = max(last ?? at, at)
    }
    return last
  }

  /// True if a node logged a change of the instance as one that sends heartbeats.
  package func isRegisteredOverHTTP(_ instance: InstanceID) -> Bool {
    !instance.isNone && registrations.has(.address(names.address(instance)))
  }
}
