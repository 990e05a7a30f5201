import Detectors
import Analysis
import Primitives

@testable import Outputs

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
    let (text, says) = (InputText(hostile), Message(hostile))
    var report = SampleReports.full()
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
      one.effects.update { $0.node = text }
      one.differential.update { $0.because = says }
    }
    report.findings.update { one in
      if one.subject.ip != nil { one.subject = subject(text) }
      one.nodes.executed? = text
      one.nodes.from? = text
      one.nodes.to? = text
      one.nodes.affected.update { $0 = text }
      (one.title, one.text) = (says, says)
      one.advice.update { $0 = says }
      one.alternatives.update { $0.because = says }
    }
    report.sync.update { ($0.from, $0.to) = (text, text) }
    report.notEvaluable.update { ($0.node, $0.reason, $0.remedy) = (text, says, says) }
    report.harmless.update { $0.says = says }
    report.unmatched.update { $0.shape = text }
    report.inputProblems.update { ($0.source, $0.message) = (text, says) }
    report.late.update { ($0.node, $0.file) = (text, text) }
    report.skipped.update {
      $0.file = text
      $0.node? = text
      $0.shape? = text
      $0.original? = text
    }
    report.listCommand.contextPath = text
    var records = report.evidence.all
    records.update { ($0.node, $0.file, $0.text) = (text, text, text) }
    report.evidence = Facts.Citations(records)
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
      for j in report.operations[i].effects.indices {
        report.operations[i].effects[j].basis = hostile
      }
      var candidate = Facts.OperationCandidate()
      candidate.subject = report.operations[i].subject
      report.operations[i].candidates = [candidate]
    }
    for i in report.findings.indices {
      report.findings[i].rule = hostile
      report.findings[i].references = [hostile]
      report.findings[i].measured = [.count: 1, .emptyMs: 2]
      report.findings[i].alternatives = report.findings[i].alternatives.map {
        SampleReports.cause($0.cause, $0.verdict, $0.because, [])
      }
    }
    report.timelines = [SampleReports.timeline()]
    report.timelines[0].subject = subject(InputText(hostile))
    report.timelines[0].nodes.update { $0.node = InputText(hostile) }
    for i in report.sync.indices { report.sync[i].kind = hostile }
    for i in report.notEvaluable.indices { report.notEvaluable[i].rule = hostile }
    for i in report.harmless.indices { report.harmless[i].pattern = hostile }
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
