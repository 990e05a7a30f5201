import Testing

@testable import Outputs
@testable import Samples

@Suite("The plain-text report has the Markdown report's content without markup")
struct TextReportTests {
  private let lines = TextReport.render(Diagnosis(SampleReports.full()), .withAppendix).split(
    separator: "\n", omittingEmptySubsequences: false)

  @Test("titles are underlined, and every section is there")
  func sections() {
    #expect(
      lines[0].contains("10.0.3.5:8080")
        && lines[1] == String(repeating: "=", count: lines[0].count))
    let titles = zip(lines, lines.dropFirst()).filter { !$1.isEmpty && $1.allSatisfy { $0 == "-" } }
    let markdown = MarkdownReport.render(Diagnosis(SampleReports.full())).split(separator: "\n")
    let headings: [String] = markdown.filter { $0.hasPrefix("## ") }.map {
      String($0).replacing("`", with: "")
    }
    let expected: [String] = titles.map { "## \($0.0)" }
    #expect(expected == headings)
  }

  @Test(
    "the report contains the expected lines",
    arguments: [
      "- critical · 06:09:39.767 – 06:10:06.767, healed · Nodes: node2 · Certainty: proved · Rule: undone-by-peer · back after = 9.45 s, count = 2 · [n] [n] [n] +2",
      "- node3: not applied: the log of that node continues, but does not show the change [n]",
      "    nacoscope 'node1=/var/log/it'\\''s here/node1' node2 node3",
      "[n] node2 node2/logs/naming-server.log:95",
    ])
  func line(_ line: String) {
    #expect(lines.contains { $0.replacing(/\[\d+\]/, with: "[n]") == line })
  }

  @Test("tables that fit the width have aligned columns")
  func columns() {
    #expect(lines.contains { $0.hasPrefix("Link           Copies  ") })
    #expect(lines.contains { $0.hasPrefix("node1 → node3  212     ") })
  }
}
