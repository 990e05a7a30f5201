import Detectors
import Events
import Primitives
import Scenarios
import Testing

@Suite("cluster-misconfigured: cluster.conf keeps nodes from forming a cluster")
struct ClusterConfRuleTests {
  private static func addEvent(
    _ scene: inout Scenario, _ node: Int, _ kind: EventKind, _ text: String = "", b: Int64 = 0,
    at seconds: Double
  ) {
    scene.add(node, kind, .nacosCluster, at: seconds) {
      if !text.isEmpty {
        $0.peer = $1.name(text)
        $0.name = $0.peer
      }
      $0.b = b
    }
  }

  private static let members = "10.77.0.1:8848, 10.77.0.2:8848, 10.77.0.3:8848"

  private static func found(_ scene: Scenario, to end: Double) -> [Finding] {
    scene.judged(to: end).findings(.clusterMisconfigured)
  }

  @Test("A node missing from its own member list is reported until the list is corrected")
  func unlisted() throws {
    var scene = Scenario()
    Self.addEvent(&scene, 3, .selfUnlisted, "172.17.0.1:8848", at: 10)
    Self.addEvent(&scene, 3, .memberList, Self.members + ", 172.17.0.1:8848", at: 10.001)
    // It repeats that list when a member goes down.
    Self.addEvent(&scene, 3, .memberList, Self.members + ", 172.17.0.1:8848", at: 15)
    // Its peers refuse it, which is the same problem.
    for second in stride(from: 20.0, through: 100, by: 6) {
      Self.addEvent(&scene, 1, .strangerReported, "172.17.0.1:8848", at: second)
    }
    let found = Self.found(scene, to: 200)
    #expect(found.map(\.grade) == ["critical proved"])
    let one = try #require(found.first)
    #expect(one.affected == [NodeID(3)] && one.detail == "172.17.0.1:8848")
    #expect(one.began == Scenario.at(10) && one.healed == false)
    Self.addEvent(&scene, 3, .memberList, Self.members, at: 150)
    #expect(Self.found(scene, to: 200).map(\.grade) == ["warning proved"])
  }

  @Test("A node that waits for known members is not reported as alone", arguments: [false, true])
  func waitsForOthers(_ hasOthers: Bool) {
    var scene = Scenario()
    let members = hasOthers ? "10.77.0.1:8848, 10.77.0.2:8848, 10.77.0.3:8848" : "10.77.0.1:8848"
    scene.add(1, .nodeStarting, .nacos, at: 1) { $0.name = $1.name(members) }
    for second in 10..<100 { scene.add(1, .membersAwaited, .namingDistro, at: Double(second)) }
    let found = scene.judged(to: 100).findings(.clusterMisconfigured)
    #expect(found.contains { $0.variant == .alone } != hasOthers)
  }

  @Test("A standalone node has no cluster.conf and no leader to follow", arguments: [false, true])
  func withoutCluster(_ isStandalone: Bool) {
    var scene = Scenario(nodes: 1)
    let lookup = isStandalone ? "StandaloneMemberLookup" : "FileConfigMemberLookup"
    Self.addEvent(&scene, 1, .memberLookup, lookup, at: 1)
    Self.addEvent(&scene, 1, .selfUnlisted, "172.17.0.1:8848", at: 100)
    for second in [100.0, 105, 110] { scene.raft(1, .raftPreVote, "g", at: second) }
    let rules = Set(scene.judged(to: 200).standing.map(\.rule))
    #expect(rules == (isStandalone ? [] : [.clusterMisconfigured, .raftGroupStuck]))
  }

  @Test(
    "Standalone nodes are reported only if they run at the same time", arguments: [false, true])
  func standalone(_ isStopped: Bool) {
    var scene = Scenario(nodes: 2)
    Self.addEvent(&scene, 1, .memberLookup, "StandaloneMemberLookup", at: 1)
    if isStopped { scene.life(1, .nodeStopping, at: 190) }
    Self.addEvent(&scene, 2, .memberLookup, "StandaloneMemberLookup", at: isStopped ? 195 : 5)
    scene.pauses = isStopped ? [(node: 1, from: 191, to: 500)] : []
    let expected = isStopped ? [] : ["warning likely standalone"]
    #expect(Self.found(scene, to: 400).map(\.grade) == expected)
  }

