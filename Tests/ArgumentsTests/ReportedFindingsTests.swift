import Testing

@testable import Reports
@testable import nacoscope

@Suite("A restart of follow repeats nothing")
struct ReportedFindingsTests {
  @Test(
    "a finding that the previous run retracted is not retracted again",
    arguments: [(true, []), (false, [FindingChangeText.Change.takenBack])])
  func takenBackOnce(hadEnded: Bool, expected: [FindingChangeText.Change]) {
    var finding = Report.Finding()
    finding.id = "f-1"
    var before = Report()
    before.findings = [finding]
    var changes: [FindingChangeText.Change] = []
    let session = FollowSession(
      reportChange: { _, change, _ in
        changes.append(change)
        return true
      }, publish: { _ in }, shouldStop: { false },
      processEnvironment: FakeProcess().processEnvironment([]))
    var tracker = ReportedFindings(decoding: [])
    tracker.former = (0, LogStartTimes(Report(), isFinal: hadEnded))
    tracker.adopt(before)
    _ = tracker.reportChanges(Report(), known: [], isLast: true, session)
    #expect(changes == expected)
    #expect(tracker.encoded.isEmpty)
  }
}
