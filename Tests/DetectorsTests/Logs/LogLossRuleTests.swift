import Cluster
import Events
import Primitives
import Scenarios
import Testing

@testable import Detectors

@Suite("log-loss: records that must have been written are missing")
struct LogLossRuleTests {
  /// The id of a connection made at the given second.
  private static func connection(_ seconds: Double, _ port: Int) -> String {
    "\(Scenario.at(seconds).milliseconds)_10.0.5.\(port % 200)_\(port)"
  }

  @Test("Each unlogged connection counts once, and the first and last are cited")
  func lost() throws {
    var scene = Scenario()
    for (at, port) in [(100.0, 41_001), (110, 41_002), (120, 41_003)] {
      scene.change(2, "orders", Self.connection(at, port), at: at + 1)
      scene.change(2, "orders", Self.connection(at, port), at: at + 5)
    }
    let found = scene.judged(to: 200).findings(.logLoss)
    let one = try #require(found.first)
    #expect(found.map(\.grade) == ["notice likely"])
    #expect(one.affected == [NodeID(2)] && one.measured[.count] == 3)
    #expect(one.evidence.map { Scenario.seconds($0.at) } == [101, 121])
    #expect(one.detail == Self.connection(100, 41_001))
  }

  @Test("Logged, synced, old and HTTP clients do not indicate a loss")
  func whole() {
    var scene = Scenario()
    scene.publish("orders", Self.connection(100, 41_001), owner: 1, at: 101)
    scene.change(1, "orders", Self.connection(100, 41_001), at: 120)
    // The log begins 180 s before the scenario; with a clock a minute off, this connection may be older.
    scene.change(2, "orders", Self.connection(-61, 41_002), at: 102)
    scene.change(2, "orders", "10.0.1.21:8080#true", at: 103)
    #expect(scene.judged(to: 200).findings(.logLoss).isEmpty)
  }

  @Test("The cache of old connections is per node and resets if the log's start moves")
  func remembered() throws {
    var scene = Scenario(nodes: 2)
    let connection = Self.connection(210, 41_001)
    scene.add(1, .alive, .namingServer, at: 0)
    scene.add(2, .alive, .namingServer, at: 100)
    for at in [215.0, 220, 240] { scene.change(2, "orders", connection, at: at) }
    scene.change(1, "orders", connection, at: 230)
    scene.add(2, .alive, .namingServer, at: 80) { event, _ in event.flags.insert(.late) }
    let clusterState = scene.begin()
    var rules = LogLossRules()
    // In arrival order, with the late event near the end.
    var found: [[NodeID]] = []
    for index in [0, 1, 2, 3, 5, 6, 4] {
      var event = scene.events[index]
      clusterState.observe(&event)
      #expect("\(event)" == "\(scene.events[index])", "it was lent")
      rules.observe(event, clusterState)
      found.append(rules.findings(at: event.at).flatMap(\.affected))
    }
    let (one, two) = (NodeID(1), NodeID(2))
    #expect(found == [[], [], [], [], [one], [one], [one, two]])
  }

  @Test("Truncated records are counted per log")
  func cut() {
    var node = LogQualityRules.NodeLogSummary(
      node: NodeID(2), clock: nil, zones: [], logs: Set(LogKind.allCases), cut: [:])
    #expect(LogQualityRules.findings([node], began: Scenario.at(0), ended: Scenario.at(9)).isEmpty)
    node.cut[.namingServer] = (records: 2, bytes: 4_711)
    let found = LogQualityRules.findings([node], began: Scenario.at(0), ended: Scenario.at(9))
    #expect(found.map(\.grade) == ["notice proved cut"])
    #expect(found.first?.measured == [.count: 2, .bytes: 4_711])
    #expect(found.first?.detail == "naming-server")
  }
}
