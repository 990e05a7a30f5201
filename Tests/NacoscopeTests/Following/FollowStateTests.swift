import Foundation
import TestSupport
import Testing

@Suite("follow --state remembers reported findings", .waits)
struct FollowStateTests {
  private static let fixture = Fixture("offline-one-node-behind").directory.path
  private static let words = ["follow", "--until-idle", "0", "--fail-on", "never", fixture]

  /// The base64-encoded `nacoscope.state` that version 0.1.0 wrote for the fixture, which holds only findings.
  private static let formerState = """
    bmFjb3Njb3BlIHN0YXRlCgEAAAABAAAADwAAAHRvbGQtZmluZGluZ3MvMUEBAABmLTE5ZmNiY2Y2MzljYjEyNGYgMiAxCmYtMWI0
    NmUwMDdjMDI0ZjIzYSAyIDEKZi0xZWM3M2RiNmFmNzVjNzlhIDIgMApmLTFmZmQyMWY5ZTQ4ZjFjMjYgMiAxCmYtM2YwM2FlOTcz
    MDAyMjk4NiAyIDEKZi00MjRlNWJhNmMyNzBhMjAxIDIgMQpmLTRhYjU1OTE1YjkxOWYyMmEgMyAwCmYtNWZlOThjOGIwY2IyNDQ0
    MSAyIDEKZi1iOTE5YzNlYThlYTZjMTg1IDAgMApmLWJjYzRhNTFiYWIxNWMyOTkgMyAxCmYtY2MxMGU5ZDNhZjMxZGNmYiAxIDAK
    Zi1kZGRhM2JkMDU1YThhMzJlIDIgMQpmLWYyOGM2ZWM1MjY2ZjVkZTEgMiAxCmYtZmYxNmI5ZDY3ZThjZTIzYiAzIDG+zj3kXJ0v
    +1Hsbgsqe8WyGIu1J/+2KX412e4fkfYyrg==
    """

  private func findingLines(_ answer: ToolRunner.ProcessResult) -> [Substring] {
    answer.out.split(separator: "\n").filter { $0.first?.isNumber == true }
  }

  @Test(
    "a second run repeats nothing; a damaged state is reported, set aside and rebuilt", .fullRunOnly
  )
  func damaged() throws {
    try ScratchDirectory.with { folder in
      let words = Self.words + ["--state", folder.path]
      let first = try ToolRunner.run(words)
      #expect(!findingLines(first).isEmpty && first.err.isEmpty, "\(first.err)")
      #expect(findingLines(try ToolRunner.run(words)).isEmpty)
      let file = folder.appendingPathComponent("nacoscope.state")
      for bytes in [Data(), Data("hello\n".utf8), try Data(contentsOf: file).dropLast(7)] {
        try bytes.write(to: file)
        let answer = try ToolRunner.run(words)
        #expect(answer.status == 0 && findingLines(answer) == findingLines(first))
        #expect(answer.err.contains("nacoscope.state.damaged"), "\(answer.err)")
        let aside = folder.appendingPathComponent("nacoscope.state.damaged")
        #expect(try Data(contentsOf: aside) == bytes)
      }
    }
  }

  @Test("findings in an earlier version's state are not repeated")
  func former() throws {
    try ScratchDirectory.with { folder in
      let lines = Self.formerState.split(separator: "\n").joined()
      let bytes = try #require(Data(base64Encoded: lines))
      try bytes.write(to: folder.appendingPathComponent("nacoscope.state"))
      let answer = try ToolRunner.run(Self.words + ["--state", folder.path, "--format", "jsonl"])
      #expect(answer.status == 0 && answer.err.isEmpty, "\(answer.err)")
      let former = String(decoding: bytes, as: UTF8.self)
      let ids = try answer.out.split(separator: "\n").map {
        try #require($0.firstMatch(of: /"id":"([^"]+)"/)?.1)
      }
      #expect(!ids.contains { former.contains($0) })
      #expect(!ids.contains { $0.hasPrefix("d-") })
    }
  }

  /// Follows the fixture, modifies its logs with `change`, and expects a second run to report nothing.
  private func expectNothing(after change: (_ logs: URL) throws -> Void) throws {
    try ScratchDirectory.with { folder in
      let logs = folder.appendingPathComponent("logs")
      try FileManager.default.copyItem(atPath: Self.fixture, toPath: logs.path)
      let words = [
        "follow", "--until-idle", "0", "--fail-on", "never", logs.path, "--state",
        folder.appendingPathComponent("state").path,
      ]
      #expect(!findingLines(try ToolRunner.run(words)).isEmpty)
      try change(logs)
      let second = try ToolRunner.run(words)
      #expect(findingLines(second).isEmpty, "\(second.out)")
    }
  }

