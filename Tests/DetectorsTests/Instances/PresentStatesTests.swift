import Cluster
import Detectors
import Events
import Primitives
import Scenarios
import Testing

@Suite("The present state of instances")
struct PresentStatesTests {
  /// Three nodes with two gRPC providers of `stock`.
  private struct Shop {
    static let first = "10.4.0.1:9000"
    var scene = Scenario()
    /// For how many ms node 3 has been disconnected.
    var outageMs: Int64?

    init(subscribersOn subscribed: [Int] = [1], raftLogsOn logged: [Int] = [1, 2, 3]) {
      scene.hasAccessLogs = true
      for node in logged { scene.add(node, .alive, .alipayJraft, at: -170) }
      register(Shop.client(1), at: 1)
      register(Shop.client(2), at: 1)
      for node in subscribed { scene.push(node, "stock", 2, of: 2, at: 2) }
    }

    static func client(_ host: Int, port: Int = 40_000) -> String {
      "1795384800000_10.4.0.\(host)_\(port)"
    }

    mutating func register(_ client: String, at second: Double) {
      for node in 1...3 { scene.change(node, "stock", client, at: second) }
    }

    mutating func offline(at second: Double = 40, pushedBy nodes: [Int] = [1]) {
      scene.put(1, "stock", Shop.first, enabled: false, at: second)
      for node in nodes { scene.push(node, "stock", 1, of: 2, at: second + 0.6) }
    }

    func status(of address: String = first, at end: Double) -> InstanceStatus? {
      let results = scene.judged(to: end)
      let (cluster, names) = (results.clusterState, scene.names)
      cluster.disconnectedSince[NodeID(3)] = outageMs.map { cluster.now - $0 }
      let problems = NodeProblemFinder.of(results.standing, at: cluster.now, cluster)
      let states = PresentStates(InstanceRecords(ClusterHistory(cluster, problems: problems)))
      return states.services.flatMap(states.instances).first {
        $0.instance.isNone
          ? address.hasPrefix(names.text($0.host))
          : names.text(names.address($0.instance)) == address
      }
    }

    /// The state on each node and consumer: `*` marks an inferred one, and `?` precedes the reason of an unknown one.
    func cells(of address: String = first, at end: Double) -> String {
      guard let status = status(of: address, at: end) else { return "" }
      return (status.nodes + status.consumers).map {
        $0.state == .unknown
          ? "?\($0.reason?.rawValue ?? "")"
          : $0.state.rawValue + ($0.certainty == .logged ? "" : "*")
      }.joined(separator: " ")
    }
  }

  private func everywhere(_ cell: String) -> String { "\(cell) \(cell) \(cell)" }

