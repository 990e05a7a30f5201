import Testing

@testable import Reports
@testable import nacoscope

@Suite("A restart of follow repeats nothing")
struct ToldFindingsTests {
  @Test(
    "a finding that the previous run retracted is not retracted again",
    arguments: [(true, []), (false, [TerminalLine.Change.takenBack])])
  func takenBackOnce(hadEnded: Bool, expected: [TerminalLine.Change]) {
    var finding = Report.Finding()
    finding.id = "f-1"
    var before = Report()
    before.findings = [finding]
    var changes: [TerminalLine.Change] = []
    let session = FollowSession(
      tell: { _, change, _ in
        changes.append(change)
        return true
      }, publish: { _ in }, stops: { false }, surroundings: Desk().surroundings([]))
    var told = ToldFindings(decoding: [])
    told.former = (0, LogBegins(Report(), isFinal: hadEnded))
    told.adopt(before)
    _ = told.tell(Report(), known: [], isLast: true, session)
    #expect(changes == expected)
    #expect(told.encoded.isEmpty)
  }
}
