import Cluster
import Detectors
import Foundation
import JSON
import Primitives
import Testing

@testable import Diagnosis
@testable import Outputs
@testable import Wording

@Suite("The short answer leads with the summary that the other outputs share")
struct AnswerSummaryTests {
  private static let cut = Fixture("offline-one-node-behind")

  private func summary(of report: Facts, _ options: RenderOptions = .init()) throws
    -> IncidentSummary
  {
    let sections = Wording(Diagnosis(report), options)
    return IncidentSummary(try #require(sections.incidents.first), sections)
  }

  /// The answer without its chart.
  private func answer(_ report: Facts, _ options: RenderOptions = .init()) -> String {
    ShortAnswerText.text(Wording(Diagnosis(report), options), options)
  }

  private func count(_ part: String, in text: String) -> Int {
    text.filter { !$0.isWhitespace }.ranges(of: part.filter { !$0.isWhitespace }).count
  }

  @Test(
    "the compact JSON and alerts have the same summary, masked alike", arguments: Language.allCases)
  func shared(_ language: Language) throws {
    var options = RenderOptions()
    (options.language, options.mask) = (language, AddressMask())
    let report = Self.cut.report
    let summary = try summary(of: report, options)
    let json = try JSONValue(reading: AnswerJSON.bytes(Diagnosis(report), options))
    #expect(json["title"]?.string == summary.title.plainText)
    #expect(json["summary"]?.string == summary.text.plainText)
    let alert = try #require(
      AlertSummaries(Diagnosis(report), options).summary(for: report.nodeProblems[0].id))
    #expect(language.pick(alert.text) == summary.text.plainText)
    #expect(alert.text.en.contains("cut-0") && !alert.text.en.contains("10.0.4.1"))
  }

  @Test("follow writes the summary with the changes of an incident")
  func follow() throws {
    let output = try ToolRunner.run([
      "follow", Self.cut.directory.path, "--until-idle", "0", "--format", "jsonl",
    ])
    let changes = try output.out.split(separator: "\n").map { try JSONValue(reading: String($0)) }
    let change = try #require(changes.last { $0["rule"]?.string == "cut-off" }, "\(output.err)")
    #expect(
      change["summary"]?["en"]?.string?.hasPrefix("Probable cause: node3 was cut off") == true)
  }

  @Test("the summary stays however many tasks there are", arguments: [80, 110], Language.allCases)
  func crowded(_ width: Int, _ language: Language) throws {
    var options = RenderOptions()
    (options.language, options.width) = (language, width)
    var report = Self.cut.report
    let first = try #require(report.unresolvedIssues.first)
    report.unresolvedIssues += (0..<20).map { number in
      var issue = first
      (issue.nodes, issue.operation) = (["node\(number)"], "op-\(number)")
      return issue
    }
    let text = answer(report, options)
    #expect(count(try summary(of: report, options).account.plainText, in: text) == 1, "\(text)")
    // The chart gives way to the tasks, of which twelve are named.
    #expect(ShortAnswerText.render(Diagnosis(report), options) == text && text.contains("--all"))
    #expect(text.count { $0 == "\n" } <= ShortAnswerText.maxLines + 4 * ShortAnswerText.maxEntries)
  }

  @Test("the chart keeps to the time of the summary's incident")
  func chartOfIncident() throws {
    var report = Fixture("clicked-node-behind").report
    let start = try #require(report.span.from)
    let (began, ended) = (start - 3_600_000, start - 3_580_000)
    let restart = NodeProblem(
      kind: .down, nodes: [], began: Instant(began), ended: Instant(ended), isOver: true,
      verdict: .proved, isOrderly: true)
    var earlier = Facts.NodeProblem(.init(problem: restart, nodes: ["node1"], durationMs: 20_000))
    earlier.id = "d-earlier"
    earlier.interval = Facts.Interval(from: began, to: ended)
    report.span.from = earlier.interval.from
    report.nodeProblems.insert(earlier, at: 0)
    let sections = Wording(Diagnosis(report), .init())
    let chart = try #require(
      IncidentChartBuilder(sections).worstInstanceChart(of: sections.incidents.first))
    #expect(chart.from > start - 60_000)
  }

  @Test("--all writes the answer into a pipe, and refuses another format")
  func all() throws {
    let words = [Self.cut.directory.path, "--all"]
    let text = try ToolRunner.run(words).out
    #expect(text.hasPrefix("● ") && !text.contains("--all"))
    #expect(try ToolRunner.run(words + ["--format", "json"]).err.contains("--all"))
  }

  @Test(
    "no entry repeats the summary",
    arguments: [
      ("offline-one-node-behind", "node3 was cut off"),
      ("offline-one-node-behind", "was taken offline"),
      ("heartbeat-after-offline", "was deleted through"),
      ("failed-calls", "could not reach Nacos for"),
      ("clicked-node-behind", "calls from app-web"),
    ])
  func once(fixture: String, statement: String) {
    let text = answer(Fixture(fixture).report)
    #expect(count(statement, in: text) == 1, "\(text)")
  }

  @Test("a standing risk follows an incident in one line, and is still a task")
  func standingRisk() throws {
    var healthy = Fixture("write-not-forwarded").report
    // With the harm that it did, the risk is an incident.
    healthy.wrongListings = []
    #expect(answer(healthy).contains("LEFT TO DO"))
    #expect(
      try JSONValue(reading: AnswerJSON.bytes(Diagnosis(healthy), .init()))["summary"]?.string
        == nil)
    var report = Self.cut.report
    report.findings += healthy.findings.filter(\.isStandingRisk)
    let text = answer(report)
    #expect(text.hasPrefix("● 1 thing left to do, 1 to check.") && text.contains("LEFT TO DO"))
    #expect(text.contains("  Risk: "), "\(text)")
    #expect(
      try JSONValue(reading: AnswerJSON.bytes(Diagnosis(report), .init()))["tasks"]?.elements.count
        == 2)
  }

  @Test(
    "notices about internals and minor errors do not appear next to an incident",
    arguments: [Rule.verifyLoop, .loggedError])
  func sideIssue(_ rule: Rule) {
    var report = Self.cut.report
    report.findings.append(
      Facts.Finding(
        id: "f-side", rule: rule.rawValue, reason: "known", disposition: .harmless,
        severity: .notice, healed: false,
        origin: .rule(.init())))
    #expect(answer(report) == answer(Self.cut.report))
  }

  @Test(
    "a minor error casts doubt on the nodes only if a node logged it, or beside an incident",
    arguments: ["shop", "node1"], [false, true])
  func healthyNodes(writer: String, hasIncident: Bool) {
    var report = Fixture(hasIncident ? "heartbeat-after-offline" : "write-not-forwarded").report
    report.applications = ["shop"]
    if !hasIncident { report.wrongListings = [] }
    report.findings.append(
      Facts.Finding(
        id: "f-minor", rule: Rule.loggedError.rawValue, disposition: .harmless, severity: .notice,
        nodes: Facts.NodeRoles(affected: [InputText(writer)])))
    #expect(
      answer(report).contains("All nodes were healthy.") == (writer == "shop" && !hasIncident))
  }
}
