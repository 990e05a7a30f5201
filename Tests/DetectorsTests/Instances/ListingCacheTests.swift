import Cluster
import Events
import Primitives
import Scenarios
import Testing

@testable import Detectors

@Suite("The services that a later report of a live run judges again")
struct ListingCacheTests {
  private static let services = ["orders", "stock"]

  private static func client(_ host: Int) -> String {
    "\(Scenario.at(59).milliseconds)_10.0.1.\(host)_40000"
  }

  /// Each service has a provider that registered at 60 s.
  private static func scene() -> Scenario {
    var scene = Scenario.justStarted()
    for (host, service) in services.enumerated() {
      scene.publish(service, client(host), owner: 1, at: 60)
    }
    return scene
  }

  /// The names of the services that a report at `time` judges.
  private static func judged(
    _ scene: Scenario, at time: Double, _ cache: ListingCache, problems: [NodeProblem] = []
  ) -> [String] {
    var scene = scene
    for node in 1...3 {
      for second in stride(from: 70, through: time, by: 10) {
        scene.add(node, .alive, .namingServer, at: second)
      }
    }
    let history = ClusterHistory(scene.judged(to: time).clusterState, problems: problems)
    let records = InstanceRecords(history)
    let selections = InstanceSelection.all(in: records) { _, _ in true }
    var names: [String] = []
    let all = cache.listings(of: selections, in: history) { selection in
      names.append(history.cluster.names.serviceName(selection.service))
      return ServiceJudge(records).judge(selection)
    }
    #expect(all.map(\.service) == selections.map(\.service))
    return names
  }

  @Test("are all in the minute after a change, then none, and all again a minute later")
  func quiet() {
    let cache = ListingCache()
    let judged = [100, 110, 200, 210, 260, 270].map { Self.judged(Self.scene(), at: $0, cache) }
    #expect(judged == [Self.services, Self.services, Self.services, [], [], Self.services])
  }

  @Test("include one with a new line, for as long as a node lists it wrongly")
  func changed() {
    let cache = ListingCache()
    #expect(Self.judged(Self.scene(), at: 200, cache) == Self.services)
    var scene = Self.scene()
    for node in 1...2 { scene.remove(node, "orders", Self.client(0), at: 204 + Double(node)) }
    #expect(Self.judged(scene, at: 210, cache) == ["orders"])
    #expect(Self.judged(scene, at: 300, cache) == Self.services)
    #expect(Self.judged(scene, at: 310, cache) == ["orders"])
  }

  @Test("include that of an HTTP provider only while it changes")
  func httpProvider() {
    let (cache, client) = (ListingCache(), "10.0.2.1:8080#true")
    var scene = Scenario.justStarted()
    _ = scene.instance("payments", "10.0.2.1:8080")
    for node in 1...3 { scene.change(node, "payments", client, at: 60) }
    #expect([200, 210].map { Self.judged(scene, at: $0, cache) } == [["payments"], []])
    scene.remove(1, "payments", client, at: 215)
    #expect(Self.judged(scene, at: 220, cache) == ["payments"])
  }

  @Test("are all when a node problem begins or ends, and none while it goes on")
  func nodeProblem() {
    let cache = ListingCache()
    #expect(Self.judged(Self.scene(), at: 200, cache) == Self.services)
    let judged = [(210.0, false), (220, false), (230, true)].map { time, isOver in
      let cut = NodeProblem(
        kind: .cutOff, nodes: [NodeID(3)], began: Scenario.at(205), ended: Scenario.at(time),
        isOver: isOver, verdict: .proved)
      return Self.judged(Self.scene(), at: time, cache, problems: [cut])
    }
    #expect(judged == [Self.services, [], Self.services])
  }
}
