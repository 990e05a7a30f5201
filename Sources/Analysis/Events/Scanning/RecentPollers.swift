import Primitives

/// Picks each host's second request for an instance list in a minute.
///
/// One request shows no polling, and a busy server logs thousands a second.
package struct RecentPollers {
  /// The longest time between two picked requests of a host that keeps asking, apart from its own interval, in ms.
  package static let intervalMs: Int64 = 60_000

  /// The requests of each host in the current minute, counted up to two.
  private var hosts = IntegerHashTable<UInt8>()
  private var minute = Int64.min

  mutating func picks(_ host: ByteRange, at timestamp: Int64, in buffer: Span<UInt8>) -> Bool {
    if timestamp / Self.intervalMs > minute {
      minute = timestamp / Self.intervalMs
      hosts.removeAll()
    }
    let key = Interner.hash(buffer.extracting(Int(host.start)..<Int(host.end)))
    let count = hosts.find(key)
    if count < 2 { hosts.set(key, count + 1) }
    return count == 1
  }
}
