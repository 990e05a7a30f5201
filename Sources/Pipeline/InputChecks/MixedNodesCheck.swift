import Events
import Primitives

/// Detects that several nodes wrote one log: a shared volume, or an export without a host column.
///
/// It counts lines that contradict each other within a few seconds. A restart takes longer, so a node that comes back with another
/// address is not mixed.
struct MixedNodesCheck {
  /// Tracks the address that one kind of line gives as the logging node's own, since rapid changes reveal several
  /// nodes.
  private struct OwnAddressTracker {
    private var last: (address: UInt64, stamp: Int64)?
    /// How often the address changed within `windowMs`.
    private(set) var changes = 0
    /// Hashes of the addresses that followed one another within `windowMs`.
    private(set) var concurrent: Set<UInt64> = []

    mutating func append(_ address: UInt64, at stamp: Int64) {
      if let last, last.address != address, abs(stamp - last.stamp) < MixedNodesCheck.windowMs {
        changes += 1
        concurrent.formUnion([last.address, address])
      }
      last = (address, stamp)
    }
  }

  private static let windowMs: Int64 = 5_000
  private static let minimumRepeats = 5
  /// The busy logs that have none of the compared lines.
  private static let quietKinds: [LogKind] = [.access, .namingPush, .namingDistro]

  private(set) var isMixed = false
  /// The number of records still to be checked.
  ///
  /// Only the start of a log is sampled, except for the Raft log, which is small.
  private var remainingRecords = 4_000
  private var raft = OwnAddressTracker()
  private var distro = OwnAddressTracker()
  /// The time at which each client connected, by the hash of its id.
  private var connected: [UInt64: Int64] = [:]
  private var connects = 0
  /// The number of times a client was logged as connecting again within `windowMs`, without a disconnect.
  ///
  /// Each node that has the client or a copy of it logs the connection once, so repeats suggest several nodes.
  private var repeatedConnects = 0
  /// The id hashes of the clients that were logged as connecting twice within `windowMs`.
  ///
  /// One or two clients that keep reconnecting prove nothing if their disconnects were filtered out.
  private var repeatedClients: Set<UInt64> = []

  mutating func observe(_ batch: borrowing RecordBatch, of kind: LogKind) {
    guard !isMixed, remainingRecords > 0, kind.isServerLog, !Self.quietKinds.contains(kind) else {
      return
    }
    let buffer = batch.buffer.span
    for record in batch.records
    where record.timestamp != Record.noTimestamp && !SyntheticTime.isOrder(record.timestamp) {
      observe(buffer.extracting(record.message.indices), at: record.timestamp)
      if kind != .alipayJraft { remainingRecords -= 1 }
      if isMixed || remainingRecords == 0 { return }
    }
  }

  private mutating func observe(_ message: Span<UInt8>, at stamp: Int64) {
    if ByteSearch.hasPrefix("Node <", in: message) {
      guard let address = Self.field(in: message, after: "/", before: ">") else { return }
      raft.append(address, at: stamp)
      isMixed = raft.changes >= 2
    } else if ByteSearch.hasPrefix("[DISTRO] Receive distro data", in: message) {
      guard let address = Self.field(in: message, after: "targetServer='", before: "'") else {
        return
      }
      distro.append(address, at: stamp)
      // The sender chooses this address, and peers may know one node both by name and by IP.
      isMixed = distro.concurrent.count >= 3
    } else if ByteSearch.hasPrefix("Client connection ", in: message) {
      guard let client = Self.field(in: message, after: "connection ", before: " ") else { return }
      let previous = connected.removeValue(forKey: client)
      guard ByteSearch.equals(message.extracting(last: 8), " connect") else { return }
      connected[client] = stamp
      connects += 1
      // An equal timestamp is a duplicated line.
      if let previous, 1..<Self.windowMs ~= abs(stamp - previous) {
        repeatedConnects += 1
        repeatedClients.insert(client)
      }
      isMixed =
        repeatedClients.count > 2 && repeatedConnects >= Self.minimumRepeats
        && 4 * repeatedConnects >= connects
    }
  }

  /// The hash of the text between two delimiters.
  private static func field(
    in message: Span<UInt8>, after opening: StaticString, before closing: StaticString
  ) -> UInt64? {
    guard let found = ByteSearch.find(opening, in: message) else { return nil }
    let start = found + opening.utf8CodeUnitCount
    guard let end = ByteSearch.find(closing, in: message, from: start) else { return nil }
    return PackedBytes.hash(message.extracting(start..<end))
  }
}
