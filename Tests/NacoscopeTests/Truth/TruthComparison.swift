import Cluster
import Detectors
import Outputs
import Primitives

/// Compares a report with the truth in one respect.
struct TruthComparison {
  enum Check: CaseIterable {
    case requestsListed, noRequestInvented, deliveries
    case lags, lateChangesFound, undoneChangesFound, noReturnInvented, failuresFound
    case noFalseWarning, faultsFound, noFaultInvented, openIssuesReal, openIssuesFound, clocks
  }

  /// The number of statements that were compared.
  private(set) var judged = 0
  private(set) var mismatches: [String] = []

  let truth: Truth
  let report: Facts

  init(_ check: Check, _ report: Facts, _ truth: Truth) {
    self.truth = truth
    self.report = report
    switch check {
    case .requestsListed: checkRequestsListed()
    case .noRequestInvented: checkNoRequestInvented()
    case .deliveries: checkEffects()
    case .lags: checkLags()
    case .lateChangesFound: checkLateChangesFound()
    case .undoneChangesFound: checkUndoneChangesFound()
    case .noReturnInvented: checkNoReturnInvented()
    case .failuresFound: checkFailuresFound()
    case .noFalseWarning: checkNoFalseWarning()
    case .faultsFound: checkFaultsFound()
    case .noFaultInvented: checkNoFaultInvented()
    case .openIssuesReal: checkOpenIssuesReal()
    case .openIssuesFound: checkOpenIssuesFound()
    case .clocks: checkClocks()
    }
  }

  mutating func judge(_ isRight: Bool, _ mismatch: String) {
    judged += 1
    if !isRight { mismatches.append(mismatch) }
  }

  /// Whether an interval of the report, which uses its reference node's clock, comes near one of the truth.
  func overlaps(_ interval: Facts.Interval?, _ from: Int64, _ to: Int64, slackMs: Int64) -> Bool {
    guard let start = interval?.from else { return false }
    let end = interval?.to ?? truth.end
    return start - referenceOffsetMs - slackMs <= to && from <= end - referenceOffsetMs + slackMs
  }

  private var referenceOffsetMs: Int64 {
    report.nodes.compactMap(\.clock).first.flatMap { truth.clockOffsets[$0.reference.unredacted] }
      ?? 0
  }

  // MARK: Warnings, faults and clocks

  private mutating func checkNoFalseWarning() {
    guard !truth.hasTrouble else { return }
    let warnings = report.findings.filter { $0.severity >= .warning }.map(\.rule)
    judge(warnings.isEmpty, "nothing went wrong, but there are warnings: \(warnings)")
  }

  /// Nodes notice the start and the end of a fault by timeouts.
  private static let faultSlackMs: Int64 = 15_000

  private func describes(_ problem: Facts.NodeProblem, _ fault: InjectedFault) -> Bool {
    fault.kinds.contains { $0 == problem.kind }
      && Set(problem.nodes.map(\.unredacted)) == fault.nodes
      && overlaps(problem.interval, fault.from, fault.to, slackMs: 0)
  }

  private mutating func checkFaultsFound() {
    for fault in truth.faults where fault.mustBeReported {
      let isFound = report.nodeProblems.contains { problem in
        let from: Int64 = (problem.interval.from ?? 0) - referenceOffsetMs
        let to: Int64 = problem.isOver ? (problem.interval.to ?? 0) - referenceOffsetMs : truth.end
        return describes(problem, fault) && problem.isOver == (fault.to < truth.end)
          && max(abs(from - fault.from), abs(to - fault.to)) <= Self.faultSlackMs
      }
      judge(isFound, "not reported: \(fault)")
    }
  }

  private mutating func checkNoFaultInvented() {
    for problem in report.nodeProblems {
      judge(truth.faults.contains { describes(problem, $0) }, "did not happen: \(problem.title.en)")
    }
  }

  private mutating func checkClocks() {
    for node in report.nodes where truth.nodes.contains(node.id.unredacted) {
      let zone = node.zone.last?.offset ?? "none"
      judge(
        zone == truth.zones[node.id.unredacted] ?? "+08:00", "\(node.id) is not in the zone \(zone)"
      )
      guard let clock = node.clock else { continue }
      let offset = Int((truth.clockOffsets[node.id.unredacted] ?? 0) - referenceOffsetMs)
      let bounds = (clock.lowMs - 60)...(clock.highMs + 60)
      judge(bounds.contains(offset), "\(node.id) is \(offset) ms ahead, not \(bounds)")
    }
  }
}
