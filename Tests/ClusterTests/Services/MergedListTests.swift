import Cluster
import Scenarios
import Testing

@Suite("Two changes that are merged into one pushed list")
struct MergedListTests {
  static let b = ReplayTests.b
  static let clientB = ReplayTests.clientB
  /// A client that registered before the logs begin.
  static let stranger = "1795385857819_10.0.9.9_45078"

  /// A scenario with two logged instances and an unlogged one, in which a logged one is taken offline.
  private func hidden() -> Scenario {
    var scene = ReplayTests.both()
    scene.push(1, "orders", 3, of: 3, at: 5)
    scene.put(2, "orders", Self.b, enabled: false, at: 10.1)
    scene.push(1, "orders", 2, of: 3, at: 10.7)
    return scene
  }

  @Test("An online is detected even if an unlogged client leaves at the same time")
  func onlineAndStranger() {
    var scene = hidden()
    scene.remove(1, "orders", Self.stranger, at: 20)
    scene.put(2, "orders", Self.b, enabled: true, at: 20.1)
    scene.push(1, "orders", 2, of: 2, at: 20.7)
    let transitions = scene.replay(1).summary(after: 15)
    #expect(transitions.contains("shownAgain \(Self.clientB) 20.7 op1"), "\(transitions)")
  }

  @Test("A departed client counts as hidden if the remaining hidden count matches")
  func hiddenStranger() {
    var scene = hidden()
    scene.push(1, "orders", 2, of: 4, at: 15)
    scene.remove(1, "orders", Self.stranger, at: 20)
    scene.push(1, "orders", 2, of: 3, at: 20.7)
    let replay = scene.replay(1)
    #expect(replay.shown[Self.clientB] == .hidden)
    #expect(!replay.summary(after: 19).contains { $0.hasPrefix("shownAgain") })
  }

  @Test(
    "An offline instance registered before the logs begin stays offline when it restarts"
  )
  func restartOfStranger() {
    var scene = Scenario()
    scene.push(1, "orders", 12, of: 12, at: 5)
    scene.put(2, "orders", Self.b, enabled: false, at: 10.1)
    scene.push(1, "orders", 11, of: 12, at: 10.7)
    scene.delete(2, "orders", Self.b, by: .client("10.0.1.22"), at: 14.1)
    scene.remove(1, "orders", Self.clientB, at: 14.1)
    scene.push(1, "orders", 11, of: 11, at: 14.7)
    scene.change(1, "orders", Self.clientB, at: 19)
    scene.push(1, "orders", 11, of: 12, at: 19.6)
    scene.put(2, "orders", Self.b, enabled: true, at: 24.1)
    scene.push(1, "orders", 12, of: 12, at: 24.7)
    #expect(
      scene.replay(1).summary(after: 15) == [
        "bornHidden \(Self.clientB) 19.6", "shownAgain \(Self.clientB) 24.7 op2",
      ])
  }
}
