import Analysis
import Primitives
import Scenarios
import Testing

@Suite("Instances that only some nodes have when the logs end")
struct MissingInstanceTests {
  /// Three nodes whose logs begin with their starts.
  private static func scene() -> Scenario {
    var scene = Scenario()
    for node in 1...3 {
      scene.life(node, .nodeStarting, at: 1)
      scene.life(node, .nodeStarted, at: 20)
      scene.add(node, .alive, .namingServer, at: 1)
    }
    return scene
  }

  private static func summary(_ scene: Scenario) -> [String] {
    let clusterState = scene.play(to: 300)
    return clusterState.missingInstances(at: clusterState.closing).map { lack in
      let address = clusterState.names.text(clusterState.names.address(lack.instance))
      return
        "\(clusterState.names.serviceName(lack.service)) \(address) \(lack.nodes.map(\.rawValue))"
    }
  }

  @Test(
    "Each instance lists the nodes that lack it, even those that never log its service"
  )
  func split() {
    var scene = Self.scene()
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
        "orders 10.0.1.1:8080 [3]", "orders 10.0.1.3:8080 [1, 2]", "payments 10.0.2.1:8080 [1, 3]",
      ])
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
