import Cluster
import Events
import Primitives
import Scenarios

extension Scenario {
  /// Plays the scenario and returns one node's replay of a service.
  func replay(_ node: Int, _ service: String = "orders", to end: Double? = nil) -> ReplaySummary {
    var copy = self
    let id = copy.service(service)
    let clusterState = copy.play(to: end)
    let mine = clusterState.services.replays(id).first {
      $0.node.rawValue == node
    }
    var views = ServiceViews(nodeCount: clusterState.nodeCount)
    let empty = views.slot(id, NodeID(UInt16(node)))
    return ReplaySummary(
      replay: mine ?? views.replay(empty, names: clusterState.names), clusterState: clusterState)
  }
}

/// A replay with text summaries for assertions.
@dynamicMemberLookup
struct ReplaySummary {
  var replay: ServiceReplay
  var clusterState: ClusterState

  subscript<T>(dynamicMember path: KeyPath<ServiceReplay, T>) -> T { replay[keyPath: path] }

  /// Each transition as "kind subject seconds", plus its operation if any.
  ///
  /// The time is that of the pushed list, or else the earliest possible.
  var summary: [String] { summary(after: -1_000) }

  func summary(after seconds: Double) -> [String] {
    replay.transitions.filter { $0.changedAt > Scenario.at(seconds) }.map { transition in
      let names = clusterState.names
      let subject =
        transition.instance.isNone
        ? names.text(transition.client) : names.text(names.address(transition.instance))
      let at = transition.basis == .pushGap ? transition.from + 60 : transition.from
      let operation = transition.operation < 0 ? "" : " op\(transition.operation)"
      return "\(transition.kind) \(subject) \(Scenario.seconds(at))\(operation)"
    }
  }

  /// The visibility of each client, by logged client id.
  var shown: [String: ServiceView.Visibility] {
    Dictionary(
      uniqueKeysWithValues: replay.state.clients.map { (clusterState.names.text($0.key), $0.value) }
    )
  }
}
