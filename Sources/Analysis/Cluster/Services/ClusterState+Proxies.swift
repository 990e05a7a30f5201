package import Primitives

extension ClusterState {
  /// The fewest connections from one host that cannot be one provider and its earlier connection.
  private static let minSharedCount = 3

  /// True if connections from `host` may come from different machines, so that the host identifies no instance.
  ///
  /// Only the line that registers a connection has the client's own address. Without its log, a host that publishes one
  /// service several times at once may be a proxy.
  /// - Complexity: O(1) if all nodes have that log, otherwise O(services)
  package func mayBeProxy(_ host: NameID) -> Bool {
    guard !host.isNone, !servers.allSatisfy(coverage.hasConnectionChecks) else { return false }
    return views.views.indices.contains { view in
      views.views[view].base.clients.keys(at: host, names).count { names.isConnection($0) }
        >= Self.minSharedCount
    }
  }
}
