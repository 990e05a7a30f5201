import Primitives
import Testing

@Suite("IDMap stores and returns values at any size")
struct IDMapTests {
  @Test("Random operations give the same results as a dictionary", arguments: [6, 40, 3_000])
  func model(_ ids: Int) {
    for seed in UInt64(1)...20 {
      var random = seed &* 0x9E37_79B9_7F4A_7C15
      func below(_ limit: Int) -> Int {
        random = random &* 6_364_136_223_846_793_005 &+ 1
        return Int(random >> 33) % limit
      }
      var map = IDMap<ClientID, Int>()
      var known: [ClientID: Int] = [:]
      for step in 0..<2_000 {
        let id = ClientID(UInt32(below(ids)))
        switch below(7) {
        case 0, 1:
          map[id] = step
          known[id] = step
        case 2: #expect(map.removeValue(forKey: id) == known.removeValue(forKey: id))
        case 3 where below(200) == 0:
          map.removeAll()
          known.removeAll()
        case 4:
          #expect(map.updateValue(step, forKey: id) == known.updateValue(step, forKey: id))
        case 5:
          #expect(map.insert(step, forKey: id) == (known[id] == nil))
          known[id] = known[id] ?? step
        default: #expect(map[id] == known[id])
        }
      }
      #expect(map.count == known.count && map.isEmpty == known.isEmpty)
      #expect(Set(map.keys) == Set(known.keys))
      #expect(Dictionary(uniqueKeysWithValues: map.map { ($0.key, $0.value) }) == known)
      let limit = below(2_000)
      #expect(map.count { $0 < limit } == known.values.count { $0 < limit })
    }
  }

  @Test("A value is changed in place through its key")
  func change() {
    var map = IDMap<NameID, Int>()
    map[NameID(7)] = 1
    map[NameID(7)]? += 2
    map[NameID(8)]? += 3
    #expect(map[NameID(7)] == 3 && map[NameID(8)] == nil && map.count == 1)
    map.update { key, value in value += Int(key.rawValue) }
    #expect(map[NameID(7)] == 10)
    map[NameID(7)] = nil
    #expect(map.isEmpty)
  }

  @Test("Mutating a map does not affect its copy", arguments: [3, 200])
  func copies(_ count: Int) {
    let changes: [(inout IDMap<ClientID, Int>) -> Void] = [
      { $0[ClientID(1)] = 0 }, { $0[ClientID(1_000)] = 9 }, { $0[ClientID(2)] = nil },
      { $0.update { $1 += 1 } }, { $0.removeAll() },
    ]
    var first = IDMap<ClientID, Int>()
    for i in 1...count { first[ClientID(UInt32(i))] = i }
    for change in changes {
      var other = first
      change(&other)
      #expect(first.count == count)
      #expect(first.allSatisfy { Int($0.key.rawValue) == $0.value })
      #expect(other.count != count || other.contains { Int($0.key.rawValue) != $0.value })
    }
  }
}
