import Foundation
import TestSupport
import Testing

@Suite("No all-clear is given for input that was not analysed")
struct ScopeTests {
  /// A three-node cluster; tests damage a copy of one of its nodes.
  private static let cluster = Fixture("offline-inherited")

  private static func withCluster(_ body: (URL) throws -> Void) throws {
    try cluster.withCopy { copy in
      let folder = copy.appendingPathComponent("cluster")
      try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
      for node in cluster.nodes {
        try FileManager.default.moveItem(
          at: copy.appendingPathComponent(node), to: folder.appendingPathComponent(node))
      }
      try body(folder)
    }
  }

  /// The ids of nodes and findings, and the operations, as the JSON report has them.
  private static func conclusions(_ folder: URL) throws -> [String] {
    let answer = try ToolRunner.run(["--format", "json", folder.path])
    let report = try #require(
      JSONSerialization.jsonObject(with: Data(answer.out.utf8)) as? [String: Any])
    return ["nodes", "findings", "operations"].flatMap { key in
      (report[key] as? [[String: Any]] ?? []).compactMap { $0["id"] as? String }
    }
  }

  private static func section(_ heading: String, of report: String) -> Substring {
    guard let start = report.range(of: "## \(heading)\n") else { return "" }
    let rest = report[start.upperBound...]
    return rest[..<(rest.range(of: "\n##")?.lowerBound ?? rest.endIndex)]
  }

  /// The title, header and caveats of a Markdown report.
  private static func opening(of report: String) -> Substring {
    report[..<(report.range(of: "\n## ")?.lowerBound ?? report.endIndex)]
  }

  // MARK: Empty time ranges

  @Test(
    "a time range without log lines is rejected, and the available range is shown",
    arguments: ["analyze", "events", "trace 10.0.1.21:8080", "follow --until-idle 1"],
    Sweep.cases(
      ["--since 2030-01-01", "--until 2000-01-01", "--since 2030-01-01T00:00:00Z"], every: 3))
  func noLine(command: String, time: String) throws {
    let words = (command + " " + time).split(separator: " ").map(String.init)
    let answer = try ToolRunner.run(words + [Self.cluster.directory.path])
    #expect(answer.status == 64)
    #expect(answer.out.isEmpty)
    #expect(answer.err.contains("there are no log lines in that time"))
    let stamps = answer.err.matches(of: /'([0-9-]{10} [0-9:.]{12})'/).map { String($0.1) }
    #expect(stamps.count == 2, "\(answer.err)")
    // The printed times are valid arguments.
    for stamp in stamps where command == "analyze" {
      #expect(try ToolRunner.run(["--since", stamp, Self.cluster.directory.path]).status != 64)
    }
  }

  @Test("an empty range between two log lines is rejected")
  func quietMoment() throws {
    try ScratchDirectory.with { folder in
      let lines = ["07:00:00,000", "08:00:00,000"].map {
        "2026-11-23 \($0) INFO Client connection 10.0.1.21:8080#true connect\n"
      }
      try Data(lines.joined().utf8).write(to: folder.appendingPathComponent("naming-server.log"))
      func status(_ since: String, _ until: String) throws -> Int32 {
        try ToolRunner.run(["--since", since, "--until", until, folder.path]).status
      }
      #expect(try status("2026-11-23 07:10", "2026-11-23 07:50") == 64)
      #expect(try status("2026-11-23 07:10", "2026-11-23 08:00") != 64)
    }
  }

  @Test("a time without a date refers to its last occurrence in the logs")
  func timeOfDay() throws {
    try ScratchDirectory.with { folder in
      let log = folder.appendingPathComponent("naming-server.log")
      try Data((Self.lines("2026-11-22") + Self.lines("2026-11-23")).utf8).write(to: log)
      func stamps(_ words: String...) throws -> [String] {
        try ToolRunner.run(["events", "--format", "csv"] + words + [folder.path]).out
          .split(whereSeparator: \.isNewline).dropFirst().map { String($0.prefix(19)) }
      }
      #expect(try stamps("--since", "07:00:38") == ["2026-11-23T07:00:38", "2026-11-23T07:00:39"])
      #expect(
        try stamps("--since", "07:00:12", "--until", "07:00:13")
          == ["2026-11-23T07:00:12", "2026-11-23T07:00:13"])
    }
  }

  /// Half a minute of connections on that day.
  private static func lines(_ day: String) -> String {
    (10..<40).map {
      "\(day) 07:00:\($0),000 INFO Client connection 10.0.1.\($0):8080#true connect\n"
    }.joined()
  }

  // MARK: filters

  /// The services that findings are about, in the JSON report of a run.
  private static func services(_ words: [String]) throws -> [String?] {
    let answer = try ToolRunner.run(["--format", "json"] + words)
    let report = try #require(
      JSONSerialization.jsonObject(with: Data(answer.out.utf8)) as? [String: Any])
    return (report["findings"] as? [[String: Any]] ?? []).map { finding in
      (finding["subject"] as? [String: Any])?["service"] as? String
    }
  }

  @Test("an operand that is not a file limits the answer to that subject")
  func about() throws {
    try Self.withCluster { folder in
      let all = try Self.services([folder.path]).compactMap(\.self)
      let service = try #require(all.first)
      for words in [[folder.path, service], ["--about", service, folder.path]] {
        let found = try Self.services(words)
        #expect(!found.isEmpty && found.allSatisfy { $0 == service })
      }
      let unknown = try ToolRunner.run([folder.path, "ordesr", "--brief"])
      #expect(unknown.status == 2 && unknown.err.contains("nothing is named 'ordesr'"))
    }
  }

  @Test("--since gives an all-clear for the present if it hides nothing that is open")
  func sinceOfHealthyCluster() throws {
    func answer(_ words: String...) throws -> String {
      try ToolRunner.run([Fixture("healthy-2.3.2").directory.path, "--brief"] + words).out
    }
    #expect(try answer("--since", "2h") == answer())
    let recent = try answer("--since", "20s")
    #expect(recent.contains("Nothing to do now") && recent.contains("Filtered by"), "\(recent)")
  }

  @Test("--until draws no lag that began later")
  func untilBeforeLag() throws {
    let folder = Fixture("clicked-node-behind").directory.path
    let text = try ToolRunner.run([folder, "--brief", "--until", "05:03:35"]).out
    #expect(!text.contains("!!!"), "\(text)")
  }

  @Test("a report lists its filters and the command to reproduce it")
  func filters() throws {
    let folder = Self.cluster.directory.path
    let words = [
      "--since", "-10s", "--only", "sync-failed", "--limit", "sync-failed.apart=9000", "--zone",
      "+08:00", "--wait", "5", "--appendix", "--fail-on", "never",
    ]
    let answer = try ToolRunner.run(words + [folder])
    guard answer.status == 0 else {
      Issue.record("\(answer.err)")
      return
    }
    let said = Self.opening(of: answer.out)
    #expect(!said.contains("Nothing went wrong"))
    for filter in ["--since -10s", "--only sync-failed", "--limit sync-failed.apart=9000"] {
      #expect(said.contains("`\(filter)`"), "\(said)")
    }
    let again = Self.section("How to reproduce", of: answer.out)
    for option in ["--since -10s", "--zone +08:00", "--wait 5"] {
      #expect(again.contains(option), "\(again)")
    }
    let json = try ToolRunner.run(words + ["--format", "json", folder]).out
    #expect(json.contains("{\"option\":\"--only\",\"value\":\"sync-failed\"}"))
  }

  // MARK: nodes that cannot be read

  @Test(
    "a node with damaged or empty logs is reported as missing",
    arguments: ["xz", "empty", "other lines", "no file"])
  func unreadNode(how: String) throws {
    try Self.withCluster { folder in
      let node = folder.appendingPathComponent("node2")
      for log in Fixture.logs(in: node) {
        let path = log.path
        try FileManager.default.removeItem(atPath: path)
        switch how {
        case "xz":
          try Data([0xFD, 0x37, 0x7A, 0x58, 0x5A, 0x00, 1, 2]).write(
            to: URL(fileURLWithPath: path + ".xz"))
        case "empty": try Data().write(to: log)
        case "other lines": try Data("nothing that Nacos writes\n".utf8).write(to: log)
        default: break
        }
      }
      try Self.expectMissing("node2", in: folder)
    }
  }

  @Test("a node in an unreadable archive is reported as missing, also if named explicitly")
  func packedNode() throws {
    try Self.withCluster { folder in
      let node = folder.appendingPathComponent("node2")
      let aside = folder.deletingLastPathComponent().appendingPathComponent("aside")
      try FileManager.default.moveItem(at: node, to: aside)
      let archive = folder.appendingPathComponent("node2.zip")
      try Data([0x50, 0x4B, 0x03, 0x04, 0x14, 0]).write(to: archive)
      try Self.expectMissing("node2", in: folder)
      let others = ["node1", "node3"].map { "\($0)=\(folder.path)/\($0)" }
      let answer = try ToolRunner.run(others + ["second=\(archive.path)"])
      #expect(answer.status == 2)
      #expect(Self.opening(of: answer.out).contains("No logs of second were read"))
    }
  }

  private static func expectMissing(_ node: String, in folder: URL) throws {
    let answer = try ToolRunner.run([folder.path])
    #expect(answer.status == 2)
    #expect(answer.err.contains("\(node): ") || answer.err.contains("the node \(node)"))
    // The warning follows the verdict.
    let first = opening(of: answer.out).split(separator: "\n").dropFirst(2).first ?? ""
    #expect(first.contains("No logs of \(node) were read"), "\(first)")
    #expect(first.contains("covers only node1, node3."), "\(first)")
    #expect(!answer.out.contains("Nothing went wrong in these logs"))
    let json = try ToolRunner.run(["--format", "json", folder.path]).out
    #expect(json.contains("\"unreadNodes\": [\n    {\"node\":\"\(node)\""))
    #expect(
      try ToolRunner.run(["--brief", folder.path]).out.contains("No logs of \(node) were read"))
  }

  // MARK: Stray files

  @Test("stray notes, archives, copies and excerpts are listed but change no finding")
  func strays() throws {
    try Self.withCluster { folder in
      let before = try Self.conclusions(folder)
      let log = try #require(
        Fixture.logs(in: folder.appendingPathComponent("node1")).first {
          $0.lastPathComponent.hasPrefix("naming-server")
        })
      let text = try Data(contentsOf: log)
      let line = "2026-11-23 07:30:48,931 INFO Client connection 10.0.1.21:8080#true connect\n"
      var header = Data(count: 512)
      header.replaceSubrange(257..<262, with: Data("ustar".utf8))
      let strays = [
        "notes.txt": Data("the line I worry about:\n\(line)".utf8),
        "naming-server (1).log": text, "grep.log": text.suffix(2_000), "logs.tar": header + text,
      ]
      for (name, bytes) in strays {
        let stray = folder.appendingPathComponent(name)
        try bytes.write(to: stray)
        #expect(try Self.conclusions(folder) == before, "\(name)")
        #expect(try ToolRunner.run([folder.path]).out.contains(name))
        try FileManager.default.removeItem(at: stray)
      }
    }
  }

  @Test(
    "the original archive next to its unpacked logs changes no finding",
    arguments: ["x.tar.gz", "incident.tar.gz"])
  func ownArchive(name: String) throws {
    try Self.withCluster { folder in
      let before = try Self.conclusions(folder)
      let archive = folder.appendingPathComponent(name)
      let nodes = ["node1", "node2", "node3"]
      let packed = try ToolRunner.run(
        "/usr/bin/tar", ["czf", archive.path, "-C", folder.path] + nodes)
      #expect(packed.status == 0, "\(packed.err)")
      #expect(try Self.conclusions(folder) == before)
    }
  }

  @Test(
    "nacoscope's own output is never read as a log",
    arguments: Sweep.cases(
      [
        "analyze", "analyze --format json", "analyze --lang zh", "trace 10.0.1.21:8080",
        "trace --lang zh 10.0.1.21:8080", "events", "events --format csv", "explain",
        "explain --lang zh", "explain --format jsonl",
      ], every: 5))
  func ownOutputs(command: String) throws {
    try Self.withCluster { folder in
      let before = try Self.conclusions(folder)
      let logs = Fixture.logs(in: folder)
      let log = try #require(logs.first { $0.lastPathComponent.hasPrefix("naming-server") })
      var words = command.split(separator: " ").map(String.init)
      words.append(words[0] == "explain" ? "\(log.path):1" : folder.path)
      let output = Data(try ToolRunner.run(words).out.utf8)
      #expect(!output.isEmpty)
      for place in ["out.log", "node1/out.log"] {
        let stray = folder.appendingPathComponent(place)
        try output.write(to: stray)
        #expect(try Self.conclusions(folder) == before, "\(place)")
        let report = try ToolRunner.run([folder.path, "--appendix"])
        #expect(Self.section("How to reproduce", of: report.out).contains("out.log"))
        #expect(report.status != 2)
        try FileManager.default.removeItem(at: stray)
      }
    }
  }

  @Test("subdirectories with older logs belong to the same node")
  func installation() throws {
    try Self.withCluster { folder in
      let node = folder.appendingPathComponent("node1")
      for name in ["2026-11-21", "2026-11-22"] {
        let older = node.appendingPathComponent(name)
        try FileManager.default.createDirectory(at: older, withIntermediateDirectories: true)
        for log in Fixture.names(in: node) where log.hasSuffix(".log") {
          let line = "\(name) 07:30:48,931 INFO Client connection 10.0.1.21:8080#true \(log)\n"
          try Data(line.utf8).write(to: older.appendingPathComponent(log))
        }
      }
      #expect(try Self.conclusions(node).first == "node1")
    }
  }

  // MARK: copies

  @Test("a copy of a node's directory is not another node")
  func copiedNode() throws {
    try Self.withCluster { folder in
      let before = try Self.conclusions(folder)
      let node = folder.appendingPathComponent("node1")
      for name in ["node1-copy", "copy-of-node1"] {
        let copy = folder.appendingPathComponent(name)
        try FileManager.default.copyItem(at: node, to: copy)
        #expect(try Self.conclusions(folder) == before, "\(name)")
        let report = try ToolRunner.run([folder.path]).out
        #expect(Self.section("Skipped files", of: report).contains(name))
        try FileManager.default.removeItem(at: copy)
      }
    }
  }

  // MARK: other times

  @Test("much older logs are skipped and listed with the options to read them")
  func olderLogs() throws {
    try ScratchDirectory.with { folder in
      func write(_ name: String, _ day: String) throws {
        try Data(Self.lines(day).utf8).write(to: folder.appendingPathComponent(name))
      }
      try write("naming-server.log", "2026-11-23")
      try write("naming-server.log.1", "2025-11-23")
      let report = try ToolRunner.run([folder.path]).out
      #expect(report.contains("--since '2025-11-23 07:00:10'"))
      #expect(!report.contains("· 2025-"))
      // An explicit time range is honoured.
      let asked = try ToolRunner.run([
        "--since", "2025-11-23", "--until", "2025-11-24", folder.path,
      ])
      #expect(asked.status != 64)
      #expect(asked.out.contains("· 2025-"))
      // Logs a few days apart are analysed together.
      try write("naming-server.log.1", "2026-11-20")
      #expect(try ToolRunner.run([folder.path]).out.contains("· 2026-11-20"))
    }
  }

  @Test(
    "one repeated unknown message is no foreign layout",
    arguments: [
      ("Received data on closed stream", false),
      ("<main> ~ Client connection 10.0.1.21:8080#true connect", true),
    ])
  func repeatedMessage(_ message: String, _ isForeign: Bool) throws {
    try ScratchDirectory.with { folder in
      let known = (10..<20).map {
        "2026-11-23 07:00:\($0),000 INFO Client connection 10.0.1.\($0):8080#true connect\n"
      }
      let unknown = (10..<50).map { "2026-11-23 07:01:\($0),000 INFO \(message)\n" }
      try Data((known + unknown).joined().utf8).write(
        to: folder.appendingPathComponent("naming-server.log"))
      let answer = try ToolRunner.run(["--brief", folder.path]).out
      #expect(answer.contains("--layout") == isForeign, "\(answer)")
    }
  }

  @Test(
    "unknown messages of a new release count only as errors, or in a log about the registry",
    arguments: [
      ("nacos-persistence.log", "INFO", false), ("nacos-persistence.log", "WARN", false),
      ("nacos-persistence.log", "ERROR", true), ("protocol-distro.log", "INFO", true),
    ])
  func newMessages(_ file: String, _ level: String, _ isIncomplete: Bool) throws {
    try Fixture("delete-had-no-effect").withCopy { copy in
      let log = try #require(
        Fixture.logs(in: copy).first { $0.lastPathComponent == "naming-server.log" })
      let stamp = try String(contentsOf: log, encoding: .utf8).prefix(23)
      let lines = "abcdefghijklmnopqrst".map {
        "\(stamp) \(level) [ShardPlanner] Planned shard \($0)\n"
      }
      try Data(lines.joined().utf8).write(
        to: log.deletingLastPathComponent().appendingPathComponent(file))
      let answer = try ToolRunner.run(["--brief", copy.path])
      #expect((answer.status == 2) == isIncomplete, "\(answer)")
      #expect(answer.err.contains("release of Nacos") == isIncomplete, "\(answer)")
      #expect(!answer.err.contains("--layout"))
    }
  }

  @Test("mostly unrecognised logs get no all-clear")
  func notUnderstood() throws {
    try ScratchDirectory.with { folder in
      let lines = (10..<40).map { "2026-11-23 07:00:\($0),000 INFO words that nobody knows\n" }
      let known = "2026-11-23 07:01:00,000 INFO Client connection 10.0.1.21:8080#true connect\n"
      try Data((lines.joined() + known).utf8).write(
        to: folder.appendingPathComponent("naming-server.log"))
      let answer = Self.opening(of: try ToolRunner.run([folder.path]).out)
      #expect(!answer.contains("Nothing went wrong"), "\(answer)")
    }
  }
}
