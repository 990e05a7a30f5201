import Analysis
package import Primitives

/// Builds the `curl` command that asks a node for the list that its consumers get.
struct InstanceListCommand: Sendable {
  var isV3 = false
  var contextPath: InputText = "/nacos"
  var needsLogin = false

  /// The `nacos://` source for the first valid address.
  func source(addresses: [InputText]) -> InputText {
    let host = addresses.urlHost ?? "HOST:8848"
    let context = NacosURL.escaped(contextPath)
    return "nacos://\(host)\(context == "/nacos" ? "" : context.isEmpty ? "/" : context)"
  }

  /// The command for the first valid address, with placeholders in capitals for unknown parts.
  ///
  /// `-i` prints the `Date` header, which is the only time in a v3 response.
  func text(for subject: Facts.Subject, addresses: [InputText]) -> InputText {
    let host = addresses.urlHost ?? "HOST:8848"
    let group = subject.group == "DEFAULT_GROUP" ? nil : subject.group
    let service = subject.service ?? "SERVICE"
    let fields: [(String, InputText?)] = [
      ("namespaceId", subject.namespace == "public" ? nil : subject.namespace),
      ("groupName", isV3 ? group : nil),
      ("serviceName", isV3 ? service : group.map { "\($0)@@\(service)" } ?? service),
      // v1 gives all Nacos clusters, but older releases of v3 only one.
      ("clusterName", isV3 && subject.cluster != "DEFAULT" ? subject.cluster : nil),
    ]
    let url = NacosURL(host: host, contextPath: contextPath, isV3: isV3, needsLogin: needsLogin)
    return "curl -si \(url.argument(.instanceList, fields))"
  }
}

extension Facts {
  /// The commands whose output would settle a row: one for each node with an unknown state or without logs.
  package func listCommands(for row: ClusterStatus.Row) -> [InputText] {
    let unknown = row.nodes.filter { $0.value.state == .unknown }.keys.sorted()
    return (unknown + (status?.membersWithoutLogs ?? [])).map { name in
      let addresses = nodes.first { $0.id == name }?.addresses ?? []
      return listCommand.text(for: row.subject, addresses: addresses + [name])
    }
  }
}

extension [InputText] {
  /// The first of these addresses that is valid as the host and port of a URL.
  var urlHost: InputText? {
    lazy.compactMap { MemberList.urlHost($0.unredacted) }.first.map { InputText($0) }
  }
}
