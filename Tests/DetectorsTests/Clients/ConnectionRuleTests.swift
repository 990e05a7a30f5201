import Detectors
import Events
import Primitives
import Scenarios
import Testing

@Suite("connection-flapping: a client loses its connection again and again")
struct ConnectionRuleTests {
  /// Connections of one address, each for `life` seconds, one every `every` seconds.
  private static func flapping(_ times: Int, life: Double, every: Double) -> Scenario {
    var scene = Scenario()
    for round in 0..<times {
      let at = 100 + Double(round) * every
      let client = "\(1_795_384_900_000 + round)_10.0.1.21_\(50_000 + round)"
      scene.connect(1, client, at: at)
      scene.disconnect(1, client, at: at + life)
    }
    return scene
  }

  @Test("Five or more consecutive short connections from one address are reported")
  func flaps() throws {
    let found = Self.flapping(6, life: 12, every: 15).judged(to: 400).findings(.connectionFlapping)
    #expect(found.map(\.grade) == ["warning likely"])
    let one = try #require(found.first)
    #expect(one.detail == "10.0.1.21" && one.measured[.count] == 6 && one.healed == true)
    #expect(one.affected == [NodeID(1)] && one.evidence.count == 2)
    #expect(one.began == Scenario.at(100) && one.ended == Scenario.at(187))
  }

  @Test("Few, long-lived or widely spaced connections are not reported")
  func quiet() {
    #expect(
      Self.flapping(4, life: 12, every: 15).judged(to: 400).findings(.connectionFlapping).isEmpty)
    #expect(
      Self.flapping(8, life: 70, every: 75).judged(to: 900).findings(.connectionFlapping).isEmpty)
    #expect(
      Self.flapping(8, life: 10, every: 40).judged(to: 900).findings(.connectionFlapping).isEmpty)
  }

  @Test("Simultaneous clients on one host are not flapping")
  func oneHost() {
    #expect(
      Self.flapping(12, life: 20, every: 9).judged(to: 400).findings(.connectionFlapping).isEmpty)
  }

  @Test("UDP subscribers are reported once, as normal behaviour")
  func pseudo() throws {
    var scene = Scenario()
    for round in 0..<8 {
      for port in [40_001, 40_002] {
        let client = "10.0.9.4:\(port)#true"
        scene.connect(2, client, at: 100 + Double(round) * 60)
        scene.disconnect(2, client, at: 130 + Double(round) * 60)
      }
    }
    let found = scene.judged(to: 700).findings(.connectionFlapping)
    #expect(found.map(\.grade) == ["info likely udp"])
    #expect(found.first?.measured[.clients] == 2)
  }

  @Test("An HTTP instance that comes and goes is not a UDP subscriber")
  func instance() {
    var scene = Scenario()
    for round in 0..<8 {
      let at = 100 + Double(round) * 60
      scene.connect(2, "10.0.1.21:8080#true", at: at)
      scene.change(2, "orders", "10.0.1.21:8080#true", at: at)
      scene.disconnect(2, "10.0.1.21:8080#true", at: at + 30)
    }
    #expect(scene.judged(to: 700).findings(.connectionFlapping).isEmpty)
  }
}

@Suite("half-open-connection and sync-silent: a peer drops a client that its owner holds")
struct CopyRuleTests {
  /// Node 1 holds `count` clients; node 2 drops its copies at 400 s.
  private static func dropped(_ count: Int) -> Scenario {
    var scene = Scenario()
    scene.sent(1, to: 2, ok: true, at: 1)
    for number in 0..<count {
      let client = "\(1_795_384_820_000 + number)_10.0.1.\(number + 21)_50001"
      scene.publish("orders", client, owner: 1, at: 20 + Double(number), list: Int32(number + 1))
      scene.disconnect(2, client, at: 400 + Double(number))
    }
    return scene
  }

  @Test("A copy that is dropped while the owner still holds the client is reported")
  func halfOpen() throws {
    var scene = Self.dropped(1)
    scene.sent(1, to: 3, ok: true, at: 395)
    let found = scene.judged(to: 500).findings(.halfOpenConnection)
    #expect(found.map(\.grade) == ["warning likely"])
    let one = try #require(found.first)
    #expect(one.from == NodeID(1) && one.to == NodeID(2) && one.affected == [NodeID(2)])
    #expect(one.subject.client == scene.client("1795384820000_10.0.1.21_50001"))
    #expect(one.healed == false)
  }

