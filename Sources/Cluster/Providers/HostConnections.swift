package import Events
package import Primitives

/// The gRPC connections of the host that the user asks about.
///
/// A provider that registered before the logs begin may appear in nothing but the id of its connection.
package struct HostConnections {
  package struct Connection {
    /// The node that has the connection; nil if no line shows it.
    package var owner: NodeID?
    package var lastSeen: Instant
    package var isClosed = false
  }

  package let host: NameID
  package private(set) var all: [ClientID: Connection] = [:]

  /// Nil unless `word` has the form of an ip or ip:port.
  package init?(askedFor word: String, _ names: SymbolTable) {
    guard word.allSatisfy({ $0.isHexDigit || ".:[]".contains($0) }),
      word.contains(where: ".:".contains)
    else { return nil }
    let hasPort = word.contains("]:") || word.count { $0 == ":" } == 1
    let ip = word.contains(":") && !word.hasPrefix("[") ? "[\(word)]" : word
    host = names.ip(names.address(hasPort ? word : "\(ip):0"))
    if host.isNone { return nil }
  }

  /// Records an event before `cluster` observes it.
  package mutating func record(_ event: Event, _ cluster: ClusterState) {
    let client = event.client
    guard !client.isNone, cluster.names.isConnection(client), cluster.names.ip(client) == host
    else { return }
    var connection = all[client] ?? Connection(lastSeen: event.at)
    guard !connection.isClosed else { return }
    switch event.kind {
    // Distro sends and verifies only a node's own clients.
    case .distroEnd, .distroSyncCancelled, .distroSyncFailed, .distroVerifyCancelled,
      .clientProxied:
      connection.owner = event.node
    // A peer also drops its copy of a connection that goes on.
    case .clientDisconnect:
      connection.owner = connection.owner ?? cluster.clients.onlyNativeNode(of: client)
      connection.isClosed = connection.owner ?? event.node == event.node
    default: break
    }
    connection.lastSeen = event.at
    all[client] = connection
  }
}
