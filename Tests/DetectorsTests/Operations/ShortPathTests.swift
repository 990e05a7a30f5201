import Cluster
import Events
import Primitives
import Scenarios
import Testing

@testable import Detectors

@Suite("The short path for routine operations gives the results of the full one")
struct ShortPathTests {
  /// Twenty minutes of deployments of one service, in which every `oddness`th step goes differently on some node.
  private struct Deployments {
    var scene: Scenario
    private var random: Random
    private let oddness: Int
    private var pods: [(host: String, client: String)] = []
    private var hiddenCount = 0
    private var at = 5.0

    init(seed: UInt64) {
      random = Random(state: seed)
      scene = Scenario(nodes: 1 + 2 * random.below(2))
      oddness = [1_000, 30, 10][Int(seed % 3)]
      // Without a start, the first pods seem to have registered before the logs.
      scene.isTicking = seed % 2 == 0
      for node in 1...scene.nodeCount where !scene.isTicking {
        scene.add(node, .alive, .namingServer, at: 0)
        scene.synced(node, "1_10.0.9.9_4000", at: 0)
      }
      for _ in 0..<3 { start(isLogged: scene.isTicking) }
      while at < 1_200 {
        start(isLogged: true)
        stop(pods.remove(at: random.below(pods.count)))
      }
    }

    private mutating func isOdd() -> Bool { random.below(oddness) == 0 }

    /// Adds a change and its list on each node, and lets some time pass.
    private mutating func everywhere(held: Int, _ change: (inout Scenario, Int, Double) -> Void) {
      for node in 1...scene.nodeCount {
        let time = at + (node == 1 ? 0 : 1.1) + (isOdd() ? Double(random.below(8)) : 0)
        if !isOdd() { change(&scene, node, time) }
        let shown = max(0, held - hiddenCount - (isOdd() ? 1 : 0))
        if !isOdd() { scene.push(node, "orders", Int32(shown), of: Int32(held), at: time + 0.55) }
      }
      at += isOdd() ? 0.3 : Double(8 + random.below(random.below(8) == 0 ? 120 : 20))
    }

    private mutating func start(isLogged: Bool, at usedHost: String? = nil) {
      let host = usedHost ?? "10.0.\(Int(at) / 200).\(Int(at) % 200)"
      let client = "\(Scenario.at(isLogged ? at : at - 9_000).milliseconds)_\(host)_4000"
      pods.append((host, client))
      everywhere(held: isLogged ? pods.count : 3) { scene, node, time in
        guard isLogged else { return }
        if node == 1 {
          scene.connect(node, client, at: time)
        } else {
          scene.synced(node, client, at: time)
        }
        scene.change(node, "orders", client, at: time + 0.001)
      }
    }

    private mutating func stop(_ pod: (host: String, client: String)) {
      let (address, isOffline) = (pod.host + ":8080", random.below(4) > 0)
      if isOffline {
        scene.put(1, "orders", address, enabled: false, at: at, status: isOdd() ? 500 : 200)
        hiddenCount = 1
        everywhere(held: pods.count + 1) { _, _, _ in }
        hiddenCount = 0
        if isOdd() {
          scene.put(1, "orders", address, enabled: true, at: at)
          everywhere(held: pods.count + 1) { _, _, _ in }
        }
        scene.forget(1, "orders", address, at: at + (isOdd() ? -2 : 61))
      }
      everywhere(held: pods.count) { $0.remove($1, "orders", pod.client, at: $2) }
      if isOdd() { start(isLogged: true, at: pod.host) }
    }
  }

  private static func description(_ result: OperationResult) -> String {
    let findings = result.findings.map { "\($0.rule) \($0.grade) \($0.affected) \($0.evidence)" }
    return
      "\(result.operation.id) \(result.operation.identified) \(result.deliveries) \(result.differential) \(findings)"
  }

  @Test("On generated clusters, with and without faults")
  func sameResults() {
    var routineKinds: [Operation.Kind: Int] = [:]
    var otherCount = 0
    for seed in UInt64(1)...18 {
      var (short, full) = (OperationRules(), OperationRules())
      full.takesShortPath = false
      let cluster = Deployments(seed: seed).scene.play(second: {
        short.advance(to: $0, $1)
        full.advance(to: $0, $1)
      })
      for operation in short.pending(cluster).map(\.operation) {
        if cluster.deliveries.routine(of: operation) == nil {
          otherCount += 1
        } else {
          routineKinds[operation.kind, default: 0] += 1
        }
      }
      short.finish(cluster)
      full.finish(cluster)
      #expect(short.results.count == full.results.count)
      for (one, other) in zip(short.results, full.results) {
        #expect(Self.description(one) == Self.description(other), "seed \(seed)")
      }
    }
    #expect(routineKinds[.offline] ?? 0 > 30 && routineKinds[.deregister] ?? 0 > 30)
    #expect(otherCount > 30)
  }
}
