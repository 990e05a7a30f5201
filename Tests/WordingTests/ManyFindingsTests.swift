import Detectors
import Primitives
import Testing

@testable import Diagnosis
@testable import Outputs
@testable import Samples

@Suite("A report of thousands of findings is as readable as one of ten")
struct ManyFindingsTests {
  /// A report with `count` deregistrations of different instances, an hour apart and each in its own incident.
  private static func report(_ count: Int) -> Facts {
    var report = SampleReports.full()
    (report.operations, report.findings, report.evidence) = ([], [], [])
    for number in 0..<count {
      var record = Facts.Evidence()
      record.id = "e\(number + 1)"
      record.node = "node1"
      record.file = "node1/logs/naming-server.log"
      record.line = number + 1
      record.at = Int64(number) * 3_600_000
      record.text = "2026-11-22 22:09:39,767 INFO Client remove for service number \(number)"
      report.evidence.append(record)
      var operation = SampleReports.deregistration()
      operation.id = "op-\(number)"
      operation.subject.ip = "10.0.\(number / 250).\(number % 250)"
      operation.evidence = [record.id]
      report.operations.append(operation)
      var finding = Facts.Finding()
      finding.id = "f-\(number)"
      finding.rule = "undone-by-peer"
      finding.severity = .warning
      finding.subject = operation.subject
      finding.interval = Facts.Interval(from: record.at, to: record.at)
      finding.verdict = .proved
      finding.nodes.affected = ["node2"]
      finding.evidence = [record.id]
      report.findings.append(finding.observed())
    }
    report.span = Facts.Interval(from: 0, to: Int64(count) * 3_600_000)
    return report
  }

  @Test(
    "similar findings are reported once, with their count, time range and a trace command")
  func folded() {
    let text = MarkdownReport.render(Diagnosis(Self.report(2_000)), .withAppendix)
    #expect(text.utf8.count < 200_000)
    #expect(
      text.contains(
        "#### An older copy from another node brought 10.0.0.0:8080 (slow-4) back on node2 (and 1999 similar)\n"
      ))
    #expect(
      text.contains(
        "Similar: 2000 in total, from 1970-01-01 08:00:00.000 to 1970-03-25 15:00:00.000.")
    )
    #expect(text.contains("To see one of them on every node: `nacoscope trace "))
    // Each line that something links to is listed.
    let ids = text.matches(of: /\]\(#(line-[0-9]+)\)/).map { $0.1 }
    #expect(ids.count > 10 && ids.allSatisfy { text.contains("<a id=\"\($0)\">") })
  }

  @Test("the short answer stays short and counts similar findings")
  func brief() {
    let text = ShortAnswerText.render(Diagnosis(Self.report(2_000)))
    #expect(text.split(separator: "\n", omittingEmptySubsequences: false).count <= 15)
    #expect(text.contains(/and\s1996\smore/))
  }

  @Test("chunked JSON equals the whole document, and writing stops when the consumer does")
  func pieces() {
    let report = Self.report(1_200)
    var pieces: [[UInt8]] = []
    JSONReport.write(Diagnosis(report)) { piece in
      pieces.append(piece)
      return true
    }
    #expect(pieces.count > 8)
    #expect(pieces.flatMap { $0 } == JSONReport.bytes(report))
    var taken = 0
    JSONReport.write(Diagnosis(report)) { _ in
      taken += 1
      return taken < 3
    }
    #expect(taken == 3)
  }
}
