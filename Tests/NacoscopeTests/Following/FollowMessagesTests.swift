import Foundation
import Input
import Pipeline
import Outputs
import Primitives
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
    #expect(!texts.contains { $0.contains("node3 ?") })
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

  /// The messages about incidents at the end of a fixture.
  private func incidentMessages(_ report: Facts) -> [FollowMessage] {
    var (feed, messages) = (FollowFeed(), [FollowMessage]())
    _ = feed.update(
      Diagnosis(report), at: FollowMoment(of: report, isLast: true),
      deliver: {
        if case .incident = $0.content { messages.append($0) }
        return true
      })
    return messages
  }

  @Test(
    "a message has at most five lines of 80 columns and no sentence twice, and a chat gets its harm and step",
    arguments: Fixture.all, Language.allCases)
  func brevity(_ fixture: Fixture, _ language: Language) throws {
    let messages = incidentMessages(fixture.report)
    #expect(!messages.isEmpty || fixture.report.findings.allSatisfy { $0.severity < .warning })
    var plain = RenderOptions()
    plain.language = language
    var wrapping = plain
    (wrapping.wraps, wrapping.width) = (true, 80)
    for message in messages {
      let text = message.text(wrapping)
      let lines = text.split(separator: "\n").map(String.init)
      #expect(lines.count <= 5 && lines.allSatisfy { TextColumns.width($0) <= 80 }, "\(text)")

      let alert = try #require(message.alert(plain))
      let details = message.text(plain).split(separator: "\n").dropFirst()
        .flatMap { Sentences.split(String($0.dropFirst(2))) }
      let sentences = ([language.pick(alert.title)] + details).map { Sentences.withoutStop($0) }
      #expect(Set(sentences).count == sentences.count, "\(text)")

      // Only the bug and the place of the log line are left to the terminal.
      let inChat = Sentences.split(alert.summary.map { language.pick($0.text) } ?? "")
      #expect(details.starts(with: inChat), "\(inChat) in \(text)")
      let rest = details.dropFirst(inChat.count)
      #expect(rest.allSatisfy { $0.contains(/:\d+|#\d+|Nacos/) }, "\(rest) in \(text)")
    }
  }

  @Test("the step loses its aside before the harm is cut") func wholeHarm() throws {
    let message = try #require(
      incidentMessages(Fixture("failed-calls").report).first {
        $0.text(RenderOptions()).contains("[failed-calls")
      })
    #expect(
      message.text(RenderOptions()).split(separator: "\n").dropFirst() == [
        "  10.77.0.113:8080 (the likely target) stopped at 05:19:03 and Nacos dropped it within 1 s.",
        "  Next step: check the network and any proxy between app-web and Nacos.",
      ])
  }

  @Test("a healthy cluster gets one line per operation, and nothing else") func healthy() throws {
    let texts = try messages("healthy-2.3.2").map(\.text)
    #expect(texts.count == 4 && texts.allSatisfy { $0.hasSuffix("node1 ✓ node2 ✓ node3 ✓\n") })
  }
}
