import Foundation
import JSON
import Outputs
import Testing

@Suite("nacoscope follow --format jsonl writes each finding for programs")
struct FollowJSONLinesTests {
  private static let fixture = Fixture("offline-one-node-behind").directory.path

  @Test("lines validate against the schema, and name the findings of the report")
  func lines() throws {
    try ScratchDirectory.with { folder in
      let report = folder.appendingPathComponent("report.json")
      let answer = try ToolRunner.run([
        "follow", "--until-idle", "0", "--fail-on", "never", "--format", "jsonl", "-o", report.path,
        Self.fixture,
      ])
      #expect(answer.status == 0 && answer.err.isEmpty, "\(answer.err)")
      let lines = try answer.out.split(separator: "\n").map { try JSONValue(reading: String($0)) }
      #expect(!lines.isEmpty && lines.allSatisfy { $0["change"]?.string == "new" })
      try JSONLinesValidator.validate(
        answer.out, "nacoscope.change-1.schema.json", lines: lines.count)
      let whole = try String(contentsOf: report, encoding: .utf8)
      for line in lines {
        let id = try #require(line["id"]?.string)
        #expect(whole.contains("\"id\":\"\(id)\""), "\(id)")
      }
    }
  }

  @Test("stdout cannot hold the report as well")
  func refused() throws {
    let answer = try ToolRunner.run(["follow", "--format", "jsonl", "-o", "-", Self.fixture])
    #expect(answer.status == 64 && answer.err.contains("--format jsonl"), "\(answer.err)")
  }
}
