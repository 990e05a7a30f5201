import Detectors
import Events
import Primitives
import Scenarios
import Testing

@Suite("Unresolved issues at the end of the logs")
struct UnresolvedIssueTests {
  static let a = "10.0.1.21:8080"
  static let client = "10.0.1.21:8080#true"

  private func open(_ verdicts: ScenarioResults) -> [UnresolvedIssue] {
    UnresolvedIssues.of(
      UnfinishedRequests(verdicts.operationResults, verdicts.clusterState), verdicts.standing,
      verdicts.clusterState)
  }

  private func registered() -> Scenario {
    var scene = Scenario()
    scene.publish("orders", Self.client, owner: 2, at: 1)
    return scene
  }

  @Test("A service that was deliberately emptied several times is not an issue")
  func emptiedAgain() {
    var scene = Scenario(nodes: 1)
    for second in [1.0, 200] {
      scene.publish("orders", Self.client, owner: 1, at: second)
      scene.delete(1, "orders", Self.a, by: .curl("10.0.9.9"), at: second + 60.3)
      scene.withdraw("orders", Self.client, owner: 1, at: second + 60.3)
    }
    let verdicts = scene.judged(to: 600)
    #expect(verdicts.findings(.serviceEmpty).map(\.grade) == ["notice likely again"])
    #expect(open(verdicts).isEmpty)
  }

  @Test("An offline that failed leaves the instance online: repeat it")
  func failed() throws {
    var scene = registered()
    scene.put(1, "orders", Self.a, enabled: false, at: 30.3, status: 500)
    scene.pushAll("orders", 1, of: 1, at: 60)
    let found = open(scene.judged(to: 100))
    let one = try #require(found.first)
    #expect(found.count == 1 && one.kind == .stillShown && one.reason == .failed)
    #expect(one.isCertain && one.nodes == [NodeID(1), NodeID(2), NodeID(3)] && one.status == 500)
  }

  @Test("A successful retry resolves a failed offline")
  func repeated() {
    var scene = registered()
    scene.put(1, "orders", Self.a, enabled: false, at: 30.3, status: 500)
    scene.put(1, "orders", Self.a, enabled: false, at: 40.3)
    scene.pushAll("orders", 0, of: 1, at: 41)
    #expect(open(scene.judged(to: 100)).isEmpty)
  }

  @Test("An offline that took effect and was ended by an online leaves nothing")
  func online() {
    var scene = registered()
    scene.put(1, "orders", Self.a, enabled: false, at: 30.3)
    scene.pushAll("orders", 0, of: 1, at: 31)
    scene.put(1, "orders", Self.a, enabled: true, at: 50.3)
    scene.pushAll("orders", 1, of: 1, at: 51)
    #expect(open(scene.judged(to: 100)).isEmpty)
  }

  @Test("The node that still lists the instance is named")
  func laggingNode() throws {
    var scene = registered()
    scene.put(1, "orders", Self.a, enabled: false, at: 30.3)
    for node in [1, 2] { scene.push(node, "orders", 0, of: 1, at: 31) }
    scene.push(3, "orders", 1, of: 1, at: 60)
    let one = try #require(open(scene.judged(to: 100)).first)
    #expect(one.reason == .neverArrived && one.nodes == [NodeID(3)] && one.isCertain)
  }

  @Test("A service with all instances offline is an issue, a deliberately emptied one is not")
  func empty() throws {
    var scene = Scenario()
    let b = "10.0.1.22:8080"
    scene.publish("orders", Self.client, owner: 2, at: 1)
    scene.publish("orders", b + "#true", owner: 2, at: 5, list: 2)
    for (number, address) in [Self.a, b].enumerated() {
      scene.put(1, "orders", address, enabled: false, at: 30.3 + Double(number * 5))
      scene.pushAll("orders", 1 - Int32(number), of: 2, at: 31 + Double(number * 5))
    }
    let one = try #require(open(scene.judged(to: 100)).first { $0.kind == .empty })
    #expect(one.reason == .takenOffline && one.hidden == 2 && one.isCertain)

    var alone = registered()
    alone.delete(2, "orders", Self.a, by: .client("10.0.1.21"), at: 30.3)
    alone.withdraw("orders", Self.client, owner: 2, at: 30.3)
    #expect(open(alone.judged(to: 100)).isEmpty)
  }

  @Test("A redeployment that deregisters and registers is not an issue")
  func deployed() {
    var scene = registered()
    scene.delete(2, "orders", Self.a, by: .client("10.0.1.21"), at: 30.3)
    scene.post(2, "orders", Self.a, by: .client("10.0.1.21"), at: 42.3)
    scene.pushAll("orders", 1, of: 1, at: 60)
    #expect(open(scene.judged(to: 100)).isEmpty)
  }

  @Test("Services emptied by a cluster shutdown are not an issue")
  func shutdown() {
    var scene = registered()
    for node in 1...3 {
      scene.disconnect(node, Self.client, at: 90 + Double(node) / 10)
      scene.push(node, "orders", 0, of: 0, at: 91)
      scene.life(node, .nodeStopping, at: 100 + Double(node) / 10)
    }
    scene.pauses = [1, 2, 3].map { (node: $0, from: 101, to: 1_000) }
    #expect(open(scene.judged(to: 102)).isEmpty)
  }

  @Test("A new registration supersedes a failed deregistration")
  func registeredAgain() {
    for isBack in [true, false] {
      var scene = registered()
      scene.delete(1, "orders", Self.a, by: .client("10.0.1.21"), at: 30.3, status: 500)
      if isBack { scene.post(1, "orders", Self.a, by: .client("10.0.1.21"), at: 50.3) }
      #expect(open(scene.judged(to: 2_000)).isEmpty == isBack)
    }
  }
}
