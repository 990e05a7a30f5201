import Foundation
import JSON
import Outputs
import TestSupport
import Testing

@Suite("--known issues are listed separately and raise no alerts")
struct KnownIssuesOptionTests {
  /// A fixture in which node3 was cut off, whose logs end on 2026-11-23 in the nodes' zone.
  private static let fixture = Fixture("offline-one-node-behind").directory.path

  private func withFile(_ text: String, _ body: (String) throws -> Void) throws {
    try ScratchDirectory.with { folder in
      let file = folder.appendingPathComponent("known.yml")
      try Data(text.utf8).write(to: file)
      try body(file.path)
    }
  }

  @Test("a known issue is listed with its reason, but ignored by the exit status and follow")
  func known() throws {
    #expect(try ToolRunner.run([Self.fixture]).status == 1)
    let text = """
      - rule: cut-off
        about: node3
        until: 2026-11-23
        because: the switch is replaced, ticket 4711
      - rule: sync-delay
        about: node9
        because: never seen
      - {rule: log-gap, until: 2026-11-22, because: old}
      """
    try withFile(text) { file in
      let answer = try ToolRunner.run([Self.fixture, "--known", file])
      #expect(answer.status == 0, "\(answer.out)")
      #expect(
        answer.err.split(separator: "\n") == [
          "\(file):5: 'sync-delay node9' matches nothing",
          "\(file):8: 'log-gap' was a known issue until 2026-11-22; it is reported again",
        ])
      let apart = try #require(answer.out.firstRange(of: "\n## Known issues\n"))
      let rest = answer.out[apart.upperBound...]
      #expect(
        rest.contains(
          "node3 was cut off from node1 and node2, or was too slow to answer · known until 2026-11-23: "
            + "the switch is replaced, ticket 4711"))
      #expect(!answer.out[..<apart.lowerBound].contains("was cut off"))

      let json = try JSONValue(
        reading: ToolRunner.run([Self.fixture, "--known", file, "--format", "json"]).out)
      let entries = json["known"]?.elements ?? []
      #expect(entries.map { $0["over"]?.bool } == [false, false, true])
      let matches = entries.first?["matches"]?.elements.compactMap(\.string) ?? []
      #expect(matches.first?.hasPrefix("d-") == true && matches.count > 1)
      for finding in json["findings"]?.elements ?? [] {
        let isKnown = matches.contains(finding["id"]?.string ?? "")
        #expect(finding["known"]?.string == (isKnown ? "the switch is replaced, ticket 4711" : nil))
      }

