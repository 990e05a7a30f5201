import Detectors
import Events
import Primitives
import Scenarios
import Testing

@Suite(
  "instance-expired and expired-while-beating: a server removed an instance whose heartbeats stopped"
)
struct ExpiryRuleTests {
  static let a = "10.0.1.21:8080"

  @Test("An instance removed 33 s after its last heartbeat has expired")
  func expired() throws {
    var scene = Scenario()
    scene.beats(2, "orders", Self.a, from: 10, to: 101)
    scene.expire(2, "orders", Self.a, at: 133.4)
    let found = scene.judged(to: 150).findings
    #expect(found.map(\.rule) == [.instanceExpired])
    #expect(found.map(\.grade) == ["notice proved"])
    let one = try #require(found.first)
    #expect(one.measured[.lastBeatBeforeMs] == 33_400 && one.began == Scenario.at(100))
    #expect(one.key == Self.a && one.affected == [NodeID(2)])
  }

  @Test("An instance that still sends heartbeats to another node was removed while alive")
  func beating() throws {
    var scene = Scenario()
    scene.beats(1, "orders", Self.a, from: 10, to: 200)
    scene.expire(3, "orders", Self.a, at: 133.4)
    let found = scene.judged(to: 150).findings
    #expect(found.map(\.rule) == [.expiredWhileBeating])
    #expect(found.map(\.grade) == ["critical likely"])
    #expect(found.first?.from == NodeID(1) && found.first?.affected == [NodeID(3)])
  }

  @Test("A clock that was just set forward explains the removal", arguments: [130.0, 60])
  func clockStep(second: Double) {
    var scene = Scenario()
    scene.clockSteps[3] = [ClockStep(before: Scenario.at(second).milliseconds, sizeMs: 45_000)]
    scene.beats(3, "orders", Self.a, from: 10, to: 200)
    scene.expire(3, "orders", Self.a, at: 133.4)
    let found = scene.judged(to: 150).findings(.expiredWhileBeating)
    #expect(found.map { $0.measured[.offMs] } == [second == 130 ? 45_000 : nil])
    #expect(found.map { $0.variant == .clock } == [second == 130])
  }

  @Test("Heartbeats answered with 500 get their own variant")
  func refused() {
    var scene = Scenario()
    for second in stride(from: 100.0, to: 131, by: 5) {
      scene.beat(1, "orders", Self.a, at: second, status: 500)
    }
    scene.expire(3, "orders", Self.a, at: 133.4)
    let found = scene.judged(to: 150).findings(.expiredWhileBeating)
    #expect(found.map(\.grade) == ["critical likely refused"])
    #expect((found.first?.measured[.failedBeats] ?? 0) >= 5)
  }

  @Test("Heartbeats before a failed deregistration do not make a client alive")
  func goodbye() {
    var scene = Scenario()
    for second in stride(from: 100.0, through: 120, by: 5) {
      scene.beat(1, "orders", Self.a, at: second, took: 2_000, status: 500)
    }
    scene.delete(1, "orders", Self.a, by: .client("10.0.1.21"), at: 122, took: 2_000, status: 500)
    // Started before the deregistration and answered after it.
    scene.beat(1, "orders", Self.a, at: 123, took: 4_000, status: 500)
    scene.expire(3, "orders", Self.a, at: 133.4)
    #expect(scene.judged(to: 150).findings(.expiredWhileBeating).isEmpty)
    let found = scene.judged(to: 150).findings(.instanceExpired)
    #expect(found.map(\.grade) == ["notice proved goodbye"] && found.first?.evidence.count == 3)
    // A later heartbeat shows that the client is alive.
    scene.beat(1, "orders", Self.a, at: 128)
    #expect(scene.judged(to: 150).findings(.expiredWhileBeating).count == 1)
  }

  @Test("An expiry is reported even without logged heartbeats")
  func noBeats() {
    var scene = Scenario()
    scene.expire(3, "orders", Self.a, at: 133.4)
    let found = scene.judged(to: 150).findings
    #expect(found.map(\.grade) == ["notice proved unheard"])
    #expect(found.first?.measured[.lastBeatBeforeMs] == nil)
  }

