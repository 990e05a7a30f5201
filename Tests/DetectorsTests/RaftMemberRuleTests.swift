import Detectors
import Events
import Primitives
import Scenarios
import Testing

@Suite("raft-member-missing and raft-data-empty")
struct RaftMemberRuleTests {
  private static let group = "naming_instance_metadata"

  /// A cluster whose third node logs from second 10 to 100 that its group consists of these hosts.
  private static func excluded(from hosts: [Int]) -> Scenario {
    var scene = Scenario()
    for second in stride(from: 10.0, through: 100, by: 5) {
      scene.add(3, .raftExcluded, .alipayJraft, at: second) {
        ($0.name, $0.peer) = ($1.name(group), $1.name("10.77.0.3:7848"))
        $0.other = $1.name(hosts.map { "10.77.0.\($0):7848" }.joined(separator: ","))
      }
    }
    return scene
  }

  @Test(
    "a group of running peers means that the node was dropped, and one of unknown addresses that they changed"
  )
  func causes() {
    #expect(
      Self.excluded(from: [1, 2]).judged(to: 101).findings(.raftMemberMissing).map(\.variant) == [
        .main
      ])
    #expect(
      Self.excluded(from: [21, 22, 23]).judged(to: 101).findings(.raftMemberMissing).map(\.variant)
        == [.address])
  }

  @Test("a node that was removed from the members is reported only if it runs on")
  func leaving() {
    var scene = Self.excluded(from: [1, 2])
    scene.members = (1...3).map(Scenario.address)
    for node in 1...2 {
      scene.add(node, .memberList, .nacosCluster, at: 5) {
        $0.name = $1.name("10.77.0.1:8848, 10.77.0.2:8848")
      }
    }
    #expect(scene.judged(to: 30).findings(.raftMemberMissing).isEmpty)
    #expect(scene.judged(to: 101).findings(.raftMemberMissing).map(\.variant) == [.list])
  }

  @Test("the fault ends when the node follows a leader again")
  func rejoins() {
    var scene = Self.excluded(from: [1, 2])
    #expect(scene.judged(to: 101).findings(.raftMemberMissing).map(\.healed) == [false])
    scene.add(3, .raftLeader, .protocolRaft, at: 103) {
      ($0.name, $0.peer, $0.a) = ($1.name(Self.group), $1.name("10.77.0.1:7848"), 2)
    }
    #expect(scene.judged(to: 110).findings(.raftMemberMissing).map(\.healed) == [true])
  }

  @Test("an empty raft log is reported unless the whole cluster is new", arguments: [false, true])
  func emptyLog(isNewCluster: Bool) {
    var scene = Scenario()
    for node in isNewCluster ? [1, 2, 3] : [3] {
      scene.add(node, .raftInitialized, .alipayJraft, at: 5) { $0.name = $1.name(Self.group) }
    }
    scene.add(3, .raftLogEmpty, .alipayJraft, at: 10) {
      ($0.name, $0.a, $0.c) = ($1.name(Self.group), 2, 9)
    }
    #expect(scene.judged(to: 60).findings(.raftDataEmpty).count == (isNewCluster ? 0 : 1))
  }
}