  @Test("A node without a subscriber agrees once raft trouble would have been logged")
  func inferred() {
    var shop = Shop()
    shop.offline()
    #expect(shop.cells(at: 44) == "offline ?tooRecent ?tooRecent")
    for end in [70.0, 900] { #expect(shop.cells(at: end) == "offline offline* offline*") }
    #expect(shop.cells(of: "10.4.0.2", at: 70) == everywhere("online"))
    #expect(shop.status(at: 70)?.needsAttention == true)
    #expect(shop.status(of: "10.4.0.2", at: 70)?.needsAttention == false)
  }

  @Test(
    "A provider's deregistration is not the last change once it has registered again",
    arguments: [false, true])
  func restarted(isOffline: Bool) {
    var shop = Shop(subscribersOn: [1, 2, 3])
    shop.scene.connect(1, Shop.client(1), at: 0.5)
    if isOffline { shop.offline(pushedBy: [1, 2, 3]) }
    for node in 1...3 {
      shop.scene.remove(node, "stock", Shop.client(1), at: 50)
      shop.scene.push(node, "stock", 1, of: 1, at: 50.6)
    }
    shop.register(Shop.client(1, port: 40_001), at: 70)
    for node in 1...3 { shop.scene.push(node, "stock", isOffline ? 1 : 2, of: 2, at: 70.6) }
    let before = shop.status(at: 45)?.lastOperation
    #expect((before != nil) == isOffline && shop.status(at: 60)?.lastOperation != before)
    #expect(shop.status(at: 90)?.lastOperation == before)
  }

  @Test("Nothing is inferred without the raft log, or for a node whose subscriber got no list")
  func notInferred() {
    var shop = Shop(subscribersOn: [1, 2], raftLogsOn: [1, 2])
    shop.offline()
    #expect(shop.cells(at: 90) == "offline ?missedPush ?noRaftLog")
  }

  @Test("A node without a raft leader lists the instance until it has recovered")
  func leaderless() {
    var shop = Shop()
    shop.offline()
    for second in stride(from: 36.0, to: 80, by: 5) {
      shop.scene.raft(2, .raftPreVote, "naming_instance_metadata", at: second)
    }
    shop.scene.raft(2, .raftLeader, "naming_instance_metadata", at: 80, peer: 1)
    #expect(shop.cells(at: 75) == "offline online offline*")
    #expect(shop.status(at: 75)?.nodes[1].reason == .noLeader)
    #expect(shop.cells(at: 140) == "offline offline* offline*")
  }

  @Test(
    "The list of a node that had no leader when its connection was lost says nothing about its peers"
  )
  func disconnected() {
    var shop = Shop(subscribersOn: [1, 2, 3])
    shop.offline(pushedBy: [1, 2])
    for second in stride(from: 36.0, to: 70, by: 5) {
      shop.scene.raft(3, .raftPreVote, "naming_instance_metadata", at: second)
    }
    shop.scene.push(3, "stock", 2, of: 2, at: 60)
    shop.outageMs = 70_000
    #expect(shop.cells(at: 140) == "offline offline ?notConnected")
  }

  @Test("The state of a stopped node, or of one whose logs end early, is unknown")
  func unavailable() {
    var shop = Shop(subscribersOn: [1, 2, 3])
    shop.offline(pushedBy: [1, 2, 3])
    shop.scene.pauses = [(2, 50, 999), (3, 50, 999)]
    shop.scene.life(3, .nodeStopping, at: 50)
    #expect(shop.cells(at: 100) == "offline ?logsEnd ?down")
  }

  @Test("After a shutdown of the cluster, the state is the one before its clients left")
  func shutdown() {
    var shop = Shop()
    for node in 1...3 {
      shop.scene.disconnect(node, Shop.client(1), at: 95)
      shop.scene.life(node, .nodeStopping, at: 100)
    }
    #expect(shop.cells(at: 101) == everywhere("online"))
  }

  @Test("An instance that is either offline or gone is listed without a filter")
  func offlineOrGone() throws {
    var shop = Shop()
    shop.offline(pushedBy: [1, 2, 3])
    var status = try #require(shop.status(at: 70))
    for index in status.nodes.indices { status.nodes[index].state = .hidden }
    #expect(status.needsAttention)
  }

  @Test("An offline is not trusted after anything that may have undone it")
  func undone() {
    var shop = Shop(subscribersOn: [])
    shop.offline(pushedBy: [])
    #expect(shop.cells(at: 200) == everywhere("offline*"))
    var (clicked, expired, timedOut, restored) = (shop, shop, shop, shop)
    clicked.scene.hiddenPut(2, at: 120)
    #expect(clicked.cells(at: 200) == everywhere("?unidentifiedWrite"))
    clicked.scene.change(2, "cart", Shop.client(5), at: 5)
    clicked.scene.page(2, "cart", size: 400, at: 110)
    #expect(clicked.cells(at: 200) == everywhere("?unidentifiedWrite"))
    expired.scene.forget(2, "stock", Shop.first, at: 120)
    #expect(expired.cells(at: 900) == everywhere("?offlineMayHaveExpired"))
    timedOut.scene.put(2, "stock", Shop.first, enabled: true, at: 120, status: 500)
    #expect(timedOut.cells(at: 200) == everywhere("?failedWrite"))
    restored.scene.put(2, "stock", Shop.first, enabled: true, at: 120)
    #expect(restored.cells(at: 200) == everywhere("online*"))
  }

  @Test("A peer's later list overrules both the request and an older list")
  func overruled() {
    var shop = Shop(subscribersOn: [1, 2])
    shop.offline(pushedBy: [1, 2])
    shop.scene.disconnect(2, Shop.client(9), at: 60)
    shop.scene.push(1, "stock", 2, of: 2, at: 100)
    #expect(shop.cells(at: 130) == "online online* online*")
  }

  @Test("A request for an address that never registered does not make it gone")
  func mistyped() {
    var shop = Shop()
    // Without these lines the logs would have dropped some.
    for node in 1...3 { for host in 1...2 { shop.scene.synced(node, Shop.client(host), at: 0.9) } }
    shop.register("10.4.0.3:9000#true", at: 5)
    for address in ["10.4.0.7:9000", "10.4.0.3:900"] {
      shop.scene.put(1, "stock", address, enabled: false, at: 40)
      #expect(shop.cells(of: address, at: 90) == everywhere("?neverRegistered"))
    }
  }

  @Test("The offline of one of two gRPC instances on a host does not cover the host")
  func sharedHost() {
    var shop = Shop(subscribersOn: [])
    shop.register(Shop.client(1, port: 40_001), at: 5)
    shop.offline(pushedBy: [])
    #expect(shop.cells(at: 90) == everywhere("?sharedAddress"))
  }

  @Test("A consumer's log shows which instance a shorter list leaves out")
  func consumer() {
    var shop = Shop()
    shop.scene.push(1, "stock", 1, of: 2, at: 40)
    #expect(shop.cells(at: 70) == everywhere("?ambiguousList"))
    let (cart, service) = (shop.scene.addApplication(), shop.scene.service("stock"))
    shop.scene.add(cart, .connected, .client, at: 1) {
      ($0.name, $0.peer) = ($1.name("rpc"), $1.name(Scenario.address(1)))
    }
    let changes: [(EventKind, Int, Double)] = [
      (.consumerAdded, 1, 2.1), (.consumerAdded, 2, 2.1), (.consumerDropped, 1, 40.1),
    ]
    for (kind, host, second) in changes {
      let instance = shop.scene.instance("stock", "10.4.0.\(host):9000")
      shop.scene.add(cart, kind, .client, at: second) { event, _ in
        (event.service, event.instance, event.d) = (service, instance, 1)
      }
    }
    shop.scene.add(cart, .listReceived, .client, at: 40.1) { event, _ in
      (event.service, event.c, event.d) = (service, 1, 1)
    }
    shop.scene.add(cart, .nodeStopping, .client, at: 80)
    #expect(shop.cells(at: 70) == "offline offline* offline* hidden")
    #expect(shop.cells(of: "10.4.0.2:9000", at: 70) == "online online online online")
    #expect(shop.status(at: 90)?.consumers.isEmpty == true)
  }

  @Test("An instance is unhealthy on the nodes that log that, and a node may miss its removal")
  func health() {
    var shop = Shop(subscribersOn: [])
    let address = "10.4.0.3:9000"
    let instance = shop.scene.instance("stock", address)
    shop.register(address + "#true", at: 5)
    shop.scene.add(2, .unhealthy, .namingEvent, at: 40) {
      ($0.service, $0.instance) = ($1.service(instance), instance)
      $0.a = Scenario.at(24).milliseconds
    }
    shop.scene.change(1, "stock", address + "#true", at: 41)
    for node in 1...2 { shop.scene.remove(node, "stock", address + "#true", at: 55) }
    shop.register(address + "#true", at: 80)
    #expect(shop.cells(of: address, at: 50) == "unhealthy unhealthy online")
    #expect(shop.status(of: address, at: 70)?.nodes.map(\.state.isListed) == [false, false, true])
    #expect(shop.cells(of: address, at: 90) == everywhere("online"))
  }

  @Test("A peer keeps an unhealthy mark until it logs the next copy")
  func keptMark() {
    var shop = Shop(subscribersOn: [])
    let address = "10.4.0.3:9000"
    let instance = shop.scene.instance("stock", address)
    shop.register(address + "#true", at: 5)
    for (kind, second) in [(EventKind.unhealthy, 40.0), (.healthy, 45)] {
      shop.scene.add(2, kind, .namingEvent, at: second) {
        ($0.service, $0.instance) = ($1.service(instance), instance)
        $0.a = Scenario.at(24).milliseconds
      }
    }
    for node in [1, 3] { shop.scene.change(node, "stock", address + "#true", at: 41) }
    shop.scene.change(1, "stock", address + "#true", at: 46)
    #expect(shop.cells(of: address, at: 90) == "online online unhealthy*")
  }

  @Test("In logs that begin after the registration, only a logged removal makes an instance gone")
  func lateLogs() {
    var shop = Shop()
    shop.scene = Scenario()
    shop.scene.isTicking = false
    _ = shop.scene.instance("stock", Shop.first)
    for node in 1...3 {
      for second in stride(from: 0.0, to: 300, by: 3) {
        shop.scene.add(node, .alive, .namingServer, at: second)
      }
    }
    for node in 1...2 { shop.scene.remove(node, "stock", Shop.first + "#true", at: 30) }
    for node in 1...2 { shop.scene.change(node, "stock", Shop.client(2), at: 70) }
    #expect(shop.cells(at: 60) == "gone gone ?noList")
    #expect(shop.cells(at: 290) == "gone* gone* ?noList")
  }

  @Test("A removal does not count while the push to subscribers is still due")
  func pushDue() {
    var shop = Shop()
    for node in 1...3 { shop.scene.disconnect(node, Shop.client(1), at: 39.8) }
    #expect(shop.cells(at: 40) == "?missedPush gone gone")
    #expect(shop.cells(at: 42) == everywhere("gone"))
  }

  @Test("1.x nodes log every change, so nothing is inferred")
  func datums() {
    var shop = Shop()
    shop.scene = Scenario()
    shop.scene.datumAll(.datumAdded, "stock", Shop.first, owner: 1, at: 1)
    shop.offline(pushedBy: [])
    for node in 1...2 { shop.scene.datum(node, .datumDisabled, "stock", Shop.first, at: 40.3) }
    #expect(shop.cells(at: 90) == "offline offline online")
    #expect(shop.status(at: 90)?.nodes[2].reason == .notApplied)
  }
}