  @Test("findings whose ids change when old logs are deleted are not repeated")
  func deletedLogs() throws {
    try expectNothing { logs in
      for name in ["node3/protocol-distro.log", "node1/nacos-cluster.log"] {
        try FileManager.default.removeItem(at: logs.appendingPathComponent(name))
      }
    }
  }

  @Test(
    "findings whose explanation was in deleted lines are not reported",
    arguments: Sweep.cases([0.5, 0.7, 0.9], every: 3))
  func shortened(gone: Double) throws {
    try expectNothing { logs in
      for node in ["node1", "node2", "node3"] {
        let place = logs.appendingPathComponent(node)
        for name in try FileManager.default.contentsOfDirectory(atPath: place.path)
        where name.hasSuffix(".log") {
          let file = place.appendingPathComponent(name)
          let lines = try String(contentsOf: file, encoding: .utf8).split(
            separator: "\n", omittingEmptySubsequences: false)
          let rest = lines.dropFirst(Int(Double(lines.count) * gone))
            .drop { $0.first?.isNumber != true }
          try Data(rest.joined(separator: "\n").utf8).write(to: file)
        }
      }
    }
  }

  @Test("an earlier release's memory snapshot is ignored")
  func formerMemory() throws {
    try ScratchDirectory.with { folder in
      let memory = folder.appendingPathComponent("nacoscope.resume")
      try Data("nacoscope resume\n".utf8).write(to: memory)
      let answer = try ToolRunner.run(Self.words + ["--state", folder.path])
      #expect(!findingLines(answer).isEmpty && answer.err.isEmpty, "\(answer.err)")
    }
  }

  @Test("startup reads the files before a long gap only with --since", .fullRunOnly)
  func lastHours() throws {
    try ScratchDirectory.with { folder in
      let logs = folder.appendingPathComponent("logs")
      try FileManager.default.copyItem(atPath: Self.fixture, toPath: logs.path)
      for node in ["node1", "node2", "node3"] {
        let place = logs.appendingPathComponent(node)
        for name in try FileManager.default.contentsOfDirectory(atPath: place.path)
        where name.hasSuffix(".log") {
          let text = try String(contentsOf: place.appendingPathComponent(name), encoding: .utf8)
          try Data(text.replacing("2026-11-23", with: "2026-10-20").utf8)
            .write(to: place.appendingPathComponent(name + ".1"))
        }
      }
      let file = folder.appendingPathComponent("report.md").path
      func report(_ words: [String]) throws -> String {
        let answer = try ToolRunner.run(
          ["follow", "--until-idle", "0", "--fail-on", "never", logs.path, "-o", file] + words)
        #expect(answer.status == 0, "\(answer.err)")
        #expect(answer.err.contains("Older logs were not read") == words.isEmpty, "\(answer.err)")
        return try String(contentsOfFile: file, encoding: .utf8)
      }
      let last = try report([])
      #expect(last.contains("· 2026-11-23") && !last.contains("· 2026-10-20"))
      #expect(last.contains("Older logs were not read") && last.contains("--since '2026-10-20"))
      #expect(try report(["--since", "2026-10-20"]).contains("· 2026-10-20"))
    }
  }

  @Test("a second process cannot use the same state, and SIGTERM exits with 0")
  func lock() throws {
    try ScratchDirectory.with { folder in
      let state = folder.appendingPathComponent("state").path
      let report = folder.appendingPathComponent("report.md")
      let process = Process()
      process.executableURL = URL(fileURLWithPath: ToolRunner.path)
      process.arguments = ["follow", Self.fixture, "--state", state, "-o", report.path]
      // Nobody reads this pipe: a full pipe must not prevent shutdown.
      process.standardOutput = Pipe()
      process.standardError = FileHandle.nullDevice
      try process.runWithDeadline()
      while process.isRunning, !FileManager.default.fileExists(atPath: report.path) {
        usleep(20_000)
      }
      let second = try ToolRunner.run(Self.words + ["--state", state])
      #expect(second.status == 64 && second.err.contains("another nacoscope"), "\(second.err)")
      process.terminate()
      process.waitUntilExit()
      #expect(process.terminationStatus == 0)
    }
  }
}
