import Foundation
import Synchronization
import Testing

/// The JSON report of a command.
///
/// Unlike `Analysis`, it comes from the optimised program in a full run.
struct CommandReport: Sendable {
  struct Citation: Decodable {
    var file: String
    var line: Int
    var written: String
  }

  private struct Content: Decodable {
    struct Text: Decodable { var en: String }
    struct Log: Decodable { var records: Int }
    struct Node: Decodable {
      var id: String
      var logs: [Log]
    }
    struct Finding: Decodable {
      var rule: String
      var verdict: String
      var severity: String
      var text: Text
    }
    struct Disturbance: Decodable { var kind: String }
    struct Trouble: Decodable { var says: Text }

    var span: [String: String?]
    var nodes: [Node]
    var findings: [Finding]
    var disturbances: [Disturbance]
    var troubles: [Trouble]
    var evidence: [String: Citation]
    var coverage: [String: Int]
  }

  private let json: String
  private let content: Content

  /// Analyses the sources among `words`.
  init(_ words: [String]) throws {
    let result = try ToolRunner.run(["--format", "json", "--fail-on", "never"] + words)
    try #require([0, 2].contains(result.status), "\(result.err)")
    try self.init(json: result.out)
  }

  init(json: String) throws {
    self.json = json
    content = try JSONDecoder().decode(Content.self, from: Data(json.utf8))
  }

  init(_ directory: URL) throws { try self.init([directory.path]) }

  private static let originals = Mutex<[String: CommandReport]>([:])

  /// The report on an unchanged copy of a fixture, which has no files beside the nodes.
  static func original(_ fixture: Fixture) throws -> CommandReport {
    if let report = originals.withLock({ $0[fixture.name] }) { return report }
    let report = try fixture.withCopy { try CommandReport($0) }
    originals.withLock { $0[fixture.name] = report }
    return report
  }

  var start: String? { content.span["from"] ?? nil }
  var nodes: [String] { content.nodes.map(\.id) }
  var records: Int { content.nodes.flatMap(\.logs).reduce(0) { $0 + $1.records } }
  var nodeProblems: [String] { content.disturbances.map(\.kind) }
  var inputProblems: [String] { content.troubles.map(\.says.en) }
  var citations: [Citation] { Array(content.evidence.values) }
  var bytes: Int { content.coverage["bytes"] ?? 0 }

  /// The severities of the findings, by rule.
  var rules: [String: [String]] {
    Dictionary(grouping: content.findings, by: \.rule).mapValues { $0.map(\.severity).sorted() }
  }

  /// Sorted, because the report orders equal ranks by cited text, which differs between layouts.
  var findings: [String] {
    content.findings.map { "\($0.rule) \($0.verdict) \($0.severity) \($0.text.en)" }.sorted()
  }

  /// Whether the byte counts of all categories add up to the total.
  var isBalanced: Bool {
    let parts = ["parsed", "unparsed", "separators", "cut", "skipped", "unreadable"]
    return bytes == parts.reduce(0) { $0 + (content.coverage[$1] ?? 0) }
  }

  /// The lines of the report without `sources`, which repeats the arguments, and without these top-level keys.
  func lines(without keys: [String] = []) -> [String] {
    var isKept = true
    return json.utf8.split(separator: 0x0A).map { String(Substring($0)) }.filter { line in
      if line.hasPrefix("  \"") {
        isKept = !(keys + ["sources"]).contains { line.hasPrefix("  \"\($0)\":") }
      }
      return isKept
    }
  }

  /// The first lines that differ; nil if there are none.
  static func difference(_ got: [String], _ expected: [String]) -> String? {
    if let (a, b) = zip(got, expected).first(where: { $0 != $1 }) { return "\(a) | \(b)" }
    return got.count == expected.count ? nil : "\(got.count) lines instead of \(expected.count)"
  }
}