  @Test(
    "The finding heals when the owner drops the client or restarts", arguments: [true, false])
  func released(_ isDropped: Bool) {
    var scene = Self.dropped(1)
    if isDropped {
      scene.disconnect(1, "1795384820000_10.0.1.21_50001", at: 600)
    } else {
      scene.life(1, .nodeStarted, at: 600)
    }
    #expect(scene.judged(to: 700).findings(.halfOpenConnection).map(\.healed) == [true])
  }

  @Test(
    "A copy that is back within seconds is a notice that names the client",
    arguments: [(402.5, "notice proved again"), (430, "warning likely")])
  func back(second: Double, grade: String) {
    var scene = Self.dropped(1)
    let client = "1795384820000_10.0.1.21_50001"
    scene.synced(2, client, at: second)
    scene.connect(2, client, at: second)
    let found = scene.judged(to: 500).findings(.halfOpenConnection)
    #expect(found.map(\.grade) == [grade] && found.first?.healed == true)
    #expect(found.first?.subject.client == scene.client(client))
  }

  @Test("A client whose connection ended is dropped by all")
  func ended() {
    var scene = Self.dropped(1)
    scene.disconnect(1, "1795384820000_10.0.1.21_50001", at: 399)
    #expect(scene.judged(to: 500).findings(.halfOpenConnection).isEmpty)
  }

  @Test("Nothing is reported if the owner's log is truncated or its clock skew is unknown")
  func cut() {
    var scene = Self.dropped(1)
    scene.isTicking = false
    for node in 1...3 {
      scene.add(node, .alive, .namingDistro, at: -180)
      for second in stride(from: -180.0, through: 900, by: 3) {
        scene.add(node, .alive, .remote, at: second)
        // The owner's log ends before the copy is dropped.
        if node != 1 || second < 300 { scene.add(node, .alive, .namingServer, at: second) }
      }
    }
    #expect(scene.judged(to: 900).findings(.halfOpenConnection).isEmpty)
    // A later line shows that the log was only quiet.
    scene.add(1, .alive, .namingServer, at: 600)
    #expect(scene.judged(to: 900).findings(.halfOpenConnection).map(\.grade) == ["warning likely"])
    var loose = Self.dropped(1)
    loose.clocks[1] = nil
    #expect(loose.judged(to: 500).findings(.halfOpenConnection).isEmpty)
  }

  @Test("A node that was killed holds nothing, whatever its lines say")
  func killed() {
    var scene = Self.dropped(1)
    scene.pauses = [(node: 1, from: 220, to: 280)]
    scene.life(1, .nodeStarted, at: 285)
    #expect(scene.judged(to: 500).findings(.halfOpenConnection).isEmpty)
    var dead = Self.dropped(1)
    dead.pauses = [(node: 1, from: 220, to: 600)]
    #expect(dead.judged(to: 500).findings(.halfOpenConnection).isEmpty)
  }

  @Test("Three dropped clients of a node with no sync for 3 min give sync-silent")
  func silent() {
    let found = Self.dropped(3).judged(to: 500)
    #expect(found.findings(.syncSilent).map(\.grade) == ["critical possible"])
    #expect(found.findings(.halfOpenConnection).isEmpty)
  }

  @Test("A copy expires after 30 s on 2.0.0, so a shorter silence drops it")
  func shortExpiry() {
    func silences(on version: String) -> [Finding] {
      var scene = Self.dropped(3)
      for node in 1...3 {
        scene.add(node, .version, .nacos, at: 0.5) { $0.name = $1.name(version) }
      }
      scene.sent(1, to: 2, ok: true, at: 350)
      return scene.judged(to: 500).findings(.syncSilent)
    }
    #expect(silences(on: "2.0.0").count == 1)
    #expect(silences(on: "2.0.1").isEmpty)
  }

  @Test("A node whose syncs fail is not silent")
  func failing() {
    var scene = Self.dropped(3)
    for second in stride(from: 200.0, to: 400, by: 3) {
      scene.sent(1, to: 2, ok: false, at: second)
    }
    let found = scene.judged(to: 500)
    #expect(found.findings(.syncSilent).isEmpty)
    #expect(found.findings(.halfOpenConnection).map(\.grade) == ["warning likely"])
  }
}
