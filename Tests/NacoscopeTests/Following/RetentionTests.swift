import Foundation
import Input
import Pipeline
import Primitives
import TestSupport
import Testing

@testable import Outputs
@testable import Wording

@Suite("follow forgets what is over, and nothing else")
struct RetentionTests {
  private static let hour: Int64 = 3_600_000

  /// A live run with both feeds, as `follow` has them.
  private struct Follower: ~Copyable {
    var run: LiveRun
    var incidents = FollowFeed()
    var findings = FindingFeed(reportsEveryID: true)
    var messages: [String] = []
    var report = Facts()
    /// The report as the files of `-o` get it.
    var whole = Facts()
    /// The results of the last such report, each with the lines that it cites.
    var results: [String] = []

    mutating func step(at clock: Int64) {
      for now in [clock, clock + LiveRun.quietMs] { _ = run.poll(now: now) }
      report = run.report()
      whole = run.finishedResults.completing(report)
      let moment = FollowMoment(of: report, reached: run.reached, retentionMs: run.plan.retentionMs)
      var new: [String] = []
      _ = incidents.update(Diagnosis(report), at: moment) {
        // The date is shown only while the report covers several days.
        new.append($0.text(RenderOptions()).replacing(#/\d{4}-\d\d-\d\d\s/#, with: ""))
        return true
      }
      _ = findings.update(report, at: moment) {
        new.append("\($0.change) \($0.finding.rule) \($0.id)")
        return true
      }
      messages += new
      run.markReported(Diagnosis(report))
    }
  }

  private static let disconnect = (
    log: "naming-server.log",
    message: "Client connection 1_10.9.9.9_1 disconnect, remove instances and subscribers"
  )

  /// Follows a fixture and then four hours in which the nodes only repeat a `routine` message.
  private func follow(
    _ name: String, retentionMs: Int64, finalAfterMs: Int64 = Self.hour, restarts: Bool = false,
    routine: (log: String, message: String) = Self.disconnect,
    editing edit: ((String) -> String)? = nil
  ) throws -> Follower {
    let logs = try FixtureReplayer(name)
    defer { logs.remove() }
    if let edit {
      for path in try FileManager.default.subpathsOfDirectory(atPath: logs.plain.path)
      where path.hasSuffix(".log") {
        let file = logs.plain.appendingPathComponent(path)
        try Data(edit(String(decoding: try Data(contentsOf: file), as: UTF8.self)).utf8).write(
          to: file)
      }
    }
    var plan = RunOptions()
    (plan.retentionMs, plan.finalAfterMs) = (retentionMs, finalAfterMs)
    plan.sources = [SourceArgument(node: nil, path: logs.plain.path)]
    var follower = Follower(run: LiveRun(plan, Analysis.patterns))
    follower.step(at: 0)
    let end = try #require(follower.report.nodes.flatMap(\.logs).compactMap(\.span.to).max())
    let minutes = follower.report.nodes[0].zone.first?.minutes ?? 0
    for elapsed in stride(from: Self.hour / 4, through: 4 * Self.hour, by: Int(Self.hour / 4)) {
      // The first line is older than the wait, so that the logs do not count as silent.
      let lines = [elapsed - 13_000, elapsed].map {
        TimeFormatter.dateAndTime(end + $0, offsetMinutes: minutes).replacing(".", with: ",")
          + " INFO \(routine.message)\n\n"
      }
      for (index, node) in logs.nodes.filter({ $0.hasPrefix("node") }).enumerated() {
        let log = logs.plain.appendingPathComponent("\(node)/\(routine.log)")
        // Small logs are skipped only as whole files. The nodes take turns, as equal files count as copies.
        if restarts, elapsed == Self.hour + Int64(index) * Self.hour / 4 {
          try FileManager.default.moveItem(at: log, to: log.appendingPathExtension("1"))
          try Data().write(to: log)
        }
        let file = try FileHandle(forWritingTo: log)
        try file.seekToEnd()
        try file.write(contentsOf: Data(lines.joined().utf8))
        try file.close()
      }
      follower.step(at: elapsed)
    }
    if restarts {
      follower.run.restart()
      follower.step(at: 4 * Self.hour + 1_000)
    }
    follower.results = results(of: follower.whole)
    return follower
  }

  private func tasks(of report: Facts) -> [String] {
    report.tasks.map {
      "\($0.isCertain) \($0.asFinding(among: report.findings).id) \($0.command?.unredacted ?? "")"
    }
  }

  private func results(of report: Facts) -> [String] {
    func lines(_ ids: [String]) -> [String] { report.evidence.read(ids).map(\.text.unredacted) }
    let findings = report.findings.map { "\($0.id) \($0.title.en) \(lines($0.evidence))" }
    let problems = report.nodeProblems.map {
      "\($0.id) \($0.findings.sorted()) \(lines($0.evidence))"
    }
    let operations = report.operations.map { "\($0.id) \(lines($0.evidence))" }
    let rows = report.wrongListings.map { "\($0.node) \($0.from) \($0.to) \(lines($0.evidence))" }
    return findings + problems + operations + rows.sorted()
  }

  private static let fixtures = [
    "clicked-node-behind", "failed-calls", "long-running", "offline-forgotten", "stalled-node",
    "heartbeat-after-offline", "delete-had-no-effect", "rolling-deploy",
  ]

  @Test(
    "finished results stay in the files, as if the run had dropped nothing",
    arguments: Sweep.cases(fixtures, keeping: ["stalled-node", "failed-calls"]))
  func finishedResults(name: String) throws {
    let finishing = try follow(name, retentionMs: 24 * Self.hour)
    let keeping = try follow(name, retentionMs: 24 * Self.hour, finalAfterMs: 24 * Self.hour)
    let (recent, whole, expected) = (finishing.report, finishing.whole, keeping.whole)
    #expect(recent.recentSince != nil && whole.recentSince == nil)
    #expect(whole.span == expected.span && !whole.isRolling)
    let (results, expectedResults) = (finishing.results, keeping.results)
    #expect(results == expectedResults && !results.isEmpty)
    #expect(tasks(of: whole) == tasks(of: expected))
    let (messages, expectedMessages) = (finishing.messages, keeping.messages)
    #expect(messages == expectedMessages)
    let ids = whole.evidence.all.map(\.id)
    #expect(Set(ids).count == ids.count)
  }

  @Test(
    "the tasks and messages are those of a run that keeps everything",
    arguments: Sweep.cases(fixtures, keeping: ["delete-had-no-effect"]))
  func sameOutcome(name: String) throws {
    let short = try follow(name, retentionMs: Self.hour)
    let long = try follow(name, retentionMs: 24 * Self.hour, finalAfterMs: 24 * Self.hour)
    let (kept, whole) = (short.whole, long.whole)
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
    let (recent, whole) = (long.report, long.whole)
    #expect(recent.operations.isEmpty && recent.findings.allSatisfy { $0.calls == nil })
    let id = try #require(whole.findings.first { $0.calls != nil }?.id)
    #expect(!whole.operations.isEmpty && !whole.timelines.isEmpty)
    let short = try follow("failed-calls", retentionMs: Self.hour)
    let kept = short.whole
    #expect(kept.findings.allSatisfy { $0.calls == nil })
    #expect(kept.operations.isEmpty && kept.timelines.isEmpty)
    let states = [
      long.findings.encoded, long.incidents.encoded, short.findings.encoded,
      short.incidents.encoded,
    ]
    #expect(
      states.map { String(decoding: $0, as: UTF8.self).contains(id) } == [true, true, false, false])
  }

