import Primitives
import Scenarios
import Testing

@testable import Cluster
@testable import Events

@Suite("A continued replay gives the result of a new one")
struct ContinuedReplayTests {
  /// Twenty minutes of registrations, removals and requests, with lists that are sometimes wrong.
  private static func scene(_ seed: UInt64) -> Scenario {
    var random = Random(state: seed)
    var scene = Scenario(nodes: 1)
    var (held, offline) = (Set<String>(), Set<String>())
    var at = 1.0
    while at < 1_200 {
      let address = "10.0.1.\(random.below(5)):80"
      switch random.below(7) {
      case 0...2:
        held.insert(address)
        scene.change(1, "orders", address + "#true", at: at)
      case 3:
        held.remove(address)
        scene.remove(1, "orders", address + "#true", at: at)
      case let kind:
        offline.formSymmetricDifference([address])
        if kind == 4 {
          scene.hiddenPut(1, at: at)
        } else {
          scene.put(1, "orders", address, enabled: !offline.contains(address), at: at)
        }
      }
      let shown = random.below(6) == 0 ? random.below(held.count) : held.subtracting(offline).count
      if random.below(8) > 0 {
        scene.push(1, "orders", Int32(shown), of: Int32(held.count), at: at + 0.55)
      }
      at += Double(1 + random.below(random.below(3) == 0 ? 900 : 60)) / 10
    }
    return scene
  }

  private static func summary(_ replay: ServiceReplay) -> [[AnyHashable]] {
    var rows: [[AnyHashable]] = [replay.lists.map(\.at), [Set(replay.state.rememberedHosts)]]
    for one in replay.transitions {
      rows.append([one.kind, one.client, one.from, one.operation, one.wasShown])
    }
    for one in replay.revisions { rows.append([one.at, one.client, one.visibility]) }
    for (one, clients) in replay.sharedRevisions {
      rows.append([one.at, one.visibility, Set(clients.all)])
    }
    for one in replay.unexplained { rows.append([one.at, one.change, Set(one.clients.all)]) }
    for clients in [replay.base.clients, replay.state.clients] {
      rows.append([
        Set(clients.keys), Set(clients.keys(of: .shown)), Set(clients.keys(of: .hidden)),
      ])
    }
    return rows
  }

  @Test("While lines arrive, operations open and close, and old lines are folded")
  func sameAsNew() {
    var continuedPastFold = 0
    for seed in UInt64(1)...12 {
      var scene = Self.scene(seed)
      let service = scene.service("orders")
      var random = Random(state: seed)
      func check(_ cluster: ClusterState) {
        guard let continued = cluster.services.replays(service).first else { return }
        let new = ServiceReplay(
          cluster.views.views[0], operations: cluster.operations.switches(of: service),
          cluster.names)
        new.extend(to: cluster.views.observations(of: 0), cluster.names)
        #expect(Self.summary(continued) == Self.summary(new), "seed \(seed) at \(cluster.now)")
        if continued.droppedUntil > .distantPast { continuedPastFold += 1 }
      }
      _ = scene.play(
        second: { if random.below(40) == 0 { check($1) } },
        observe: { if $0.service == service, random.below(3) == 0 { check($1) } })
    }
    #expect(continuedPastFold > 0)
  }

  @Test("A client from before the logs does not restart the replay")
  func priorClient() throws {
    var scene = Scenario(nodes: 1)
    scene.isTicking = false
    let clients = (1...3).map { "\(Scenario.at(Double($0 - 900)).milliseconds)_10.0.1.\($0)_4000" }
    scene.add(1, .alive, .namingServer, at: 0)
    for at in [1.0, 100] { scene.push(1, "orders", 3, of: 3, at: at) }
    scene.change(1, "orders", "\(Scenario.at(110).milliseconds)_10.0.1.9_4000", at: 110)
    scene.push(1, "orders", 4, of: 4, at: 110.55)
    scene.remove(1, "orders", clients[0], at: 120)
    scene.push(1, "orders", 3, of: 3, at: 120.55)
    let (service, left) = (scene.service("orders"), scene.client(clients[0]))
    weak var earlier: ServiceReplay?
    let cluster = scene.play(second: {
      if $0 == Scenario.at(115) { earlier = $1.services.replays(service).first }
    })
    #expect(earlier != nil)
    let continued = try #require(cluster.services.replays(service).first)
    let new = ServiceReplay(cluster.views.views[0], operations: [], cluster.names)
    new.extend(to: cluster.views.observations(of: 0), cluster.names)
    #expect(continued === earlier && continued.base.clients[left] == .shown)
    #expect(Self.summary(continued) == Self.summary(new))
  }

  @Test("A replay does not change while a caller holds it")
  func heldReplay() {
    var scene = Self.scene(1)
    let service = scene.service("orders")
    var held: [(replay: ServiceReplay, summary: [[AnyHashable]])] = []
    _ = scene.play(observe: { event, cluster in
      guard event.kind == .push else { return }
      held += cluster.services.replays(service).map { ($0, Self.summary($0)) }
    })
    #expect(held.count > 20)
    #expect(held.allSatisfy { Self.summary($0.replay) == $0.summary })
  }

  @Test("Copies of a large client table keep their contents, and find clients by host")
  func sharedTables() {
    var random = Random(state: 5)
    let names = SymbolTable()
    let ids = (0..<200).map { names.client("17953848\(10_000 + $0)_10.0.1.\($0 % 70)_5000") }
    let states: [ServiceView.Visibility] = [.shown, .hidden, .unknown]
    var (map, model) = (ClientVisibilityMap(), [ClientID: ServiceView.Visibility]())
    var copies: [(ClientVisibilityMap, [ClientID: ServiceView.Visibility])] = []
    for _ in 0..<3_000 {
      let (id, state) = (ids[random.below(ids.count)], states[random.below(3)])
      switch random.below(60) {
      case 0: copies.append((map, model))
      case 1:
        map.setAll(state)
        model = model.mapValues { _ in state }
      case 2:
        map.doubt(state)
        model = model.mapValues { $0 == state ? .unknown : $0 }
      case 3: names.setHost(of: id, to: names.ip(ids[random.below(ids.count)]))
      case 4..<20: #expect(map.remove(id) == model.removeValue(forKey: id))
      default: (map[id], model[id]) = (state, state)
      }
    }
    for (map, model) in copies {
      #expect(Dictionary(uniqueKeysWithValues: map.map { ($0.key, $0.value) }) == model)
      for state in states { #expect(map.count(of: state) == model.values.count { $0 == state }) }
      let host = names.ip(ids[random.below(ids.count)])
      let expected = model.keys.filter { names.ip($0) == host }.map(\.rawValue).sorted()
      #expect(map.keys(at: host, names).map(\.rawValue).sorted() == expected)
    }
  }
}

extension ServiceView.State {
  var rememberedHosts: [NameID] { remembered.keys { _, _ in true } }
}
