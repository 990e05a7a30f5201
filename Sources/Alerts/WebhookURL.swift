package import Primitives

/// A validated URL to which alerts are posted.
///
/// Everything but the host is secret, because chat bot URLs contain an access token.
package struct WebhookURL: Sendable, Equatable {
  /// The whole address, as it is given to curl.
  package let text: String
  /// The lower-case host name, which is safe to show.
  package let host: String
  /// True for `http://`, which is allowed only for local and private hosts.
  package let isPlain: Bool
  /// The URL's path without query or fragment; empty or starting with `/`.
  package let path: String

  /// The reason why a URL is invalid, worded to follow the URL's name in a sentence.
  package struct InvalidURLError: Error, Sendable {
    package var reason: Bilingual
  }

  /// Parses and validates a URL.
  ///
  /// Anything that parsers may disagree on is rejected: spaces, controls, backslashes and unusual numeric hosts.
  package init(_ typed: String) throws(InvalidURLError) {
    let scheme = typed.prefix { $0 != ":" }.lowercased()
    guard ["http", "https"].contains(scheme), typed.dropFirst(scheme.count).hasPrefix("://") else {
      throw InvalidURLError(reason: ReceiverWords.noAddress)
    }
    guard typed.utf8.allSatisfy({ $0 > 0x20 && $0 < 0x7F && $0 != UInt8(ascii: "\\") }) else {
      throw InvalidURLError(reason: ReceiverWords.badCharacter)
    }
    let rest = typed.dropFirst(scheme.count + 3)
    let authority = rest.prefix { !"/?#".contains($0) }
    guard let host = WebhookURL.host(of: authority) else {
      throw InvalidURLError(reason: ReceiverWords.noHost)
    }
    text = typed
    self.host = host
    path = String(rest.dropFirst(authority.count).prefix { !"?#".contains($0) })
    isPlain = scheme == "http"
    if isPlain, !WebhookURL.isPrivateHost(host) {
      throw InvalidURLError(reason: ReceiverWords.unencrypted)
    }
  }

  /// The URL with text appended to its path or query.
  func appending(_ more: String) -> String {
    // The fragment is never sent.
    String(text.prefix { $0 != "#" }) + more
  }

  var hasQuery: Bool { text.prefix { $0 != "#" }.contains("?") }

  var isLoopback: Bool {
    host == "localhost" || host == "[::1]" || WebhookURL.octets(host)?.first == 127
  }

  /// The host in lower case, with the brackets of IPv6; nil where there is none.
  private static func host(of authority: Substring) -> String? {
    let place = authority.split(separator: "@", omittingEmptySubsequences: false).last ?? ""
    let isNumbered = place.hasPrefix("[")
    let host = isNumbered ? place.prefix { $0 != "]" } + "]" : place.prefix { $0 != ":" }
    let port = place.dropFirst(host.count)
    let signs = isNumbered ? "[]:.0123456789abcdef" : "-_.0123456789abcdefghijklmnopqrstuvwxyz"
    guard host.count > (isNumbered ? 2 : 0), port.isEmpty || isPort(port.dropFirst()),
      host.lowercased().allSatisfy(signs.contains)
    else { return nil }
    // Reject other IPv4 notations (one number, hexadecimal, octal), which only curl would read as addresses.
    let last = host.lowercased().split(separator: ".").last ?? ""
    let isNumber = last.allSatisfy(\.isNumber) || last.hasPrefix("0x")
    return isNumber && octets(String(host)) == nil ? nil : host.lowercased()
  }

  private static func isPort(_ text: Substring) -> Bool {
    text.allSatisfy { $0.isNumber } && UInt16(text) != nil
  }

  /// The four octets of an IPv4 address in canonical dotted form, or nil.
  private static func octets(_ host: String) -> [UInt8]? {
    let parts = host.split(separator: ".", omittingEmptySubsequences: false)
    let numbers = parts.compactMap { part in UInt8(part).flatMap { "\($0)" == part ? $0 : nil } }
    return parts.count == 4 && numbers.count == 4 ? numbers : nil
  }

  /// Whether a host is this machine or one of a private network.
  ///
  /// Source: RFC 1918, RFC 4193, RFC 6762, RFC 8375; names without a dot and Kubernetes names are resolved locally.
  private static func isPrivateHost(_ host: String) -> Bool {
    if let octets = octets(host) {
      switch (octets[0], octets[1]) {
      case (127, _), (10, _), (172, 16...31), (192, 168): return true
      default: return false
      }
    }
    if host.hasPrefix("[") {
      return host == "[::1]" || host.hasPrefix("[fc") || host.hasPrefix("[fd")
    }
    return !host.contains(".")
      || [".localhost", ".local", ".internal", ".home.arpa", ".svc"].contains(where: host.hasSuffix)
  }
}

