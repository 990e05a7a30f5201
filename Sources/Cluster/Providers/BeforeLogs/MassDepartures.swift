import Events
import Primitives

/// Follows the departures of providers that predate the logs while there are too many to evaluate each.
///
/// An operation costs as much as ten thousand lines. In a mass departure, only those that some node misses become one.
struct MassDepartures: Sendable {
  struct Departure: Sendable {
    /// The first line about it.
    var event: Event
    var isDeregistration: Bool
    /// One bit for each node that has logged a line about the client since.
    var seenBy: UInt64 = 0

    func isSeen(by node: NodeID) -> Bool { seenBy & MassDepartures.bit(node) != 0 }
  }

  /// A mass departure begins after this many departures in excess of one per `intervalMs`.
  private static let burst: Int64 = 3
  private static let intervalMs = OwnDuration.milliseconds(500)
  /// The most that `busyUntil` is ahead, in ms.
  private static let memoryMs = OwnDuration.seconds(6)

  /// The time at which the recent departures would have ended at one per `intervalMs`.
  private var busyUntil = Instant.distantPast
  private var queue: [Departure] = []
  private var seenBy = IDMap<ClientID, UInt64>()

  private static func bit(_ node: NodeID) -> UInt64 { 1 &<< UInt64(node.rawValue) }

  func isOngoing(at moment: Instant) -> Bool { busyUntil > moment + Self.burst * Self.intervalMs }

  /// Counts a departure, and returns true if it is part of a mass departure.
  ///
  /// One may have been going on when the logs began.
  mutating func count(at moment: Instant, logsBegin: Instant) -> Bool {
    let before = max(busyUntil, moment, logsBegin + Self.memoryMs)
    busyUntil = min(before + Self.intervalMs, moment + Self.memoryMs)
    return isOngoing(at: moment)
  }

  mutating func watch(_ event: Event, isDeregistration: Bool) {
    queue.append(Departure(event: event, isDeregistration: isDeregistration))
    _ = seenBy.insert(Self.bit(event.node), forKey: event.client)
  }

  /// Records a node's line about a client, and returns true if its departure is being watched.
  @inline(__always)
  @discardableResult
  mutating func confirm(_ client: ClientID, on node: NodeID) -> Bool {
    guard !queue.isEmpty, let nodes = seenBy[client] else { return false }
    _ = seenBy.updateValue(nodes | Self.bit(node), forKey: client)
    return true
  }

  var isWatching: Bool { !queue.isEmpty }

  /// Stops watching the departures before `limit`, and returns those that one of `nodes` has not logged.
  mutating func takeMissed(before limit: Instant, by nodes: some Sequence<NodeID>) -> [Departure] {
    let all = nodes.reduce(0) { $0 | Self.bit($1) }
    var missed: [Departure] = []
    var count = 0
    while count < queue.count, queue[count].event.at < limit {
      queue[count].seenBy = seenBy.removeValue(forKey: queue[count].event.client) ?? all
      if queue[count].seenBy & all != all { missed.append(queue[count]) }
      count += 1
    }
    queue.removeFirst(count)
    return missed
  }
}
