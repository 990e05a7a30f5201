import Console
import Outputs
import Primitives
import Synchronization

/// The login of a run.
///
/// A token or password is sent only after a node has refused a request without it. Members usually accept each
/// other's tokens; one that does not gets a login of its own.
package final class APILogin {
  private struct Token {
    var text: String?
    /// The host that issued it; nil for a token from the environment.
    var issuer: String?
    var issuedAt: Int64 = 0
    var renewAt: Int64 = 0
  }

  /// The body of a login request; nil if the environment has no account.
  let form: String?
  /// Whether a login request is under way.
  var isPending = false
  private var shared = Token()
  private var own: [String: Token] = [:]
  private var isNeeded = false
  private var hasWorked = false
  /// The pause after a failed renewal, and its end, in ms.
  private var pause: (length: Int64, until: Int64, reason: Bilingual)?
  private let key: String

  /// The refused logins of this process, in which the MCP server makes many runs.
  private static let refusals = Mutex<[String: (reason: Bilingual, at: Int64)]>([:])
  /// The age from which a refused token may have been revoked, rather than lack a permission, in ms.
  private static let revocableMs: Int64 = 60_000
  private static let pausesMs: ClosedRange<Int64> = 5_000...300_000

  init(for address: NacosAddress, _ environment: (String) -> String?) {
    let (user, password) = (
      environment("NACOS_USERNAME") ?? "", environment("NACOS_PASSWORD") ?? ""
    )
    form =
      user.isEmpty || password.isEmpty
      ? nil : "username=\(Escaping.urlComponent(user))&password=\(Escaping.urlComponent(password))"
    key = SHA256.hexadecimal(Array((address.typed + (form ?? "")).utf8).span)
    if let text = environment("NACOS_ACCESS_TOKEN"), Self.isToken(text) {
      shared = Token(text: text, renewAt: .max)
    }
  }

  /// Whether the text can be sent in a header.
  package static func isToken(_ text: String) -> Bool {
    !text.isEmpty && text.utf8.allSatisfy { $0 > 0x20 && $0 < 0x7F }
  }

  var hasCredentials: Bool { form != nil || shared.text != nil }

  /// Whether requests will be refused for minutes to come.
  var isImpossible: Bool { isNeeded && (!hasCredentials || firstRefusal != nil) }

  func token(for host: String) -> String? { isNeeded ? (own[host] ?? shared).text : nil }

  /// Why no request can be sent to this host now.
  func refusal(for host: String) -> Bilingual? {
    guard isNeeded else { return nil }
    return firstRefusal ?? (isPaused && token(for: host) == nil ? pause?.reason : nil)
  }

  /// Whether the next request to this host has to wait for a new token.
  func isDue(for host: String) -> Bool {
    isNeeded && form != nil && !isPaused && WallClock.milliseconds >= (own[host] ?? shared).renewAt
  }

  func accept(_ text: String, lifeSeconds: Int64, from host: String) {
    let now = WallClock.milliseconds
    let renewAt = now + min(max(lifeSeconds, 1), 86_400) * 750
    set(Token(text: text, issuer: host, issuedAt: now, renewAt: renewAt), for: host)
    (hasWorked, pause) = (true, nil)
  }

  /// Records a refused login; a password that has worked is tried again, because its check can fail for a while.
  func refuse(status: Int) {
    guard hasWorked else {
      let reason = status == 200 ? APIWords.noToken : APIWords.wrongLogin(status: status)
      return Self.refusals.withLock { $0[key] = (reason, MonotonicClock.milliseconds) }
    }
    let length = min(
      pause.map { 2 * $0.length } ?? Self.pausesMs.lowerBound, Self.pausesMs.upperBound)
    pause = (
      length, WallClock.milliseconds + length, APIWords.failedRenewal(status: status)
    )
  }

  /// Records that a host refused a request with this token, and returns whether to repeat it with another.
  func shouldRetry(refused used: String?, by host: String) -> Bool {
    isNeeded = true
    let current = own[host] ?? shared
    guard used != nil, used == current.text else { return hasCredentials }
    guard form != nil else { return false }
    if let issuer = current.issuer, issuer != host {
      own[host] = Token()
    } else if WallClock.milliseconds - current.issuedAt >= Self.revocableMs {
      set(Token(), for: host)
    } else {
      return false
    }
    return true
  }

  /// The text without the tokens and the password, which an error page may repeat.
  func withoutSecrets(_ text: String) -> String {
    let secrets = ([shared] + own.values).compactMap(\.text) + ["password="]
    return secrets.contains { text.contains($0) } ? "" : text
  }

  /// The reason why a password that has never worked was refused.
  ///
  /// Its account may be created later.
  private var firstRefusal: Bilingual? {
    Self.refusals.withLock { $0[key] }.flatMap {
      MonotonicClock.milliseconds - $0.at < Self.pausesMs.upperBound ? $0.reason : nil
    }
  }
  private var isPaused: Bool { WallClock.milliseconds < pause?.until ?? .min }

  private func set(_ token: Token, for host: String) {
    if own[host] == nil { shared = token } else { own[host] = token }
  }
}
