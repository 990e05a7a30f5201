import Foundation
import Testing

@Suite("nacoscope status answers operators and deploy scripts")
struct StatusCommandTests {
  /// node3 lists the instance from its offline at 05:04:23 until it stops at 05:05:10.
  private static let fixture = Fixture("clicked-node-behind")
  private static let check = ["10.77.0.112:8080", "--expect", "offline"]

  /// Adds a consumer, cuts the logs at a time of day, and returns a function that appends the rest.
  private func cut(_ directory: URL, at time: String) throws -> () throws -> Void {
    try FileManager.default.copyItem(
      at: Self.fixture.directory.appendingPathComponent("app-web"),
      to: directory.appendingPathComponent("app-web"))
    let archives = Fixture.logs(in: directory).filter { $0.pathExtension == "gz" }
    #expect(try ToolRunner.run("/usr/bin/env", ["gunzip"] + archives.map(\.path)).status == 0)
    let rests = try Fixture.logs(in: directory).map { file in
      let lines = try String(contentsOf: file, encoding: .utf8).split(separator: "\n")
      let head = lines.prefix { line in
        let stamp = line.drop { !line.hasPrefix("2026-") && $0 != "[" }
        if stamp.hasPrefix("[29/Dec/2026:") { return stamp.dropFirst(13) < time }
        return !stamp.hasPrefix("2026-") || stamp.dropFirst(11) < time
      }
      try Data(head.map { $0 + "\n" }.joined().utf8).write(to: file)
      return (file, lines.dropFirst(head.count).map { $0 + "\n" }.joined())
    }
    return {
      for (file, rest) in rests {
        let handle = try FileHandle(forWritingTo: file)
        try handle.seekToEnd()
        try handle.write(contentsOf: Data(rest.utf8))
        try handle.close()
      }
    }
  }

  @Test("the script of the guide stops the instance only when nobody lists it")
  func script() throws {
    let script = try #require(ManualTests.blocks("sh", of: "docs/deploy-check.md").first)
    #expect(try ManualTests.blocks("sh", of: "docs/deploy-check.zh-CN.md") == [script])
    try Self.fixture.withCopy { logs in
      func run(timeout: Int) throws -> (Int32, Bool) {
        let stubs = #"curl() { printf ok; }; nacoscope() { "$TOOL" "$@"; }"#
        let result = try ToolRunner.run(
          "/usr/bin/env",
          [
            "TOOL=\(ToolRunner.path)", "NACOS=unused", "LOGS=\(logs.path)", "SETTLE=5",
            "TIMEOUT=\(timeout)", "/bin/sh", "-c", stubs + "\n" + script, "stop-instance", "orders",
            "10.77.0.112", "8080", "echo", "STOPPED",
          ])
        return (result.status, result.out.contains("STOPPED"))
      }
      let appendRest = try cut(logs, at: "05:04:40")
      #expect(try run(timeout: 0) == (1, false))
      try appendRest()
      #expect(try run(timeout: 30) == (0, true))
      for file in Fixture.logs(in: logs.appendingPathComponent("node2")) {
        try FileManager.default.setAttributes(
          [.modificationDate: Date(timeIntervalSinceNow: -600)], ofItemAtPath: file.path)
      }
      #expect(try run(timeout: 0) == (2, false))
    }
  }

  @Test("--timeout returns once the new lines show the expected state")
  func waiting() throws {
    try Self.fixture.withCopy { logs in
      let appendRest = try cut(logs, at: "05:04:40")
      try RunningTool.with(["status", logs.path, "--timeout", "1h"] + Self.check) { tool in
        try tool.wait { try !tool.errorLines().isEmpty }
        #expect(try tool.errorLines().first?.contains("still list") == true)
        try appendRest()
        try tool.wait { try !tool.lines().isEmpty }
        #expect(try tool.lines().first == "✓ No node lists 10.77.0.112:8080 any more.")
      }
    }
  }

  @Test("--until gives the state at that time", arguments: ["05:04:50", "64s"])
  func until(time: String) throws {
    let result = try ToolRunner.run(["status", Self.fixture.directory.path, "--until", time])
    #expect(result.status == 1 && result.out.contains(/112:8080 +offline +offline\* +ONLINE/))
    #expect(result.out.contains("not heard from its raft leader since 05:04:08"))
  }

  @Test("the JSON matches its schema, and a member without logs prevents a pass")
  func json() throws {
    let nodes = ["node1", "node3", "app-web"].map { Self.fixture.directory.path + "/" + $0 }
    let result = try ToolRunner.run(["status", "--format", "json"] + nodes + Self.check)
    #expect(result.status == 2 && result.out.contains("cluster members are missing"))
    try JSONLinesValidator.validate(
      result.out.replacing("\n", with: "") + "\n", "nacoscope.status-1.schema.json", lines: 1)
  }

  @Test(
    "options that cannot work are rejected",
    arguments: [
      ("logs/ --timeout 5", "needs --expect"), ("logs/ --settle 5", "needs --expect"),
      ("logs/ --expect offline", "one instance"), ("logs/ --format html", "txt, md or json"),
      ("- --until 5m", "date and time"),
      ("logs/ -o status.prom", "txt, md or json"),
      ("logs/ 10.1.1.1 --expect online --timeout 5 --until 10:00", "waits for new lines"),
      ("/dev/null 10.1.1.1 --expect online --timeout 5", "follows only directories"),
      ("./logs.zip 10.1.1.1 --expect online --timeout 5", "follows only directories"),
    ])
  func usage(arguments: String, message: String) throws {
    let result = try ToolRunner.run(["status"] + arguments.components(separatedBy: " "))
    #expect(result.status == 64 && result.err.contains(message), "\(result.err)")
  }

  @Test("the answer about an instance says who took it offline")
  func sender() throws {
    let answer = try ToolRunner.run([Self.fixture.directory.path, "10.77.0.112"]).out
    #expect(answer.contains("offline by 10.77.0.101 in the console of node3 (account not logged)"))
  }

  @Test("analyze shows the state of an instance to which nothing happened")
  func healthyInstance() throws {
    let result = try ToolRunner.run([Self.fixture.directory.path, "10.77.0.111:8080", "--brief"])
    #expect(result.err.isEmpty && result.out.contains("Probable cause: port 7848 is closed"))
    #expect(result.out.contains("10.77.0.111:8080 (orders): online on all nodes since 05:03:"))
  }
}
