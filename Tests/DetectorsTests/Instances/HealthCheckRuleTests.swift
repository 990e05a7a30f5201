import Detectors
import Events
import Primitives
import Scenarios
import Testing

@Suite("health-check-failing: a persistent instance fails its health checks")
struct HealthCheckRuleTests {
  static let a = "10.0.1.21:8080"

  private func failing(isProbed: Bool = true) -> Scenario {
    var scene = Scenario()
    scene.datum(1, .unhealthy, "orders", Self.a, at: 100)
    scene.change(scene.events.count - 1) { $0.b = isProbed ? 1 : 0 }
    return scene
  }

  private func store(_ scene: inout Scenario, _ kind: EventKind, at seconds: Double) {
    scene.datum(1, kind, "orders", Self.a, at: seconds)
    scene.change(scene.events.count - 1) { $0.flags.insert(.persistent) }
  }

  /// The grades of the findings if the node keeps logging until `end`.
  private func grades(_ scene: Scenario, to end: Double = 400) -> [String] {
    var scene = scene
    for second in stride(from: 100, through: end, by: 10) {
      scene.add(1, .alive, .namingServer, at: second)
    }
    return scene.judged(to: end).findings(.healthCheckFailing).map(\.grade)
  }

  @Test("A lasting failure is a warning, and missed heartbeats do not count")
  func lasting() {
    #expect(grades(failing()) == ["warning proved"])
    #expect(grades(failing(), to: 130) == ["notice proved"])
    #expect(grades(failing(isProbed: false)).isEmpty)
  }

  @Test("The failure ends when the instance answers or is removed")
  func ends() {
    var (answered, removed, removedByClient, registered) = (
      failing(), failing(), failing(), failing()
    )
    answered.datum(2, .healthy, "orders", Self.a, at: 200)
    store(&removed, .datumRemoved, at: 200)
    removedByClient.remove(1, "orders", Self.a + "#false", at: 200)
    registered.change(1, "orders", Self.a + "#false", at: 200)
    for scene in [answered, removed, removedByClient, registered] { #expect(grades(scene).isEmpty) }
  }

  @Test("The stored result, another service or an ephemeral twin does not end the failure")
  func goesOn() {
    var scene = failing()
    scene.change(1, "orders", Self.a + "#false", at: 101)
    scene.datum(1, .healthy, "stock", Self.a, at: 200)
    scene.datum(1, .datumRemoved, "orders", Self.a, at: 210)
    #expect(grades(scene) == ["warning proved"])
  }

  @Test("After a restart the failure counts only if the stored list still shows it")
  func restart() {
    var scene = failing()
    scene.life(1, .nodeStarted, at: 1_000)
    #expect(grades(scene, to: 1_200).isEmpty)
    store(&scene, .datumAdded, at: 998)
    store(&scene, .datumUnhealthy, at: 998.001)
    #expect(grades(scene, to: 1_200) == ["warning proved"])
  }
}
