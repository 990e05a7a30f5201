import Foundation
import Testing

@Suite("Wording and outputs show decisions, and make none")
struct DecisionTests {
  private static let folders = ["Documents/", "Wording/", "Outputs/"]

  private struct Checker {
    private let text = try? NSRegularExpression(pattern: #""(?:\\.|[^"\\\n])*"|//.*"#)
    private static let name = "(?:(?:minS|s)everity|verdict|isCertain|cause|disposition)"
    /// An assignment to a decision, alone or in a tuple, or an argument with such a label; the value follows.
    private let target = try? NSRegularExpression(
      pattern:
        #"(?:(?<!let |var )\b\#(name)\s+=|\.\#(name)\b[\w\s.,]*\)\s+=|(?<=[(,])\s*\#(name):)(?!=)\s*"#
    )
    /// A constant of one of their types, a choice, or a comparison.
    private let decision = try? NSRegularExpression(
      pattern:
        #"(?<![\w)\]?])\.(?!self\b|init\b)[a-z]\w*\b(?!\()|\b(?:true|false|max|min|switch)\b|\s\?\s|&&|\|\||\s[<>=!]=?\s"#
    )

    /// The places that give a severity, a certainty or a cause a value which is not just passed on.
    func violations(in source: String) throws -> [String] {
      let code = try #require(text).stringByReplacingMatches(
        in: source, range: NSRange(source.startIndex..., in: source), withTemplate: "")
      return try #require(target).matches(in: code, range: NSRange(code.startIndex..., in: code))
        .compactMap { match in
          let range = try #require(Range(match.range, in: code))
          let value = Self.expression(code[range.upperBound...])
          let found = try #require(decision).firstMatch(
            in: value, range: NSRange(value.startIndex..., in: value))
          // A type follows the label of a parameter.
          return found == nil || value.contains(/^[A-Z][\w.]*\??$/) ? nil : code[range] + value
        }
    }

    /// The text up to the end of the argument or the statement.
    private static func expression(_ code: Substring) -> String {
      var depth = 0
      for (index, character) in zip(code.indices, code) {
        if "([{".contains(character) { depth += 1 }
        if ")]}".contains(character) { depth -= 1 }
        let isEnd =
          character == "\n"
          && code[index...].first { !$0.isWhitespace }.map("?:&|".contains) != true
        if depth < 0 || depth == 0 && (character == "," || isEnd) { return String(code[..<index]) }
      }
      return String(code)
    }
  }

  @Test("No file of Documents, Wording or Outputs assigns a severity, a certainty or a cause")
  func sources() throws {
    let paths = try FileManager.default.subpathsOfDirectory(atPath: SourceFile.root.path).filter {
      path in
      Self.folders.contains(where: path.hasPrefix) && path.hasSuffix(".swift")
        && !path.hasSuffix("+Generated.swift")
    }
    #expect(paths.count > 100)
    let checker = Checker()
    for path in paths {
      let source = try String(contentsOf: SourceFile.root.appending(path: path), encoding: .utf8)
      let violations = try checker.violations(in: source)
      #expect(violations.isEmpty, "\(path): decide this in Diagnosis")
    }
  }

  @Test(
    "A decision is found in an assignment and in an argument, but a copy is none",
    arguments: [
      ("made.severity = .warning\n", 1), ("Finding(id: id,\n verdict: .proved)", 1),
      ("(issue.text, issue.isCertain) = (same.title, true)\n", 1),
      ("problem.minSeverity =\n  stops\n  ? worst : least\n", 1), ("made.cause = .restart\n", 1),
      ("entry.severity = max(one, other)\n", 1), ("Issue(isCertain: count > 1)", 1),
      ("Finding(severity: one.severity, title: .none)", 0), ("let isCertain = a && b\n", 0),
      ("if one.severity == .critical {}", 0), ("func tone(severity: Detectors.Severity) {}", 0),
    ])
  func detection(source: String, count: Int) throws {
    #expect(try Checker().violations(in: source).count == count)
  }
}
