import Events
package import Primitives

/// How to address the HTTP API of the nodes.
package struct NodeAPI: Sendable, Hashable {
  package internal(set) var isV3 = false
  package internal(set) var contextPath: InputText = "/nacos"
  package internal(set) var needsLogin = false
}

/// The request for the list that the consumers of a service get from one node.
package struct ListRequest: Sendable, Hashable {
  package let subject: Facts.Subject
  /// The host and port; nil if no valid address of the node is known.
  package let host: InputText?
  package let api: NodeAPI

  package init(_ subject: Facts.Subject, addresses: [InputText], api: NodeAPI) {
    self.subject = subject
    host = addresses.urlHost
    self.api = api
  }
}

extension Facts {
  /// The requests that would settle a row: one for each node with an unknown state or without logs.
  package func listRequests(for row: ClusterStatus.Row) -> [ListRequest] {
    let unknown = row.nodes.filter { $0.value.state == .unknown }.keys.sorted()
    return (unknown + (status?.membersWithoutLogs ?? [])).map { name in
      let addresses = nodes.first { $0.id == name }?.addresses ?? []
      return ListRequest(row.subject, addresses: addresses + [name], api: api)
    }
  }
}

extension [InputText] {
  /// The first of these addresses that is valid as the host and port of a URL.
  package var urlHost: InputText? {
    lazy.compactMap { MemberList.urlHost($0.unredacted) }.first.map { InputText($0) }
  }
}
