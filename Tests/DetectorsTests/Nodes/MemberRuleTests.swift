import Detectors
import Events
import Primitives
import Scenarios
import Testing

@Suite("member-flapping: a node loses sight of a member and finds it again")
struct MemberRuleTests {
  @Test("A member that leaves the list and returns is a proved loss")
  func list() throws {
    var scene = Scenario()
    scene.list(1, [1, 2, 3], from: [1, 2, 3], at: 50)
    scene.peer(1, .memberReportFailed, 3, at: 100)
    scene.list(1, [1, 2], from: [1, 2, 3], at: 108)
    scene.list(1, [1, 2, 3], from: [1, 2], at: 160)
    let found = scene.judged().findings(.memberFlapping)
    #expect(found.map(\.grade) == ["warning proved list"])
    let one = try #require(found.first)
    #expect(one.from == NodeID(1) && one.to == NodeID(3) && one.healed == true)
    #expect(one.measured[.listChanges] == 2)
    #expect(one.began == Scenario.at(100) && one.ended == Scenario.at(160))
  }

  @Test("A single server whose list is empty for a moment lost nobody")
  func itself() {
    var scene = Scenario(nodes: 1)
    scene.list(1, [], from: [1], at: 100)
    scene.list(1, [1], from: [], at: 102)
    #expect(scene.judged().findings(.memberFlapping).isEmpty)
  }

  @Test("Failed reports during a slow start are ignored")
  func comingUp() {
    var scene = Scenario()
    scene.life(1, .nodeStarting, at: 100)
    for second in stride(from: 135.0, to: 170, by: 2) {
      scene.peer(1, .memberReportFailed, 3, at: second)
    }
    #expect(scene.judged(to: 300).findings(.memberFlapping).isEmpty)
    scene.peer(1, .memberReportFailed, 3, at: 290)
    scene.peer(1, .memberReportFailed, 3, at: 292)
    #expect(scene.judged(to: 300).findings(.memberFlapping).count == 1)
  }

  @Test("A list that stays short is not healed, however quiet it gets")
  func unhealed() {
    var scene = Scenario()
    scene.list(1, [1, 2, 3], from: [1, 2, 3], at: 50)
    scene.list(1, [1, 2], from: [1, 2, 3], at: 108)
    let found = scene.judged(to: 300).findings(.memberFlapping)
    #expect(found.first?.healed == false && found.first?.ended == Scenario.at(300))
  }

  @Test("A list that regains its length heals the loss, even with a new address")
  func newAddress() {
    var scene = Scenario()
    scene.list(1, [1, 2], from: [1, 2, 3], at: 108)
    scene.list(1, [1, 2, 4], from: [1, 2], at: 160)
    let found = scene.judged(to: 300).findings(.memberFlapping)
    #expect(found.count == 1 && found.first?.healed == true)
    #expect(found.first?.ended == Scenario.at(160))
  }

  @Test("Losses are computed from the old list in the line itself")
  func overnight() {
    var scene = Scenario()
    scene.list(1, [1, 2, 3], from: [1], at: 50)
    scene.list(1, [4, 5], from: [4, 5, 6], at: 1_000)
    let found = scene.judged(to: 1_100).findings(.memberFlapping)
    #expect(found.map(\.detail) == [Scenario.address(6)])
  }

  @Test("In a log that begins with a loss and shows no start, the loss counts")
  func beginning() {
    var scene = Scenario(nodes: 1)
    scene.isTicking = false
    scene.list(1, [1, 2], from: [1, 2, 3], at: 1)
    #expect(scene.judged(to: 5).findings(.memberFlapping).map(\.detail) == [Scenario.address(3)])
    scene.list(1, [1, 2, 3], from: [1, 2], at: 9)
    #expect(scene.judged(to: 15).findings(.memberFlapping).map(\.healed) == [true])
    scene.life(1, .nodeStarted, at: 12)
    #expect(scene.judged(to: 15).findings(.memberFlapping).isEmpty)
  }

  @Test("Failed reports without a list change are a likely loss that heals after 20 s")
  func reports() {
    var scene = Scenario()
    for second in [100.0, 104, 108, 112] {
      scene.peer(1, .memberReportFailed, 2, at: second)
      scene.peer(1, .distroVerifyCancelled, 2, at: second + 1, log: .namingDistro)
    }
    let found = scene.judged(to: 200).findings(.memberFlapping)
    #expect(found.map(\.grade) == ["warning likely"])
    #expect(found.first?.healed == true && found.first?.ended == Scenario.at(113))
    #expect(found.first?.measured[.count] == 8)
  }

  @Test("A single failed report, the same list again, and a restart are quiet")
  func quiet() {
    var scene = Scenario()
    scene.peer(1, .memberReportFailed, 2, at: 100)
    scene.list(1, [1, 2, 3], from: [1, 2, 3], at: 120)
    scene.list(1, [1, 2, 3], from: [1, 2, 3], at: 125)
    scene.life(3, .nodeStopping, at: 200)
    scene.list(1, [1, 2], from: [1, 2, 3], at: 208)
    scene.life(3, .nodeStarted, at: 258)
    scene.life(3, .nodeStarted, at: 260)
    scene.list(1, [1, 2, 3], from: [1, 2], at: 265)
    scene.peer(2, .memberReportFailed, 3, at: 270)
    scene.peer(2, .memberReportFailed, 3, at: 274)
    #expect(scene.judged(to: 400).findings(.memberFlapping).isEmpty)
  }

  @Test("The loss of a node that keeps restarting is reported")
  func restarting() {
    var scene = Scenario()
    scene.list(1, [1, 2, 3], from: [1, 2, 3], at: 50)
    for at in [200.0, 400, 600] { scene.life(3, .nodeStarted, at: at) }
    scene.list(1, [1, 2], from: [1, 2, 3], at: 605)
    scene.list(1, [1, 2, 3], from: [1, 2], at: 620)
    #expect(scene.judged().findings(.memberFlapping).count == 1)
  }

  @Test(
    "A peer without logs that is lost just before the node's own shutdown was stopped with it",
    arguments: [10.0, 100])
  func stoppedTogether(lead: Double) {
    var scene = Scenario(nodes: 1)
    for second in stride(from: 200 - lead, to: 200, by: 4) {
      scene.peer(1, .memberReportFailed, 2, at: second)
    }
    scene.life(1, .nodeStopping, at: 200)
    #expect(scene.judged(to: 205).findings(.memberFlapping).count == (lead < 30 ? 0 : 1))
  }
}
