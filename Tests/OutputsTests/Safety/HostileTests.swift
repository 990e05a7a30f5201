import JSON
import Primitives
import TestSupport
import Testing

@testable import Documents
@testable import Outputs
@testable import Samples

@Suite("Hostile text is escaped in every output")
struct HostileTests {
  static let benign = ParsedMarkdown(MarkdownReport.render(Diagnosis(HostileTexts.everything("x"))))
    .skeleton

  @Test(
    "markdown keeps its structure and links only to evidence",
    arguments: Sweep.cases(HostileTexts.all, every: 3))
  func markdown(_ hostile: String) {
    for language in HostileTexts.attacks.contains(hostile) ? [Language.en, .zh] : [.en] {
      var options = RenderOptions()
      options.language = language
      let text = MarkdownReport.render(Diagnosis(HostileTexts.everything(hostile)), options)
      expectNoInvisible(text)
      let reading = ParsedMarkdown(text)
      #expect(reading.isClosed)
      // Text of only spaces is omitted like empty text.
      if hostile.contains(where: { $0 != " " }) {
        #expect(reading.skeleton == HostileTests.benign)
      }
      #expect(reading.lines.first { HostileTests.acts($0) } == nil)
    }
  }

  @Test("a page keeps its tags and attributes", arguments: Sweep.cases(HostileTexts.all, every: 3))
  func page(_ hostile: String) {
    let text = HTMLReport.render(Diagnosis(HostileTexts.everything(hostile)))
    expectNoInvisible(text)
    // Text of only spaces is omitted like empty text.
    guard hostile.contains(where: { $0 != " " }) else { return }
    #expect(HostileTests.tags(text) == HostileTests.benignTags)
  }

  private static let benignTags = tags(HTMLReport.render(Diagnosis(HostileTexts.everything("x"))))

  /// Every tag of a page with its attribute names, tokenised as a browser would.
  private static func tags(_ page: String) -> [String] {
    var tags: [String] = []
    var tag: [UInt8] = []
    var (isOpen, isQuoted) = (false, false)
    for byte in page.utf8 {
      if !isOpen {
        isOpen = byte == UInt8(ascii: "<")
        tag = []
      } else if byte == UInt8(ascii: "\"") {
        isQuoted.toggle()
      } else if isQuoted {
        continue
      } else if byte == UInt8(ascii: ">") {
        isOpen = false
        tags.append(String(decoding: tag, as: UTF8.self))
      } else {
        tag.append(byte)
      }
    }
    return tags
  }

  @Test(
    "the short answer contains no control characters",
    arguments: Sweep.cases(HostileTexts.all, every: 9))
  func brief(_ hostile: String) {
    let isLong = HostileTexts.attacks.contains(hostile)
    for text in isLong ? [hostile, String(repeating: hostile, count: 100)] : [hostile] {
      expectNoInvisible(ShortAnswerText.render(Diagnosis(HostileTexts.everything(text))))
    }
  }

  @Test("the values of a pasted line send no control byte", arguments: HostileTexts.attacks)
  func excerpt(_ hostile: String) {
    let text = ShortAnswerText.render(Diagnosis(HostileTexts.excerpt("marker:" + hostile)))
    #expect(text.contains("marker"))
    expectNoInvisible(text)
  }

  @Test("plain text sends no control byte", arguments: HostileTexts.attacks)
  func plain(_ hostile: String) {
    expectNoInvisible(TextReport.render(Diagnosis(HostileTexts.everything(hostile))))
  }

  @Test("terminal lines stay one line each and send no control byte", arguments: HostileTexts.all)
  func terminal(_ hostile: String) {
    let report = HostileTexts.everything(hostile)
    for finding in report.findings {
      let text = FollowMessage(finding, of: report).text(RenderOptions())
      expectNoInvisible(text)
      // The headline, the step and the place of the log line.
      #expect(text.utf8.count { $0 == 0x0A } <= 3)
      let details = text.utf8.split(separator: 0x0A).dropFirst()
      #expect(details.allSatisfy { $0.starts(with: "  ".utf8) })
    }
    var row = TraceRow()
    row.at = SampleReports.start
    let input = InputText(hostile)
    (row.written, row.node, row.log, row.evidence) = (input, input, input, input)
    row.says = Bilingual(en: hostile, zh: hostile).message
    let text = TraceReport.render([row, row], what: input)
    expectNoInvisible(text)
    #expect(text.utf8.count { $0 == 0x0A } == 9)
  }

  @Test("a name cannot break out of a Prometheus label")
  func metrics() {
    let text = MetricsReport.render(Diagnosis(HostileTexts.texts("a\"\u{301}\\b")))
    #expect(text.utf8.firstRange(of: "node=\"a\\\"\u{301}\\\\b\"".utf8) != nil)
  }

  @Test("text survives a JSON round trip", arguments: HostileTexts.all)
  func json(_ hostile: String) throws {
    var options = RenderOptions()
    options.redacts = false
    let text = JSONReport.render(HostileTexts.texts(hostile), options)
    #expect(text.utf8.allSatisfy { $0 >= 0x20 || $0 == 0x0A })
    let value = try JSONValue(reading: text)
    #expect(value["evidence"]?["e1"]?["text"]?.string == hostile)
    #expect(value["nodes"]?[0]?["id"]?.string == hostile)
  }

  private static let ownMarkup = [
    MarkdownReport.runOpens, MarkdownReport.runCloses, "<details><summary>Show</summary>",
    "<details><summary>展开</summary>", "</details>",
  ]

  /// True if the line has active Markdown syntax outside code spans, escapes and evidence links.
  private static func acts(_ line: String) -> Bool {
    if ownMarkup.contains(line) { return false }
    var text = line.trimmingPrefix("- [ ] ")
    if text.hasPrefix("<a ") {
      let number = text.dropFirst("<a id=\"line-".count).prefix(while: \.isNumber)
      text = text.trimmingPrefix("<a id=\"line-\(number)\"></a>")
    }
    guard let plain = ParsedMarkdown.plain(String(text)) else { return true }
    let signs = Set("<[]@$~`".utf8)
    return plain.utf8.contains { signs.contains($0) } || plain.contains("://")
  }

  private func expectNoInvisible(_ text: String) {
    for scalar in text.unicodeScalars where scalar != "\n" && Escaping.isInvisible(scalar.value) {
      Issue.record("U+\(String(scalar.value, radix: 16)) reached the output")
      return
    }
  }
}
