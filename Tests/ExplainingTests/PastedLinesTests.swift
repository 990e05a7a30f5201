import Events
import Foundation
import Testing

@testable import Explaining

@Suite("Log lines pasted on public pages are recognised")
struct PastedLinesTests {
  /// The fixture's `pattern<TAB>line` rows; a `*` after the pattern marks a truncated line.
  static let lines: [(pattern: String, isCut: Bool, text: String)] = {
    let file = ExplainHarness.inputs.appending(path: "explain/pasted-lines.tsv")
    guard let text = try? String(contentsOf: file, encoding: .utf8) else { return [] }
    return text.split(separator: "\n").map { row in
      let parts = row.split(separator: "\t", maxSplits: 1)
      let id = parts[0].split(separator: "*")[0]
      return (String(id), parts[0].hasSuffix("*"), String(parts[1]))
    }
  }()

  @Test("Each line is recognised on its own, for any log, layout and version")
  func corpus() throws {
    try #require(Self.lines.count > 320)
    for (pattern, isCut, text) in Self.lines {
      let all = ExplainHarness.explain(text)
      let reading = try #require(all.first?.interpretations.first, "\(text)")
      #expect(all.count == 1 && reading.pattern.id == pattern, "\(text)")
      #expect(reading.isTruncated == isCut, "\(text)")
    }
  }

  /// Commands, settings, tables, markup and prose from the pages that the log lines came from.
  static let others: [String] = {
    let file = ExplainHarness.inputs.appending(path: "explain/no-log-lines.txt")
    let text = try? String(contentsOf: file, encoding: .utf8)
    return (text ?? "").split(separator: "\n").map(String.init)
  }()

  @Test("Other text from those pages is not mistaken for log lines")
  func others() throws {
    try #require(Self.others.count >= 60)
    for text in Self.others {
      let read = ExplainHarness.explain(text).flatMap(\.interpretations)
      #expect(read.isEmpty, "\(text): \(read.map(\.pattern.id))")
    }
  }

  @Test("Lines are recognised after a web page, chat or editor alters them")
  func spoilt() throws {
    let ways: [(String) -> String] = [
      { "  \($0)  \r" }, { "> \($0)" }, { "`\($0)`" }, { "\u{200B}\($0)" },
      { $0.replacing(" ", with: "\u{A0}") },
    ]
    for (index, (pattern, isCut, text)) in Self.lines.enumerated() where !isCut {
      // Skip lines that are already quoted or prefixed.
      guard text.first?.isNumber == true else { continue }
      let spoilt = ways[index % ways.count](text)
      let reading = try #require(
        ExplainHarness.explain(spoilt).first?.interpretations.first, "\(spoilt)")
      #expect(reading.pattern.id == pattern, "\(spoilt)")
    }
  }

  /// About one in eleven pattern samples, selected by length so that adding a pattern does not change the others.
  ///
  /// Reason patterns are excluded, because they apply only to error records.
  static let samples: [(pattern: PatternDefinition, line: String)] = {
    let all = ExplainHarness.plan.patterns.definitions.filter { !$0.isReason }.flatMap { pattern in
      pattern.samples.map { (pattern, $0.line) }
    }
    return all.filter { $0.1.utf8.count % 11 == 0 }.filter {
      guard case .expression = $0.0.shape, $0.0.id != "start-out.logback" else { return false }
      // An indented line continues a record, so it never follows a header.
      guard let first = $0.1.first, first != " ", first != "\t" else { return false }
      // Lines with many pipes match the config logs' patterns regardless of their prefix.
      guard $0.1.count(where: { $0 == "|" }) < 4 else { return false }
      // A row of asterisks could be a divider.
      return $0.1.contains(where: \.isLetter) && $0.1.utf8.count > 8
    }
  }()

  @Test("Samples match their patterns in layouts that the file reader does not support")
  func layouts() throws {
    try #require(Self.samples.count > 150)
    let headers = [
      "2026-11-23 07:30:48 [main] INFO  c.a.n.x.Y - ",
      "[INFO ] 2026-11-23 07:30:48.931 [nacos-1] com.alibaba.nacos.x.Y - ",
      "2026-11-23 07:30:48.931|INFO|main|c.a.n.x.Y|",
      "2026-11-23 07:30:48.931  INFO 7 --- [           main] c.a.n.x.Y                : ",
      "23-11-2026 07:30:48.931 - [main] - INFO - c.a.n.x.Y(Y.java:12) - ",
    ]
    for (pattern, line) in Self.samples {
      let text = headers[line.utf8.count % headers.count] + line
      let made = try #require(ExplainHarness.explain(text).first)
      #expect(made.interpretations.contains { $0.pattern.id == pattern.id }, "\(text)")
    }
  }

  @Test("The time and level of an unusual layout are preserved")
  func header() throws {
    let message = "Client connection 10.0.1.21:8080#true connect"
    let text = "[WARN] 2026/11/23 07:30:48.5 main c.a.n.x.Y - \(message)"
    let made = try #require(ExplainHarness.explain(text).first)
    #expect(made.level == .warn && made.timestamp != Record.noTimestamp)
    let kept = String(decoding: made.text, as: UTF8.self)
    #expect(kept.hasPrefix("2026-11-23 07:30:48,500 WARN ") && kept.hasSuffix(message))
    #expect(!made.removedPrefix.isEmpty && Array(text.utf8).starts(with: made.removedPrefix))
    // Ordinary words before the message are not treated as a header.
    #expect(ExplainHarness.explain("INFO we saw that \(message)").first?.isKnown == false)
  }

  @Test("Collapsed spaces are restored if a pattern needs them")
  func collapsed() throws {
    let made = try #require(
      ExplainHarness.explain("Start to check delete configs from time 12").first)
    #expect(made.interpretations.first?.pattern.id == "config.dump")
    #expect(made.isRepaired && made.removedPrefix.isEmpty)
    #expect(String(decoding: made.text, as: UTF8.self).contains("from  time 12"))
  }
}
