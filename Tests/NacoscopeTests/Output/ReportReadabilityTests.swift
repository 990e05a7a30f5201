import Detectors
import Foundation
import Outputs
import Primitives
import Testing

@Suite("Reports are easy to read for an on-call engineer")
struct ReportReadabilityTests {
  /// The Markdown report before its appendix.
  private func body(_ fixture: Fixture, _ language: Language = .en) throws -> String {
    var options = RenderOptions()
    options.language = language
    let text = MarkdownReport.render(Diagnosis(fixture.report), options)
    let appendix = try #require(text.range(of: language == .en ? "## Appendix\n" : "## 附录\n"))
    return String(text[..<appendix.lowerBound])
  }

  /// The section of a report below one of these headings, up to the next heading; empty if there is none.
  private func section(_ titles: [String], of text: String) -> String {
    let sections = text.components(separatedBy: "\n#")
    let found = sections.first { section in
      titles.contains { section.drop { $0 == "#" }.hasPrefix(" \($0)\n") }
    }
    return found.map { "\n#" + $0 } ?? ""
  }

  @Test("one incident follows the outline of a post-mortem")
  func outline() throws {
    let lines = try body(Fixture("offline-one-node-behind")).components(separatedBy: "\n")
    #expect(lines[0].hasPrefix("# ") && lines[0].contains("node3") && lines[0].contains("10.0.4.1"))
    #expect(lines[1].contains(/· over · fault .* · \*\*1 thing to check/))
    #expect(
      lines.filter { $0.hasPrefix("##") } == [
        "## Still open", "## Summary", "## Impact", "## Cause", "## Timeline", "## Actions",
      ])
    #expect(lines.contains("```text") && lines.contains { $0.hasPrefix("- [ ] ") })
  }

  @Test(
    "an incident has at most 60 lines besides its worst rows, and no rule id, raw line or repeated sentence",
    arguments: Fixture.all, Language.allCases)
  func concise(_ fixture: Fixture, _ language: Language) throws {
    let text = try body(fixture, language)
    // The open tasks precede the chapters and must be clear without them, so a chapter may restate their facts.
    let open = section(["Still open", "尚未解决"], of: text)
    let chapters = open.isEmpty ? text : text.replacing(open, with: "")
    #expect(open.count { $0 == "\n" } <= 10)
    #expect(repeats(in: open + section(["Actions", "后续措施"], of: text)) == [])
    let lines = chapters.components(separatedBy: "\n").dropLast()
    let incidents = lines.count { $0.hasSuffix(language == .en ? "## Summary" : "## 摘要") }
    // A table of worst rows has a lead, a head and up to three rows, with two empty lines.
    let worstRows = 8 * lines.count { $0.contains(/`nacoscope (sync|heartbeats)`/) }
    #expect(lines.count <= (incidents == 0 ? 20 : 60 * incidents + worstRows))
    #expect(Rule.allCases.map(\.rawValue).filter { text.contains($0) } == [])
    #expect(!text.contains(/:\d\d[.,]\d{3}\b/), "milliseconds")
    let rawEnds = fixture.report.evidence.all.map {
      String($0.text.unredacted.prefix { !$0.isNewline }.suffix(60))
    }
    #expect(rawEnds.filter { $0.count == 60 && text.range(of: $0, options: .literal) != nil } == [])
    #expect(repeats(in: chapters) == [])
    #expect(!text.contains(/\): Other causes|）：其他原因/))
  }

  @Test(
    "a repeat is found despite a label, a dash, a time or code spans",
    arguments: [
      "- [ ] Now: pay is still online on all nodes – Take it offline.",
      "- Trigger (likely): `pay` is still online on all nodes. [[1]](#line-1)",
      "- [ ] Check now: Try again. Reason: pay is still online on all nodes.",
      "- pay is still online on all nodes (since 10:00:00).",
    ])
  func disguisedRepeat(_ line: String) {
    #expect(repeats(in: "# Title\npay is still online on all nodes.\n\(line)").count == 1)
  }

  /// The sentences outside headings, tables and code blocks that an earlier sentence equals or contains.
  ///
  /// A summary's "Next step" or "Follow-up" is exempt, because it announces the first action.
  private func repeats(in markdown: String) -> [String] {
    let prose = markdown.components(separatedBy: "\n```").enumerated().filter { $0.offset % 2 == 0 }
    let labels =
      /^- (\[ \] |Trigger|Evidence|Why|起因|依据|持续原因|重新上线原因|调用失败原因).*?(: |：)|^- |Reason: |原因：/
    let decorations =
      /\[\[\d+\]\]\(#line-\d+\)|[`\\]| \(since [\d:]+\)|(Next steps?: |Follow-up: |下一步：|后续：).*/
    let lines: [String] = prose.flatMap { $0.element.components(separatedBy: "\n").dropFirst() }
    var sentences: [String] = []
    for line in lines where !line.hasPrefix("#") && !line.hasPrefix("|") {
      let bare: String = line.replacing(labels, with: "").replacing(decorations, with: "")
      let separated: String = "\(bare) ".replacing(/。| – (?!\d\d:)/, with: ". ")
      for sentence in separated.components(separatedBy: ". ").dropLast() {
        sentences.append(sentence.trimmingCharacters(in: .whitespaces).lowercased())
      }
    }
    return sentences.enumerated().filter { index, sentence in
      sentences[..<index].contains {
        sentence.utf8.count < 30 ? $0 == sentence : $0.contains(sentence)
      }
    }.map(\.element)
  }

  @Test("checks that were not possible precede the incident only if a log is missing")
  func missingLogs() throws {
    var report = Fixture("clicked-node-behind").report
    try #require(report.notEvaluable.map(\.node) == ["node2"])
    let note = "Logs of node2 are missing or incomplete"
    report.nodes[1].logs = report.nodes[0].logs
    let text = MarkdownReport.render(Diagnosis(report))
    #expect(!text.contains(note) && text.contains("no push lines"))
    report.nodes[1].logs.removeAll { $0.log == LogKind.namingPush.name }
    #expect(MarkdownReport.render(Diagnosis(report)).contains(note))
  }

  @Test("a message that a node problem explains is not called harmless, and requests are named")
  func consistent() {
    let text = MarkdownReport.render(Diagnosis(Fixture("undone-by-peer").report), .withAppendix)
    #expect(text.contains("(`undone-by-peer`)") && !text.contains("the client registered again"))
    #expect(!text.contains("taken offline or removed"))
    #expect(
      !Fixture("undone-by-peer").report.harmless.contains {
        $0.pattern == "naming-server.forward-failed"
      })
  }

  @Test("texts have no unfilled placeholders or doubled punctuation", arguments: Fixture.all)
  func sentences(_ fixture: Fixture) {
    for finding in fixture.report.findings {
      let texts = [finding.title, finding.text] + finding.alternatives.map(\.reason.message)
      for text in (texts + finding.advice).flatMap({ [$0.en, $0.zh] }) {
        #expect(!text.contains("{") && !text.contains("|"), "\(finding.rule): \(text)")
        #expect(!text.contains("..") && !text.contains(".)."), "\(finding.rule): \(text)")
        #expect(!text.contains(/\b1 (heartbeats|messages|times|reports)\b/), "\(text)")
        #expect(!text.contains(/node[0-9], node[0-9] (shows|does|writes|follows)\b/), "\(text)")
      }
      if finding.verdict == .possible {
        #expect(finding.title.en.hasPrefix("Possibly: "), "\(finding.title.en)")
      }
    }
  }

  @Test("alternative causes are listed at most once per operation", arguments: Fixture.all)
  func once(_ fixture: Fixture) {
    let text = MarkdownReport.render(Diagnosis(fixture.report))
    let lists = text.matches(of: /\n- Other causes considered:/).count
    #expect(lists <= fixture.report.operations.count)
  }
}
