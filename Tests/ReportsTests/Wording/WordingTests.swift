import Detectors
import Primitives
import Testing

@testable import Reports

@Suite("Every message exists in both languages")
struct WordingTests {
  static let entries: [(name: String, text: Report.Text)] =
    entries(WordingTerm.self) + entries(CandidateCause.Name.self) + entries(WordingHeading.self)
    + entries(WordingNote.self) + entries(WordingAnswer.self) + entries(WordingDone.self)
    + entries(WordingImpact.self) + entries(WordingRootCause.self)
    + entries(WordingMilestone.self) + entries(WordingAction.self)
    + entries(WordingCoverage.self) + entries(Report.SkipReason.self) + entries(WordingScope.self)
    + entries(WordingPicture.self) + entries(WordingReview.self) + entries(WordingFleet.self)
    + entries(WordingNotice.self) + entries(WordingPage.self) + entries(WordingCalls.self)
    + entries(WordingCallAdvice.self)

  private static func entries<Topic: LocalizedMessage & CaseIterable>(
    _ topic: Topic.Type
  ) -> [(String, Report.Text)] {
    topic.allCases.map { ("\(topic).\($0)", $0.text) }
  }

  @Test("no translation is empty, and both have the same placeholders")
  func complete() {
    #expect(WordingTests.entries.count > 150)
    for (name, text) in WordingTests.entries {
      #expect(!text.en.isEmpty && !text.zh.isEmpty, "\(name)")
      #expect(placeholders(text.en) == placeholders(text.zh), "\(name)")
      #expect(text.en.utf8.allSatisfy { $0 != 0x0A }, "\(name)")
    }
  }

  /// The placeholder names in a template, without plural forms, which Chinese does not need.
  private func placeholders(_ text: String) -> Set<Substring> {
    Set(text.matches(of: /\{([^}|]*)[^}]*\}/).map { $0.1 })
  }

  @Test("English has no Chinese characters, Chinese sentences have some")
  func scripts() {
    for (name, text) in WordingTests.entries {
      #expect(
        !text.en.unicodeScalars.contains { $0.value > 0x3000 && $0.value < 0xA000 }, "\(name)")
    }
    #expect(WordingNote.allCases.filter { $0.text.en == $0.text.zh }.count <= 6)
  }

  @Test("inserted values are not expanded again, and unfilled placeholders stay visible")
  func filling() {
    let words = Localizer(language: .en)
    let places: [String: RichText] = ["kind": "{what}", "what": "`{kind}`", "asked": "a"]
    #expect(
      words(WordingNote.operationBoth, places).plainText
        == "{what} of `{kind}`, received by a, executed by {executed}")
  }

  @Test("text between backticks becomes code")
  func code() {
    let text = Localizer(language: .en)(WordingNote.seeRest, ["command": .code("x y")])
    let codes = text.pieces.filter { if case .code = $0 { true } else { false } }
    #expect(codes == [.code("--format json"), .code("x y")])
  }

  @Test(
    "the value selects the singular or plural form",
    arguments: [
      ("1", "a line"), ("7", "lines"), ("0", "lines"), ("−1", "lines"), ("node1", "a line"),
      ("node1, node2", "lines"),
    ])
  func plural(_ value: String, _ expected: String) {
    #expect(MessageTemplate.text("{n|a line|lines}", ["n": value]) == expected)
  }

  @Test(
    "a duration in a Chinese text has Chinese units, and no space after them",
    arguments: [
      ("48 s", "48 秒后"), ("−340 ms", "−340 毫秒后"), ("4 min 07 s", "4 分 7 秒后"),
      ("2 h 05 min", "2 小时 5 分钟后"), ("至少 3 秒", "至少 3 秒后"), ("orders", "orders 后"),
      ("3 nodes", "3 nodes 后"),
    ])
  func chineseUnits(_ value: String, _ expected: String) {
    let template = Report.Text(en: "after {time}", zh: "{time} 后")
    let text = Wording.fill(template, ["time": Report.Text(value)])
    #expect(text.zh == expected && text.en == "after \(value)")
    #expect(Localizer(language: .zh)(template, ["time": RichText(value)]).plainText == expected)
  }

  @Test("the Chinese report is Chinese: no English heading is left")
  func chinese() {
    var options = RenderOptions()
    options.language = .zh
    let text = MarkdownReport.render(SampleReports.full(), options)
    for line in text.split(separator: "\n") where line.hasPrefix("#") {
      #expect(line.unicodeScalars.contains { $0.value > 0x3000 }, "\(line)")
    }
  }

  @Test(
    "the language follows the locale",
    arguments: [
      ("zh_CN.UTF-8", Language.zh), ("zh", .zh), ("en_US", .en), ("C", .en), ("zhx", .en),
    ])
  func locale(_ name: String, _ language: Language) { #expect(Language(locale: name) == language) }

  @Test("a missing translation falls back to the other language")
  func fallback() {
    #expect(Language.zh.pick(Report.Text(en: "x", zh: "")) == "x")
    #expect(Language.en.pick(Report.Text(en: "", zh: "y")) == "y")
  }
}
