import Detectors
import Events
import Primitives
import Scenarios
import Testing

@Suite("raft-no-leader: nodes cannot find a leader")
struct LeaderRuleTests {
  static let metadata = "naming_instance_metadata"

  /// A node says every 5 s that it finds no leader of a group.
  private static func seek(
    _ scene: inout Scenario, _ node: Int, _ group: String, from: Double, to: Double
  ) {
    for second in stride(from: from, through: to, by: 5) {
      scene.add(node, .raftNoLeader, .protocolRaft, at: second) {
        if !group.isEmpty { $0.name = $1.name(group) }
        $0.b = 1
      }
    }
  }

  @Test("One node's log is enough, and the finding heals after a minute of silence")
  func alone() throws {
    var scene = Scenario(nodes: 1)
    Self.seek(&scene, 1, Self.metadata, from: 100, to: 300)
    let going = scene.judged(to: 302).findings(.raftNoLeader)
    #expect(going.map(\.grade) == ["critical likely"])
    #expect(going.first?.healed == false && going.first?.began == Scenario.at(100))
    let over = scene.judged(to: 500).findings(.raftNoLeader)
    #expect(over.first?.healed == true && over.first?.ended == Scenario.at(300))
    #expect(over.first?.measured[.leaderlessMs] == 200_000)
  }

  @Test("A single failed look-up after an election is not reported")
  func foundIt() {
    var scene = Scenario(nodes: 1)
    scene.raft(1, .raftLeader, Self.metadata, at: 99, peer: 1)
    Self.seek(&scene, 1, Self.metadata, from: 100, to: 100)
    #expect(scene.judged(to: 150).findings(.raftNoLeader).isEmpty)
  }

  @Test("A majority of the nodes must fail to find a leader")
  func leftBehind() {
    var scene = Scenario()
    for node in [1, 2] { scene.raft(node, .raftLeader, Self.metadata, at: 90, peer: 1) }
    Self.seek(&scene, 3, Self.metadata, from: 100, to: 300)
    #expect(scene.judged(to: 302).findings(.raftNoLeader).isEmpty)
    Self.seek(&scene, 2, Self.metadata, from: 100, to: 300)
    #expect(scene.judged(to: 302).findings(.raftNoLeader).count == 1)
  }

  @Test("Nodes that fail to find the leader only around its election do not make a majority")
  func aroundElection() {
    var scene = Scenario()
    for node in [1, 2] {
      scene.raft(node, .raftLeader, Self.metadata, at: 99, peer: 1)
      Self.seek(&scene, node, Self.metadata, from: 100, to: 105)
    }
    Self.seek(&scene, 3, Self.metadata, from: 100, to: 200)
    scene.raft(3, .raftLeader, Self.metadata, at: 203, peer: 1)
    for end in [150.0, 300] { #expect(scene.judged(to: end).findings(.raftNoLeader).isEmpty) }
  }

  @Test("Look-ups before the first election of a start are ignored")
  func starting() {
    var scene = Scenario(nodes: 1)
    scene.isTicking = false
    Self.seek(&scene, 1, Self.metadata, from: 5, to: 25)
    scene.raft(1, .raftLeader, Self.metadata, at: 26, peer: 1)
    scene.life(1, .nodeStarted, at: 28)
    scene.life(1, .alive, at: 200)
    #expect(scene.judged().findings(.raftNoLeader).isEmpty)
  }

  @Test("Time in which no node wrote anything does not count")
  func asleep() {
    var scene = Scenario()
    scene.pauses = (1...3).map { (node: $0, from: 105, to: 30_000) }
    scene.raft(1, .raftNoLeader, Self.metadata, at: 100)
    scene.raft(2, .raftBecameLeader, Self.metadata, at: 30_006, peer: 2)
    #expect(scene.judged(to: 30_020).findings(.raftNoLeader).isEmpty)
  }

  @Test("On 1.x peers that refuse to vote are named, with what they answered")
  func refused() throws {
    var scene = Scenario(nodes: 1)
    for second in stride(from: 100.0, through: 300, by: 17) {
      for peer in ["nacos-2:8848", "nacos-0:8848"] {
        scene.add(1, .voteRefused, .namingRaft, at: second) {
          $0.peer = $1.name(peer)
          $0.a = 500
        }
      }
    }
    let found = scene.judged(to: 305).findings(.raftNoLeader)
    #expect(found.map(\.grade) == ["critical likely refused"])
    #expect(found.first?.detail == "nacos-0:8848, nacos-2:8848")
    #expect(found.first?.measured[.status] == 500)
  }

  @Test("Failed look-ups without a group name mean that the node cannot join")
  func joining() {
    var scene = Scenario(nodes: 1)
    Self.seek(&scene, 1, "", from: 100, to: 300)
    #expect(
      scene.judged(to: 302).findings(.raftNoLeader).map(\.grade) == ["critical likely joining"])
  }
}
