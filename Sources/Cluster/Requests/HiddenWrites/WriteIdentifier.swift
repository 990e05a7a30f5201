import Events
import Primitives

/// Identifies writes whose body was not logged: console forms that were not forwarded, and all console writes of 3.x.
final class WriteIdentifier {
  /// The time between two attempts, in ms.
  private static let intervalMs = OwnDuration.seconds(2)
  /// The ages at which a write is checked ahead of time, in ms.
  private static let earlyCheckAges = OwnDuration.seconds(1)...OwnDuration.seconds(10)

  private let operations: OperationStore
  /// Services with a newly logged instance address since the last call of `nameWrites`.
  private var namedLately: Set<ServiceID> = []
  /// The time of the next attempt to identify write requests whose body was not logged.
  private var nextResolve = Instant.distantPast

  init(operations: OperationStore) { self.operations = operations }

  func retryNaming(of service: ServiceID) { namedLately.insert(service) }

  /// Tries to identify the writes without a logged body that are due for a check.
  ///
  /// The evidence is a datum line during the request (1.x), or a single unexplained list change just after it (2.x,
  /// 3.x). Ambiguous writes get a list of candidates.
  func identifyDueWrites(_ cluster: ClusterState) {
    guard cluster.now >= nextResolve else { return }
    nextResolve = cluster.now + Self.intervalMs
    resolve(operations.hidden.dequeueDue(at: cluster.now), cluster)
  }

  func finish(_ cluster: ClusterState) { resolve(operations.hidden.drainRemaining(), cluster) }

  /// Checks the recent writes that may concern `service` ahead of time, because their instance may be leaving.
  func identifyWrites(to service: ServiceID, before moment: Instant, _ cluster: ClusterState) {
    let ids = operations.hidden.ids(of: service, around: moment...moment).filter {
      guard let span = operations.span(of: $0), !operations[$0].hidesOne else { return false }
      return Self.earlyCheckAges.contains(moment - span.to)
    }
    if !ids.isEmpty { resolve(ids, cluster) }
  }

  private func resolve(_ due: [Int], _ cluster: ClusterState) {
    nameWrites(cluster)
    guard !due.isEmpty else { return }
    var known = HistoryCache()
    for id in due where operations[id].service.isNone { HiddenWrite(id, cluster)?.inferService() }
    for id in due where operations[id].service.isNone {
      HiddenWrite(id, cluster)?.pairWithService()
    }
    for id in due {
      guard let write = HiddenWrite(id, cluster) else { continue }
      write.identify(&known)
      guard operations[id].kind != .write else { continue }
      if operations[id].kind == .offline {
        cluster.partialLists.recordOffline(of: operations[id].service)
      }
      // The identified write may now explain lists that were unexplained.
      known.forget(operations[id].service)
    }
  }

  /// Fills in the instance of writes for which only the client's IP address was known, once a line names an instance
  /// there.
  private func nameWrites(_ cluster: ClusterState) {
    guard !namedLately.isEmpty else { return }
    for id in operations.unnamed where namedLately.contains(operations[id].service) {
      let host = cluster.names.ip(operations[id].client)
      guard let only = cluster.named.only(operations[id].service, at: host) else { continue }
      let mark = cluster.recent.metadataExpiries.first { $0.instance == only }
      operations.name(id, only, evidence: mark.map { [$0.citation] } ?? [])
    }
    namedLately.removeAll(keepingCapacity: true)
  }
}
