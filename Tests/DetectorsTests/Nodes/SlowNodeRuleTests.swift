import Cluster
import Detectors
import Events
import Primitives
import Scenarios
import Testing

@Suite("node-slow: a node's timer tasks repeatedly run late")
struct SlowNodeRuleTests {
  /// Adds runs of both timer tasks every 3 s, each delayed by the milliseconds that `late` returns.
  private static func run(
    _ scene: inout Scenario, _ node: Int, from: Double, to: Double, hasCount: Bool = true,
    late: (Int) -> Double
  ) {
    var at = from
    var number = 0
    while at < to {
      for (task, offset) in [
        ("ConnectionMetrics", 0.5), ("Connection check task start", 0.0),
        ("Connection check task end", 0.001),
      ] where hasCount || task != "ConnectionMetrics" {
        scene.add(node, .timerRan, .pluginControlConnection, at: at + offset) {
          $0.name = $1.name(task)
        }
      }
      at += 3.001 + late(number) / 1_000
      number += 1
    }
  }

  private static func found(_ scene: Scenario) -> [Finding] {
    scene.judged(to: 300).findings(.nodeSlow)
  }

  @Test("A minute of CPU starvation gives a finding and a node problem")
  func starved() throws {
    var scene = Scenario()
    Self.run(&scene, 1, from: 0, to: 290) { _ in 1 }
    Self.run(&scene, 2, from: 0, to: 290, hasCount: false) { 20...40 ~= $0 && $0 % 4 != 0 ? 25 : 1 }
    let found = Self.found(scene)
    let one = try #require(found.first)
    #expect(found.count == 1 && one.grade == "notice likely unfelt" && one.affected == [NodeID(2)])
    #expect(one.healed == true)
    #expect(abs(one.began - Scenario.at(63)) < 4_000 && abs(one.ended - Scenario.at(121)) < 4_000)
    let verdicts = scene.judged(to: 300)
    let problems = NodeProblemFinder.of(
      verdicts.standing, at: verdicts.clusterState.now, verdicts.clusterState)
    #expect(problems.map(\.kind) == [.slow] && problems.first?.nodes == [NodeID(2)])
  }

  @Test("Late runs that have left the window do not count")
  func expiredRuns() {
    var scene = Scenario()
    Self.run(&scene, 2, from: 0, to: 290, hasCount: false) { $0 < 6 || 20..<26 ~= $0 ? 40 : 1 }
    #expect(Self.found(scene).isEmpty)
  }

  @Test("The slowest request of the period is reported and cited")
  func felt() throws {
    var scene = Scenario()
    Self.run(&scene, 2, from: 0, to: 290) { 20...45 ~= $0 ? 40 : 1 }
    scene.beat(2, "orders", "10.0.1.1:8080", at: 30, took: 9_000)
    scene.beat(2, "orders", "10.0.1.1:8080", at: 100, took: 1_200)
    scene.beat(1, "orders", "10.0.1.1:8080", at: 100, took: 4_000)
    let one = try #require(Self.found(scene).first)
    #expect(one.grade == "warning proved" && one.measured[.longestMs] == 1_200)
    #expect(one.evidence.count == 3)
  }

  @Test("A single server is slow only where a request waited", arguments: [false, true])
  func alone(_ hasWaited: Bool) {
    var scene = Scenario(nodes: 1)
    scene.add(1, .memberLookup, .nacosCluster, at: 0) {
      $0.name = $1.name("StandaloneMemberLookup")
    }
    Self.run(&scene, 1, from: 0, to: 290) { 20...45 ~= $0 ? 40 : 1 }
    if hasWaited { scene.beat(1, "orders", "10.0.1.1:8080", at: 100, took: 1_200) }
    #expect(Self.found(scene).count == (hasWaited ? 1 : 0))
  }

  @Test("A busy host, a pause, a drifting clock and a start are not reported")
  func quiet() {
    var scene = Scenario()
    Self.run(&scene, 1, from: 0, to: 290) { $0 % 2 == 0 ? 60 : 1 }
    Self.run(&scene, 2, from: 0, to: 290) { $0 == 30 ? 20_000 : 1 }
    Self.run(&scene, 3, from: 0, to: 290) { _ in 6 }
    #expect(Self.found(scene).isEmpty)
    var start = Scenario()
    start.life(1, .nodeStarting, at: 100)
    start.life(1, .nodeStarted, at: 130)
    Self.run(&start, 1, from: 105, to: 290) { $0 < 16 ? 300 : 1 }
    #expect(Self.found(start).isEmpty)
  }

  @Test("The coarse timers of Windows are not reported")
  func coarse() {
    var scene = Scenario()
    Self.run(&scene, 1, from: 0, to: 290) { Double(10 + $0 % 5) }
    Self.run(&scene, 2, from: 0, to: 290) { Double(15 + $0 % 7) }
    #expect(Self.found(scene).isEmpty)
  }

  @Test("A node is not slow where its log has a gap, or has ended")
  func gap() {
    var scene = Scenario()
    Self.run(&scene, 1, from: 0, to: 120) { $0 > 20 ? 80 : 1 }
    Self.run(&scene, 1, from: 270, to: 280) { _ in 80 }
    Self.run(&scene, 2, from: 0, to: 120) { $0 > 20 ? 80 : 1 }
    let found = Self.found(scene)
    #expect(
      found.count == 2 && found.allSatisfy { $0.healed == true && $0.ended < Scenario.at(125) })
  }

  @Test("A node that is slow until the end is not healed")
  func lasting() {
    var scene = Scenario()
    Self.run(&scene, 2, from: 0, to: 300) { $0 > 40 ? 90 : 1 }
    #expect(Self.found(scene).map(\.healed) == [false])
  }

  @Test("A host that saves power is evenly late, and not slow")
  func saving() {
    var scene = Scenario()
    Self.run(&scene, 1, from: 0, to: 290) { $0 % 5 == 0 ? 110 : 148 }
    #expect(Self.found(scene).isEmpty)
  }

  @Test("With coarse timers, only delays beyond one tick count", arguments: [12.0, 90])
  func coarseClock(_ usual: Double) {
    var scene = Scenario()
    Self.run(&scene, 1, from: 0, to: 290, hasCount: false) {
      40...60 ~= $0 ? ($0 % 3 == 0 ? 200 : usual) : 6
    }
    #expect(Self.found(scene).count == (usual == 90 ? 1 : 0))
  }
}
