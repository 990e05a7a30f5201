import Primitives
import Testing

@Suite("Work on several threads gives the results of one")
struct WorkerThreadTests {
  @Test(
    "Each element is transformed once, and the order is kept", arguments: [1, 2, 7], [0, 1, 500])
  func spread(threads: Int, count: Int) {
    final class Counter { var value = 0 }
    let counters = (0..<threads).map { _ in Counter() }
    let results = Array(0..<count).map(
      spreadOver: counters.map { counter in
        { (number: Int) in
          counter.value += 1
          return "result of \(number), too long for a small string"
        }
      })
    #expect(results == (0..<count).map { "result of \($0), too long for a small string" })
    #expect(counters.map(\.value).reduce(0, +) == count)
  }

  @Test("Both functions run once", arguments: [true, false])
  func both(isAllowed: Bool) {
    var calls = 0
    let (own, other) = WorkerThread.both(
      { "own" },
      and: {
        calls += 1
        return calls
      }, isAllowed: isAllowed)
    #expect(own == "own" && other == 1 && calls == 1)
  }
}
