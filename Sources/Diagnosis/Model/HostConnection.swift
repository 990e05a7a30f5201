package import Primitives

extension Facts {
  /// A gRPC connection, whose id has the ip of its client but neither a service nor the port of an instance.
  package struct HostConnection: Sendable {
    package let ip: InputText
    /// The node that had the connection; nil if no line shows it.
    package let node: InputText?
    package let madeAt: Int64?
    package let lastSeen: Int64
    /// True if it ended at `lastSeen`.
    package let isClosed: Bool

    package init(ip: InputText, node: InputText?, madeAt: Int64?, lastSeen: Int64, isClosed: Bool) {
      (self.ip, self.node, self.madeAt) = (ip, node, madeAt)
      (self.lastSeen, self.isClosed) = (lastSeen, isClosed)
    }
  }

  func connections(from address: InputText) -> [HostConnection] {
    connections.filter { Subject(ip: $0.ip).mayHave(address: address) }
  }

  /// The connections of the asked address if nothing else is known of it, so that its listing is unknown.
  package var connectionsWithoutListing: [HostConnection] {
    guard let name = askedName, case let own = connections(from: name), !own.isEmpty else {
      return []
    }
    return subjects(named: name).isEmpty && consumers(named: name).isEmpty ? own : []
  }
}
