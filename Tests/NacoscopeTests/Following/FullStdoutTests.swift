import Foundation
import Testing

@Suite("follow with a full disk under stdout", .waits)
struct FullStdoutTests {
  private func follow(_ words: [String]) throws -> ToolRunner.ProcessResult {
    let logs = Fixture("heartbeat-after-offline-2.3.2").directory.path
    let command = [ToolRunner.path, "follow", logs, "--fail-on", "never"] + words
    return try ToolRunner.run("/bin/sh", ["-c", #"exec "$0" "$@" >/dev/full"#] + command)
  }

  private func complaints(_ result: ToolRunner.ProcessResult) -> [Substring] {
    result.err.split(separator: "\n").filter { $0.contains("stdout cannot be written") }
  }

  @Test(
    "alerts and files are still written, stderr says so once, and the status is 2",
    arguments: [[], ["--format", "jsonl"]])
  func keepsAlerting(format: [String]) throws {
    try ScratchDirectory.with { folder in
      let (alerts, report) = (folder.path + "/alerts.jsonl", folder.path + "/report.json")
      let result = try follow(
        ["--until-idle", "0", "--alert", "exec:tee -a \(alerts)", "-o", report] + format)
      for file in [alerts, report] {
        #expect(
          try String(contentsOfFile: file, encoding: .utf8).contains("heartbeat-after-offline"))
      }
      #expect(complaints(result) == ["error: stdout cannot be written: No space left on device"])
      #expect(result.status == 2)
    }
  }

  @Test("without another output, it stops") func stops() throws {
    let result = try follow([])
    #expect(result.status == 2 && complaints(result).count == 1)
  }
}
