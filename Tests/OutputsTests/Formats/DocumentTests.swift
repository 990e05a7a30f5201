import Testing

@testable import Diagnosis
@testable import Outputs
@testable import Wording

@Suite("The document model is independent of the output format")
struct DocumentTests {
  @Test("interpolated strings are untrusted, while literals and numbers are trusted")
  func pieces() {
    let name = "*x*"
    let phrase: RichText = "of \(name): \(3) \(RichText.code(name))"
    #expect(
      phrase.pieces == [
        .own("of "), .foreign("*x*"), .own(": "), .own("3"), .own(" "), .code("*x*"),
      ])
    #expect(phrase.plainText == "of *x*: 3 *x*")
    #expect(("\("  ")" as RichText).isEmpty)
  }

  @Test(
    "a sentence gets one full stop",
    arguments: [
      ("it is gone", false), ("it is gone.", true), ("why?", true), ("(it is gone.)", true),
      ("(gone)", false), ("已恢复。", true), ("cut…", true), ("", false),
    ])
  func sentences(_ text: String, _ isSentence: Bool) {
    #expect(("\(text)" as RichText).isSentence == isSentence)
    #expect(!("\(text)\(RichText.code("a."))" as RichText).isSentence)
  }

  @Test("the document is unescaped and links only to evidence that it contains")
  func report() {
    let report = HostileTexts.texts("a|b")
    let blocks = PostMortem(Wording(Diagnosis(report), RenderOptions())).document()
    let phrases = blocks.flatMap(\.phrases)
    #expect(phrases.contains { $0.plainText.contains("a|b") })
    #expect(!phrases.contains { $0.plainText.contains("a\\|b") })
    let ids = blocks.flatMap { block -> [String] in
      guard case .folded(_, let inner) = block, case .evidence(let lines)? = inner.first else {
        return []
      }
      return lines.map(\.id)
    }
    #expect(report.evidence["e\(Int.min)"] == nil)
    let cited = Set(phrases.flatMap(\.evidence))
    #expect(!cited.isEmpty && Set(ids) == cited)
  }
}
