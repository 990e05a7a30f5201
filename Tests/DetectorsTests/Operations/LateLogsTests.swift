import Cluster
import Detectors
import Events
import Primitives
import Scenarios
import Testing

@Suite("Logs that begin after the instances have registered")
struct LateLogsTests {
  /// Three nodes that have run for long, with four instances of `stock` that no line registers.
  private struct Cluster {
    static let address = "10.4.0.1:9000"
    var scene = Scenario()

    init(hasAccessLogs: Bool = true, hasEarlierList: Bool = true) {
      scene.isTicking = false
      for node in 1...3 {
        for second in stride(from: -90.0, to: 1_000, by: 3) {
          scene.check(node, at: second)
          for log in [LogKind.namingServer, .namingPush] + (hasAccessLogs ? [.access] : []) {
            scene.add(node, .alive, log, at: second)
          }
        }
        scene.add(node, .alive, .namingDistro, at: -90)
      }
      if hasEarlierList { scene.pushAll("stock", 4, of: 4, at: 2) }
    }

    /// A connection made a day before the logs, or at a second of the scenario.
    static func client(_ host: String = "10.4.0.1", madeAt second: Double = -86_400) -> String {
      "\(Scenario.at(second).milliseconds)_\(host)_40000"
    }

    mutating func push(_ shown: Int32, of published: Int32, on nodes: [Int], at second: Double) {
      for node in nodes { scene.push(node, "stock", shown, of: published, at: second) }
    }

    /// The provider deregisters on node 2 and exits, so that the other nodes log only a disconnect.
    mutating func exit(_ client: String, at second: Double, leaving size: Int32) {
      scene.remove(2, "stock", client, at: second)
      for node in 1...3 {
        let delay = node == 2 ? 0.0 : 1.0
        scene.disconnect(node, client, at: second + delay + 0.2)
        push(size, of: size, on: [node], at: second + delay + 0.7)
      }
    }

    mutating func loseLeader(on node: Int, from: Double, to: Double) {
      for second in stride(from: from, to: to, by: 5) {
        scene.raft(node, .raftPreVote, RaftGroup.instanceMetadata.rawValue, at: second)
      }
    }

    /// The state on each node: `*` marks an inferred one, `~` a presumed one, and `?` precedes the reason of an unknown one.
    func cells(of host: String = "10.4.0.1", at end: Double) -> String {
      let states = PresentStates(
        InstanceRecords(ClusterHistory(scene.judged(to: end).clusterState, problems: [])))
      let status = states.services.flatMap(states.instances).first {
        scene.names.text($0.host) == host
      }
      return (status?.nodes ?? []).map {
        $0.state == .unknown
          ? "?\($0.reason?.rawValue ?? "")"
          : $0.state.rawValue
            + ($0.certainty == .logged ? "" : $0.certainty == .inferred ? "*" : "~")
      }.joined(separator: " ")
    }

    func tasks(at end: Double) -> [String] {
      let results = scene.judged(to: end)
      return UnfinishedRequests(results.operationResults, results.clusterState).open.map {
        "\($0.reason.rawValue) \($0.nodes.map(\.rawValue))"
      }
    }

    /// The seconds for which each node lagged behind the first operation; -1 while it still does.
    func lags(at end: Double) -> [Int?] {
      let result = scene.judged(to: end).operationResults.first
      return result?.deliveries.map { effect in
        guard effect.lackedMs > Tolerance().lag else { return nil }
        return effect.isOngoing ? -1 : effect.from.map { Int(Scenario.seconds($0).rounded()) - 40 }
      } ?? []
    }
  }

  private func everywhere(_ cell: String) -> String { "\(cell) \(cell) \(cell)" }

  @Test(
    "An offline that shortens the lists proves that its instance was registered",
    arguments: [50.0, 900])
  func offline(end: Double) {
    var cluster = Cluster()
    cluster.scene.put(1, "stock", Cluster.address, enabled: false, at: 40)
    cluster.push(3, of: 4, on: [1, 2, 3], at: 40.6)
    #expect(cluster.cells(at: end) == everywhere("offline"))
    #expect(cluster.tasks(at: end).isEmpty)
  }

