import Foundation
import Input
import Pipeline
import Outputs
import Testing

@Suite("The messages of follow while real logs grow")
struct FollowMessagesTests {
  /// Replays a fixture and returns each message with the log time that the analysis had reached.
  private func messages(_ name: String) throws -> [(reached: Int64, text: String)] {
    let logs = try FixtureReplayer(name)
    defer { logs.remove() }
    let target = try logs.target()
    var plan = RunOptions()
    plan.sources = logs.nodes.filter { $0.hasPrefix("node") }.map {
      SourceArgument(node: $0, path: target.appendingPathComponent($0).path)
    }
    var run = LiveRun(plan, Analysis.patterns)
    var (feed, clock) = (FollowFeed(), Int64(0))
    var messages: [(reached: Int64, text: String)] = []
    func update(_ report: Facts, reached: Int64?) {
      _ = feed.update(
        Diagnosis(report), at: FollowMoment(of: report, reached: reached, isLast: reached == nil),
        deliver: {
          messages.append((report.span.to ?? 0, $0.text(RenderOptions())))
          return true
        })
    }
    try logs.play(into: target, slice: 3_000) { _ in
      clock += 300
      _ = run.poll(now: clock)
      update(run.report(), reached: run.reached)
    }
    update(run.finish(now: clock + 300), reached: nil)
    return messages
  }

  @Test("a closed raft port is one entry, and the waiting node is named within seconds")
  func closedPort() throws {
    let all = try messages("clicked-node-behind").filter { !$0.text.contains("[log-missing") }
    let texts = all.map(\.text)
    let labels = texts.compactMap { $0.prefixMatch(of: /\S+ +[A-Z]+ +(\w+)/)?.1 }
    #expect(labels == ["new", "cause"], "\(texts)")
    #expect(texts.contains { $0.contains("cause   Port 7848 is closed between node3") })
    #expect(!texts.contains { $0.contains("data/protocol") || $0.contains("All clear") })
    let times = texts.map { $0.prefix(12) }
    #expect(times == times.sorted())
    let offline = try #require(all.first { $0.text.hasSuffix("node3 waiting\n") })
    #expect(offline.text.hasPrefix("05:04:22.926  offline 10.77.0.112:8080 (orders): node1 ✓"))
    #expect(TimeFormatter.time(offline.reached, offsetMinutes: 480) < "05:04:35")
  }

  @Test("an instance from before the logs that one node keeps is reported within 20 s of the click")
  func longRunning() throws {
    let all = try messages("long-running")
    let kept = try #require(
      all.first { $0.text.contains("10.78.31.43:8009") && $0.text.contains("node1 waiting") })
    #expect(TimeFormatter.time(kept.reached, offsetMinutes: 480) < "14:47:32")
    let warning = try #require(
      all.first { $0.text.contains("CRITICAL") && $0.text.contains("node1") })
    #expect(TimeFormatter.time(warning.reached, offsetMinutes: 480) < "14:47:32")
  }

  @Test("a healthy cluster gets one line per operation, and nothing else") func healthy() throws {
    let texts = try messages("healthy-2.3.2").map(\.text)
    #expect(texts.count == 4 && texts.allSatisfy { $0.hasSuffix("node1 ✓ node2 ✓ node3 ✓\n") })
  }
}
