import Analysis
import Primitives
import Scenarios
import Testing

// Every scenario checks that no detector asks about a log which it has not declared (`Scenario.judged`).
@Suite("A detector declares only logs that it really asks about")
struct DeclaredLogsTests {
  private static let (first, second) = (
    "1795384800000_10.0.1.21_50001", "1795384800000_10.0.1.22_50002"
  )

  /// Some trouble for each detector that concludes something from silence.
  private static func troubles(isRestarted: Bool) -> Scenario {
    var scene = Scenario()
    scene.hasAccessLogs = true
    scene.isTicking = isRestarted
    for node in 1...3 {
      for time in stride(from: -100.0, to: 500, by: 3)
      where node != 3 || !(400..<430).contains(time) {
        scene.check(node, at: time)
        scene.add(node, .alive, .namingServer, at: time)
      }
    }
    // An offline that one node does not push, and failed calls to its instance.
    scene.publish("orders", first, owner: 1, at: 1)
    scene.put(1, "orders", "10.0.1.21:8080", enabled: false, at: 50)
    for node in 1...2 { scene.push(node, "orders", 0, of: 1, at: 50.6) }
    let (consumer, instance) = (scene.addApplication(), scene.instance("orders", "10.0.1.21:8080"))
    scene.add(consumer, .consumerAdded, .client, at: 10) {
      ($0.service, $0.instance, $0.d) = ($1.service(instance), instance, 1)
    }
    for time in stride(from: 52.0, to: 80, by: 2) {
      scene.add(consumer, .callFailed, .client, at: time) { $0.peer = $1.name("10.0.1.21:8080") }
    }
    // A copy that a peer drops, and an instance whose heartbeats stop.
    scene.publish("stock", second, owner: 1, at: 2)
    scene.disconnect(2, second, at: 300)
    scene.push(2, "stock", 0, of: 0, at: 300.5)
    scene.publish("cart", "10.0.1.23:8080#true", owner: 2, at: 3)
    scene.beats(2, "cart", "10.0.1.23:8080", from: 5, to: 100)
    // A service that is empty when its node restarts.
    scene.publish("mail", "1795384800000_10.0.1.24_50004", owner: 1, at: 4)
    scene.withdraw("mail", "1795384800000_10.0.1.24_50004", owner: 1, at: 200)
    for node in 1...3 where isRestarted { scene.life(node, .nodeStarted, at: 480) }
    scene.change(2, "news", "\(Scenario.at(349).milliseconds)_10.0.1.25_50005", at: 350)
    scene.raft(1, .raftRpcFailed, "naming_instance_metadata", at: isRestarted ? 360 : 900, peer: 3)
    scene.raft(3, .raftExcluded, "naming_instance_metadata", at: isRestarted ? 370 : 900)
    return scene
  }

  @Test("Each declared log is asked about in some trouble")
  func declared() {
    let audits = [false, true].map { Self.troubles(isRestarted: $0).judged(to: 500).audit }
    #expect(audits[0].declared.subtracting(audits.flatMap(\.asked)) == [])
  }
}
