import Cluster
import Events
import Primitives

// Why an instance left its service.
extension EmptyService {
  /// How long before a service became empty the request for that may have ended, in ms.
  private static let requestLeadMs = 2 * Tolerance().split

  /// The variant of `service-empty` that says why the last instance left, and the request for that if one was read.
  func cause(_ cluster: ClusterState) -> (variant: RuleVariant, request: Operation?) {
    let request = cluster.operations.of(service).last {
      guard let span = $0.span, $0.kind.hides, $0.wasAccepted else { return false }
      return span.from <= last.to && span.to >= last.from - Self.requestLeadMs
    }
    if last.byRestart { return (.starting, request) }
    if let request {
      return (hidden > 0 ? .offline : request.kind == .deregister ? .left : .asked, request)
    }
    if cluster.recent.hasExpired(service, around: last.changedAt) { return (.silent, nil) }
    if last.byDisconnect { return (wasClosedByClient(cluster) ? .closed : .disconnected, nil) }
    return (hidden == 0 && wasDeregistered(cluster) ? .left : .main, nil)
  }

  /// True if only a deregistration can have removed an instance that did not expire.
  ///
  /// A persistent instance never expires, and that of a gRPC client only together with its connection.
  private func wasDeregistered(_ cluster: ClusterState) -> Bool {
    guard last.kind == .gone else { return false }
    let client = last.client
    let cannotExpire =
      last.cause.log != .namingPush && !client.isNone
      && (cluster.names.isConnection(client) || cluster.names.isPersistent(client))
    return cannotExpire || cluster.coverage.showsExpiries(at: last.changedAt)
  }

  /// True if a gRPC connection ended although no node had found a client silent, as when its process exits.
  private func wasClosedByClient(_ cluster: ClusterState) -> Bool {
    let doubted = last.changedAt - Tolerance.silentConnection
    return !last.client.isNone && cluster.names.isConnection(last.client)
      && cluster.coverage.unreadMemberCount(at: last.changedAt) == 0
      && cluster.servers.allSatisfy {
        cluster.coverage.hasConnectionChecks(on: $0)
          && !cluster.observations.hasDoubtedClient(on: $0, since: doubted)
      }
  }
}
