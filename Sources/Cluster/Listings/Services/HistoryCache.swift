package import Primitives

/// Caches the histories of recently queried services while the cluster state does not change.
///
/// Many simultaneous operations can concern the same service.
package struct HistoryCache {
  /// Maximum number of cached services; the cache is cleared when it is full.
  private static let maxCount = 16
  private var histories: [ServiceHistory] = []

  package init() {}

  package mutating func of(_ service: ServiceID, _ cluster: ClusterState) -> ServiceHistory {
    if let known = histories.last(where: { $0.service == service }) { return known }
    if histories.count >= Self.maxCount { histories.removeAll(keepingCapacity: true) }
    let made = ServiceHistory(service, cluster)
    histories.append(made)
    return made
  }

  /// Invalidates the cached history of a service.
  mutating func forget(_ service: ServiceID) { histories.removeAll { $0.service == service } }
}
