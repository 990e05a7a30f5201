/// An address that requests go to, and what earlier requests have shown about it.
final class APINode {
  let host: String
  let baseURL: String
  let login: APILogin
  /// Nil if requests go directly to the host.
  let proxy: PodProxy?
  /// Asking for a removed path would leave a warning in the logs of 3.x, so its paths come first.
  var api = APIVersion.v3
  /// The paths of optional questions that it has refused, with the monotonic time in ms to ask again.
  var refusedPaths: [String: Int64] = [:]
  /// The paths of optional questions that it does not have at all.
  var absentPaths: Set<String> = []
  /// The number of services on a page.
  var pageSize = APIQuestion.wholePage
  var version: String? {
    didSet {
      guard version != oldValue else { return }
      (api, refusedPaths, absentPaths) = (APIVersion(release: version) ?? api, [:], [])
    }
  }

  init(_ host: String, like entry: NacosAddress, login: APILogin, proxy: PodProxy?) {
    self.proxy = proxy
    (self.host, baseURL, self.login) = (host, entry.baseURL(of: host), login)
  }
}
