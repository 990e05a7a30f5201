import Cluster
import Events
import Primitives
import Scenarios
import Testing

@Suite("The visibility history of removed instances on each node")
struct ListingStoreTests {
  private static let a = "10.0.1.21:8080"
  private static let b = "10.0.1.22:8080"

  /// One instance on three nodes, online since second 1.6.
  private func scene() -> Scenario {
    var scene = Scenario()
    for node in 1...3 {
      scene.change(node, "orders", Self.a + "#true", at: 1)
      scene.push(node, "orders", 1, of: 1, at: 1.6)
    }
    return scene
  }

  /// Each instance's history as one string per node, such as "gone, online 1, gone 20".
  private func histories(_ scene: Scenario, to end: Double = 60) -> [String: [String]] {
    var store = ListingStore()
    let clusterState = scene.play(to: end) { second, clusterState in
      // As in a real run, operations are sealed when their windows end.
      for operation in clusterState.operations.all
      where operation.span.map({ (598_000..<599_000).contains(second - $0.to) }) == true {
        let service = ServiceHistory(operation.service, clusterState)
        store.seal(
          operation, service.history(of: operation), in: service, routine: nil, clusterState)
      }
    }
    var filter = NoFilter()
    store.finish(calls: [], clusterState, &filter)
    var result: [String: [String]] = [:]
    let whole = ClusterHistory(clusterState, problems: [])
    for key in store.entries.keys {
      let (service, life) = (whole.of(key.service), whole.lives.life(of: key))
      var one = service.history(of: key)
      one.tracks = store.tracks(continuedBy: one, clusterState)
      whole.complete(&one, in: service, life)
      let tracks = whole.whileServing(one.tracks, life, .all)
      result[clusterState.names.text(one.key.address)] = tracks.map { track in
        track.steps.indices.filter { $0 == 0 || track.steps[$0].state != track.steps[$0 - 1].state }
          .map {
            let step = track.steps[$0]
            return $0 == 0 ? "\(step.state)" : "\(step.state) \(Int(Scenario.seconds(step.from)))"
          }.joined(separator: ", ")
      }
    }
    return result
  }

  @Test("An instance that was never removed has no history")
  func untouched() { #expect(histories(scene()).isEmpty) }

  @Test("An instance stays listed on a node that misses its deletion")
  func missedDeletion() {
    var scene = scene()
    scene.delete(1, "orders", Self.a, by: .curl("10.0.9.9"), at: 20)
    for node in 1...2 {
      scene.remove(node, "orders", Self.a + "#true", at: 20)
      scene.push(node, "orders", 0, of: 0, at: 20.6)
    }
    #expect(
      histories(scene) == [
        Self.a: ["gone, online 1, gone 20", "gone, online 1, gone 20", "gone, online 1"]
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
    let all = "gone, online 1, gone 20, online 80, gone 1500"
    #expect(histories(scene, to: 2_400) == [Self.a: [all, all, all]])
  }

  @Test("Instances beyond the limit are counted as omitted")
  func many() {
    var (store, filter) = (ListingStore(), NoFilter())
    var scene = Scenario()
    for index in 0..<ListingStore.maxCount + 5 {
      let address = "10.0.\(index / 200).\(index % 200 + 1):8080"
      // Each operation replays its whole service, so one large service would take quadratic time.
      let service = "orders-\(index / 5)"
      scene.change(1, service, address + "#true", at: 1)
      scene.delete(1, service, address, by: .curl("10.0.9.9"), at: 20 + Double(index) / 100)
    }
    let clusterState = scene.play(to: 40)
    store.finish(calls: [], clusterState, &filter)
    #expect(store.drawnKeys(clusterState.names).count == ListingStore.maxCount)
    #expect(store.leftOut == 5)
  }
}

private struct NoFilter: TraceFilter {
  func first(_: ServiceID, _: InstanceID, _: ClientID, _: SymbolTable) -> Int? { nil }
}
