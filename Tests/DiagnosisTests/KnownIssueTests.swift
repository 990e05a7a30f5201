import Primitives
import Testing

@testable import Diagnosis
@testable import Outputs
@testable import Samples

@Suite("A known issue never hides an instance that is still wrong")
struct KnownIssueTests {
  private static func report(taskAbout service: InputText?) -> Facts {
    var report = Facts()
    report.findings = [SampleReports.undone()]
    report.findings[0].healed = false
    var subject = SampleReports.subject()
    if let service { subject.service = service }
    report.unresolvedIssues = [Facts.UnresolvedIssue(.unknown, subject: subject)]
    report.match([Facts.KnownIssue(rule: report.findings[0].rule, because: "a test")])
    return report
  }

  @Test("a finding whose instance has a task stays, and so does the task")
  func stillWrong() {
    let report = Self.report(taskAbout: nil)
    #expect(report.known[0].matches.isEmpty && report.known[0].overruled.count == 1)
    #expect(report.withoutKnown.findings.count == 1)
    #expect(report.withoutKnown.unresolvedIssues.count == 1)
  }

  @Test("the task of another service at the same address stays, and does not keep the finding")
  func sameAddress() {
    let rest = Self.report(taskAbout: "other").withoutKnown
    #expect(rest.findings.isEmpty && rest.unresolvedIssues.count == 1)
  }

  @Test("an exempt finding stays after its instance is right again")
  func exempt() {
    var report = Self.report(taskAbout: "other")
    let entry = Facts.KnownIssue(rule: report.findings[0].rule, because: "a test")
    report.match([entry], exempt: [report.findings[0].id])
    #expect(report.withoutKnown.findings.count == 1)
  }
}
