package import Events
package import Primitives

extension Scenario {
  /// Adds a `healthy server list changed` line, with the new and old members as node numbers.
  package mutating func list(_ node: Int, _ new: [Int], from old: [Int], at seconds: Double) {
    add(node, .healthyListChanged, .namingServer, at: seconds) {
      $0.name = $1.name("[" + new.map(Scenario.address).joined(separator: ", ") + "]")
      $0.other = $1.name("[" + old.map(Scenario.address).joined(separator: ", ") + "]")
      $0.a = Int64(new.count)
      $0.b = Int64(old.count)
      if new == old { $0.flags.insert(.same) }
    }
  }

  /// Adds an event of `node` about a peer, such as a failed member report or a cancelled verification.
  package mutating func peer(
    _ node: Int, _ kind: EventKind, _ peer: Int, at seconds: Double, log: LogKind = .nacosCluster
  ) {
    add(node, kind, log, at: seconds) { $0.peer = $1.name(Scenario.address(peer)) }
  }

  /// Adds the `[DISTRO-END]` line of a sync to a peer.
  package mutating func sent(_ node: Int, to peer: Int, ok: Bool, at seconds: Double) {
    add(node, .distroEnd, .protocolDistro, at: seconds) {
      $0.peer = $1.name(Scenario.address(peer))
      if ok { $0.flags.insert(.ok) }
    }
  }

  /// Adds an event of a raft group.
  package mutating func raft(
    _ node: Int, _ kind: EventKind, _ group: String, at seconds: Double, peer: Int? = nil
  ) {
    add(node, kind, .alipayJraft, at: seconds) {
      $0.name = $1.name(group)
      if let peer { $0.peer = $1.name("10.77.0.\(peer):7848") }
    }
  }

  /// Adds a lifecycle event, such as a start or stop, to nacos.log.
  package mutating func life(_ node: Int, _ kind: EventKind, at seconds: Double) {
    add(node, kind, .nacos, at: seconds)
  }

  /// Three nodes whose logs begin with their starts, and have no periodic lines.
  package static func justStarted() -> Scenario {
    var scene = Scenario()
    scene.isTicking = false
    for node in 1...3 {
      scene.life(node, .nodeStarting, at: 1)
      scene.life(node, .nodeStarted, at: 20)
      scene.add(node, .alive, .namingServer, at: 1)
    }
    return scene
  }
}
