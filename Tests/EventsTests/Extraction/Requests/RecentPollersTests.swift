import Primitives
import Testing

@testable import Events

@Suite("The list requests that are picked as a sign of polling")
struct RecentPollersTests {
  @Test("Every run picks the same hosts, even if some share a slot")
  func sameInEveryRun() {
    let hosts = (0..<3_000).map { Array("10.0.\($0 / 250).\($0 % 250)".utf8) }
    var pollers = RecentPollers()
    func pickedInOneRound() -> [Int] {
      hosts.indices.filter { index in
        let host = hosts[index]
        return pollers.picks(ByteRange(0, host.count), at: 0, in: host.span)
      }
    }
    #expect(pickedInOneRound() == [])
    let picked = pickedInOneRound()
    // The others lost their slot between the rounds. A seeded hash would choose different ones each time.
    #expect([picked.count, picked.reduce(0, +)] == [2_523, 3_748_792])
  }
}
