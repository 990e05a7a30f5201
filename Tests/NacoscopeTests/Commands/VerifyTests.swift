import Foundation
import JSON
import Outputs
import Testing

@Suite("nacoscope verify rechecks every line that a report cites")
struct VerifyTests {
  /// Passes `body` a copy of a fixture, which it may modify, and the report on that copy.
  private func withReport(
    in place: String = "incident", _ body: (URL, _ logs: URL, _ report: String) throws -> Void
  ) throws {
    try ScratchDirectory.with { folder in
      let logs = folder.appendingPathComponent(place)
      try FileManager.default.createDirectory(at: logs, withIntermediateDirectories: true)
      let fixture = Fixture("offline-one-node-behind")
      for node in fixture.nodes {
        try FileManager.default.copyItem(
          at: fixture.directory.appendingPathComponent(node), to: logs.appendingPathComponent(node))
      }
      let report = folder.appendingPathComponent("report.json").path
      let made = try ToolRunner.run(["-q", "--fail-on", "never", "-o", report, logs.path])
      #expect(made.status == 0, "\(made.err)")
      try body(folder, logs, report)
    }
  }

  /// Runs `verify` and returns its output and the number of cited lines in each state.
  private func states(_ words: [String]) throws -> (ToolRunner.ProcessResult, [String: Int]) {
    let answer = try ToolRunner.run(["verify", "--format", "json"] + words)
    let document = try JSONValue(reading: answer.out)
    let counts = document["counts"]?.members.map { ($0.key, Int($0.value.integer ?? -1)) } ?? []
    let line = try JSONLine.one(answer.out)
    try JSONLinesValidator.validate(line, "nacoscope.verify-1.schema.json", lines: 1)
    return (answer, Dictionary(uniqueKeysWithValues: counts))
  }

  @Test("unchanged logs verify completely")
  func untouched() throws {
    try withReport { _, _, report in
      let (answer, counts) = try states([report])
      #expect(answer.status == 0 && answer.err.isEmpty, "\(answer.err)")
      #expect(counts["holds", default: 0] > 20)
      #expect(counts.filter { $0.value > 0 }.count == 1, "\(counts)")
      let english = try ToolRunner.run(["verify", report])
      #expect(english.out.hasPrefix("All cited lines are unchanged: \(counts["holds"] ?? 0).\n"))
      let chinese = try ToolRunner.run(["verify", "--lang", "zh", report])
      #expect(chinese.out.hasPrefix("引用的日志全部与报告一致"))
    }
  }

  @Test("rotated and compressed lines are found; deleted and edited ones are reported")
  func later() throws {
    try withReport { _, logs, report in
      let files = FileManager.default
      let push = logs.appendingPathComponent("node2/naming-push.log")
      try files.moveItem(at: push, to: logs.appendingPathComponent("node2/naming-push.log.1"))
      try Data("2026-11-25 00:00:00,000 INFO later\n".utf8).write(to: push)
      let distro = logs.appendingPathComponent("node1/naming-distro.log")
      #expect(try ToolRunner.run("/usr/bin/gzip", [distro.path]).status == 0)
      let (rotated, counts) = try states([report])
      #expect(rotated.status == 0 && counts["moved", default: 0] > 0, "\(counts)")
      #expect(counts["changed"] == 0 && counts["gone"] == 0, "\(counts)")

      let server = logs.appendingPathComponent("node2/naming-server.log")
      let text = try String(contentsOf: server, encoding: .utf8)
      try Data(text.replacing("cut-0", with: "cut-X").utf8).write(to: server)
      let (edited, after) = try states([report])
      #expect(edited.status == 1 && after["changed", default: 0] > 0, "\(after)")

      try files.removeItem(at: logs.appendingPathComponent("node2/naming-push.log.1"))
      let (deleted, rest) = try states([report])
      #expect(
        deleted.status == 2 && rest["gone"] == counts["moved"].map { $0 - movedOfDistro(report) })
      #expect(try ToolRunner.run(["verify", report]).out.contains("--root DIR"))
    }
  }

  /// The number of lines that the report cites from the log that the test compresses.
  private func movedOfDistro(_ report: String) -> Int {
    let text = (try? String(contentsOfFile: report, encoding: .utf8)) ?? ""
    return text.split(separator: "\n").count {
      $0.contains("\"sha256\"") && $0.contains("\"node1/naming-distro.log\"")
    }
  }

  @Test("an equal line in logs that were not analysed is not the one that was cited")
  func copies() throws {
    try withReport(in: "today/incident") { folder, logs, report in
      let node = folder.appendingPathComponent("node1")
      try FileManager.default.copyItem(at: logs.appendingPathComponent("node1"), to: node)
      for name in ["naming-distro.log", "naming-server.log.gz"] {
        try FileManager.default.removeItem(at: logs.appendingPathComponent("node1/\(name)"))
      }
      let (_, counts) = try states([report])
      #expect(counts["gone", default: 0] > 0 && counts["moved"] == 0, "\(counts)")
    }
  }

  @Test("moved logs are found if --root names their directory or a parent")
  func moved() throws {
    try withReport { folder, logs, report in
      let backup = folder.appendingPathComponent("backup")
      try FileManager.default.createDirectory(at: backup, withIntermediateDirectories: true)
      try FileManager.default.moveItem(at: logs, to: backup.appendingPathComponent("old"))
      let (lost, counts) = try states([report])
      #expect(lost.status == 2 && counts["holds"] == 0 && counts["gone", default: 0] > 0)
      for root in ["backup", "backup/old"] {
        let (found, counts) = try states([
          "--root", folder.appendingPathComponent(root).path, report,
        ])
        #expect(found.status == 0 && counts["gone"] == 0, "\(root) \(counts)")
      }
      let wrong = try ToolRunner.run(["verify", "--root", folder.path + "/nowhere", report])
      #expect(wrong.status == 64 && wrong.err.contains("does not exist"), "\(wrong.err)")
    }
  }

  @Test("a file that is not a report exits with 2")
  func noReport() throws {
    try ScratchDirectory.with { folder in
      let file = folder.appendingPathComponent("x.json")
      let head = "{\n  \"schema\": \"nacoscope.report/1\",\n"
      let cases: [(String, String)] = [
        ("{\"schema\":\"nacoscope.report/2\"}", "newer release"), ("{}", "is not a report"),
        ("# Nacos cluster report\n", "not a JSON report"), ("", "not a JSON report"),
        (head + #""evidence":{"e1":{"line":1x}}}"#, "value at byte 61"),
        (head + #""evidence":{"e1":{"line":1}"#, "ends early"),
      ]
      for (text, words) in cases {
        try Data(text.utf8).write(to: file)
        let answer = try ToolRunner.run(["verify", file.path])
        #expect(answer.status == 2 && answer.out.isEmpty && answer.err.contains(words), "\(answer)")
      }
      #expect(try ToolRunner.run(["verify", folder.path + "/none.json"]).status == 2)
    }
  }
}

/// Reformats a JSON document as a single line.
enum JSONLine {
  static func one(_ text: String) throws -> String {
    let value = try JSONSerialization.jsonObject(with: Data(text.utf8))
    return String(decoding: try JSONSerialization.data(withJSONObject: value), as: UTF8.self) + "\n"
  }
}
