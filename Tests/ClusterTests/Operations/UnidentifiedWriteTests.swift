import Cluster
import Events
import Primitives
import Scenarios
import Testing

@Suite("Identifying writes whose body was not logged")
struct UnidentifiedWriteTests {
  /// 10.88.0.2:8080 belongs to node 1, 10.0.1.21:8080 to node 2, 10.88.0.1:8080 to node 3 (captured owners).
  static let own = "10.88.0.2:8080"
  static let second = "10.88.0.5:8080"
  static let others = "10.0.1.21:8080"

  private static func scene(_ addresses: [String], _ service: String = "orders") -> Scenario {
    var scene = Scenario()
    add(&scene, addresses, service)
    return scene
  }

  private static func add(_ scene: inout Scenario, _ addresses: [String], _ service: String) {
    for node in 1...3 {
      for address in addresses { scene.change(node, service, address + "#true", at: 1) }
      let count = Int32(addresses.count)
      scene.push(node, service, count, of: count, at: 1.6)
    }
  }

  @Test("A single list that shrinks without another cause identifies an offline")
  func byList() throws {
    var scene = Self.scene([Self.own])
    scene.hiddenPut(1, at: 30.2, took: 40)
    scene.pushAll("orders", 0, of: 1, at: 31)
    let clusterState = scene.play(to: 45)
    let one = try #require(clusterState.operations.all.first)
    #expect(one.kind == .offline && one.identified == .likely)
    #expect(one.instance == scene.instance("orders", Self.own))
    #expect(one.evidence.count == 4)
    #expect(clusterState.operations.hidden.isEmpty)
    #expect(clusterState.deliveries.all(of: one).map(\.state) == [.applied, .applied, .applied])
  }

  @Test("A list that grows identifies an online")
  func online() {
    var scene = Self.scene([Self.own])
    scene.put(1, "orders", Self.own, enabled: false, at: 30.2)
    scene.pushAll("orders", 0, of: 1, at: 31)
    scene.hiddenPut(1, at: 60.2, took: 40)
    scene.pushAll("orders", 1, of: 1, at: 61)
    let all = scene.play(to: 75).operations.all
    #expect(all.map(\.kind) == [.offline, .online])
    #expect(all.first?.closedBy == .online)
  }

  @Test("A list that shrinks because an instance left identifies nothing")
  func explained() {
    var scene = Self.scene([Self.own, Self.second])
    scene.hiddenPut(1, at: 30.2, took: 40)
    for node in 1...3 { scene.remove(node, "orders", Self.own + "#true", at: 30.5) }
    scene.pushAll("orders", 1, of: 1, at: 31)
    let clusterState = scene.play(to: 45)
    #expect(clusterState.operations.all.first?.kind == .write)
    #expect(clusterState.operations.hidden.count == 1)
  }

