import Cluster
import Detectors
import Events
import Primitives
import Scenarios
import Testing

@Suite("service-empty, service-flapping, host-gone: instances leave their services")
struct ServiceRuleTests {
  static let a = "10.0.1.21:8080"
  static let b = "10.0.1.22:8080"

  /// Two instances of a 1.x service, from the datum lines of node 1.
  private func two() -> Scenario {
    var scene = Scenario(nodes: 1)
    scene.datum(1, .datumAdded, "orders", Self.a, at: 1)
    scene.datum(1, .datumAdded, "orders", Self.b, at: 2)
    return scene
  }

  @Test("A service that loses all its instances for long is a warning and an open issue")
  func empty() throws {
    var scene = two()
    scene.datum(1, .datumRemoved, "orders", Self.b, at: 50)
    scene.datum(1, .datumRemoved, "orders", Self.a, at: 100)
    let verdicts = scene.judged(to: 900)
    let found = verdicts.findings(.serviceEmpty)
    #expect(found.map(\.grade) == ["warning likely"])
    let one = try #require(found.first)
    #expect(one.began == Scenario.at(100) && one.healed == false && one.detail == Self.a)
    let open = UnresolvedIssues.of(
      UnfinishedRequests(verdicts.operationResults, verdicts.clusterState), verdicts.standing,
      verdicts.clusterState)
    #expect(open.map(\.reason) == [.vanished] && open.first?.since == Scenario.at(100))
  }

  @Test(
    "A service that its providers left is a notice and no open issue, however often",
    arguments: ["10.0.1.21:8080#false", "1779271200000_10.0.1.21_4000"], [1, 3])
  func left(_ client: String, times: Int) {
    var scene = Scenario()
    let clients = [client, client.replacing("1.21", with: "1.22")]
    for second in (0..<times).map({ 10 + Double($0) * 100 }) {
      scene.publish("orders", clients[0], owner: 1, at: second)
      scene.publish("orders", clients[1], owner: 1, at: second + 5, list: 2)
      scene.withdraw("orders", clients[0], owner: 1, at: second + 20, list: 1)
      scene.withdraw("orders", clients[1], owner: 1, at: second + 25)
    }
    let verdicts = scene.judged(to: 600)
    #expect(verdicts.findings(.serviceEmpty).map(\.severity) == [.notice])
    let open = UnresolvedIssues.of(
      UnfinishedRequests(verdicts.operationResults, verdicts.clusterState), verdicts.standing,
      verdicts.clusterState)
    #expect(open.isEmpty)
  }

  @Test("A service that gets an instance again within half a minute is not reported")
  func redeployed() {
    var scene = two()
    scene.datum(1, .datumRemoved, "orders", Self.b, at: 50)
    for second in [100.0, 120, 140] {
      scene.datum(1, .datumRemoved, "orders", Self.a, at: second)
      scene.datum(1, .datumAdded, "orders", Self.a, at: second + 14)
    }
    #expect(scene.judged(to: 900).findings(.serviceEmpty).isEmpty)
  }

  @Test("A later outage is a finding of its own", arguments: [400.0, 1_000])
  func laterOutage(start: Double) {
    let counts: [Int64] = start < 500 ? [2] : [1, 1]
    var scene = two()
    for second in [100, start] {
      for address in [Self.a, Self.b] {
        scene.datum(1, .datumRemoved, "orders", address, at: second)
      }
      for address in [Self.a, Self.b] {
        scene.datum(1, .datumAdded, "orders", address, at: second + 60)
      }
    }
    #expect(scene.judged(to: 1_500).findings(.serviceEmpty).map { $0.measured[.count] } == counts)
  }

