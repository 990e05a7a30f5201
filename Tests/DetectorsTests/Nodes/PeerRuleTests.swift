import Detectors
import Events
import Primitives
import Scenarios
import Testing

@Suite("peers-refuse: nodes do not trust each other")
struct PeerRuleTests {
  /// Adds a request from `node` to node 2; `what` is 1 for a datum, 2 for a checksum, 6 for a member report.
  private static func asked(
    _ scene: inout Scenario, by node: Int, _ what: Int64, status: UInt16, at second: Double,
    address: String? = nil
  ) {
    scene.add(2, .peerRequest, .access, at: second) {
      $0.name = $1.name(address ?? "10.77.0.\(node)")
      $0.status = status
      $0.b = what
    }
  }

  @Test("Sync data answered with 403 is a critical, ongoing finding")
  func refused() throws {
    var scene = Scenario()
    for second in [60.0, 65, 70] { Self.asked(&scene, by: 1, 1, status: 403, at: second) }
    let found = scene.judged(to: 200).findings(.peersRefuse)
    #expect(found.map(\.grade) == ["critical proved"])
    let one = try #require(found.first)
    #expect(one.from == NodeID(1) && one.to == NodeID(2) && one.healed == false)
    #expect(one.measured[.status] == 403)
  }

  @Test("A single refused member report is only likely")
  func report() {
    var scene = Scenario()
    Self.asked(&scene, by: 1, 6, status: 403, at: 60)
    #expect(scene.judged(to: 200).findings(.peersRefuse).map(\.grade) == ["critical likely"])
  }

  @Test("A later 200 response heals the finding")
  func healed() {
    var scene = Scenario()
    for second in [60.0, 65] { Self.asked(&scene, by: 1, 1, status: 403, at: second) }
    Self.asked(&scene, by: 1, 1, status: 200, at: 90)
    let found = scene.judged(to: 200).findings(.peersRefuse)
    #expect(found.map(\.grade) == ["warning proved"])
    #expect(found.first?.healed == true)
  }

  @Test("Refusals of non-members and 503 responses are ignored")
  func quiet() {
    var scene = Scenario()
    Self.asked(&scene, by: 1, 1, status: 403, at: 60, address: "10.0.9.9")
    Self.asked(&scene, by: 1, 1, status: 503, at: 61)
    Self.asked(&scene, by: 3, 1, status: 200, at: 62)
    #expect(scene.judged(to: 200).findings(.peersRefuse).isEmpty)
  }

  @Test("A logged identity mismatch proves the refusal")
  func identity() {
    var scene = Scenario()
    for (second, peer) in [(60.0, "10.77.0.3"), (70, "10.0.9.9")] {
      scene.add(1, .identityRefused, .coreAuth, at: second) { $0.peer = $1.name(peer) }
    }
    let found = scene.judged(to: 200).findings(.peersRefuse)
    #expect(found.map(\.grade) == ["critical proved"])
    #expect(found.first?.from == NodeID(3) && found.first?.to == NodeID(1))
  }
}

@Suite("switch-changed: an operator switched a mechanism off")
struct SwitchRuleTests {
  private static func put(
    _ scene: inout Scenario, _ entry: String, _ value: String, at second: Double,
    status: UInt16 = 200
  ) {
    scene.add(2, .switchChanged, .access, at: second) {
      $0.name = $1.name("10.0.9.9")
      $0.other = $1.name(entry)
      $0.peer = $1.name(value)
      $0.status = status
    }
  }

  @Test("The finding lasts until the switch is turned on again")
  func off() throws {
    var scene = Scenario()
    Self.put(&scene, "distro", "false", at: 60)
    Self.put(&scene, "distro", "true", at: 90)
    Self.put(&scene, "pushEnabled", "false", at: 120)
    let found = scene.judged(to: 200).findings(.switchChanged)
    #expect(found.map(\.grade) == ["warning proved distro", "warning proved pushEnabled"])
    #expect(found.map(\.healed) == [true, false])
    #expect(found.map(\.ended) == [Scenario.at(90), Scenario.at(200)])
    #expect(found.first?.affected == [NodeID(2)] && found.first?.evidence.count == 2)
  }

  @Test("Any value but true means off, and debug=true limits it to one node")
  func parsed() {
    var scene = Scenario()
    Self.put(&scene, "check", "0", at: 60)
    Self.put(&scene, "distro", "false", at: 70)
    scene.change(1) { $0.b = 1 }
    #expect(
      scene.judged(to: 200).findings(.switchChanged).map(\.grade)
        == ["warning proved check", "warning proved debug"])
  }

  @Test("Refused, enabling, unknown and tuning changes are ignored")
  func quiet() {
    var scene = Scenario()
    Self.put(&scene, "distro", "false", at: 60, status: 403)
    Self.put(&scene, "check", "true", at: 70)
    Self.put(&scene, "clientBeatInterval", "10000", at: 80)
    Self.put(&scene, "lightBeatEnabled", "false", at: 90)
    Self.put(&scene, "distroEnabled", "false", at: 95)
    #expect(scene.judged(to: 200).findings(.switchChanged).isEmpty)
  }
}
