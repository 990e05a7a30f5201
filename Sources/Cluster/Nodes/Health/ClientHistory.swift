package import Events
package import Primitives

/// The times at which one node lost most of its gRPC clients, from its connection checks.
///
/// A client that exits closes its connection. One that can no longer reach the node stays silent until the node doubts
/// and drops it, so only those count.
package struct ClientHistory: Sendable {
  /// A fall of the number of clients to a quarter or less.
  package struct Loss: Sendable {
    /// The first line about silent clients, and the one that counts the rest.
    package var doubt: Citation
    package var fall: Citation
    package var lostCount: Int
    /// The first count that is higher again; nil until then.
    package var recovery: Citation?

    /// The time from which the clients were silent.
    package var began: Instant { doubt.at - NacosTiming.idleConnection }
  }

  /// The time within which a node has doubted and dropped all clients that fell silent together, in ms.
  private static let dropMs = 3 * NacosTiming.idleConnection
  private static let maxLossCount = 1_024

  /// In time order.
  package private(set) var losses: [Loss] = []
  /// The clients at the last count.
  private(set) var count = 0
  /// The time of the last line about silent clients.
  private(set) var lastDoubt = Instant.distantPast
  /// The first recent line about silent clients, the clients at that time, and how many have been doubted since.
  private var doubts: (first: Citation, countBefore: Int, silentCount: Int)?

  /// Applies a `connectionsChecked` event, and returns whether a loss began or ended.
  mutating func record(_ event: Event) -> Bool {
    if let first = doubts?.first, event.at - first.at > Self.dropMs { doubts = nil }
    if event.silentClientCount > 0 {
      lastDoubt = event.at
      doubts = doubts ?? (Citation(event), count, 0)
      doubts?.silentCount += event.silentClientCount
    }
    guard let new = event.clientCount else { return false }
    defer { count = new }
    if let last = losses.indices.last, losses[last].recovery == nil {
      guard new > count else { return false }
      (losses[last].recovery, doubts) = (Citation(event), nil)
      return true
    }
    guard let (first, before, silentCount) = doubts, before > 0, 4 * new <= before,
      2 * silentCount >= before - new
    else { return false }
    if losses.count == Self.maxLossCount { losses.removeFirst() }
    losses.append(Loss(doubt: first, fall: Citation(event), lostCount: before - new))
    doubts = nil
    return true
  }
}
