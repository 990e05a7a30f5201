import Cluster
import Detectors
import Events
import Primitives
import Scenarios
import Testing

@Suite("log-gap: a log that is written all the time is missing for a while")
struct LogGapRuleTests {
  /// One line of an access log every 4 s.
  private static func requests(
    _ scene: inout Scenario, _ node: Int, from: Double, to: Double, every: Double = 4
  ) {
    for second in stride(from: from, through: to, by: every) {
      scene.add(node, .alive, .access, at: second)
    }
  }

  /// Adds a connection check every 3 s.
  private static func checks(_ scene: inout Scenario, _ node: Int, from: Double, to: Double) {
    for second in stride(from: from, through: to, by: 3) { scene.check(node, at: second) }
  }

  /// Three nodes that get requests until second 700, node 2 only during `parts`.
  private static func scene(_ parts: [(Double, Double)], every: Double = 4) -> Scenario {
    var scene = Scenario()
    requests(&scene, 1, from: -170, to: 700)
    requests(&scene, 3, from: -170, to: 700)
    for (from, to) in parts { requests(&scene, 2, from: from, to: to, every: every) }
    return scene
  }

  @Test("A log that ends before the node's other logs is reported")
  func end() throws {
    let found = Self.scene([(-170, 200)]).judged(to: 700).findings(.logGap)
    let one = try #require(found.first)
    #expect(found.map(\.grade) == ["notice possible end"])
    #expect(one.affected == [NodeID(2)] && one.detail == "access" && one.healed == false)
    #expect(Scenario.seconds(one.began) == 198 && Scenario.seconds(one.ended) == 700)
    #expect(
      one.evidence.map { Scenario.seconds($0.at) } == [198] && one.opener == one.evidence.first)
  }

  @Test("A gap cites its surrounding lines and is in the record of what was read")
  func pause() throws {
    var detectors = DetectorSet(nodeCount: 3)
    let scene = Self.scene([(-170, 200), (400, 700)])
    let clusterState = scene.play(
      to: 700, second: { detectors.advance(to: $0, $1) }, observe: { detectors.observe($0, $1) })
    detectors.finish(clusterState)
    let found = detectors.standing(at: clusterState.now).filter { $0.rule == .logGap }
    #expect(found.map(\.grade) == ["notice possible"])
    #expect(found.first?.evidence.map { Scenario.seconds($0.at) } == [198, 400])
    #expect(found.first?.healed == true && found.first?.measured[.missingMs] == 202_000)
    func gaps(on node: UInt16) -> [Range<Instant>] {
      clusterState.coverage.gaps(on: NodeID(node), in: Instant(0)..<clusterState.now)
        .filter { $0.log == .access }.map(\.period)
    }
    let periods = gaps(on: 2).map { [$0.lowerBound, $0.upperBound].map(Scenario.seconds) }
    #expect(periods.contains([198, 400]))
    #expect(!gaps(on: 1).contains { Scenario.seconds($0.upperBound) == 400 })
  }

  @Test("A log that begins after the node's other logs is reported")
  func late() throws {
    var scene = Self.scene([(200, 700)])
    scene.isTicking = false
    for node in 1...3 { Self.checks(&scene, node, from: -180, to: 700) }
    let found = scene.judged(to: 700).findings(.logGap)
    #expect(found.map(\.grade) == ["notice possible late"])
    #expect(found.first?.measured[.missingMs] == 380_000)
    #expect(found.first?.evidence.map { Scenario.seconds($0.at) } == [200])
  }

  @Test("A gap in the connection check log is likely, not just possible")
  func connections() {
    var scene = Scenario()
    scene.isTicking = false
    for node in 1...3 {
      Self.checks(&scene, node, from: 0, to: node == 3 ? 299 : 700)
      for second in stride(from: 0.0, through: 700, by: 3) {
        scene.add(node, .alive, .namingServer, at: second)
      }
    }
    let found = scene.judged(to: 700).findings(.logGap)
    #expect(found.map(\.grade) == ["notice likely end"])
    #expect(found.first?.detail == "plugin-control-connection")
  }

  @Test("A minute of new connections does not make a log continuous")
  func burst() {
    var scene = Scenario()
    scene.isTicking = false
    for node in 1...3 {
      for second in stride(from: 0.0, through: 700, by: 3) {
        scene.add(node, .alive, .namingServer, at: second)
      }
      for second in stride(from: 0.0, through: 60, by: 2) {
        scene.add(node, .alive, .remoteDigest, at: second)
      }
    }
    #expect(scene.judged(to: 700).findings(.logGap).isEmpty)
  }

  @Test("Gaps in sparse or short logs, and short gaps, are not reported")
  func unsteady() {
    #expect(Self.scene([(-170, 200)], every: 15).judged(to: 700).findings(.logGap).isEmpty)
    #expect(Self.scene([(100, 200)]).judged(to: 700).findings(.logGap).isEmpty)
    #expect(Self.scene([(-170, 200), (250, 700)]).judged(to: 700).findings(.logGap).isEmpty)
  }

  @Test("Traffic that ends on all nodes is not a gap")
  func quiet() {
    var scene = Scenario()
    for node in 1...3 { Self.requests(&scene, node, from: -170, to: 200) }
    #expect(scene.judged(to: 700).findings(.logGap).isEmpty)
  }

  @Test("A pause, stop or start of the node is not a gap")
  func stopped() {
    var still = Self.scene([(-170, 200), (420, 700)])
    still.pauses = [(node: 2, from: 200, to: 420)]
    #expect(still.judged(to: 700).findings(.logGap).isEmpty)
    var stopped = Self.scene([(-170, 200), (420, 700)])
    stopped.life(2, .nodeStopping, at: 201)
    stopped.life(2, .nodeStarted, at: 390)
    #expect(stopped.judged(to: 700).findings(.logGap).isEmpty)
    // The node's start was logged, and it simply got no requests at first.
    #expect(Self.scene([(200, 700)]).judged(to: 700).findings(.logGap).isEmpty)
  }

  @Test(
    "A machine's sleep is not a gap, whichever log resumes first", arguments: [true, false])
  func slept(_ isAsleep: Bool) {
    var scene = Scenario(nodes: 1)
    if isAsleep { scene.pauses = [(node: 1, from: 200, to: 500)] }
    Self.checks(&scene, 1, from: -170, to: 199)
    Self.checks(&scene, 1, from: 505, to: 700)
    scene.add(1, .alive, .nacos, at: 500)
    #expect(scene.judged(to: 700).findings(.logGap).isEmpty == isAsleep)
  }

  @Test("A gap after a sleep is still reported")
  func gapAfterSleep() {
    var scene = Scenario(nodes: 1)
    scene.pauses = [(node: 1, from: 200, to: 500)]
    Self.checks(&scene, 1, from: -170, to: 199)
    Self.checks(&scene, 1, from: 501, to: 700)
    Self.checks(&scene, 1, from: 900, to: 1_000)
    #expect(scene.judged(to: 1_000).findings(.logGap).count == 1)
  }
}
