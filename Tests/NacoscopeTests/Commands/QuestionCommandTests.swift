import Foundation
import JSON
import Testing

@Suite("nacoscope sync and heartbeats answer in one step")
struct QuestionCommandTests {
  /// node3 gets the offline of 10.77.0.112:8080 late.
  private static let late = Fixture("clicked-node-behind").directory.path
  /// A heartbeat brings a deleted instance back.
  private static let beating = Fixture("heartbeat-after-offline").directory.path
  private static let healthy = Fixture("healthy-2.3.2").directory.path
  private static let commands = ["sync", "heartbeats"]

  private static func logs(for command: String) -> String { command == "sync" ? late : beating }

  /// The rows under a key of the JSON output.
  private func rows(_ key: String, of words: [String]) throws -> [JSONValue] {
    let result = try ToolRunner.run(words + ["--format", "json"])
    let answer = try JSONValue(reading: result.out)
    return try #require(answer[key]).elements
  }

  @Test("a late change gives status 1 and a row with its instance and node")
  func lateChange() throws {
    let result = try ToolRunner.run(["sync", Self.late])
    #expect(result.status == 1 && result.out.hasPrefix("● "), "\(result.out)")
    #expect(result.out.contains(/offline +10\.77\.0\.112:8080 .* node3/), "\(result.out)")
  }

  @Test("a healthy cluster gives status 0", arguments: QuestionCommandTests.commands)
  func allClear(command: String) throws {
    let result = try ToolRunner.run([command, Self.healthy])
    #expect(result.status == 0 && result.out.hasPrefix("✓ "), "\(result.out)")
  }

  @Test("a threshold below the default is honoured, and the rows come worst first")
  func threshold() throws {
    #expect(try rows("delays", of: ["sync", Self.healthy]).isEmpty)
    let delays = try rows("delays", of: ["sync", Self.healthy, "--over", "100ms"])
      .compactMap { $0["delayMs"]?.integer }
    #expect(delays.count > 10 && delays == delays.sorted(by: >))
    #expect(delays.allSatisfy { $0 > 100 })
  }

  @Test("text has the worst rows, and all of them with --all")
  func allRows() throws {
    let words = ["sync", Fixture("rolling-deploy").directory.path, "--over", "100ms"]
    #expect(try ToolRunner.run(words).out.contains("which --all lists"))
    #expect(try !ToolRunner.run(words + ["--all"]).out.contains("which --all lists"))
  }

  @Test("a node as WHAT selects the delays on it, wherever the change was made")
  func node() throws {
    #expect(try ToolRunner.run(["sync", Self.late, "node3"]).status == 1)
    let nodes = try rows("nodes", of: ["sync", Self.late, "node1"]).map { $0["node"]?.string }
    #expect(nodes == ["node1"])
  }

  @Test("heartbeats that bring an instance back come first, and give status 1")
  func cameBack() throws {
    #expect(try ToolRunner.run(["heartbeats", Self.beating]).status == 1)
    let requests = try rows("requests", of: ["heartbeats", Self.beating])
    #expect(requests.first?["effect"]?.string == "came-back")
    #expect(requests.allSatisfy { $0["sender"]?.string != nil })
  }

  @Test("a gRPC client has a connection and no heartbeats")
  func connection() throws {
    #expect(try rows("requests", of: ["heartbeats", Self.late]).isEmpty)
    #expect(try !rows("connections", of: ["heartbeats", Self.late]).isEmpty)
  }

  @Test("missing access logs are no all-clear", arguments: QuestionCommandTests.commands)
  func withoutAccessLogs(command: String) throws {
    try Fixture("healthy-2.3.2").withCopy { logs in
      for file in Fixture.logs(in: logs) where file.lastPathComponent.contains("access") {
        try FileManager.default.removeItem(at: file)
      }
      let result = try ToolRunner.run([command, logs.path])
      #expect(result.status == 2 && result.out.contains("No access log was read"), "\(result.out)")
      #expect(result.out.contains("server.tomcat.accesslog.enabled=true"))
    }
  }

  @Test("a missing node or source is no all-clear", arguments: QuestionCommandTests.commands)
  func missingInput(command: String) throws {
    let nodes = [Self.healthy + "/node1", Self.healthy + "/node2"]
    for sources in [nodes, [Self.healthy, Self.healthy + "/missing"]] {
      let result = try ToolRunner.run([command] + sources)
      #expect(result.status == 2 && !result.out.contains("✓"), "\(result.out)")
    }
  }

  @Test("the JSON matches its schema", arguments: QuestionCommandTests.commands)
  func schema(command: String) throws {
    let lines = try [Self.late, Self.beating, Self.healthy].map { logs in
      try ToolRunner.run([command, logs, "--format", "json"]).out.replacing("\n", with: "") + "\n"
    }
    try JSONLinesValidator.validate(lines.joined(), "nacoscope.\(command)-1.schema.json", lines: 3)
  }

  @Test(
    "no format shows a masked address", arguments: QuestionCommandTests.commands,
    ["txt", "md", "csv", "json"])
  func mask(command: String, format: String) throws {
    let words = [command, Self.logs(for: command), "--format", format]
    let address = /\d+\.\d+\.\d+\.\d+/
    #expect(try ToolRunner.run(words).out.contains(address))
    #expect(try !ToolRunner.run(words + ["--mask", "addresses"]).out.contains(address))
  }

  @Test(
    "a result is recognised: it can be written again, but not by another command",
    arguments: QuestionCommandTests.commands, ["en", "zh"])
  func ownOutput(command: String, language: String) throws {
    try ScratchDirectory.with { folder in
      let files = ["txt", "md", "csv", "json"].flatMap { ["-o", folder.path + "/result." + $0] }
      let rest = [Self.logs(for: command), "--lang", language] + files
      let other = command == "sync" ? "heartbeats" : "sync"
      let statuses = try [command, command, other].map { try ToolRunner.run([$0] + rest).status }
      #expect(statuses == [1, 1, 64])
    }
  }

  @Test(
    "options that cannot work are rejected",
    arguments: [
      "sync logs/ --format html", "heartbeats logs/ -o beats.prom", "heartbeats logs/ --over 1s",
      "sync logs/ --over soon", "sync logs/ --format csv -o delays.json",
    ])
  func usage(words: String) throws {
    #expect(try ToolRunner.run(words.components(separatedBy: " ")).status == 64)
  }
}
