import Cluster
import Detectors
import Events
import Primitives
import Scenarios
import Testing

@Suite("redirect-refused and owner-conflict: two nodes disagree about who is responsible")
struct OwnerRuleTests {
  /// Adds a line in which `node` refuses a request forwarded by node 1.
  static func refused(_ scene: inout Scenario, by node: Int = 2, at second: Double) {
    scene.add(node, .redirectRefused, .namingServer, at: second) { $0.peer = $1.name("10.77.0.1") }
  }

  @Test("Refusals within half a minute are one finding of the pair")
  func refused() throws {
    var scene = Scenario()
    for at in [100.0, 105, 110, 200] { Self.refused(&scene, at: at) }
    let found = scene.judged(to: 300).findings(.redirectRefused)
    #expect(found.map(\.grade) == ["warning proved", "warning proved"])
    #expect(found.map { $0.measured[.count] } == [3, 1])
    #expect(found.first?.to == NodeID(2) && found.first?.healed == true)
    #expect(found.first?.detail == "10.77.0.1")
  }

  @Test("The finding heals after 10 s only if both member lists are equal")
  func agreed() {
    var scene = Scenario()
    scene.list(1, [1, 2, 3], from: [1, 2, 3], at: 50)
    scene.list(2, [1, 2, 3], from: [1, 2, 3], at: 50)
    scene.list(2, [2, 3], from: [1, 2, 3], at: 99)
    for at in [100.0, 105] { Self.refused(&scene, at: at) }
    let differ = scene.judged(to: 125).findings(.redirectRefused)
    #expect(differ.first?.healed == false && differ.first?.verdict == .likely)
    scene.list(2, [1, 2, 3], from: [2, 3], at: 107)
    let early = scene.judged(to: 112).findings(.redirectRefused)
    #expect(early.first?.healed == false && early.first?.verdict == .proved)
    let agree = scene.judged(to: 125).findings(.redirectRefused)
    #expect(agree.first?.healed == true && agree.first?.evidence.last?.at == Scenario.at(107))
  }

  @Test("Refusals while a node is stopping are ignored")
  func starting() {
    var scene = Scenario()
    scene.life(2, .nodeStopping, at: 100)
    Self.refused(&scene, at: 103)
    #expect(scene.judged(to: 300).findings(.redirectRefused).isEmpty)
  }

  @Test("A peer's checksum for an owned service is a conflict, naming the service if unique")
  func claimed() throws {
    var scene = Scenario()
    for (at, name) in [(100.0, "orders"), (105, "orders"), (200, "orders"), (201, "other")] {
      let service = scene.service(name)
      scene.add(2, .ownerConflict, .namingDistro, at: at) {
        $0.peer = $1.name(Scenario.address(1))
        $0.service = service
      }
    }
    let found = scene.judged(to: 300).findings(.ownerConflict)
    #expect(found.map(\.grade) == ["warning proved", "warning proved"])
    #expect(found.first?.affected == [NodeID(1), NodeID(2)])
    #expect(found.map(\.subject.service) == [scene.service("orders"), .none])
  }
}

@Suite("owner-moved: responsibility changed around the operation")
struct OwnerMovedTests {
  static let a = "10.0.1.21:8080"
  static let all = (1...3).map(Scenario.address)
  static let two = (1...2).map(Scenario.address)

  /// A service whose owner changes when the third member goes, or does not.
  private static func service(moves: Bool) -> String {
    (0..<64).map { "svc-\($0)" }.first {
      let tag = "DEFAULT_GROUP@@\($0)"
      let before = Membership.owner(of: tag, among: all)
      return (before != Membership.owner(of: tag, among: two)) == moves
    } ?? ""
  }

  /// A 1.x scenario in which node 1 loses node 3 the given number of seconds after an offline.
  private static func scene(_ service: String, after: Double) -> Scenario {
    var scene = Scenario()
    scene.datumAll(.datumAdded, service, Self.a, owner: 1, at: 10)
    scene.list(1, [1, 2, 3], from: [1, 2, 3], at: 20)
    scene.put(1, service, Self.a, enabled: false, at: 100)
    scene.datumAll(.datumDisabled, service, Self.a, owner: 1, at: 100)
    scene.list(1, [1, 2], from: [1, 2, 3], at: 100 + after)
    return scene
  }

  @Test("An owner change 8 s after the operation is reported")
  func moved() throws {
    let name = Self.service(moves: true)
    let found = Self.scene(name, after: 8).judged(to: 900).findings(.ownerMoved)
    #expect(found.map(\.grade) == ["notice proved"])
    let one = try #require(found.first)
    #expect(one.affected == [NodeID(1)] && one.from != one.to && one.measured[.changes] == 1)
    #expect(one.detail == Membership.owner(of: "DEFAULT_GROUP@@\(name)", among: Self.two))
  }

  @Test("An unchanged owner or a much later change is not reported")
  func stays() {
    let stays = Self.scene(Self.service(moves: false), after: 12)
    #expect(stays.judged(to: 900).findings(.ownerMoved).isEmpty)
    let later = Self.scene(Self.service(moves: true), after: 60)
    #expect(later.judged(to: 900).findings(.ownerMoved).isEmpty)
  }

  @Test("An owner change after 20 s is reported only if the operation went wrong")
  func late() {
    let name = Self.service(moves: true)
    #expect(Self.scene(name, after: 20).judged(to: 900).findings(.ownerMoved).isEmpty)
    var scene = Self.scene(name, after: 20)
    scene.datum(3, .datumEnabled, name, Self.a, at: 110)
    #expect(scene.judged(to: 900).findings(.ownerMoved).map(\.grade) == ["notice proved"])
  }

  @Test("From 2.0 on an offline is spread by raft: its owner does not matter")
  func raft() {
    var scene = Scenario()
    let name = Self.service(moves: true)
    scene.publish(name, "1795384790000_10.0.1.21_50001", owner: 1, at: 20)
    scene.put(1, name, Self.a, enabled: false, at: 100)
    scene.pushAll(name, 0, of: 1, at: 100.6)
    scene.list(1, [1, 2], from: [1, 2, 3], at: 112)
    #expect(scene.judged(to: 900).findings(.ownerMoved).isEmpty)
  }
}
