import Cluster
import Detectors
import Events
import Primitives
import Scenarios
import Testing

@Suite("A provider that reconnected when its node failed")
struct ReconnectTests {
  private static let address = "10.3.0.7:9000"
  private static let old = "\(Scenario.at(1).milliseconds)_10.3.0.7_40000"
  private static let new = "\(Scenario.at(20).milliseconds)_10.3.0.7_40001"

  /// The provider moves from node 3 to node 2 at second 20; each node drops the old connection at the given second.
  private func reconnected(
    dropping seconds: [Double], isOffline: Bool = false, isFailureLogged: Bool = true
  ) -> Scenario {
    var scene = Scenario()
    scene.hasAccessLogs = true
    scene.publish("stock", Self.old, owner: 3, at: 1)
    if isFailureLogged { scene.peer(2, .memberReportFailed, 3, at: 22) }
    scene.publish("stock", Self.new, owner: 2, at: 20)
    if isOffline {
      scene.put(1, "stock", Self.address, enabled: false, at: 40.3)
      scene.pushAll("stock", 0, of: 1, at: 41)
    }
    scene.remove(2, "stock", Self.new, at: 100)
    for (node, dropped) in zip(1...3, seconds) {
      let left = node == 2 ? 100.2 : 101.1
      scene.disconnect(node, Self.new, at: left)
      scene.disconnect(node, Self.old, at: dropped)
      scene.push(node, "stock", isOffline ? 0 : 1, of: 1, at: min(left, dropped) + 0.5)
      scene.push(node, "stock", 0, of: 0, at: max(left, dropped) + 0.5)
    }
    return scene
  }

  @Test("Its deregistration is routine once the old connection is gone", arguments: [110.0, 900])
  func routine(end: Double) {
    let results = reconnected(dropping: [60, 60, 60]).judged(to: end)
    #expect(
      results.operationResults.flatMap(\.deliveries).map(\.state) == [.applied, .applied, .applied])
    #expect(results.operationResults.flatMap(\.findings).isEmpty)
  }

  @Test("A node that misses the deregistration lags although it has dropped the old connection")
  func missed() {
    var scene = Scenario()
    scene.publish("stock", Self.old, owner: 3, at: 1)
    scene.peer(2, .memberReportFailed, 3, at: 22)
    scene.publish("stock", Self.new, owner: 2, at: 20)
    for node in 1...3 { scene.disconnect(node, Self.old, at: 60) }
    for node in [2, 3] { scene.remove(node, "stock", Self.new, at: node == 2 ? 100 : 101) }
    let found = scene.judged(to: 150).findings(.syncMissing)
    #expect(found.map(\.to) == [NodeID(1)] && found.map(\.grade) == ["critical likely distro"])
  }

  @Test("Only a node that holds the old connection lags, and only until it drops that")
  func oneNode() throws {
    let results = reconnected(dropping: [60, 60, 130]).judged(to: 900)
    #expect(results.findings(.syncDelay).map(\.to) == [NodeID(3)])
    #expect(results.findings(.syncMissing).isEmpty)
    let split = try #require(results.findings(.splitView).first)
    #expect(split.healed == true && (130...131).contains(Scenario.seconds(split.ended)))
  }

  @Test(
    "An offline state that expires after the deregistration is a notice", arguments: [true, false])
  func stopped(isFailureLogged: Bool) {
    var scene = reconnected(
      dropping: [200, 200, 200], isOffline: true, isFailureLogged: isFailureLogged)
    scene.forget(2, "stock", Self.address, at: 161)
    let found = scene.judged(to: 180).findings(.offlineRecordExpired)
    #expect(found.map(\.grade) == ["notice likely reconnect"] && found.first?.healed == nil)
  }

  @Test(
    "An offline state that expires under a running provider is open until that leaves",
    arguments: [(98.0, false), (120, true), (1_500, true)])
  func running(end: Double, isHealed: Bool) {
    var scene = reconnected(dropping: [30, 30, 30], isOffline: true)
    scene.forget(2, "stock", Self.address, at: 91)
    let results = scene.judged(to: end)
    let requests = UnfinishedRequests(results.operationResults, results.clusterState)
    let found = results.operationResults.flatMap(requests.findings(of:))
      .filter { $0.rule == .offlineRecordExpired }
    #expect(found.map(\.grade) == ["critical likely"] && found.first?.healed == isHealed)
  }
}
