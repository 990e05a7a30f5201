import Cluster
import Detectors
import Primitives

@testable import Diagnosis
@testable import Explaining
@testable import Outputs
@testable import Samples

/// Injection strings, and reports that contain them in every text field.
enum HostileTexts {
  /// Every byte, alone and between two letters, followed by strings that have broken other tools.
  ///
  /// Bytes are decoded like log text and deduplicated, since all from 0x80 on become U+FFFD. Most letters and
  /// digits share one text, since no format treats them differently.
  static let all: [String] = {
    var seen: Set<[UInt8]> = []
    let alphanumerics = (UInt8.min ... .max).filter { $0.isLetter || $0.isDigit }
    let others = (UInt8.min ... .max).filter { !alphanumerics.contains($0) }
    let bytes: [[UInt8]] =
      (others + Array("01azAZ".utf8)).flatMap { [[0x61, $0, 0x62], [$0]] } + [alphanumerics]
    return (bytes.map { String(decoding: $0, as: UTF8.self) } + attacks)
      .filter { seen.insert(Array($0.utf8)).inserted }
  }()

  static let attacks = [
    "![x](http://evil.example/x.png)", "<img src=x onerror=alert(1)>", "[a](javascript:alert(1))",
    "[a]: http://evil.example", "<http://evil.example>", "a|b|c", "\\|", "\\", "\\\\|",
    "a\n# heading",
    "a\r\n\r\n---\r\n", "```\nfree", "````\n````", "`", "``", "`a``b```c````", "a`|`b", " `", "` ",
    "<!-- run -->", "-->", "</details>", "&lt;script&gt;", "&#60;b&#62;", "# x", "###### x #",
    "> x",
    "- x", "-", "--", "---", "***", "___", "+ x", "===", "1. x", "2) x", "    code", "\tcode",
    "| a | b |",
    "|---|", "$x$", "$$\nx\n$$", "~~x~~", "**x**", "__x__", "*x*", "_x_", "@all", "@channel", "#1",
    "owner/repo#1", "GH-1", "www.evil.example", "HTTPS://EVIL.EXAMPLE", "mailto:a@b.c",
    "javascript:x",
    "end", "A->>B: x", "%%{init: {}}%%", "\u{1B}]8;;http://evil\u{07}x\u{1B}]8;;\u{07}",
    "\u{1B}[2J",
    "\u{9B}2J", "\u{1B}P+q\u{1B}\\", "\u{202E}txt.exe", "\u{2066}a\u{2069}", "a\u{200B}b",
    "\u{FEFF}",
    "a\u{2028}b\u{2029}c", "\u{85}", "\u{AD}", "\u{E0041}", "\u{0}", "", " ", "  ", "{0}",
    "{1} {9}",
    "'; rm -rf / #", "$(reboot)", "`reboot`", "\"x\"", "café 实例 😀", "\u{301}", "[", "]", "][", "](",
    "!",
    "![", "[e1](#e1)", "[x][y]", "[^1]", "- [ ] x", ":smile:", "\u{FFFD}",
  ]

