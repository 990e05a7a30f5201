import Foundation; import Primitives
import Input
import Outputs
import Testing

@testable import Pipeline

@Suite("Skipped files are counted and listed")
struct SkippedFilesTests {
  @Test("non-log files inside and next to node directories are listed")
  func beside() throws {
    let fixture = Fixture("delete-had-no-effect")
    try fixture.withCopy { copy in
      let node = copy.appendingPathComponent("node1")
      func write(_ text: String, _ url: URL) throws { try Data(text.utf8).write(to: url) }
      try write("# of this directory\n", copy.appendingPathComponent("README"))
      try write("{\"t\": 1}\n", copy.appendingPathComponent("truth.jsonl"))
      try write("[0.005s][info][gc] Using G1\n", node.appendingPathComponent("nacos_gc.log.0"))
      try write(
        "\nBooting Derby 17\nlast line", node.appendingPathComponent("derby.log"))
      try write(
        "2026-11-23 07:30:48,931 INFO our own application 42 runs\n",
        node.appendingPathComponent("application.log"))
      try Data([0x7F, 0x45, 0x4C, 0x46, 0, 1]).write(to: node.appendingPathComponent("core"))
      let client = copy.appendingPathComponent("client-a")
      try FileManager.default.createDirectory(at: client, withIntermediateDirectories: true)
      try write(
        "2026-11-22 22:17:35.359 INFO [main:c.a.n.c.naming] initializer namespace\n",
        client.appendingPathComponent("naming.log"))
      let report = Analysis().report([copy])
      func row(_ end: String) -> Facts.SkippedInput? {
        report.skipped.first { $0.file.hasSuffix(end) }
      }
      #expect(row("/README")?.reason == .noLog)
      #expect(row("/README")?.node == nil)
      #expect(row("/truth.jsonl")?.reason == .noLog)
      #expect(row("/core")?.reason == .binary)
      #expect(row("client-a/naming.log") == nil && report.applications == ["client-a"])
      let derby = try #require(row("node1/derby.log"))
      #expect(derby.reason == .unrecognised)
      #expect(derby.node == "node1")
      #expect(derby.bytes == 27)
      #expect(derby.lines == 3)
      #expect(derby.shape == "Booting Derby <n>")
      #expect(row("/nacos_gc.log.0")?.reason == .unrecognised)
      let own = try #require(row("/application.log"))
      #expect(own.reason == .unrecognised)
      #expect(own.lines == 1)
      // Nothing of it is alarming.
      #expect(report.inputProblems.isEmpty, "\(report.inputProblems)")
      #expect(report.findings.map(\.id) == fixture.report.findings.map(\.id))
      #expect(report.coverage.isBalanced)
      let text = MarkdownReport.render(Diagnosis(report))
      for file in report.skipped { #expect(text.contains(file.file.unredacted), "\(file.file)") }
      #expect(text.contains("Booting Derby <n>"))
      #expect(text.contains("describe their format with `--layout FILE`"))
    }
  }

  @Test("a file named like a Nacos log without any Nacos line is an input problem")
  func spoilt() throws {
    try Fixture("delete-had-no-effect").withCopy { copy in
      let log = copy.appendingPathComponent("node2/naming-raft.log")
      try Data("nothing of Nacos 1\nnothing of Nacos 2\n".utf8).write(to: log)
      let report = Analysis().report([copy])
      let trouble = try #require(
        report.inputProblems.first { $0.source.hasSuffix("naming-raft.log") })
      #expect(
        trouble.message.en
          == "no line recognised as a Nacos log (38 bytes, lines: 2); if it is a Nacos log, describe its format with "
          + "--layout; the first line looks like: nothing of Nacos <n>")
      #expect(report.coverage.isBalanced)
    }
  }

  @Test(
    "an emptied log and config-pull-check.log are no input problem, in follow either",
    arguments: [
      ("naming-raft.log", "\n"), ("naming-raft.log", " \r\n"),
      (
        "config-pull-check.log",
        "app.yml+DEFAULT_GROUP|10.0.0.1|5d41402abc4b2a76b9719d911017c592|2026-11-23 07:30:48\n"
      ),
    ])
  func harmless(name: String, text: String) throws {
    try Fixture("delete-had-no-effect").withCopy { copy in
      try Data(text.utf8).write(to: copy.appendingPathComponent("node2/" + name))
      for command in [["analyze"], ["follow", "--until-idle", "0"]] {
        let answer = try ToolRunner.run(command + [copy.path, "--fail-on", "never"])
        #expect(answer.status == 0 && !answer.err.contains("no line recognised"), "\(answer.err)")
      }
    }
  }

  @Test("an explicitly named unrecognised file exits with 2", arguments: [true, false])
  func explicit(_ isStamped: Bool) throws {
    try ScratchDirectory.with { folder in
      let file = folder.appendingPathComponent("application.log")
      let stamp = isStamped ? "2026-11-23 07:30:48,931 INFO " : ""
      try Data("\(stamp)our own application 42 runs\n".utf8).write(to: file)
      let good = Fixture("delete-had-no-effect").directory.appendingPathComponent("node1").path
      let answer = try ToolRunner.run(["analyze", good, file.path, "--format", "json"])
      #expect(answer.status == 2)
      #expect(answer.err.contains("application.log: no"), "\(answer.err)")
      #expect(answer.out.contains("\"reason\":\"unrecognised\""))
    }
  }

  @Test("duplicate content counts once, and both files are named")
  func duplicate() throws {
    try Fixture("delete-had-no-effect").withCopy { copy in
      let log = copy.appendingPathComponent("node1/nacos-cluster.log")
      let all = Fixture.logs(in: copy.appendingPathComponent("node1"))
      let original = try #require(all.first { $0.pathExtension == "log" })
      try? FileManager.default.removeItem(at: log)
      try FileManager.default.copyItem(
        at: original, to: original.deletingPathExtension().appendingPathExtension("log.1"))
      let report = Analysis().report([copy])
      let row = try #require(report.skipped.first { $0.reason == .duplicate })
      #expect(row.original != nil)
      #expect(row.bytes > 0)
      #expect(report.coverage.isBalanced)
    }
  }

  @Test("follow skips the same files as a batch run")
  func following() throws {
    try Fixture("delete-had-no-effect").withCopy { copy in
      try Data("Booting Derby 17\n".utf8)
        .write(to: copy.appendingPathComponent("node1/derby.log"))
      try Data("2026-11-23 07:30:48,931 INFO our own application runs\n".utf8)
        .write(to: copy.appendingPathComponent("node1/application.log"))
      var plan = RunOptions()
      plan.sources = [SourceArgument(copy.path)]
      var run = LiveRun(plan, Analysis.patterns)
      for step in 1...3 as ClosedRange<Int64> { _ = run.poll(now: step * 300) }
      let live = run.finish(now: 1_200)
      let batch = Analysis().report([copy])
      #expect(live.skipped == batch.skipped)
      #expect(live.coverage == batch.coverage)
    }
  }
}

