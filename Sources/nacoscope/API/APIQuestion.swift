import Reports

/// The generation of the HTTP API of Nacos.
enum APIVersion {
  /// 1.4 and 2.x, which answer the paths of 3.x with 404.
  case v1
  /// 3.x, which answers the old paths with 410.
  case v3

  /// The API of a release such as `2.5.1`.
  init?(release: String?) {
    guard let major = release?.split(separator: ".").first.flatMap({ Int($0) }) else { return nil }
    self = major >= 3 ? .v3 : .v1
  }

  /// The first page of services: 1.4 counts from 0, and 2.x gives its page 1 for that number.
  var firstPage: Int { self == .v1 ? 0 : 1 }
}

/// A request to a node.
///
/// All but the login are GETs, and none changes anything.
enum APIQuestion: Equatable {
  case login
  case members
  case namespaces
  /// A page of the services of a namespace, with all their instances.
  case page(namespace: String, number: Int)
  /// The Nacos clusters of a service.
  case clusters(Registry.Service)
  /// The instances in one Nacos cluster of a service, also those that are offline.
  case instances(Registry.Service, cluster: String)

  /// The number of services on a page.
  static let pageSize = 200

  func path(_ api: APIVersion) -> String {
    let paths: (v1: String, v3: String) =
      switch self {
      case .login: ("auth/login", "auth/user/login")
      case .members: ("core/cluster/nodes", "admin/core/cluster/node/list")
      case .namespaces: ("console/namespaces", "admin/core/namespace/list")
      case .page: ("ns/catalog/services", "admin/ns/service/list")
      case .clusters: ("ns/catalog/service", "admin/ns/service")
      case .instances: ("ns/catalog/instances", "admin/ns/instance/list")
      }
    return api == .v1 ? "/v1/" + paths.v1 : "/v3/" + paths.v3
  }

  /// The query with its question mark; empty if there are no parameters.
  func query(_ api: APIVersion) -> String {
    func fields(of service: Registry.Service) -> [(String, String)] {
      [
        ("namespaceId", service.namespace), ("groupName", service.group),
        ("serviceName", service.name),
      ]
    }
    var all: [(String, String)]
    switch self {
    case .login, .members, .namespaces: return ""
    case .page(let namespace, let number):
      all = [("namespaceId", namespace), ("withInstances", "true")]
      all += [("pageNo", "\(number)"), ("pageSize", "\(Self.pageSize)")]
    case .clusters(let service): all = fields(of: service)
    case .instances(let service, let cluster):
      all = fields(of: service) + [("clusterName", cluster)]
      // One page, because an instance could move between two.
      if api == .v1 { all += [("pageNo", "1"), ("pageSize", "1000000")] }
    }
    return "?" + all.map { "\($0)=\(Escaping.urlComponent($1))" }.joined(separator: "&")
  }
}
