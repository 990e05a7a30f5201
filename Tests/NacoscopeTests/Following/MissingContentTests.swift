import Foundation
import Input
import Outputs
import Pipeline
import TestSupport
import Testing

@Suite("Logs that are empty, deleted or cannot be opened")
struct MissingContentTests {
  private static let cluster = Fixture("clicked-node-behind").directory

  private static func line(_ second: Int) -> Data {
    Data("2026-11-23 07:00:0\(second),100 ERROR disk \(second) is full\n\n".utf8)
  }

  @Test("The final report of a run with a time range cites a deleted file")
  func deleted() throws {
    try ScratchDirectory.with { folder in
      let log = folder.appendingPathComponent("nacos.log")
      try Self.line(1).write(to: log)
      var plan = RunOptions()
      plan.sources = [SourceArgument("node1=\(folder.path)")]
      plan.since = .local(0)
      var run = LiveRun(plan, Analysis.patterns)
      _ = run.poll(now: 300)
      try Self.line(2).write(to: log, options: .atomic)
      _ = run.poll(now: 600)
      let cited = run.finish(now: 1_200).evidence.all.map(\.file)
      #expect(cited.count == 2 && cited.allSatisfy { $0.hasSuffix("/nacos.log") })
    }
  }

  @Test(
    "An empty log is no node, but a deploy check does not pass without its content", .fullRunOnly)
  func empty() throws {
    try ScratchDirectory.with { folder in
      let log = folder.appendingPathComponent("app.log")
      try Data().write(to: log)
      for source in ["web=" + log.path, log.path] {
        let report = Analysis().report(words: [Self.cluster.path, source])
        #expect(report.nodes.count == 3 && report.inputProblems.isEmpty)
      }
      for waiting in [[], ["--timeout", "1s"]] {
        let check = ["status", Self.cluster.path, "web=" + log.path, "10.77.0.112:8080"]
        let answer = try ToolRunner.run(check + ["--expect", "offline"] + waiting)
        #expect(answer.status == 2 && answer.out.contains("3 nodes"))
        #expect(answer.out.contains("app.log"))
      }
    }
  }

  @Test("A followed log that is still empty is not reported as missing")
  func emptyIsNotMissing() throws {
    try ScratchDirectory.with { folder in
      try Self.line(1).write(to: folder.appendingPathComponent("nacos.log"))
      try Self.line(2).write(to: folder.appendingPathComponent("naming-server.log"))
      try Data().write(to: folder.appendingPathComponent("naming-push.log"))
      var plan = RunOptions()
      plan.sources = [SourceArgument("node1=\(folder.path)")]
      var run = LiveRun(plan, Analysis.patterns)
      _ = run.poll(now: 300)
      let missing = run.finish(now: 1_200).findings.filter { $0.rule == "log-missing" }
      #expect(missing.map(\.title.en) == ["No access log of node1 was read"])
    }
  }

  @Test("A followed empty log becomes a node once a server writes it")
  func filledLater() throws {
    try ScratchDirectory.with { folder in
      let log = folder.appendingPathComponent("console.log")
      try Data().write(to: log)
      var plan = RunOptions()
      plan.sources = ["node1=\(Self.cluster.path)/node1", "node2=\(log.path)"].map {
        SourceArgument($0)
      }
      var run = LiveRun(plan, Analysis.patterns)
      _ = run.poll(now: 300)
      let before = run.nodeCount
      try Data(contentsOf: Self.cluster.appendingPathComponent("node2/naming-server.log"))
        .write(to: log)
      _ = run.poll(now: 600)
      let after = run.nodeCount
      #expect(before == 1 && after == 2)
    }
  }

  @Test("A lack of file descriptors is not blamed on the layout")
  func descriptors() throws {
    let script = #"ulimit -n 6; exec "$0" follow "$1" --until-idle 1"#
    let answer = try ToolRunner.run("/bin/sh", ["-c", script, ToolRunner.path, Self.cluster.path])
    #expect(answer.err.contains("Too many open files") && !answer.err.contains("--layout"))
  }
}
