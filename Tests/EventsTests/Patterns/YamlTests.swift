import Testing

@testable import Primitives

@Suite("YAML is parsed into a tree with source locations")
struct YamlTests {
  private func error(_ text: String) -> YamlError? {
    do throws(YamlError) {
      _ = try YamlReader.document(text)
      return nil
    } catch { return error }
  }

  @Test("Scalars, lists and mappings are read with line and column")
  func tree() throws {
    let root = try YamlReader.document("log: a\npatterns:\n  - id: 'x''y'\n    n: [1, ~]\n")
    #expect(root["log"]?.text == "a")
    let item = try #require(root["patterns"]?.items?.first)
    #expect(item["id"]?.text == "x'y")
    #expect(item["id"]?.line == 3)
    #expect(item["id"]?.column == 9)
    #expect(item["n"]?.items?.count == 2)
    #expect(item["n"]?.items?.last?.isNull == true)
    #expect(root["patterns"]?.kind.en == YamlWords.list.en)
  }

  @Test("Single quotes keep backslashes; quoted text is never null")
  func quotes() throws {
    let root = try YamlReader.document(#"{a: '\d+', b: "", c: null}"#)
    #expect(root["a"]?.text == #"\d+"#)
    #expect(root["b"]?.isNull == false)
    #expect(root["c"]?.isNull == true)
  }

  @Test(
    "Unsupported YAML is rejected with its location",
    arguments: [
      ("a: &x 1", YamlWords.alias.en, 1, 4),
      ("a: 1\na: 2", YamlWords.duplicateKey(key: "a").en, 2, 1),
      ("[a]: 1", YamlWords.keyNotText.en, 1, 1), ("", YamlWords.empty.en, 1, 1),
      ("a: 1\n---\nb: 2", YamlWords.secondDocument.en, 2, 1),
    ])
  func refused(text: String, reason: String, line: Int, column: Int) {
    #expect(error(text)?.reason.en == reason)
    #expect(error(text)?.place == YamlPosition(line: line, column: column))
  }

  @Test("Malformed, deeply nested and oversized documents are rejected")
  func limits() {
    #expect(error("a: [1")?.reason.en == YamlProblems.openList.en)
    #expect(error("a: \"\u{1}\"")?.reason.en == YamlProblems.controlCharacter.en)
    let deep = String(repeating: "[", count: 40) + String(repeating: "]", count: 40)
    #expect(error(deep)?.reason.en == YamlWords.tooDeep(limit: 32).en)
    let long = String(repeating: " ", count: 4 << 20) + "1"
    #expect(error(long)?.reason.en == YamlWords.tooLarge(limit: 4 << 20).en)
    let many = "[" + String(repeating: "1,", count: 200_000) + "]"
    #expect(error(many)?.reason.en == YamlWords.tooLarge(limit: 200_000).en)
  }
}
