import Foundation
import Testing

@Suite("Durations are defined in the Timing layer, or named as our own")
struct DurationTests {
  private static let folders = ["Analysis/Cluster/", "Detectors/", "Reports/"]
  /// The files whose large numbers are ports, bytes, pixels or units of time.
  private static let exempt = [
    "/MemberPort.swift", "/ClientVisibilityMap.swift",
    "/Registry+Conditions.swift", "/RoundedDuration.swift", "/NodeTimeFormatter.swift",
    "Reports/Writers/", "+Generated.swift",
  ]

  /// The code of a line, without its comment and the contents of its strings.
  private static func code(_ line: Substring) -> String {
    let plain = String(line).replacingOccurrences(
      of: #""(?:\\.|[^"\\])*""#, with: "\"\"", options: .regularExpression)
    return plain.components(separatedBy: "//")[0]
  }

  /// The lines with a number that can only be a duration in ms, and those that use `OwnDuration` without naming it.
  private func violations(in text: String) -> [String] {
    var found: [String] = []
    var isInConstant = false
    for line in text.split(separator: "\n") {
      // Regular expressions are slow, and most lines have neither a round number nor a declaration.
      guard line.utf8.contains(where: "0=".utf8.contains) || line.contains("OwnDuration") else {
        continue
      }
      let code = Self.code(line)
      func has(_ pattern: String) -> Bool {
        code.range(of: pattern, options: .regularExpression) != nil
      }
      isInConstant =
        has(#"^ *(?:\w+ )*(?:let|var) [\w(]"#) || isInConstant && has(#"^ *[(\w.]"#) && !has("[{}]")
      let isCount = has(#"\b(?:max[A-Z]\w*|\w+Size|\w+Count)\b"#) && !has(#"Ms\b"#)
      let isLarge = has(#"(?<![\w.]|[*/%] )\d[\d_]{1,}[0-9]00\b"#) && has(#"\d{4}|\d_\d{3}"#)
      let isScaled = has(#"\b\d+ \* [\d_]+000\b"#)
      let isSmall = has(#"(?:[+-]|Int64 =) (?:[2-9]0|[1-9][05]0)\b(?!\) /)"#)
      if !isCount && (isLarge || isScaled || isSmall) || has(#"OwnDuration\."#) && !isInConstant {
        found.append(code.trimmingCharacters(in: .whitespaces))
      }
    }
    return found
  }

  @Test("Cluster, Detectors and Reports have no duration as a bare number")
  func sources() throws {
    let paths = try FileManager.default.subpathsOfDirectory(atPath: SourceFile.root.path)
      .filter { path in
        path.hasSuffix(".swift") && Self.folders.contains(where: path.hasPrefix)
          && !Self.exempt.contains(where: path.contains)
      }
    #expect(paths.count > 300)
    for path in paths {
      let text = try String(contentsOf: SourceFile.root.appending(path: path), encoding: .utf8)
      let violations = violations(in: text)
      #expect(violations.isEmpty, "\(path): use NacosTiming, Tolerance or a named OwnDuration")
    }
  }

  @Test("Each timer names its source", arguments: ["NacosTiming", "ExternalTiming"])
  func timerSources(_ type: String) throws {
    let file = SourceFile.root.appending(path: "Analysis/Timing/\(type).swift")
    let lines = try String(contentsOf: file, encoding: .utf8).split(separator: "\n")
    let timers = lines.indices.filter { lines[$0].contains(": Int64") }
    #expect(timers.count > 5)
    for index in timers {
      let comment = lines[..<index].reversed().prefix { $0.contains("///") }
      #expect(comment.contains { $0.contains("Source: ") }, "\(lines[index])")
    }
  }

  @Test(
    "A bare duration is found",
    arguments: [
      "  private static let gapMs: Int64 = 12_000", "if now - last > 3000 { return }",
      "let early = list.at - 60", "  var settled: Int64 = 500", "let day = 6 * 3_600_000",
      "guard now - last > OwnDuration.seconds(5) else { return }", "let maxGapMs = 20_000",
    ])
  func detection(_ line: String) {
    #expect(violations(in: line).count == 1)
  }

  @Test(
    "Counts, statuses, units and named durations pass",
    arguments: [
      "  private static let maxCount = 100_000", "guard status < 400 else { return }",
      "let seconds = (delay + 999) / 1_000", "  private static let pollMs = OwnDuration.seconds(5)",
      "let text = \"30_000\"  // 30_000",
    ])
  func allowed(_ line: String) {
    #expect(violations(in: line).isEmpty)
  }
}
