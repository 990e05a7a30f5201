import Events
import Primitives

@testable import Cluster

/// Row counts of the cluster state's tables that grow with events.
struct TableSizes {
  /// Observations kept by all views.
  var observations: Int
  /// Number of retained registrations.
  var posts: Int
  /// Number of retained server actions, page reads and list updates.
  var recent: Int
  /// Operations whose window is open, or that are not folded yet.
  var operations: Int
  /// Heartbeats kept by all sources.
  var beats: Int
}

extension ServiceViews {
  var observationCount: Int {
    var count = held.reduce(0) { $0 + $1.count }
    for part in rows { count += part.indices.count { !part[$0].isFolded } }
    return count
  }
}

extension OperationStore {
  /// Number of operations that may still be queried, joined or identified.
  fileprivate var indexedCount: Int {
    byService.reduce(hidden.count + unjoined.count + unnamed.count) { $0 + $1.count }
  }
}

extension ClusterState {
  var tableSizes: TableSizes {
    let marks = [
      recent.installed, recent.unknownRemovals, recent.preVotes, recent.refusedByRaft,
      recent.expiries, recent.metadataExpiries, recent.permissionChecks, recent.flips,
    ]
    let others = [
      recent.weights.count, recent.departures.count, recent.emptied.count, recent.reads.count,
      recent.unexplainedLists.count, recent.lostForwards.count,
    ]
    return TableSizes(
      observations: views.observationCount, posts: posts.count,
      recent: others.reduce(marks.joined().count, +), operations: operations.indexedCount,
      beats: routines.reduce(0) { $0 + $1.count })
  }
}
