import Cluster
import Events
import Primitives
import Scenarios
import Testing

@testable import Detectors

@Suite("A removal ends with the provider's next registration")
struct NextRegistrationTests {
  private static let address = RemovalTests.a
  private static let client = RemovalTests.client
  private static let connection = RemovalTests.connection
  private static let library = Caller.client("10.0.1.21")
  private static let script = Caller.curl("10.0.9.8")

  /// Everything that is said about the requests of a scenario.
  private struct Claims {
    var results: ScenarioResults
    var findings: [Finding]
    var tasks: [UnresolvedIssue]
    var stale: [WrongListing]

    var isEmpty: Bool { findings.isEmpty && tasks.isEmpty && stale.isEmpty }

    init(_ scene: Scenario, to end: Double) {
      results = scene.judged(to: end)
      let requests = UnfinishedRequests(results.operationResults, results.clusterState)
      findings = results.operationResults.flatMap(requests.findings)
      tasks = requests.open
      let records = InstanceRecords(
        ClusterHistory(results.clusterState, problems: []), results.operationResults)
      let table = ListingTable(records, isAsked: { _, _ in true })
      stale = table.rows.filter { $0.kind == .stale }
    }
  }

  /// Node 2 removes a client at second 30.1 and has it again after `gap` seconds; its peers get only the latest state.
  private func replaced(_ client: String, gap: Double) -> Scenario {
    var scene = RemovalTests.registered(client)
    scene.remove(2, "orders", client, at: 30.1)
    scene.change(2, "orders", client, at: 30.1 + gap)
    for peer in [1, 3] { scene.change(peer, "orders", client, at: 31.2) }
    return scene
  }

  @Test(
    "A connection registers again within one sync", arguments: [0.005, 0.4, 0.9], [false, true])
  func connectionAtOnce(gap: Double, leavesLater: Bool) {
    var scene = replaced(Self.connection, gap: gap)
    if leavesLater { scene.withdraw("orders", Self.connection, owner: 2, at: 48) }
    let claims = Claims(scene, to: 100)
    #expect(claims.isEmpty)
    #expect(claims.results.operationResults.first?.deliveries.first?.reason == .overtaken)
    let state = claims.results.clusterState
    let present = PresentStates(InstanceRecords(ClusterHistory(state, problems: [])))
    let listings = present.services.flatMap(present.instances).flatMap(\.nodes)
    #expect(listings.count == 3 && listings.allSatisfy { $0.reason == nil })
  }

  @Test(
    "A POST follows a DELETE within one sync", arguments: [0.005, 0.7, 0.95], [library, script])
  func postAtOnce(gap: Double, caller: Caller) {
    var scene = replaced(Self.client, gap: gap)
    scene.delete(2, "orders", Self.address, by: caller, at: 30.1)
    scene.post(2, "orders", Self.address, by: caller, at: 30.1 + gap)
    scene.beats(1, "orders", Self.address, from: 36, to: 100)
    let claims = Claims(scene, to: 100)
    #expect(claims.tasks.isEmpty && claims.stale.isEmpty)
    #expect(claims.findings.allSatisfy { $0.severity <= .notice && $0.healed != false })
  }

  @Test("Two nodes execute a DELETE and a POST in the same second", arguments: [1, 3])
  func postOnAnotherNode(node: Int) {
    var scene = RemovalTests.registered()
    if node == 1 { scene.post(1, "orders", Self.address, by: Self.library, at: 30.2, api: 3) }
    scene.delete(2, "orders", Self.address, by: Self.library, at: 30.1, api: 3)
    if node == 3 { scene.post(3, "orders", Self.address, by: Self.library, at: 30.2, api: 3) }
    scene.remove(2, "orders", Self.client, at: 30.1)
    scene.change(2, "orders", Self.client, at: 31.3)
    scene.beats(node, "orders", Self.address, from: 35, to: 100)
    #expect(Claims(scene, to: 100).isEmpty)
  }

  @Test("A POST just before the DELETE does not end it")
  func postBefore() {
    var scene = RemovalTests.registered()
    scene.post(2, "orders", Self.address, by: Self.library, at: 30.1)
    scene.delete(2, "orders", Self.address, by: Self.library, at: 30.3)
    for node in [1, 2] { scene.remove(node, "orders", Self.client, at: 30.4) }
    let claims = Claims(scene, to: 100)
    #expect(claims.stale.map(\.node) == [NodeID(3)] && claims.tasks.count == 1)
  }

