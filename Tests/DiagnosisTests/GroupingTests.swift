import Detectors
import Primitives
import Testing

@testable import Diagnosis
@testable import Outputs
@testable import Samples

@Suite("Grouping and ordering of incidents")
struct GroupingTests {
  private static func finding(
    _ rule: String, _ severity: Severity, at seconds: Int64, port: Int? = nil,
    affected: [InputText] = ["node3"], from: InputText? = nil, to: InputText? = nil,
    asked: InputText? = nil
  ) -> Facts.Finding {
    var finding = Facts.Finding()
    finding.rule = rule
    finding.severity = severity
    finding.verdict = .likely
    finding.id = "f-\(rule)-\(port ?? 0)-\(from?.unredacted ?? "")-\(seconds)"
    finding.interval = Facts.Interval(from: seconds * 1_000, to: seconds * 1_000 + 500)
    if let port {
      finding.subject.ip = "10.0.1.21"
      finding.subject.port = port
      finding.subject.service = "orders"
    }
    finding.nodes.affected = affected
    finding.nodes.from = from
    finding.nodes.to = to
    finding.nodes.operated = asked
    return finding.observed()
  }

  private static func rules(_ findings: [Facts.Finding]) -> [[String]] {
    let names = Dictionary(uniqueKeysWithValues: findings.map { ($0.id, $0.rule) })
    var report = Facts()
    report.findings = findings
    return FindingGroup.all(in: Diagnosis(report)).map { $0.findings.compactMap { names[$0] } }
  }

  @Test("incidents that differ only in the instance are merged")
  func folded() {
    let findings = [8_080, 8_081, 8_082].map {
      Self.finding("instance-expired", .notice, at: Int64($0 - 8_080) * 20, port: $0)
    }
    #expect(Self.rules(findings).map(\.count) == [3])
    // Half an hour later it is a new incident, and a permanent limitation of the version is none.
    let late = Self.finding("instance-expired", .notice, at: 1_800, port: 8_083)
    #expect(Self.rules(findings + [late]).map(\.count) == [3, 1])
    let always = [0, 1_800].map {
      Self.finding("write-not-forwarded", .warning, at: $0, port: 9_000 + Int($0), asked: "node1")
    }
    #expect(Self.rules(always).isEmpty)
  }

  @Test(
    "warnings of any kind at the same time are one incident, but notices and mistakes are not part of it"
  )
  func simultaneous() {
    var findings = [
      Self.finding("sync-failed", .warning, at: 10),
      Self.finding("node-slow", .warning, at: 50, affected: ["node1"]),
      Self.finding("expired-while-beating", .critical, at: 90, port: 1, affected: ["node2"]),
      Self.finding("stale-read", .notice, at: 11, port: 2),
      Self.finding("heartbeat-after-offline", .critical, at: 12, port: 3),
    ]
    #expect(Self.rules(findings).map(\.count).sorted() == [1, 1, 3])
    findings.append(Self.finding("sync-failed", .warning, at: 160))
    #expect(Self.rules(findings).map(\.count).sorted() == [1, 1, 1, 3])
  }

  @Test("mutual loss of contact is one incident")
  func nodes() {
    let cut = [("node1", "node3"), ("node3", "node1")].map { from, to in
      Self.finding("member-flapping", .warning, at: 10, affected: [to], from: from, to: to)
    }
    #expect(Self.rules(cut).map(\.count) == [2])
  }

  @Test(
    "an open fault comes first, then past ones by severity, then notices")
  func order() {
    let findings = [
      Self.finding("node-silent", .warning, at: 500),
      Self.finding("offline-forgotten", .notice, at: 1_000, port: 2, asked: "node1"),
      Self.finding("expired-while-beating", .critical, at: 1_500, port: 3),
      Self.finding("undone-by-peer", .critical, at: 2_000, port: 4, asked: "node2"),
    ]
    let order = ["node-silent", "undone-by-peer", "expired-while-beating", "offline-forgotten"]
    #expect(Self.rules(findings).flatMap { $0 } == order)
  }

  @Test("similar findings are explained once and then listed, without repeating the title")
  func similarFindings() {
    var report = SampleReports.full()
    report.findings = [8_080, 8_081, 8_082].map {
      Self.finding("instance-expired", .notice, at: 10, port: $0)
    }
    let text = MarkdownReport.render(Diagnosis(report), .withAppendix)
    func count(_ word: String) -> Int {
      text.split(separator: "## Appendix")[1].ranges(of: word).count
    }
    #expect(count("because no heartbeat arrived.") == 1)
    #expect(
      count(
        "#### 10.0.1.21:8080 (orders) was removed because its heartbeats stopped (and 2 similar)\n")
        == 1)
    #expect(count("#### 10.0.1.21") == 1)
    #expect(count("- 10.0.1.21:8082 (orders) was removed because its heartbeats stopped · ") == 1)
  }
}
