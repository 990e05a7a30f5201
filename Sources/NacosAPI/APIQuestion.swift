import Events
import Outputs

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
  /// The address under which the node knows itself.
  case ownAddress
  /// Whether the node runs standalone.
  case mode
  /// The namespaces that were created, from the database.
  case namespaces
  /// The names of the services in all namespaces, from memory; 3.x has no such request.
  case serviceNames
  case metrics
  case switches
  /// The gRPC connections, with the time of their last message.
  case connections
  /// The instances that a connection has registered, from 2.2 on.
  case published(connection: String)
  /// A page of the services of a namespace, with all their instances.
  case page(namespace: String, number: Int, size: Int)
  /// The Nacos clusters of a service.
  case clusters(Registry.Service)
  /// The instances in one Nacos cluster of a service, also those that are offline.
  case instances(Registry.Service, cluster: String)
  /// The clients that have registered an instance, from 2.2 on.
  case publishers(Registry.Service, Registry.Address)

  /// A page size that takes everything, because an item can move between two pages unseen.
  static let wholePage = 1_000_000
  /// The number of services on a page if the whole one is too large.
  static let smallPage = 200

  /// False if a read can do without the answer.
  var isRequired: Bool {
    switch self {
    case .login, .members, .page, .clusters, .instances: true
    case .ownAddress, .mode, .namespaces, .serviceNames, .metrics, .switches, .connections,
      .published, .publishers:
      false
    }
  }

  func path(_ api: APIVersion) -> String {
    let known: NacosPath =
      switch self {
      case .login: .login
      case .members: .members
      case .ownAddress: .ownAddress
      case .mode: .mode
      case .namespaces: .namespaces
      case .serviceNames: .serviceNames
      case .metrics: .metrics
      case .switches: .switches
      case .connections: .connections
      case .published: .clientInstances
      case .page: .services
      case .clusters: .serviceDetails
      case .instances: .allInstances
      case .publishers: .publishers
      }
    return known.path(isV3: api == .v3)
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
    case .login, .members, .ownAddress, .mode, .namespaces, .serviceNames, .switches, .connections:
      return ""
    case .published(let connection): all = [("clientId", connection)]
    case .metrics: all = [("onlyStatus", "false")]
    case .page(let namespace, let number, let size):
      all = [("namespaceId", namespace), ("withInstances", "true")]
      all += [("pageNo", "\(number)"), ("pageSize", "\(size)")]
    case .clusters(let service): all = fields(of: service)
    case .instances(let service, let cluster):
      all = fields(of: service) + [("clusterName", cluster)]
      if api == .v1 { all += [("pageNo", "1"), ("pageSize", "\(Self.wholePage)")] }
    case .publishers(let service, let address):
      all = fields(of: service) + [("ip", address.ip), ("port", "\(address.port)")]
    }
    return "?" + all.map { "\($0)=\(Escaping.urlComponent($1))" }.joined(separator: "&")
  }
}

extension Registry.Service {
  /// Whether a request can name the service: 1.4 and 2.x trim the name and split it at `@@`, but gRPC registers any.
  var canBeAskedFor: Bool {
    [group, name].allSatisfy {
      !$0.contains("@@") && $0.utf8.first ?? 0 > 0x20 && $0.utf8.last ?? 0 > 0x20
    }
  }
}
