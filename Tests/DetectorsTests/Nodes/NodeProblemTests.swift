import Cluster
import Detectors
import Events
import Primitives
import Scenarios
import Testing

@Suite("Each node or link problem is reported once, with its start and end")
struct NodeProblemTests {
  /// Makes two nodes drop each other from their member lists for a period.
  private func cut(
    _ scene: inout Scenario, _ a: Int, _ b: Int, from: Double, to: Double
  ) {
    let all = [1, 2, 3]
    for node in [a, b] { scene.list(node, all, from: all, at: 1) }
    for (node, peer) in [(a, b), (b, a)] {
      scene.peer(node, .memberReportFailed, peer, at: from)
      scene.peer(node, .memberUnhealthy, peer, at: from + 5)
    }
    scene.list(a, all.filter { $0 != b }, from: all, at: from + 10)
    scene.list(b, all.filter { $0 != a }, from: all, at: from + 11)
    scene.list(a, all, from: all.filter { $0 != b }, at: to)
    scene.list(b, all, from: all.filter { $0 != a }, at: to + 0.2)
  }

  private func problems(_ verdicts: ScenarioResults) -> [NodeProblem] {
    NodeProblemFinder.of(verdicts.standing, at: verdicts.clusterState.now, verdicts.clusterState)
  }

  @Test("Two nodes that drop each other, seen by a third, have a broken link")
  func link() throws {
    var scene = Scenario()
    cut(&scene, 1, 2, from: 50, to: 95)
    #expect(problems(scene.judged(to: 200)).map(\.candidates) == [[.link, .slowLink]])
    // The Distro log would have shown the syncs over a slow link.
    scene.sent(1, to: 2, ok: true, at: 5)
    let found = problems(scene.judged(to: 200))
    let one = try #require(found.first)
    #expect(found.count == 1 && one.kind == .link && one.nodes == [NodeID(1), NodeID(2)])
    #expect(one.isOver && one.verdict == .proved)
    #expect(one.began == Scenario.at(50) && one.ended == Scenario.at(95.2))
  }

  @Test(
    "A silence that ends with a new process is downtime, not a pause", arguments: [false, true])
  func endedByStart(_ isNew: Bool) {
    var scene = Scenario()
    scene.pauses = [(node: 2, from: 100, to: 160)]
    for second in [105.0, 109, 113] { scene.peer(1, .memberReportFailed, 2, at: second) }
    if isNew { scene.life(2, .nodeStarting, at: 160) }
    #expect(problems(scene.judged(to: 165)).map(\.kind) == [isNew ? .down : .paused])
  }

