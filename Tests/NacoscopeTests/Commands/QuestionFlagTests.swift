import Foundation
import JSON
import Testing

@Suite("The other outputs flag late changes and heartbeats after an offline")
struct QuestionFlagTests {
  /// node3 gets two changes late, one after 5 s and one after 6 s.
  private static let late = Fixture("stalled-node").directory.path
  /// node3 never gets the offline of an instance of a gRPC client.
  private static let lost = Fixture("clicked-node-behind").directory.path
  /// A heartbeat brings a deleted instance back.
  private static let beating = Fixture("heartbeat-after-offline").directory.path
  /// Two harmless heartbeats follow an offline, and no change is late.
  private static let healthy = Fixture("healthy-2.3.2").directory.path

  private func json(_ words: [String]) throws -> JSONValue {
    try JSONValue(reading: try ToolRunner.run(words + ["--format", "json"]).out)
  }

  /// The output on one line, as wrapping may split any phrase.
  private func text(_ words: [String]) throws -> String {
    try ToolRunner.run(words).out.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  @Test("the short answer counts the late changes, and names the worst")
  func lateLine() throws {
    #expect(
      try text([Self.late, "--brief"]).contains(
        /Sync was late for 2 changes, at worst by 6\.0 s on node3/))
    #expect(
      try json([Self.lost, "--brief"])["lateSync"]?.string?.contains("node3 still lacked it")
        == true)
    #expect(try !text([Self.healthy, "--brief"]).contains("Sync was late"))
  }

  @Test("the short answer names heartbeats after an offline, with their effect")
  func heartbeatLine() throws {
    #expect(
      try text([Self.beating, "--brief"]).contains(
        /heartbeat at 06:34:32 undid the deletion .* until 06:34:52/)
    )
    #expect(
      try json([Self.healthy, "--brief"])["heartbeats"]?.string?.contains("without an effect")
        == true)
    #expect(try json([Self.lost, "--brief"])["heartbeats"] == nil)
  }

  @Test("an instance that a node lists because it missed the offline has not come back")
  func missedOffline() throws {
    let logs = Fixture("offline-one-node-behind").directory.path
    let effects = try json(["heartbeats", logs])["requests"]?.elements.map { $0["effect"]?.string }
    #expect(effects?.count == 1 && effects != ["came-back"])
  }

  @Test("a chapter has the worst rows")
  func chapter() throws {
    #expect(
      try text([Self.late, "--format", "md"]).contains(/Sync was late.*: \| Delay \|.* node3 \|/))
    #expect(
      try text([Self.beating, "--format", "md"]).contains(/\| What followed \|.* brought it back/))
  }

  @Test("follow --over prints a late change once, and counts the lines beyond its limit")
  func follow() throws {
    func lines(_ logs: String, _ options: [String]) throws -> [Substring] {
      try ToolRunner.run(["follow", logs, "--until-idle", "0"] + options).out.split(separator: "\n")
    }
    let arrival = /reached node3 after/
    #expect(try lines(Self.late, []).count { $0.contains(arrival) } == 0)
    #expect(try lines(Self.late, ["--over", "5500ms"]).count { $0.contains(arrival) } == 1)
    #expect(try lines(Self.late, ["--over", "1h"]).count { $0.contains(arrival) } == 0)

    let busy = Fixture("rolling-deploy").directory.path
    let storm = try lines(busy, ["--over", "1ms"])
    let folded = storm.compactMap { $0.firstMatch(of: /(\d+) more late/).flatMap { Int($0.1) } }
    let printed = storm.count { $0.contains(/reached node\d after/) }
    let all = try json(["sync", busy, "--over", "1ms"])["delays"]?.elements.count
    #expect(!folded.isEmpty && printed + folded.reduce(0, +) == all)
  }

  @Test("--only shows a finding of the lowest severity", arguments: ["brief", "md", "html"])
  func only(format: String) throws {
    let words = [Self.healthy, "--only", "heartbeat-after-offline"]
    let finding = try #require(try json(words)["findings"]?.elements.first)
    #expect(finding["severity"]?.string == "info")
    let output = try text(words + ["--format", format])
    #expect(output.contains(/(?i)findings.*10\.0\.1\.21:8080.*heartbeats/), "\(output)")
  }

  @Test("a limit on delays is honoured below and above the default")
  func limit() throws {
    func delays(_ logs: String, _ limit: String) throws -> Int? {
      let options = ["--only", "sync-delay", "--limit", "sync-delay.late=\(limit)"]
      return try json([logs] + options)["findings"]?.elements.count
    }
    #expect(try delays(Self.healthy, "3s") == 0)
    #expect(try delays(Self.healthy, "100ms") ?? 0 > 0)
    #expect(try delays(Self.late, "3s") == 2)
    #expect(try delays(Self.late, "5m") == 0)
    #expect(
      try !text([Self.late, "--brief", "--limit", "sync-delay.late=5m"]).contains("was late"))
  }

  @Test(
    "a limit that cannot take effect gets a warning",
    arguments: [
      ("split-view.differs-1x=1s", true), ("service-flapping.least=1", true),
      ("split-view.differs=1s", false), ("sync-delay.late=1s", false),
    ])
  func ineffectiveLimit(limit: String, warns: Bool) throws {
    let result = try ToolRunner.run([Self.healthy, "--brief", "--limit", limit])
    #expect(result.err.contains("has no effect") == warns, "\(result.err)")
    #expect(result.status != 64)
  }
}
