import Analysis
import Arguments
import Reports

/// A source `nacos://HOST[:PORT][/CONTEXT]` or `nacos+https://…`.
struct NacosAddress: Sendable {
  let typed: String
  /// The node name that the user gave to the member at this address.
  let node: String?
  let isSecure: Bool
  /// The host and port.
  let host: String
  /// The context path without a trailing slash: `/nacos` unless one is given, and empty for `/`.
  let context: String

  private static let schemes = ["nacos://", "nacos+https://"]

  /// Whether `location` has one of the schemes, even if the rest is invalid.
  static func hasScheme(_ location: String) -> Bool { schemes.contains(where: location.hasPrefix) }

  /// The source that a URL of the console or `HOST:PORT` stands for; nil for other text.
  ///
  /// `HOST:PORT` alone can also name an instance, so it counts only with `isServer`.
  static func source(spelled text: String, isServer: Bool) -> String? {
    let isSecure = text.hasPrefix("https://")
    let isURL = isSecure || text.hasPrefix("http://")
    let rest = text.dropFirst(isURL ? isSecure ? 8 : 7 : 0).prefix { $0 != "#" }
    let host = String(rest.prefix { $0 != "/" })
    let parts = rest.dropFirst(host.count).split(separator: "/").filter { $0 != "index.html" }
    let hasPort = MemberList.urlHost(host) == host
    guard isURL || hasPort && (parts == ["nacos"] || isServer && host.count == text.count) else {
      return nil
    }
    return schemes[isSecure ? 1 : 0] + host + (hasPort ? "" : isSecure ? ":443" : ":80")
      + parts.map { "/" + $0 }.joined()
  }

  /// - Throws: `UsageError` that does not quote the address, because an invalid one may hold a password.
  init(_ location: String, node: String? = nil) throws(UsageError) {
    (typed, self.node, isSecure) = (location, node, location.hasPrefix(Self.schemes[1]))
    let rest = location.dropFirst(Self.schemes[isSecure ? 1 : 0].count)
    let path = rest.drop { $0 != "/" }
    let parts = path.split(separator: "/").map(String.init)
    guard let host = MemberList.urlHost(String(rest.dropLast(path.count))),
      parts.allSatisfy({ Escaping.urlComponent($0) == $0 && !$0.hasPrefix(".") })
    else { throw UsageError(APIWords.noAddress) }
    self.host = host
    context = path.isEmpty ? "/nacos" : parts.map { "/" + $0 }.joined()
  }

  /// The URL of the context path on a member.
  func baseURL(of host: String) -> String { (isSecure ? "https://" : "http://") + host + context }
}
