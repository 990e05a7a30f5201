import Foundation
import Input
import Pipeline
import Outputs
import Primitives
import Testing

@Suite("A restarted follow reads from the lead before its saved position")
struct RestartTests {
  /// 2026-11-23 00:00:00 in log time, as milliseconds since the epoch.
  private static let midnight: Int64 = 1_795_392_000_000

  @Test("The older part of a long file is named, not read, and later lines keep their numbers")
  func passedOver() throws {
    try ScratchDirectory.with { folder in
      // A record of 500 bytes every three seconds, for nine hours.
      let padding = String(repeating: "x", count: 450)
      var text = ""
      for second in stride(from: 0, to: 32_400, by: 3) {
        let time = String(format: "%02d:%02d:%02d", second / 3_600, second / 60 % 60, second % 60)
        text += "2026-11-23 \(time),000 INFO [MapperManager] \(padding)\n\n"
      }
      text += "2026-11-23 09:00:00,000 ERROR the last line\n\n"
      let log = folder.appendingPathComponent("nacos.log")
      try Data(text.utf8).write(to: log)
      var plan = RunOptions()
      plan.sources = [SourceArgument("node1=\(log.path)")]
      plan.zones = ["": 0]
      plan.followsFrom = Instant(Self.midnight + 8 * 3_600_000)
      var whole = LiveRun(plan, Analysis.patterns)
      _ = whole.poll(now: 300)
      let all = whole.finish(now: 1_200)
      #expect(all.span.from == Self.midnight && all.readFrom == nil)

      plan.leadBytes = 0
      var run = LiveRun(plan, Analysis.patterns)
      _ = run.poll(now: 300)
      let report = run.finish(now: 1_200)
      let read = try #require(report.nodes.first?.logs.first)
      #expect(read.records == 7 * 1_200 + 1 && report.readFrom == Self.midnight + 2 * 3_600_000)
      #expect(report.skipped.map(\.reason) == [.older])
      #expect(read.bytes + report.skipped.reduce(0) { $0 + $1.bytes } == Int64(text.utf8.count))
      #expect(report.evidence.all.last { $0.text.hasSuffix("the last line") }?.line == 21_601)

      // A restart of the analysis keeps the start, although the saved position has moved on.
      run.plan.followsFrom = .distantFuture
      run.restart()
      _ = run.poll(now: 1_500)
      #expect(run.finish(now: 2_400).readFrom == report.readFrom)
    }
  }
}
