import Foundation
import Testing

@Suite("A run that read nothing does not replace an earlier result")
struct EmptyRunOutputTests {
  private static let commands = ["analyze", "sync", "heartbeats", "status"]

  @Test("a mistyped folder leaves an existing file unchanged", arguments: commands)
  func existingFile(command: String) throws {
    try ScratchDirectory.with { folder in
      let file = folder.appendingPathComponent("result.md")
      let logs = Fixture("heartbeat-after-offline").directory.path
      _ = try ToolRunner.run([command, logs, "-o", file.path])
      let earlier = try String(contentsOf: file, encoding: .utf8)
      try #require(earlier.contains("3 nodes"))

      let mistyped = [command, folder.appendingPathComponent("lgos").path]
      let result = try ToolRunner.run(mistyped + ["-o", file.path, "-o", "-"])
      #expect(try String(contentsOf: file, encoding: .utf8) == earlier)
      #expect(result.status == 2 && result.err.contains("result.md was left unchanged"))
      #expect(try !result.out.isEmpty && result.out == ToolRunner.run(mistyped).out)
    }
  }

  @Test("a mistyped folder still writes a new file", arguments: commands)
  func newFile(command: String) throws {
    try ScratchDirectory.with { folder in
      let file = folder.appendingPathComponent("result.md")
      let mistyped = [command, folder.appendingPathComponent("lgos").path]
      let result = try ToolRunner.run(mistyped + ["-o", file.path])
      #expect(result.status == 2 && result.out.isEmpty && !result.err.contains("left unchanged"))
      #expect(
        try String(contentsOf: file, encoding: .utf8)
          == ToolRunner.run(mistyped + ["--format", "markdown"]).out)
    }
  }
}
