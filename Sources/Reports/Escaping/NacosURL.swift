/// Writes the URL of a Nacos API as the last argument of a shell command.
struct NacosURL {
  /// A result of `MemberList.urlHost`.
  var host: String
  var contextPath: String
  var isV3: Bool
  var needsLogin: Bool

  /// The quoted URL without the nil fields, followed by a comment on how to log in if that is needed.
  func argument(_ path: String, _ fields: [(String, String?)]) -> String {
    let query = fields.compactMap { name, value in
      value.map { "\(name)=\(Escaping.urlComponent($0))" }
    }.joined(separator: "&")
    let context = contextPath.split(separator: "/").map { "/" + Escaping.urlComponent(String($0)) }
    let base = "http://\(host)\(context.joined())"
    guard needsLogin else { return "'\(base)\(path)?\(query)'" }
    let login = isV3 ? "/v3/auth/user/login" : "/v1/auth/login"
    return "'\(base)\(path)?\(query)&accessToken=***' # *** is what POST \(base)\(login) gives"
  }
}
