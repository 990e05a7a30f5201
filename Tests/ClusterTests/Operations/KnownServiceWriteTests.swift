import Cluster
import Events
import Primitives
import Scenarios
import Testing

@Suite("Writes whose service is known but whose instance is not")
struct KnownServiceWriteTests {
  static let addresses = (1...5).map { "10.0.1.\($0):8080" }

  /// Five instances of `orders` on three nodes.
  private static func scene() -> Scenario {
    var scene = Scenario()
    for node in 1...3 {
      for address in addresses { scene.change(node, "orders", address + "#true", at: 1) }
      scene.push(node, "orders", 5, of: 5, at: 1.6)
    }
    return scene
  }

  @Test("The effect is found on every node even if the instance is unknown")
  func deliveries() throws {
    var scene = Self.scene()
    scene.click(1, "orders", at: 30.2)
    for node in 1...3 { scene.push(node, "orders", 4, of: 5, at: 30.6 + Double(node) / 5) }
    let clusterState = scene.play(to: 120)
    let one = try #require(clusterState.operations.all.first)
    #expect(one.kind == .write && one.service == scene.serviceID("orders"))
    #expect(one.candidates.count == 5)
    let deliveries = clusterState.deliveries.all(of: one)
    #expect(deliveries.map(\.state) == [.applied, .applied, .applied])
    for (effect, seconds) in zip(deliveries, [30.8, 31.0, 31.2]) {
      #expect(effect.from ?? Scenario.at(99) <= Scenario.at(seconds))
      #expect(effect.to ?? Scenario.at(0) >= Scenario.at(seconds))
    }
  }

  @Test("An instance that later leaves without shrinking the list was the target")
  func leaving() throws {
    var scene = Self.scene()
    scene.click(1, "orders", at: 30.2)
    scene.pushAll("orders", 4, of: 5, at: 31)
    for node in 1...3 { scene.remove(node, "orders", Self.addresses[2] + "#true", at: 36) }
    scene.pushAll("orders", 4, of: 4, at: 36.6)
    let clusterState = scene.play(to: 120)
    let one = try #require(clusterState.operations.all.first)
    #expect(one.kind == .offline && one.identified == .likely)
    #expect(clusterState.names.text(clusterState.names.address(one.instance)) == Self.addresses[2])
  }

  @Test("An instance whose departure shrinks the list was not the target")
  func shown() throws {
    var scene = Self.scene()
    scene.click(1, "orders", at: 30.2)
    scene.pushAll("orders", 4, of: 5, at: 31)
    for node in 1...3 { scene.remove(node, "orders", Self.addresses[2] + "#true", at: 36) }
    scene.pushAll("orders", 3, of: 4, at: 36.6)
    #expect(scene.play(to: 120).operations.all.first?.kind == .write)
  }

  @Test("A list of another service is not attributed to the write")
  func otherService() throws {
    var scene = Self.scene()
    for node in 1...3 {
      scene.change(node, "payments", "10.0.2.1:8080#true", at: 1)
      scene.push(node, "payments", 1, of: 1, at: 1.6)
    }
    scene.click(1, "orders", at: 30.2)
    scene.pushAll("payments", 0, of: 1, at: 31)
    let clusterState = scene.play(to: 120)
    let one = try #require(clusterState.operations.all.first)
    #expect(one.kind == .write && one.service == scene.serviceID("orders"))
    #expect(
      clusterState.deliveries.all(of: one).map(\.state) == Array(repeating: .notEvaluable, count: 3)
    )
  }

  @Test("A list that two writes could have changed is attributed to neither")
  func rivals() {
    var scene = Self.scene()
    scene.click(1, "orders", at: 30.2)
    scene.click(2, "orders", at: 30.3)
    scene.pushAll("orders", 4, of: 5, at: 31)
    let clusterState = scene.play(to: 120)
    let states = clusterState.operations.all.flatMap {
      clusterState.deliveries.all(of: $0).map(\.state)
    }
    #expect(states == Array(repeating: .notEvaluable, count: 6))
  }

  @Test("Two consecutive writes each get their own list")
  func oneByOne() {
    var scene = Self.scene()
    scene.click(1, "orders", at: 30.2)
    scene.pushAll("orders", 4, of: 5, at: 30.8)
    scene.click(1, "orders", at: 31.7)
    scene.pushAll("orders", 3, of: 5, at: 32.4)
    let clusterState = scene.play(to: 120)
    let states = clusterState.operations.all.flatMap {
      clusterState.deliveries.all(of: $0).map(\.state)
    }
    #expect(states == Array(repeating: .applied, count: 6))
  }

  @Test("Lists rebuilt with the same size show that the write changed nothing")
  func unchanged() throws {
    var scene = Self.scene()
    scene.click(1, "orders", at: 30.2)
    scene.pushAll("orders", 5, of: 5, at: 31)
    let clusterState = scene.play(to: 120)
    let one = try #require(clusterState.operations.all.first)
    #expect(
      clusterState.deliveries.all(of: one).map(\.state) == [.unchanged, .unchanged, .unchanged])
  }

  @Test("Two simultaneous permission checks leave the service unknown")
  func twoPermissions() throws {
    var scene = Self.scene()
    scene.click(1, "orders", at: 30.2)
    scene.permission(1, "payments", at: 30.19)
    let one = try #require(scene.play(to: 120).operations.all.first)
    #expect(one.service.isNone)
  }

  @Test("A write whose forwarding failed targeted an instance of the unreachable node")
  func forwarded() throws {
    // 10.88.0.2:8080 belongs to node 1, 10.0.1.21:8080 to node 2, 10.88.0.1:8080 to node 3 (captured owners).
    var scene = Scenario()
    let addresses = ["10.88.0.2:8080", "10.0.1.21:8080", "10.88.0.1:8080"]
    for node in 1...3 {
      for address in addresses { scene.change(node, "orders", address + "#true", at: 1) }
      scene.push(node, "orders", 3, of: 3, at: 1.6)
    }
    scene.page(1, "orders", size: 400, at: 20)
    scene.add(1, .forwardFailed, .namingServer, at: 32.2) {
      $0.peer = $1.name(Scenario.address(2))
      $0.name = $1.name("/nacos/v1/ns/instance")
    }
    scene.hiddenPut(1, at: 32.2, took: 2_010, status: 500)
    let clusterState = scene.play(to: 60)
    let one = try #require(clusterState.operations.all.first)
    #expect(one.kind == .offline)
    #expect(clusterState.names.text(clusterState.names.address(one.instance)) == addresses[1])
  }
}

extension Scenario {
  /// Adds a console click on a 3.x node with authentication, where only the permission check names the service.
  fileprivate mutating func click(_ node: Int, _ service: String, at end: Double) {
    permission(node, service, at: end - 0.01)
    hiddenPut(node, at: end, took: 20, api: 3)
  }

  fileprivate mutating func permission(_ node: Int, _ service: String, at seconds: Double) {
    let id = self.service(service)
    add(node, .changeChecked, .coreAuth, at: seconds) { event, _ in event.service = id }
  }
}
