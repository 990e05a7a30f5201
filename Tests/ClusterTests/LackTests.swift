import Analysis
import Scenes
import Testing

@Suite("Instances that only some nodes have when the logs end")
struct LackTests {
  /// Three nodes whose logs begin with their starts.
  private static func scene() -> Scene {
    var scene = Scene()
    for node in 1...3 {
      scene.life(node, .nodeStarting, at: 1)
      scene.life(node, .nodeStarted, at: 20)
      scene.add(node, .alive, .namingServer, at: 1)
    }
    return scene
  }

  private static func told(_ scene: Scene) -> [String] {
    let world = scene.play(to: 300)
    return world.lacks(at: world.closing).map { lack in
      let address = world.names.text(world.names.address(lack.instance))
      return "\(world.names.serviceName(lack.service)) \(address) \(lack.nodes.map(\.rawValue))"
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
      Self.told(scene) == [
        "orders 10.0.1.1:8080 [3]", "orders 10.0.1.3:8080 [1, 2]", "payments 10.0.2.1:8080 [1, 3]",
      ])
  }

  @Test("A node whose log begins mid-run is not reported as lacking an instance")
  func partial() {
    var scene = Scene()
    scene.isTicking = false
    for node in 1...3 { scene.add(node, .alive, .namingServer, at: 1) }
    _ = scene.instance("orders", "10.0.1.1:8080")
    scene.change(1, "orders", "10.0.1.1:8080#true", at: 60)
    #expect(Self.told(scene).isEmpty)
  }
}
