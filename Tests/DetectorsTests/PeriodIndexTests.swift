import Primitives
import Testing

@testable import Detectors

@Suite("Searches in findings and node problems")
struct PeriodIndexTests {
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
  }
}
