import Analysis

/// Builds the `curl` command that asks a node for the list that its consumers get.
struct InstanceListCommand: Sendable {
  var isV3 = false
  var contextPath = "/nacos"
  var needsLogin = false

  /// The `nacos://` source for the first valid address.
  func source(addresses: [String]) -> String {
    let host = addresses.lazy.compactMap(MemberList.urlHost).first ?? "HOST:8848"
    let context = contextPath.split(separator: "/").map { Escaping.urlComponent(String($0)) }
    return "nacos://" + host + (context == ["nacos"] ? "" : "/" + context.joined(separator: "/"))
  }

  /// The command for the first valid address, with placeholders in capitals for unknown parts.
  ///
  /// `-i` prints the `Date` header, which is the only time in a v3 response.
  func text(for subject: Report.Subject, addresses: [String]) -> String {
    let host = addresses.lazy.compactMap(MemberList.urlHost).first ?? "HOST:8848"
    let group = subject.group == "DEFAULT_GROUP" ? nil : subject.group
    let service = subject.service ?? "SERVICE"
    let fields: [(String, String?)] = [
      ("namespaceId", subject.namespace == "public" ? nil : subject.namespace),
      ("groupName", isV3 ? group : nil),
      ("serviceName", isV3 ? service : group.map { "\($0)@@\(service)" } ?? service),
    ]
    let url = NacosURL(host: host, contextPath: contextPath, isV3: isV3, needsLogin: needsLogin)
    return "curl -si "
      + url.argument(isV3 ? "/v3/client/ns/instance/list" : "/v1/ns/instance/list", fields)
  }
}

extension Report {
  /// The commands whose output would settle a row: one for each node with an unknown state or without logs.
  package func listCommands(for row: ClusterStatus.Row) -> [String] {
    let unknown = row.nodes.filter { $0.value.state == .unknown }.keys.sorted()
    return (unknown + (status?.membersWithoutLogs ?? [])).map { name in
      let addresses = nodes.first { $0.id == name }?.addresses ?? []
      return listCommand.text(for: row.subject, addresses: addresses + [name])
    }
  }
}