/// Computes the signatures with which chat bots authenticate messages.
enum WebhookSignature {
  /// DingTalk's URL-encoded signature for a timestamp in ms since the epoch.
  ///
  /// Source: DingTalk, "custom robot access": the secret is the key, time and secret are what is signed.
  static func dingtalk(_ secret: String, milliseconds: Int64) -> String {
    let message = "\(milliseconds)\n\(secret)"
    let code = HMAC.sha256(key: Array(secret.utf8), message: Array(message.utf8))
    return Base64.text(code).replacing("+", with: "%2B").replacing("/", with: "%2F").replacing(
      "=", with: "%3D")
  }

  /// Feishu's signature for a timestamp in seconds since the epoch, sent in the request body.
  ///
  /// Source: Feishu, "use custom bots in a group": time and secret form the key, and the signed message is empty.
  static func feishu(_ secret: String, seconds: Int64) -> String {
    Base64.text(HMAC.sha256(key: Array("\(seconds)\n\(secret)".utf8), message: []))
  }
}

/// Base64 encoding with padding (RFC 4648 §4).
enum Base64 {
  /// Encodes the bytes as Base64.
  /// - Complexity: O(`bytes.count`)
  static func text(_ bytes: [UInt8]) -> String {
    var text: [UInt8] = []
    for start in stride(from: 0, to: bytes.count, by: 3) {
      let group = bytes[start..<min(start + 3, bytes.count)]
      let number = group.reduce(0) { $0 << 8 | Int($1) } << (8 * (3 - group.count))
      for place in 0..<4 {
        text.append(
          place <= group.count ? letters[number >> (18 - 6 * place) & 63] : UInt8(ascii: "="))
      }
    }
    return String(decoding: text, as: UTF8.self)
  }

  private static let letters = Array(
    "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/".utf8)
}

/// An HTTP request as a curl config for standard input, which keeps URL, secret and text out of the process list.
///
/// Source: curl(1), `--config`: quoted strings support `\\`, `\"`, `\t`, `\n`, `\r`.
struct CurlRequest {
  let configuration: [UInt8]

  /// Creates the request that posts `body` to a receiver, signing the URL if the service requires it.
  init(_ body: [UInt8], to receiver: AlertReceiver, at address: WebhookURL, wall: Int64) {
    var url = address.text
    if receiver.preset == .dingtalk, let secret = receiver.secret {
      let sign = WebhookSignature.dingtalk(secret, milliseconds: wall)
      url = address.appending("\(address.hasQuery ? "&" : "?")timestamp=\(wall)&sign=\(sign)")
    } else if receiver.preset == .alertmanager, ["", "/"].contains(address.path) {
      url = address.appending(
        AlertReceiverKind.alertmanagerPath.dropFirst(address.path.count).description)
    }
    let type = receiver.preset == .json ? "application/x-ndjson" : "application/json"
    var lines = [
      "url = \(Curl.quoted(url))",
      // By default curl does not follow redirects.
      // Without the quotes, curl reads `=` as config syntax and allows all protocols.
      "proto = \"\(address.isPlain ? "=http" : "=https")\"", "globoff", "silent",
      "header = \"Content-Type: \(type); charset=utf-8\"", "header = \"Expect:\"",
      "user-agent = \"nacoscope\"", "connect-timeout = 5", "max-time = 15",
      "write-out = \"\\n%{http_code}\"",
      // The curl of CentOS 7 lacks `data-raw`. `data` is safe, since no message begins with `@`.
      "data = \(Curl.quoted(String(decoding: body, as: UTF8.self)))",
    ]
    if address.isLoopback { lines.append("noproxy = \"*\"") }
    if receiver.preset == .json, let secret = receiver.secret {
      lines.append("header = \(Curl.quoted("Authorization: Bearer \(secret)"))")
    }
    configuration = Array((lines.joined(separator: "\n") + "\n").utf8)
  }
}
