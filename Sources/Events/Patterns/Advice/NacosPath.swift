/// The HTTP paths of Nacos that nacoscope asks, prints or advises.
///
/// Texts name one as `{path:ID}`.
package enum NacosPath: String, CaseIterable, Sendable {
  case login, user, permission, members, mode, namespaces, metrics, switches, readiness, raft
  case instance, service, services, publishers, clients, connections, capacity
  case firstPassword = "first-password"
  case ownAddress = "own-address"
  case serviceNames = "service-names"
  case serviceDetails = "service-details"
  case instanceUpdate = "instance-update"
  /// The instances that a consumer gets.
  case instanceList = "instance-list"
  /// The instances of one Nacos cluster, including the offline ones.
  case allInstances = "all-instances"
  /// The instances that one client has registered.
  case clientInstances = "client-instances"
  case readConfig = "read-config"
  case publishConfig = "publish-config"
  case oldRaftLeader = "old-raft-leader"
  case consoleReadiness = "console-readiness"
  case consoleLiveness = "console-liveness"
  case oidcCallback = "oidc-callback"

  /// The paths below the context path, before 3.0 and from then on; nil where there is none.
  private var paths: (old: String?, v3: String?) {
    switch self {
    case .login: ("/v1/auth/login", "/v3/auth/user/login")
    case .user: ("/v1/auth/users", "/v3/auth/user")
    case .firstPassword: ("/v1/auth/users/admin", "/v3/auth/user/admin")
    case .permission: ("/v1/auth/permissions", "/v3/auth/permission")
    case .members: ("/v1/core/cluster/nodes", "/v3/admin/core/cluster/node/list")
    case .ownAddress: ("/v1/core/cluster/self", "/v3/admin/core/cluster/node/self")
    case .mode: ("/v1/console/server/state", "/v3/admin/core/state")
    case .namespaces: ("/v1/console/namespaces", "/v3/admin/core/namespace/list")
    case .serviceNames: ("/v1/ns/service/names", Self.namespaces.paths.v3)
    case .metrics: ("/v1/ns/operator/metrics", "/v3/admin/ns/ops/metrics")
    case .switches: ("/v1/ns/operator/switches", "/v3/admin/ns/ops/switches")
    // On 3.x the status is 200 even if the node is not ready (`ServerStateController`), so probes need the console's.
    case .readiness: ("/v1/console/health/readiness", "/v3/admin/core/state/readiness")
    case .consoleReadiness: (nil, "/v3/console/health/readiness")
    case .consoleLiveness: (nil, "/v3/console/health/liveness")
    case .oidcCallback: (nil, "/v1/auth/oidc/callback")
    case .raft: ("/v1/core/ops/raft", "/v3/admin/core/ops/raft")
    case .oldRaftLeader: ("/v1/ns/raft/leader", nil)
    case .instance: ("/v1/ns/instance", "/v3/admin/ns/instance")
    case .instanceUpdate: (Self.instance.paths.old, "/v3/admin/ns/instance/partial")
    case .instanceList: ("/v1/ns/instance/list", "/v3/client/ns/instance/list")
    case .allInstances: ("/v1/ns/catalog/instances", "/v3/admin/ns/instance/list")
    case .service: ("/v1/ns/service", "/v3/admin/ns/service")
    case .serviceDetails: ("/v1/ns/catalog/service", Self.service.paths.v3)
    case .services: ("/v1/ns/catalog/services", "/v3/admin/ns/service/list")
    case .clients: ("/v2/ns/client/list", "/v3/admin/ns/client/list")
    case .clientInstances: ("/v2/ns/client/publish/list", "/v3/admin/ns/client/publish/list")
    case .publishers:
      ("/v2/ns/client/service/publisher/list", "/v3/admin/ns/client/service/publisher/list")
    case .readConfig: ("/v1/cs/configs", "/v3/client/cs/config")
    case .publishConfig: (Self.readConfig.paths.old, "/v3/admin/cs/config")
    case .connections: ("/v2/core/loader/current", "/v3/admin/core/loader/current")
    case .capacity: ("/v1/cs/capacity", "/v3/admin/cs/capacity")
    }
  }

  /// The path below the context path; the other API's if this one has none.
  package func path(isV3: Bool) -> String {
    let (old, v3) = paths
    return (isV3 ? v3 ?? old : old ?? v3) ?? ""
  }

  /// The paths with the default context path.
  ///
  /// Those that only 3.x has belong to its console, which has none.
  package var term: NacosTerm {
    let since = VersionFact.operatorAPIsOff.since
    guard let old = paths.old else {
      return NacosTerm(path(isV3: true), versions: VersionRange(since: since))
    }
    guard let v3 = paths.v3 else {
      return NacosTerm("/nacos" + old, versions: VersionRange(before: since))
    }
    return NacosTerm("/nacos" + old)
      .renamed("/nacos" + v3, since: since, keepsAlias: false, breaksAdvice: true)
  }
}