  @Test("The deregistration of one provider does not hide that another is flapping")
  func flappingBesideDeploys() {
    var scene = Scenario(nodes: 1)
    for number in 0..<5 {
      let second = 10 + Double(number) * 20
      let (deployed, flapping) = (
        "10.0.1.\(30 + number):8080", "177927120000\(number)_10.0.1.21_4000"
      )
      scene.publish("orders", deployed + "#true", owner: 1, at: second)
      scene.publish("orders", flapping, owner: 1, at: second)
      scene.delete(1, "orders", deployed, by: .curl("10.0.9.9"), at: second + 8.3)
      scene.withdraw("orders", deployed + "#true", owner: 1, at: second + 8.3)
      scene.disconnect(1, flapping, at: second + 10)
    }
    #expect(scene.judged(to: 150).findings(.serviceFlapping).map(\.key) == ["10.0.1.21"])
  }

  @Test("Losing a single instance is a notice that names the caller and heals")
  func single() throws {
    var scene = Scenario(nodes: 1)
    scene.publish("orders", Self.a + "#true", owner: 1, at: 1)
    scene.delete(1, "orders", Self.a, by: .curl("10.0.9.9"), at: 60.3)
    scene.withdraw("orders", Self.a + "#true", owner: 1, at: 60.3)
    scene.publish("orders", Self.b + "#true", owner: 1, at: 200)
    let found = scene.judged(to: 300).findings(.serviceEmpty)
    #expect(found.map(\.grade) == ["notice likely asked"])
    let one = try #require(found.first)
    #expect(one.detail == "10.0.9.9" && one.operated == NodeID(1) && one.healed == true)
    #expect(one.ended >= Scenario.at(200) && one.ended <= Scenario.at(210))
  }

  @Test("An instance that leaves five times within minutes is flapping")
  func flapping() throws {
    var scene = Scenario(nodes: 1)
    for second in stride(from: 10.0, to: 60, by: 10) {
      scene.datum(1, .datumAdded, "orders", Self.a, at: second)
      scene.datum(1, .datumRemoved, "orders", Self.a, at: second + 5)
    }
    let found = scene.judged(to: 100).findings(.serviceFlapping)
    #expect(found.map(\.grade) == ["warning proved"])
    #expect(found.first?.measured[.count] == 5 && found.first?.key == Self.a)
  }

  @Test("Flapping instances of a service share one finding, with the id of the first")
  func flappingTogether() throws {
    func judged(_ addresses: [String]) -> [Finding] {
      var scene = Scenario(nodes: 1)
      for second in stride(from: 10.0, to: 60, by: 10) {
        for (place, address) in addresses.enumerated() {
          scene.datum(1, .datumAdded, "orders", address, at: second + Double(place) / 10)
          scene.datum(1, .datumRemoved, "orders", address, at: second + 5 + Double(place) / 10)
        }
      }
      return scene.judged(to: 100).findings(.serviceFlapping)
    }
    let alone = try #require(judged([Self.a]).first)
    let found = judged([Self.a, Self.b, "10.0.1.23:8080", "10.0.1.24:8080"])
    let one = try #require(found.first)
    #expect(found.count == 1 && one.measured[.instances] == 4 && one.measured[.count] == 20)
    #expect(one.detail == "10.0.1.21:8080, 10.0.1.22:8080, 10.0.1.23:8080")
    #expect(one.key == alone.key && one.opener?.at == alone.opener?.at)
  }

  @Test("Rare or requested departures are not flapping")
  func steady() {
    var scene = Scenario(nodes: 1)
    for number in 0..<6 {
      let second = 10 + Double(number) * 1_800
      scene.datum(1, .datumAdded, "orders", Self.a, at: second)
      scene.datum(1, .datumRemoved, "orders", Self.a, at: second + 5)
      let other = 10 + Double(number) * 30
      scene.datum(1, .datumAdded, "orders", Self.b, at: other)
      scene.delete(1, "orders", Self.b, by: .client("10.0.1.22"), at: other + 10.3)
      scene.datum(1, .datumRemoved, "orders", Self.b, at: other + 10.3)
    }
    #expect(scene.judged(to: 9_500).findings(.serviceFlapping).isEmpty)
  }

