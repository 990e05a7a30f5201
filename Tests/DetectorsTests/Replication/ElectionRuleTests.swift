import Diagnosis
import Primitives
import Scenarios
import Testing

@testable import Detectors

@Suite("raft-elections: the leadership of a group moves repeatedly")
struct ElectionRuleTests {
  @Test("Three elections in one group within ten minutes are reported")
  func moves() throws {
    var scene = Scenario()
    for (node, at) in [(1, 100.0), (2, 160), (1, 220)] {
      scene.raft(node, .raftBecameLeader, "naming_instance_metadata", at: at, peer: node)
    }
    let found = scene.judged(to: 300).findings(.raftElections)
    #expect(found.map(\.grade) == ["warning proved"])
    let one = try #require(found.first)
    #expect(one.affected == [NodeID(1), NodeID(2)] && one.detail == "naming_instance_metadata")
    #expect(one.measured[.count] == 3 && one.measured[.withinMs] == 120_000)
    #expect(one.healed == false && one.evidence.count == 3)
  }

  @Test("Two elections per group, or widely spaced ones, are not reported")
  func few() {
    var scene = Scenario()
    for group in ["naming_instance_metadata", "naming_service_metadata", "nacos_config"] {
      scene.raft(1, .raftBecameLeader, group, at: 100, peer: 1)
      scene.raft(2, .raftBecameLeader, group, at: 160, peer: 2)
    }
    for at in [900.0, 1_600, 2_300] { scene.raft(3, .raftBecameLeader, "other", at: at, peer: 3) }
    #expect(scene.judged(to: 2_400).findings(.raftElections).isEmpty)
  }

  @Test("A standalone node electing itself is not reported")
  func standalone() {
    var scene = Scenario(nodes: 1)
    for at in [100.0, 160, 220] {
      scene.add(1, .raftBecameLeader, .alipayJraft, at: at) {
        $0.name = $1.name("naming_instance_metadata")
        $0.b = 1
      }
    }
    #expect(scene.judged(to: 300).findings(.raftElections).isEmpty)
  }

  @Test("Elections during a cluster's start are not reported")
  func starting() {
    var scene = Scenario()
    scene.isTicking = false
    for node in 1...3 { scene.life(node, .alive, at: 0) }
    for at in [40.0, 55, 70] {
      scene.raft(1, .raftBecameLeader, "naming_instance_metadata", at: at, peer: 1)
    }
    for node in 1...3 { scene.life(node, .nodeStarted, at: 80) }
    #expect(scene.judged(to: 300).findings(.raftElections).isEmpty)
  }

  @Test("Elections during a rolling restart are not reported")
  func rolling() {
    var scene = Scenario()
    for (node, at) in [(1, 100.0), (2, 200), (3, 300)] {
      scene.life(node, .nodeStopping, at: at)
      scene.life(node, .nodeStarted, at: at + 40)
      scene.raft(
        node % 3 + 1, .raftBecameLeader, "naming_instance_metadata", at: at + 6, peer: node % 3 + 1)
    }
    #expect(scene.judged(to: 400).findings(.raftElections).isEmpty)
  }

  @Test("Every election of a long series is counted, and the first and last three are cited")
  func many() throws {
    var scene = Scenario()
    for number in 0..<50 {
      scene.raft(1 + number % 2, .raftBecameLeader, "group", at: 100 + Double(number) * 6)
    }
    let one = try #require(scene.judged(to: 400).findings(.raftElections).first)
    #expect(one.measured[.count] == 50)
    #expect(one.evidence.map { Scenario.seconds($0.at) } == [100, 106, 112, 382, 388, 394])
  }

  @Test("A long live run forgets old series")
  func forgets() {
    var scene = Scenario()
    for at in [100.0, 110, 120, 1_100, 1_110, 1_120] {
      scene.raft(1, .raftBecameLeader, "group", at: at)
    }
    var rules = ElectionRules()
    let state = scene.play(observe: { rules.observe($0, $1) })
    #expect(rules.findings(at: state.now).count == 2)
    rules.forget(
      Retention().advanced(
        to: Scenario.at(1_100), [], LogAssessment([], standing: [], state).conclusions, state))
    #expect(rules.findings(at: state.now).map(\.began) == [Scenario.at(1_100)])
  }
}
