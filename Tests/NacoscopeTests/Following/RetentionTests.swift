import Primitives
import Foundation
import Input
import Pipeline
import Sweeps
import Testing

@testable import Reports

@Suite("follow forgets what is over, and nothing else")
struct RetentionTests {
  private static let hour: Int64 = 3_600_000

  /// A live run with both feeds, as `follow` has them.
  private struct Follower: ~Copyable {
    var run: LiveRun
    var incidents = FollowFeed()
    var findings = FindingFeed(reportsEveryID: true)
    var messages: [String] = []
    var report = Report()

    mutating func step(at clock: Int64) {
      for now in [clock, clock + LiveRun.quietMs] { _ = run.poll(now: now) }
      report = run.report()
      let moment = FollowMoment(of: report, reached: run.reached, retentionMs: run.plan.retentionMs)
      var new: [String] = []
      _ = incidents.update(report, at: moment) {
        // The date is shown only while the report covers several days.
        new.append($0.text(RenderOptions()).replacing(#/\d{4}-\d\d-\d\d\s/#, with: ""))
        return true
      }
      _ = findings.update(report, at: moment) {
        new.append("\($0.change) \($0.finding.rule) \($0.id)")
        return true
      }
      messages += new
      run.markReported(report)
    }
  }

  /// Follows a fixture and then four hours in which the nodes only show that they are running.
  private func follow(_ name: String, retentionMs: Int64) throws -> Follower {
    let logs = try FixtureReplayer(name)
    defer { logs.remove() }
    var plan = RunOptions()
    plan.retentionMs = retentionMs
    plan.sources = [SourceArgument(node: nil, path: logs.plain.path)]
    var follower = Follower(run: LiveRun(plan, Analysis.patterns))
    follower.step(at: 0)
    let end = try #require(follower.report.nodes.flatMap(\.logs).compactMap(\.span.to).max())
    let minutes = follower.report.nodes[0].zone.first?.minutes ?? 0
    for elapsed in stride(from: Self.hour / 4, through: 4 * Self.hour, by: Int(Self.hour / 4)) {
      // The first line is older than the wait, so that the logs do not count as silent.
      let lines = [elapsed - 13_000, elapsed].map {
        TimeFormatter.dateAndTime(end + $0, offsetMinutes: minutes).replacing(".", with: ",")
          + " INFO Client connection 1_10.9.9.9_1 disconnect, remove instances and subscribers\n\n"
      }
      for node in logs.nodes where node.hasPrefix("node") {
        let file = try FileHandle(
          forWritingTo: logs.plain.appendingPathComponent("\(node)/naming-server.log"))
        try file.seekToEnd()
        try file.write(contentsOf: Data(lines.joined().utf8))
        try file.close()
      }
      follower.step(at: elapsed)
    }
    return follower
  }

  private func tasks(of report: Report) -> [String] {
    report.tasks.map {
      "\($0.isCertain) \($0.asFinding(among: report.findings).id) \($0.command?.unredacted ?? "")"
    }
  }

  @Test(
    "the tasks and messages are those of a run that keeps everything",
    arguments: Sweep.cases(
      [
        "clicked-node-behind", "failed-calls", "long-running", "offline-forgotten", "stalled-node",
        "heartbeat-after-offline", "delete-had-no-effect", "rolling-deploy",
      ], keeping: ["delete-had-no-effect"]))
  func sameOutcome(name: String) throws {
    let short = try follow(name, retentionMs: Self.hour)
    let long = try follow(name, retentionMs: 24 * Self.hour)
    let (kept, whole) = (short.report, long.report)
    #expect(kept.isRolling && !whole.isRolling)
    #expect(tasks(of: kept) == tasks(of: whole))
    let (messages, expected) = (short.messages, long.messages)
    #expect(messages == expected)
    let begin = try #require(kept.span.from)
    #expect((Self.hour...2 * Self.hour).contains((kept.span.to ?? 0) - begin))
  }

  @Test(
    "failed calls that are over leave the report and the state, with their operations and charts")
  func dropsWhatIsOver() throws {
    let long = try follow("failed-calls", retentionMs: 24 * Self.hour)
    let whole = long.report
    let id = try #require(whole.findings.first { $0.calls != nil }?.id)
    #expect(!whole.operations.isEmpty && !whole.timelines.isEmpty)
    let short = try follow("failed-calls", retentionMs: Self.hour)
    let kept = short.report
    #expect(kept.findings.allSatisfy { $0.calls == nil })
    #expect(kept.operations.isEmpty && kept.timelines.isEmpty)
    let states = [
      long.findings.encoded, long.incidents.encoded, short.findings.encoded,
      short.incidents.encoded,
    ]
    #expect(
      states.map { String(decoding: $0, as: UTF8.self).contains(id) } == [true, true, false, false])
  }

  @Test("an instance that a node still lists stays a task, with its operation and evidence")
  func keepsWhatIsOpen() throws {
    let report = try follow("offline-forgotten", retentionMs: Self.hour).report
    let issue = try #require(report.unresolvedIssues.first)
    #expect(issue.since ?? .max < report.span.from ?? .min)
    #expect(report.operations.contains { $0.id == issue.operation })
    let ip = try #require(issue.subject.ip)
    #expect(report.evidence.read(issue.evidence).contains { $0.text.contains(ip.unredacted) })
    let scope = ReportSections(report, RenderOptions()).scope().map(\.plainText)
    #expect(scope.contains { $0.hasPrefix("This report covers the time since ") })
  }
}
