package import Primitives

/// Writes the URL of a Nacos API as the last argument of a shell command.
private struct NacosURL {
  static let unknownHost: InputText = "HOST:8848"

  /// A result of `MemberList.urlHost`.
  var host: InputText
  var contextPath: InputText
  var isV3: Bool
  var needsLogin: Bool

  /// The context path with each of its segments escaped; empty for the root.
  static func escaped(_ contextPath: InputText) -> InputText {
    contextPath.transformed {
      $0.split(separator: "/").map { "/" + Escaping.urlComponent(String($0)) }.joined()
    }
  }

  /// The quoted URL without the nil fields, followed by a comment on how to log in if that is needed.
  func argument(_ api: NacosPath, _ fields: [(String, InputText?)]) -> InputText {
    let query = fields.compactMap { name, value -> InputText? in
      value.map { "\(name)=\($0.transformed(Escaping.urlComponent))" }
    }.joined(separator: "&")
    let base: InputText = "http://\(host)\(Self.escaped(contextPath))"
    let path = api.path(isV3: isV3)
    guard needsLogin else { return "'\(base)\(path)?\(query)'" }
    let login = NacosPath.login.path(isV3: isV3)
    return "'\(base)\(path)?\(query)&accessToken=***' # *** is what POST \(base)\(login) gives"
  }
}

extension NodeAPI {
  /// The `nacos://` source for the first valid address.
  package func source(addresses: [InputText]) -> InputText {
    let host = addresses.urlHost ?? NacosURL.unknownHost
    return switch NacosURL.escaped(contextPath) {
    case "/nacos": "nacos://\(host)"
    case "": "nacos://\(host)/"
    case let context: "nacos://\(host)\(context)"
    }
  }
}

extension ListRequest {
  /// The `curl` command, with placeholders in capitals for unknown parts.
  ///
  /// `-i` prints the `Date` header, which is the only time in a v3 response.
  package var command: InputText {
    let service = subject.service ?? "SERVICE"
    var fields = [("namespaceId", subject.ownNamespace)]
    if api.isV3 {
      // v1 gives all Nacos clusters, but older releases of v3 only one.
      fields += [
        ("groupName", subject.ownGroup), ("serviceName", service),
        ("clusterName", subject.ownCluster),
      ]
    } else {
      fields.append(("serviceName", subject.ownGroup.map { "\($0)@@\(service)" } ?? service))
    }
    let url = NacosURL(
      host: host ?? NacosURL.unknownHost, contextPath: api.contextPath, isV3: api.isV3,
      needsLogin: api.needsLogin)
    return "curl -si \(url.argument(.instanceList, fields))"
  }
}

extension OfflineRequest {
  var command: InputText {
    let isV3 = api == .v3
    var fields = [("namespaceId", subject.ownNamespace)]
    if isV3 {
      fields += [("groupName", subject.ownGroup), ("serviceName", subject.service)]
    } else {
      let group = subject.group ?? "DEFAULT_GROUP"
      fields.append(("serviceName", subject.service.map { "\(group)@@\($0)" }))
    }
    fields += [
      ("clusterName", subject.ownCluster), ("ip", subject.ip),
      ("port", subject.port.map { "\($0)" }), ("enabled", "\(putsOnline)"),
    ]
    if api != .v1KeepingWeight { fields.append(("weight", weight)) }
    let url = NacosURL(
      host: host, contextPath: contextPath, isV3: isV3, needsLogin: needsLogin || isV3)
    return "curl -X \(isV3 ? "PUT" : "PATCH") \(url.argument(.instanceUpdate, fields))"
  }
}

extension ResetPeersRequest {
  var command: InputText {
    let context = NacosURL.escaped(api.contextPath)
    var query = ""
    var end: InputText = ""
    // 3.x answers "success" whatever happened (`CoreOpsControllerV3`), and an election takes some time.
    if api.isV3 {
      end = "; sleep 40; nacoscope status '\(api.source(addresses: members.map { InputText($0) }))'"
    }
    if api.needsLogin || api.isV3 {
      query = "?accessToken=***"
      end = "\(end) # *** is what POST \(context)\(NacosPath.login.path(isV3: api.isV3)) gives"
    }
    return """
      for node in \(members.map { Escaping.shell($0) }.joined(separator: " ")); do \
      curl -X POST "http://$node\(context)\(NacosPath.raft.path(isV3: api.isV3))\(query)" \
      -H 'Content-Type: application/json' \
      -d '{"command":"resetPeers","value":"\(raftAddresses.joined(separator: ","))"}'; done\(end)
      """
  }
}