  @Test("The finding cites the last heartbeat and names its node")
  func lastBeat() throws {
    var scene = Scenario()
    for second in stride(from: 100.0, through: 120, by: 5) {
      scene.beat(1, "orders", Self.a, at: second)
    }
    scene.expire(3, "orders", Self.a, at: 123.4)
    scene.expire(2, "orders", Self.a, at: 151)
    let verdicts = scene.judged(to: 170)
    for rule in [Rule.expiredWhileBeating, .instanceExpired] {
      let found = try #require(verdicts.findings(rule).first)
      #expect(found.evidence.count == 2 && found.evidence.last?.at == Scenario.at(120))
      #expect(found.from == NodeID(1))
    }
  }

  @Test("The node named is the one the client asked, not the one its request was forwarded to")
  func askedNode() {
    var scene = Scenario()
    scene.beat(1, "orders", Self.a, at: 100, forwarded: true)
    scene.beat(3, "orders", Self.a, at: 100)
    scene.expire(2, "orders", Self.a, at: 131)
    #expect(scene.judged(to: 150).findings(.instanceExpired).first?.from == NodeID(3))
  }

  @Test("A failed deregistration is recognised long after the last heartbeat")
  func longGone() {
    var scene = Scenario()
    scene.beat(1, "orders", Self.a, at: 100)
    scene.delete(1, "orders", Self.a, by: .client("10.0.1.21"), at: 102, took: 2_000, status: 500)
    scene.expire(3, "orders", Self.a, at: 125)
    #expect(
      scene.judged(to: 150).findings(.instanceExpired).map(\.grade) == ["notice proved goodbye"])
  }

  @Test("Up to three lines of one 1.x check round count as one removal")
  func once() {
    var scene = Scenario()
    for at in [133.4, 133.5, 135] { scene.expire(3, "orders", Self.a, at: at) }
    #expect(
      scene.judged(to: 250).findings(.instanceExpired).map(\.grade) == ["notice proved unheard"])
  }

  @Test("Repeated expiries of an instance form one finding that ends with the last")
  func again() throws {
    var scene = Scenario()
    for second in stride(from: 100.0, to: 1_300, by: 100) {
      scene.expire(3, "orders", Self.a, at: second)
    }
    let found = scene.judged(to: 1_300).findings(.instanceExpired)
    #expect(found.map(\.grade) == ["notice proved again"])
    let one = try #require(found.first)
    #expect(one.measured[.count] == 12 && one.ended == Scenario.at(1_200))
    #expect(one.evidence.map(\.at) == [Scenario.at(100), Scenario.at(1_200)])
  }

  @Test("An expiry after a standalone server's sleep is not overdue", arguments: [false, true])
  func slept(_ isAsleep: Bool) {
    var scene = Scenario(nodes: 1)
    scene.add(1, .nodeStarted, .nacos, at: 0) { $0.name = $1.name("stand alone") }
    scene.expire(1, "orders", Self.a, at: 2_000)
    scene.change(1) { $0.a = Scenario.at(840).milliseconds }
    scene.zones = [1: 0]
    if isAsleep { scene.pauses = [(node: 1, from: 842, to: 1_999)] }
    let found = scene.judged(to: 2_020).findings(.instanceExpired)
    #expect(found.allSatisfy { $0.variant == .slept } == isAsleep)
  }

  @Test("The time of the last heartbeat is read from the removal line", arguments: [false, true])
  func lastBeatFromLine(_ isZoneKnown: Bool) throws {
    var scene = Scenario()
    scene.expire(3, "orders", Self.a, at: 2_000)
    // The timestamp is in an unknown zone, eight hours off.
    let off: Int64 = isZoneKnown ? 0 : 8 * 3_600_000
    scene.change(0) { $0.a = Scenario.at(2_000 - 1_160).milliseconds - off }
    scene.zones = isZoneKnown ? [3: 0] : [:]
    let one = try #require(scene.judged(to: 2_020).findings(.instanceExpired).first)
    // In an unknown zone, 19 minutes may be part of its offset.
    #expect(one.grade == (isZoneKnown ? "warning likely overdue" : "notice proved told"))
    #expect(one.began == Scenario.at(840))
    #expect(one.measured[.lastBeatBeforeMs] == 1_160_000)
  }

  @Test("A removal that failed removed nothing")
  func failed() {
    var scene = Scenario()
    scene.expire(3, "orders", Self.a, at: 133.4)
    scene.expire(3, "orders", Self.a, at: 133.5)
    scene.change(1) { $0.kind = .autoDeleteFailed }
    #expect(scene.judged(to: 150).findings(.instanceExpired).isEmpty)
  }

  @Test("Expiries of one host within seconds form one finding across nodes")
  func host() throws {
    var scene = Scenario()
    for port in 8080..<8084 {
      scene.expire(port % 3 + 1, "svc-\(port)", "10.0.1.21:\(port)", at: 133 + Double(port - 8080))
    }
    scene.expire(1, "orders", "10.0.1.22:8080", at: 134)
    let found = scene.judged(to: 150).findings(.instanceExpired)
    #expect(found.map(\.grade) == ["notice proved host", "notice proved unheard"])
    let one = try #require(found.first)
    #expect(one.detail == "10.0.1.21" && one.measured[.count] == 4 && one.affected.count == 3)
  }

  @Test("A round that spans a ten seconds' boundary is still one removal")
  func onceAcross() {
    var scene = Scenario()
    for at in [139.8, 140.1] { scene.expire(3, "orders", Self.a, at: at) }
    #expect(scene.judged(to: 250).findings(.instanceExpired).count == 1)
  }

  @Test("Two nodes that remove the same instance are two removals")
  func twoNodes() {
    var scene = Scenario()
    scene.expire(1, "orders", Self.a, at: 133.4)
    scene.expire(3, "orders", Self.a, at: 136)
    let found = scene.judged(to: 250).findings(.instanceExpired)
    #expect(found.map(\.affected) == [[NodeID(1)], [NodeID(3)]])
  }

  /// A scenario in which node 3 removes `count` instances in a row whose heartbeats go to node 1.
  private static func swept(_ count: Int, beating: Bool = true, apart: Double = 0.5) -> Scenario {
    var scene = Scenario()
    for number in 0..<count {
      let address = "10.0.1.\(number + 21):8080"
      scene.beats(1, "orders", address, from: 10, to: beating ? 400 : 100)
      scene.expire(3, "orders", address, at: 133.4 + Double(number) * apart)
    }
    return scene
  }

  @Test("Many living instances that a node removes after its members changed are one mass expiry")
  func mass() throws {
    var scene = Self.swept(6)
    scene.list(3, [1, 2, 3], from: [1, 2, 3], at: 50)
    scene.list(3, [3], from: [1, 2, 3], at: 100)
    let all = scene.judged(to: 150)
    let found = all.findings(.massExpiry)
    #expect(found.map(\.grade) == ["critical likely"])
    let one = try #require(found.first)
    #expect(one.affected == [NodeID(3)] && one.measured[.count] == 6)
    #expect(one.evidence.count == 7 && one.evidence.first?.at == Scenario.at(100))
    #expect(all.findings(.expiredWhileBeating).count == 6)
  }

  @Test("Without a membership change a mass expiry is only possible")
  func massUnmoved() {
    #expect(
      Self.swept(6).judged(to: 150).findings(.massExpiry).map(\.grade)
        == ["critical possible unmoved"])
  }

  @Test(
    "Dead, few or widely spaced instances are not a mass expiry")
  func massQuiet() {
    #expect(Self.swept(20, beating: false).judged(to: 200).findings(.massExpiry).isEmpty)
    #expect(Self.swept(4).judged(to: 200).findings(.massExpiry).isEmpty)
    #expect(Self.swept(6, apart: 40).judged(to: 380).findings(.massExpiry).isEmpty)
  }
}
