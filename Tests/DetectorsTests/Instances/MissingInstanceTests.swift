import Cluster
import Detectors
import Events
import Primitives
import Scenarios
import Testing

@Suite("Instances that only some nodes have when the logs end")
struct MissingInstanceTests {
  private static func summary(_ scene: Scenario, _ kind: WrongListing.Kind = .missing) -> [String] {
    var scene = scene
    for node in 1...3 { scene.add(node, .alive, .namingServer, at: 120) }
    let results = scene.judged(to: 120)
    let names = results.clusterState.names
    let table = ListingTable(
      InstanceRecords(ClusterHistory(results.clusterState, problems: []), results.operationResults))
    return Dictionary(grouping: table.rows.filter { $0.kind == kind && $0.to == nil }, by: \.key)
      .map { key, rows in
        "\(names.serviceName(key.service)) \(names.text(key.host)) \(rows.map(\.node.rawValue).sorted())"
      }.sorted()
  }

  @Test("A provider that deregistered is stale where it stays, and not missing on the other nodes")
  func deregistered() {
    var scene = Scenario.justStarted()
    let client = "\(Scenario.at(59).milliseconds)_10.0.1.1_40000"
    for node in 1...3 { scene.change(node, "orders", client, at: node == 1 ? 60 : 61) }
    for node in 1...2 { scene.remove(node, "orders", client, at: node == 1 ? 80 : 81) }
    #expect(Self.summary(scene).isEmpty)
    #expect(Self.summary(scene, .stale) == ["orders 10.0.1.1 [3]"])
  }

  @Test(
    "Each instance lists the nodes that lack it, even those that never log its service"
  )
  func split() {
    var scene = Scenario.justStarted()
    for (nodes, address) in [
      ([1, 2], "10.0.1.1:8080"), ([3], "10.0.1.3:8080"), ([1, 2, 3], "10.0.1.2:8080"),
    ] {
      _ = scene.instance("orders", address)
      for node in nodes { scene.change(node, "orders", address + "#true", at: 60) }
    }
    _ = scene.instance("payments", "10.0.2.1:8080")
    scene.change(2, "payments", "10.0.2.1:8080#true", at: 61)
    #expect(
      Self.summary(scene) == [
        "orders 10.0.1.1 [3]", "orders 10.0.1.3 [1, 2]", "payments 10.0.2.1 [1, 3]",
      ])
  }

  @Test(
    "An instance that a node never loads keeps the rows of its last starts, with any number of threads",
    arguments: [(starts: 8, omitted: 0), (starts: 30, omitted: 19)], [1, 3])
  func repeatedStarts(_ expected: (starts: Int, omitted: Int), threads: Int) {
    var scene = Scenario.justStarted()
    for (host, service) in ["orders", "stock"].enumerated() {
      let client = "\(Scenario.at(59).milliseconds)_10.0.1.\(host + 1)_40000"
      scene.publish(service, client, owner: 1, at: 60)
    }
    let end = Double(expected.starts + 1) * 300
    for start in stride(from: 300, to: end, by: 300) {
      scene.life(3, .nodeStopping, at: start)
      scene.life(3, .nodeStarting, at: start + 30)
      scene.add(3, .alive, .namingServer, at: start + 31)
      scene.life(3, .nodeStarted, at: start + 50)
    }
    for time in stride(from: 70, through: end, by: 10) {
      let isDown = time > 300 && time.truncatingRemainder(dividingBy: 300) < 50 && time < end
      for node in 1...(isDown ? 2 : 3) { scene.add(node, .alive, .namingServer, at: time) }
    }
    let history = ClusterHistory(scene.judged(to: end).clusterState, problems: [])
    let table = ListingTable(InstanceRecords(history), threads: threads)
    #expect(table.omittedRowCount == 2 * expected.omitted)
    #expect(table.rows.count == 2 * (expected.starts - expected.omitted))
    #expect(table.rows.suffix(2).allSatisfy { $0.to == nil && $0.mechanism == .notLoaded })
  }

  @Test(
    "An instance that a node lacks through many pauses gets a new row only after the first ten",
    arguments: [(pauses: 8, rows: 9), (pauses: 30, rows: 11)], [true, false])
  func repeatedPauses(_ expected: (pauses: Int, rows: Int), isOver: Bool) throws {
    var scene = Scenario.justStarted()
    let client = "\(Scenario.at(59).milliseconds)_10.0.1.1_40000"
    scene.connect(1, client, at: 60)
    scene.synced(2, client, at: 61)
    for node in 1...2 { scene.change(node, "orders", client, at: 59.1 + Double(node)) }
    let end = Double(expected.pauses + 1) * 300
    for time in stride(from: 70, through: end, by: 10) {
      for node in 1...3 { scene.add(node, .alive, .namingServer, at: time) }
    }
    let pauses = stride(from: 300, to: end, by: 300).map { start in
      NodeProblem(
        kind: .paused, nodes: [NodeID(3)], began: Scenario.at(start),
        ended: Scenario.at(start + 20), isOver: isOver || start + 300 < end, verdict: .proved)
    }
    let history = ClusterHistory(scene.judged(to: end).clusterState, problems: pauses)
    let rows = ListingTable(InstanceRecords(history)).rows
    let last = try #require(rows.last)
    #expect(rows.allSatisfy { $0.kind == .missing && $0.node == NodeID(3) })
    // A pause that goes on still ends the last row.
    #expect(last.to == (isOver ? nil : Scenario.at(end - 300)))
    #expect(rows.count == (isOver ? expected.rows : min(expected.pauses, expected.rows)))
  }

  @Test("A node whose log begins mid-run is not reported as lacking an instance")
  func partial() {
    var scene = Scenario()
    scene.isTicking = false
    for node in 1...3 { scene.add(node, .alive, .namingServer, at: 1) }
    _ = scene.instance("orders", "10.0.1.1:8080")
    scene.change(1, "orders", "10.0.1.1:8080#true", at: 60)
    #expect(Self.summary(scene).isEmpty)
  }
}
