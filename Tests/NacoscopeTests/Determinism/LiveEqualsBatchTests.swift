import Detectors
import Events
import Foundation
import Input
import Outputs
import Pipeline
import Primitives
import TestSupport
import Testing

/// Checks that logs appended in time-ordered slices give the same result as the complete files.
@Suite("Following logs while they grow ends with the findings of a batch run")
struct LiveEqualsBatchTests {
  /// The test drives the clock of the live run, so it analyses in this process, also in a full run.
  @Test(
    "for every fixture, in slices of two and of five seconds",
    arguments: Sweep.cases(
      FixtureReplayer.fixtures, keeping: ["heartbeat-after-offline", "stalled-node", "zone-mixed"]))
  func everyFixture(_ name: String) throws {
    let patterns = Analysis.patterns
    let growth = try FixtureReplayer(name)
    defer { growth.remove() }
    for slice in Sweep.cases([Int64(2_000), 5_000], keeping: [5_000]) {
      let target = try growth.target()
      let plan = plan(growth, in: target)
      var run = LiveRun(plan, patterns)
      var clock: Int64 = 0
      try growth.play(into: target, slice: slice) { _ in
        clock += 300
        _ = run.poll(now: clock)
      }
      let live = run.finish(now: clock + 300)
      #expect(run.lateCount == 0, "\(name): later than the wait: \(live.late)")

      expectSame(live, as: growth, "\(name), slices of \(slice) ms")
    }
  }

  @Test("a misnamed log is identified by its content from the first lines")
  func misnamed() throws {
    try ScratchDirectory.with { folder in
      let log = Fixture("offline-one-node-behind").directory
        .appendingPathComponent("node2/naming-server.log")
      let lines = try Data(contentsOf: log).split(separator: 10, omittingEmptySubsequences: false)
      let file = folder.appendingPathComponent("node1/nacos.log")
      try FileManager.default.createDirectory(
        at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
      var plan = RunOptions()
      plan.sources = [SourceArgument(path: folder.appendingPathComponent("node1").path)]
      var run = LiveRun(plan, Analysis.patterns)
      for part in 1...4 {
        let written = lines[..<(lines.count * part / 4)]
        try Data(written.joined(separator: [10])).write(to: file)
        _ = run.poll(now: Int64(part) * 300)
      }
      let node = try #require(run.finish(now: 1_500).nodes.first)
      #expect(node.logs.map(\.log) == ["naming-server"])
      #expect(node.logs.allSatisfy { $0.matched > 0 && $0.unmatched == 0 })
    }
  }

  /// Expects the same findings and operations as in a batch run on the complete logs.
  private func expectSame(_ live: Facts, as growth: FixtureReplayer, _ comment: Comment) {
    var plan = plan(growth, in: growth.plain)
    // A live run waits as if there were access logs, and the wait decides which records first bound the clocks.
    if !live.nodes.flatMap(\.logs).contains(where: { $0.log == "access" }) {
      plan.wait = TimelineOptions().wait(of: .access)
    }
    var batch = BatchRun(plan, Analysis.patterns)
    let expected = batch.run()
    #expect(essence(live) == essence(expected), comment)
    #expect(live.applications == expected.applications, comment)
    #expect(live.operations.map(\.id) == expected.operations.map(\.id), comment)
  }

  private func plan(_ growth: FixtureReplayer, in folder: URL) -> RunOptions {
    var plan = RunOptions()
    // An application is found by its logs, once it writes them.
    plan.sources = growth.nodes.map {
      SourceArgument(
        node: $0.hasPrefix("app-") ? nil : $0, path: folder.appendingPathComponent($0).path)
    }
    return plan
  }

  private func essence(_ report: Facts) -> [String] {
    report.findings.map { finding in
      let measured = finding.measured.sorted { $0.key.rawValue < $1.key.rawValue }.map {
        "\($0.key)=\($0.value)"
      }
      let nodes = [
        finding.nodes.operated, finding.nodes.executed, finding.nodes.owner, finding.nodes.from,
        finding.nodes.to,
      ].map { $0 ?? "-" }
      return [
        finding.id, finding.rule, finding.severity.rawValue, finding.verdict.rawValue,
        finding.subject.ip?.unredacted ?? "-", "\(finding.subject.port ?? 0)",
        finding.subject.service?.unredacted ?? "-",
        nodes.joined(separator: "/").unredacted,
        finding.nodes.affected.joined(separator: ",").unredacted,
        "\(finding.interval.from ?? 0)…\(finding.interval.to ?? 0)", "\(finding.healed as Any)",
        measured.joined(separator: ","),
      ].joined(separator: " ")
    }.sorted()
  }
}