  @Test("An offline that leaves the lists as they were proves nothing")
  func typo() {
    var cluster = Cluster()
    cluster.scene.put(1, "stock", Cluster.address, enabled: false, at: 40)
    cluster.push(4, of: 4, on: [1, 2, 3], at: 40.6)
    cluster.push(3, of: 4, on: [1, 2, 3], at: 100)
    #expect(cluster.cells(at: 120) == everywhere("?beforeLogs"))
  }

  @Test(
    "Without an earlier list, only a request that Nacos checks proves the instance",
    arguments: [false, true])
  func firstList(isPatch: Bool) {
    var cluster = Cluster(hasEarlierList: false)
    let instance = cluster.scene.instance("stock", Cluster.address)
    let request = cluster.scene.request(
      1, .update, instance, by: .curl("10.0.9.9"), at: 40, flags: .disabled)
    cluster.scene.change(request) { $0.b = isPatch ? 1 : 0 }
    cluster.push(3, of: 4, on: [1, 2, 3], at: 40.6)
    #expect(cluster.cells(at: 50) == everywhere(isPatch ? "offline" : "offline~"))
  }

  @Test(
    "A node without a leader keeps the instance until its list shrinks", arguments: [true, false])
  func lag(hasAccessLogs: Bool) {
    var cluster = Cluster(hasAccessLogs: hasAccessLogs)
    if hasAccessLogs { cluster.scene.put(1, "stock", Cluster.address, enabled: false, at: 40) }
    cluster.push(3, of: 4, on: [2, 3], at: 40.6)
    cluster.loseLeader(on: 1, from: 30, to: 110)
    cluster.push(3, of: 4, on: [1], at: 109)
    #expect(
      cluster.tasks(at: 60) == ["never-arrived [1]"] && cluster.lags(at: 60) == [-1, nil, nil])
    #expect(cluster.tasks(at: 130).isEmpty && cluster.lags(at: 130) == [69, nil, nil])
    #expect(cluster.scene.judged(to: 130).operationResults.count == 1)
  }

  @Test("An offline that no line names stays a task for as long as the node has no leader")
  func lastingLag() {
    var cluster = Cluster(hasAccessLogs: false)
    cluster.push(3, of: 4, on: [2, 3], at: 40.6)
    cluster.loseLeader(on: 1, from: 30, to: 1_000)
    #expect(cluster.tasks(at: 900) == ["never-arrived [1]"])
    cluster.exit(Cluster.client(), at: 920, leaving: 3)
    #expect(cluster.tasks(at: 950).isEmpty)
  }

  @Test("The instance of such an offline is the one that leaves without shortening the list")
  func identified() throws {
    var cluster = Cluster(hasAccessLogs: false)
    cluster.push(3, of: 4, on: [1, 2, 3], at: 40.6)
    cluster.exit(Cluster.client(), at: 70, leaving: 3)
    let offline = try #require(cluster.scene.judged(to: 90).operationResults.first)
    #expect(offline.operation.kind == .offline)
    #expect(offline.operation.client == cluster.scene.client(Cluster.client()))
    #expect(offline.deliveries.allSatisfy { $0.state == .applied })
  }

  @Test(
    "A departure does not identify an offline if the same list may show an online",
    arguments: [nil, 70, 100] as [Double?])
  func departureBesideOnline(secondClick: Double?) throws {
    var cluster = Cluster()
    cluster.scene.hiddenPut(1, at: 40)
    cluster.push(3, of: 4, on: [1, 2, 3], at: 40.6)
    if let secondClick { cluster.scene.hiddenPut(1, at: secondClick) }
    cluster.exit(Cluster.client(), at: 70, leaving: 3)
    let offline = try #require(cluster.scene.judged(to: 150).operationResults.first)
    let departed = cluster.scene.client(Cluster.client())
    #expect(offline.operation.client == (secondClick == 70 ? .none : departed))
    #expect(cluster.tasks(at: 150).isEmpty)
  }

  @Test("An instance that is put online is not the one that leaves at the same time")
  func departureBesideNamedOnline() {
    var cluster = Cluster()
    cluster.scene.put(1, "stock", Cluster.address, enabled: false, at: 40)
    cluster.push(3, of: 4, on: [1, 2, 3], at: 40.6)
    cluster.scene.put(1, "stock", Cluster.address, enabled: true, at: 70)
    cluster.exit(Cluster.client("10.4.0.2"), at: 70, leaving: 3)
    #expect(cluster.cells(of: "10.4.0.2", at: 90) == everywhere("gone"))
    #expect(cluster.cells(at: 90) == everywhere("?unnamedDeparture"))
  }

  @Test(
    "An offline instance that leaves without a removal is not mistaken for a neighbour in the same list",
    arguments: [true, false])
  func twoDepartures(logsDisconnect: Bool) {
    var cluster = Cluster()
    let neighbour = Cluster.client("10.4.0.2")
    cluster.scene.put(1, "stock", Cluster.address, enabled: false, at: 40)
    cluster.push(3, of: 4, on: [1, 2, 3], at: 40.6)
    for node in 1...3 {
      if logsDisconnect { cluster.scene.disconnect(node, Cluster.client(), at: 70) }
      cluster.scene.change(node, "stock", Cluster.client("10.4.0.9", madeAt: 70), at: 70.1)
      cluster.scene.remove(node, "stock", neighbour, at: 70.2)
      cluster.push(3, of: 3, on: [node], at: 70.6)
      cluster.scene.change(node, "stock", neighbour, at: 80)
      cluster.push(4, of: 4, on: [node], at: 80.6)
    }
    #expect(cluster.cells(of: "10.4.0.2", at: 90) == everywhere("online"))
    #expect(cluster.cells(at: 90) == everywhere(logsDisconnect ? "gone" : "?unnamedDeparture"))
    #expect(cluster.tasks(at: 90).isEmpty)
  }

  @Test(
    "A click that is taken back keeps its deliveries after its lines are old",
    arguments: [100.0, 200, 900])
  func takenBack(end: Double) {
    var cluster = Cluster()
    for (second, shown) in [(40.0, Int32(3)), (86, 4)] {
      cluster.scene.hiddenPut(1, at: second + 0.2, api: 3)
      cluster.push(shown, of: 4, on: [1, 2, 3], at: second + 0.8)
    }
    let results = cluster.scene.judged(to: end)
    #expect(
      results.operationResults.first?.deliveries.map(\.state) == [.applied, .applied, .applied])
    #expect(
      results.findings.allSatisfy { $0.severity < .warning } && cluster.tasks(at: end).isEmpty)
  }

  @Test(
    "A node's first list shows whether it has applied a click", arguments: [Int32(3), 4],
    [70.0, 300])
  func comparedWithPeers(shown: Int32, end: Double) {
    var cluster = Cluster(hasEarlierList: false)
    cluster.push(4, of: 4, on: [2, 3], at: 2)
    cluster.scene.hiddenPut(2, at: 40.2, api: 3)
    cluster.push(3, of: 4, on: [2, 3], at: 40.8)
    cluster.push(shown, of: 4, on: [1], at: 60)
    cluster.scene.change(cluster.scene.events.count - 1) { $0.flags.insert(.forSubscriber) }
    #expect(cluster.tasks(at: end) == (shown == 4 ? ["never-arrived [1]"] : []))
  }

  @Test("A failed click names no instance if its page had some from before the logs")
  func failedClick() throws {
    var cluster = Cluster()
    for node in 1...3 {
      cluster.scene.change(node, "stock", Cluster.client("10.4.0.8", madeAt: 10), at: 11)
    }
    cluster.scene.pushAll("stock", 5, of: 5, at: 11.6)
    cluster.scene.page(1, "stock", size: 900, at: 28)
    cluster.scene.hiddenPut(1, at: 35.3, took: 2_000, status: 500)
    let click = try #require(cluster.scene.judged(to: 60).operationResults.first?.operation)
    #expect(click.kind == .write && click.candidates.isEmpty)
    #expect(click.service == cluster.scene.service("stock"))
    cluster.exit(Cluster.client(), at: 70, leaving: 4)
    #expect(cluster.tasks(at: 60) == ["unnamed []"] && cluster.tasks(at: 90) == ["unnamed []"])
  }

  @Test("Departures through a proxy are not those of one flapping provider")
  func proxiedDepartures() {
    var cluster = Cluster()
    let known = cluster.scene.client(Cluster.client("10.0.0.2", madeAt: 5))
    cluster.scene.add(1, .clientProxied, .pluginControlConnection, at: 5) {
      ($0.client, $0.name) = (known, $1.name("10.4.0.8"))
    }
    for second in 10...16 {
      let client = Cluster.client("10.0.0.2", madeAt: Double(second))
      cluster.scene.change(1, "stock", client, at: Double(second))
      cluster.scene.disconnect(1, client, at: 40)
    }
    #expect(cluster.scene.judged(to: 60).findings(.serviceFlapping).isEmpty)
  }

  @Test("A new subscriber's list does not date an offline")
  func firstSight() {
    var cluster = Cluster()
    cluster.scene.disconnect(1, Cluster.client("10.4.0.9"), at: 20)
    cluster.scene.put(2, "stock", Cluster.address, enabled: false, at: 40)
    cluster.push(3, of: 4, on: [2, 3], at: 40.6)
    cluster.push(3, of: 4, on: [1], at: 80)
    cluster.scene.change(cluster.scene.events.count - 1) { $0.flags.insert(.forSubscriber) }
    #expect(cluster.lags(at: 100) == [nil, nil, nil])
    #expect(cluster.cells(at: 70) == "offline* offline offline")
  }

  @Test("A removal on one node explains the disconnects on the others, and a missing one is a lag")
  func removal() {
    var cluster = Cluster()
    cluster.exit(Cluster.client(), at: 40, leaving: 3)
    #expect(cluster.cells(at: 50) == everywhere("gone") && cluster.tasks(at: 60).isEmpty)
    var missed = Cluster()
    missed.scene.remove(2, "stock", Cluster.client(), at: 40)
    missed.scene.disconnect(3, Cluster.client(), at: 41)
    #expect(missed.cells(at: 60) == "online gone gone")
    #expect(missed.tasks(at: 60) == ["never-arrived [1]"])
  }

  @Test("In a mass departure only the first removals and those that a node misses are operations")
  func massDeparture() {
    var cluster = Cluster()
    for number in 1...40 {
      let (client, second) = (Cluster.client("10.4.1.\(number)"), 40 + Double(number) / 100)
      cluster.scene.remove(2, "stock", client, at: second)
      cluster.scene.disconnect(3, client, at: second + 1)
      if number != 30 { cluster.scene.disconnect(1, client, at: second + 1) }
    }
    #expect(cluster.scene.judged(to: 60).operationResults.count == 4)
    #expect(cluster.cells(of: "10.4.1.30", at: 60) == "online gone gone")
    #expect(cluster.tasks(at: 60) == ["never-arrived [1]"])
  }

  @Test("Behind a proxy, the connection that leaves while hidden is that of the offline instance")
  func proxy() {
    var cluster = Cluster()
    let new = cluster.scene.client(Cluster.client("10.0.0.2", madeAt: 10))
    cluster.scene.add(1, .clientProxied, .pluginControlConnection, at: 10) {
      ($0.client, $0.name) = (new, $1.name("10.4.0.8"))
    }
    for node in 1...3 {
      cluster.scene.change(node, "stock", Cluster.client("10.0.0.2", madeAt: 10), at: 11)
    }
    cluster.scene.pushAll("stock", 5, of: 5, at: 11.6)
    cluster.scene.put(1, "stock", Cluster.address, enabled: false, at: 40)
    cluster.push(4, of: 5, on: [1, 2, 3], at: 40.6)
    cluster.exit(Cluster.client("10.0.0.2"), at: 70, leaving: 4)
    #expect(cluster.cells(at: 90) == everywhere("gone"))
    #expect(cluster.cells(of: "10.4.0.8", at: 90) == everywhere("online"))
    #expect(cluster.cells(of: "10.0.0.2", at: 90).isEmpty)
  }

  @Test(
    "A provider that reconnected after a crash stays listed until its old connection is dropped")
  func heldTwice() {
    var cluster = Cluster()
    let new = Cluster.client(madeAt: 20)
    cluster.scene.connect(2, new, at: 20)
    for node in 1...3 {
      if node != 2 { cluster.scene.synced(node, new, at: 20.5) }
      cluster.scene.change(node, "stock", new, at: 21)
    }
    cluster.scene.pushAll("stock", 4, of: 4, at: 21.6)
    cluster.exit(new, at: 40, leaving: 4)
    for node in 1...3 { cluster.scene.disconnect(node, Cluster.client(), at: 200) }
    cluster.scene.pushAll("stock", 3, of: 3, at: 200.6)
    #expect(cluster.cells(at: 60) == everywhere("online"))
    #expect(cluster.tasks(at: 60) == ["held-twice [1, 2, 3]"])
    #expect(cluster.cells(at: 220) == everywhere("gone") && cluster.tasks(at: 220).isEmpty)
    #expect(cluster.lags(at: 220) == [161, 161, 161])
  }

  @Test(
    "A node that is shut down during a removal does not lag, and one that stops later lags until then",
    arguments: [(30.0, nil), (60, 20)] as [(Double, Int?)])
  func stoppedNode(stop: Double, lag: Int?) {
    var cluster = Cluster()
    let client = Cluster.client(madeAt: 5)
    cluster.scene.connect(2, client, at: 5)
    for node in 1...3 { cluster.scene.change(node, "stock", client, at: 6) }
    cluster.scene.pushAll("stock", 5, of: 5, at: 6.6)
    cluster.scene.remove(2, "stock", client, at: 40)
    for node in 1...2 {
      cluster.scene.disconnect(node, client, at: 41)
      cluster.push(4, of: 4, on: [node], at: 41.6)
    }
    if stop > 50 { cluster.push(5, of: 5, on: [3], at: 50) }
    cluster.scene.life(3, .nodeStopping, at: stop)
    cluster.scene.life(3, .nodeStarting, at: stop + 20)
    cluster.scene.life(3, .nodeStarted, at: stop + 60)
    #expect(cluster.lags(at: 200) == [nil, nil, lag])
  }

  @Test("The task for an old connection that no line names ends when that must have expired")
  func unloggedExpiry() {
    var cluster = Cluster()
    let new = Cluster.client(madeAt: 20)
    cluster.scene.connect(2, new, at: 20)
    for node in 1...3 { cluster.scene.change(node, "stock", new, at: 21) }
    cluster.scene.pushAll("stock", 4, of: 4, at: 21.6)
    cluster.exit(new, at: 40, leaving: 4)
    #expect(cluster.tasks(at: 200) == ["held-twice [1, 2, 3]"] && cluster.tasks(at: 240).isEmpty)
  }

  @Test("Without lists, such a removal is unknown until the old connection must have expired")
  func mayBeHeldTwice() {
    var cluster = Cluster(hasEarlierList: false)
    let new = Cluster.client(madeAt: 20)
    cluster.scene.peer(2, .memberReportFailed, 1, at: 22)
    for node in 1...3 {
      cluster.scene.change(node, "stock", new, at: 21)
      cluster.scene.remove(node, "stock", new, at: 40)
    }
    #expect(cluster.cells(at: 60) == everywhere("?heldTwice"))
    #expect(cluster.cells(at: 300) == everywhere("gone*"))
  }

  @Test("A restart soon after the first line is a restart, and what precedes it no start")
  func earlyRestart() {
    var cluster = Cluster()
    cluster.scene.life(1, .nodeStopping, at: 10)
    cluster.scene.life(1, .nodeStarting, at: 30)
    cluster.scene.life(1, .nodeStarted, at: 50)
    let state = cluster.scene.judged(to: 100).clusterState
    #expect(state.nodes[NodeID(1)].restarts.count == 1)
    for node in state.servers { #expect(state.runsNormally(node, at: Scenario.at(-85))) }
  }
}
