import Cluster
import Detectors
import Events
import Primitives
import Scenarios
import Testing

@Suite("A node that has not applied an operation in the usual time is a task")
struct LagTests {
  private static let address = "10.3.0.7:9000"
  private static let client = address + "#true"

  /// An offline at second 30 that nodes 1 and 2 push.
  ///
  /// Node 3 logs nothing about it.
  private func offline(hasSubscriberOnThird: Bool = true) -> Scenario {
    var scene = Scenario()
    for node in 1...3 {
      scene.change(node, "stock", Self.client, at: 1)
      if node < 3 || hasSubscriberOnThird { scene.push(node, "stock", 1, of: 1, at: 1.6) }
      if node < 3 { scene.push(node, "stock", 0, of: 1, at: 30.9) }
    }
    scene.put(1, "stock", Self.address, enabled: false, at: 30.3)
    return scene
  }

  private func loseLeader(_ scene: inout Scenario, from: Double, to: Double) {
    for second in stride(from: from, to: to, by: 5) {
      scene.raft(3, .raftPreVote, RaftGroup.instanceMetadata.rawValue, at: second)
    }
  }

  private func tasks(_ scene: Scenario, at end: Double) -> [String] {
    let verdicts = scene.judged(to: end)
    return UnfinishedRequests(verdicts.operationResults, verdicts.clusterState).open.map {
      "\($0.reason.rawValue) \($0.nodes.map(\.rawValue)) \($0.isCertain ? "certain" : "possible")"
    }
  }

  @Test(
    "The lag is certain if the node has no raft leader", arguments: [true, false], [39.0, 90, 900])
  func withoutLeader(hasSubscriber: Bool, end: Double) {
    var scene = offline(hasSubscriberOnThird: hasSubscriber)
    loseLeader(&scene, from: 24, to: end)
    #expect(tasks(scene, at: end) == ["never-arrived [3] certain"])
  }

  @Test("A missing push alone is a possible lag, unless the subscriber may have left")
  func missingPush() {
    var scene = offline()
    #expect(tasks(scene, at: 33).isEmpty)
    #expect(tasks(scene, at: 90) == ["never-arrived [3] possible"])
    scene.disconnect(3, "1795384700000_10.3.0.9_40000", at: 12)
    #expect(tasks(scene, at: 40).isEmpty)
    #expect(tasks(scene, at: 90).isEmpty)
  }

  @Test("A healthy node without a subscriber is no task")
  func noSubscriber() {
    #expect(tasks(offline(hasSubscriberOnThird: false), at: 40).isEmpty)
  }

  @Test("A node that pushed nothing for a registration owes no list for the offline after it")
  func mergedSubscriber() {
    var scene = offline()
    for node in 1...3 { scene.change(node, "stock", "10.3.0.8:9000#true", at: 24) }
    #expect(tasks(scene, at: 45).isEmpty)
    // The first list of its next subscriber is merged with that of the removal.
    for node in 1...3 { scene.remove(node, "stock", Self.client, at: 50) }
    scene.pushAll("stock", 1, of: 1, at: 50.6)
    #expect(scene.judged(to: 90).findings(.syncMissing).isEmpty)
  }

  @Test("A first list after the offline state has expired does not show a missed offline")
  func listAfterExpiry() {
    var scene = offline(hasSubscriberOnThird: false)
    scene.forget(1, "stock", Self.address, at: 95)
    scene.push(3, "stock", 1, of: 1, at: 120)
    scene.change(scene.events.count - 1) { $0.flags.insert(.forSubscriber) }
    let results = scene.judged(to: 150)
    #expect(results.findings(.syncMissing).isEmpty && results.findings(.splitView).isEmpty)
    #expect(results.findings(.offlineRecordExpired).count == 1)
  }

  @Test("A later subscriber's list does not make a removal late")
  func laterSubscriber() throws {
    var scene = Scenario()
    let client = "1795384801000_10.3.0.7_40000"
    scene.publish("stock", client, owner: 2, at: 1)
    scene.remove(2, "stock", client, at: 30)
    for node in [1, 3] { scene.disconnect(node, client, at: 31.1) }
    scene.push(1, "stock", 0, of: 0, at: 33.6)
    scene.change(scene.events.count - 1) { $0.flags.insert(.forSubscriber) }
    let result = try #require(scene.judged(to: 90).operationResults.first)
    #expect(result.findings.isEmpty && result.deliveries[0].delayLow ?? .max < 2_000)
  }

