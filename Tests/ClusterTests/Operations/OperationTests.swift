import Cluster
import Events
import Primitives
import Scenarios
import Testing

@Suite("A request and its forwarded copy form one operation")
struct OperationTests {
  static let a = "10.0.1.21:8080"
  static let b = "10.0.1.22:8080"

  private static func all(_ scene: Scenario, to end: Double? = nil) -> [Operation] {
    scene.play(to: end).operations.all
  }

  // MARK: kinds

  @Test(
    "The kind of a removal depends on the caller",
    arguments: [
      (Caller.client("10.0.1.21"), Operation.Kind.deregister),
      (.curl("10.0.1.21"), .deregister), (.curl("10.0.9.8"), .delete), (.console, .delete),
    ])
  func removals(_ caller: Caller, _ kind: Operation.Kind) {
    var scene = Scenario()
    scene.delete(1, "orders", Self.a, by: caller, at: 10)
    #expect(Self.all(scene).map(\.kind) == [kind])
  }

  @Test("A removal through the client API is a deregistration, whatever the user agent")
  func clientInterface() {
    var scene = Scenario()
    scene.request(
      1, .deregister, scene.instance("orders", Self.a), by: .curl("10.0.9.8"), at: 10,
      api: 3, isOfClientInterface: true)
    scene.request(
      1, .deregister, scene.instance("orders", Self.b), by: .curl("10.0.9.8"), at: 30, api: 3)
    #expect(Self.all(scene).map(\.kind) == [.deregister, .delete])
  }

  @Test("A PUT is an offline, an online or an unidentified write; other updates are ignored")
  func puts() {
    var scene = Scenario()
    scene.put(1, "orders", Self.a, enabled: false, at: 10)
    scene.put(1, "orders", Self.a, enabled: true, at: 20)
    scene.hiddenPut(1, at: 30)
    scene.request(1, .update, scene.instance("orders", Self.a), by: .console, at: 40)
    #expect(Self.all(scene).map(\.kind) == [.offline, .online, .write])
  }

  @Test("The loopback request with which 1.x expires an instance is not an operation")
  func loopback() {
    var scene = Scenario()
    scene.request(
      1, .deregister, scene.instance("orders", Self.a), by: .curl("127.0.0.1"), at: 10,
      flags: [.loopback, .forwarded])
    #expect(Self.all(scene).isEmpty)
  }

  @Test("A gRPC deregistration is an operation only on the node with the connection")
  func grpc() {
    var scene = Scenario()
    let id = "1795384800000_10.0.1.30_5000"
    scene.publish("orders", id, owner: 2, at: 1)
    scene.withdraw("orders", id, owner: 2, at: 20)
    let all = Self.all(scene)
    #expect(all.map(\.kind) == [.deregister])
    #expect(all.first?.via == .grpc && all.first?.requested?.node == NodeID(2))
    #expect(all.first?.client == scene.client(id))
  }

  @Test("A copy that a peer sends back does not make the connection that peer's")
  func sentBack() {
    var scene = Scenario()
    let id = "1795384800000_10.0.1.30_5000"
    scene.publish("orders", id, owner: 2, at: 1)
    scene.synced(2, id, at: 7)
    scene.withdraw("orders", id, owner: 2, at: 20)
    #expect(Self.all(scene).map { $0.requested?.node } == [NodeID(2)])
  }

  @Test("Without naming-distro.log a connection cannot be distinguished from its copies")
  func grpcWithoutDistro() {
    var scene = Scenario()
    scene.isTicking = false
    let id = "1795384800000_10.0.1.30_5000"
    for node in 1...3 {
      scene.connect(node, id, at: 1)
      scene.change(node, "orders", id, at: 1)
      scene.remove(node, "orders", id, at: node == 2 ? 20 : 21.1)
    }
    #expect(Self.all(scene).isEmpty)
  }

  @Test("A connection that ends deregisters nothing")
  func disconnect() {
    var scene = Scenario()
    let id = "1795384800000_10.0.1.30_5000"
    scene.publish("orders", id, owner: 2, at: 1)
    scene.disconnect(2, id, at: 20)
    #expect(Self.all(scene).isEmpty)
  }

  // MARK: joining

  @Test(
    "A forwarded copy is joined with its request in either order",
    arguments: [true, false])
  func joined(_ copyFirst: Bool) throws {
    var scene = Scenario()
    if copyFirst {
      scene.put(2, "orders", Self.a, enabled: false, by: .node(1), at: 10.2, took: 6)
    }
    scene.put(1, "orders", Self.a, enabled: false, at: 10.3, took: 30)
    if !copyFirst {
      scene.put(2, "orders", Self.a, enabled: false, by: .node(1), at: 10.2, took: 6)
    }
    let all = Self.all(scene)
    #expect(all.count == 1)
    let one = try #require(all.first)
    #expect(one.requested?.node == NodeID(1) && one.executed?.node == NodeID(2))
    #expect(one.via == .console && scene.names.text(one.remote) == "10.0.9.9")
    #expect(one.evidence.count == 2 && one.identified == .proved)
    #expect(one.span?.node == NodeID(2))
  }

  @Test(
    "The forwarded copy identifies a console form without a logged body", arguments: [true, false])
  func hiddenForm(_ copyFirst: Bool) {
    var scene = Scenario()
    if copyFirst { scene.put(2, "orders", Self.a, enabled: false, by: .node(1), at: 10.2) }
    scene.hiddenPut(1, at: 10.3, took: 40)
    if !copyFirst { scene.put(2, "orders", Self.a, enabled: false, by: .node(1), at: 10.2) }
    let clusterState = scene.play()
    let all = clusterState.operations.all
    #expect(all.map(\.kind) == [.offline])
    #expect(all.first?.instance == scene.instance("orders", Self.a))
    #expect(clusterState.operations.hidden.isEmpty)
    #expect(clusterState.operations.of(scene.service("orders")).count == 1)
  }

