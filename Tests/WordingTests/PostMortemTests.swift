import Detectors
import Input
import Primitives
import Testing

@testable import Diagnosis
@testable import Outputs
@testable import Samples

@Suite("The incident report has a chapter for each incident, and loses no task")
struct PostMortemTests {
  /// A report with unrelated errors that began an hour apart and are all still open.
  private static func report(errors count: Int) -> Facts {
    var report = Facts()
    let end = SampleReports.start + Int64(max(10, count + 1)) * 3_600_000
    report.setSampleNodes(count: count)
    report.span = Facts.Interval(from: SampleReports.start, to: end)
    report.findings = (1...count).map { number in
      var error = Facts.Finding()
      error.id = "f-\(number)"
      error.rule = Rule.loggedError.rawValue
      error.variant = "disk-\(number)"
      error.disposition = .toDo
      error.severity = .warning
      error.verdict = .proved
      error.healed = false
      error.nodes.affected = ["node\(number)"]
      error.interval = Facts.Interval(
        from: SampleReports.start + Int64(number) * 3_600_000, to: end)
      error.setPattern("Disk \(number) is full", remedy: "Free disk \(number).")
      return error
    }
    return report
  }

  private static func body(_ report: Facts) -> [Substring] {
    MarkdownReport.render(Diagnosis(report)).split(separator: "\n").prefix { $0 != "## Appendix" }
  }

  @Test("incidents beyond the hundredth are only rows, but keep their tasks", arguments: [7, 102])
  func overview(count: Int) {
    let lines = Self.body(Self.report(errors: count))
    #expect(lines[0].hasSuffix("(the worst of \(count) incidents)"))
    #expect(lines.count { $0.hasSuffix("| not over |") } == count)
    #expect(lines.count { $0 == "### Summary" } == min(count, 100))
    #expect(lines.filter { $0.hasPrefix("## ") }.prefix(2) == ["## Still open", "## Incidents"])
    let open = lines.prefix { $0 != "## Incidents" }
    #expect(open.count { $0.hasPrefix("- [ ] ") } == count)
    for number in 1...count {
      #expect(lines.count { $0.hasPrefix("- [ ] ") && $0.contains("Free disk \(number).") } == 1)
    }
  }

  @Test(
    "tasks with the same repair are one, if they are on the same node", arguments: [true, false])
  func sameRepair(isSameNode: Bool) {
    var report = Self.report(errors: 2)
    report.findings[1].setPattern("Disk 2 is full", remedy: "Free disk 1.")
    if isSameNode { report.findings[1].nodes = report.findings[0].nodes }
    let answer = ShortAnswer(Wording(Diagnosis(report), RenderOptions()))
    #expect(answer.verdict.headline.plainText.hasPrefix(isSameNode ? "1 thing " : "2 things "))
    #expect(answer.parts[0].entries.flatMap { $0.texts(.harm) }.count == 2)
  }

  @Test("a single incident has its state in the header, then its task, and no overview")
  func single() {
    let lines = Self.body(Self.report(errors: 1))
    #expect(
      lines[1].hasPrefix(
        "**Warning** · not over · since 07:09:39 · **1 thing left to do. Requests could not be seen.**"
      ))
    #expect(lines[2] == "## Still open")
    #expect(lines[3].hasPrefix("- [ ] **To do") && lines[3].hasSuffix("Free disk 1."))
    #expect(lines[4] == "## Summary")
  }

  @Test("a standing risk is one line among the open tasks")
  func standingRisk() {
    var report = Self.report(errors: 2)
    report.findings[1].rule = Rule.clockSkew.rawValue
    report.findings[1].variant = ""
    report.findings[1].disposition = nil
    report.findings[1].measured = [.offMs: 5_000]
    report.findings[1] = report.findings[1].observed()
    let lines = Self.body(report)
    let open = lines.drop { $0 != "## Still open" }.prefix { $0 != "## Summary" }
    #expect(
      open.last
        == "- [ ] **To do, since 08:09:39:** The clock of node2 is 5.00 s ahead. Synchronise the clocks (NTP, chrony)."
    )
    #expect(lines.count { $0.contains("clock of node2") } == 1)
  }

  @Test("a saved report is recognised whatever its title", arguments: Language.allCases)
  func recognised(_ language: Language) {
    var long = Self.report(errors: 1)
    long.findings[0].setPattern("{what}", fields: ["what": String(repeating: "磁盘 ", count: 2_000)])
    var options = RenderOptions()
    options.language = language
    for report in [Facts(), Self.report(errors: 2), long] {
      for text in [
        MarkdownReport.render(Diagnosis(report), options),
        TextReport.render(Diagnosis(report), options),
      ] {
        #expect(ToolOutputKind(head: Array(text.utf8).prefix(ToolOutputKind.headCount)) == .report)
      }
    }
  }
}
