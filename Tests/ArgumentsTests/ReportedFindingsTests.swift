import Testing

@testable import Reports
@testable import nacoscope

@Suite("A restart of follow repeats nothing")
struct ReportedFindingsTests {
  @Test(
    "a finding that the previous run retracted is not retracted again",
    arguments: [(true, []), (false, [FindingChange.takenBack])])
  func takenBackOnce(hadEnded: Bool, expected: [FindingChange]) {
    var finding = Report.Finding()
    finding.id = "f-1"
    var before = Report()
    before.findings = [finding]
    var changes: [FindingChange] = []
    let session = FollowSession(
      reportChange: { _, change, _ in
        changes.append(change)
        return true
      }, publish: { _ in }, shouldStop: { false },
      processEnvironment: FakeProcess().processEnvironment([]))
    var tracker = ReportedFindings(decoding: [])
    tracker.former = PreviousRun(end: 0, begins: LogStartTimes(Report(), isFinal: hadEnded))
    tracker.adopt(before)
    _ = tracker.reportChanges(Report(), known: [], isLast: true, session)
    #expect(changes == expected)
    #expect(tracker.encoded.isEmpty)
  }

  @Test(
    "failed calls are reported when they begin and once with the final count",
    arguments: [true, false])
  func finalCount(heals: Bool) {
    var messages: [String] = []
    let session = FollowSession(
      reportChange: { finding, change, _ in
        messages.append("\(change.rawValue) \(finding.calls?.count ?? 0)")
        return true
      }, publish: { _ in }, shouldStop: { false },
      processEnvironment: FakeProcess().processEnvironment([]))
    var tracker = ReportedFindings(decoding: [])
    var report = Report()
    report.nodeProblems = [Report.NodeProblem(id: "d-1", findings: ["f-1"])]
    tracker.adopt(report)
    for (count, healed, isLast) in [
      (2, false, false), (9, false, false), (14, heals, false), (14, heals, true),
    ] {
      report.findings = [Report.Finding(id: "f-1", healed: healed, calls: .init(count: count))]
      _ = tracker.reportChanges(report, known: [], isLast: isLast, session)
    }
    #expect(messages == ["new 2", heals ? "healed 14" : "worse 14"])
  }
}
