package import Primitives

/// Caches the histories of recently queried services while the cluster state does not change.
///
/// Many simultaneous operations can concern the same service.
package struct HistoryCache {
  /// Maximum number of cached services; the cache is cleared when it is full.
  private static let maxCount = 16
  private var histories: [ServiceID: ServiceHistory] = [:]
  private var odd: [ServiceID: (since: Instant, lists: [ServiceReplay.UnexplainedListChange])] = [:]

  package init() {}

  package mutating func of(_ service: ServiceID, _ clusterState: ClusterState) -> ServiceHistory {
    if let known = histories[service] { return known }
    if histories.count >= Self.maxCount { histories.removeAll(keepingCapacity: true) }
    let made = ServiceHistory(service, clusterState)
    histories[service] = made
    return made
  }

  /// The lists of a service with an unexplained size change within `time`.
  mutating func unexplained(
    _ service: ServiceID, in time: ClosedRange<Instant>, _ clusterState: ClusterState
  ) -> [ServiceReplay.UnexplainedListChange] {
    if odd[service]?.since ?? .distantFuture > time.lowerBound {
      odd[service] = (time.lowerBound, clusterState.unexplained(service, since: time.lowerBound))
    }
    return odd[service]?.lists.filter { time.contains($0.at) } ?? []
  }

  /// Invalidates the cached results for a service.
  mutating func forget(_ service: ServiceID) { (histories[service], odd[service]) = (nil, nil) }
}