@Suite("Records that come later than the wait are counted and named")
struct LateRecordsTests {
  @Test("late records are listed by node and file, until the logs are read again")
  func late() throws {
    try Fixture("delete-had-no-effect").withCopy { copy in
      let node = copy.appendingPathComponent("node1")
      let log = try #require(
        Fixture.logs(in: node).first { $0.lastPathComponent.hasPrefix("naming-server") })
      // The second half arrives after the merged timeline has passed its time.
      let whole = try Data(contentsOf: log)
      let middle = try #require(
        whole.range(of: Data("\n2026-".utf8), in: whole.count / 2..<whole.count)?.lowerBound)
      try whole[...middle].write(to: log)
      var plan = RunOptions()
      plan.sources = [SourceArgument(copy.path)]
      var run = LiveRun(plan, Analysis.patterns)
      for step in 1...100 as ClosedRange<Int64> { _ = run.poll(now: step * 300) }
      #expect(run.report().late.isEmpty)
      let handle = try FileHandle(forWritingTo: log)
      try handle.seekToEnd()
      try handle.write(contentsOf: whole[(middle + 1)...])
      try handle.close()
      for step in 101...103 as ClosedRange<Int64> { _ = run.poll(now: step * 300) }
      let report = run.report()
      let row = try #require(report.late.first)
      #expect(report.late.count == 1)
      #expect(row.node == "node1")
      #expect(row.file.hasSuffix(log.lastPathComponent))
      #expect(row.count > 0)
      #expect(row.latestMs > 0)
      let text = MarkdownReport.render(Diagnosis(report), .withAppendix)
      #expect(text.contains("## Late records"))
      #expect(text.contains(row.file.unredacted))
      let last = run.finish(now: 40_000)
      #expect(last.late.isEmpty)
      #expect(last.findings.map(\.id) == Fixture("delete-had-no-effect").report.findings.map(\.id))
    }
  }
}
