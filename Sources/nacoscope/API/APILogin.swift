import Primitives
import Reports
import Synchronization

/// The login that all requests of a run share; every member accepts the token of any other.
///
/// The password is sent only after a node has refused a request without it.
final class APILogin {
  /// The body of a login request; nil if the environment has no account.
  let form: String?
  private(set) var token: String?
  /// Whether a login request is under way.
  var isPending = false
  private var isNeeded = false
  private var issuedAt: Int64 = 0
  private var renewAt: Int64 = 0
  private let key: String

  /// The refused logins of this process, in which the MCP server makes many runs.
  private static let refusals = Mutex<[String: Report.Text]>([:])
  /// The age from which a refused token may have been revoked, rather than lack a permission, in ms.
  private static let revocableMs: Int64 = 60_000

  init(for address: NacosAddress, _ environment: (String) -> String?) {
    let (user, password) = (
      environment("NACOS_USERNAME") ?? "", environment("NACOS_PASSWORD") ?? ""
    )
    form =
      user.isEmpty || password.isEmpty
      ? nil : "username=\(Escaping.urlComponent(user))&password=\(Escaping.urlComponent(password))"
    key = SHA256.hexadecimal(Array((address.typed + (form ?? "")).utf8).span)
  }

  /// Why no login will be tried again.
  var refusal: Report.Text? {
    get { isNeeded ? Self.refusals.withLock { $0[key] } : nil }
    set { Self.refusals.withLock { $0[key] = newValue } }
  }

  /// Whether requests will be refused for the rest of the run.
  var isImpossible: Bool { isNeeded && form == nil || refusal != nil }

  /// Whether the next request has to wait for a new token.
  var isDue: Bool {
    isNeeded && form != nil && (token == nil || WallClock.milliseconds >= renewAt)
  }

  func accept(_ token: String, lifeSeconds: Int64) {
    (self.token, issuedAt) = (token, WallClock.milliseconds)
    renewAt = issuedAt + min(max(lifeSeconds, 1), 86_400) * 750
  }

  /// Records that a request with this token was refused, and returns whether to repeat it with a new one.
  func shouldRetry(refused used: String?) -> Bool {
    isNeeded = true
    guard form != nil else { return false }
    guard used != nil, used == token else { return true }
    guard WallClock.milliseconds - issuedAt >= Self.revocableMs else { return false }
    token = nil
    return true
  }
}
