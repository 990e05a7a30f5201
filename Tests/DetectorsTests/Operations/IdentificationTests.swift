import Cluster
import Detectors
import Events
import Primitives
import Scenarios
import Testing

@Suite("An instance that no request names is inferred only from sound evidence")
struct IdentificationTests {
  private static func client(_ host: Int, port: Int = 40_000) -> String {
    "1795384800000_10.4.0.\(host)_\(port)"
  }

  /// A click hides one of three instances.
  ///
  /// Node 2 then drops the first without a change in its list.
  private static func click(isStalled: Bool) -> Scenario {
    var scene = Scenario()
    scene.hasAccessLogs = true
    for host in 1...3 {
      scene.publish("stock", client(host), owner: 1, at: 5 * Double(host), list: Int32(host))
    }
    scene.hiddenPut(1, at: 100)
    scene.pushAll("stock", 2, of: 3, at: 100.7)
    if isStalled {
      scene.pauses = [(node: 2, from: 103, to: 130)]
      scene.peer(1, .memberReportFailed, 2, at: 110)
    }
    scene.disconnect(2, client(1), at: 133)
    scene.push(2, "stock", 2, of: 2, at: 133.55)
    return scene
  }

  @Test("A departure names the instance only if its node was well", arguments: [false, true])
  func departure(isStalled: Bool) throws {
    var scene = Self.click(isStalled: isStalled)
    let expected = isStalled ? ClientID.none : scene.client(Self.client(1))
    let operation = try #require(scene.judged(to: 300).operationResults.first).operation
    #expect(operation.client == expected)
  }

  @Test("A task is no surer than the identification of its instance")
  func task() throws {
    var scene = Scenario()
    scene.hasAccessLogs = true
    scene.publish("stock", Self.client(1), owner: 1, at: 5)
    scene.hiddenPut(1, at: 100)
    scene.pushAll("stock", 0, of: 1, at: 100.7)
    scene.pushAll("stock", 1, of: 1, at: 200)
    let results = scene.judged(to: 300)
    let issue = try #require(
      UnfinishedRequests(results.operationResults, results.clusterState).open.first)
    #expect(issue.identified == .likely)
    #expect(results.operationResults.flatMap(\.findings).allSatisfy { $0.verdict <= .likely })
  }

  @Test(
    "A host with several providers of a service may be a proxy, unless connections are logged",
    arguments: [false, true])
  func proxy(logsConnections: Bool) {
    var scene = Scenario()
    for port in 1...3 {
      scene.publish(
        "stock", Self.client(1, port: port), owner: 1, at: 5 * Double(port), list: Int32(port))
    }
    scene.publish("stock", Self.client(2), owner: 1, at: 20, list: 4)
    for node in 1...3 where logsConnections {
      for second in stride(from: 1.0, to: 300, by: 3) { scene.check(node, at: second) }
    }
    let state = scene.judged(to: 300).clusterState
    #expect(state.clients.mayBeProxy(scene.names.name("10.4.0.1")) == !logsConnections)
    #expect(!state.clients.mayBeProxy(scene.names.name("10.4.0.2")))
  }
}
