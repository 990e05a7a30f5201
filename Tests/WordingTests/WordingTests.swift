import Foundation
import Primitives
import Testing

@testable import Outputs
@testable import Samples

@Suite("Every message exists in both languages")
struct WordingTests {
  private let entries: [(name: String, text: Bilingual)]

  init() throws {
    let path = String(#filePath).replacing(
      /Tests\/WordingTests.*/, with: "texts/reports.yml")
    let file = try YamlFile(name: path, text: String(contentsOfFile: path, encoding: .utf8))
    entries = try file.entries(of: file.root).flatMap { topic in
      // A plain string refers to another entry.
      try file.entries(of: topic.value).filter { $0.value.text == nil }.map {
        (
          "\(topic.key).\($0.key)",
          Bilingual($0.value["en"]?.text ?? "", $0.value["zh"]?.text ?? "")
        )
      }
    }
  }

  private func words(_ language: Language) -> Localizer {
    var options = RenderOptions()
    options.language = language
    return Localizer(Redactor(options))
  }

  @Test("no translation is empty, and both have the same placeholders")
  func complete() {
    #expect(entries.count > 150)
    for (name, text) in entries {
      #expect(!text.en.isEmpty && !text.zh.isEmpty, "\(name)")
      // After a list of names, English counts the rest and Chinese counts all.
      let english =
        text.zh.contains("等 {all} 个") ? text.en.replacing("{rest", with: "{all") : text.en
      #expect(
        placeholders(english) == placeholders(text.zh) || Self.uneven.contains(name), "\(name)")
      #expect(text.en.utf8.allSatisfy { $0 != 0x0A }, "\(name)")
    }
  }

  /// Texts in which only English has a plural form or an id.
  private static let uneven = [
    "WordingSummary.emptied", "WordingSummary.stillEmpty", "WordingSummary.emptyTitle",
    "WordingStatusVerdict.stillListed", "WordingTrace.kind", "WordingTrace.possible",
    "WordingStatusVerdict.alsoListed", "WordingOverall.ofIncidents",
  ]

  /// The placeholder names in a template, without plural forms and conditions, which differ between the languages.
  private func placeholders(_ text: String) -> Set<Substring> {
    Set(text.matches(of: /\{(?!if |\/)([^}|]*)[^}]*\}/).map { $0.1 })
  }

  @Test("English has no Chinese characters, Chinese sentences have some")
  func scripts() {
    for (name, text) in entries {
      #expect(
        !text.en.unicodeScalars.contains { $0.value > 0x3000 && $0.value < 0xA000 }, "\(name)")
    }
    let notes = entries.filter { $0.name.hasPrefix("WordingNote.") }
    #expect(notes.filter { $0.text.en == $0.text.zh }.count <= 6)
  }

  @Test("inserted values are not expanded again, and unfilled placeholders stay visible")
  func filling() {
    let note = WordingNote.operationAsked(asked: "a", kind: "{what}", what: "`{kind}`")
    #expect(words(.en)(note).plainText == "{what} of `{kind}`, received by a")
    #expect(Message(Bilingual("{a} {b}")) { $0 == "a" ? Message(1) : nil }.en == "1 {b}")
  }

  @Test("text between backticks becomes code")
  func code() {
    let text = words(.en)(WordingNote.seeRest(command: RichText.code("x y")))
    let codes = text.pieces.filter { if case .code = $0 { true } else { false } }
    #expect(codes == [.code("--format json"), .code("x y")])
  }

  @Test(
    "the value selects the singular or plural form",
    arguments: [
      (1, "a line"), (7, "lines"), (0, "lines"), (-1, "lines"), (NameList(["node1"]), "a line"),
      (NameList(["node1", "node2"]), "lines"), (InputText("this and that"), "a line"),
    ] as [(any MessageArgument, String)])
  func plural(_ value: any MessageArgument, _ expected: String) {
    #expect(Message(Bilingual("{n|a line|lines}")) { _ in value.message }.en == expected)
  }

  @Test(
    "a duration in a Chinese text has Chinese units, and no space after them",
    arguments: [
      (RoundedDuration(48_000), "48 s", "48 秒后"), (RoundedDuration(-340), "−340 ms", "−340 毫秒后"),
      (RoundedDuration(247_000), "4 min 07 s", "4 分 7 秒后"),
      (RoundedDuration(7_500_000), "2 h 05 min", "2 小时 5 分钟后"),
      (Bilingual("at least 3 s", "至少 3 秒"), "at least 3 s", "至少 3 秒后"),
      ("orders", "orders", "orders 后"), ("3 nodes", "3 nodes", "3 nodes 后"),
    ] as [(any MessageArgument, String, String)])
  func chineseUnits(_ value: any MessageArgument, _ english: String, _ chinese: String) {
    let text = Message(Bilingual("after {time}", "{time} 后")) { _ in value.message }
    #expect(text.zh == chinese && text.en == "after \(english)")
    #expect(words(.zh)(text).plainText == chinese)
  }

  @Test("the Chinese report is Chinese: no English heading is left")
  func chinese() {
    var options = RenderOptions()
    options.language = .zh
    let text = MarkdownReport.render(Diagnosis(SampleReports.full()), options)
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
    #expect(words(.zh).text(Bilingual(en: "x", zh: "").message) == "x")
    #expect(words(.en).text(Bilingual(en: "", zh: "y").message) == "y")
  }
}
