import Primitives
import Testing

@testable import Outputs
@testable import Samples

@Suite("The markdown report answers first, proves everything, and is the same in every run")
struct MarkdownReportTests {
  let report = SampleReports.full()

  private func render(_ language: Language = .en) -> String {
    var options = RenderOptions.withAppendix
    options.language = language
    return MarkdownReport.render(Diagnosis(report), options)
  }

  @Test("without --appendix, only the cited lines and what was not read follow the chapters")
  func shortAppendix() {
    let lines = MarkdownReport.render(Diagnosis(report)).split(separator: "\n").drop {
      $0 != "## Appendix"
    }
    #expect(lines.filter { $0.hasPrefix("### ") } == ["### Evidence", "### What was not read"])
  }

  @Test("the appendix has its parts in order, each folded")
  func appendix() {
    let lines = render().split(separator: "\n").drop { $0 != "## Appendix" }
    let folded = zip(lines, lines.dropFirst()).filter { $1.hasPrefix("<details>") }.map(\.0)
    #expect(
      folded == [
        "### Evidence", "### Findings in detail", "### Operations", "### Sync between nodes",
        "### Logs and clocks", "### How to reproduce",
      ])
    // Without the blank lines, renderers treat the content as HTML.
    #expect(render().ranges(of: "</summary>\n\n").count == folded.count)
    #expect(render().ranges(of: "\n\n</details>\n\n").count == folded.count)
  }

  @Test("missing input is reported before the incident")
  func caveats() {
    let lines = render().split(separator: "\n")
    #expect(
      lines[1].contains(
        "**No tasks found, but the answer is not complete. Requests could not be seen.**"))
    #expect(
      lines[2...5] == [
        "- Not read in full: `node2/x.gz`: ends in the middle of a block.",
        "- No access log was read, so requests and heartbeats may not show. Look in logs and bin/logs.",
        "- Logs of node2 are missing or incomplete, so some checks were not possible: see “Logs and clocks”.",
        "- Input that could not be read: 1, see “Logs and clocks”.",
      ])
  }

  @Test(
    "tables say what each node showed, and why one differed",
    arguments: [
      "- node1: took effect after 0.5 … 0.6 s [n]",
      "- node3: **not applied**: the log of that node continues, but does not show the change [n]",
      "- proved: an older copy from another node undid it (`undone-by-peer`), the node got the old copy from another node just before it listed the instance again [n] +2",
      "- ruled out: a later heartbeat brought it back (`heartbeat-after-offline`), the logs show no heartbeat of the instance after the operation",
      "| node1 → node3 | 212 | 1.0 s | 1.9 s | 2.0 s | 6 | 0 |",
      "| node2 | 06:08:39.767 – 06:10:39.767 | naming-server 812 (12 unknown) | naming-server 06:09:09.767 – 06:09:19.767 |",
      "| node3 | `10.77.0.3:8848` | 2.3.2 (user-agent Nacos-Server:v2.3.2) | +08:00 (access log) | −12 to +4 ms | 212 | +4 ms |",
      "| naming-server | `Unknown thing <n> at <ip> \\| [x](y)` | 3 | [n] |",
      "| `stale-read` | node2 | no access log of this node was read | server.tomcat.accesslog.enabled=true (in containers TOMCAT_ACCESSLOG_ENABLED=true); the file is in bin/logs/ or logs/ of the start directory |",
      "| 06:08:59.767 | offline | `10.0.3.5:8080` (`slow-1`) | 200 | node1: took effect after 0.6 … 0.9 s, node2: took effect after 0.6 … 0.9 s, node3: took effect after 0.6 … 0.9 s |  |",
      "Counted, not listed: heartbeats stop 2, registration 7.",
      "The list “operations” was shortened: 3 not shown.",
      "nacoscope 'node1=/var/log/it'\\''s here/node1' node2 node3",
    ])
  func lines(_ line: String) {
    let text = render().replacing(/\[\[\d+\]\]\(#line-\d+\)/, with: "[n]")
    #expect(text.split(separator: "\n").contains(Substring(line)))
  }

  @Test("cited records are numbered in reading order, in code fences that they cannot close")
  func evidence() {
    let text = render()
    let cited = text.matches(of: /\(#line-(\d+)\)/).compactMap { Int($0.1) }.grouped { $0 }.map {
      $0[0]
    }
    #expect(cited.count > 3 && cited == cited.indices.map { $0 + 1 })
    #expect(text.matches(of: /<a id="line-(\d+)">/).compactMap { Int($0.1) } == cited)
    #expect(text.contains("````text\n2026-11-23 06:09:50,230 INFO Client change"))
    #expect(text.contains("java.lang.Exception: ```two``` lines\n\\tat com.alibaba.X\n````\n"))
  }

  @Test("run-specific details appear in only one block")
  func runBlock() throws {
    var other = report
    other.tool.version = "9.9"
    other.arguments = ["/elsewhere"]
    func outside(_ text: String) throws -> String {
      let start = try #require(text.firstRange(of: MarkdownReport.runOpens)?.lowerBound)
      let end = try #require(text.firstRange(of: MarkdownReport.runCloses)?.upperBound)
      return String(text[..<start] + text[end...])
    }
    #expect(
      try outside(render()) == outside(MarkdownReport.render(Diagnosis(other), .withAppendix)))
    #expect(render() != MarkdownReport.render(Diagnosis(other), .withAppendix))
  }

  @Test("equal reports give equal bytes")
  func determinism() {
    for language in Language.allCases {
      #expect(render(language) == render(language))
    }
    #expect(ShortAnswerText.render(Diagnosis(report)) == ShortAnswerText.render(Diagnosis(report)))
    #expect(JSONReport.bytes(report) == JSONReport.bytes(report))
  }

  @Test("a report without findings says so and names the nodes whose logs are missing")
  func quiet() {
    var quiet = Facts()
    #expect(MarkdownReport.render(Diagnosis(quiet)).contains("No Nacos server log was recognised"))
    quiet.nodes = [SampleReports.node(1)]
    quiet.operations = [SampleReports.offline()]
    quiet.notEvaluable = [SampleReports.notEvaluable()]
    let text = MarkdownReport.render(Diagnosis(quiet))
    #expect(text.contains("Nothing went wrong in these logs."))
    #expect(text.contains("was taken offline through node2; all nodes applied it in 1 s."))
    #expect(text.contains("Logs of node2 are missing or incomplete"))
    #expect(!text.contains("## Summary"))
  }

  @Test(
    "two of many similar operations are shown in full, and the others are counted in one row")
  func caps() {
    var long = report
    long.operations = (0..<1_000).map { i in
      var operation = SampleReports.deregistration()
      operation.id = "op-\(i)"
      return operation
    }
    let text = MarkdownReport.render(Diagnosis(long), .withAppendix)
    #expect(text.matches(of: /\n#### Deregistration/).count == 2)
    #expect(text.contains(/\n\| deregistration \| [0-9]* ?\| 998 \|/))
  }
}
