import Events
package import Primitives

/// The clients that a node held at one moment, except those of one visibility.
///
/// A list often concerns nearly all clients of a service, so they are not copied.
package struct ClientSelection: Sendable {
  private let clients: ClientVisibilityMap
  private let excluded: ServiceView.Visibility

  init(_ clients: ClientVisibilityMap, except excluded: ServiceView.Visibility) {
    (self.clients, self.excluded) = (clients, excluded)
  }

  package var count: Int { clients.count - clients.count(of: excluded) }

  /// The clients, in no particular order.
  /// - Complexity: O(clients of the service)
  package var all: [ClientID] { count == 0 ? [] : clients.keys { $1 != excluded } }

  func contains(_ client: ClientID) -> Bool { clients[client] ?? excluded != excluded }

  func all(at host: NameID, _ names: SymbolTable) -> [ClientID] {
    var found = clients.keys(at: host, names)
    found.removeAll { !contains($0) }
    return found
  }
}