  @Test("A node that missed a removal is wrong only until the next registration")
  func missedUntilRegistration() throws {
    var scene = RemovalTests.registered(Self.connection)
    scene.remove(2, "orders", Self.connection, at: 30)
    scene.remove(1, "orders", Self.connection, at: 31)
    scene.change(2, "orders", Self.connection, at: 60)
    scene.change(1, "orders", Self.connection, at: 61)
    let claims = Claims(scene, to: 200)
    let missing = try #require(claims.findings.first { $0.rule == .syncMissing })
    #expect(missing.healed == true && missing.ended == Scenario.at(60))
    #expect(claims.stale.map(\.to) == [Scenario.at(60)] && claims.tasks.isEmpty)
  }

  @Test("On 1.x a registration replaces an offline before the peers get it")
  func offlineOverwritten() {
    var scene = Scenario()
    scene.hasAccessLogs = true
    scene.datumAll(.datumAdded, "orders", Self.address, owner: 2, at: 1)
    scene.put(2, "orders", Self.address, enabled: false, at: 30.1)
    scene.datum(2, .datumDisabled, "orders", Self.address, at: 30.1)
    scene.post(2, "orders", Self.address, by: Self.library, at: 31.2)
    scene.datum(2, .datumEnabled, "orders", Self.address, at: 31.2)
    #expect(Claims(scene, to: 100).findings.map(\.rule) == [.reregisteredAfterOffline])
  }