  @Test(
    "A gRPC provider flaps by losing its connections, not by deregistering, also in a peer's logs",
    arguments: [true, false], [1, 2])
  func copies(deregisters: Bool, peer: Int) {
    var scene = Scenario(nodes: 2)
    for number in 0..<6 {
      let second = 10 + Double(number) * 20
      let client = "\(Scenario.at(second - 2).milliseconds)_10.0.1.21_400\(number)"
      let (service, id) = (scene.service("orders"), scene.client(client))
      func add(_ kind: EventKind, at time: Double) {
        scene.add(peer, kind, .namingServer, at: time) { event, _ in
          (event.service, event.client) = (service, id)
        }
      }
      add(.clientChange, at: second)
      if deregisters { add(.clientRemove, at: second + 5) }
      scene.disconnect(peer, client, at: second + 10)
    }
    #expect(scene.judged(to: 150).findings(.serviceFlapping).count == (deregisters ? 0 : 1))
  }

  @Test("Unexplained simultaneous departures from one host form one finding")
  func host() throws {
    var scene = Scenario(nodes: 1)
    // Only naming-event.log was read, from the middle on.
    scene.isTicking = false
    for service in ["sit/common", "sit/jobs"] {
      let target = scene.instance(service, "10.0.1.30:80")
      scene.add(1, .unlisted, .namingEvent, at: 100) {
        $0.instance = target
        $0.service = $1.service(target)
        $0.b = 1
      }
    }
    let found = scene.judged(to: 100).findings(.hostGone)
    #expect(found.map(\.grade) == ["notice likely"])
    #expect(found.first?.detail == "10.0.1.30" && found.first?.measured[.count] == 2)
  }

  @Test(
    "An address that is listed in two namespaces leaves only the one whose list lost it",
    arguments: [
      ("test/orders", "orders"), ("orders", "test/orders"), ("dev/orders", "test/orders"),
    ])
  func twoNamespaces(leaves: String, stays: String) {
    var scene = Scenario(nodes: 1)
    scene.isTicking = false
    func add(_ kind: EventKind, _ service: String, at second: Double, isSingleLine: Bool = false) {
      let target = scene.instance(service, Self.a)
      scene.add(1, kind, .namingEvent, at: second) {
        ($0.instance, $0.service, $0.b) = (target, $1.service(target), isSingleLine ? 1 : 0)
      }
    }
    add(.listed, leaves, at: 1)
    add(.listed, stays, at: 2)
    add(.unlisted, "orders", at: 20, isSingleLine: true)
    add(.unlisted, leaves, at: 20)
    let expected = scene.service(leaves)
    let departures = scene.judged(to: 21).clusterState.recent.departures
    #expect((departures.first..<departures.end).map { departures[$0].service } == [expected])
  }

  @Test("Expired or deregistered instances do not give host-gone")
  func explained() {
    var scene = Scenario(nodes: 1)
    for service in ["common", "jobs"] {
      scene.datum(1, .datumAdded, service, Self.a, at: 1)
      scene.expire(1, service, Self.a, at: 100)
      scene.datum(1, .datumRemoved, service, Self.a, at: 100.1)
      scene.datum(1, .datumAdded, service, Self.b, at: 1)
      scene.delete(1, service, Self.b, by: .client("10.0.1.22"), at: 150.3)
      scene.datum(1, .datumRemoved, service, Self.b, at: 150.3)
    }
    #expect(scene.judged(to: 300).findings(.hostGone).isEmpty)
  }

  @Test("Clients behind a proxy that leave together are not one flapping instance")
  func behindProxy() {
    var scene = Scenario(nodes: 1)
    let clients = (0..<8).map { "177927120000\($0)_10.0.9.9_4000\($0)" }
    for (number, client) in clients.enumerated() {
      // Only the newest connections say where they come from.
      if number < 2 {
        scene.add(1, .clientProxied, .pluginControlConnection, at: 5) {
          ($0.client, $0.name) = ($1.client(client), $1.name("10.0.1.\(21 + number)"))
        }
      }
      scene.publish("orders", client, owner: 1, at: 10)
      scene.disconnect(1, client, at: 50)
    }
    #expect(scene.judged(to: 100).findings(.serviceFlapping).isEmpty)
  }
}