  @Test("The task ends when the node has a leader again", arguments: [60.0, 800])
  func recovers(second: Double) {
    var scene = offline(hasSubscriberOnThird: false)
    loseLeader(&scene, from: 24, to: second)
    scene.raft(3, .raftLeader, RaftGroup.instanceMetadata.rawValue, at: second)
    #expect(tasks(scene, at: second + 5).isEmpty)
  }

  @Test("A later removal ends the task and keeps the finding")
  func laterRemoval() throws {
    var scene = offline()
    loseLeader(&scene, from: 24, to: 120)
    scene.withdraw("stock", Self.client, owner: 2, at: 70)
    #expect(tasks(scene, at: 120).isEmpty)
    let finding = try #require(scene.judged(to: 120).findings(.syncMissing).first)
    #expect(finding.healed == true && finding.to == NodeID(3))
    #expect((71...72).contains(Scenario.seconds(finding.ended)))
  }

  /// Sizes that a node pushes when `changes` (second, published, delivered) happen: one list 0.55 s after each, merged as Nacos does.
  private func push(
    _ changes: [(Double, Int32, Int32)], hasBothSizes: Bool, into scene: inout Scenario
  ) {
    var rebuilt = 0.0
    for (second, _, _) in changes.sorted(by: <) where second > rebuilt {
      rebuilt = second + 0.55
      let done = changes.filter { $0.0 <= rebuilt }
      let published = done.reduce(0) { $0 + $1.1 }
      scene.pushAll(
        "stock", done.reduce(0) { $0 + $1.2 }, of: hasBothSizes ? published : nil, at: rebuilt)
    }
  }

  @Test(
    "A registration in the same second as an offline is not a reappearance",
    arguments: [true, false])
  func rollingDeploy(hasBothSizes: Bool) {
    for offset in [-0.6, -0.2, 0.1, 0.53, 0.57, 0.9] {
      for lineDelay in [-0.05, 0, 0.05, 0.6] {
        var scene = Scenario()
        scene.hasAccessLogs = true
        for node in 1...3 {
          scene.change(node, "stock", Self.client, at: 1)
          scene.change(node, "stock", "10.3.0.8:9000#true", at: 30.3 + offset + lineDelay)
        }
        scene.put(1, "stock", Self.address, enabled: false, at: 30.3)
        push(
          [(1, 1, 1), (30.3, 0, -1), (30.3 + offset, 1, 1)], hasBothSizes: hasBothSizes,
          into: &scene)
        let alarms = scene.judged(to: 90).findings.filter { $0.severity >= .warning }.map(\.rule)
        #expect(
          alarms.isEmpty && tasks(scene, at: 90).isEmpty, "\(offset), \(lineDelay): \(alarms)")
      }
    }
  }

  @Test("A restarted instance that registers with the next offline is not blamed on a peer")
  func restartedWithNextOffline() {
    var scene = Scenario()
    scene.hasAccessLogs = true
    let other = "10.3.0.8:9000"
    for node in 1...3 {
      for client in [Self.client, other + "#true"] { scene.change(node, "stock", client, at: 1) }
      scene.remove(node, "stock", Self.client, at: 20)
      scene.change(node, "stock", Self.client, at: 100.2)
      scene.remove(node, "stock", other + "#true", at: 110)
    }
    scene.put(1, "stock", Self.address, enabled: false, at: 10.3)
    scene.put(1, "stock", other, enabled: false, at: 100.3)
    push(
      [(1, 2, 2), (10.3, 0, -1), (20, -1, 0), (100.2, 1, 1), (100.3, 0, -1), (110, -1, 0)],
      hasBothSizes: true, into: &scene)
    #expect(scene.judged(to: 150).findings.filter { $0.severity >= .warning }.map(\.rule) == [])
  }
}
