import Primitives
import Testing

@Suite("Indexes of periods, and other small collections")
struct CollectionTests {
  @Test("The index finds the same periods as a scan, also unsorted and nested ones")
  func overlapping() {
    let periods = [(8, 9), (0, 2), (4, 20), (5, 5), (4, 6), (23, 24)].map {
      (began: Instant($0), ended: Instant($1))
    }
    let index = PeriodIndex(periods)
    for from in (-3...26).map({ Instant($0) }) {
      let to = from + 1
      let expected = periods.indices.filter { periods[$0].ended >= from && periods[$0].began <= to }
      #expect(index.overlapping(from: from, to: to) == expected)
    }
  }

  @Test(
    "Borrowed elements give the results of the array",
    arguments: [[], ["a"], [""], ["", "b", "c"]])
  func borrowed(array: [String]) {
    let isWanted: (String) -> Bool = { !$0.isEmpty }
    #expect(array.borrowed.map(isWanted) == array.map(isWanted))
    #expect(array.borrowed.filter(isWanted) == array.filter(isWanted))
    #expect(array.borrowed.first(where: isWanted) == array.first(where: isWanted))
    #expect(array.borrowed.contains(where: isWanted) == array.contains(where: isWanted))
    #expect(array.borrowed.last(where: isWanted) == array.last(where: isWanted))
  }

  @Test("A set of periods agrees with a scan, also for nested, touching and empty ones")
  func periodSet() {
    let periods = [(8, 9), (0, 2), (4, 12), (15, 15), (2, 3), (11, 14), (20, 24)].map {
      Instant($0)..<Instant($1)
    }
    let set = PeriodSet(periods)
    func isCovered(_ time: Int64) -> Bool { periods.contains { $0.contains(Instant(time)) } }
    #expect(set.ranges.count == 3)
    for from in Int64(-2)...26 {
      #expect(set.contains(Instant(from)) == isCovered(from))
      for end in from...27 {
        let overlaps = set.overlaps(from: Instant(from), through: Instant(end))
        #expect(overlaps == (from...end).contains(where: isCovered))
        let gaps = set.gaps(in: Instant(from)..<Instant(end))
        let free = gaps.flatMap { $0.lowerBound.milliseconds..<$0.upperBound.milliseconds }
        #expect(free == (from..<end).filter { !isCovered($0) })
      }
    }
  }

  @Test("A change of a boxed value does not reach its copies")
  func boxed() {
    struct Owner { @Boxed var numbers: [Int]? }
    var one = Owner(numbers: [1])
    let copy = one
    one.numbers?.append(2)
    #expect(one.numbers == [1, 2] && copy.numbers == [1])
    one.numbers = nil
    one.numbers?.append(3)
    #expect(one.numbers == nil && copy.numbers == [1])
  }
}
