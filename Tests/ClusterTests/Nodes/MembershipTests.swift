import Cluster
import Events
import Primitives
import Scenarios
import Testing

@Suite("A node's member list is what its last line says")
struct MembershipTests {
  let one = NodeID(1)

  @Test("cluster.conf counts until the first line, sorted as text")
  func seed() {
    var scene = Scenario(nodes: 3)
    scene.members = ["10.77.0.9:8848", "10.77.0.10:8848"]
    scene.list(2, [1, 2, 3], from: [], at: 1)
    let clusterState = scene.play()
    #expect(clusterState.membership.list(of: one) == ["10.77.0.10:8848", "10.77.0.9:8848"])
    #expect(clusterState.membership.list(of: NodeID(2)) == scene.addresses(1, 2, 3))
  }

  @Test("A list is not seeded again once it is known")
  func seededOnce() {
    let membership = Membership(nodeCount: 1)
    membership.seed(one, members: ["a:1"])
    membership.seed(one, members: ["b:1"])
    #expect(membership.list(of: one) == ["a:1"])
  }

  @Test("The same list printed again is no change")
  func same() {
    var scene = Scenario()
    scene.list(1, [1, 2, 3], from: [1, 2, 3], at: 1)
    scene.list(1, [1, 2], from: [1, 2, 3], at: 5)
    let clusterState = scene.play()
    let changes = clusterState.membership.changed(from: Scenario.at(0), to: Scenario.at(10))
    #expect(changes.map(\.at) == [Scenario.at(5)])
    #expect(changes.first?.before == 3 && changes.first?.after == 2)
    #expect(clusterState.membership.list(of: one) == scene.addresses(1, 2))
  }

  @Test("Changes are queried by an inclusive time range and kept for eleven minutes")
  func asked() {
    var scene = Scenario()
    scene.isTicking = false
    scene.list(1, [1, 2], from: [1, 2, 3], at: 0)
    scene.list(1, [1, 2, 3], from: [1, 2], at: 60)
    #expect(
      scene.play().membership.changed(from: Scenario.at(0), to: Scenario.at(60)).count == 2)
    #expect(scene.play().membership.changed(from: Scenario.at(1), to: Scenario.at(59)).isEmpty)
    scene.list(1, [1, 2], from: [1, 2, 3], at: 700)
    #expect(scene.play().membership.changes.map(\.at) == [Scenario.at(60), Scenario.at(700)])
  }

  @Test("Each node has its own view of an owner")
  func views() {
    var scene = Scenario()
    scene.list(3, [3], from: [1, 2, 3], at: 1)
    let clusterState = scene.play()
    #expect(clusterState.membership.owner(of: "10.0.1.21:8080", seenBy: one) == Scenario.address(2))
    #expect(
      clusterState.membership.owner(of: "10.0.1.21:8080", seenBy: NodeID(3)) == Scenario.address(3))
  }

  @Test("The owner is unknown if the member list is unknown")
  func unknown() {
    var scene = Scenario()
    scene.members = []
    scene.life(1, .alive, at: 1)
    #expect(scene.play().membership.owner(of: "10.0.1.21:8080", seenBy: one) == nil)
  }
}

extension Scenario {
  /// The addresses of these nodes.
  func addresses(_ nodes: Int...) -> [String] { nodes.map(Scenario.address) }
}