  @Test(
    "a restart skips the logs from before the retention, unless a task is open",
    arguments: [("failed-calls", true), ("offline-forgotten", false)])
  func restart(name: String, skips: Bool) throws {
    let restarted = try follow(name, retentionMs: Self.hour, restarts: true)
    let continued = try follow(name, retentionMs: Self.hour)
    let (report, expected) = (restarted.report, continued.report)
    let skipped = report.skipped.filter { $0.reason == .older }
    #expect(skipped.count == (skips ? 3 : 0))
    #expect(tasks(of: report) == tasks(of: expected) && report.tasks.isEmpty == skips)
    let (messages, expectedMessages) = (restarted.messages, continued.messages)
    #expect(messages == expectedMessages)
  }

  /// Ends a log of `healthy-2.3.2` after its online, which becomes one of two clicks that nothing identifies.
  private static func withUnidentifiedOnline(_ log: String) -> String {
    let lines = log.split(separator: "\n").prefix { !$0.contains(#/06:21:[45]\d|06:22:\d\d/#) }
    return lines.map { line in
      let named = line.replacing(
        #"?&accessToken= HTTP/1.1" 200 2 29"#,
        with: #"?serviceName=orders&ip=10.0.1.21&port=8080&enabled=false HTTP/1.1" 200 2 29"#)
      return String(repeating: "\(named)\n", count: line.contains("200 2 13 Mozilla") ? 2 : 1)
    }.joined()
  }

  @Test("a return that a click may explain stays a notice when the click is old")
  func keepsWhatExcuses() throws {
    let push = (
      log: "naming-push.log",
      message: """
      [PUSH-SUCC] 3ms, all delay time 538ms, SLA 538ms, Service{namespace='public', \
      group='DEFAULT_GROUP', name='orders', ephemeral=true, revision=3}, originalSize=1, \
      DataSize=1, target=10.77.0.104
      """
    )
    let follower = try follow(
      "healthy-2.3.2", retentionMs: Self.hour, routine: push, editing: Self.withUnidentifiedOnline)
    let (report, messages) = (follower.whole, follower.messages)
    #expect(report.isRolling && report.tasks.isEmpty)
    #expect(report.findings.filter { $0.rule == "undone-by-peer" }.map(\.severity) == [.notice])
    #expect(!messages.contains { $0.contains("CRITICAL") })
  }

  @Test("an instance that a node still lists stays a task, with its operation and evidence")
  func keepsWhatIsOpen() throws {
    let report = try follow("offline-forgotten", retentionMs: Self.hour).report
    let issue = try #require(report.unresolvedIssues.first)
    #expect(issue.since ?? .max < report.span.from ?? .min)
    #expect(report.operations.contains { $0.id == issue.operation })
    let ip = try #require(issue.subject.ip)
    #expect(report.evidence.read(issue.evidence).contains { $0.text.contains(ip.unredacted) })
    let scope = ScopeNotes(Wording(Diagnosis(report), RenderOptions())).sentences().map(\.plainText)
    #expect(scope.contains { $0.hasPrefix("This report covers the time since ") })
  }
}
