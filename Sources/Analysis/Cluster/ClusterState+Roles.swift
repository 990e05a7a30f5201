package import Primitives

// Servers have the node ids 1 to `nodeCount`; applications have the ids after them.
extension ClusterState {
  package var applications: [NodeID] { (nodeCount + 1..<nodes.count).map { NodeID(UInt16($0)) } }

  package func role(of node: NodeID) -> WriterRole {
    Int(node.rawValue) > nodeCount ? .application : .server
  }

  /// The writers that the report lists as nodes: the servers, or the applications if there is no server.
  package var primaryNodes: [NodeID] { nodeCount > 0 ? servers : applications }

  package func isPrimary(_ node: NodeID) -> Bool { nodeCount == 0 || role(of: node) == .server }

  /// The time that the logs of any writer have reached.
  package var latest: Instant { max(now, applicationsNow) }

  /// The time that the logs of the writers with this role have reached.
  package func now(of role: WriterRole) -> Instant { role == .server ? now : applicationsNow }
}
