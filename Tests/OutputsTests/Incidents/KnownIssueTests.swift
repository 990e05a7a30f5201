import Primitives
import Testing

@testable import Diagnosis
@testable import Outputs

@Suite("A known finding removes only its own tasks")
struct KnownIssueTests {
  @Test("other services at the same address keep theirs")
  func sameAddress() {
    var report = Facts()
    report.findings = [SampleReports.undone()]
    var subjects = Array(repeating: SampleReports.subject(), count: 4)
    subjects[1].service = "other"
    subjects[2].group = "other"
    subjects[3].namespace = "other"
    report.unresolvedIssues = subjects.map { Facts.UnresolvedIssue(.unknown, subject: $0) }
    report.match([Facts.KnownIssue(rule: report.findings[0].rule, because: "a test")])
    #expect(report.withoutKnown.unresolvedIssues.map(\.subject) == Array(subjects[1...]))
  }
}
