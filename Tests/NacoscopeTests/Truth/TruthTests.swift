import Detectors
import Outputs
import Primitives
import Testing

@testable import Diagnosis

@Suite("Reports agree with what the clusters really did")
struct TruthTests {
  typealias Check = TruthComparison.Check

  /// The mismatches that are known, by fixture.
  ///
  /// A test fails if one of them disappears.
  private static let knownMismatches: [String: [String]] = [
    // A gRPC client registers a second port, which the logs do not name, and the report takes it for the offline
    // instance. Only the restarted node3 really listed that instance again.
    "offline-record-expired": [
      "reregistered-after-offline: node1 did not list the instance again",
      "reregistered-after-offline: node2 did not list the instance again",
      // The comparison assumes that all instances leave with their clients. But node3 holds this one under an
      // earlier connection, whose end it never logs.
      "not so: 10.77.0.102:9090 (crash-grpc) was taken offline through node1 but is online again on node3. Nobody put it online.",
    ],
    // The console of 3.x sends the instance in the body, and no other line has its address.
    "clicked-node-behind-3.0.3": ["offline 10.77.0.112:8080 is listed without its instance"],
  ]

  private static let truths = Result {
    Dictionary(uniqueKeysWithValues: try Fixture.all.map { ($0.name, try Truth($0)) })
  }

  private func truth(of fixture: Fixture) throws -> Truth {
    try #require(Self.truths.get()[fixture.name])
  }

  @Test("nothing in the report contradicts the truth", arguments: Fixture.all)
  func agrees(_ fixture: Fixture) throws {
    let truth = try truth(of: fixture)
    let results = Check.allCases.map { TruthComparison($0, fixture.report, truth) }
    #expect(results.flatMap(\.mismatches) == Self.knownMismatches[fixture.name] ?? [])
    let eventResults = zip(Check.allCases, results).filter { $0.0 != .clocks }
    #expect(eventResults.contains { $0.1.judged > 0 })
  }

  /// The minimum also keeps the report from avoiding a mismatch by saying less.
  @Test("each check judges enough, and notices a falsified report", arguments: Check.allCases)
  func isEffective(_ check: Check) throws {
    var judged = 0
    var newMismatches = 0
    for fixture in Fixture.all {
      let truth = try truth(of: fixture)
      let real = TruthComparison(check, fixture.report, truth)
      let falsified = TruthComparison(check, falsify(fixture.report, for: check), truth)
      judged += real.judged
      newMismatches += falsified.mismatches.count - real.mismatches.count
    }
    #expect(judged >= minimumJudged(check))
    #expect(newMismatches > 0)
  }

  private func minimumJudged(_ check: Check) -> Int {
    switch check {
    case .requestsListed: 60
    case .noRequestInvented: 81
    case .deliveries: 147
    case .lags: 100
    case .lateChangesFound: 40
    case .undoneChangesFound: 8
    case .noReturnInvented: 18
    case .failuresFound: 8
    case .noFalseWarning: 4
    case .faultsFound: 11
    case .noFaultInvented: 11
    case .openIssuesReal: 11
    case .openIssuesFound: 8
    case .clocks: 151
    }
  }

  /// Introduces the kind of error that the check is meant to find.
  private func falsify(_ original: Facts, for check: Check) -> Facts {
    func edit<Element>(_ elements: inout [Element], _ change: (inout Element) -> Void) {
      for index in elements.indices { change(&elements[index]) }
    }
    var report = original
    switch check {
    case .requestsListed, .noRequestInvented: edit(&report.operations) { $0.subject.port = 1 }
    case .deliveries:
      edit(&report.operations) { edit(&$0.deliveries) { $0.interval?.from? += 3_000 } }
    case .lags: edit(&report.operations) { edit(&$0.deliveries) { $0.isOverdue = false } }
    case .lateChangesFound: report.findings.removeAll { $0.rule == "sync-delay" }
    case .undoneChangesFound: report.findings.removeAll { $0.rule == "undone-by-peer" }
    case .failuresFound: report.findings.removeAll { $0.rule == "operation-failed" }
    case .noReturnInvented: edit(&report.findings) { $0.nodes.affected = ["node1", "node2"] }
    case .noFalseWarning: edit(&report.findings) { $0.severity = .warning }
    case .faultsFound: edit(&report.nodeProblems) { $0.interval.from? -= 30_000 }
    case .noFaultInvented: edit(&report.nodeProblems) { $0.nodes = ["node2"] }
    case .openIssuesReal: edit(&report.unresolvedIssues) { $0.nodes = ["node1"] }
    case .openIssuesFound: report.unresolvedIssues = []
    case .clocks:
      edit(&report.nodes) {
        $0.clock?.lowMs += 1_000
        $0.clock?.highMs += 1_000
      }
    }
    return report
  }
}