  /// The sample report with `hostile` in every field that may come from a log.
  ///
  /// Ids and enumerated values are kept, so that the report still matches the schema.
  static func texts(_ hostile: String) -> Facts {
    let text = InputText(hostile)
    let reason = Facts.Cause.Reason(because: .neverOnNode, node: text, number: 0)
    var report = SampleReports.full()
    var error = Facts.Finding(
      id: "f-4", rule: Rule.loggedError.rawValue, severity: .warning, verdict: .proved,
      nodes: .init(affected: [text]), interval: report.span, healed: true, evidence: ["e7"])
    // A logged field is a whole title, and a part of a cause and of a step.
    error.setPattern(
      "{what}", cause: "{what}", remedy: "Look for {what}.", fields: ["what": hostile])
    report.arguments.update { $0 = text }
    report.nodes.update {
      ($0.id, $0.addresses, $0.version) = (text, [text], (text, text))
      $0.clock?.reference = text
    }
    report.operations.update { one in
      one.subject = subject(text)
      one.requestedAt?.node = text
      one.executedAt?.node = text
      one.by? = (text, text)
      one.deliveries.update { $0.node = text }
      one.differential.update { $0.reason = reason }
    }
    report.findings.update { one in
      if one.subject.ip != nil { one.subject = subject(text) }
      one.nodes.executed? = text
      one.nodes.from? = text
      one.nodes.to? = text
      one.nodes.affected.update { $0 = text }
      one = one.observed(detail: text)
      one.alternatives.update { $0.reason = reason }
    }
    report.findings.append(error)
    var cut = NodeProblem(
      kind: .cutOff, nodes: [], began: Instant(SampleReports.start),
      ended: Instant(SampleReports.start + 9_000), isOver: true, verdict: .proved)
    cut.peers = [hostile]
    report.nodeProblems = [Facts.NodeProblem(.init(problem: cut, nodes: [text], durationMs: 9_000))]
    report.nodeProblems[0].id = "d-0123456789abcdef"
    report.nodeProblems[0].interval = report.span
    report.sync.update { ($0.from, $0.to) = (text, text) }
    report.notEvaluable = [.init(.staleRead, on: text, .noAccessLog)]
    report.unmatched.update { $0.shape = text }
    report.inputProblems = [.init(text, .error(Bilingual(hostile)))]
    report.late.update { ($0.node, $0.file) = (text, text) }
    report.skipped.update {
      $0.file = text
      $0.node? = text
      $0.shape? = text
      $0.original? = text
    }
    report.api.contextPath = text
    var records = report.evidence.all
    records.update { ($0.node, $0.file, $0.text) = (text, text, text) }
    report.evidence = Facts.Citations(records)
    return report
  }

  /// A report of one pasted line with `hostile` as each of its values.
  static func excerpt(_ hostile: String) -> Facts {
    var series = LineSeries(SampleReports.harmless().definition, nil)
    for role in LineValues.Role.allCases { series.values.add(role, hostile) }
    (series.lineCount, series.isAboutRegistry) = (1, true)
    var report = texts(hostile)
    report.excerpt = [series]
    return report
  }

  private static func subject(_ text: InputText) -> Facts.Subject {
    Facts.Subject(
      namespace: text, group: text, service: text, cluster: text, ip: text, port: 8080,
      ephemeral: true)
  }

  /// The sample report with `hostile` also in kinds, rules, states, log names, keys and timestamps.
  static func everything(_ hostile: String) -> Facts {
    var report = texts(hostile)
    report.tool.version = hostile
    report.tool.pcre2 = hostile
    report.tool.patterns = hostile
    report.uncited = [.register: 1]
    report.omittedCounts = [hostile: 1]
    for i in report.nodes.indices {
      report.nodes[i].zone[0].offset = hostile
      report.nodes[i].logs[0].log = hostile
    }
    for i in report.operations.indices {

      var candidate = Facts.OperationCandidate()
      candidate.subject = report.operations[i].subject
      report.operations[i].candidates = [candidate]
    }
    // A rule that is unknown has no texts, so it gets a finding of its own.
    var unknown = report.findings[0]
    (unknown.id, unknown.rule) = ("f-5", hostile)
    report.findings.append(unknown)
    for i in report.findings.indices {
      report.findings[i].references = [hostile]
      report.findings[i].measured = [.count: 1, .emptyMs: 2]
    }
    report.timelines = [SampleReports.timeline()]
    report.timelines[0].subject = subject(InputText(hostile))
    report.timelines[0].nodes.update { $0.node = InputText(hostile) }
    for i in report.sync.indices { report.sync[i].kind = hostile }
    report.harmless = [SampleReports.harmless(id: hostile)]
    for i in report.unmatched.indices { report.unmatched[i].log = hostile }
    var records = report.evidence.all
    for i in records.indices {
      records[i].written = hostile
      records[i].sha256 = hostile
      records[i].member = InputText(hostile)
    }
    report.evidence = Facts.Citations(records)
    return report
  }
}

extension Array {
  fileprivate mutating func update(_ change: (inout Element) -> Void) {
    for index in indices { change(&self[index]) }
  }
}