      let words = [
        "follow", "--until-idle", "0", Self.fixture, "--alert", "exec:echo alarm >&2; exit 0",
      ]
      let followed = try ToolRunner.run(ToolRunner.path, words + ["--known", file])
      #expect(followed.status == 0 && !followed.out.contains("cut off"), "\(followed.out)")
      #expect(!followed.err.contains("alarm"))
      #expect(try ToolRunner.run(ToolRunner.path, words).err == "alarm\n")
    }
  }

  @Test(
    "an instance that is still wrong stays a task, even if every rule and cause is known",
    arguments: [
      ("heartbeat-after-offline", "10.0.1.21"), ("clicked-node-behind-1.4.7", "10.77.0.112"),
      ("clicked-node-behind-3.0.3", "orders"), ("sync-missing", "10.0.1.21"),
    ])
  func stillWrong(fixture: String, instance: String) throws {
    let (logs, facts) = (Fixture(fixture).directory.path, Fixture(fixture).report)
    let rules = Set(facts.findings.map(\.rule) + facts.nodeProblems.compactMap(\.kind?.rawValue))
    try withFile(rules.map { "- {rule: \($0), because: x}\n" }.joined()) { file in
      let answer = try ToolRunner.run([logs, "--known", file, "--brief"])
      let tasks = answer.out.components(separatedBy: "LEFT TO DO").dropFirst().first
      #expect(answer.status == 1 && tasks?.contains(instance) == true, "\(answer.out)")
      let followed = try ToolRunner.run(["follow", logs, "--known", file, "--until-idle", "0"])
      #expect(followed.status == 1 && followed.out.contains(instance), "\(followed.out)")
    }
  }

  @Test("an entry that cannot apply says why") func overruled() throws {
    try withFile("- {rule: heartbeat-after-offline, because: x}\n") { file in
      let logs = Fixture("heartbeat-after-offline").directory.path
      let answer = try ToolRunner.run([logs, "--known", file])
      #expect(answer.err.hasSuffix("does not hide an instance that is still wrong\n"))
    }
  }

  @Test("a restarted follow reports an issue that is no longer known", .fullRunOnly)
  func over() throws {
    try withFile("- {rule: cut-off, because: x}\n") { file in
      let state = URL(fileURLWithPath: file).deletingLastPathComponent().appendingPathComponent("s")
      let words = ["follow", "--until-idle", "0", "--fail-on", "never", Self.fixture, "--state"]
      let first = try ToolRunner.run(words + [state.path, "--known", file])
      #expect(!first.out.isEmpty && !first.out.contains("cut off"))
      #expect(try ToolRunner.run(words + [state.path, "--known", file]).out.isEmpty)
      let third = try ToolRunner.run(words + [state.path]).out
      #expect(third.split(separator: "\n").count { $0.first?.isNumber == true } == 1)
      #expect(third.contains("node3 was cut off"))
      #expect(try ToolRunner.run(words + [state.path]).out.isEmpty)
    }
  }

  @Test("after SIGHUP, newly known issues are not retracted and removed ones are reported")
  func hangup() throws {
    try withFile("[]\n") { file in
      let report = file + ".json"
      let words = ["follow", Self.fixture, "--format", "jsonl", "--known", file, "-o", report]
      try RunningTool.with(words) { tool in
        func isKnown() -> Bool {
          (try? String(contentsOfFile: report, encoding: .utf8))?.contains("its switch") == true
        }
        func cuts() throws -> Int { try tool.lines().count { $0.contains("\"cut-off\"") } }
        try tool.wait { try cuts() == 1 }
        let entry = "- {rule: cut-off, because: its switch is replaced}\n"
        for (turn, text) in [entry, "- {rule: cutoff}\n", "[]\n"].enumerated() {
          try Data(text.utf8).write(to: URL(fileURLWithPath: file))
          tool.signal(SIGHUP)
          // Each reload prints one message for the patterns and one for this file.
          try tool.wait { try tool.errorLines().dropFirst().count == 2 * turn + 2 }
          if turn == 2 { try tool.wait { try cuts() == 2 } }
          if turn == 0 {
            // A wrong retraction would be printed before the report is written.
            try tool.wait(until: isKnown)
            #expect(isKnown())
          }
          #expect(try cuts() == (turn == 2 ? 2 : 1))
        }
        let remarks = Array(try tool.errorLines().dropFirst())
        #expect(remarks.count == 6 && remarks[1] == "\(file) was read again")
        #expect(remarks.count == 6 && remarks[3].hasSuffix("; the old known issues stay in use"))
        #expect(try tool.lines().allSatisfy { !$0.contains("taken back") })
      }
    }
  }

  @Test("a wrong file is refused with its line and what to write")
  func wrong() throws {
    for (text, says) in [
      ("rule: cut-off\n", "known.yml:1:1: expected a list"),
      ("- rule: cutoff\n  because: x\n", "known.yml:1:9: 'cutoff' is not a rule"),
      ("- rule: cut-off\n", "known.yml:1:3: the key 'because' is missing"),
      ("- because: x\n", "known.yml:1:3: the key 'rule' is missing"),
      (
        "- rule: cut-off\n  because: x\n  untill: 1\n",
        "known.yml:3:3: unknown key 'untill'; did you"
      ),
      (
        "- rule: cut-off\n  because: x\n  until: 2026-02-30\n",
        "known.yml:3:10: 'until' must be a date"
      ),
      ("- rule: [\n", "known.yml:2:1: "),
    ] {
      try withFile(text) { file in
        for command in ["analyze", "follow"] {
          let answer = try ToolRunner.run([command, Self.fixture, "--known", file])
          #expect(
            answer.status == 64 && answer.out.isEmpty && answer.err.contains(says), "\(answer.err)")
        }
      }
    }
  }
}
