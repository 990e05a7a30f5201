import Events
package import Primitives

extension ServiceHistory {
  /// The time until which a node holds, or may hold, the dead connection of a provider that has reconnected.
  ///
  /// An offline hides both copies, but the dead one is listed again once the provider has stopped and its offline
  /// record has expired. Nil if no such connection is left.
  package func secondCopyExpiry(at host: NameID) -> Instant? {
    let names = cluster.names
    let reconnects = cluster.servers.compactMap { node -> Int64? in
      let clients = replay(on: node)?.state.clients.keys(at: host, names) ?? []
      let connections = clients.filter { names.isConnection($0) && !names.isStandIn($0) }
      guard
        let newest = connections.max(by: {
          names.epochMilliseconds($0) < names.epochMilliseconds($1)
        }), cluster.clients.isReconnect(newest)
      else { return nil }
      let isAlone =
        clients.count == 1
        && (cluster.listSizes.soleConnections.contains(newest)
          || cluster.coverage.showsAllRegistrations(on: node, at: moment))
      return isAlone ? nil : names.epochMilliseconds(newest)
    }
    guard let reconnect = reconnects.max().map({ Instant($0) }) else { return nil }
    // A node that starts while its peers still hold the copy loads it, and begins to count again.
    let loads = cluster.servers.compactMap { cluster.nodes[$0].started.last?.at }
      .filter { $0 <= reconnect + Tolerance.deadConnection }
    let expiry = loads.reduce(reconnect, max) + Tolerance.deadConnection
    return expiry > moment ? expiry : nil
  }
}
