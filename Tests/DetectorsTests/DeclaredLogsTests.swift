import Events
import Primitives
import Scenarios
import Testing

// Every scenario checks that no detector asks about a log which it has not declared (`Scenario.judged`).
@Suite("A detector declares only logs that it really asks about")
struct DeclaredLogsTests {
  private static func client(_ host: Int) -> String { "1795384800000_10.0.1.\(host)_50000" }

  /// An offline that only one node pushes, and failed calls to its instance.
  private static var offline: Scenario {
    var scene = Scenario()
    scene.isTicking = false
    for node in 1...3 {
      for time in stride(from: -100.0, to: 500, by: 3) { scene.check(node, at: time) }
      scene.add(node, .alive, .namingServer, at: -100)
      scene.change(node, "orders", client(21), at: 1)
    }
    scene.push(1, "orders", 1, of: 1, at: 1.6)
    scene.put(1, "orders", "10.0.1.21:8080", enabled: false, at: 50)
    scene.push(1, "orders", 0, of: 1, at: 50.6)
    let (consumer, instance) = (scene.addApplication(), scene.instance("orders", "10.0.1.21:8080"))
    scene.add(consumer, .consumerAdded, .client, at: 10) {
      ($0.service, $0.instance, $0.d) = ($1.service(instance), instance, 1)
    }
    for time in stride(from: 52.0, to: 80, by: 2) {
      scene.add(consumer, .callFailed, .client, at: time) { $0.peer = $1.name("10.0.1.21:8080") }
    }
    // No other log shows whether the peers miss this node.
    scene.add(3, .alive, .access, at: 1)
    return scene
  }

  /// A copy that a peer drops, heartbeats that stop, a removal that is undone, and lines that are lost.
  private static var instances: Scenario {
    var scene = Scenario()
    scene.hasAccessLogs = true
    scene.publish("stock", client(22), owner: 1, at: 2)
    scene.disconnect(2, client(22), at: 300)
    scene.push(2, "stock", 0, of: 0, at: 300.5)
    scene.publish("cart", "10.0.1.23:8080#true", owner: 2, at: 3)
    scene.beats(2, "cart", "10.0.1.23:8080", from: 5, to: 100)
    scene.publish("mail", client(24), owner: 1, at: 4)
    scene.withdraw("mail", client(24), owner: 1, at: 200)
    scene.change(2, "mail", client(24), at: 220)
    scene.change(2, "news", "\(Scenario.at(349).milliseconds)_10.0.1.25_50005", at: 350)
    for time in stride(from: 100.0, to: 200, by: 10) {
      scene.add(1, .forwardFailed, .namingServer, at: time) {
        ($0.peer, $0.name) = ($1.name(Scenario.address(3)), $1.name("/nacos/v1/ns/instance/beat"))
      }
    }
    scene.connect(2, client(26), at: 10)
    scene.change(2, "pay", client(26), at: 10.1)
    scene.synced(2, client(26), at: 14)
    scene.remove(2, "pay", client(26), at: 14.002)
    return scene
  }

  /// A service that is empty when its nodes fall silent and restart, and trouble with Raft.
  private static var nodes: Scenario {
    var scene = Scenario()
    scene.isTicking = false
    scene.publish("mail", client(24), owner: 1, at: 4)
    scene.withdraw("mail", client(24), owner: 1, at: 100)
    for time in stride(from: 0.0, to: 500, by: 3) { scene.add(1, .alive, .remote, at: time) }
    for node in 1...3 { scene.life(node, .nodeStarted, at: 480) }
    scene.raft(1, .raftRpcFailed, "naming_instance_metadata", at: 200, peer: 3)
    scene.add(1, .raftExcluded, .alipayJraft, at: 210) {
      ($0.name, $0.peer) = ($1.name("naming_instance_metadata"), $1.name("10.77.0.1:7848"))
      $0.other = $1.name("10.77.0.2:7848,10.77.0.3:7848")
    }
    return scene
  }

  /// A node falls silent, and its peer has none of the logs that would say so.
  private static var unwitnessed: Scenario {
    var scene = Scenario(nodes: 2)
    scene.isTicking = false
    for time in stride(from: 0.0, to: 500, by: 3) {
      for node in 1...(time < 100 ? 2 : 1) { scene.check(node, at: time) }
    }
    return scene
  }

  /// A node votes before its peers have logged anything.
  private static var firstToStart: Scenario {
    var scene = Scenario(nodes: 2)
    scene.isTicking = false
    scene.members = (1...3).map(Scenario.address)
    for time in stride(from: 0.0, to: 20, by: 5) {
      scene.raft(1, .raftPreVote, "naming_instance_metadata", at: time)
    }
    return scene
  }

  @Test("Each declared log is asked about in some trouble")
  func declared() {
    let audits = [Self.offline, Self.instances, Self.nodes, Self.unwitnessed, Self.firstToStart]
      .map { $0.judged(to: 500).audit }
    #expect(audits[0].declared.subtracting(audits.flatMap(\.asked)).sorted() == [])
  }
}
