package import Cluster
package import Events
package import Primitives

/// The state of one instance on each node and in each consumer's list.
package struct InstanceStatus: Sendable {
  package var service: ServiceID
  /// The instance, or `.none` for a gRPC client whose port no log names.
  package var instance: InstanceID
  package var host: NameID
  package var weight: InstanceWeight?
  /// One entry per server, in node order.
  package var nodes: [InstanceListing] = []
  package var consumers: [InstanceListing] = []
  /// The id of the last write that changed the instance.
  package var lastOperation: Int?
  /// True if a node lists instances that no line names, which may be other ports of this provider.
  package var mayHaveOtherPorts = false
  /// The time until which a node may hold a dead connection of this provider, if the instance is offline.
  package var secondCopyUntil: Instant?

  /// True if the instance is or may be offline, is unhealthy or has weight 0, or if nodes or consumers disagree.
  package var needsAttention: Bool {
    // On a node, unlike in a consumer's list, this state always follows an offline.
    if nodes.contains(where: { $0.state == .hidden }) { return true }
    let all = nodes + consumers
    if all.contains(where: {
      $0.state == .offline || $0.state == .unhealthy || $0.reason?.suggestsChange == true
    }) {
      return true
    }
    return all.contains { $0.state == .online }
      && (weight?.value == 0 || all.contains { $0.state.isListed == false })
  }
}

/// The state of an instance on one node or in one consumer's list.
package struct InstanceListing: Sendable {
  package var writer: NodeID
  package var state: ListingState
  package var since: Instant?
  package var certainty = ListingCertainty.logged
  package var reason: ListingReason?
  /// The time from which `reason` applies.
  package var reasonSince: Instant?
  /// The node that a consumer is connected to.
  package var server: NodeID?

  static func unknown(_ writer: NodeID, _ reason: ListingReason) -> InstanceListing {
    InstanceListing(writer: writer, state: .unknown, reason: reason)
  }
}
