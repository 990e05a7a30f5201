import Primitives
import Testing

@testable import Events

@Suite("The cost per pair of nodes is independent of the cluster size")
struct LargeClusterTests {
  private static let nodes = 12

  /// Simulates every node syncing one client to each other node, with a delay of 5 ms.
  private func play(_ pairing: inout RecordPairing) -> NodeAddressMap {
    let table = SymbolTable()
    let facts = (1...Self.nodes).map {
      NodeConfiguration(id: NodeID(UInt16($0)), name: "node\($0)", members: [])
    }
    var names = NodeAddressMap(facts)
    let peers = facts.map { fact in
      let name = table.name("10.77.0.\(fact.id.rawValue):8848")
      names.learn(name, table)
      names.claim(fact.id, name)
      return name
    }
    var now: Int64 = 1_000_000
    for sender in facts {
      let client = table.client("17953858578\(10 + sender.id.rawValue)_10.0.0.1_45078")
      for (receiver, peer) in zip(facts, peers) where receiver.id != sender.id {
        func clue(_ at: Int64) -> TimelineClue {
          TimelineClue(
            utc: at, number: 0, client: client, service: .none, peer: peer, kind: .distroStart,
            rank: 0, log: .protocolDistro, a: 1, flags: .ok)
        }
        pairing.start(clue(now), on: sender.id)
        pairing.receive(clue(now + 5), on: receiver.id)
        pairing.end(clue(now + 9), on: sender.id)
        now += 10
      }
    }
    return names
  }

  @Test("scoring two nodes examines only the sends between them")
  func accounts() {
    var pairing = RecordPairing(slots: Self.nodes + 1)
    let names = play(&pairing)
    let begins = ContiguousArray(repeating: Int64(0), count: Self.nodes + 1)
    let ledger = ClockOffsetScorer(pairing, begins: begins, names)
    for first in 1...Self.nodes {
      for second in 1...Self.nodes where first != second {
        #expect(ledger.groupsOfPair[first * begins.count + second].count == 1)
        #expect(ledger.score(first, second, low: -4, high: 5).explained == 2)
      }
    }
  }

  @Test("delays are counted separately for each pair of nodes")
  func matrix() {
    var pairing = RecordPairing(slots: Self.nodes + 1)
    let names = play(&pairing)
    let none = ContiguousArray(repeating: Int64(0), count: Self.nodes + 1)
    pairing.countArrivals(applied: none, slack: none)
    let rows = pairing.matrix.rows(names)
    #expect(rows.count == Self.nodes * (Self.nodes - 1))
    #expect(rows.allSatisfy { $0.count == 1 && $0.delays.longest == 5 && !$0.to.isNone })
  }
}
