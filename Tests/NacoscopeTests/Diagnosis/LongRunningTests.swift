import Foundation
import Input
import TestSupport
import Testing

@testable import Outputs
@testable import Pipeline

@Suite("A real cluster whose logs begin after its pods have registered")
struct LongRunningTests {
  /// node1 keeps 10.78.31.43:8009 from its offline at 14:47:12 until 14:48:22.
  private static let fixture = Fixture("long-running")

  private func answer(_ report: Facts) -> String {
    ShortAnswerText.render(Diagnosis(report)).split(whereSeparator: \.isWhitespace).joined(
      separator: " ")
  }

  @Test("The answer sums up the wrong listings with their services, node and duration")
  func wrongListings() {
    let text = answer(Self.fixture.report)
    for part in [
      "4 stopped or offline instances stayed listed (2 on node1, 2 on all nodes)",
      "Longest: 69 s (mail-rule on node1)", "Probable cause: port 7848 was closed",
      "mail-rule, report-core and 2 more services",
    ] {
      #expect(text.contains(part), "\(text)")
    }
  }

  @Test("Without access logs, the sizes of the lists show the same")
  func withoutAccessLogs() throws {
    let text = try Self.fixture.withCopy { logs in
      for node in Self.fixture.nodes {
        try FileManager.default.removeItem(at: logs.appendingPathComponent("\(node)/access"))
      }
      return answer(Analysis().report([logs]))
    }
    for part in ["An instance of mail-rule", "node1 kept listing it", "10.78.19.78", "port 7848"] {
      #expect(text.contains(part), "\(text)")
    }
  }

  @Test(
    "The deploy check passes once every node has dropped the instance",
    arguments: [("14:47:40", Int32(1)), ("14:48:30", 0)])
  func deployCheck(time: String, status: Int32) throws {
    let result = try ToolRunner.run(
      ["status", Self.fixture.directory.path, "10.78.31.43:8009", "--expect", "offline"]
        + ["--until", "2026-12-30 \(time)"])
    #expect(result.status == status, "\(result.out)")
  }

  @Test("--service narrows the answer to one service")
  func service() throws {
    let result = try ToolRunner.run(
      ["analyze", Self.fixture.directory.path, "--service", "report-core", "--brief"])
    #expect(
      result.out.contains("report-core") && !result.out.contains("mail-rule"), "\(result.out)")
  }

  @Test(
    "The chart and status agree at the end of every fixture",
    arguments: Sweep.cases(Fixture.all, every: 9))
  func chartAndStatus(fixture: Fixture) throws {
    var plan = RunOptions()
    plan.sources = [SourceArgument(path: fixture.directory.path)]
    plan.status = StatusQuery(all: true)
    var run = BatchRun(plan, Analysis.patterns)
    let report = run.run()
    let status = try #require(report.status)
    for timeline in report.timelines {
      let row = try #require(
        status.instances.first { $0.subject.instanceOnly == timeline.subject.instanceOnly },
        "\(timeline.subject)")
      for node in timeline.nodes {
        let cell = try #require(row.nodes[node.node])
        #expect(
          node.periods.last?.state == .init(cell.state), "\(timeline.subject) on \(node.node)")
      }
    }
  }
}