  @Test("An invalid member entry is quoted from the error or from the list")
  func unreadable() {
    var scene = Scenario()
    let error = "The IPv4 address(\"10.77.0.2.8848\") is incorrect."
    Self.addEvent(&scene, 1, .membersUnreadable, error, at: 10)
    Self.addEvent(&scene, 2, .nodeStarting, "10.77.0.1:8848, 10.77.0.2.8848", at: 10)
    let found = Self.found(scene, to: 20)
    #expect(found.map(\.grade) == ["critical proved unreadable", "critical proved unreadable"])
    #expect(found.allSatisfy { $0.detail == "10.77.0.2.8848" })
  }

  @Test(
    "A node without peers is reported only in cluster mode, until it gets members"
  )
  func alone() {
    var scene = Scenario(nodes: 1)
    Self.addEvent(&scene, 1, .memberLookup, "StandaloneMemberLookup", at: 1)
    Self.addEvent(&scene, 1, .membersAwaited, b: 1, at: 2)
    #expect(Self.found(scene, to: 100).isEmpty)
    var cluster = Scenario(nodes: 1)
    Self.addEvent(&cluster, 1, .memberLookup, "FileConfigMemberLookup", at: 1)
    Self.addEvent(&cluster, 1, .membersAwaited, b: 1, at: 2)
    #expect(Self.found(cluster, to: 100).map(\.grade) == ["critical proved alone"])
    Self.addEvent(&cluster, 1, .memberList, Self.members, at: 20)
    #expect(Self.found(cluster, to: 100).isEmpty)
  }

  @Test("A differing member list is reported, but two separate clusters are not")
  func differing() throws {
    var scene = Scenario()
    for node in [1, 2] { Self.addEvent(&scene, node, .memberList, Self.members, at: 5) }
    Self.addEvent(&scene, 3, .memberList, "10.77.0.1:8848, 10.77.0.22:8848, 10.77.0.3:8848", at: 6)
    let found = Self.found(scene, to: 100)
    #expect(found.map(\.grade) == ["critical proved differing"])
    #expect(found.first?.affected == [NodeID(3)])
    #expect(found.first?.detail == "10.77.0.22:8848, 10.77.0.2:8848")

    var two = Scenario()
    for node in [1, 2] { Self.addEvent(&two, node, .memberList, Self.members, at: 5) }
    Self.addEvent(&two, 3, .memberList, "10.99.0.1:8848, 10.99.0.2:8848", at: 6)
    #expect(Self.found(two, to: 100).isEmpty)
    // The port of a member may be left out.
    var short = Scenario(nodes: 2)
    Self.addEvent(&short, 1, .nodeStarting, "10.77.0.1, 10.77.0.2", at: 5)
    Self.addEvent(&short, 2, .memberList, "10.77.0.1:8848, 10.77.0.2:8848", at: 5)
    #expect(Self.found(short, to: 100).isEmpty)
  }

  @Test(
    "A removed node is reported only if it keeps running, and from its removal on",
    arguments: [false, true])
  func removed(_ keepsRunning: Bool) {
    var scene = Scenario()
    for node in 1...3 { Self.addEvent(&scene, node, .memberList, Self.members, at: 5) }
    for node in 1...2 {
      Self.addEvent(&scene, node, .memberList, "10.77.0.1:8848, 10.77.0.2:8848", at: 200)
    }
    if !keepsRunning {
      scene.life(3, .nodeStopping, at: 210)
      scene.pauses = [(node: 3, from: 211, to: 500)]
    }
    let found = Self.found(scene, to: 400)
    #expect(found.map(\.affected) == (keepsRunning ? [[NodeID(3)]] : []))
    #expect(found.allSatisfy { $0.began == Scenario.at(200) })
  }

  @Test("A non-member that keeps sending member reports is reported")
  func stranger() {
    var scene = Scenario(nodes: 1)
    for second in stride(from: 10.0, through: 22, by: 6) {
      Self.addEvent(&scene, 1, .strangerReported, "10.77.0.4:8848", at: second)
    }
    #expect(Self.found(scene, to: 100).isEmpty)
    for second in stride(from: 28.0, through: 70, by: 6) {
      Self.addEvent(&scene, 1, .strangerReported, "10.77.0.4:8848", at: second)
    }
    #expect(Self.found(scene, to: 100).map(\.grade) == ["critical proved stranger"])
  }
}
