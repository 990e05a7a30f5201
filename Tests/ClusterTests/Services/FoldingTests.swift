import Cluster
import Events
import Primitives
import Scenarios
import Testing

@Suite("Folding old observations does not change the final state")
struct FoldingTests {
  /// One generated observation of the test service.
  private struct GeneratedObservation {
    var event: Event
    var kind: ServiceObservation.Kind
    var lag: Int64 = 0
    var marks: ServiceViews.ObservationFlags = []

    /// When the change happened.
    var at: Instant { event.at - lag }

    func append(_ views: inout ServiceViews, view: Int) {
      var lent = event
      views.append(&lent, kind, lag: lag, marks: marks, view: view)
    }
  }

  /// Longest delay from rebuilding a list to logging it, in ms.
  private static let maxLagMs = 500

  /// Generates a random history of one service on one node, with clients, 1.x instances and pushed lists.
  private static func life(_ seed: UInt64) -> (lines: [GeneratedObservation], names: SymbolTable) {
    var random = Random(state: seed)
    var scene = Scenario(nodes: 1)
    let service = scene.service("orders")
    let ids = [
      "10.0.1.1:80#true", "10.0.1.2:80#true", "10.0.1.3:80#true", "1795384800001_10.0.1.1_5000",
      "1795384800002_10.0.1.4_5000",
    ]
    let clients = ids.map { scene.client($0) }
    let instances = ["10.0.1.8:80", "10.0.1.9:80"].map { scene.instance("orders", $0) }
    scene.add(1, .alive, .remote, at: 0)
    var event = scene.events[0]
    var held: Set<Int> = []
    var at: Int64 = 0
    var all: [GeneratedObservation] = []
    for _ in 0..<(20 + random.below(60)) {
      at += Int64(30 + random.below(random.below(4) == 0 ? 6_000 : 700))
      event.at = Scenario.start + at
      let index = random.below(clients.count)
      switch random.below(10) {
      case 0...2:
        held.insert(index)
        event.client = clients[index]
        all.append(GeneratedObservation(event: event, kind: .add))
      case 3...4:
        held.remove(index)
        let marks: ServiceViews.ObservationFlags = random.below(2) == 0 ? .byDisconnect : []
        event.client = clients[index]
        all.append(GeneratedObservation(event: event, kind: .remove, marks: marks))
      case 5:
        let kinds: [ServiceObservation.Kind] = [
          .datumAdded, .datumRemoved, .datumEnabled, .datumDisabled,
        ]
        let kind = kinds[random.below(4)]
        event.instance = instances[random.below(2)]
        all.append(GeneratedObservation(event: event, kind: kind))
      default:
        event.c = Int32(random.below(held.count + 1))
        event.d = random.below(5) == 0 ? -1 : Int32(held.count)
        all.append(
          GeneratedObservation(event: event, kind: .push, lag: Int64(random.below(Self.maxLagMs))))
      }
    }
    _ = service
    return (all, scene.names)
  }

  private static func summary(_ state: ServiceView.State) -> [String] {
    let clients = state.clients.map { "client \($0.key.rawValue) \($0.value)" }
    let instances = state.instances.map { "instance \($0.key.rawValue) \($0.value)" }
    let remembered = state.rememberedHosts.map { "remembered \($0.rawValue)" }
    return (clients + instances + remembered).sorted() + ["\(state.published) \(state.delivered)"]
  }

