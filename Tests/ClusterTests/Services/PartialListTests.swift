import Cluster
import Events
import Scenarios
import Testing

@Suite(
  "Shorter lists for subscribers of only some clusters are ignored"
)
struct PartialListTests {
  static let a = "10.0.1.21:8080"

  /// A scenario in which each change is pushed to several subscribers, with the given list sizes.
  private func scene(_ lists: [(at: Double, sizes: [Int32])]) -> Scenario {
    var scene = Scenario(nodes: 1)
    scene.connect(1, Self.a + "#true", at: 1)
    scene.change(1, "orders", Self.a + "#true", at: 1.001)
    for list in lists {
      for (number, size) in list.sizes.enumerated() {
        scene.push(1, "orders", size, of: 1, at: list.at + Double(number) * 0.003)
      }
    }
    return scene
  }

  @Test(
    "The longest list counts, whichever is pushed first",
    arguments: [[1, 0], [0, 1]] as [[Int32]])
  func longest(_ sizes: [Int32]) {
    var scene = scene([(1.6, sizes), (60.9, [0, 0]), (120.9, sizes)])
    scene.put(1, "orders", Self.a, enabled: false, at: 60.3)
    scene.put(1, "orders", Self.a, enabled: true, at: 120.3)
    let clusterState = scene.play(to: 130)
    #expect(clusterState.services.replays(scene.service("orders"))[0].unexplained.isEmpty)
    let deliveries = clusterState.operations.all.map { clusterState.deliveries.all(of: $0)[0] }
    #expect(deliveries.map(\.state) == [.applied, .applied])
    #expect(deliveries.allSatisfy { ($0.delayHigh ?? 0) < 3_000 })
  }

  @Test("Pushes of one change to all subscribers form one list that cites the first line")
  func once() {
    var scene = scene([(1.6, [1, 1, 1]), (60.9, [1, 1])])
    let lists = scene.play(to: 62).services.replays(scene.service("orders"))[0].lists
    #expect(lists.map { $0.event.at } == [scene.events[2].at, scene.events[5].at])
  }

  @Test(
    "A new subscriber's shorter list is ignored if no instance was taken offline")
  func newcomer() {
    var scene = scene([(1.6, [1])])
    scene.push(1, "orders", 0, of: 1, at: 60)
    scene.change(scene.events.count - 1) { $0.flags.insert(.forSubscriber) }
    let clusterState = scene.play(to: 100)
    #expect(
      clusterState.services.lastDelivered(of: scene.service("orders"), on: clusterState.servers[0])
        == 1)
  }
}
