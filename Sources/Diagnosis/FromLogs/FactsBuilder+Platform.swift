import Analysis
import Primitives

// The version and the platform of the servers, which decide the paths of commands and the choice of advice.
extension FactsBuilder {
  var api: NodeAPI {
    let settings = clusterState.requestSettings
    return NodeAPI(
      isV3: !clusterState.servers.isEmpty && clusterState.servers.allSatisfy { api(of: $0) == .v3 },
      contextPath: InputText(settings.contextPath), needsLogin: settings.needsLogin)
  }

  /// True if the servers were read from pods, or have the host names of a Kubernetes service.
  var isInPod: Bool {
    pods != nil
      || facts.nodes.contains {
        $0.addresses.contains { $0.unredacted.split(whereSeparator: ".:".contains).contains("svc") }
      }
  }

  /// True if servers were read, and all of them run standalone.
  var isStandalone: Bool { clusterState.nodeCount > 0 && clusterState.isStandalone }

  private var hasV3: Bool { clusterState.servers.contains { clusterState.state(of: $0).hasV3 } }

  /// The version and platform for advice about a node; for an application, those of the servers.
  func adviceScope(of node: NodeID) -> AdviceScope {
    if let known = adviceScopes[node] { return known }
    let possible = VersionRange(since: hasV3 ? VersionFact.operatorAPIsOff.since : nil)
    let version = clusterState.nodeCount > 0 ? version(of: node) : nil
    let scope = AdviceScope(
      versions: version.map(VersionRange.init(only:)) ?? possible, isInPod: isInPod,
      isStandalone: isStandalone)
    adviceScopes[node] = scope
    return scope
  }

  /// The node's release, or that of another node if its own logs do not name one.
  func version(of id: NodeID) -> ServerVersion? {
    (facts.nodes.filter { $0.id == node(id) } + facts.nodes).lazy
      .compactMap { $0.version.flatMap { ServerVersion($0.value.unredacted) } }.first
  }

  func api(of node: NodeID) -> OfflineRequest.API {
    let version = version(of: node)
    if version?.has(.operatorAPIsOff) ?? hasV3 { return .v3 }
    let isV1 =
      version?.has(.instancesApart) == false
      || clusterState.state(of: node).isV1(at: clusterState.now)
    return isV1 ? .v1KeepingWeight : .v1
  }
}
