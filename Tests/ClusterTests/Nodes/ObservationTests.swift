import Cluster
import Events
import Primitives
import Scenarios
import Testing

@Suite("What is observed of nodes and of the directions between them")
struct ObservationTests {
  private func direction(_ from: UInt16, _ to: UInt16) -> Direction {
    Direction(from: NodeID(from), to: NodeID(to))
  }

  /// The stalls of a node whose runs of a timer task are late by the seconds that `late` returns.
  private func stalls(late: (Int) -> Double) -> [TimerHistory.StallSeries] {
    var (scene, at) = (Scenario(), 0.0)
    for number in 0..<60 {
      at += 3.001 + late(number)
      scene.add(1, .timerRan, .pluginControlConnection, at: at) {
        $0.name = $1.name("ConnectionMetrics")
      }
    }
    return scene.play().observations.timers(of: NodeID(1)).stalls
  }

  @Test("a node that is paused now and then does not run late, and a starved one does")
  func timers() {
    #expect(stalls { _ in 0.005 }.isEmpty)
    let paused = stalls { [20, 25, 30].contains($0) ? 4 : 0 }
    #expect(paused.map(\.stallCount) == [3] && paused.map(\.runsLate) == [false])
    let starved = stalls { [20, 25, 30].contains($0) ? 4 : 20...30 ~= $0 ? 0.3 : 0 }
    #expect(starved.map(\.runsLate) == [true])
    #expect(stalls { [10, 40].contains($0) ? 2 : 0 }.count == 2)
  }

  @Test("a direction works, fails or works sometimes")
  func directions() {
    var scene = Scenario()
    for second in stride(from: 50.0, through: 110, by: 5) {
      scene.sent(1, to: 2, ok: false, at: second)
      scene.sent(2, to: 1, ok: true, at: second + 1)
    }
    for second in stride(from: 50.0, through: 110, by: 15) {
      scene.sent(1, to: 3, ok: false, at: second)
      scene.sent(1, to: 3, ok: true, at: second + 5)
    }
    let cluster = scene.play(to: 130)
    let states = [direction(1, 2), direction(2, 1), direction(1, 3), direction(3, 1)].map {
      cluster.links.distroState($0, in: Scenario.at(50)...Scenario.at(110))
    }
    #expect(states == [.fails, .works, .worksSometimes, .unknown])
  }

  @Test("a node that fails to reach an unknown address is not known to reach any peer")
  func unknownAddress() {
    var scene = Scenario()
    for second in stride(from: 50.0, through: 110, by: 5) {
      scene.sent(1, to: 9, ok: false, at: second)
      scene.sent(1, to: 2, ok: true, at: second + 1)
      scene.sent(2, to: 1, ok: true, at: second + 2)
    }
    let (cluster, period) = (scene.play(to: 130), Scenario.at(50)...Scenario.at(110))
    #expect(cluster.links.distroState(direction(1, 2), in: period) == .unknown)
    #expect(cluster.links.distroState(direction(2, 1), in: period) == .works)
    #expect(cluster.links.failingDirections(in: period).isEmpty)
  }

  @Test("lost directions divide any number of nodes into groups", arguments: [3, 4, 5, 7])
  func groups(count: Int) {
    let nodes = (1...count).map { NodeID(UInt16($0)) }
    let (small, large) = (Array(nodes[..<(count / 2)]), Array(nodes[(count / 2)...]))
    let lost = small.flatMap { from in large.map { Direction(from: from, to: $0) } }
    let split = NodeGroups(of: nodes, lost: Set(lost))
    #expect(Set(split.groups) == [small, large])
    #expect(split.hasMajority(of: count, awayCount: 0) == (count % 2 == 1))
    #expect(NodeGroups(of: nodes, lost: Set(lost.dropFirst())).groups == [nodes])
  }

  @Test("a member without logs may decide the majority")
  func unreadMember() {
    let split = NodeGroups(
      of: [1, 2, 3].map(NodeID.init), lost: [direction(1, 3), direction(2, 3)])
    #expect(split.hasMajority(of: 5, awayCount: 0) == nil)
    #expect(split.hasMajority(of: 5, awayCount: 2) == false)
  }
}
