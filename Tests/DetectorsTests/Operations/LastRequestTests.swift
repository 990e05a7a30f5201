import Cluster
import Primitives
import Scenarios
import Testing

@testable import Detectors

@Suite("Tasks follow from the last request and from what the nodes show at the end")
struct LastRequestTests {
  private static let addresses = (21...25).map { "10.0.1.\($0):8080" }
  private static let a = addresses[0]

  /// A scenario with `count` online instances of `orders`.
  private func registered(_ count: Int = 1) -> Scenario {
    var scene = Scenario()
    for (place, address) in Self.addresses.prefix(count).enumerated() {
      scene.publish(
        "orders", address + "#true", owner: 2, at: 1 + 3 * Double(place), list: Int32(place + 1))
    }
    return scene
  }

  private func open(_ scene: Scenario, to end: Double = 120) -> [UnresolvedIssue] {
    let verdicts = scene.judged(to: end)
    return UnfinishedRequests(verdicts.operationResults, verdicts.clusterState).open
  }

  /// Somebody opens the page of `orders` on node 1 and clicks, and the click fails.
  private func clicked(among count: Int) -> Scenario {
    var scene = registered(count)
    scene.page(1, "orders", size: 900, at: 28)
    scene.hiddenPut(1, at: 35.3, took: 5_000, status: 500, api: 3)
    return scene
  }

  @Test("A failed click gives one issue for each of up to three instances", arguments: [2, 3])
  func oneOf(count: Int) {
    let found = open(clicked(among: count))
    #expect(found.count == count && Set(found.map(\.subject.instance)).count == count)
    #expect(found.allSatisfy { $0.reason == .unnamed && !$0.isCertain })
    #expect(found.allSatisfy { $0.candidates.count == count })
  }

  @Test(
    "A failed click names only the service if it has many instances, and nothing without a page")
  func tooMany() throws {
    let many = try #require(open(clicked(among: 5)).first)
    #expect(!many.subject.service.isNone && many.subject.instance.isNone)
    var scene = registered(2)
    scene.hiddenPut(1, at: 35.3, status: 500, api: 3)
    #expect(open(scene).map(\.subject) == [Finding.Subject()])
    scene.hiddenPut(1, at: 50.3, api: 3)
    #expect(open(scene).isEmpty)
  }

  @Test("A failed click is over when a list shows it done")
  func doneLater() {
    var scene = clicked(among: 2)
    scene.pushAll("orders", 1, of: 2, at: 80)
    #expect(open(scene).isEmpty)
  }

  @Test(
    "A client's own deregistration is no retry of a failed click, but the sender's offline is",
    arguments: [false, true], [nil, 100, 400] as [Double?])
  func retry(isGRPC: Bool, retry: Double?) {
    var scene = Scenario()
    let clients = (1...3).map {
      isGRPC ? "\(Scenario.at(1).milliseconds)_10.0.1.\($0)_4000" : "10.0.1.\($0):8080#true"
    }
    for (index, client) in clients.enumerated() {
      scene.publish("orders", client, owner: 2, at: 1 + Double(index), list: Int32(index + 1))
    }
    scene.page(1, "orders", size: 900, at: 28)
    scene.hiddenPut(1, at: 35.3, took: 5_000, status: 500, api: 3)
    scene.withdraw("orders", clients[0], owner: 2, at: 80, list: 2)
    if let retry { scene.put(1, "orders", "10.0.1.9:8080", enabled: false, at: retry) }
    let verdicts = scene.judged(to: 500)
    let requests = UnfinishedRequests(verdicts.operationResults, verdicts.clusterState)
    let counts = [requests.open, requests.retried].map { $0.count { $0.reason == .unnamed } }
    #expect(counts == (retry == 100 ? [0, 2] : [1, 0]))
    #expect(requests.open.allSatisfy { $0.reason != .unnamed || $0.candidates.isEmpty })
  }

  @Test("A click is judged by the instances that were there when it began")
  func thereThen() {
    var scene = clicked(among: 1)
    scene.publish("orders", "10.0.1.99:8080#true", owner: 2, at: 38, list: 2)
    #expect(open(scene).map(\.reason) == [.failed])
  }

  @Test("A request of the last seconds replaces the one before", arguments: [true, false])
  func lastSeconds(enabled: Bool) {
    var scene = registered()
    scene.put(1, "orders", Self.a, enabled: false, at: 30.3, status: 500)
    scene.pushAll("orders", 1, of: 1, at: 60)
    scene.put(1, "orders", Self.a, enabled: enabled, at: 115.3)
    #expect(open(scene).isEmpty)
  }

