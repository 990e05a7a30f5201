import Foundation
import Testing

@Suite("Texts use the words of the glossary")
struct GlossaryTests {
  @Test("a node lists an instance and applies a change", arguments: ["texts", "texts/rules"])
  func nodesDoNotShow(_ folder: String) throws {
    // "The logs of {node} show" is correct.
    let wrong = try NSRegularExpression(
      pattern:
        #"(?<!of |of that |on |all )(\bnodes?|\{(node|to|from|affected)\}) (still )?show(s|ed)?\b"#
        + #"|\{affected\|shows|still shown|shown again"#)
    let directory = Fixture.package.appendingPathComponent(folder)
    let names = Fixture.names(in: directory).filter { $0.hasSuffix(".yml") }
    #expect(!names.isEmpty)
    for name in names {
      let text = try String(contentsOf: directory.appendingPathComponent(name), encoding: .utf8)
      for line in text.components(separatedBy: "\n") where line.contains("show") {
        let range = NSRange(line.startIndex..., in: line)
        #expect(wrong.firstMatch(in: line, range: range) == nil, "\(name): \(line)")
      }
    }
  }
}