  @Test(
    "A request that times out while its copy succeeds is one failed operation")
  func lateCopy() {
    var scene = Scenario()
    scene.put(1, "orders", Self.a, enabled: false, at: 12.1, took: 2_007, status: 500)
    scene.put(2, "orders", Self.a, enabled: false, by: .node(1), at: 15.2, took: 5_107)
    let all = Self.all(scene)
    #expect(all.count == 1)
    #expect(all.first?.status == 500 && all.first?.executed?.status == 200)
  }

  @Test("A copy that begins after the request has ended is a separate operation")
  func tooLate() {
    var scene = Scenario()
    scene.put(1, "orders", Self.a, enabled: false, at: 10, took: 20)
    scene.put(2, "orders", Self.a, enabled: false, by: .node(1), at: 14, took: 6)
    #expect(Self.all(scene).count == 2)
  }

  @Test("In a burst of equal writes each request has its own copy")
  func burst() {
    var scene = Scenario()
    for round in 0..<3 {
      let at = 10 + Double(round) * 3
      scene.put(1, "orders", Self.a, enabled: false, at: at + 0.1, took: 30)
      scene.put(2, "orders", Self.a, enabled: false, by: .node(1), at: at + 0.1, took: 6)
    }
    let all = Self.all(scene)
    #expect(all.count == 3)
    #expect(all.allSatisfy { $0.requested != nil && $0.executed != nil })
    for operation in all {
      let requested: Instant = operation.requested?.evidence.at ?? .distantPast
      let executed: Instant = operation.executed?.evidence.at ?? .distantFuture
      let delay: Int64 = abs(requested - executed)
      #expect(delay < 1_000)
    }
  }

  @Test(
    "A copy is joined with the request of the node that forwarded it, whichever line comes first",
    arguments: [(10.9, 11.1, 11.1), (10.9, 10.9, 11.1), (11.1, 10.9, 11.1)], [1, 3])
  func forwarder(_ end: (other: Double, copy: Double, own: Double), forwarder: Int) {
    var scene = Scenario()
    scene.hiddenPut(4 - forwarder, at: end.other, took: 40)
    scene.put(2, "orders", Self.a, enabled: false, by: .node(forwarder), at: end.copy, took: 30)
    scene.hiddenPut(forwarder, at: end.own, took: 300)
    let all = Self.all(scene)
    #expect(all.count == 2)
    #expect(all.first { $0.executed != nil }?.requested?.node == NodeID(UInt16(forwarder)))
  }

  @Test("Console forms in the same second are each joined with at most one copy")
  func hiddenBurst() {
    var scene = Scenario()
    for _ in 0..<3 { scene.hiddenPut(1, at: 10.4, took: 50) }
    scene.put(2, "orders", Self.a, enabled: false, by: .node(1), at: 10.4, took: 6)
    scene.put(2, "orders", Self.b, enabled: false, by: .node(1), at: 10.4, took: 6)
    let clusterState = scene.play()
    #expect(clusterState.operations.all.count == 3)
    #expect(clusterState.operations.all.filter { $0.executed != nil }.count == 2)
    #expect(clusterState.operations.hidden.count == 1)
  }

  @Test(
    "Different instances are never joined, nor an online with an offline, nor two lines of one node"
  )
  func apart() {
    var scene = Scenario()
    scene.put(1, "orders", Self.a, enabled: false, at: 10.1)
    scene.put(2, "orders", Self.b, enabled: false, by: .node(1), at: 10.1)
    scene.put(1, "orders", Self.a, enabled: true, at: 20.1)
    scene.put(2, "orders", Self.a, enabled: false, by: .node(1), at: 20.1)
    scene.put(1, "orders", Self.a, enabled: false, at: 30.1)
    scene.put(1, "orders", Self.a, enabled: false, by: .node(1), at: 30.1)
    #expect(Self.all(scene).count == 6)
  }

  @Test("A request waits at most 15 s for its forwarded copy")
  func waiting() {
    var scene = Scenario()
    scene.put(1, "orders", Self.a, enabled: false, at: 10, took: 20)
    scene.put(2, "orders", Self.a, enabled: false, by: .node(1), at: 40, took: 30_000)
    #expect(Self.all(scene).count == 2)
  }

  // MARK: windows

  @Test("The next operation on the instance ends the window of the one before it")
  func closing() {
    var scene = Scenario()
    scene.put(1, "orders", Self.a, enabled: false, at: 10, took: 0)
    scene.put(1, "orders", Self.b, enabled: true, at: 15, took: 0)
    scene.put(1, "orders", Self.a, enabled: true, at: 20, took: 0, status: 500)
    scene.put(1, "orders", Self.a, enabled: true, at: 30, took: 0)
    let clusterState = scene.play()
    let one = clusterState.operations[0]
    #expect(one.closedBy == .online)
    #expect(one.closedAt == Scenario.at(30) - 5)
    #expect(clusterState.operations[3].closedAt == nil)
    #expect(clusterState.requests.windowEnd(one) == Scenario.at(30) - 5)
  }

  @Test("An operation stays open for ten minutes unless another one follows")
  func window() {
    var scene = Scenario()
    scene.put(1, "orders", Self.a, enabled: false, at: 10, took: 0)
    let open = scene.play(to: 605)
    #expect(
      open.requests.windowEnd(open.operations[0]) == (open.operations[0].span?.to ?? .distantPast)
        + 600_000)
    #expect(open.operations.of(scene.service("orders")).count == 1)
    #expect(scene.play(to: 900).operations.of(scene.service("orders")).isEmpty)
  }
}
