import Detectors
import Primitives
import Testing

@testable import Diagnosis
@testable import Live
@testable import Outputs
@testable import Samples
@testable import Wording

@Suite("follow raises the alarm during the outage")
struct FollowAlarmTests {
  /// The severity and the label of each line.
  private func labels(_ lines: [String]) -> [String] {
    lines.map { $0.split(separator: " ")[1...2].joined(separator: " ") }
  }

  /// Two instances that a fault which goes on has cut off.
  private func drop(at start: Int64) -> Facts.Finding {
    var finding = FeedScenario.finding("f-drop", .providersVanished, .critical, at: start)
    finding.instances = (1...2).map {
      .init(subject: .init(service: "cart", ip: "10.4.5.\($0)"), period: finding.interval)
    }
    return finding
  }

  /// A critical cut of node b whose cause is not proved.
  private func suspectedCut() -> FeedScenario {
    var run = FeedScenario()
    run.cut(at: 10)
    run.report.nodeProblems[0].verdict = .likely
    return run
  }

  @Test("a rise to critical does not wait for the minute after a warning, but another cause does")
  func rise() {
    var run = FeedScenario()
    run.report.findings = [FeedScenario.finding("f-1", .memberFlapping, at: 10)]
    #expect(labels(run.step(30)) == ["WARNING new"])
    run.cut(at: 10)
    #expect(labels(run.step(31)) == ["CRITICAL cause"])
    run.report.nodeProblems[0].become(.down)
    #expect((run.step(32) + run.step(90)).isEmpty && run.feed.needsUpdates)
    #expect(run.step(91) == ["10:01:31 CRITICAL cause b is down (began at 10:00:10)"])
  }

  @Test("reports are hurried until an incident is announced as critical and with its cause")
  func awaitedAlarm() {
    var run = FeedScenario()
    run.report.findings = [FeedScenario.finding("f-1", .memberFlapping, at: 10)]
    #expect(run.step(12).isEmpty && run.feed.awaitsAlarm)
    #expect(labels(run.step(30)) == ["WARNING new"] && run.feed.awaitsAlarm)
    run.cut(at: 10)
    #expect(labels(run.step(31)) == ["CRITICAL cause"])
    #expect(run.feed.needsUpdates && !run.feed.awaitsAlarm)
    run.report.nodeProblems[0].become(.down)
    #expect(run.step(32).isEmpty && run.feed.awaitsAlarm)
  }

  @Test("reports are hurried while a critical incident is held back, but not for its end")
  func heldBack() {
    var run = suspectedCut()
    #expect(run.step(12).isEmpty && run.feed.awaitsAlarm)
    #expect(labels(run.step(25)) == ["CRITICAL new"] && !run.feed.awaitsAlarm)
    run.heal(at: 40)
    #expect(run.step(41).isEmpty && run.feed.needsUpdates && !run.feed.awaitsAlarm)
  }

  @Test("reports are not hurried for the count of successful operations") func folded() {
    var run = FeedScenario()
    run.report.operations = (1...8).map { FeedScenario.offline($0, at: 10) }
    #expect(run.step(20).count == 5 && run.feed.needsUpdates && !run.feed.awaitsAlarm)
  }

  @Test("a critical incident without an outage waits 15 s for its cause") func noOutage() {
    var run = suspectedCut()
    #expect((run.step(12) + run.step(24)).isEmpty)
    #expect(labels(run.step(25)) == ["CRITICAL new"])
  }

  @Test("dropped instances do not wait for their cause") func dropped() {
    var run = suspectedCut()
    run.report.findings.append(drop(at: 10))
    run.report.nodeProblems[0].findings.append("f-drop")
    #expect(labels(run.step(12)) == ["CRITICAL new"])
    #expect(run.alerts.first?.summary?.text.en.contains("2 instances") == true)
  }

  @Test("an empty service does not wait for its cause", arguments: [true, false])
  func empty(isEmpty: Bool) {
    var run = suspectedCut()
    let shift = (FeedScenario.time(0) - SampleReports.start) / 1_000
    var row = [Facts.WrongListing].wrong(
      .missing, "cart", hosts: 1...1, during: shift + 10..<shift + 12, isOver: false,
      empties: isEmpty)[0]
    (row.node, row.cause) = ("b", "d-1")
    run.report.wrongListings = [row]
    #expect(labels(run.step(12)) == (isEmpty ? ["CRITICAL new"] : []))
  }

