import Primitives

/// Writes the URL of a Nacos API as the last argument of a shell command.
struct NacosURL {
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
