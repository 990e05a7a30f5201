import Primitives
import Testing

@testable import Outputs
@testable import Samples

@Suite("Terminal outputs are aligned, safe, and coloured only when asked")
struct TerminalTests {
  private func rows() -> [TraceRow] {
    func row(
      _ after: Int64?, _ written: InputText, _ node: InputText, _ log: InputText, _ en: String,
      _ zh: String,
      _ evidence: InputText?, _ mark: TraceRow.RowMarker
    ) -> TraceRow {
      var row = TraceRow()
      row.at = after.map { SampleReports.start + $0 }
      row.written = written
      row.node = node
      row.log = log
      row.says = Bilingual(en: en, zh: zh).message
      row.evidence = evidence
      row.mark = mark
      return row
    }
    return [
      row(
        0, "2026-11-23 06:09:39,767", "node1", "naming-server", "removed", "已移除", "node1/a.log:484",
        .gone),
      row(nil, "", "node10", "", "no stamp", "无时间", nil, .plain),
      row(10_463, "2026-11-23 06:09:50,230", "节点2", "x", "back", "再次出现", "e7", .shown),
      row(7_200_000, "06:00", "node1", "access", "DELETE 200", "删除 200", nil, .operation),
    ]
  }

  @Test("the trace is one table in time order, separated by day")
  func trace() {
    #expect(
      TraceReport.render(rows(), what: "10.0.3.5:8080") == """
        Everything about 10.0.3.5:8080

        Log lines. “Time” is corrected for clock differences; “written” is the timestamp in the log.
        ! request   + listed   ~ offline or unhealthy   - removed   x failure

        2026-11-22
        Time (UTC)    written       Node    Log              What
        22:09:39.767  06:09:39,767  node1   naming-server  - removed  (node1/a.log:484)
                                    node10                   no stamp
        22:09:50.230  06:09:50,230  节点2   x              + back  (e7)

        2026-11-23
        00:09:39.767  06:00         node1   access         ! DELETE 200

        """)
  }

  @Test("on a terminal the table of the trace is no wider than the screen", arguments: [80, 120])
  func traceWraps(_ width: Int) {
    var options = RenderOptions()
    (options.wraps, options.width) = (true, width)
    var row = rows()[0]
    row.says = Message("a few words " + String(repeating: "DistroKey{a='b'}", count: 30))
    #expect(TraceReport.render([row], what: "x").contains(row.says.en))
    let lines = TraceReport.render([row], what: "x", options).split(separator: "\n")
    #expect(lines.allSatisfy { TextColumns.width(String($0)) <= width })
    #expect(lines.last?.hasSuffix("(node1/a.log:484)") == true)
  }

  @Test("Chinese text is aligned by display width")
  func chinese() {
    var options = RenderOptions()
    options.language = .zh
    let text = TraceReport.render(rows(), what: "10.0.3.5:8080", options)
    #expect(text.hasPrefix("关于 10.0.3.5:8080 的一切\n"))
    #expect(text.contains("时间 (UTC)    原始时间      节点    日志             内容\n"))
    #expect(
      TextColumns.width("节点2") == 5 && TextColumns.width("e\u{301}") == 1
        && TextColumns.width("ＡＢ") == 4)
  }

  @Test("paragraphs and list items are wrapped for a terminal, but commands are not")
  func broken() {
    let command = "curl -X PATCH 'http://10.0.0.1:8848/a b?" + String(repeating: "c d ", count: 40)
    let words = Array(repeating: "some words of a long sentence", count: 9).joined(separator: " ")
    let item: RichText = "\(RichText.strong("pay-eu")) \(words): \(RichText.code(command)) \(words)"
    let blocks: [DocumentBlock] = [
      .paragraph("\(words)"), .list([item, "short"], isNumbered: false),
    ]
    for hasColours in [false, true] {
      var options = RenderOptions()
      options.colors = hasColours
      let whole = TextWriter(options).text(blocks)
      let text = TextWriter(options, wrappingAt: TextColumns.lineWidth).text(blocks)
      let lines = text.split(separator: "\n").map(String.init)
      #expect(whole.split(separator: "\n").count == 3 && lines.count == 11)
      let long = lines.filter { TextColumns.width($0) > TextColumns.lineWidth }
      #expect(long.count == 1 && long.first?.hasPrefix("  " + command) == true)
      #expect(lines[3].hasPrefix("- ") && lines[4...9].allSatisfy { $0.hasPrefix("  ") })
      #expect(text.split { $0 == " " || $0 == "\n" } == whole.split { $0 == " " || $0 == "\n" })
    }
  }

  @Test("an empty trace says that nothing was found")
  func empty() {
    #expect(TraceReport.render([], what: "x\u{1B}") == "Nothing in these logs mentions x\\x1b.\n")
  }

  @Test("a finding takes one line, and a second for its step")
  func finding() {
    let report = SampleReports.full()
    var finding = report.findings[0]
    finding.evidence = [report.evidence.all[6].id]
    #expect(
      FollowMessage(finding, .worse, of: report).text(RenderOptions())
        == """
        06:09:39.767  CRITICAL worse   An older copy from another node brought 10.0.3.5:8080 (slow-4) back on node2 \
        [undone-by-peer, proved]
          Next step: if it is still listed, repeat the operation when the nodes can reach each other again. \
        For the reason, see the findings on sync, members and raft at that time.

        """)
    #expect(
      FollowMessage(report.findings[1], .healed).text(RenderOptions()) == """
        22:09:40.775Z WARNING  healed  node1 could not send its changes to node3 [sync-failed, proved]

        """)
  }

  @Test("times use the nodes' zone if they share one") func zone() {
    let report = SampleReports.full()
    #expect(
      FollowMessage(report.findings[0], of: report).text(RenderOptions()).hasPrefix(
        "06:09:39.767  CRIT"))
    let text = TraceReport.render(rows(), of: report, what: "x")
    #expect(text.contains("\n2026-11-23\nTime (+08:00)  ") && text.contains("\n06:09:39.767   06:"))
  }

  @Test("colour is closed on every line, and absent unless asked for")
  func colour() {
    var options = RenderOptions()
    let finding = SampleReports.undone()
    #expect(!FollowMessage(finding).text(options).contains("\u{1B}"))
    (options.colors, options.wraps, options.width) = (true, true, 50)
    for text in [
      FollowMessage(finding).text(options), TraceReport.render(rows(), what: "x", options),
    ] {
      #expect(text.contains("\u{1B}["))
      for line in text.split(separator: "\n") {
        let opened = line.matches(of: /\x1b\[[0-9;]*[1-9]m/).count
        #expect(opened == line.matches(of: /\x1b\[0m/).count, "\(line)")
      }
    }
  }
}