  @Test("A failed request has an unknown outcome if no line shows the instance")
  func failedUnseen() {
    var scene = Scenario()
    scene.put(1, "orders", Self.a, enabled: false, at: 30.3, status: 500)
    let found = open(scene)
    #expect(found.map(\.reason) == [.unknown] && !found.contains(where: \.isCertain))
  }

  @Test("A reappeared instance has an unknown state once a list hides one of several")
  func unknownAfterClick() {
    var scene = registered(3)
    scene.put(1, "orders", Self.a, enabled: false, at: 30.3)
    scene.pushAll("orders", 2, of: 3, at: 31)
    scene.pushAll("orders", 3, of: 3, at: 50)
    // A request that put it online may be in the access log of another node.
    #expect(open(scene).map(\.isCertain) == [false])
    scene.hasAccessLogs = true
    #expect(open(scene).map(\.isCertain) == [true])
    scene.hiddenPut(1, at: 70.3, api: 3)
    scene.pushAll("orders", 2, of: 3, at: 71)
    #expect(open(scene).map(\.reason) == [.unknown])
  }

  @Test("Repeating an offline successfully heals the earlier findings")
  func repaired() throws {
    var scene = registered()
    scene.put(1, "orders", Self.a, enabled: false, at: 30.3)
    for node in [1, 2] { scene.push(node, "orders", 0, of: 1, at: 31) }
    scene.push(3, "orders", 1, of: 1, at: 50)
    scene.put(3, "orders", Self.a, enabled: false, at: 70.3)
    scene.push(3, "orders", 0, of: 1, at: 75)
    let verdicts = scene.judged(to: 120)
    let requests = UnfinishedRequests(verdicts.operationResults, verdicts.clusterState)
    let first = try #require(verdicts.operationResults.first)
    #expect(first.findings.contains { $0.rule == .syncMissing })
    #expect(requests.open.isEmpty && !requests.findings(of: first).contains { $0.healed == false })
  }

  @Test("One click explains one return, not two", arguments: [(0, 2, 2), (1, 2, 0), (2, 0, 0)])
  func returns(clicks: Int, left: Int, certain: Int) {
    var scene = Scenario()
    scene.hasAccessLogs = true
    for service in ["orders", "carts"] {
      let address = service == "orders" ? Self.a : Self.addresses[1]
      scene.publish(service, address + "#true", owner: 2, at: 1)
      scene.put(1, service, address, enabled: false, at: 30.3)
      scene.pushAll(service, 0, of: 1, at: 31)
      scene.pushAll(service, 1, of: 1, at: 61)
    }
    for click in 0..<clicks { scene.hiddenPut(1 + click, at: 60.3, api: 3) }
    let found = open(scene)
    #expect(found.count == left && found.count(where: \.isCertain) == certain)
  }

  @Test("A request that a frozen node carries out when it wakes is the same request")
  func lateCopy() throws {
    var scene = registered()
    scene.pauses = [(node: 2, from: 28, to: 90)]
    scene.put(1, "orders", Self.a, enabled: false, at: 32.3, took: 2_000, status: 500)
    var awake = scene
    awake.pauses = []
    scene.put(2, "orders", Self.a, enabled: false, by: .node(1), at: 91.2)
    awake.put(2, "orders", Self.a, enabled: false, by: .node(1), at: 91.2)
    let operations = scene.judged(to: 120).operationResults.map(\.operation)
    #expect(operations.count == 1 && operations.first?.executed?.node == NodeID(2))
    #expect(awake.judged(to: 120).operationResults.count == 2)
  }

  @Test("A click that is identified late is closed by a request that came in between")
  func learnedLate() throws {
    var scene = registered()
    scene.hiddenPut(2, at: 30.3, api: 3)
    scene.pushAll("orders", 0, of: 1, at: 31)
    scene.delete(2, "orders", Self.a, by: .client("10.0.1.21"), at: 33.3)
    let click = try #require(scene.judged(to: 120).operationResults.first?.operation)
    #expect(click.kind == .offline && click.closedBy == .deregister)
  }

  @Test("A service that a peer's old copy of the client removes is lost, not deregistered")
  func lostInRestart() throws {
    let client = "1795389600000_10.0.1.21_50000"
    var scene = Scenario()
    scene.synced(2, "1795389500000_10.0.1.99_50000", at: 1)
    scene.connect(2, client, at: 10)
    scene.change(2, "orders", client, at: 10.1)
    scene.synced(2, client, at: 14)
    scene.remove(2, "orders", client, at: 14.002)
    let verdicts = scene.judged(to: 120)
    #expect(verdicts.operationResults.isEmpty)
    #expect(verdicts.findings(.lostInRestart).map(\.grade) == ["critical likely"])
    scene.change(2, "orders", client, at: 60)
    #expect(scene.judged(to: 120).findings(.lostInRestart).map(\.healed) == [true])
  }
}
