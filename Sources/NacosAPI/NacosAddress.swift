package import Arguments
import Events
import Input
import Outputs

/// A source `nacos://HOST[:PORT][/CONTEXT]`, `nacos+https://…` or `nacos+k8s://NAMESPACE/TARGET[:PORT][/CONTEXT]`.
package struct NacosAddress: Sendable {
  package private(set) var typed: String
  /// The address that the user gave, also after `narrowed`.
  let origin: String
  /// The node name that the user gave to the member at this address.
  package private(set) var node: String?
  let isSecure: Bool
  /// The host and port; for pods `NAMESPACE/TARGET:PORT`, which is no member's address.
  private(set) var host: String
  /// The context path without a trailing slash: `/nacos` unless one is given, and empty for `/`.
  let context: String
  /// The pods of a `nacos+k8s://` address.
  let pods: RemoteSource?

  private static let schemes = ["nacos://", "nacos+https://", "nacos+k8s://"]

  /// Whether `location` has one of the schemes, even if the rest is invalid.
  package static func hasScheme(_ location: String) -> Bool {
    schemes.contains(where: location.hasPrefix)
  }

  /// The source that a URL of the console or `HOST:PORT` stands for; nil for other text.
  ///
  /// `HOST:PORT` alone can also name an instance, so it counts only with `isServer`.
  package static func source(spelled text: String, isServer: Bool) -> String? {
    let isSecure = text.hasPrefix("https://")
    let (web, defaultPort) = isSecure ? ("https://", ":443") : ("http://", ":80")
    let isURL = text.hasPrefix(web)
    let rest = text.dropFirst(isURL ? web.count : 0).prefix { $0 != "#" }
    let host = String(rest.prefix { $0 != "/" })
    let parts = rest.dropFirst(host.count).split(separator: "/").filter { $0 != "index.html" }
    let hasPort = MemberList.urlHost(host) == host
    guard isURL || hasPort && (parts == ["nacos"] || isServer && host.count == text.count) else {
      return nil
    }
    return schemes[isSecure ? 1 : 0] + host + (hasPort ? "" : defaultPort)
      + parts.map { "/" + $0 }.joined()
  }

  /// - Throws: `UsageError` that does not quote the address, because an invalid one may hold a password.
  package init(_ location: String, node: String? = nil) throws(UsageError) {
    (typed, self.node, isSecure) = (location, node, location.hasPrefix(Self.schemes[1]))
    origin = location
    let isPods = location.hasPrefix(Self.schemes[2])
    let rest = location.drop { $0 != "/" }.dropFirst(2)
    let authority = isPods ? Self.podsAndPort(in: rest) : String(rest.prefix { $0 != "/" })
    let path = rest.dropFirst(authority.count)
    let parts = path.split(separator: "/").map(String.init)
    let target = authority.prefix { $0 != ":" }
    let port = target == authority ? 8848 : UInt16(authority.dropFirst(target.count + 1))
    pods = isPods ? RemoteSource("k8s://" + target) : nil
    let podsHost = pods == nil ? nil : port.map { "\(target):\($0)" }
    guard let host = isPods ? podsHost : MemberList.urlHost(authority),
      parts.allSatisfy({ Escaping.urlComponent($0) == $0 && !$0.hasPrefix(".") })
    else { throw UsageError(isPods ? ProxyWords.noAddress : APIWords.noAddress) }
    self.host = host
    context = path.isEmpty ? "/nacos" : parts.map { "/" + $0 }.joined()
  }

  /// The text before the context path; `sts/NAME` and the keys of labels have slashes of their own.
  private static func podsAndPort(in text: Substring) -> String {
    let parts = text.split(separator: "/", omittingEmptySubsequences: false)
    let isSet = parts.count > 1 && ["sts", "statefulset", "statefulsets"].contains(parts[1])
    let last = parts.lastIndex { $0.contains("=") } ?? (isSet ? 2 : 1)
    return parts.prefix(last + 1).joined(separator: "/")
  }

  /// The address of one of the matching pods.
  func narrowed(to pod: RemoteSource) -> NacosAddress {
    var address = self
    address.host = "\(pod.scope)/\(pod.name)\(host.drop { $0 != ":" })"
    if address.host != host {
      (address.typed, address.node) = (Self.schemes[2] + address.host, nil)
    }
    return address
  }

  /// The URL of the context path on a member; for pods it has no scheme, and serves only in messages.
  package func baseURL(of host: String) -> String {
    guard pods == nil else { return host + context }
    return (isSecure ? "https://" : "http://") + host + context
  }
}
