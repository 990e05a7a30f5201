import Detectors
import Foundation
import Input
import Outputs
import Primitives
import TestSupport
import Testing

@testable import Console
@testable import Pipeline
@testable import nacoscope

@Suite("A full table never gives an all-clear")
struct FullTableTests {
  /// The report on a fixture when no table holds more than one entry.
  private static func crampedReport(_ fixture: Fixture) -> Facts {
    var plan = RunOptions()
    plan.sources = [SourceArgument(fixture.directory.path)]
    var run = BatchRun(plan, Analysis.patterns)
    let analyzer = run.analyzer
    analyzer.detectors.forEachTable(with: analyzer.clusterState) { capacity, _ in
      capacity.maxCount = 1
    }
    return run.run()
  }

  @Test(
    "With all limits at 1, the rule of each lost finding is declared as not evaluable",
    arguments: Sweep.cases(Fixture.all, every: 6))
  func lostFindings(_ fixture: Fixture) {
    let (whole, cramped) = (fixture.report, Self.crampedReport(fixture))
    let kept = Set(cramped.findings.map(\.id))
    let lost = Set(whole.findings.filter { !kept.contains($0.id) }.map(\.rule))
    let declared = Set(cramped.notEvaluable.filter { $0.node == nil }.map(\.rule))
    #expect(lost.subtracting(declared) == [])
    #expect(cramped.inputProblems.contains { $0.isFullTable } == !declared.isEmpty)
    #expect(!whole.inputProblems.contains { $0.isFullTable })
  }

  @Test("A healthy cluster gets an incomplete answer that names the table, and exit status 2")
  func verdict() {
    let fixture = Fixture("healthy-2.3.2")
    let cramped = Self.crampedReport(fixture)
    let text = ShortAnswerText.render(Diagnosis(cramped)).split(whereSeparator: \.isWhitespace)
      .joined(separator: " ")
    #expect(text.contains("No tasks found, but the answer is not complete."))
    #expect(text.contains("Not analysed in full: the table"))
    #expect(ExitStatus(of: Diagnosis(cramped), Options()) == .incomplete)
    #expect(ExitStatus(of: Diagnosis(fixture.report), Options()) == .finished)
  }
}
