import Testing

@testable import Reports

@Suite("The plain-text report has the Markdown report's content without markup")
struct TextReportTests {
  private let lines = TextReport.render(SampleReports.full()).split(
    separator: "\n", omittingEmptySubsequences: false)

  @Test("titles are underlined, and every section is there")
  func sections() {
    #expect(lines.starts(with: ["Nacos cluster report", "====================", ""]))
    let titles = zip(lines, lines.dropFirst()).filter { !$1.isEmpty && $1.allSatisfy { $0 == "-" } }
    let markdown = MarkdownReport.render(SampleReports.full()).split(separator: "\n")
    #expect(titles.map { "## " + $0.0 } == markdown.filter { $0.hasPrefix("## ") }.map(String.init))
  }

  @Test(
    "the report contains the expected lines",
    arguments: [
      "proved, critical, undone-by-peer, healed · executed node1, from node3, affected node2 · 06:09:39.767 – 06:10:06.767 · back after = 9.45 s, count = 2 · [e2] [e4] [e5] +2",
      "1. Look at the link between node1 and node3: its delay was above the 3 s limit of cluster requests",
      "- node3: not applied: expired 22.1 s later without the removal [e3]",
      "    nacoscope 'node1=/var/log/it'\\''s here/node1' node2 node3",
      "[e7] node2 node2/logs/naming-server.log:95",
    ])
  func line(_ line: String) { #expect(lines.contains(Substring(line))) }

  @Test("tables that fit the width have aligned columns")
  func columns() {
    #expect(lines.contains { $0.hasPrefix("Severity  ") || $0.hasPrefix("Rule        ") })
  }
}
