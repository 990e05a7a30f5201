import Foundation
import TestSupport
import Testing

@Suite("Beyond the size limit, --since reads from an hour before its period")
struct ReadingStartTests {
  private func run(_ words: [String], leadBytes: Int = 0) throws -> ToolRunner.ProcessResult {
    try ToolRunner.run(words, adding: ["NACOSCOPE_TEST_LEAD_BYTES": "\(leadBytes)"])
  }

  /// A record in each log every minute, from midnight until `hours` later by the node's clock, in the zone `+0800`.
  private func write(node: Int, hours: Int = 12, west: Int = 0, to folder: URL) throws {
    var (naming, access) = ("", "")
    for minute in (west * 60)..<(hours * 60) {
      let time = String(format: "%02d:%02d:00", minute / 60 - west, minute % 60)
      let pod = "10.\(node).\(minute / 60).\(minute % 60)"
      naming += "2026-11-23 \(time),000 INFO Client connection \(pod):8080#true connect\n"
      access +=
        "10.\(node).1.1 - - [23/Nov/2026:\(time) +0\(8 - west)00] \"GET /nacos/ HTTP/1.1\" 200 2 1"
      access += " curl/7.88.1 -\n"
    }
    let place = folder.appendingPathComponent("node\(node)")
    try FileManager.default.createDirectory(at: place, withIntermediateDirectories: true)
    try Data(naming.utf8).write(to: place.appendingPathComponent("naming-server.log"))
    try Data(access.utf8).write(to: place.appendingPathComponent("access_log.2026-11-23.log"))
    try Data().write(to: place.appendingPathComponent("naming-push.log"))
  }

  /// The first time that was read from each node, as UTC.
  private func begins(in report: String) throws -> [String] {
    let json = try #require(JSONSerialization.jsonObject(with: Data(report.utf8)) as? [String: Any])
    return (json["nodes"] as? [[String: Any]] ?? []).map { node in
      let spans = (node["logs"] as? [[String: Any]] ?? []).map { $0["span"] as? [String: Any] }
      return String(
        (spans.compactMap { $0?["from"] as? String }.min() ?? "").dropFirst(11).prefix(5))
    }
  }

  @Test(
    "in every form of the time, also on a node that writes another zone",
    arguments: ["59m", "11:00", "2026-11-23 11:00", "2026-11-23T03:00:00Z"])
  func forms(since: String) throws {
    try ScratchDirectory.with { folder in
      try write(node: 1, to: folder)
      try write(node: 2, west: 8, to: folder)
      let answer = try run([folder.path, "--since", since, "--format", "json"])
      #expect(try begins(in: answer.out) == ["02:00", "02:00"])
      #expect(answer.status == 0, "\(answer.err)")
    }
  }

  @Test("the answer says where reading began, and lines keep their numbers")
  func answer() throws {
    try ScratchDirectory.with { folder in
      try write(node: 1, to: folder)
      let text = try run([folder.path, "--since", "11:00", "--format", "md"]).out
      #expect(
        text.contains(/tasks from before [-0-9 ]*10:00:00 are unknown/), "\(text)")
      let trace = try run(["trace", "10.1.11.30:8080", folder.path, "--since", "11:00"])
      #expect(trace.out.contains("naming-server.log:691"), "\(trace.out)")
      let whole = try run([folder.path, "--since", "00:30"]).out
      #expect(!whole.contains("Older logs"))
    }
  }

  @Test("a node whose logs end before that is cut at the same time, and is named")
  func endedNode() throws {
    try ScratchDirectory.with { folder in
      try write(node: 1, to: folder)
      try write(node: 2, hours: 4, to: folder)
      let words = [folder.path, "--since", "2026-11-23T03:00:00Z"]
      #expect(
        try begins(in: run(words + ["--format", "json"]).out) == ["02:00", ""])
      let answer = try run(words + ["--brief"]).out
      #expect(!answer.contains("✓") && answer.contains("node2"), "\(answer)")
    }
  }

  @Test("the limit counts the uncompressed bytes of all nodes")
  func compressed() throws {
    try ScratchDirectory.with { folder in
      var size = 0
      for node in 1...2 {
        try write(node: node, to: folder)
        for name in ["naming-server.log", "access_log.2026-11-23.log"] {
          let file = folder.appendingPathComponent("node\(node)/\(name)")
          size += try Data(contentsOf: file).count
          _ = try ToolRunner.run("/usr/bin/env", ["gzip", file.path])
        }
      }
      let words = [folder.path, "--since", "11:00", "--format", "json"]
      #expect(try begins(in: run(words, leadBytes: size).out) == ["16:00", "16:00"])
      #expect(try begins(in: run(words, leadBytes: size / 2).out) == ["21:01", "21:01"])
    }
  }

  @Test("a period after the logs is refused with their whole time")
  func afterTheLogs() throws {
    try ScratchDirectory.with { folder in
      try write(node: 1, to: folder)
      let answer = try run([folder.path, "--since", "2030-01-01"])
      #expect(answer.status == 64 && answer.err.contains("2026-11-23 00:00:00"), "\(answer.err)")
    }
  }

  @Test("follow reads six hours before the period")
  func follow() throws {
    try ScratchDirectory.with { folder in
      let logs = folder.appendingPathComponent("logs")
      try write(node: 1, to: logs)
      let file = folder.appendingPathComponent("report.json").path
      _ = try run([
        "follow", logs.path, "--since", "59m", "--until-idle", "0", "-o", file,
      ])
      #expect(try begins(in: String(contentsOfFile: file, encoding: .utf8)) == ["21:00"])
    }
  }
}
