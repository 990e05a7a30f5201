import Cluster
import Detectors
import Scenarios
import Testing

@Suite("Writes that take effect late or despite an error")
struct LateWriteTests {
  static let a = "10.0.1.21:8080"
  static let client = "10.0.1.21:8080#true"

  private static func scene() -> Scenario {
    var scene = Scenario()
    scene.publish("orders", client, owner: 2, at: 1)
    scene.hasAccessLogs = true
    return scene
  }

  @Test("A request that was answered 500 and done later is one operation, and need not be repeated")
  func done() throws {
    var scene = Self.scene()
    scene.put(2, "orders", Self.a, enabled: false, at: 35.1, took: 5_000, status: 500)
    scene.pushAll("orders", 0, of: 1, at: 95)
    let verdicts = scene.judged(to: 150)
    #expect(verdicts.operationResults.count == 1)
    #expect(verdicts.operationResults[0].deliveries.map(\.state) == [.applied, .applied, .applied])
    let finding = try #require(verdicts.findings(.operationFailed).first)
    #expect(finding.grade == "warning proved 5xx-done")
    #expect((63_000...66_000).contains(finding.measured[.delayMs] ?? 0))
    #expect(verdicts.findings.map(\.rule) == [.operationFailed])
    #expect(
      UnresolvedIssues.of(
        UnfinishedRequests(verdicts.operationResults, verdicts.clusterState), [],
        verdicts.clusterState
      ).isEmpty)
  }

  @Test("A request that was answered 500 and had no effect must be repeated")
  func notDone() throws {
    var scene = Self.scene()
    scene.put(2, "orders", Self.a, enabled: false, at: 35.1, took: 5_000, status: 500)
    let verdicts = scene.judged(to: 150)
    #expect(verdicts.findings(.operationFailed).map(\.grade) == ["warning proved 5xx-raft"])
    let open = UnresolvedIssues.of(
      UnfinishedRequests(verdicts.operationResults, verdicts.clusterState), [],
      verdicts.clusterState)
    #expect(open.map(\.reason) == [.failed])
  }

  @Test("A node that pushed earlier but not with the others may be lagging")
  func noList() {
    var scene = Self.scene()
    scene.put(2, "orders", Self.a, enabled: false, at: 30.1, took: 100)
    for node in 1...2 { scene.push(node, "orders", 0, of: 1, at: 31) }
    // Its log goes on.
    scene.push(3, "payments", 0, of: 0, at: 50)
    let verdicts = scene.judged(to: 100)
    #expect(
      verdicts.operationResults[0].deliveries.map(\.state) == [.applied, .applied, .notEvaluable])
    #expect(verdicts.verdict(.sync) == "possible noListInTime")
  }

  @Test("An instance listed until its removal was never offline on that node")
  func leftShown() {
    var scene = Self.scene()
    scene.put(2, "orders", Self.a, enabled: false, at: 30.1, took: 100)
    for node in 1...2 { scene.push(node, "orders", 0, of: 1, at: 31) }
    scene.remove(3, "orders", Self.client, at: 47)
    scene.push(3, "orders", 0, of: 0, at: 47.6)
    let effect = scene.judged(to: 100).operationResults[0].deliveries[2]
    #expect(effect.state == .notApplied && effect.reason == .left)
  }
}
