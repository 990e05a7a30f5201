import Primitives
import Testing

@testable import Events

@Suite struct RepeatedLinesTests {
  @Test("Pushes of one change are matched once, and give the same events")
  func pushes() {
    let pushes = [
      ("9", 5, "10.0.0.1"), ("10", 5, "10.0.0.22"), ("1234567", 5, "b"), ("-1", 5, "c"),
      ("12345678", 5, "d"),
      ("3", 5, "e f"), ("3", 5, ""), ("3", 5, "2001:db8:0:0:0:0:0:1"), ("3", 4, "g"),
    ]
    let text = pushes.map { ms, size, target in
      """
      2026-12-31 00:11:49,162 INFO [PUSH-SUCC] \(ms)ms, all delay time \(ms.count)ms, SLA 554ms, \
      Service{namespace='public', group='G', name='orders', ephemeral=true, revision=5}, \
      originalSize=5, DataSize=\(size), target=\(target)\n\n
      """
    }.joined()
    let together = ExtractionHarness(text, .namingPush)
    let apart = ExtractionHarness(text, .namingPush, step: 16)
    #expect(together.events.map { "\($0)" } == apart.events.map { "\($0)" })
    #expect(together.byPattern == apart.byPattern)
    #expect(together.asked == apart.asked - 2)
  }

  @Test(
    "Repeated debug lines are counted, and the ends of each run stay records",
    arguments: ["\n", "\n\n", "\r\n"])
  func debugLines(ending: String) {
    let message = "auth start, request: DistroDataRequest"
    let times = [
      "07,000", "08,100", "08,100", "08,105", "08,120", "08,121", "08,119", "08,119", "08,119",
      "09,119", "09,119", "09,119",
    ]
    let text = times.map { "2026-12-31 00:05:\($0) DEBUG \(message)\(ending)" }.joined() + "more\n"
    func read(skipping: String) -> (refs: [RecordRef], total: ReadStatistics.Counts, matched: Int32)
    {
      var framer = RecordFramer(source: SourceID(0))
      framer.skippableMessage = Array(skipping.utf8)
      _ = unsafe framer.fill { (free: UnsafeMutableRawBufferPointer) -> Int in
        unsafe free.copyBytes(from: text.utf8)
        return text.utf8.count
      }
      framer.cut(file: 0, offset: 0, endsFile: true)
      var scanner = RecordScanner(plan: ExtractionHarness.plan, kind: .coreAuth)
      var found = ScannedBatch()
      scanner.scan(framer.batch, into: &found)
      return (framer.batch.records.map(\.ref), framer.coverage.total, found.counts[0].records)
    }
    let (all, some) = (read(skipping: ""), read(skipping: message))
    #expect(some.refs == [0, 1, 4, 5, 6, 8, 9, 11].map { all.refs[$0] })
    #expect(some.total == all.total)
    #expect(some.matched == all.matched)
  }
}
