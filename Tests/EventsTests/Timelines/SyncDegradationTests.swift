import Primitives
import Testing

@testable import Events

@Suite("Slow and failed sends form periods per link")
struct SyncDegradationTests {
  private func link() -> SyncDelayMatrix.Row {
    .init(from: NodeID(1), to: NodeID(2), address: .none)
  }

  @Test("a slow send joins the later failures, although it is counted after them")
  func outOfOrder() {
    var link = link()
    link.addSend(at: 0, delayMs: 8)
    for second: Int64 in [130, 133, 600] { link.addFailure(at: second * 1_000) }
    for second: Int64 in [100, 105, 110] { link.addSend(at: second * 1_000, delayMs: 1_200) }
    #expect(link.degradations.map(\.from) == [100_000, 600_000])
    #expect(link.degradations.map(\.failed) == [2, 1])
    #expect(link.degradations.map(\.slowestMs) == [1_200, 0])
    #expect(link.usualMs == 8)
  }

  @Test("neither the first send nor one that waited for the end of a cut is a slowdown")
  func notSlowed() {
    var link = link()
    link.addSend(at: 0, delayMs: 900)
    link.addSend(at: 5_000, delayMs: 4)
    link.addFailure(at: 200_000)
    link.addSend(at: 199_000, delayMs: 30_000)
    #expect(link.degradations.map(\.slowestMs) == [0])
  }

  @Test("only the latest periods are kept")
  func limit() {
    var link = link()
    for hour: Int64 in 1...100 { link.addFailure(at: hour * 3_600_000) }
    #expect(link.degradations.count == SyncDegradation.maxCount && link.failed == 100)
    #expect(link.degradations.last?.from == 360_000_000)
  }
}
