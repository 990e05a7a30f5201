import Cluster
import Events
import Primitives
import Scenarios
import Testing

@Suite("A replay attributes each list change to its cause")
struct ReplayTests {
  static let a = "10.0.1.21:8080"
  static let b = "10.0.1.22:8080"
  static let clientA = "10.0.1.21:8080#true"
  static let clientB = "10.0.1.22:8080#true"

  /// Both instances held and shown on every node since second 1.
  static func both() -> Scenario {
    var scene = Scenario()
    for node in 1...3 {
      scene.change(node, "orders", clientA, at: 1)
      scene.change(node, "orders", clientB, at: 1.1)
      scene.push(node, "orders", 2, of: 2, at: 1.6)
    }
    return scene
  }

  // MARK: the first list

  @Test("A first list with all instances confirms the earlier additions")
  func firstAll() {
    let replay = Self.both().replay(1)
    #expect(
      replay.summary == ["appeared \(Self.clientA) 1.6", "appeared \(Self.clientB) 1.6"])
    #expect(replay.state.clients.allSatisfy { $0.value == .shown })
    #expect(replay.transitions.allSatisfy { $0.basis == .pushGap && !$0.wasShown })
  }

  @Test("An empty first list marks new instances as hidden from the start")
  func firstNone() {
    var scene = Scenario()
    scene.change(1, "orders", Self.clientA, at: 1)
    scene.push(1, "orders", 0, of: 1, at: 1.6)
    let replay = scene.replay(1)
    #expect(replay.summary == ["bornHidden \(Self.clientA) 1.6"])
    #expect(replay.state.clients.allSatisfy { $0.value == .hidden })
  }

  @Test("A partial first list leaves the visibility of all instances unknown")
  func firstSome() {
    var scene = Scenario()
    scene.change(1, "orders", Self.clientA, at: 1)
    scene.change(1, "orders", Self.clientB, at: 1)
    scene.push(1, "orders", 1, of: 2, at: 10)
    let replay = scene.replay(1)
    #expect(replay.state.clients.allSatisfy { $0.value == .unknown })
  }

  // MARK: added and removed

  @Test("A removal that is undone within half a second is never visible")
  func flicker() {
    var scene = Self.both()
    scene.remove(1, "orders", Self.clientA, at: 10)
    scene.change(1, "orders", Self.clientA, at: 10.4)
    scene.push(1, "orders", 2, of: 2, at: 10.55)
    #expect(scene.replay(1).summary(after: 5).isEmpty)
  }

  @Test("A removal that is undone after several seconds is visible")
  func absence() {
    var scene = Self.both()
    scene.remove(1, "orders", Self.clientA, at: 10)
    scene.push(1, "orders", 1, of: 1, at: 10.55)
    scene.change(1, "orders", Self.clientA, at: 15)
    scene.push(1, "orders", 2, of: 2, at: 15.55)
    let replay = scene.replay(1)
    #expect(
      replay.summary(after: 5) == ["gone \(Self.clientA) 10.55", "appeared \(Self.clientA) 15.55"])
    #expect(replay.unexplained.isEmpty)
    #expect(replay.transitions.last?.changedAt == Scenario.at(15))
  }

  @Test("An addition that is undone within half a second leaves no transition")
  func passing() {
    var scene = Self.both()
    scene.change(1, "orders", "10.0.1.23:8080#true", at: 10)
    scene.remove(1, "orders", "10.0.1.23:8080#true", at: 10.3)
    scene.push(1, "orders", 2, of: 2, at: 10.55)
    let replay = scene.replay(1)
    #expect(replay.summary(after: 5).isEmpty)
    #expect(replay.state.clients.count == 2)
  }

  @Test("A removal by disconnect is marked as such")
  func disconnect() {
    var scene = Self.both()
    scene.disconnect(1, Self.clientA, at: 10)
    scene.push(1, "orders", 1, of: 1, at: 10.55)
    let gone = scene.replay(1).transitions.last
    #expect(gone?.kind == .gone && gone?.byDisconnect == true && gone?.wasShown == true)
  }

  @Test("Without a list a change is shown 0.4 to 0.75 s after its line")
  func noSubscriber() {
    var scene = Scenario()
    scene.change(1, "orders", Self.clientA, at: 1)
    scene.remove(1, "orders", Self.clientA, at: 60)
    let replay = scene.replay(1)
    #expect(replay.summary == ["appeared \(Self.clientA) 1.4", "gone \(Self.clientA) 60.4"])
    #expect(replay.transitions.allSatisfy { $0.basis == .clientLine && $0.to - $0.from == 350 })
    #expect(replay.lists.isEmpty)
  }

  // MARK: operations

  @Test("A list that shrinks by one is attributed to the preceding offline")
  func offline() {
    var scene = Self.both()
    scene.put(2, "orders", Self.b, enabled: false, at: 10.3)
    scene.push(1, "orders", 1, of: 2, at: 11)
    let replay = scene.replay(1)
    #expect(replay.summary(after: 5) == ["hidden \(Self.clientB) 11.0 op0"])
    #expect(replay.unexplained.isEmpty)
    #expect(replay.shown == [Self.clientA: .shown, Self.clientB: .hidden])
    #expect(replay.lists.map(\.at) == [Scenario.at(1.6), Scenario.at(11)])
  }

  @Test("Several changes of a list are attributed in the order of the operations")
  func several() {
    var scene = Self.both()
    scene.put(2, "orders", Self.b, enabled: false, at: 10.1)
    scene.put(2, "orders", Self.a, enabled: false, at: 10.2)
    scene.push(1, "orders", 1, of: 2, at: 10.7)
    scene.push(1, "orders", 0, of: 2, at: 10.9)
    scene.push(3, "orders", 0, of: 2, at: 10.8)
    #expect(
      scene.replay(1).summary(after: 5) == [
        "hidden \(Self.clientB) 10.7 op0", "hidden \(Self.clientA) 10.9 op1",
      ])
    #expect(
      scene.replay(3).summary(after: 5) == [
        "hidden \(Self.clientB) 10.8 op0", "hidden \(Self.clientA) 10.8 op1",
      ])
  }

  @Test("An online shows a hidden instance again")
  func online() {
    var scene = Self.both()
    scene.put(2, "orders", Self.b, enabled: false, at: 10.1)
    scene.push(1, "orders", 1, of: 2, at: 10.7)
    scene.put(2, "orders", Self.b, enabled: true, at: 20.1)
    scene.push(1, "orders", 2, of: 2, at: 20.7)
    let replay = scene.replay(1)
    #expect(
      replay.summary(after: 5) == [
        "hidden \(Self.clientB) 10.7 op0", "shownAgain \(Self.clientB) 20.7 op1",
      ])
    #expect(replay.shown == [Self.clientA: .shown, Self.clientB: .shown])
  }

  @Test("The removal's line separates an offline from a removal in the same list")
  func mixed() {
    var scene = Self.both()
    scene.put(2, "orders", Self.b, enabled: false, at: 10.1)
    scene.remove(1, "orders", Self.clientA, at: 10.2)
    scene.push(1, "orders", 0, of: 1, at: 10.7)
    #expect(
      scene.replay(1).summary(after: 5) == [
        "gone \(Self.clientA) 10.7", "hidden \(Self.clientB) 10.7 op0",
      ])
  }

  @Test("A hidden instance that leaves was not shown, and its address is remembered")
  func hiddenLeaves() {
    var scene = Self.both()
    scene.put(2, "orders", Self.b, enabled: false, at: 10.1)
    scene.push(1, "orders", 1, of: 2, at: 10.7)
    scene.remove(1, "orders", Self.clientB, at: 20)
    scene.push(1, "orders", 1, of: 1, at: 20.55)
    let replay = scene.replay(1)
    #expect(replay.transitions.last?.wasShown == false)
    #expect(replay.unexplained.isEmpty)
    #expect(replay.state.rememberedHosts == [scene.names.ip(scene.names.address("10.0.1.22:8080"))])
  }

  @Test(
    "The list size decides whether a client at a formerly hidden address starts hidden",
    arguments: [(Int32(1), "bornHidden"), (2, "appeared")])
  func rebirth(_ shown: Int32, _ kind: String) {
    var scene = Self.both()
    scene.put(2, "orders", Self.b, enabled: false, at: 10.1)
    scene.push(1, "orders", 1, of: 2, at: 10.7)
    scene.disconnect(1, Self.clientB, at: 20)
    scene.push(1, "orders", 1, of: 1, at: 20.55)
    scene.change(1, "orders", "1795384830000_10.0.1.22_51234", at: 30)
    scene.push(1, "orders", shown, of: 2, at: 30.55)
    let replay = scene.replay(1)
    #expect(replay.summary.last == "\(kind) 1795384830000_10.0.1.22_51234 30.55")
    #expect(replay.state.rememberedHosts.isEmpty == (kind == "appeared"))
  }

  @Test("An operation whose window is closed explains nothing that comes later")
  func closed() {
    var scene = Self.both()
    scene.put(2, "orders", Self.b, enabled: false, at: 10.1)
    scene.put(2, "orders", Self.b, enabled: true, at: 12.1)
    scene.push(1, "orders", 1, of: 2, at: 60)
    let replay = scene.replay(1)
    #expect(replay.transitions.allSatisfy { $0.operation == -1 })
    #expect(replay.unexplained.count == 1)
  }

  // MARK: unexplained

  @Test("An unexplained change is attributed to the only possible instance")
  func onlyOne() {
    var scene = Scenario()
    scene.hasAccessLogs = true
    scene.change(1, "orders", Self.clientA, at: 1)
    scene.push(1, "orders", 1, of: 1, at: 1.6)
    scene.push(1, "orders", 0, of: 1, at: 10)
    scene.push(1, "orders", 1, of: 1, at: 20)
    let replay = scene.replay(1)
    #expect(
      replay.summary(after: 5) == [
        "hidden \(Self.clientA) 10.0", "shownAgain \(Self.clientA) 20.0",
      ])
    #expect(replay.unexplained.map(\.change) == [-1, 1])
  }

  @Test("An unexplained change with several possible instances lists them as candidates")
  func either() {
    var scene = Self.both()
    scene.push(1, "orders", 1, of: 2, at: 10)
    let replay = scene.replay(1)
    #expect(replay.summary(after: 5).isEmpty)
    #expect(replay.unexplained.first?.clients.count == 2)
    #expect(replay.shown == [Self.clientA: .unknown, Self.clientB: .unknown])
  }

  @Test(
    "A full or empty list makes the visibility of all instances known again",
    arguments: [(Int32(2), ServiceView.Visibility.shown), (0, .hidden)])
  func resync(_ shown: Int32, _ state: ServiceView.Visibility) {
    var scene = Self.both()
    scene.push(1, "orders", 1, of: 2, at: 10)
    scene.push(1, "orders", shown, of: 2, at: 20)
    #expect(scene.replay(1).shown == [Self.clientA: state, Self.clientB: state])
  }

  @Test("On 2.0.3, which logs no published size, a shrinking list still shows the offline")
  func withoutSizes() {
    var scene = Scenario()
    scene.change(1, "orders", Self.clientA, at: 1)
    scene.push(1, "orders", 1, of: nil, at: 1.6)
    scene.put(2, "orders", Self.a, enabled: false, at: 10.1)
    scene.push(1, "orders", 0, of: nil, at: 10.7)
    scene.remove(1, "orders", Self.clientA, at: 30)
    scene.push(1, "orders", 0, of: nil, at: 30.6)
    let replay = scene.replay(1)
    #expect(
      replay.summary(after: 5) == ["hidden \(Self.clientA) 10.7 op0", "gone \(Self.clientA) 30.6"])
    #expect(replay.transitions.last?.wasShown == false)
  }

  // MARK: 1.x

  @Test("Datum lines show both registration and visibility")
  func datum() {
    var scene = Scenario()
    scene.datum(1, .datumAdded, "orders", Self.a, at: 1)
    scene.datum(1, .datumDisabled, "orders", Self.a, at: 10)
    scene.datum(1, .datumDisabled, "orders", Self.a, at: 10.4)
    scene.datum(1, .datumEnabled, "orders", Self.a, at: 20)
    scene.datum(1, .datumEnabled, "orders", Self.a, at: 20.4)
    scene.datum(1, .datumRemoved, "orders", Self.a, at: 30)
    scene.datum(1, .datumRemoved, "orders", Self.a, at: 30.4)
    let replay = scene.replay(1)
    #expect(
      replay.summary == [
        "appeared \(Self.a) 0.98", "hidden \(Self.a) 9.98", "shownAgain \(Self.a) 19.98",
        "gone \(Self.a) 29.98",
      ])
    #expect(replay.transitions.map(\.wasShown) == [false, true, false, true])
    #expect(replay.transitions.allSatisfy { $0.basis == .datum })
  }

  @Test("An instance added and disabled by the same datum starts hidden")
  func datumBorn() {
    var scene = Scenario()
    scene.datum(1, .datumAdded, "orders", Self.a, at: 1)
    scene.datum(1, .datumDisabled, "orders", Self.a, at: 1)
    scene.datum(1, .datumRemoved, "orders", Self.a, at: 5)
    let replay = scene.replay(1)
    #expect(replay.summary == ["bornHidden \(Self.a) 0.98", "gone \(Self.a) 4.98"])
    #expect(replay.transitions.last?.wasShown == false)
  }

  @Test("On a node with the v2 core datum lines are only the copy kept for an upgrade")
  func doubleWrite() {
    var scene = Scenario()
    scene.change(1, "orders", Self.clientA, at: 1)
    scene.datum(1, .datumAdded, "orders", Self.a, at: 5.2)
    #expect(scene.replay(1).summary == ["appeared \(Self.clientA) 1.4"])
  }

  // MARK: queries

  @Test("The surrounding transitions show whether an instance was held at a moment")
  func held() throws {
    var scene = Self.both()
    scene.withdraw("orders", Self.clientA, owner: 1, at: 20, list: 1)
    scene.delete(1, "orders", Self.a, by: .curl("10.0.9.8"), at: 60)
    let clusterState = scene.play()
    let replay = try #require(clusterState.services.replays(scene.service("orders")).first)
    let operation = clusterState.operations[0]
    #expect(replay.held(operation, at: Scenario.at(10), clusterState.names))
    #expect(!replay.held(operation, at: Scenario.at(30), clusterState.names))
    #expect(!replay.held(operation, at: Scenario.at(0), clusterState.names))
    #expect(!replay.heldByConnection(operation, at: Scenario.at(10), clusterState.names))
  }

  @Test(
    "A request matches gRPC clients on its host, but not HTTP clients on other ports"
  )
  func matching() throws {
    var scene = Scenario()
    let connection = scene.client("1795384830000_10.0.1.21_51234")
    let same = scene.client(Self.clientA)
    let other = scene.client("10.0.1.21:9090#true")
    scene.change(1, "orders", "1795384830000_10.0.1.21_51234", at: 1)
    scene.delete(1, "orders", Self.a, by: .curl("10.0.9.8"), at: 60)
    let clusterState = scene.play()
    let operation = clusterState.operations[0]
    #expect(operation.isAbout(connection, clusterState.names))
    #expect(operation.isAbout(same, clusterState.names))
    #expect(!operation.isAbout(other, clusterState.names))
    let replay = try #require(clusterState.services.replays(scene.service("orders")).first)
    #expect(replay.heldByConnection(operation, at: Scenario.at(30), clusterState.names))
  }
}
