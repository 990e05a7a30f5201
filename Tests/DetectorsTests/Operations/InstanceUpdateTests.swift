import Cluster
import Detectors
import Events
import Primitives
import Scenarios
import Testing

@Suite("A request's effect follows from its given and omitted parameters")
struct InstanceUpdateTests {
  static let a = "10.0.1.21:8080"
  static let client = "10.0.1.21:8080#true"
  /// A weight of 5 in the encoding that events use.
  static let five: Int32 = 5_001

  /// Adds a `PUT …/instance?…&weight=5` request.
  private static func weigh(
    _ scene: inout Scenario, at second: Double, isPartial: Bool = false
  ) {
    let place = scene.request(
      1, .update, scene.instance("orders", Self.a), by: .curl("10.0.9.9"), at: second)
    scene.change(place) {
      $0.c = Self.five
      $0.b = isPartial ? 1 : 0
    }
  }

  private func offline() -> Scenario {
    var scene = Scenario(nodes: 1)
    scene.publish("orders", Self.client, owner: 1, at: 1)
    scene.put(1, "orders", Self.a, enabled: false, at: 60.3)
    scene.push(1, "orders", 0, of: 1, at: 61)
    return scene
  }

  @Test("Setting a weight without enabled puts an offline instance online")
  func unasked() throws {
    var scene = offline()
    Self.weigh(&scene, at: 200.3)
    scene.push(1, "orders", 1, of: 1, at: 201)
    let verdicts = scene.judged(to: 300)
    #expect(verdicts.operationResults.map(\.operation.kind) == [.offline, .online])
    #expect(verdicts.findings(.undoneByPeer).isEmpty)
    let open = UnresolvedIssues.of(
      UnfinishedRequests(verdicts.operationResults, verdicts.clusterState), verdicts.standing,
      verdicts.clusterState)
    let one = try #require(open.first)
    #expect(open.count == 1 && one.reason == .updated && !one.isCertain)
    #expect(one.since == Scenario.at(200) && scene.names.text(one.remote) == "10.0.9.9")
  }

  @Test("A partial update, or an update of an online instance, changes only the weight")
  func partial() {
    var scene = offline()
    Self.weigh(&scene, at: 200.3, isPartial: true)
    #expect(scene.judged(to: 300).operationResults.map(\.operation.kind) == [.offline, .update])
    var online = Scenario(nodes: 1)
    online.publish("orders", Self.client, owner: 1, at: 1)
    Self.weigh(&online, at: 60.3)
    let results = online.judged(to: 300).operationResults
    #expect(
      results.map(\.operation.kind) == [.update] && results.first?.operation.weight?.text == "5.0")
  }

  @Test("A datum line identifies a console weight change, even at the end of the logs")
  func console() throws {
    var scene = Scenario(nodes: 1)
    scene.datum(1, .datumAdded, "orders", Self.a, at: 1)
    scene.hiddenPut(1, at: 60.3)
    scene.datum(1, .datumWeight, "orders", Self.a, at: 60.29)
    scene.change(2) {
      $0.c = 101
      $0.d = 1_001
    }
    let clusterState = scene.play(to: 61)
    clusterState.finish()
    let operation = try #require(clusterState.operations.all.first)
    #expect(operation.kind == .update && operation.identified == .likely)
    #expect(operation.weight?.text == "0.1" && operation.formerWeight?.text == "1.0")
  }

  @Test(
    "An ephemeral removal misses a persistent instance, and sync is not blamed")
  func persistent() throws {
    var scene = Scenario(nodes: 2)
    scene.request(
      1, .register, scene.instance("orders", Self.a), by: .client("10.0.1.21"), at: 1,
      flags: .persistent)
    for node in 1...2 { scene.datum(node, .datumAdded, "orders", Self.a, at: 1.2) }
    for place in 1...2 { scene.change(place) { $0.flags.insert(.persistent) } }
    scene.delete(1, "orders", Self.a, by: .client("10.0.1.21"), at: 60.3)
    let verdicts = scene.judged(to: 900)
    #expect(verdicts.findings.map(\.rule) == [.operationMissedTarget])
    #expect(verdicts.findings.map(\.grade) == ["warning proved persistent"])
    #expect(verdicts.operationResults[0].deliveries.map(\.reason) == [.otherKind, .otherKind])
    let open = UnresolvedIssues.of(
      UnfinishedRequests(verdicts.operationResults, verdicts.clusterState), verdicts.standing,
      verdicts.clusterState)
    #expect(open.map(\.reason) == [.otherKind] && open[0].isCertain)
    // After a restart no line says that it is still there.
    for node in 1...2 {
      scene.add(node, .alive, .nacos, at: 1)
      scene.life(node, .nodeStarting, at: 1_000)
      scene.life(node, .nodeStarted, at: 1_010)
    }
    let later = scene.judged(to: 2_000)
    let left = UnresolvedIssues.of(
      UnfinishedRequests(later.operationResults, later.clusterState), later.standing,
      later.clusterState)
    #expect(left.map(\.isCertain) == [false])
    // The lists rebuilt after the restart hold only another instance.
    for node in 1...2 { scene.datum(node, .datumAdded, "orders", "10.0.1.99:8080", at: 1_020) }
    let listed = scene.judged(to: 2_000)
    let requests = UnfinishedRequests(listed.operationResults, listed.clusterState)
    #expect(requests.open.isEmpty)
    #expect(requests.findings(of: listed.operationResults[0]).map(\.healed) == [true])
  }

  @Test("Status 501 means a removed API; 404 does so only on releases that removed it")
  func legacy() {
    func grade(_ version: String?, _ status: UInt16 = 404) -> [String] {
      var scene = Scenario(nodes: 1)
      if let version { scene.add(1, .version, .nacos, at: 1) { $0.name = $1.name(version) } }
      scene.put(1, "orders", Self.a, enabled: false, at: 60.3, status: status)
      return scene.judged(to: 100).findings(.operationFailed).map(\.grade)
    }
    #expect(grade("3.2.1") == ["warning proved 404"])
    #expect(grade("2.5.1") == ["warning proved"] && grade(nil) == ["warning proved"])
    #expect(grade(nil, 501) == ["warning proved 404"])
  }

  @Test("A line without a namespace gets the only namespace that has the instance")
  func namespace() throws {
    var scene = Scenario(nodes: 1)
    scene.datum(1, .datumAdded, "dev/orders", Self.a, at: 1)
    scene.expire(1, "orders", Self.a, at: 100)
    let expected = scene.instance("dev/orders", Self.a)
    #expect(
      scene.judged(to: 200).findings(.instanceExpired).map(\.subject.instance) == [expected])
    scene.datum(1, .datumAdded, "test/orders", Self.a, at: 2)
    #expect(
      scene.judged(to: 200).findings(.instanceExpired).map(\.subject.instance) != [expected])
  }
}
