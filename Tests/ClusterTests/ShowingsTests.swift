import Analysis
import Scenes
import Testing

@Suite("The visibility history of removed instances on each node")
struct ShowingsTests {
  private static let a = "10.0.1.21:8080"
  private static let b = "10.0.1.22:8080"

  private struct Nothing: Wishes {
    mutating func first(
      _ service: ServiceID, _ instance: InstanceID, _ client: ClientID, _ names: Names
    ) -> Int? { nil }
  }

  /// One instance on three nodes, shown since second 1.6.
  private func scene() -> Scene {
    var scene = Scene()
    for node in 1...3 {
      scene.change(node, "orders", Self.a + "#true", at: 1)
      scene.push(node, "orders", 1, of: 1, at: 1.6)
    }
    return scene
  }

  /// Each instance's history as one string per node, such as "gone, shown 1, gone 20".
  private func told(_ scene: Scene, to end: Double = 60) -> [String: [String]] {
    var showings = Showings()
    let world = scene.play(to: end) { second, world in
      // As in a real run, operations are recorded when their windows end.
      let all = world.operations.all.filter {
        $0.span.map { second - $0.to >= 598_000 && second - $0.to < 599_000 } ?? false
      }
      showings.take(all.map { ($0, world.effects(of: $0)) }, at: second, world)
    }
    let rest = world.operations.all.filter { $0.span.map { world.now - $0.to < 598_000 } ?? true }
    showings.take(rest.map { ($0, world.effects(of: $0)) }, at: nil, world)
    var nothing = Nothing()
    var told: [String: [String]] = [:]
    for one in showings.finish(world, &nothing) {
      told[world.names.text(one.subject.address)] = world.allNodes.map { node in
        (one.steps[node] ?? []).map { step in
          step.at.map { "\(step.state) \(Int(Scene.seconds($0)))" } ?? "\(step.state)"
        }.joined(separator: ", ")
      }
    }
    return told
  }

  @Test("An instance that was never removed has no history")
  func untouched() { #expect(told(scene()).isEmpty) }

  @Test("An instance stays listed on a node that misses its deletion")
  func behind() {
    var scene = scene()
    scene.delete(1, "orders", Self.a, by: .curl("10.0.9.9"), at: 20)
    for node in 1...2 {
      scene.remove(node, "orders", Self.a + "#true", at: 20)
      scene.push(node, "orders", 0, of: 0, at: 20.6)
    }
    #expect(
      told(scene) == [
        Self.a: ["gone, shown 1, gone 20", "gone, shown 1, gone 20", "gone, shown 1"]
      ]
    )
  }

  @Test("A much later operation continues the history of the same instance")
  func later() {
    var scene = scene()
    for (at, isBack) in [(20.0, true), (1_500.0, false)] {
      scene.delete(1, "orders", Self.a, by: .curl("10.0.9.9"), at: at)
      for node in 1...3 {
        scene.remove(node, "orders", Self.a + "#true", at: at)
        scene.push(node, "orders", 0, of: 0, at: at + 0.6)
        guard isBack else { continue }
        scene.change(node, "orders", Self.a + "#true", at: at + 60)
        scene.push(node, "orders", 1, of: 1, at: at + 60.6)
      }
    }
    let all = "gone, shown 1, gone 20, shown 80, gone 1500"
    #expect(told(scene, to: 2_400) == [Self.a: [all, all, all]])
  }

  @Test("Instances beyond the limit are counted as omitted")
  func many() {
    var showings = Showings()
    var scene = Scene()
    for place in 0..<Showings.most + 5 {
      let address = "10.0.\(place / 200).\(place % 200 + 1):8080"
      scene.change(1, "orders", address + "#true", at: 1)
      scene.delete(1, "orders", address, by: .curl("10.0.9.9"), at: 20 + Double(place) / 100)
    }
    let world = scene.play(to: 40)
    let all = world.operations.all.map { ($0, world.effects(of: $0)) }
    showings.take(all, at: nil, world)
    var nothing = Nothing()
    #expect(showings.finish(world, &nothing).count == Showings.most)
    #expect(showings.leftOut == 5)
  }
}