  @Test("Two instances owned by the receiving node both remain candidates")
  func candidates() throws {
    var scene = Self.scene([Self.own, Self.second])
    scene.hiddenPut(1, at: 30.2, took: 40)
    scene.pushAll("orders", 1, of: 2, at: 31)
    let one = try #require(scene.play(to: 45).operations.all.first)
    #expect(one.kind == .write)
    #expect(
      Set(one.candidates.map(\.instance))
        == [scene.instance("orders", Self.own), scene.instance("orders", Self.second)])
    #expect(one.candidates.allSatisfy { $0.kind == .offline && $0.certainty == .possible })
  }

  @Test("An instance of another owner is ruled out, since the request was not forwarded")
  func ownership() throws {
    var scene = Self.scene([Self.own, Self.others])
    scene.hiddenPut(1, at: 30.2, took: 40)
    scene.pushAll("orders", 1, of: 2, at: 31)
    let one = try #require(scene.play(to: 45).operations.all.first)
    #expect(one.kind == .offline && one.instance == scene.instance("orders", Self.own))
  }

  @Test("Ownership is ignored for the 3.x console, which does not forward")
  func consoleOf3() throws {
    var scene = Self.scene([Self.own, Self.others])
    scene.hiddenPut(1, at: 30.2, took: 40, api: 3)
    scene.pushAll("orders", 1, of: 2, at: 31)
    let one = try #require(scene.play(to: 45).operations.all.first)
    #expect(one.kind == .write && one.candidates.count == 2)
  }

  @Test("Ownership uses the member list at the time of the write")
  func membersOfTheTime() throws {
    var scene = Self.scene([Self.own, Self.others])
    // Node 1 owns both at first; the member list recovers two seconds after the write, before it is checked.
    for node in 1...3 { scene.list(node, [1], from: [1, 2, 3], at: 5) }
    scene.hiddenPut(1, at: 30.2, took: 40)
    scene.pushAll("orders", 1, of: 2, at: 31)
    for node in 1...3 { scene.list(node, [1, 2, 3], from: [1], at: 32) }
    let one = try #require(scene.play(to: 45).operations.all.first)
    #expect(one.kind == .write && one.candidates.count == 2)
  }

  @Test("Two simultaneous writes both stay unidentified")
  func rivals() {
    var scene = Self.scene([Self.own])
    scene.hiddenPut(1, at: 30.2, took: 40)
    scene.hiddenPut(1, at: 31.2, took: 40)
    scene.pushAll("orders", 0, of: 1, at: 31.4)
    let all = scene.play(to: 45).operations.all
    #expect(all.map(\.kind) == [.write, .write])
    #expect(all.allSatisfy { $0.candidates.map(\.instance) == [scene.namedInstance(Self.own)] })
  }

  @Test("If two services changed, the operator's console page decides")
  func pageDecides() {
    var scene = Self.scene([Self.own])
    Self.add(&scene, [Self.second], "payments")
    scene.page(1, "payments", size: 400, at: 20)
    scene.hiddenPut(1, at: 30.2, took: 40)
    scene.pushAll("orders", 0, of: 1, at: 31)
    scene.pushAll("payments", 0, of: 1, at: 31.2)
    let one = scene.play(to: 45).operations.all.first
    #expect(one?.kind == .offline && one?.service == scene.serviceID("payments"))
  }

  @Test("If two services changed and no page was read, the write stays unidentified")
  func noPage() {
    var scene = Self.scene([Self.own])
    Self.add(&scene, [Self.second], "payments")
    scene.hiddenPut(1, at: 30.2, took: 40)
    scene.pushAll("orders", 0, of: 1, at: 31)
    scene.pushAll("payments", 0, of: 1, at: 31.2)
    let one = scene.play(to: 45).operations.all.first
    #expect(one?.kind == .write && one?.candidates.isEmpty == true)
  }

  @Test("A list that changed before the write is not attributed to it")
  func before() {
    var scene = Self.scene([Self.own])
    scene.hasAccessLogs = true
    scene.pushAll("orders", 0, of: 1, at: 28)
    scene.hiddenPut(1, at: 30.2, took: 40)
    #expect(scene.play(to: 45).operations.all.first?.kind == .write)
  }

  @Test("A failed write was meant for the only instance of the page read before it")
  func failed() throws {
    var scene = Self.scene([Self.own])
    scene.page(1, "orders", size: 400, at: 20)
    scene.hiddenPut(1, at: 30.2, took: 40, status: 500)
    let one = try #require(scene.play(to: 45).operations.all.first)
    #expect(one.kind == .offline && one.identified == .likely)
    #expect(one.instance == scene.instance("orders", Self.own))
  }

  @Test(
    "A write that raft rejected targeted an instance of the receiving node"
  )
  func refusedByRaft() throws {
    var scene = Self.scene([Self.own, Self.others])
    scene.page(1, "orders", size: 400, at: 20)
    scene.hiddenPut(1, at: 30.2, took: 5_000, status: 500)
    let unknown = try #require(scene.play(to: 45).operations.all.first)
    #expect(unknown.kind == .write && unknown.candidates.count == 2)
    scene.add(1, .raftApplyFailed, .namingServer, at: 30.1)
    let one = try #require(scene.play(to: 45).operations.all.first)
    #expect(one.kind == .offline && one.instance == scene.instance("orders", Self.own))
  }

  @Test("An instance stays a candidate if its owner's logs were not read")
  func unreadOwner() throws {
    var scene = Scenario(nodes: 1)
    scene.members = (1...3).map { "10.77.0.\($0):8848" }
    for address in [Self.own, Self.others] {
      scene.change(1, "orders", address + "#true", at: 1)
    }
    scene.push(1, "orders", 2, of: 2, at: 1.6)
    scene.hiddenPut(1, at: 30.2, took: 40)
    scene.push(1, "orders", 1, of: 2, at: 31)
    let one = try #require(scene.play(to: 45).operations.all.first)
    #expect(one.kind == .write && one.candidates.count == 2)
  }

  @Test("On 1.x a datum line during the request identifies the write")
  func byDatum() throws {
    var scene = Scenario()
    scene.datumAll(.datumAdded, "orders", Self.own, owner: 1, at: 1)
    scene.hiddenPut(1, at: 30.4, took: 300)
    scene.datumAll(.datumDisabled, "orders", Self.own, owner: 1, at: 30.3)
    let one = try #require(scene.play(to: 45).operations.all.first)
    #expect(one.kind == .offline && one.instance == scene.instance("orders", Self.own))
    #expect(one.identified == .likely)
  }

  @Test("Two datum changes during one request leave it unidentified")
  func twoFlips() {
    var scene = Scenario()
    for address in [Self.own, Self.second] {
      scene.datumAll(.datumAdded, "orders", address, owner: 1, at: 1)
    }
    scene.hiddenPut(1, at: 30.4, took: 300)
    scene.datum(1, .datumDisabled, "orders", Self.own, at: 30.2)
    scene.datum(1, .datumDisabled, "orders", Self.second, at: 30.3)
    #expect(scene.play(to: 45).operations.all.first?.kind == .write)
  }

  @Test(
    "A write identified by gRPC client gets its instance from a later line"
  )
  func named() throws {
    var scene = Scenario()
    let id = "1795384800000_10.0.1.30_5000"
    scene.publish("orders", id, owner: 2, at: 1)
    scene.hiddenPut(1, at: 30.2, took: 40, api: 3)
    scene.pushAll("orders", 0, of: 1, at: 31)
    let early = try #require(scene.play(to: 45).operations.all.first)
    #expect(early.kind == .offline && early.instance.isNone && early.client == scene.client(id))
    for node in 1...3 { scene.disconnect(node, id, at: 50) }
    scene.forget(3, "orders", "10.0.1.30:8080", at: 112)
    let late = try #require(scene.play(to: 120).operations.all.first)
    #expect(late.instance == scene.instance("orders", "10.0.1.30:8080"))
  }

  @Test("With two instances at the client's address, only the client is identified")
  func unnamed() throws {
    var scene = Scenario()
    let id = "1795384800000_10.0.1.30_5000"
    scene.publish("orders", id, owner: 2, at: 1)
    scene.hiddenPut(1, at: 30.2, took: 40, api: 3)
    scene.pushAll("orders", 0, of: 1, at: 31)
    scene.post(1, "orders", "10.0.1.30:8080", by: .client("10.0.1.30"), at: 60, status: 500)
    scene.post(1, "orders", "10.0.1.30:9090", by: .client("10.0.1.30"), at: 60, status: 500)
    let one = try #require(scene.play(to: 70).operations.all.first)
    #expect(one.instance.isNone && one.client == scene.client(id))
  }
}

extension Scenario {
  /// The instance of `orders` at `address`.
  func namedInstance(_ address: String) -> InstanceID {
    var copy = self
    return copy.instance("orders", address)
  }

  /// A service of the public namespace.
  func serviceID(_ name: String) -> ServiceID {
    var copy = self
    return copy.service(name)
  }
}
