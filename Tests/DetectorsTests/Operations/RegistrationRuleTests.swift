import Detectors
import Events
import Primitives
import Scenarios
import Testing

@Suite("write-not-forwarded: a v2 or v3 registration stays on a node that does not own it")
struct RegistrationRuleTests {
  /// An instance that node 2 owns, according to captured logs.
  static let a = "10.0.1.21:8080"

  @Test("Registrations on a non-owner form one finding per node", arguments: [2, 3])
  func fires(_ api: Int) throws {
    var scene = Scenario()
    for at in [100.0, 160] {
      scene.post(1, "orders", Self.a, by: .client("10.0.1.21"), at: at, api: api)
    }
    let found = scene.judged().findings(.writeNotForwarded)
    #expect(found.map(\.grade) == ["warning likely register"])
    let one = try #require(found.first)
    #expect(one.operated == NodeID(1) && one.owner == NodeID(2))
    #expect(one.affected == [NodeID(2), NodeID(3)] && one.measured[.count] == 2)
  }

  @Test("The finding ends when all nodes have the instance, or none", arguments: [true, false])
  func ends(isSynced: Bool) {
    var scene = Scenario()
    scene.post(1, "orders", Self.a, by: .client("10.0.1.21"), at: 100, api: 3)
    scene.change(1, "orders", Self.a + "#true", at: 100)
    if isSynced {
      for node in [2, 3] { scene.change(node, "orders", Self.a + "#true", at: 150) }
    } else {
      scene.remove(1, "orders", Self.a + "#true", at: 150)
    }
    #expect(scene.judged(to: 140).findings(.writeNotForwarded).map(\.healed) == [nil])
    #expect(scene.judged(to: 160).findings(.writeNotForwarded).map(\.healed) == [true])
  }

  @Test("Owned, v1, forwarded, refused and persistent registrations are not reported")
  func quiet() {
    var scene = Scenario()
    scene.post(2, "orders", Self.a, by: .client("10.0.1.21"), at: 100, api: 3)
    scene.post(1, "orders", Self.a, by: .client("10.0.1.21"), at: 110, api: 1)
    scene.post(1, "orders", Self.a, by: .node(3), at: 120, api: 3)
    scene.post(1, "orders", Self.a, by: .client("10.0.1.21"), at: 130, status: 404, api: 3)
    scene.request(
      1, .register, scene.instance("orders", Self.a), by: .client("10.0.1.21"), at: 140, api: 3,
      flags: .persistent)
    #expect(scene.judged().findings.isEmpty)
    var blind = Scenario()
    blind.members = []
    blind.post(1, "orders", Self.a, by: .client("10.0.1.21"), at: 100, api: 3)
    #expect(blind.judged().findings.isEmpty)
  }

  @Test("Nothing is reported if the version or a copy shows that the node forwards")
  func forwarded() {
    var scene = Scenario()
    scene.post(1, "orders", Self.a, by: .client("10.0.1.21"), at: 100, api: 3)
    scene.post(2, "orders", Self.a, by: .node(1), at: 100, api: 3)
    scene.post(1, "orders", "10.0.1.22:8080", by: .client("10.0.1.22"), at: 110, api: 3)
    #expect(scene.judged().findings.isEmpty)
    var newer = Scenario()
    newer.add(1, .version, .nacos, at: 1) { $0.name = $1.name("3.2.2") }
    newer.post(1, "orders", Self.a, by: .client("10.0.1.21"), at: 100, api: 3)
    #expect(newer.judged().findings.isEmpty)
  }

  @Test("A registration on the usual owner while a member is away heals when that member returns")
  func ownerReturns() {
    // With two members, some of these instances belong to another node than with three.
    let addresses = (21...40).map { "10.0.1.\($0):8080" }
    func unowned(_ list: [Int], thenAll: Bool = false) -> Set<String> {
      var scene = Scenario()
      scene.list(1, list, from: [1, 2, 3], at: 90)
      for address in addresses {
        scene.post(1, "orders", address, by: .client("10.0.1.9"), at: 100, api: 3)
      }
      if thenAll { scene.list(1, [1, 2, 3], from: list, at: 150) }
      let found = scene.judged(to: 200).findings(.writeNotForwarded)
      return Set(found.filter { $0.healed != true }.map(\.key))
    }
    let (usually, meanwhile) = (unowned([1, 2, 3]), unowned([1, 2]))
    #expect(!meanwhile.isSubset(of: usually))
    #expect(unowned([1, 2], thenAll: true) == meanwhile.intersection(usually))
  }
}
