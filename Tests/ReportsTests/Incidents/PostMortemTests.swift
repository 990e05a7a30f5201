import Analysis
import Detectors
import Input
import Primitives
import Testing

@testable import Assessing
@testable import Reports

@Suite("The incident report has a part for each of the first incidents, and loses no task")
struct PostMortemTests {
  /// A report with unrelated errors that began an hour apart and are all still open.
  private static func report(errors count: Int) -> Report {
    var report = Report()
    let end = SampleReports.start + 36_000_000
    report.nodes = (1...count).map { SampleReports.node($0) }
    report.span = Report.Interval(from: SampleReports.start, to: end)
    report.findings = (1...count).map { number in
      var error = Report.Finding()
      error.id = "f-\(number)"
      error.rule = Rule.loggedError.rawValue
      error.variant = "disk-\(number)"
      error.disposition = .toDo
      error.severity = .warning
      error.verdict = .proved
      error.healed = false
      error.nodes.affected = ["node\(number)"]
      error.interval = Report.Interval(
        from: SampleReports.start + Int64(number) * 3_600_000, to: end)
      error.title = Message("Disk \(number) is full")
      error.advice = [Message("Free disk \(number).")]
      return error
    }
    return report
  }

  private static func body(_ report: Report) -> [Substring] {
    MarkdownReport.render(report).split(separator: "\n").prefix { $0 != "## Appendix" }
  }

  @Test("incidents beyond the fifth are only rows, but keep their tasks")
  func overview() {
    let lines = Self.body(Self.report(errors: 7))
    #expect(lines[0].hasSuffix(", and 6 more incidents"))
    #expect(lines.count { $0.hasSuffix("| not over |") } == 7)
    #expect(lines.count { $0 == "### Summary" } == 5)
    #expect(lines.contains("## Actions for the other incidents"))
    for number in 1...7 {
      #expect(lines.count { $0.hasPrefix("- [ ] ") && $0.contains("Free disk \(number).") } == 1)
    }
  }

  @Test("a single incident has its state in the header, and no overview")
  func single() {
    let lines = Self.body(Self.report(errors: 1))
    #expect(lines[1].hasPrefix("since 07:09:39 · not over · **1 thing left to do.**"))
    #expect(lines[2] == "## Summary")
  }

  @Test("a standing risk is one line after the incident")
  func standingRisk() {
    var report = Self.report(errors: 2)
    report.findings[1].rule = Rule.clockSkew.rawValue
    report.findings[1].variant = ""
    report.findings[1].disposition = nil
    report.findings[1].title = Message("The clock of node2 is ahead")
    report.findings[1].advice = [Message("Set it.")]
    let lines = Self.body(report)
    #expect(lines.last == "**Risk**: The clock of node2 is ahead. Set it.")
    #expect(lines.count { $0.contains("clock of node2") } == 1)
  }

  @Test("a saved report is recognised whatever its title", arguments: Language.allCases)
  func recognised(_ language: Language) {
    var long = Self.report(errors: 1)
    long.findings[0].title = Message(String(repeating: "磁盘 ", count: 2_000))
    var options = RenderOptions()
    options.language = language
    for report in [Report(), Self.report(errors: 2), long] {
      for text in [MarkdownReport.render(report, options), TextReport.render(report, options)] {
        #expect(ToolOutputKind(head: Array(text.utf8).prefix(ToolOutputKind.headCount)) == .report)
      }
    }
  }
}