  @Test("A heartbeat undoes a removal before the peers get it", arguments: [false, true])
  func heartbeatAtOnce(isOwn: Bool) {
    var scene = replaced(Self.client, gap: 0.4)
    scene.delete(2, "orders", Self.address, by: isOwn ? Self.library : Self.script, at: 30.1)
    scene.beats(2, "orders", Self.address, from: 30.5, to: 100)
    let claims = Claims(scene, to: 100)
    #expect(claims.findings.map(\.rule) == [.heartbeatAfterOffline])
    #expect(
      claims.findings.map(\.grade) == [isOwn ? "warning likely address" : "critical likely unseen"])
    #expect(claims.stale.map(\.mechanism) == (isOwn ? [] : [.cameBack, .cameBack, .cameBack]))
    #expect(claims.tasks.isEmpty == isOwn)
  }

  @Test("Heartbeats show that a deregistration was replaced on a node whose logs were not read")
  func replacedOnUnreadNode() {
    var scene = Scenario(nodes: 2)
    scene.members.append(Scenario.address(3))
    scene.hasAccessLogs = true
    scene.publish("orders", Self.client, owner: 3, at: 1)
    scene.delete(1, "orders", Self.address, by: Self.library, at: 30.1)
    scene.beats(1, "orders", Self.address, from: 35, to: 60)
    scene.withdraw("orders", Self.client, owner: 3, at: 60)
    #expect(Claims(scene, to: 100).isEmpty)
  }

  @Test(
    "A failed deregistration leaves nothing stale if heartbeats go on", arguments: [false, true])
  func failedBesideSuccessor(isRunning: Bool) {
    var scene = RemovalTests.registered()
    scene.delete(2, "orders", Self.address, by: Self.library, at: 30.1, status: 500)
    scene.beats(2, "orders", Self.address, from: 5, to: isRunning ? 60 : 30)
    let claims = Claims(scene, to: 60)
    #expect(claims.findings.map(\.rule) == [.operationFailed])
    #expect(claims.stale.isEmpty == isRunning && claims.tasks.isEmpty == isRunning)
  }

  @Test(
    "An old process deregisters just after its successor has registered", arguments: [0.5, 2, 10])
  func overlap(gap: Double) {
    var scene = RemovalTests.registered(Self.connection)
    let successor = "\(Scenario.at(29).milliseconds)_10.0.1.21_5001"
    scene.publish("orders", successor, owner: 1, at: 30)
    scene.withdraw("orders", Self.connection, owner: 2, at: 30 + gap, list: 1)
    #expect(Claims(scene, to: 100).isEmpty)
  }

  @Test("A refused heartbeat of the restarted provider is not about its earlier removal")
  func laterRefusal() {
    var scene = RemovalTests.deleted(by: Self.library)
    scene.post(2, "orders", Self.address, by: Self.library, at: 45.2)
    scene.publish("orders", Self.client, owner: 2, at: 45.2)
    scene.beats(2, "orders", Self.address, from: 50, to: 90)
    scene.beat(2, "orders", Self.address, at: 95.2, unknown: true)
    scene.post(2, "orders", Self.address, by: Self.library, at: 95.3)
    #expect(Claims(scene, to: 100).isEmpty)
  }

  @Test("A restart ends a removal that a heartbeat had undone")
  func restartAfterRace() {
    var scene = RemovalTests.deleted(by: Self.library)
    scene.beat(2, "orders", Self.address, at: 32.5, unknown: true)
    scene.post(2, "orders", Self.address, by: Self.library, at: 32.6)
    scene.publish("orders", Self.client, owner: 2, at: 32.6)
    scene.post(2, "orders", Self.address, by: Self.library, at: 55.2)
    scene.beats(2, "orders", Self.address, from: 60, to: 200)
    let claims = Claims(scene, to: 200)
    #expect(claims.findings.map(\.severity) == [.warning] && claims.tasks.isEmpty)
    #expect(claims.stale.count == 3)
    #expect(claims.stale.allSatisfy { $0.to ?? .distantFuture <= Scenario.at(56) })
  }

  @Test("A registration long after a removal is a new start", arguments: [library, script])
  func muchLater(caller: Caller) {
    var scene = RemovalTests.deleted(by: caller)
    scene.publish("orders", Self.client, owner: 2, at: 2_000)
    scene.beats(2, "orders", Self.address, from: 2_005, to: 2_100)
    #expect(Claims(scene, to: 2_100).isEmpty)
  }

  @Test(
    "A persistent instance that a removal missed is stale until it registers again",
    arguments: [nil, 60, 2_000] as [Double?])
  func persistent(again: Double?) {
    var scene = RemovalTests.registered(Self.address + "#false")
    scene.delete(2, "orders", Self.address, by: Self.library, at: 30.3)
    if let again {
      scene.request(
        2, .register, scene.instance("orders", Self.address), by: Self.library, at: again, took: 0,
        flags: .persistent)
    }
    let claims = Claims(scene, to: 2_100)
    #expect(claims.findings.map(\.rule) == [.operationMissedTarget])
    #expect(claims.stale.map(\.to) == Array(repeating: again.map(Scenario.at), count: 3))
    #expect(claims.tasks.isEmpty == (again != nil))
  }

  @Test("An online ends an offline across a restart, although no line names the port")
  func onlineAfterRestart() {
    let successor = "\(Scenario.at(49).milliseconds)_10.0.1.21_5001"
    var scene = RemovalTests.registered(Self.connection)
    scene.hiddenPut(2, at: 30.3, api: 3)
    scene.pushAll("orders", 0, of: 1, at: 31)
    scene.withdraw("orders", Self.connection, owner: 2, at: 42)
    for node in 1...3 { scene.change(node, "orders", successor, at: 50) }
    scene.pushAll("orders", 0, of: 1, at: 50.6)
    scene.hiddenPut(2, at: 75.3, api: 3)
    scene.pushAll("orders", 1, of: 1, at: 76)
    let claims = Claims(scene, to: 200)
    #expect(claims.results.operationResults.first?.operation.closedBy == .online)
    #expect(claims.findings.map(\.rule) == [.offlineInherited])
    #expect(claims.tasks.isEmpty && claims.stale.isEmpty)
  }

  @Test("A DELETE that cannot reach a gRPC instance is not blamed on the responsible node")
  func deleteOfConnection() {
    var scene = RemovalTests.registered(Self.connection)
    scene.delete(1, "orders", Self.address, by: Self.script, at: 30.3, api: 3)
    scene.withdraw("orders", Self.connection, owner: 2, at: 32)
    let claims = Claims(scene, to: 100)
    #expect(claims.results.verdict(.writeNotForwarded) == "ruled-out deleteOfLiveGrpc")
    #expect(!claims.findings.contains { $0.rule == .writeNotForwarded } && claims.tasks.isEmpty)
  }
}
