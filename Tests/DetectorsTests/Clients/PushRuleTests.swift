import Detectors
import Events
import Primitives
import Scenarios
import Testing

@Suite("push-failed and push-slow: subscribers are notified late or not at all")
struct PushRuleTests {
  /// Adds a push of `orders` on node 1 that took `late` ms, or failed if that is nil.
  private static func pushed(
    _ scene: inout Scenario, at second: Double, to target: String, late: Int64? = nil
  ) {
    let service = scene.service("orders")
    scene.add(1, late == nil ? .pushFailed : .push, .namingPush, at: second) {
      $0.service = service
      $0.name = $1.name(target)
      $0.a = 5
      $0.b = late ?? 0
      $0.c = 1
      $0.d = 1
    }
  }

  @Test(
    "A restart of the node heals its push failures", arguments: [false, true])
  func restarted(_ isRestarted: Bool) {
    var scene = Scenario()
    for second in [100.0, 106, 112] { Self.pushed(&scene, at: second, to: "10.0.9.1") }
    if isRestarted { scene.life(1, .nodeStarted, at: 300) }
    let verdicts = scene.judged(to: 400)
    #expect(
      verdicts.findings(.pushFailed).map { $0.healedIfQuiet(verdicts.clusterState).healed } == [
        isRestarted
      ])
  }

  @Test("Three consecutive failures are reported, and a successful push heals them")
  func failing() throws {
    var scene = Scenario()
    for second in [100.0, 106, 112] { Self.pushed(&scene, at: second, to: "10.0.9.1") }
    Self.pushed(&scene, at: 118, to: "10.0.9.1", late: 560)
    let found = scene.judged(to: 200).findings(.pushFailed)
    #expect(found.map(\.grade) == ["warning proved arrived"])
    let one = try #require(found.first)
    #expect(one.affected == [NodeID(1)] && one.detail == "10.0.9.1" && one.healed == true)
    #expect(one.measured[.count] == 3 && one.evidence.count == 3)
    #expect(one.began == Scenario.at(100) && one.ended == Scenario.at(118))
  }

  @Test("Silence after the failures does not heal them")
  func unhealed() {
    var scene = Scenario()
    for second in [100.0, 106, 112] { Self.pushed(&scene, at: second, to: "127.0.0.1") }
    let found = scene.judged(to: 300).findings(.pushFailed)
    #expect(found.map(\.grade) == ["warning proved loopback"])
    #expect(found.first?.healed == false)
  }

  @Test("A much later push of another service heals the failures", arguments: [130.0, 250])
  func ceased(_ later: Double) {
    var scene = Scenario()
    for second in [100.0, 106, 112] { Self.pushed(&scene, at: second, to: "10.0.9.1") }
    let other = scene.service("stock")
    scene.add(1, .push, .namingPush, at: later) {
      ($0.service, $0.name, $0.c, $0.d) = (other, $1.name("10.0.9.1"), 1, 1)
    }
    #expect(scene.judged(to: 300).findings(.pushFailed).map(\.healed) == [later == 250])
  }

  @Test(
    "Two failures, or failures that are not consecutive, are not reported")
  func quiet() {
    var scene = Scenario()
    for second in [100.0, 106] { Self.pushed(&scene, at: second, to: "10.0.9.1") }
    for second in [100.0, 130, 160, 190] {
      Self.pushed(&scene, at: second, to: "10.0.9.2")
      Self.pushed(&scene, at: second + 2, to: "10.0.9.2", late: 560)
    }
    for second in [100.0, 170, 240] { Self.pushed(&scene, at: second, to: "10.0.9.3") }
    #expect(scene.judged(to: 400).findings(.pushFailed).isEmpty)
  }

  @Test(
    "UDP failures to changing ports come from restarts and are not reported"
  )
  func restarted() {
    func scene(_ port: (Int) -> Int) -> Scenario {
      var scene = Scenario()
      for number in 0..<8 {
        scene.add(1, .pushFailed, .namingPush, at: 100 + Double(number) * 40) {
          $0.name = $1.name("10.0.9.1,\(port(number))")
        }
      }
      return scene
    }
    #expect(scene { 50_000 + $0 }.judged(to: 900).findings(.pushFailed).isEmpty)
    let found = scene { _ in 50_000 }.judged(to: 900).findings(.pushFailed)
    #expect(found.map(\.grade) == ["warning likely udp"] && found.first?.detail == "10.0.9.1")
  }

  @Test("Three pushes delayed by 10 s or more are a warning, one is a notice")
  func slow() throws {
    var scene = Scenario()
    for second in [100.0, 101, 102] {
      Self.pushed(&scene, at: second, to: "10.0.9.1", late: 12_000)
    }
    Self.pushed(&scene, at: 300, to: "10.0.9.1", late: 20_500)
    let found = scene.judged(to: 400).findings(.pushSlow)
    #expect(found.map(\.grade) == ["warning proved", "notice proved"])
    let one = try #require(found.first)
    #expect(one.measured[.longestMs] == 12_000 && one.began == Scenario.at(88))
  }

  @Test("A delay of 4.6 s under load is not slow")
  func loaded() {
    var scene = Scenario()
    for second in 100..<120 { Self.pushed(&scene, at: Double(second), to: "10.0.9.1", late: 4_639) }
    #expect(scene.judged(to: 200).findings(.pushSlow).isEmpty)
  }

  /// Adds a failed UDP push, whose line names no service.
  private static func givenUp(_ scene: inout Scenario, at second: Double, to target: String) {
    scene.add(1, .pushFailed, .namingPush, at: second) { $0.name = $1.name(target) }
  }

  @Test("Pushes that are no longer tried leave nothing to do")
  func givenUpLongAgo() {
    var scene = Scenario()
    let service = scene.service("orders")
    for second in [100.0, 105, 110] {
      scene.add(1, .pushFailed, .namingPush, at: second) {
        ($0.name, $0.service) = ($1.name("10.0.9.4"), service)
      }
    }
    #expect(scene.judged(to: 150).findings(.pushFailed).map(\.healed) == [false])
    #expect(scene.judged(to: 900).findings(.pushFailed).map(\.healed) == [nil])
  }

  @Test("A push that 2.x logs as failed in both ways is one finding")
  func bothWays() {
    var scene = Scenario()
    let service = scene.service("orders")
    for second in [100.0, 140, 180] {
      Self.givenUp(&scene, at: second, to: "10.0.9.4,50000")
      scene.add(1, .pushFailed, .namingPush, at: second) {
        ($0.name, $0.service) = ($1.name("10.0.9.4"), service)
      }
    }
    #expect(scene.judged(to: 900).findings(.pushFailed).map(\.grade) == ["warning likely udp"])
  }

  @Test(
    "A subscriber that keeps asking for its lists is not left with old ones",
    arguments: [false, true])
  func polls(_ isPolling: Bool) {
    var scene = Scenario()
    let service = scene.service("orders")
    for second in stride(from: 100.0, through: 400, by: 30) {
      scene.add(1, .pushFailed, .namingPush, at: second) {
        ($0.name, $0.service) = ($1.name("10.0.9.4"), service)
      }
      scene.add(2, .listPolled, .access, at: second + 5) {
        $0.name = $1.name(isPolling ? "10.0.9.4" : "10.0.9.5")
      }
    }
    let grades = scene.judged(to: 420).findings(.pushFailed).map(\.grade)
    #expect(grades == [isPolling ? "warning likely udp" : "warning proved"])
  }

  @Test("A UDP subscriber that does not answer for over a minute is reported")
  func udp() {
    var scene = Scenario()
    for second in [100.0, 220, 400] {
      Self.givenUp(&scene, at: second, to: "127.0.0.1")
      Self.givenUp(&scene, at: second, to: "10.0.9.4")
    }
    // This subscriber died with three lists in transit.
    for second in [100.0, 101, 102] { Self.givenUp(&scene, at: second, to: "10.0.9.5") }
    let found = scene.judged(to: 9_000).findings(.pushFailed)
    #expect(found.map(\.grade) == ["warning proved udp", "warning proved loopback"])
    #expect(found.allSatisfy { $0.healed == nil && $0.measured[.services] == nil })
  }

  @Test("A push arrived if its port answers from another address", arguments: [50_001, 50_002])
  func otherAddress(_ port: Int) {
    var scene = Scenario()
    for second in [100.0, 220, 400] {
      scene.add(1, .pushAnswered, .namingPush, at: second - 10) {
        $0.peer = $1.name("172.17.0.1:\(port)")
      }
      Self.givenUp(&scene, at: second, to: "10.0.9.4,50001")
    }
    #expect(scene.judged(to: 500).findings(.pushFailed).isEmpty == (port == 50_001))
  }

  @Test("A host that never answers over UDP is one finding, which goes on until it does")
  func wholeHost() {
    func healed(answeredAt second: Double?) -> [Bool?] {
      var scene = Scenario()
      for (number, port) in [50_001, 50_002, 50_001, 50_003].enumerated() {
        Self.givenUp(&scene, at: 100 + Double(number) * 900, to: "10.0.9.4,\(port)")
      }
      if let second {
        scene.add(1, .pushAnswered, .namingPush, at: second) { $0.name = $1.name("10.0.9.4") }
      }
      return scene.judged(to: 3_000).findings(.pushFailed).map(\.healed)
    }
    #expect(healed(answeredAt: nil) == [false])
    #expect(healed(answeredAt: 2_900) == [true])
    // The host is reachable; a debugger may have paused the subscriber.
    #expect(healed(answeredAt: 50) == [nil])
    #expect(healed(answeredAt: 1_500).isEmpty)
  }

  private static let connection = "1779271200000_10.0.9.1_40001"

  @Test("Pushes that are under way when a subscriber exits do not count")
  func exited() {
    var scene = Scenario()
    scene.disconnect(1, Self.connection, at: 98)
    for number in 0..<12 {
      let service = scene.service("service-\(number)")
      scene.add(1, .pushFailed, .namingPush, at: 101) {
        ($0.name, $0.service, $0.a) = ($1.name("10.0.9.1"), service, 5_001)
      }
    }
    #expect(scene.judged(to: 120).findings(.pushFailed).isEmpty)
  }

  @Test("The push that is under way when the node drops an unreachable subscriber counts")
  func dropped() {
    var scene = Scenario()
    let service = scene.service("orders")
    for second in [100.0, 106, 112] {
      scene.add(1, .pushFailed, .namingPush, at: second) {
        ($0.name, $0.service, $0.a) = ($1.name("10.0.9.1"), service, 5_001)
      }
    }
    scene.disconnect(1, Self.connection, at: 108)
    #expect(scene.judged(to: 120).findings(.pushFailed).map(\.healed) == [true])
  }

  @Test("Failures end when the subscriber disconnects, unless they go on afterwards")
  func gone() {
    func healed(_ client: String, on node: Int = 1, at second: Double) -> [Bool?] {
      var scene = Scenario()
      for second in [100.0, 106, 112, 118] { Self.pushed(&scene, at: second, to: "10.0.9.1") }
      scene.disconnect(node, client, at: second)
      return scene.judged(to: 250).findings(.pushFailed).map(\.healed)
    }
    #expect(healed(Self.connection, at: 120) == [true])
    #expect(healed(Self.connection, at: 200) == [true])
    #expect(healed(Self.connection, at: 114) == [false])
    #expect(healed(Self.connection, on: 2, at: 120) == [false])
    #expect(healed("1779271200000_10.0.9.2_40001", at: 120) == [false])
  }
}
