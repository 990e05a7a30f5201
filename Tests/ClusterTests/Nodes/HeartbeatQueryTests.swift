import Cluster
import Events
import Primitives
import Scenarios
import Testing

@Suite("Heartbeats are queried by instance and time")
struct HeartbeatQueryTests {
  private static func beat(_ seconds: Double, _ instance: UInt32) -> Heartbeat {
    Heartbeat(
      written: Scenario.at(seconds), took: 1, instance: InstanceID(instance), size: 64, status: 200,
      flags: [],
      evidence: RecordRef(
        source: SourceID(0), file: 0, offset: Int64(seconds * 1_000), length: 1, line: 1))
  }

  private static func found(
    _ table: HeartbeatTable, _ instance: UInt32, _ from: Double, _ to: Double
  ) -> [Double] {
    var all: [Double] = []
    table.each(of: InstanceID(instance), from: Scenario.at(from), to: Scenario.at(to)) {
      all.append(Scenario.seconds($0.written))
      return true
    }
    return all
  }

  @Test("A query returns one instance's heartbeats in an inclusive range, newest first")
  func query() {
    var table = HeartbeatTable(source: SourceID(0), node: NodeID(1))
    for second in stride(from: 0.0, through: 50, by: 5) {
      table.append(Self.beat(second, 1))
      table.append(Self.beat(second + 1, 900))
    }
    #expect(Self.found(table, 1, 10, 25) == [25, 20, 15, 10])
    #expect(Self.found(table, 900, 10, 25) == [21, 16, 11])
    #expect(Self.found(table, 2, 0, 99).isEmpty)
    #expect(Self.found(table, 5_000, 0, 99).isEmpty)
  }

  @Test("A query stops when its callback returns false")
  func stops() {
    var table = HeartbeatTable(source: SourceID(0), node: NodeID(1))
    for second in 0..<9 { table.append(Self.beat(Double(second), 1)) }
    var count = 0
    table.each(of: InstanceID(1), from: Scenario.at(0), to: Scenario.at(9)) { _ in
      count += 1
      return count < 3
    }
    #expect(count == 3)
  }

  @Test("Rows out of order by a flush of the log are found")
  func disorder() {
    var table = HeartbeatTable(source: SourceID(0), node: NodeID(1))
    for second in [20.0, 25, 30, 21, 26] { table.append(Self.beat(second, 1)) }
    #expect(Set(Self.found(table, 1, 25, 30)) == [25, 26, 30])
  }

  @Test("Old rows expire in chunks, and a search stops at the oldest remaining row")
  func expiry() {
    var table = HeartbeatTable(source: SourceID(0), node: NodeID(1))
    for second in 0..<10_000 { table.append(Self.beat(Double(second), UInt32(second % 2 + 1))) }
    table.expire(before: Scenario.at(100))
    #expect(table.count == 10_000)
    table.expire(before: Scenario.at(6_000))
    // A chunk holds 4096 rows.
    #expect(table.count == 10_000 - 4_096)
    #expect(Self.found(table, 1, 6_000, 6_004) == [6_004, 6_002, 6_000])
    #expect(Self.found(table, 1, 0, 4_100) == [4_100, 4_098, 4_096])
    table.append(Self.beat(10_001, 2))
    #expect(Self.found(table, 2, 9_998, 20_000) == [10_001, 9_999])
    table.expire(before: Scenario.at(9_000))
    #expect(table.count == 10_001 - 8_192)
    #expect(Self.found(table, 2, 0, 8_195) == [8_195, 8_193])
  }

  @Test("The cluster state queries all nodes and corrects their clocks")
  func corrected() {
    var scene = Scenario(nodes: 2)
    scene.beat(1, "orders", "10.0.1.21:8080", at: 20, took: 7)
    scene.beat(2, "orders", "10.0.1.21:8080", at: 24, took: 5)
    let instance = scene.instance("orders", "10.0.1.21:8080")
    scene.clocks[2] = ClockOffsetBounds(low: 3_995, high: 4_005, applied: 4_000, pairs: 50)
    let clusterState = scene.play(to: 30)
    var seen: [(NodeID, Double)] = []
    clusterState.heartbeats.eachBeat(of: instance, from: Scenario.at(19), to: Scenario.at(21)) {
      node, _, at in
      seen.append((node, Scenario.seconds(at)))
    }
    #expect(seen.map(\.0) == [NodeID(1), NodeID(2)])
    #expect(seen.map(\.1) == [20, 20])
  }
}
