import Primitives

/// Picks each host's second request for an instance list in a minute.
///
/// One request shows no polling, and a busy server logs thousands a second.
package struct RecentPollers {
  /// The longest time between two picked requests of a host that keeps asking, apart from its own interval, in ms.
  package static let intervalMs: Int64 = 60_000

  private static let slotCount = 1 << 14

  /// By the hash of a host and a minute: its upper bits, and in the lowest whether a request was picked.
  ///
  /// A host that loses its slot to another asks again within seconds.
  private var slots: [UInt32] = []

  @inline(__always)
  mutating func picks(_ host: ByteRange, at timestamp: Int64, in buffer: Span<UInt8>) -> Bool {
    if slots.isEmpty { slots = Array(repeating: 0, count: Self.slotCount) }
    // Not the seeded hash, with which each run would pick other requests.
    let hash = PackedBytes.hash(buffer.extracting(Int(host.start)..<Int(host.end)))
    let minute = UInt32(truncatingIfNeeded: timestamp / Self.intervalMs)
    let tag = (UInt32(truncatingIfNeeded: hash >> 32) &+ minute) << 1
    let slot = Int(truncatingIfNeeded: hash) & (Self.slotCount - 1)
    let held = slots[slot]
    slots[slot] = held & ~1 == tag ? tag | 1 : tag
    return held == tag
  }
}
