import Foundation
import Input
import Pipeline
import Outputs
import Testing

@Suite("A restarted follow reads only as far back as its rules need")
struct RestartTests {
  /// 2026-11-23 00:00:00 in log time, as milliseconds since the epoch.
  private static let midnight: Int64 = 1_795_392_000_000

  @Test("The older part of a long file is named, not read, and later lines keep their numbers")
  func passedOver() throws {
    try ScratchDirectory.with { folder in
      // A record of 500 bytes each second, for three hours.
      let padding = String(repeating: "x", count: 450)
      var text = ""
      for second in 0..<10_800 {
        let time = String(format: "%02d:%02d:%02d", second / 3_600, second / 60 % 60, second % 60)
        text += "2026-11-23 \(time),000 INFO [MapperManager] \(padding)\n\n"
      }
      text += "2026-11-23 03:00:00,000 ERROR the last line\n\n"
      let log = folder.appendingPathComponent("nacos.log")
      try Data(text.utf8).write(to: log)
      var plan = RunOptions()
      plan.sources = [SourceArgument("node1=\(log.path)")]
      plan.resumed = ["node1": Self.midnight + 10_500_000]
      var run = LiveRun(plan, Analysis.patterns)
      _ = run.poll(now: 300)
      let report = run.finish(now: 1_200)
      let read = try #require(report.nodes.first?.logs.first)
      #expect((300..<1_000).contains(read.records))
      #expect(report.skipped.map(\.reason) == [.older])
      #expect(read.bytes + report.skipped.reduce(0) { $0 + $1.bytes } == Int64(text.utf8.count))
      #expect(report.evidence.all.last { $0.text.hasSuffix("the last line") }?.line == 21_601)
      // These logs grow so slowly that the next restart looks back as far as it may.
      let end = try #require(report.span.to)
      let begins = run.begins(before: end, atMost: 3_600_000)
      #expect(begins == ["node1": Self.midnight + 7_200_000])

      // A small log is read in full; its old lines must not lower the estimated growth rate.
      let small = folder.appendingPathComponent("nacos-cluster.log")
      try Data("2026-11-23 00:00:00,000 INFO [serverlist] updated to : []\n\n".utf8).write(
        to: small)
      plan.sources.append(SourceArgument("node1=\(small.path)"))
      var both = LiveRun(plan, Analysis.patterns)
      _ = both.poll(now: 300)
      #expect(both.finish(now: 1_200).span.from == end - 10_800_000)
      let alone = try #require(run.begins(before: end, atMost: .max / 4)["node1"])
      let beside = try #require(both.begins(before: end, atMost: .max / 4)["node1"])
      #expect(abs(beside - alone) < (Self.midnight - alone) / 100)
    }
  }
}
