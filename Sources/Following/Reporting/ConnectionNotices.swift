import Outputs
import Primitives
import Remote

/// Decides when to report that a connection was lost or is back.
struct ConnectionNotices {
  struct Change {
    /// The connection as it was when it was reported lost.
    let connection: NodeConnection
    let isOver: Bool
  }

  /// How long a connection must be lost before it is reported, in ms.
  let delayMs: Int64
  /// How long a new node may connect and copy its logs without a notice, in ms.
  private static let slowStartMs: Int64 = 20_000
  private(set) var reported: [NodeConnection] = []
  /// The reasons that have been given for each reported connection, by address.
  private var reasons: [String: Set<String>] = [:]
  /// The last time at which an outage of its node explained a lost connection, by address.
  private var excusedAt: [String: Int64] = [:]
  /// A reason may quote an answer, so the number of different ones has no limit.
  private static let maxReasons = 8

  init(delayMs: Int64) { self.delayMs = delayMs }

  /// Restarts the delay of these connections.
  mutating func excuse(_ connections: [NodeConnection], wall: Int64) {
    for one in connections { excusedAt[one.address] = wall }
  }

  /// The reported connections that now fail in a way in which they have not failed before.
  mutating func newReasons(among disconnected: [NodeConnection]) -> [Change] {
    disconnected.filter { one in
      guard let reason = one.reason, one.state == .lost,
        reasons[one.address]?.count ?? .max < Self.maxReasons
      else { return false }
      return reasons[one.address]?.insert(reason).inserted == true
    }.map { Change(connection: $0, isOver: false) }
  }

  /// Returns the changes since the last call; `wall` is this machine's time in ms.
  mutating func changes(disconnected: [NodeConnection], wall: Int64) -> [Change] {
    let restored = reported.filter { old in !disconnected.contains { $0.address == old.address } }
    reported.removeAll(where: restored.contains)
    let lost = disconnected.filter { new in
      max(0, wall - max(new.since, excusedAt[new.address] ?? .min))
        >= (new.state == .lost ? delayMs : max(delayMs, Self.slowStartMs))
        && !reported.contains { $0.address == new.address }
    }
    reported += lost
    for one in restored { reasons[one.address] = nil }
    for one in lost { reasons[one.address] = Set([one.reason].compactMap(\.self)) }
    excusedAt = excusedAt.filter { address, _ in disconnected.contains { $0.address == address } }
    return restored.map { Change(connection: $0, isOver: true) }
      + lost.map { Change(connection: $0, isOver: false) }
  }
}

extension NodeConnection {
  /// Says since when and why the node's logs do not arrive, in the time zone of the nodes of `report`.
  func problem(in report: Facts) -> Bilingual {
    guard state != .catchingUp else { return FollowWords.catchingUp }
    if lacksPath, let reason { return FollowWords.wrongPath(reason: reason, address: address) }
    let time = TimeFormatter.second(since, of: report)
    return reason.map { FollowWords.notConnectedBecause(time: time, reason: $0) }
      ?? FollowWords.notConnected(time: time)
  }
}
