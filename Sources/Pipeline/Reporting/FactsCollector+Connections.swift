import Outputs
import Primitives

extension FactsCollector {
  /// The connections of the host that the user asks about, oldest first.
  func connections() -> [Facts.HostConnection] {
    guard let asked = analyzer.askedHost else { return [] }
    let cluster = analyzer.clusterState
    // A later line may have shown that the address is that of a proxy.
    let own = asked.all.filter { cluster.names.ip($0.key) == asked.host }
    return Array(own).sorted(on: { cluster.names.text($0.key) }, by: <).map { client, connection in
      let owner = connection.owner ?? cluster.clients.onlyNativeNode(of: client)
      // The id has the time of the connect, which cannot be compared with lines of an unknown zone.
      let hasZone = cluster.servers.allSatisfy(cluster.clocks.knowsZone)
      let lastSeen = connection.lastSeen.milliseconds
      return Facts.HostConnection(
        ip: InputText(cluster.names.text(asked.host)), node: owner.map(name),
        madeAt: hasZone ? min(cluster.names.epochMilliseconds(client), lastSeen) : nil,
        lastSeen: lastSeen, isClosed: connection.isClosed)
    }
  }
}
