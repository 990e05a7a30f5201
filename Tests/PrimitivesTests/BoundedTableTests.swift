import Primitives
import Testing

@Suite("A bounded table counts every entry that it refuses")
struct BoundedTableTests {
  @Test("A full table refuses new keys in every way of adding them, and still changes the others")
  func full() {
    var table = BoundedTable<String, Int>("letters", maxCount: 2)
    table["a"] = 1
    table["b", default: 0] += 2
    table["a"] = 3
    table["missing"]? += 1
    #expect(table.capacity.refusedCount == 0)
    table["c"] = 4
    table["d", default: 0] += 5
    let inserted = [table.insert(6, forKey: "e"), table.insert(7, forKey: "a")]
    #expect(inserted == [false, false] && table.capacity.refusedCount == 3)
    #expect(table.keys.sorted() == ["a", "b"] && table.values.sorted() == [2, 3])
  }

  @Test("Forgetting makes room")
  func forgetting() {
    var table = BoundedTable<String, Int>("letters", maxCount: 2)
    (table["a"], table["b"]) = (1, 2)
    table.forget { $0 == 1 }
    table["c"] = 3
    #expect(table.keys.sorted() == ["b", "c"] && table.capacity.refusedCount == 0)
  }

  @Test("Refusals are forgotten only when the horizon has passed the last of them")
  func oldRefusals() {
    var capacity = TableCapacity("letters", maxCount: 0)
    func count(atHour hour: Int64) -> Int {
      capacity.forgetRefusals(before: Instant(hour - 24), now: Instant(hour))
      return capacity.refusedCount
    }
    capacity.recordRefusal()
    #expect(count(atHour: 30) == 1)
    capacity.recordRefusal()
    let counts = [40, 55, 64, 65].map(count(atHour:))
    #expect(counts == [2, 2, 2, 0])
  }
}
