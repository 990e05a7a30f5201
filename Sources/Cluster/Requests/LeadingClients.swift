import Events
import Primitives

/// Keeps the first clients of large services in the order of `SymbolTable.precedes`.
///
/// Only the first candidates of a write are reported, and finding them must not visit every client. A list may have
/// clients that have left, but it lacks none that precedes its last one and that a replay can hold.
struct LeadingClients {
  static let maxCount = 64

  /// The lists, indexed by service id; empty for a service that has needed none.
  private var lists: [[ClientID]] = []

  func of(_ service: ServiceID) -> [ClientID] {
    Int(service.rawValue) < lists.count ? lists[Int(service.rawValue)] : []
  }

  /// Records that a node holds a client.
  mutating func insert(_ client: ClientID, of service: ServiceID, _ names: SymbolTable) {
    guard let last = of(service).last, !client.isNone, names.precedes(client, last) else { return }
    Self.insert(client, into: &lists[Int(service.rawValue)], limit: Self.maxCount, names)
  }

  /// Replaces a service's list, given all clients that a replay can hold.
  mutating func reset(_ service: ServiceID, to clients: [ClientID], _ names: SymbolTable) {
    while lists.count <= Int(service.rawValue) { lists.append([]) }
    lists[Int(service.rawValue)] = Self.first(Self.maxCount, of: clients, names)
  }

  /// Returns the first `count` distinct clients, sorted.
  static func first(_ count: Int, of clients: some Sequence<ClientID>, _ names: SymbolTable)
    -> [ClientID]
  {
    var first: [ClientID] = []
    first.reserveCapacity(count)
    for client in clients where !client.isNone {
      guard first.count < count || names.precedes(client, first[count - 1]) else { continue }
      insert(client, into: &first, limit: count, names)
    }
    return first
  }

  private static func insert(
    _ client: ClientID, into list: inout [ClientID], limit: Int, _ names: SymbolTable
  ) {
    guard !list.contains(client) else { return }
    if list.count == limit { list.removeLast() }
    list.insert(client, at: list.partitioningIndex { names.precedes(client, $0) })
  }
}