  /// Pushes that failed from 10:00:10 to 10:00:30, and were announced.
  private func stoppedPushes() -> FeedScenario {
    var run = FeedScenario()
    run.report.findings = [FeedScenario.finding("f-push", .pushFailed, at: 10, ip: "10.5.0.1")]
    run.report.findings[0].interval.to = FeedScenario.time(30)
    #expect(labels(run.step(30)) == ["WARNING new"])
    run.report.findings[0].healed = true
    return run
  }

  @Test("failed pushes heal 45 s after the last one") func pushesHeal() {
    var run = stoppedPushes()
    #expect((run.step(35) + run.step(74)).isEmpty && run.feed.needsUpdates)
    #expect(labels(run.step(75)) == ["WARNING healed"])
  }

  @Test("failed pushes do not heal while instances are dropped") func pushesAndDrops() {
    var run = stoppedPushes()
    // So much later that it is an incident of its own.
    run.report.findings.append(drop(at: 400))
    #expect(labels(run.step(410) + run.step(600)) == ["CRITICAL new"])
    run.report.findings[1].healed = true
    #expect(labels(run.step(700)).contains("WARNING healed"))
  }

  @Test(
    "an error within an incident that has ended is news only if it goes on",
    arguments: [true, false])
  func errorWithin(goesOn: Bool) {
    var run = FeedScenario()
    run.cut(at: 10)
    #expect(run.step(40).count == 1)
    run.heal(at: 50)
    #expect(labels(run.step(100)) == ["CRITICAL healed"])
    var error = FeedScenario.finding("e-1", .loggedError, .critical, at: 30)
    error.disposition = .toDo
    error.interval.to = FeedScenario.time(goesOn ? 108 : 48)
    run.report.findings.append(error)
    let lines = run.step(109) + run.step(200)
    #expect(labels(lines) == (goesOn ? ["CRITICAL new"] : []), "\(lines)")
    #expect(lines.allSatisfy { $0.contains("Error e-1") })
  }

  @Test(
    "a long title is cut, and leaves room for the harm and the step", arguments: Language.allCases,
    ["word ", "x", "名"])
  func longTitle(language: Language, piece: String) throws {
    let name = InputText(String(repeating: piece, count: 2_000))
    var run = suspectedCut()
    run.report.findings.append(drop(at: 10))
    run.report.nodeProblems[0].findings.append("f-drop")
    (run.report.nodes[1].id, run.report.nodeProblems[0].nodes) = (name, [name])
    run.report.nodeProblems[0].become(.cutOff)
    _ = run.step(40)
    var options = RenderOptions()
    (options.language, options.wraps, options.width) = (language, true, 80)
    let text = try #require(run.delivered.first).text(options)
    let lines = text.split(separator: "\n").map(String.init)
    // A word is never broken, so the terminal wraps one that is too long.
    let rows: [Int] = lines.map { (TextColumns.width($0) + 79) / 80 }
    #expect(rows.reduce(0, +) <= 5, "\(text)")
    let parts = language == .en ? ["2 instances", "Next step"] : ["2 个实例", "下一步"]
    let joined = lines.joined(separator: " ")
    for part in parts + ["…", "cut-off"] { #expect(joined.contains(part)) }
  }

  @Test("successful operations beyond five a minute are counted, and failed ones keep their lines")
  func operations() {
    var run = FeedScenario()
    run.report.operations = (1...20).map { FeedScenario.offline($0, at: 10) }
    run.report.operations += (21...32).map {
      var operation = FeedScenario.offline($0, at: 12)
      (operation.status, operation.deliveries) = (500, [])
      return operation
    }
    let lines = run.step(20)
    #expect(lines.count == 15 && lines.prefix(5).allSatisfy { $0.hasSuffix("a ✓ b ✓ c ✓") })
    #expect(lines.dropFirst(5).allSatisfy { $0.hasSuffix("failed (500)") }, "\(lines)")
    #expect(run.step(42) == ["10:00:12 2 more operations since 10:00:12: 0 waiting, 2 failed"])
    run.report.operations.append(FeedScenario.offline(33, at: 60))
    #expect(run.step(69).isEmpty)
    #expect(run.step(70) == ["10:01:00 16 more operations succeeded since 10:00:10"])
    run.report.operations.append(FeedScenario.offline(34, at: 71))
    #expect(run.step(80) == ["10:01:11 offline 10.3.0.34 (pay): a ✓ b ✓ c ✓"])
  }
}
