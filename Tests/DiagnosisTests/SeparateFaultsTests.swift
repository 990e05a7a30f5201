import Cluster
import Detectors
import Primitives
import Testing

@testable import Diagnosis
@testable import Outputs
@testable import Samples

@Suite("Faults that are minutes apart are separate incidents, titled by their cause")
struct SeparateFaultsTests {
  private var report = Facts()

  init() {
    report.span = Self.during(-60, 7_200)
    report.nodes = (1...3).map { SampleReports.node($0) }
    for index in report.nodes.indices { report.nodes[index].version = ("2.5.1", "banner") }
  }

  private static func during(_ from: Int64, _ to: Int64) -> Facts.Interval {
    Facts.Interval(from: SampleReports.start + from * 1_000, to: SampleReports.start + to * 1_000)
  }

  /// Adds a problem of node2, with one finding of its own.
  private mutating func add(_ kind: NodeProblem.Kind, _ from: Int64, _ to: Int64) {
    let id = add(.memberFlapping, host: nil, from, to)
    report.nodeProblems.append(
      Facts.NodeProblem(
        id: "d-\(from)", kind: kind, nodes: ["node2"], interval: Self.during(from, to),
        isOver: true, verdict: .proved,
        findings: [id]))
  }

  @discardableResult
  private mutating func add(_ rule: Rule, host: Int?, _ from: Int64, _ to: Int64) -> String {
    let subject = host.map { Facts.Subject(service: "pay", ip: "10.0.0.\($0)") }
    let id = "f-\(report.findings.count)"
    report.findings.append(
      Facts.Finding(
        id: id, rule: rule.rawValue, severity: .critical, verdict: .proved,
        subject: subject ?? Facts.Subject(), nodes: Facts.NodeRoles(affected: ["node2"]),
        interval: Self.during(from, to), healed: true
      ).observed())
    return id
  }

  private var groups: [FindingGroup] { FindingGroup.all(in: Diagnosis(report)) }

  private var titles: [String] {
    let sections = Wording(Diagnosis(report), RenderOptions())
    return sections.incidents.map { IncidentSummary($0, sections).title.plainText }.sorted()
  }

  @Test("a finding that lasts into the next fault does not join the two")
  mutating func longFinding() {
    add(.cutOff, 0, 50)
    add(.cutOff, 350, 400)
    add(.syncMissing, host: 1, 10, 610)
    add(.syncDelay, host: 2, 20, 55)
    for host in 3...5 { add(.expiredWhileBeating, host: host, 370, 371) }
    report.addRowsOfFindings()
    report.wrongListings[0].to = report.wrongListings[1].to
    let expected = [2, 3].map { "node2 was cut off from the other nodes; \($0) instances affected" }
    #expect(groups.map(\.title.en) == expected && titles == expected)
    #expect(groups.map(\.interval) == [Self.during(0, 55), Self.during(350, 400)])
  }

  @Test("a long problem does not absorb one that begins in its middle")
  mutating func longProblem() {
    add(.slow, 0, 900)
    add(.paused, 400, 430)
    #expect(groups.count == 2 && titles.count == 2)
  }

  @Test(
    "problems of two nodes at the same time stay apart only if both causes are known",
    arguments: [(NodeProblem.Kind.paused, 2), (.unidentified, 1), (.portClosed, 1)])
  mutating func twoCauses(kind: NodeProblem.Kind, count: Int) {
    add(.portClosed, 0, 100)
    add(kind, 40, 60)
    report.nodeProblems[1].nodes = ["node3"]
    #expect(groups.count == count)
  }

  @Test("without a cause, lags are one incident only if they begin together")
  mutating func lags() {
    add(.syncMissing, host: 1, 0, 900)
    add(.syncDelay, host: 2, 20, 30)
    add(.syncMissing, host: 3, 400, 420)
    #expect(groups.map(\.findings.count) == [2, 1] && titles.count == 2)
  }

  @Test(
    "what the dead copies cause belongs to the restart, where there are such copies",
    arguments: [("2.5.1", 1), ("1.4.7", 2)])
  mutating func deadCopies(version: InputText, count: Int) {
    for index in report.nodes.indices { report.nodes[index].version = (version, "banner") }
    add(.down, 0, 50)
    add(.syncMissing, host: 1, 150, 230)
    #expect(groups.count == count)
  }

  @Test("the notice about a dead connection's expired offline state belongs to the restart")
  mutating func expiredRecord() {
    add(.down, 0, 50)
    add(.offlineRecordExpired, host: 1, 170, 171)
    (report.findings[1].severity, report.findings[1].variant) = (.notice, "reconnect")
    #expect(groups.map(\.findings.count) == [2])
  }

  @Test("an incident keeps its id while it grows and gets its cause")
  mutating func stableID() {
    add(.syncMissing, host: 1, 0, 30)
    let before = groups.map(\.id)
    add(.cutOff, 5, 50)
    add(.syncMissing, host: 2, 20, 50)
    #expect(groups.map(\.id) == before)
  }
}
