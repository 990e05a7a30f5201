import Events
package import Primitives

/// Tells whether anything has happened to a service between two reports of a live run.
package struct ServiceFingerprints {
  private let cluster: ClusterState
  /// What is known about the nodes; a problem that only goes on leaves it the same.
  private let nodes: Int
  /// The services with a recent registration, departure or request; `.none` stands for an unidentified write.
  private var busy: Set<ServiceID> = []

  /// - Complexity: O(node problems + operations + changes of the last `quietMs`)
  package init(_ history: ClusterHistory, quietMs: Int64) {
    cluster = history.cluster
    nodes = Self.fingerprintOfNodes(history)
    let (log, since) = (cluster.registrations, history.moment - quietMs)
    for entry in log.entries.reversed().prefix(while: { $0.first.at >= since }) {
      busy.formUnion(log.services(of: entry.holder, until: .distantFuture))
    }
    let requested = cluster.operations.all.borrowed.filter { ($0.span?.to).happened(since: since) }
    busy.formUnion(requested.map(\.service))
  }

  /// A hash that changes with each line about the service or news about a node; nil if the service is not quiet.
  package subscript(service: ServiceID) -> Int? {
    guard !busy.contains(service), !busy.contains(.none) else { return nil }
    let views = cluster.viewsOfService[service] ?? []
    return views.reduce(nodes) { $0 &* 31 &+ cluster.views.newestRow(Int($1)) }
  }

  private static func fingerprintOfNodes(_ history: ClusterHistory) -> Int {
    var hasher = Hasher()
    history.problems.borrowed.visit { problem in
      hasher.combine(problem.kind)
      hasher.combine(problem.cause)
      hasher.combine(problem.nodes)
      hasher.combine(problem.isMild)
      hasher.combine([problem.began, problem.isOver ? problem.ended : .distantFuture])
    }
    for absences in history.absences { hasher.combine(absences.flatMap { [$0.from, $0.to] }) }
    hasher.combine(history.lives.knowledge.fingerprint)
    hasher.combine(history.lives.deadConnections.map(\.host))
    hasher.combine(history.cluster.shutdown == nil)
    return hasher.finalize()
  }
}
