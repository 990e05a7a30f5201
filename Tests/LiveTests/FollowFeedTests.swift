import Cluster
import Detectors
import Primitives
import Testing

@testable import Diagnosis
@testable import Live
@testable import Outputs
@testable import Samples
@testable import Wording

@Suite("follow prints one entry per cause")
struct FollowFeedTests {
  @Test("symptoms, their cause and the end are one entry, and nothing is taken back")
  func oneCause() {
    var run = FeedScenario()
    run.report.findings = [FeedScenario.raftError("e-1", on: "a", at: 10)]
    #expect(run.step(13).isEmpty)
    run.report.findings.append(FeedScenario.raftError("e-2", on: "b", at: 15))
    #expect(run.step(18) == ["10:00:10 NOTICE new Error e-1 (and 1 similar)"])
    #expect(run.alerts.map(\.summary) == [nil])
    run.report.findings.append(FeedScenario.finding("f-1", .raftGroupStuck, at: 14))
    #expect(run.step(25).isEmpty && run.feed.needsUpdates)
    #expect(
      run.step(29) == [
        "10:00:29 WARNING worse b did not hear from the leader of the raft group f-1 (began at 10:00:10)"
      ])
    run.report.findings.append(FeedScenario.finding("f-2", .raftGroupStuck, at: 16))
    #expect(run.step(32).isEmpty)
    run.report.findings.removeFirst(2)
    run.cut(at: 12)
    #expect(
      run.step(50) == [
        "10:00:50 CRITICAL cause b is cut off from the other nodes (began at 10:00:10)"
      ])
    #expect(run.step(89).isEmpty)
    run.heal(at: 95)
    #expect(run.step(100).isEmpty)
    #expect(
      run.step(140) == [
        "10:01:35 CRITICAL healed at 10:01:35 after 85 s: b was cut off from the other nodes"
      ])
    #expect(run.step(151) == ["10:02:31 All clear: nothing is left to do or to check."])
    #expect(run.step(300).isEmpty && !run.feed.needsUpdates)
    #expect(run.alerts.map(\.finding.id) == ["e-1", "e-1", "e-1", "e-1", "all-clear"])
    let summary = run.feed.summary(of: Diagnosis(run.report), at: FollowMoment(of: run.report))
    #expect(
      summary.text(RenderOptions()).hasSuffix(
        "1 incident, 0 notices and 0 operations. No task is open.\n"))
  }

  @Test(
    "a finding that vanishes is taken back only if no cause accounts for it",
    arguments: [true, false])
  func vanished(isExplained: Bool) {
    var run = FeedScenario()
    run.report.findings = [FeedScenario.finding("e-1", .loggedError, at: 10)]
    #expect(run.step(25).count == 1)
    run.report.findings = []
    if isExplained { run.cut(at: 12) }
    let lines = run.step(90) + run.step(91)
    #expect(lines.count == 1 && lines[0].contains(isExplained ? " cause " : " taken back "))
  }

  @Test("a finding is not taken back because its lines are gone") func trimmed() {
    var run = FeedScenario()
    run.report.findings = [
      FeedScenario.finding("f-1", .operationFailed, at: 10, ip: "10.3.0.1", healed: nil)
    ]
    #expect(run.step(25).count == 1)
    (run.report.findings, run.report.span.from) = ([], FeedScenario.time(100))
    #expect((run.step(200) + run.step(201)).isEmpty)
  }

  @Test("a cause that turns out to be of another kind is announced") func otherKind() {
    var run = FeedScenario()
    run.cut(at: 10)
    #expect(run.step(40).count == 1)
    run.report.nodeProblems[0].kind = .down
    #expect((run.step(100) + run.step(170)).map { $0.prefix(23) } == ["10:01:40 CRITICAL cause"])
  }

  @Test("services that became empty together share an entry") func emptiedTogether() {
    var run = FeedScenario()
    run.report.findings = ["e1", "e1", "e1", "e2"].enumerated().map { number, line in
      var finding = FeedScenario.finding("f-\(number)", .serviceEmpty, at: 10)
      (finding.subject.service, finding.evidence) = ("service-\(number)", [line])
      return finding
    }
    #expect(run.step(40).map { $0.hasSuffix("(and 3 similar)") } == [true])
  }

  @Test("each outage has its own messages, although the service keeps becoming empty")
  func laterOutage() {
    var run = FeedScenario()
    var empty = FeedScenario.finding("empty", .serviceEmpty, .notice, at: 10, healed: true)
    (empty.subject.service, empty.measured[.count]) = ("pay", 9)
    run.report.findings = [empty]
    _ = run.step(40)
    for start: Int64 in [1_000, 8_000] {
      var calls = FeedScenario.finding("calls-\(start)", .failedCalls, at: start, ip: "10.0.0.1")
      calls.setCalls(.init(consumer: "web", service: "pay", count: Int(start)), in: run.report)
      run.report.findings[0].interval.to = FeedScenario.time(start + 1)
      run.report.findings.append(calls)
      var messages = run.step(start + 10)
      run.report.findings[run.report.findings.count - 1].healed = true
      messages += run.step(start + 20)
      #expect(messages.map { $0.contains(" healed ") } == [false, true])
      #expect(messages.allSatisfy { $0.contains("\(start) calls from web to pay") })
      _ = run.step(start + 60)
    }
  }

  @Test("a task that is older than the report's period is announced as healed") func oldTask() {
    var run = FeedScenario()
    run.report.unresolvedIssues = [
      Facts.UnresolvedIssue(
        .lost, kind: .empty, isCertain: true, subject: Facts.Subject(service: "pay"),
        since: FeedScenario.time(10))
    ]
    #expect(run.step(60).count == 1)
    (run.report.isRolling, run.report.span.from) = (true, FeedScenario.time(3_600))
    #expect(run.step(90_000).isEmpty)
    run.report.unresolvedIssues = []
    #expect((run.step(90_010) + run.step(90_012)).map { $0.contains(" healed ") } == [true])
  }

  @Test("an instance that still flaps prevents the all-clear") func flapping() {
    var run = FeedScenario()
    run.report.findings = [
      FeedScenario.finding("f-1", .serviceFlapping, at: 10, ip: "10.0.0.1", healed: nil)
    ]
    #expect((run.step(40) + run.step(100)).count == 1)
    run.report.findings[0].healed = true
    #expect((run.step(400) + run.step(420)).map { $0.contains("All clear") } == [false, true])
  }

  @Test("nothing heals because all logs fall silent") func silence() {
    var run = FeedScenario()
    run.cut(at: 10)
    #expect(run.step(40).count == 1)
    run.silentSince = 42
    run.heal(at: 42)
    #expect((run.step(75) + run.step(200)).isEmpty && run.feed.awaitsLines)
    let exit = FollowMoment(of: run.report, reached: FeedScenario.time(200), isLast: true)
    let summary = run.feed.summary(of: Diagnosis(run.report), at: exit).text(RenderOptions())
    #expect(summary.hasSuffix("The logs stopped at 10:00:42, before an all-clear.\n"))
    run.silentSince = nil
    #expect((run.step(210) + run.step(220)).count == 2)
  }

  @Test("a restart without a node neither heals nor retracts its incident") func restartBlind() {
    var run = FeedScenario()
    let minor = FeedScenario.raftError("e-1", on: "a", at: 10)
    run.report.findings = [minor]
    run.cut(at: 10)
    #expect(run.step(40).count == 1)
    let whole = run.report
    run.feed = FollowFeed(.current(run.feed.encoded))
    (run.report.nodeProblems, run.report.findings) = ([], [minor])
    (run.report.findings[0].healed, run.report.findings[0].disposition) = (true, .resolved)
    #expect((run.step(50, disconnected: ["b"]) + run.step(60, disconnected: ["b"])).isEmpty)
    run.report = whole
    #expect((run.step(70) + run.step(71)).isEmpty)
  }

  @Test("a warning that becomes critical within seconds is one message") func onset() {
    var run = FeedScenario()
    run.report.findings = [FeedScenario.finding("f-1", .memberFlapping, at: 10)]
    #expect(run.step(15).isEmpty)
    run.cut(at: 10)
    #expect(run.step(20) == ["10:00:10 CRITICAL new b is cut off from the other nodes"])
  }

  @Test("a raft error that has stopped waits a minute for its cause", arguments: [true, false])
  func stoppedError(isExplained: Bool) {
    var run = FeedScenario()
    var error = FeedScenario.raftError("e-1", on: "b", at: 10)
    (error.severity, error.healed, error.disposition) = (.warning, true, nil)
    run.report.findings = [error]
    #expect(run.step(30).isEmpty && run.feed.needsUpdates)
    if isExplained { run.cut(at: 10) }
    let lines = run.step(72)
    #expect(
      lines.count == 1
        && lines[0].contains(isExplained ? "b is cut off from the other nodes" : "Error e-1"))
  }

  @Test("a restart ends once, after its dead copies are gone") func deadCopies() {
    var run = FeedScenario()
    run.cut(at: 10)
    run.report.nodeProblems[0].become(.down)
    run.report.findings.append(FeedScenario.finding("f-1", .syncDelay, at: 20, ip: "10.0.0.1"))
    var lines = run.step(40)
    run.heal(at: 50)
    lines += run.step(60) + run.step(100)
    for (host, start): (Int, Int64) in [(2, 110), (3, 180)] {
      run.report.findings.append(
        FeedScenario.finding("f-\(host)", .syncMissing, .critical, at: start, ip: "10.0.0.\(host)"))
      lines += run.step(start + 10)
      run.heal(at: start + 2)
      lines += run.step(start + 20)
    }
    #expect(run.feed.needsUpdates)
    run.report.addRowsOfFindings()
    lines += run.step(250)
    #expect(
      lines.map { $0.split(separator: " ")[2] } == ["new", "healed"], "\(lines)")
    #expect(lines.last?.hasSuffix("b was down") == true)
    #expect(
      run.lastDetails == ["3 stopped or offline instances of pay stayed listed on b for 2 s."])
    #expect(Set(run.alerts.map(\.finding.id)).count == 1)
    #expect(run.alerts.last?.summary?.text.en == run.lastDetails.joined(separator: " "))
  }

  @Test("differences that come and go are one entry, which ends when they have stopped")
  func differences() {
    var run = FeedScenario()
    var lines: [String] = []
    for (host, start): (Int, Int64) in [(1, 10), (2, 40), (3, 90)] {
      run.report.findings.append(
        FeedScenario.finding("f-\(host)", .listsDiffer, .critical, at: start, ip: "10.0.0.\(host)"))
      run.report.findings[host - 1].restsOnAnswers = true
      lines += run.step(start + 5)
      guard host > 1 else { continue }
      run.heal(at: start + 10)
      lines += run.step(start + 15)
    }
    #expect(lines == ["10:00:10 CRITICAL new \(run.report.findings[0].title.en)"])
    run.report.addRowsOfFindings()
    let title = "The instance lists of b differ from those of the other nodes"
    #expect(run.step(150) == ["10:01:32 CRITICAL healed at 10:01:32 after 82 s: " + title])
    #expect(
      run.lastDetails == ["3 stopped or offline instances of pay stayed listed on b for 2 s."])
  }

  @Test("an incident that ended before its first message is not called new") func alreadyOver() {
    var run = FeedScenario()
    run.cut(at: 10)
    run.heal(at: 50)
    #expect(
      run.step(200).first?.contains("CRITICAL over b was cut off from the other nodes") == true)
  }

  @Test("routine notices are counted every ten minutes") func routine() {
    var run = FeedScenario()
    var lines: [String] = []
    for number in 1...20 as ClosedRange<Int64> {
      let rule: Rule = number % 2 == 0 ? .staleRead : .instanceExpired
      run.report.findings.append(
        FeedScenario.finding(
          "f-\(number)", rule, .notice, at: number * 10, ip: "10.0.0.\(number)", healed: nil))
      lines += run.step(number * 10 + 5)
    }
    #expect(
      lines == ["10:00:10 NOTICE new 10.0.0.1 (pay) was removed because its heartbeats stopped"])
    #expect(
      run.step(620) == [
        "10:10:20 19 routine notices since 10:00:20: instance-expired 9, stale-read 10"
      ])
  }

  @Test("a standing risk that many instances show is one entry") func standingRisk() {
    var run = FeedScenario()
    var lines: [String] = []
    for number in 1...3 as ClosedRange<Int64> {
      run.report.findings.append(
        FeedScenario.finding(
          "f-\(number)", .writeNotForwarded, at: number * 300, ip: "10.0.0.\(number)", healed: nil))
      lines += run.step(number * 300 + 5)
    }
    #expect(
      lines == [
        "10:05:00 WARNING new 10.0.0.1 (pay) was registered on b, which is not responsible for it"
      ])
  }

  @Test("each recurrence is a new entry") func recurrence() {
    var run = FeedScenario()
    for start: Int64 in [100, 400, 700, 1_000, 1_300] {
      run.cut("d-\(start)", at: start)
      #expect(
        run.step(start + 30).map { $0.dropFirst(9) } == [
          "CRITICAL new b is cut off from the other nodes"
        ])
      run.heal(at: start + 44)
      #expect(run.step(start + 90).first?.contains("after 44 s") == true)
    }
  }

  @Test("a task that outlasts its cause is announced, and delays the all-clear") func aftermath() {
    var run = FeedScenario()
    run.cut(at: 10)
    run.report.unresolvedIssues = [
      Facts.UnresolvedIssue(
        .offlineFailed, isCertain: true, subject: .init(service: "pay"), nodes: ["b"],
        since: FeedScenario.time(20), cause: "d-1")
    ]
    #expect(run.step(40).count == 1)
    run.heal(at: 50)
    #expect(run.step(55).isEmpty && run.feed.needsUpdates)
    let task = "pay is still online on b: the request to node1 to take it offline failed (500)"
    #expect(run.step(100) == ["10:01:40 CRITICAL remains \(task) (began at 10:00:20)"])
    #expect(run.step(110).isEmpty)
    let summary = run.feed.summary(of: Diagnosis(run.report), at: FollowMoment(of: run.report))
    #expect(
      summary.text(RenderOptions()).hasSuffix("Still open:\n  - to do: \(task)\n"))
    run.report.unresolvedIssues = []
    #expect(run.step(120).first?.contains("healed at 10:02:00 after 110 s") == true)
    #expect(run.step(130).first?.contains("All clear") == true)
  }

  @Test("no all-clear while a node is not connected or waits") func noAllClear() {
    var run = FeedScenario()
    run.cut(at: 10)
    #expect(run.step(40).count == 1)
    run.heal(at: 50)
    #expect(run.step(95, disconnected: ["b"]).isEmpty)
    #expect(run.step(96, disconnected: ["c"]).count == 1)
    #expect(run.step(107, disconnected: ["c"]).isEmpty)
    run.report.operations = [FeedScenario.offline(1, at: 100, isLagging: true)]
    #expect((run.step(110) + run.step(140)).count == 1)
    run.report.operations = [FeedScenario.offline(1, at: 100)]
    #expect((run.step(150) + run.step(160)).last?.contains("All clear") == true)
  }

  @Test("an operation is printed when it is overdue, and again when it completes") func operation()
  {
    var run = FeedScenario()
    run.report.operations = [FeedScenario.offline(1, at: 10, isLagging: true)]
    #expect(run.step(12).isEmpty && run.feed.needsUpdates)
    #expect(run.step(18) == ["10:00:10 offline 10.3.0.1 (pay): a ✓ b waiting c ✓"])
    run.report.operations[0].id = "op-renamed"
    #expect(run.step(20).isEmpty)
    run.report.operations[0].deliveries[1] = Facts.Delivery(
      node: "b", end: .arrived, interval: Facts.Interval(from: FeedScenario.time(41)),
      leastMs: 31_000, isOverdue: true)
    #expect(
      run.step(45) == [
        "10:00:41 offline 10.3.0.1 (pay): a ✓ b ✓ after 31 s c ✓ (requested at 10:00:10)"
      ])
    run.report.operations.append(FeedScenario.offline(2, at: 38))
    #expect(
      run.step(47) == ["10:00:41 offline 10.3.0.2 (pay): a ✓ b ✓ c ✓ (requested at 10:00:38)"])
    #expect((run.step(2_000) + run.step(2_001)).isEmpty && run.alerts.isEmpty)
  }

  @Test("a storm is folded, except for the operation that lags") func storm() {
    var run = FeedScenario()
    run.report.operations = (1...60).map { FeedScenario.offline($0, at: 10, isLagging: $0 == 55) }
    let lines = run.step(20)
    #expect(lines.count == 6 && lines.last?.contains("10.3.0.55") == true)
    #expect(run.step(69).isEmpty && run.feed.needsUpdates)
    #expect(run.step(70) == ["10:00:10 54 more operations succeeded since 10:00:10"])
    run.report.findings = (1...40).map {
      FeedScenario.finding("f-\($0)", .operationFailed, at: 80, ip: "10.4.0.\($0)", healed: nil)
    }
    #expect(run.step(95).count == 1)
  }

  @Test("undelivered messages are neither lost nor repeated", arguments: [true, false])
  func slowReader(restarts: Bool) {
    var run = FeedScenario()
    run.report.findings = (1...3).map {
      FeedScenario.finding(
        "f-\($0)", .operationFailed, at: $0 * 100, ip: "10.4.0.\($0)", healed: nil)
    }
    #expect(run.step(400, limit: 1).map { $0.firstMatch(of: /10\.4\.0\.\d/)?.0 } == ["10.4.0.1"])
    if restarts { run.feed = FollowFeed(.current(run.feed.encoded)) }
    #expect(run.step(401).map { $0.firstMatch(of: /10\.4\.0\.\d/)?.0 } == ["10.4.0.2", "10.4.0.3"])
  }

  @Test("a restart repeats nothing, and announces the end of an open incident") func restart() {
    var run = FeedScenario()
    run.cut(at: 10)
    run.report.operations = [FeedScenario.offline(1, at: 15)]
    #expect(run.step(40).count == 2)
    run.feed = FollowFeed(.current(run.feed.encoded))
    run.feed.adopt(Diagnosis(run.report), at: FollowMoment(of: run.report))
    #expect(run.step(45).isEmpty)
    run.heal(at: 50)
    #expect(
      (run.step(95) + run.step(110)).map { $0.dropFirst(9).prefix(15) } == [
        "CRITICAL healed", "All clear: noth",
      ])
  }

  @Test("an incident does not heal because its old logs were deleted", arguments: [true, false])
  func deletedLogs(lacksOldLogs: Bool) {
    var run = FeedScenario()
    run.cut(at: 10)
    #expect(run.step(40).count == 1)
    run.feed = FollowFeed(.current(run.feed.encoded))
    run.heal(at: 35)
    run.feed.adopt(
      Diagnosis(run.report), at: FollowMoment(of: run.report), lacksOldLogs: lacksOldLogs)
    #expect((run.step(85) + run.step(100)).isEmpty == lacksOldLogs)
  }

  @Test("an incident gets at most one message a minute, and none for more of the same")
  func pause() {
    var run = FeedScenario()
    run.report.findings = [FeedScenario.finding("f-1", .memberFlapping, at: 10)]
    var times: [Int64] = []
    for now in stride(from: 30, through: 400, by: 10) as StrideThrough<Int64> {
      if now == 40 { run.cut(at: 10) }
      // The analysis keeps changing its mind.
      if now >= 40 { run.report.nodeProblems[0].kind = now % 20 == 0 ? .lossy : .oneWay }
      run.report.findings.append(
        FeedScenario.finding("f-\(now)", .syncDelay, at: 25, ip: "10.0.0.\(now)"))
      times += run.step(now).map { _ in now }
    }
    #expect(times == [40, 110])
  }

  @Test("a further node that fails hours later is announced, although it joins the incident")
  func furtherNode() {
    var run = FeedScenario()
    var lines: [String] = []
    for (node, start): (InputText, Int64) in [("a", 10), ("b", 7_000)] {
      run.report.nodeProblems.append(
        Facts.NodeProblem(
          id: "d-\(start)", kind: .down, nodes: [node],
          interval: Facts.Interval(
            from: FeedScenario.time(start), to: FeedScenario.time(start + 1)),
          verdict: .proved))
      lines += run.step(start + 40) + run.step(start + 200)
    }
    #expect(lines.count == 2 && lines[1].contains("WARNING cause b is down"), "\(lines)")
  }

  @Test("an incident that has ended is not reopened, renamed or taken back")
  func ended() {
    var run = FeedScenario()
    run.cut(at: 10)
    #expect(run.step(40).count == 1)
    run.heal(at: 50)
    #expect((run.step(100) + run.step(110)).count == 2)
    run.report.nodeProblems[0].kind = .lossy
    run.report.findings.append(
      FeedScenario.finding("f-late", .syncMissing, .critical, at: 30, ip: "10.0.0.1", healed: true))
    #expect((run.step(200) + run.step(300)).isEmpty)
    run.feed = FollowFeed(.current(run.feed.encoded))
    #expect(run.step(310).isEmpty)
    (run.report.nodeProblems, run.report.findings) = ([], [])
    #expect((run.step(400) + run.step(401)).isEmpty)
  }

  @Test("late harm after the end is a new incident, although the analysis adds it to the old one")
  func lateHarm() {
    var run = FeedScenario()
    run.cut(at: 10)
    #expect(run.step(40).count == 1)
    run.heal(at: 50)
    #expect((run.step(100) + run.step(110)).count == 2)
    run.report.findings.append(
      FeedScenario.finding("f-late", .offlineForgotten, .critical, at: 200, ip: "10.0.0.1"))
    #expect(Diagnosis(run.report).occurrences.count == 1)
    #expect(run.step(220) == ["10:03:20 CRITICAL new \(run.report.findings[1].title.en)"])
    #expect(run.alerts.map(\.finding.id) == ["d-1", "d-1", "all-clear", "f-late"])
  }

  @Test(
    "an incident is not announced again when another takes over one of its findings",
    arguments: [0, 1], [false, true])
  func movedFinding(from source: Int, isRestarted: Bool) {
    var run = FeedScenario()
    run.cut(at: 10)
    run.cut("d-2", at: 20)
    run.report.nodeProblems[1].become(.oldMode)
    run.report.nodeProblems[1].findings = ["f-d-2"]
    run.report.findings.append(
      FeedScenario.finding("f-moved", .syncMissing, at: 25, ip: "10.0.0.1"))
    run.report.nodeProblems[source].findings.append("f-moved")
    #expect(run.step(60).count == 2)
    if isRestarted { run.feed = FollowFeed(.current(run.feed.encoded)) }
    run.report.nodeProblems[source].findings.removeLast()
    run.report.nodeProblems[1 - source].findings.append("f-moved")
    let lines = run.step(62) + run.step(130)
    #expect(lines.isEmpty, "\(lines)")
    run.heal(at: 140)
    #expect(run.step(400).count == 2)
    #expect(run.alerts.map(\.finding.id).sorted() == ["d-1", "d-1", "d-2", "d-2"])
  }

  @Test("a split item is continued by the part with its lead, or else by the largest")
  func splitItem() {
    func earlier(leadID: String?) -> [[Int]] {
      let parts = [["a"], ["b", "c"], ["d"]].map { Matching.Item(ids: $0) }
      let whole = Matching.Item(ids: ["a", "b", "c", "d"], leadID: leadID)
      return Matching(old: [whole], new: parts, merges: true).earlier
    }
    #expect(earlier(leadID: "d") == [[], [], [0]])
    #expect(earlier(leadID: "gone") == [[], [0], []])
    #expect(earlier(leadID: nil) == [[], [0], []])
  }

  @Test("an error that comes back is a new incident") func recurringError() {
    var run = FeedScenario()
    var error = FeedScenario.finding("e-1", .loggedError, at: 10)
    error.disposition = .toDo
    run.report.findings = [error]
    var lines = run.step(30)
    (run.report.findings[0].healed, run.report.findings[0].disposition) = (true, .resolved)
    lines += run.step(100) + run.step(110)
    (error.recurredAt, error.interval.to) = (FeedScenario.time(1_800), FeedScenario.time(1_810))
    run.report.findings = [error]
    lines += run.step(1_820) + run.step(1_900)
    #expect(lines.map { $0.split(separator: " ")[2] } == ["new", "healed", "clear:", "new"])
    #expect(lines.last == "10:30:00 WARNING new Error e-1")
    #expect(run.alerts.map(\.finding.id) == ["e-1", "e-1", "all-clear", "e-1+"])
  }

  @Test(
    "a rolling restart is one notice and its end, unless it does harm", arguments: [false, true])
  func rollingRestart(doesHarm: Bool) {
    var run = FeedScenario()
    var lines: [String] = []
    for (node, start): (InputText, Int64) in [("a", 100), ("b", 250), ("c", 650)] {
      run.report.nodeProblems.append(
        Facts.NodeProblem(
          id: "d-\(start)", kind: .down, nodes: [node],
          interval: Facts.Interval(from: FeedScenario.time(start)), verdict: .proved,
          isOrderly: true, isPlanned: true))
      lines += run.step(start + 10)
      run.heal(at: start + 60)
      if doesHarm, node == "b" {
        run.report.findings = [
          FeedScenario.finding("f-1", .syncMissing, .critical, at: 320, ip: "10.0.0.1")
        ]
      }
      lines += run.step(start + 90) + run.step(start + 140)
    }
    lines += run.step(910)
    let labels = lines.map { $0.split(separator: " ")[1...2].joined(separator: " ") }
    #expect(
      labels == ["NOTICE new"]
        + (doesHarm ? ["CRITICAL worse", "CRITICAL healed"] : ["NOTICE healed"]))
    #expect(lines.last?.contains("Rolling restart: 3 of 3 nodes done") == true)
    #expect(
      run.alerts.last?.summary?.text.en.contains("Deploys are safe again from 10:15:10") == true)
  }
}
