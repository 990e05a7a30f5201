import Detectors
import Foundation
import Outputs
import Testing

@Suite("Clock adjustments and the end of daylight saving time change no finding")
struct ClockAdjustmentTests {
  /// Analyses the fixture after `move` has changed each record's time of day (in seconds) and access log zone.
  private func report(_ move: (_ node: String, _ second: Int) -> (Int, zone: String)) throws
    -> Facts
  {
    try SavedLogs.with { saved in
      try saved.each { records in
        records.map { record in
          let old = record.time.prefix(8)
          let second = old.split(separator: ":").reduce(0) { $0 * 60 + (Int($1) ?? 0) }
          let (moved, zone) = move(record.node, second)
          let new = String(format: "%02d:%02d:%02d", moved / 3600, moved / 60 % 60, moved % 60)
          let text = record.text.replacing(old, with: new, maxReplacements: 1)
          return SavedLogs.Record(
            node: record.node, text: text.replacing("+0800]", with: zone + "]"))
        }
      }
      return saved.report
    }
  }

  /// 07:13:20, while node3 is cut off.
  private static let moment = 7 * 3600 + 13 * 60 + 20

  @Test("the repeated hour is ordered correctly")
  func summerTime() throws {
    let report = try report { _, second in
      let since = second - ClockAdjustmentTests.moment
      return since < 0 ? (3 * 3600 + since, "+0200") : (2 * 3600 + since, "+0100")
    }
    #expect(SavedLogs.rules(report) == SavedLogs.rules(SavedLogs.fixture.report))
    #expect(
      report.unresolvedIssues.map(\.text) == SavedLogs.fixture.report.unresolvedIssues.map(\.text))
    #expect(report.late.isEmpty)
    #expect(report.nodes.allSatisfy { $0.zone.map(\.offset) == ["+02:00", "+01:00"] })
  }

  @Test("a clock step on one node is detected", arguments: [-37, 37])
  func set(by change: Int) throws {
    let report = try report { node, second in
      (
        node == "node2" && second >= ClockAdjustmentTests.moment + 40 ? second + change : second,
        "+0800"
      )
    }
    let whole = SavedLogs.fixture.report
    let titles = report.findings.filter { $0.rule == "clock-step" }.map(\.title.en)
    #expect(
      titles.count == 1 && titles[0].contains("node2 was set \(change < 0 ? "back" : "forward")"))
    #expect(report.nodeProblems.map(\.kind) == whole.nodeProblems.map(\.kind))
    #expect(
      report.findings.count { $0.severity == .critical }
        == whole.findings.count { $0.severity == .critical })
  }
}
