import JSON
import Testing

@testable import Outputs
@testable import Samples

@Suite("Lazy JSON parsing")
struct LazyJSONValueTests {
  private let text = #"""
     { "a" : [1, {"b": "]}\"\\"}, [], "c,d"], "e": {"f": null}, "g":-1.5e3 ,"h":"x\u0041", "": {} }
    """#

  @Test("lazy parsing gives the same values as full parsing")
  func whole() throws {
    let whole = try JSONValue(reading: text)
    let piece = try LazyJSONValue([UInt8](text.utf8))
    let keys: [StaticString] = ["g", "a", "missing", "h", "e", ""]
    for (key, member) in zip(keys, try piece.members(keys)) {
      #expect(try member?.value() == whole[key.description], "\(key)")
    }
    let elements = try #require(try piece.members(["a"])[0]).elements()
    #expect(try elements.map { try $0.value() } == whole["a"]?.elements)
    #expect(elements[3].string == "c,d" && elements[0].string == nil)
    #expect(try piece.members(["h"])[0]?.string == "xA")
  }

  @Test("each command parses only its parts of a report")
  func parts() throws {
    func report(findings: String, evidence: String) -> [UInt8] {
      let members =
        #""operations":[?],"findings":[{"id":\#(findings)}],"evidence":{"e1":{"line":\#(evidence)}}"#
      return Array(#"{"schema":"nacoscope.report/1",\#(members)}"#.utf8)
    }
    let (cited, found) = (
      report(findings: "?", evidence: "7"), report(findings: #""f""#, evidence: "?")
    )
    #expect(try ReportDecoder.report(cited, for: .verify).facts.evidence["e1"]?.line == 7)
    #expect(try ReportDecoder.report(found, for: .diff).facts.findings.map(\.id) == ["f"])
    #expect(throws: ReportDecoder.Failure.self) { try ReportDecoder.report(cited, for: .diff) }
    #expect(throws: ReportDecoder.Failure.self) { try ReportDecoder.report(found, for: .verify) }
  }

  @Test("a truncated document or trailing data is an error")
  func cut() throws {
    let bytes = [UInt8](text.utf8)
    let end = try #require(bytes.lastIndex(of: UInt8(ascii: "}")))
    for count in 0...end {
      #expect(throws: JSONError.self, "\(count)") { try LazyJSONValue(Array(bytes[..<count])) }
    }
    for more in ["x", "{}", "]"] {
      #expect(throws: JSONError.self, "\(more)") { try LazyJSONValue(bytes + Array(more.utf8)) }
    }
  }

  @Test(
    "reading members or elements of a malformed container is an error",
    arguments: ["[1}", "{\"a\" 1}", "{1: 2}", "{\"a\": }", "[1 2]", "7", "{\"a\": 1]"])
  func broken(_ text: String) throws {
    #expect(throws: JSONError.self) {
      let piece = try LazyJSONValue([UInt8](text.utf8))
      if text.hasPrefix("[") { _ = try piece.elements() } else { _ = try piece.members(["a"]) }
    }
  }
}
