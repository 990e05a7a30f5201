import Events
import Primitives

/// The registrations that each node has logged since it was last silent.
///
/// A starting node loads the clients of its peers before it logs that it is up. If that line is the first sign of the
/// restart, these registrations are already those of the new process.
struct LoadedClients {
  private var byNode: [NodeID: [Event]] = [:]

  /// Records a registration of a node that resumed logging at `resumed`.
  mutating func append(_ registration: Event, since resumed: Instant) {
    if byNode[registration.node]?.first?.at ?? resumed < resumed {
      byNode[registration.node]?.removeAll(keepingCapacity: true)
    }
    byNode[registration.node, default: []].append(registration)
  }

  /// Removes a node's registrations, and returns those from `resumed` on.
  mutating func remove(of node: NodeID, since resumed: Instant) -> [Event] {
    byNode.removeValue(forKey: node)?.filter { $0.at >= resumed } ?? []
  }
}