  @Test("Folding at random moments gives the same final state as not folding")
  func anyMoment() {
    for seed in UInt64(1)...150 {
      let (lines, names) = Self.life(seed)
      var whole = ServiceViews(nodeCount: 3)
      let one = whole.slot(ServiceID(1), NodeID(1))
      for each in lines { each.append(&whole, view: one) }
      let expected = Self.summary(whole.replay(one, names: names).state)
      var random = Random(state: seed &* 77)
      for _ in 0..<4 {
        var views = ServiceViews(nodeCount: 3)
        _ = views.slot(ServiceID(9), NodeID(1))
        let view = views.slot(ServiceID(1), NodeID(1))
        for each in lines {
          each.append(&views, view: view)
          if random.below(5) == 0 {
            views.fold(
              at: each.event.at + ServiceView.retentionMs
                - Int64(Self.maxLagMs + random.below(3_000)),
              operations: OperationStore(), names: names)
          }
        }
        let kept = views.observationCount
        #expect(
          Self.summary(views.replay(view, names: names).state) == expected,
          "seed \(seed), \(kept) of \(lines.count) kept")
      }
    }
  }

  @Test("Observations survive packing and unpacking")
  func packing() throws {
    var scene = Scenario(nodes: 2)
    scene.add(2, .alive, .namingPush, at: 3)
    var event = scene.events[0]
    event.at = event.written + 17
    event.ordinal = 3
    event.client = ClientID(7)
    event.instance = InstanceID(9)
    event.c = 5
    event.d = -1
    var views = ServiceViews(nodeCount: 3)
    let view = views.slot(ServiceID(1), NodeID(2))
    views.append(&event, .add, view: view)
    views.append(&event, .remove, marks: .byDisconnect, view: view)
    views.append(&event, .datumRemoved, marks: .isFromBefore, view: view)
    views.append(&event, .restart, view: view)
    views.append(&event, .push, lag: 40, view: view)
    let given = views.observations(of: view)
    #expect(given.allSatisfy { $0.event == Citation(event) })
    #expect(given.map(\.kind) == [.push, .add, .remove, .datumRemoved, .restart])
    #expect(given.map { event.at - $0.at } == [40, 0, 0, 0, 0])
    #expect(given.map(\.client.rawValue) == [0, 7, 7, 0, 0])
    #expect(given.map(\.instance.rawValue) == [0, 0, 0, 9, 0])
    #expect(given.map(\.byDisconnect) == [false, false, true, false, false])
    #expect(given.map(\.isFromBefore) == [false, false, false, true, false])
    let list = try #require(given.first)
    #expect(list.published == -1 && list.delivered == 5)
  }

  @Test("Late observations are sorted by time")
  func disorder() {
    let (lines, names) = Self.life(9)
    var views = ServiceViews(nodeCount: 3)
    let view = views.slot(ServiceID(1), NodeID(1))
    var pairs = lines
    for index in stride(from: 0, to: pairs.count - 1, by: 2) { pairs.swapAt(index, index + 1) }
    for one in pairs { one.append(&views, view: view) }
    #expect(views.observations(of: view).map(\.at) == lines.map(\.at).sorted())
    var whole = ServiceViews(nodeCount: 3)
    _ = whole.slot(ServiceID(1), NodeID(1))
    for one in lines { one.append(&whole, view: 0) }
    #expect(
      Self.summary(views.replay(view, names: names).state)
        == Self.summary(whole.replay(0, names: names).state))
  }

  /// Partitions are folded in rotation, so each argument closes the operation at a different point of it.
  @Test(
    "An instance stays hidden after its offline and lists have been folded",
    arguments: 0..<10)
  func afterOperations(_ second: Int) {
    var scene = ReplayTests.both()
    scene.put(2, "orders", ReplayTests.b, enabled: false, at: Double(10 + second) + 0.3)
    scene.pushAll("orders", 1, of: 2, at: Double(11 + second))
    scene.remove(1, "orders", ReplayTests.clientB, at: 900)
    scene.push(1, "orders", 1, of: 1, at: 900.6)
    let early = scene.replay(1, to: 890)
    #expect(early.shown == [ReplayTests.clientA: .shown, ReplayTests.clientB: .hidden])
    #expect(early.clusterState.tableSizes.observations == 0)
    #expect(early.clusterState.tableSizes.operations == 0)
    let late = scene.replay(1)
    #expect(late.summary == ["gone \(ReplayTests.clientB) 900.6"])
    #expect(late.transitions.first?.wasShown == false)
    #expect(late.unexplained.isEmpty)
  }

  @Test("Only the observations that the oldest open operation needs are retained")
  func neverQuiet() {
    var scene = ReplayTests.both()
    for round in 0..<40 {
      let at = 100 + Double(round) * 180
      let off = round % 2 == 0
      scene.put(2, "orders", ReplayTests.b, enabled: !off, at: at)
      scene.pushAll("orders", off ? 1 : 2, of: 2, at: at + 0.7)
    }
    let clusterState = scene.play(to: 7_200)
    #expect(clusterState.tableSizes.operations <= 5)
    #expect(clusterState.tableSizes.observations <= 18)
    let shown = scene.replay(2).shown
    #expect(shown == [ReplayTests.clientA: .shown, ReplayTests.clientB: .shown])
  }
}
