import Cluster
import Detectors
import Events
import Primitives
import Scenarios
import Testing

@Suite("Coverage says whether a log would have shown something, or why not")
struct CoverageTests {
  private static let client = "1795384800000_10.0.1.21_50001"

  private func answer(
    _ scene: Scenario, _ log: LogKind = .namingServer, from: Double = 100, to: Double = 130,
    proof: Coverage.Proof = [.start, .end]
  ) -> Coverage.Answer {
    scene.judged(to: 400).clusterState.coverage.shows(
      log, on: NodeID(2), from: Scenario.at(from), to: Scenario.at(to), proof: proof)
  }

  @Test("A log counts from its first line to its last, unless the caller needs no such line")
  func extent() {
    var scene = Scenario()
    #expect(answer(scene) == .yes)
    #expect(answer(scene, .namingPush) == .missing)
    scene.add(2, .alive, .namingPush, at: 110)
    #expect(answer(scene, .namingPush) == .beginsLater)
    #expect(answer(scene, .namingPush, from: 110) == .endsEarlier)
    #expect(answer(scene, .namingPush, from: 110, proof: [.start, .nodeEnd]) == .yes)
    #expect(answer(scene, .namingPush, from: 110, to: 500, proof: .nodeEnd) == .endsEarlier)
  }

  @Test("A lost connection is the reason why a followed log ends")
  func disconnected() {
    let state = Scenario().judged(to: 200).clusterState
    state.disconnectedSince[NodeID(2)] = Scenario.at(200)
    let later = Scenario.at(210)
    #expect(
      state.coverage.shows(.namingServer, on: NodeID(2), at: later, proof: .end) == .disconnected)
  }

  @Test(
    "A silence is a stall if the peers missed the node, and otherwise a hole",
    arguments: [false, true])
  func silence(isMissed: Bool) {
    var scene = Scenario()
    scene.pauses = [(node: 2, from: 105, to: 125)]
    if isMissed { scene.peer(1, .memberReportFailed, 2, at: 110) }
    #expect(answer(scene) == (isMissed ? .stoodStill : .hole))
    #expect(answer(scene).isComplete == isMissed)
    #expect(answer(scene, from: 130, to: 160) == .yes)
  }

  @Test("A timer that runs seconds late is a stall")
  func lateTimer() {
    var scene = Scenario()
    for second in stride(from: 1.0, to: 400, by: 3) {
      scene.add(2, .timerRan, .pluginControlConnection, at: second + (second > 110 ? 4 : 0)) {
        $0.name = $1.name("ConnectionMetrics")
      }
    }
    #expect(answer(scene) == .stoodStill)
    #expect(answer(scene, from: 120, to: 160) == .yes)
  }

  @Test("A gap in one log says nothing about the others")
  func gap() {
    var scene = Scenario()
    for second in stride(from: 1.0, to: 400, by: 3) where second < 90 || second > 140 {
      scene.check(2, at: second)
    }
    #expect(answer(scene, .pluginControlConnection) == .hole)
    #expect(answer(scene) == .yes)
  }

  @Test("A raised level mutes that log from then on")
  func muted() {
    var scene = Scenario()
    scene.add(2, .logLevelChanged, .access, at: 110) {
      ($0.status, $0.other, $0.peer) = (200, $1.name("naming-server"), $1.name("WARN"))
    }
    #expect(answer(scene) == .muted)
    #expect(answer(scene, from: 50, to: 100) == .yes)
    #expect(answer(scene, .remote) == .yes)
  }

  @Test("A registration by a connection that was never logged shows dropped lines")
  func dropped() {
    var scene = Scenario()
    scene.change(2, "orders", "\(Scenario.at(119).milliseconds)_10.0.1.22_50002", at: 120)
    #expect(answer(scene) == .droppedLines)
    #expect(answer(scene, from: 130, to: 160) == .yes)
  }

  @Test("A removal that falls into a hole is not reported as missing", arguments: [false, true])
  func removalInHole(hasHole: Bool) {
    var scene = Scenario()
    scene.publish("orders", Self.client, owner: 1, at: 1)
    if hasHole { scene.pauses = [(node: 2, from: 95, to: 130)] }
    for node in [1, 3] {
      scene.remove(node, "orders", Self.client, at: node == 1 ? 100 : 101)
      scene.push(node, "orders", 0, of: 0, at: node == 1 ? 100.55 : 101.55)
    }
    #expect(scene.judged(to: 400).findings(.syncMissing).count == (hasHole ? 0 : 1))
  }
}
