import Foundation
import Testing

@Suite("Durations are defined in the Timing layer, or named as our own")
struct DurationTests {
  private static let folders = [
    "Cluster/", "Detectors/", "JSON/", "Diagnosis/", "Questions/", "Live/", "Documents/",
    "Wording/",
    "Outputs/",
  ]
  /// The files whose large numbers are ports, bytes, pixels or units of time.
  private static let exempt = [
    "/MemberPort.swift", "/ClientVisibilityMap.swift",
    "/Registry+Conditions.swift", "/NodeTimeFormatter.swift", "/RoundedDuration.swift",
    "Documents/Writers/", "/HTMLReport", "/SVGChartRenderer.swift", "+Generated.swift",
  ]

  private struct Checker {
    private let text = try? NSRegularExpression(pattern: #""(?:\\.|[^"\\])*"|//.*"#)
    /// A round number above 999 that converts no unit, a multiple of a unit, or a round number that is added or a time.
    private let duration = try? NSRegularExpression(
      pattern: #"(?<![\w.]|[*/%] )\d[\d_]*\d00\b(?<=\d{4}|\d_\d{3})|\b\d+ \* [\d_]+000\b"#
        + #"|[+-] [2-9]0\b(?!\) /)|(?:[+-]|Int64 =) [1-9][05]0\b"#)
    private let count = try? NSRegularExpression(
      pattern: #"^(?!.*Ms\b).*\b(?:max[A-Z]\w*|\w+Size|\w+Count)\b"#)
    private let declaration = try? NSRegularExpression(pattern: #"^ *(?:\w+ )*(?:let|var) [\w(]"#)

    private func has(_ expression: NSRegularExpression?, in line: String) throws -> Bool {
      try #require(expression).firstMatch(in: line, range: NSRange(line.startIndex..., in: line))
        != nil
    }

    /// The lines with a number that can only be a duration in ms, and those that use `OwnDuration` without naming it.
    func violations(in source: [UInt8]) throws -> [String] {
      let lines = source.split(separator: UInt8(ascii: "\n"))
      // Regular expressions are slow, and few lines have a zero or a capital D.
      return try lines.indices.filter {
        lines[$0].contains { $0 == UInt8(ascii: "0") || $0 == UInt8(ascii: "D") }
      }.compactMap { index in
        let line = String(decoding: lines[index], as: UTF8.self)
        let code = try #require(text).stringByReplacingMatches(
          in: line, range: NSRange(line.startIndex..., in: line), withTemplate: "")
        if try has(duration, in: code), try !has(count, in: code) { return line }
        guard code.contains("OwnDuration.") else { return nil }
        // The formatter may have put the value on the next line.
        let previous = index > 0 ? String(decoding: lines[index - 1], as: UTF8.self) : ""
        let isContinued = previous.last.map("=(".contains) == true
        return try has(declaration, in: isContinued ? previous : code) ? nil : line
      }
    }
  }

  @Test("Cluster and the modules from Detectors to Outputs have no duration as a bare number")
  func sources() throws {
    let paths = try FileManager.default.subpathsOfDirectory(atPath: SourceFile.root.path)
      .filter { path in
        path.hasSuffix(".swift") && Self.folders.contains(where: path.hasPrefix)
          && !Self.exempt.contains(where: path.contains)
      }
    #expect(paths.count > 300)
    let checker = Checker()
    for path in paths {
      let source = try Data(contentsOf: SourceFile.root.appending(path: path))
      let violations = try checker.violations(in: Array(source))
      #expect(violations.isEmpty, "\(path): use NacosTiming, Tolerance or a named OwnDuration")
    }
  }

  @Test("Each timer names its source", arguments: ["NacosTiming", "ExternalTiming"])
  func timerSources(_ type: String) throws {
    let file = SourceFile.root.appending(path: "Events/Timing/\(type).swift")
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
  func detection(_ line: String) throws {
    #expect(try Checker().violations(in: Array(line.utf8)).count == 1)
  }

  @Test(
    "Counts, statuses, units and named durations pass",
    arguments: [
      "  private static let maxCount = 100_000", "guard status < 400 else { return }",
      "let seconds = (delay + 999) / 1_000", "  private static let pollMs = OwnDuration.seconds(5)",
      "let text = \"30_000\"  // 30_000",
    ])
  func allowed(_ line: String) throws {
    #expect(try Checker().violations(in: Array(line.utf8)).isEmpty)
  }
}
