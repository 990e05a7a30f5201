import Cluster
import Events
import Primitives
import Scenarios
import Testing

@testable import Detectors

@Suite("An instance whose offline failed")
struct FailedOfflineTests {
  @Test("is stale on every node, also if no report draws it")
  func notDrawn() {
    var scene = RemovalTests.registered(RemovalTests.client)
    scene.put(2, "orders", RemovalTests.a, enabled: false, at: 32.1, took: 2_007, status: 500)
    scene.beats(1, "orders", RemovalTests.a, from: 36, to: 100)
    let results = scene.judged(to: 100)
    let history = ClusterHistory(results.clusterState, problems: [])
    let records = InstanceRecords(history, results.operationResults)
    let rows = ListingTable(records).rows
    #expect(rows.map(\.node.rawValue).sorted() == [1, 2, 3])
    #expect(rows.allSatisfy { $0.kind == .stale && $0.mechanism == .requestFailed })
  }
}