  @Test(
    "Peers that lose one node right after each other show one fault, not two broken links",
    arguments: [1.0, 10])
  func adjoiningLosses(gap: Double) {
    var scene = Scenario()
    for (node, from) in [(1, 50), (3, 56 + gap)] {
      scene.list(node, [1, 2, 3], from: [1, 2, 3], at: 1)
      scene.peer(node, .memberReportFailed, 2, at: from)
      scene.peer(node, .memberUnhealthy, 2, at: from + 2)
      scene.list(node, [1, 3], from: [1, 2, 3], at: from + 3)
      scene.list(node, [1, 2, 3], from: [1, 3], at: from + 6)
    }
    let found = problems(scene.judged(to: 200))
    guard gap < 2 else { return #expect(found.map(\.kind) == [.link, .link]) }
    // No regular line of the node shows whether it ran.
    #expect(found.map(\.nodes) == [[NodeID(2)]])
    #expect(found.first?.candidates.contains(.pause) == true)
  }

  /// Makes node 2 unreachable for its peers, while it logs no failures itself.
  private func miss(_ scene: inout Scenario, from: Double, to: Double) {
    for second in stride(from: from, through: to, by: 4) {
      for node in [1, 3] { scene.peer(node, .memberReportFailed, 2, at: second) }
    }
  }

  @Test("An unreachable node that is still starting when the logs end is down, not paused")
  func missedWhileStarting() {
    var scene = Scenario()
    scene.pauses = [(node: 2, from: 100, to: 160)]
    miss(&scene, from: 104, to: 220)
    for second in [160.0, 200] { scene.life(2, .nodeStarting, at: second) }
    #expect(problems(scene.judged(to: 220)).map(\.kind) == [.down])
  }

  @Test("A killed node is silent, then down until it is up, and never paused")
  func killed() {
    var scene = Scenario()
    scene.pauses = [(node: 2, from: 100, to: 150)]
    miss(&scene, from: 104, to: 228)
    scene.life(2, .nodeStarting, at: 155)
    scene.life(2, .nodeStarted, at: 230)
    func state(at second: Double) -> [String] {
      problems(scene.judged(to: second)).map {
        "\($0.kind.rawValue) \($0.isStarting ? "starting" : $0.isOver ? "over" : "open")"
      }
    }
    for second in [109.0, 140, 153] { #expect(state(at: second) == ["silent open"], "\(second)") }
    for second in [160.0, 225] { #expect(state(at: second) == ["down starting"], "\(second)") }
    #expect(state(at: 300) == ["down over"])
  }

  @Test("A node that is back before it counts as silent is down while it starts")
  func killedBriefly() {
    var scene = Scenario()
    miss(&scene, from: 100, to: 130)
    scene.life(2, .nodeStarting, at: 106)
    #expect(problems(scene.judged(to: 130)).map(\.kind) == [.down])
  }

  @Test(
    "A node that has just been shut down is down while its peers go on", arguments: [115.0, 140])
  func justStopped(end: Double) {
    var scene = Scenario()
    scene.pauses = [(node: 2, from: 101, to: 1_000)]
    scene.life(2, .nodeStopping, at: 100)
    miss(&scene, from: 104, to: 140)
    let found = problems(scene.judged(to: end))
    #expect(found.map(\.kind) == [.down] && found.map(\.began) == [Scenario.at(100)])
    #expect(found.map(\.isStarting) == [false])
  }

  @Test("Without a silence, the downtime before a restart begins when peers lose the node")
  func missedUntilStart() {
    var scene = Scenario()
    miss(&scene, from: 200, to: 300)
    scene.life(2, .nodeStarted, at: 302)
    let found = problems(scene.judged(to: 400))
    #expect(found.map(\.kind) == [.down] && found.first?.began == Scenario.at(200))
  }

  @Test("An unreachable node that keeps logging is cut off, not paused")
  func missedWhileWriting() {
    var scene = Scenario()
    miss(&scene, from: 100, to: 200)
    for second in stride(from: 1.0, to: 300, by: 3) {
      scene.add(2, .alive, .pluginControlConnection, at: second)
    }
    let found = problems(scene.judged(to: 300))
    #expect(found.map(\.kind) == [.cutOff] && found.map(\.verdict) == [.likely])
  }

  @Test("If two nodes lose each other, the one that also loses an unread peer is cut off")
  func cutWithUnreadPeer() {
    var scene = Scenario(nodes: 2)
    cut(&scene, 1, 2, from: 50, to: 95)
    for second in [52.0, 56, 60] { scene.peer(2, .memberReportFailed, 3, at: second) }
    let found = problems(scene.judged(to: 200))
    #expect(found.map(\.kind) == [.cutOff] && found.map(\.nodes) == [[NodeID(2)]])
  }

  @Test("A broken link is only likely without the logs of a third node")
  func linkOfTwo() {
    var scene = Scenario(nodes: 2)
    cut(&scene, 1, 2, from: 50, to: 95)
    #expect(problems(scene.judged(to: 200)).map(\.verdict) == [.likely])
  }

  @Test("A node that loses all peers is cut off, which explains the related findings")
  func cutOff() throws {
    var scene = Scenario()
    for node in 1...3 { scene.list(node, [1, 2, 3], from: [1, 2, 3], at: 1) }
    for (node, peer) in [(1, 3), (2, 3), (3, 1), (3, 2)] {
      scene.peer(node, .memberReportFailed, peer, at: 50 + Double(node))
      scene.peer(node, .memberUnhealthy, peer, at: 56 + Double(node))
    }
    for node in [1, 2] {
      scene.list(node, [1, 2], from: [1, 2, 3], at: 60)
      scene.list(node, [1, 2, 3], from: [1, 2], at: 110)
      scene.sent(node, to: 3, ok: false, at: 70)
    }
    scene.list(3, [3], from: [1, 2, 3], at: 61)
    scene.list(3, [1, 2, 3], from: [3], at: 110.5)
    let verdicts = scene.judged(to: 200)
    let found = problems(verdicts)
    let one = try #require(found.first)
    #expect(found.count == 1 && one.kind == .cutOff && one.nodes == [NodeID(3)])
    #expect(one.began == Scenario.at(51) && one.ended == Scenario.at(110.5) && one.isOver)
    let causes = verdicts.standing.map {
      NodeProblemFinder.cause(of: $0, among: NodeProblemIndex(found))
    }
    #expect(!causes.isEmpty && causes.allSatisfy { $0 == 0 })
  }

  /// Freezes node 2 for 20 s, which its peers notice.
  private func freeze(_ scene: inout Scenario, at second: Double) {
    scene.pauses.append((node: 2, from: second, to: second + 20))
    for node in [1, 3] { scene.peer(node, .memberReportFailed, 2, at: second + 4 + Double(node)) }
  }

  @Test("A second pause is a separate problem, however soon", arguments: [5.0, 20, 40])
  func secondPause(gap: Double) {
    var scene = Scenario()
    freeze(&scene, at: 100)
    freeze(&scene, at: 120 + gap)
    #expect(problems(scene.judged(to: 300)).map(\.kind) == [.paused, .paused])
  }

  @Test("A member loss that outlasts a pause is a separate problem")
  func outlives() throws {
    var scene = Scenario()
    freeze(&scene, at: 100)
    cut(&scene, 1, 2, from: 130, to: 280)
    let found = problems(scene.judged(to: 300))
    #expect(found.map(\.kind) == [.paused, .link])
    #expect(try #require(found.last).began >= Scenario.at(120))
  }

  @Test("A failure of all node pairs at once is one problem", arguments: [false, true])
  func allAtOnce(checksIdentity: Bool) throws {
    var scene = Scenario()
    for node in 1...3 {
      scene.list(node, [1, 2, 3], from: [1, 2, 3], at: 1)
      if checksIdentity { scene.add(node, .identityChecked, .nacosCluster, at: 48) }
      for peer in 1...3 where peer != node {
        for second in stride(from: 50.0, to: 200, by: 5) {
          scene.peer(node, .memberReportFailed, peer, at: second)
        }
      }
      scene.list(node, [node], from: [1, 2, 3], at: 62)
    }
    let found = problems(scene.judged(to: 200))
    let one = try #require(found.first)
    #expect(found.count == 1 && one.nodes.count == 3 && !one.isOver)
    #expect(one.cause == (checksIdentity ? .identity : .allLinks))
  }

  @Test("An unreachable node whose logs stop is paused")
  func paused() throws {
    var scene = Scenario()
    scene.pauses = [(node: 2, from: 100, to: 120)]
    for node in [1, 3] {
      scene.peer(node, .memberReportFailed, 2, at: 104 + Double(node))
      scene.peer(node, .memberUnhealthy, 2, at: 110 + Double(node))
    }
    let found = problems(scene.judged(to: 200))
    let one = try #require(found.first)
    #expect(found.count == 1 && one.kind == .paused && one.nodes == [NodeID(2)] && one.isOver)
    #expect(one.began == Scenario.at(99) && one.ended == Scenario.at(120))
  }

  @Test("A node that shut down cleanly is down until its start line")
  func restarted() throws {
    var scene = Scenario()
    scene.pauses = [(node: 2, from: 101, to: 130)]
    scene.life(2, .nodeStopping, at: 100)
    scene.life(2, .nodeStarting, at: 131)
    scene.life(2, .nodeStarted, at: 140)
    let found = problems(scene.judged(to: 300))
    let one = try #require(found.first)
    #expect(found.count == 1 && one.kind == .down && one.nodes == [NodeID(2)])
    #expect(one.isOrderly && one.isOver)
    #expect(one.began == Scenario.at(100) && one.ended == Scenario.at(140))
  }

  @Test("A pause that was over before a node shut down is no part of its downtime")
  func pausedBefore() throws {
    var scene = Scenario()
    scene.pauses = [(node: 2, from: 30, to: 70), (node: 2, from: 401, to: 430)]
    scene.life(2, .nodeStopping, at: 400)
    scene.life(2, .nodeStarting, at: 431)
    scene.life(2, .nodeStarted, at: 440)
    let down = problems(scene.judged(to: 600)).filter { $0.kind == .down }
    #expect(down.map(\.began) == [Scenario.at(400)])
  }

  @Test("A single stopped node is down until the end, but a stopped cluster is not")
  func stopped() throws {
    var scene = Scenario()
    scene.pauses = [(node: 2, from: 101, to: 1_000)]
    scene.life(2, .nodeStopping, at: 100)
    let one = try #require(problems(scene.judged(to: 200)).first)
    #expect(one.kind == .down && !one.isOver && one.ended == Scenario.at(200))

    var whole = Scenario()
    whole.pauses = [1, 2, 3].map { (node: $0, from: 101, to: 1_000) }
    for node in 1...3 { whole.life(node, .nodeStopping, at: 100 + Double(node) / 10) }
    #expect(problems(whole.judged(to: 102)).isEmpty)
  }

  @Test("A node that follows no raft group though all see each other has a closed port")
  func port() throws {
    var scene = Scenario()
    // The log that would show lost peers is present.
    scene.add(3, .alive, .nacosCluster, at: 1)
    for group in ["naming_instance_metadata", "naming_service_metadata"] {
      for second in stride(from: 50.0, to: 120, by: 5) {
        scene.raft(3, .raftPreVote, group, at: second)
      }
    }
    let found = problems(scene.judged(to: 300))
    let one = try #require(found.first)
    #expect(found.count == 1 && one.kind == .portClosed && one.nodes == [NodeID(3)])
    #expect(one.port == 7848 && one.verdict == .likely)
  }

  @Test("A port may be open again once one group has recovered for good", arguments: [false, true])
  func partlyRecovered(relapses: Bool) throws {
    var scene = Scenario()
    scene.add(2, .alive, .nacosCluster, at: 1)
    for second in stride(from: 50.0, to: 300, by: 5) {
      scene.raft(2, .raftPreVote, "naming_instance_metadata", at: second)
      if second < 150 || relapses && second > 200 {
        scene.raft(2, .raftPreVote, "naming_service_metadata", at: second)
      }
    }
    let one = try #require(problems(scene.judged(to: 300)).first)
    #expect(one.kind == .portClosed && !one.isOver && one.isPartlyRecovered == !relapses)
  }

  @Test("Elections that lie far apart are not one closed port")
  func shortElections() {
    var scene = Scenario()
    scene.add(3, .alive, .nacosCluster, at: 1)
    for second in [100.0, 105, 110, 900, 905, 910] {
      for group in ["a", "b"] { scene.raft(3, .raftPreVote, group, at: second) }
    }
    let verdicts = scene.judged(to: 1_000)
    #expect(verdicts.findings(.raftGroupStuck).count == 4 && problems(verdicts).isEmpty)
  }

  @Test("An unreachable node that still follows raft has a closed sync port")
  func dataPort() throws {
    var scene = Scenario()
    scene.add(3, .alive, .alipayJraft, at: 1)
    for node in 1...3 { scene.list(node, [1, 2, 3], from: [1, 2, 3], at: 1) }
    for (node, peer) in [(1, 3), (2, 3), (3, 1), (3, 2)] {
      for second in stride(from: 50.0, through: 110, by: 5) {
        scene.peer(node, .memberUnhealthy, peer, at: second)
      }
    }
    let one = try #require(problems(scene.judged(to: 112)).first)
    #expect(one.kind == .portClosed && one.nodes == [NodeID(3)])
    #expect(one.port == 9849 && one.cause == .syncPort)
  }

  @Test(
    "A node's own logs reveal a closed sync port; 1.x has none, and one side cannot show the cause")
  func dataPortAlone() throws {
    for version in ["2.5.1", "1.4.7"] {
      var scene = Scenario(nodes: 1)
      scene.add(1, .version, .nacos, at: 1) { $0.name = $1.name(version) }
      scene.life(1, .nodeStarted, at: 2)
      scene.add(1, .alive, .alipayJraft, at: 1)
      for second in stride(from: 50.0, through: 110, by: 5) {
        for peer in [2, 3] { scene.peer(1, .memberUnhealthy, peer, at: second) }
      }
      scene.list(1, [1], from: [1, 2, 3], at: 60)
      let one = try #require(problems(scene.judged(to: 112)).first { $0.kind != .down })
      #expect(one.kind == (version == "2.5.1" ? .portClosed : .unreachable))
      #expect(one.peers.count == 2)
    }
  }

  @Test(
    "A leader's log reveals a peer's closed raft port, unless the whole peer is unreachable")
  func unansweredPort() throws {
    var scene = Scenario(nodes: 1)
    for second in stride(from: 50.0, through: 130, by: 10) {
      scene.raft(1, .raftRpcFailed, "naming_instance_metadata", at: second, peer: 3)
    }
    let one = try #require(problems(scene.judged(to: 132)).first)
    #expect(one.kind == .portClosed && one.nodes == [NodeID(1)] && one.reporter == NodeID(1))
    #expect(one.port == 7848 && one.peers == ["10.77.0.3:7848"])
    scene.peer(1, .memberUnhealthy, 3, at: 60)
    #expect(problems(scene.judged(to: 132)).isEmpty)
  }

  @Test("A node's own logs show each of two cuts")
  func secondCutAlone() {
    var scene = Scenario(nodes: 1)
    scene.members = (1...3).map(Scenario.address)
    for start in [50.0, 400] {
      for second in stride(from: start, through: start + 60, by: 5) {
        for peer in [2, 3] { scene.peer(1, .memberReportFailed, peer, at: second) }
        for group in RaftGroup.allCases { scene.raft(1, .raftPreVote, group.rawValue, at: second) }
      }
    }
    #expect(problems(scene.judged(to: 600)).map(\.kind) == [.unreachable, .unreachable])
  }

  @Test("Failed reports are one loss if they come once in each round of a large cluster")
  func longRound() {
    var scene = Scenario(nodes: 13)
    for second in stride(from: 50.0, to: 200, by: 24) {
      scene.peer(1, .memberReportFailed, 2, at: second)
    }
    #expect(scene.judged(to: 400).findings(.memberFlapping).count == 1)
  }

  @Test(
    "Stopped nodes explain a lasting lack of a leader only if no majority is left",
    arguments: [1, 3])
  func majority(stoppedCount: Int) {
    var scene = Scenario(nodes: 5)
    scene.add(1, .alive, .nacosCluster, at: 1)
    for node in (6 - stoppedCount)...5 {
      scene.life(node, .nodeStopping, at: 45)
      scene.pauses.append((node: node, from: 46, to: 1_000))
    }
    for second in stride(from: 50.0, to: 200, by: 5) {
      for group in RaftGroup.allCases { scene.raft(1, .raftPreVote, group.rawValue, at: second) }
    }
    #expect(
      problems(scene.judged(to: 200)).contains { $0.kind == .portClosed } == (stoppedCount == 1))
  }

  @Test(
    "A node that left the members before its shutdown is not lost, and needs no start",
    arguments: [false, true])
  func removedMember(isRemoved: Bool) {
    var scene = Scenario()
    for node in 1...2 {
      if isRemoved {
        scene.add(node, .memberList, .nacosCluster, at: 99) {
          $0.name = $1.name("[10.77.0.1:8848, 10.77.0.2:8848]")
        }
      }
      scene.list(node, [1, 2], from: [1, 2, 3], at: 100)
    }
    scene.life(3, .nodeStopping, at: 110)
    scene.pauses = [(node: 3, from: 111, to: 1_000)]
    let results = scene.judged(to: 300)
    #expect(results.findings(.memberFlapping).isEmpty == isRemoved)
    let states = problems(results).map { [$0.hasLeft, $0.isOver] }
    #expect(states == [[isRemoved, isRemoved]])
  }

  @Test("A misconfigured node is not reported as cut off")
  func misconfigured() throws {
    var scene = Scenario()
    scene.add(3, .selfUnlisted, .nacosCluster, at: 10) { $0.peer = $1.name("172.17.0.1:8848") }
    scene.add(3, .alive, .nacosCluster, at: 1)
    for group in ["naming_instance_metadata", "naming_service_metadata"] {
      for second in stride(from: 50.0, to: 120, by: 5) {
        scene.raft(3, .raftPreVote, group, at: second)
      }
    }
    let found = problems(scene.judged(to: 300))
    let one = try #require(found.first)
    #expect(found.count == 1 && one.kind == .misconfigured && one.nodes == [NodeID(3)])
    #expect(!one.isOver && one.verdict == .proved && one.began == Scenario.at(10))
  }

  @Test("A gap in the connection check log of a working node is a log hole")
  func hole() throws {
    var scene = Scenario()
    for node in 1...3 {
      for second in stride(from: -100.0, through: 200, by: 3)
      where node != 2 || second < 50 || second > 90 {
        scene.check(node, at: second)
      }
    }
    let found = problems(scene.judged(to: 200))
    let one = try #require(found.first)
    #expect(found.count == 1 && one.kind == .logHole && one.nodes == [NodeID(2)] && one.isOver)
    #expect(one.began == Scenario.at(47) && one.ended == Scenario.at(92))
  }

  @Test("A log hole is detected without another node to compare with")
  func holeAlone() throws {
    var scene = Scenario(nodes: 1)
    for second in stride(from: -100.0, through: 200, by: 3) where second < 50 || second > 90 {
      scene.check(1, at: second)
    }
    #expect(problems(scene.judged(to: 200)).map(\.kind) == [.logHole])
  }

  @Test("A healthy cluster has no node problems")
  func quiet() { #expect(problems(Scenario().judged(to: 200)).isEmpty) }
}
