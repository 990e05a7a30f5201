import Events
import Primitives

/// Recognises the lists pushed to subscribers of only some Nacos clusters, which are not replayed.
struct PartialLists {
  /// The time of each view's last change that was pushed to a subscriber of only some Nacos clusters.
  private(set) var lastChange: [Int: Instant] = [:]
  /// Services with at least one logged offline.
  private var switched: Set<ServiceID> = []

  mutating func recordOffline(of service: ServiceID) { switched.insert(service) }

  /// Returns true if a push, whose list was rebuilt at `moment`, is partial.
  @inline(__always)
  mutating func record(_ push: inout Event, at moment: Instant, view: Int, _ cluster: ClusterState)
    -> Bool
  {
    let isNew = push.flags.contains(.forSubscriber)
    if isNew, cluster.views.isShorter(push, than: view), !mayBeHidden(push, at: moment, cluster) {
      return true
    }
    guard push.listSize < push.publishedSize, isCutToClusters(push, at: moment, view: view, cluster)
    else { return false }
    if !isNew { lastChange[view] = moment }
    return true
  }

  /// True if an offline instance may explain why a new subscriber got a shorter list.
  ///
  /// Otherwise the subscriber asked for only some clusters (docs/contributing/nacos.md, Pushes).
  private func mayBeHidden(_ event: Event, at moment: Instant, _ cluster: ClusterState) -> Bool {
    switched.contains(event.service)
      || cluster.operations.hidden.mayExplain(listsIn: moment...moment, of: event.service)
  }

  /// True if a list of a service in several Nacos clusters lacks more instances than can be offline.
  ///
  /// Its subscriber then asked for only some clusters, and the size says nothing about any instance.
  @inline(never)
  private func isCutToClusters(
    _ event: Event, at moment: Instant, view: Int, _ cluster: ClusterState
  ) -> Bool {
    guard cluster.names.hasSeveralClusters(event.service) else { return false }
    let last = cluster.views.summary(of: view)
    if !event.flags.contains(.forSubscriber), cluster.views.isShorter(event, than: view) {
      return false
    }
    var offlines = cluster.operations.switches(of: event.service).count {
      $0.hides && $0.closedAt > moment
    }
    if cluster.operations.hidden.mayExplain(listsIn: moment...moment, of: event.service) {
      offlines += 1
    }
    return Int(event.publishedSize - event.listSize)
      > max(Int(last.published - last.delivered), offlines)
  }
}
