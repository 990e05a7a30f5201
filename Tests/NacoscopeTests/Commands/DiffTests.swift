import Cluster
import Detectors
import Foundation
import JSON
import Primitives
import Testing

@testable import Diagnosis
@testable import Outputs

@Suite("nacoscope diff shows whether problems are resolved")
struct DiffTests {
  /// A finding about an instance, on a day in May at that minute.
  private func finding(
    _ id: String, _ severity: Severity, healed: Bool?, minute: Int64 = 1,
    rule: String = "sync-delay", ip: String = "10.0.1.21"
  ) -> Facts.Finding {
    var finding = Facts.Finding()
    finding.id = id
    finding.rule = rule
    finding.severity = severity
    finding.healed = healed
    finding.subject.ip = InputText(ip)
    finding.subject.port = 8080
    finding.origin = .rule(.init(loggedSubject: finding.subject))
    finding.interval = Facts.Interval(from: at(minute), to: at(minute + 1))
    return finding
  }

  private func at(_ minute: Int64) -> Int64 { 1_779_283_440_000 + minute * 60_000 }

  private func report(
    _ findings: [Facts.Finding], from: Int64 = 0, to: Int64 = 10, nodes: [String] = ["node1"]
  ) -> Facts {
    var report = Facts()
    report.span = Facts.Interval(from: at(from), to: at(to))
    report.findings = findings
    report.nodes = nodes.map { name in
      var node = Facts.Node()
      node.id = InputText(name)
      return node
    }
    return report
  }

  /// Runs `nacoscope diff` on two reports.
  private func diff(_ old: Facts, _ new: Facts, _ words: [String] = []) throws
    -> ToolRunner.ProcessResult
  {
    try ScratchDirectory.with { folder in
      let files = try [("old", old), ("new", new)].map { name, report in
        let file = folder.appendingPathComponent("\(name).json")
        try Data(JSONReport.bytes(report)).write(to: file)
        return file.path
      }
      return try ToolRunner.run(["diff"] + words + files)
    }
  }

  @Test("the first line gives the verdict, and the exit status indicates new problems")
  func answers() throws {
    let late = finding("f-1", .warning, healed: false)
    let healed = finding("f-1", .warning, healed: true)
    let other = finding("f-2", .critical, healed: false, ip: "10.0.1.22")
    let cases: [(old: [Facts.Finding], new: [Facts.Finding], says: String, status: Int32)] = [
      ([late], [healed], "Yes, it is over", 0), ([late], [], "Yes, it is over", 0),
      ([late], [late], "No, it is not over: 1 problem", 0),
      ([late], [healed, other], "The problems of the old report are over", 1),
      ([], [other], "There is 1 new problem", 1),
      ([healed], [healed], "No open problems in either", 0),
      ([healed], [late], "No, it is not over", 1), ([], [], "No open problems in either", 0),
    ]
    for one in cases {
      let answer = try diff(report(one.old), report(one.new))
      #expect(answer.out.hasPrefix(one.says), "\(answer.out)")
      #expect(answer.status == one.status && answer.err.isEmpty, "\(answer)")
    }
    let never = try diff(report([]), report([other]), ["--fail-on", "never"])
    #expect(never.status == 0)
    let chinese = try diff(report([late]), report([healed]), ["--lang", "zh"])
    #expect(chinese.out.hasPrefix("已恢复"))
  }

  @Test("findings are matched by id, or else by rule and subject")
  func matching() throws {
    let old = [
      finding("f-1", .warning, healed: false),
      finding("f-2", .warning, healed: false, ip: "10.0.1.22"),
    ]
    let new = [
      finding("f-9", .warning, healed: true, minute: 5),
      finding("f-3", .notice, healed: nil, rule: "stale-read"),
    ]
    let answer = try diff(report(old), report(new), ["--format", "json"])
    let document = try JSONValue(reading: answer.out)
    let changes = document["changes"]?.elements.map {
      "\($0["change"]?.string ?? "") \($0["was"]?.string ?? "-") \($0["id"]?.string ?? "")"
    }
    #expect(changes == ["new - f-3", "healed f-1 f-9", "gone f-2 f-2"])
    try JSONLinesValidator.validate(
      try JSONLine.one(answer.out), "nacoscope.diff-1.schema.json", lines: 1)
  }

  @Test("gaps in the coverage of the new report are pointed out")
  func limits() throws {
    let late = finding("f-1", .warning, healed: false)
    let later = try diff(report([late]), report([], from: 20, to: 30))
    #expect(later.out.hasPrefix("It seems to be over"))
    #expect(later.out.contains("use logs that go back to"))
    let fewer = try diff(report([late], nodes: ["node1", "node2"]), report([]))
    #expect(fewer.out.contains("no logs of node2"))
    let backwards = try diff(report([], from: 20, to: 30), report([late]))
    #expect(backwards.out.contains("OLD NEW"))
  }

  @Test("a problem that an older release could not report is not new")
  func older() throws {
    var new = report([finding("f-1", .warning, healed: true)])
    let found = NodeProblem(
      kind: .cutOff, nodes: [], began: Instant(at(1)), ended: Instant(at(2)), isOver: false,
      verdict: .possible)
    let origin = Facts.NodeProblem.Origin.observed(
      .init(problem: found, nodes: ["node1"], durationMs: 60_000))
    var cut = Facts.NodeProblem(id: "d-1", kind: .cutOff, nodes: ["node1"], origin: origin)
    cut.findings = ["f-1"]
    new.nodeProblems = [cut]
    try ScratchDirectory.with { folder in
      let text = JSONReport.render(report([finding("f-1", .warning, healed: false)]))
        .replacing("  \"disturbances\": [],\n  \"open\": [],\n", with: "")
        .replacing("\"patterns\": \"\"", with: "\"patterns\": \"0\"")
      #expect(!text.contains("disturbances"))
      let files = try [text, JSONReport.render(new)].enumerated().map { place, text in
        let file = folder.appendingPathComponent("\(place).json")
        try Data(text.utf8).write(to: file)
        return file.path
      }
      let answer = try ToolRunner.run(["diff"] + files)
      #expect(answer.status == 0 && answer.out.hasPrefix("Yes, it is over"), "\(answer.out)")
      #expect(answer.out.contains("different releases"))
    }
  }

  @Test("names from logs stay text in every format", arguments: ["txt", "md", "html", "json"])
  func hostile(_ format: String) throws {
    let name = "\u{1B}[2J<script>alert(1)</script>"
    let answer = try diff(
      report([]), report([finding("f-1", .warning, healed: false, ip: name)]), ["--format", format])
    #expect(!answer.out.contains("\u{1B}"))
    #expect(format == "txt" || format == "json" || !answer.out.contains("<script>alert"))
    #expect(answer.out.contains("[2J"))
  }

  @Test("the output may replace an earlier diff, but never an input report")
  func places() throws {
    try ScratchDirectory.with { folder in
      let file = folder.appendingPathComponent("old.json").path
      try Data(JSONReport.bytes(report([]))).write(to: URL(fileURLWithPath: file))
      #expect(try ToolRunner.run(["diff", file, file, "-o", file]).status == 64)
      for ending in ["md", "txt", "html", "json"] {
        let words = ["diff", file, file, "-o", folder.path + "/diff." + ending]
        #expect(try ToolRunner.run(words).status == 0)
        #expect(try ToolRunner.run(words).status == 0, "\(ending)")
      }
    }
  }
}
