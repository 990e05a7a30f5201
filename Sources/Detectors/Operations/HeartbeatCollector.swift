import Cluster
import Events
import Primitives

/// Collects the heartbeats of an open operation's instance before the heartbeat tables drop them.
///
/// The tables retain one minute, but an operation is evaluated after ten.
struct HeartbeatCollector: Sendable {
  /// How far the logged interval of two heartbeats can differ from the real one, in ms.
  static let jitterMs = NacosTiming.accessLogResolution + OwnDuration.milliseconds(500)

  /// One heartbeat, on the reference clock.
  struct ObservedHeartbeat: Sendable {
    var node: NodeID
    /// The earliest time at which the heartbeat request began, and the latest at which it ended.
    var from: Instant
    var to: Instant
    /// True if the response size indicates "unknown instance".
    var unknown: Bool
    var beat: Heartbeat

    var wasAccepted: Bool { beat.status == 200 }

    /// True if it follows `earlier` at a client's usual interval.
    func isNext(after earlier: Self) -> Bool {
      abs(beat.written - earlier.beat.written - NacosTiming.beatInterval) <= jitterMs
    }
  }

  /// The heartbeats, sorted by time, node and file offset.
  private(set) var beats: [ObservedHeartbeat] = []
  /// The time up to which heartbeats have been collected, on the reference clock.
  private(set) var until: Instant
  /// Maximum number of stored heartbeats: twelve minutes at one per second, including forwarded copies.
  static let maxCount = 1_440
  /// How long before an operation collection begins, in ms.
  static let before = NacosTiming.beatInterval + jitterMs
  /// Longest delay until a heartbeat appears in the access log, due to buffering and reordering, in ms.
  static let settling = 3 * NacosTiming.accessLogFlush

  init(from: Instant) { until = from }

  /// Collects the heartbeats from the previous call up to `limit`.
  mutating func collect(_ instance: InstanceID, to limit: Instant, _ cluster: ClusterState) {
    guard limit > until, beats.count < HeartbeatCollector.maxCount else { return }
    var found: [ObservedHeartbeat] = []
    cluster.heartbeats.eachBeat(of: instance, from: until, to: limit - 1) { node, beat, at in
      found.append(
        ObservedHeartbeat(
          node: node, from: at - Int64(beat.durationMs), to: at + NacosTiming.accessLogResolution,
          unknown: beat.flags.contains(.unknownInstance), beat: beat))
    }
    until = limit
    found.sort {
      ($0.to, $0.node, $0.beat.evidence.offset) < ($1.to, $1.node, $1.beat.evidence.offset)
    }
    let capacity = max(0, HeartbeatCollector.maxCount - beats.count)
    beats += found.prefix(capacity)
  }
}

extension Citation? {
  /// Keeps the later of two heartbeats.
  ///
  /// Ties go to the lowest node, so the result does not depend on table order.
  mutating func keepLater(_ beat: Heartbeat, of node: NodeID, at moment: Instant) {
    if let held = self, (moment, held.node) <= (held.at, node) { return }
    self = Citation(beat, of: node, at: moment)
  }
}
