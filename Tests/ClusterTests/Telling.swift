import Analysis
import Scenes

extension Scene {
  /// Plays the scenario and returns one node's replay of a service.
  func replay(_ node: Int, _ service: String = "orders", to end: Double? = nil) -> Told {
    var copy = self
    let id = copy.service(service)
    let world = copy.play(to: end)
    let mine = world.replays(id).first {
      $0.node.rawValue == node
    }
    var views = ServiceViews()
    let empty = views.add(service: id, node: NodeID(UInt16(node)))
    return Told(replay: mine ?? views.replay(empty, names: world.names), world: world)
  }
}

/// A replay with text summaries for assertions.
@dynamicMemberLookup
struct Told {
  var replay: Replay
  var world: World

  subscript<T>(dynamicMember path: KeyPath<Replay, T>) -> T { replay[keyPath: path] }

  /// Each transition as "kind subject seconds", plus its operation if any.
  ///
  /// The time is that of the pushed list, or else the earliest possible.
  var told: [String] { told(after: -1_000) }

  func told(after seconds: Double) -> [String] {
    replay.transitions.filter { $0.changedAt > Scene.at(seconds) }.map { transition in
      let names = world.names
      let subject =
        transition.instance.isNone
        ? names.text(transition.client) : names.text(names.address(transition.instance))
      let at = transition.basis == .pushGap ? transition.from + 60 : transition.from
      let operation = transition.operation < 0 ? "" : " op\(transition.operation)"
      return "\(transition.kind) \(subject) \(Scene.seconds(at))\(operation)"
    }
  }

  /// The visibility of each client, by logged client id.
  var shown: [String: ServiceView.Shown] {
    Dictionary(
      uniqueKeysWithValues: replay.state.clients.map { (world.names.text($0.key), $0.value) })
  }
}
