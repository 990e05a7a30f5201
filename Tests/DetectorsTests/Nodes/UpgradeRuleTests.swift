import Detectors
import Events
import Primitives
import Scenarios
import Testing

@Suite("upgrade-unfinished: mixed releases, or nodes stuck in 1.x mode")
struct UpgradeRuleTests {
  private static func runs(
    _ scene: inout Scenario, _ node: Int, _ version: String, at seconds: Double,
    says peer: String = ""
  ) {
    scene.add(node, .version, .nacos, at: seconds) {
      $0.name = $1.name(version)
      if !peer.isEmpty { $0.peer = $1.name(peer) }
    }
  }

  private static func waits(_ scene: inout Scenario, _ node: Int, from: Double, to: Double) {
    for second in stride(from: from, to: to, by: 5) {
      scene.add(node, .upgradePending, .namingServer, at: second)
    }
  }

  private static func found(_ scene: Scenario, to end: Double = 400) -> [Finding] {
    scene.judged(to: end).findings(.upgradeUnfinished)
  }

  private static func summary(_ finding: Finding?) -> [String] {
    (finding?.releases ?? []).map { release in
      "\(release.version) \(release.nodes.map(\.rawValue)) \(release.others)"
    }
  }

  @Test("Mixed releases at the end of the logs are reported with their nodes")
  func mixed() {
    var scene = Scenario()
    for node in 1...3 { Self.runs(&scene, node, "2.2.3", at: 1) }
    Self.runs(&scene, 1, "2.5.1", at: 100)
    let found = Self.found(scene)
    #expect(found.map(\.grade) == ["warning proved mixed"] && found.first?.healed == false)
    #expect(Self.summary(found.first) == ["2.2.3 [2, 3] []", "2.5.1 [1] []"])
    Self.runs(&scene, 2, "2.5.1", at: 200)
    Self.runs(&scene, 3, "2.5.1", at: 300)
    #expect(Self.found(scene).isEmpty)
  }

  @Test("One node's logs reveal the versions of peers whose logs were not read")
  func peers() {
    var scene = Scenario(nodes: 1)
    scene.members = (1...3).map { "10.77.0.\($0):8848" }
    Self.runs(&scene, 1, "2.0.4", at: 1)
    Self.runs(&scene, 1, "1.4.7", at: 5, says: "10.77.0.2:8848")
    Self.runs(&scene, 1, "2.0.4", at: 20, says: "10.77.0.2")
    Self.runs(&scene, 1, "1.4.7", at: 20, says: "10.77.0.3")
    Self.runs(&scene, 1, "1.4.1", at: 20, says: "10.99.0.3")
    scene.list(1, [1, 2, 3], from: [1], at: 30)
    Self.waits(&scene, 1, from: 10, to: 400)
    let found = Self.found(scene)
    #expect(found.map(\.grade) == ["warning likely halfway"])
    #expect(
      Self.summary(found.first) == [
        "1.4.7 [] [\"10.77.0.3:8848\"]", "2.0.4 [1] [\"10.77.0.2:8848\"]",
      ])
  }

  @Test("2.0 nodes are reported until they leave 1.x mode")
  func oldMode() {
    var scene = Scenario()
    for node in 1...3 {
      Self.runs(&scene, node, "2.0.4", at: 1)
      Self.waits(&scene, node, from: 10, to: node == 3 ? 60 : 400)
    }
    scene.add(3, .upgradedToV2, .namingServer, at: 61)
    let found = Self.found(scene)
    #expect(found.map(\.grade) == ["warning proved"])
    #expect(found.first?.affected == [NodeID(1), NodeID(2)])
    for node in 1...2 { scene.add(node, .upgradedToV2, .namingServer, at: 399) }
    #expect(Self.found(scene).isEmpty)
  }

  @Test("Stopped nodes and a cluster that has just started are ignored")
  func quiet() {
    var scene = Scenario()
    for node in 1...3 {
      Self.runs(&scene, node, node == 3 ? "1.4.7" : "2.0.4", at: 1)
      Self.waits(&scene, node, from: 340, to: 400)
    }
    scene.life(3, .nodeStopping, at: 200)
    scene.pauses = [(3, 201, 400)]
    #expect(Self.found(scene).isEmpty)
  }
}
