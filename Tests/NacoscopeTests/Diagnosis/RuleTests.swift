import Cluster
import Detectors
import Foundation
import Outputs
import Primitives
import Testing

@Suite("Every rule fires on its fixture and stays quiet on its look-alike")
struct RuleTests {
  /// A finding that a fixture's ground truth requires, as listed in fixtures/README.md.
  struct ExpectedFinding: Sendable, CustomStringConvertible {
    var rule: String
    var fixture: String
    var severity: Severity
    /// ip:port; empty for a finding about nodes.
    var instance = ""
    /// A node that must be among the affected.
    var node: String
    var minVerdict = Certainty.likely
    var description: String { "\(rule) on \(fixture)" }
  }

  static let rows: [ExpectedFinding] = [
    ExpectedFinding(
      rule: "heartbeat-after-offline", fixture: "heartbeat-after-offline", severity: .critical,
      instance: "10.0.1.21:8080", node: "node1", minVerdict: .proved),
    ExpectedFinding(
      rule: "heartbeat-after-offline", fixture: "heartbeat-after-offline-2.3.2",
      severity: .critical, instance: "10.0.1.21:8080", node: "node3"),
    ExpectedFinding(
      rule: "reregistered-after-offline", fixture: "reregistered-after-offline",
      severity: .warning, instance: "10.0.1.21:8080", node: "node2", minVerdict: .proved),
    ExpectedFinding(
      rule: "offline-forgotten", fixture: "offline-forgotten", severity: .critical,
      instance: "10.0.1.21:8080", node: "node1", minVerdict: .proved),
    ExpectedFinding(
      rule: "offline-forgotten", fixture: "offline-forgotten-3.1.0", severity: .notice,
      instance: "10.77.0.102:8080", node: "node1"),
    ExpectedFinding(
      rule: "offline-record-expired", fixture: "offline-record-expired", severity: .critical,
      instance: "10.77.0.102:9090", node: "node1"),
    ExpectedFinding(
      rule: "offline-inherited", fixture: "offline-inherited", severity: .warning,
      instance: "10.0.1.21:8080", node: "node2", minVerdict: .proved),
    ExpectedFinding(
      rule: "undone-by-peer", fixture: "undone-by-peer", severity: .critical,
      instance: "10.0.3.5:8080", node: "node2", minVerdict: .proved),
    ExpectedFinding(
      rule: "undone-by-peer", fixture: "offline-one-node-behind", severity: .critical,
      instance: "10.0.4.1:8080", node: "node3"),
    ExpectedFinding(
      rule: "expired-while-beating", fixture: "expired-while-beating", severity: .critical,
      instance: "10.77.0.104:9090", node: "node3"),
    ExpectedFinding(
      rule: "expired-while-beating", fixture: "offline-one-node-behind", severity: .critical,
      instance: "10.0.4.1:8080", node: "node3"),
    ExpectedFinding(
      rule: "write-not-forwarded", fixture: "write-not-forwarded", severity: .warning,
      instance: "10.88.0.2:8080", node: "node1"),
    ExpectedFinding(
      rule: "delete-had-no-effect", fixture: "delete-had-no-effect", severity: .warning,
      instance: "10.77.0.102:8080", node: "node1"),
    ExpectedFinding(
      rule: "operation-failed", fixture: "stalled-node", severity: .warning,
      instance: "10.0.8.3:8080", node: "node1", minVerdict: .proved),
    ExpectedFinding(
      rule: "sync-delay", fixture: "stalled-node", severity: .warning,
      instance: "10.0.8.2:8080", node: "node3", minVerdict: .proved),
    ExpectedFinding(
      rule: "sync-delay", fixture: "undone-by-peer", severity: .critical,
      instance: "10.0.3.5:8080", node: "node3", minVerdict: .proved),
    ExpectedFinding(
      rule: "sync-delay", fixture: "expired-while-beating", severity: .warning,
      instance: "10.0.3.5:8080", node: "node3", minVerdict: .proved),
    ExpectedFinding(
      rule: "sync-failed", fixture: "undone-by-peer", severity: .warning, node: "node3",
      minVerdict: .proved),
    ExpectedFinding(
      rule: "sync-missing", fixture: "sync-missing", severity: .critical,
      instance: "10.0.1.21:8080", node: "node3"),
    ExpectedFinding(
      rule: "stale-read", fixture: "offline-forgotten", severity: .notice,
      instance: "10.0.1.21:8080", node: "node3"),
    ExpectedFinding(
      rule: "split-view", fixture: "undone-by-peer", severity: .critical,
      instance: "10.0.3.5:8080", node: "node3"),
    ExpectedFinding(
      rule: "owner-conflict", fixture: "expired-while-beating", severity: .warning, node: "node3",
      minVerdict: .proved),
    ExpectedFinding(
      rule: "redirect-refused", fixture: "expired-while-beating", severity: .warning,
      node: "node2", minVerdict: .proved),
    ExpectedFinding(
      rule: "raft-no-leader", fixture: "raft-no-leader", severity: .critical, node: "node3"),
    ExpectedFinding(
      rule: "raft-group-stuck", fixture: "offline-one-node-behind", severity: .critical,
      node: "node3", minVerdict: .proved),
    ExpectedFinding(
      rule: "node-silent", fixture: "offline-record-expired", severity: .warning, node: "node3",
      minVerdict: .proved),
    ExpectedFinding(
      rule: "node-restarted", fixture: "offline-record-expired", severity: .notice, node: "node3",
      minVerdict: .proved),
    ExpectedFinding(
      rule: "member-flapping", fixture: "undone-by-peer", severity: .warning, node: "node3",
      minVerdict: .proved),
    ExpectedFinding(
      rule: "instance-expired", fixture: "offline-inherited", severity: .notice,
      instance: "10.0.1.21:8080", node: "node2", minVerdict: .proved),
    ExpectedFinding(
      rule: "clock-skew", fixture: "clock-skew", severity: .warning, node: "node2",
      minVerdict: .proved),
    ExpectedFinding(
      rule: "zone-mixed", fixture: "zone-mixed", severity: .notice, node: "node3",
      minVerdict: .proved),
    ExpectedFinding(
      rule: "log-missing", fixture: "log-missing", severity: .notice, node: "node2",
      minVerdict: .proved),
  ]

  @Test("each rule fires with the expected subject, node and severity", arguments: rows)
  func fires(_ row: ExpectedFinding) {
    let found = Fixture(row.fixture).findings(row.rule)
    let fitting = found.filter {
      $0.severity == row.severity && $0.nodes.affected.contains(InputText(row.node))
        && (row.instance.isEmpty || Self.instance($0) == row.instance)
        && $0.verdict >= row.minVerdict
    }
    #expect(
      !fitting.isEmpty,
      "\(found.map { "\($0.severity) \($0.verdict) \(Self.instance($0)) \($0.nodes.affected.map(\.unredacted))" })"
    )
    #expect(fitting.allSatisfy { !$0.evidence.isEmpty || Self.withoutLine.contains(row.rule) })
  }

  @Test("a fixture that is named after a rule shows it")
  func named() {
    for rule in Rule.allCases where Self.hasFixture(rule) {
      #expect(!Fixture(rule.rawValue).findings(rule.rawValue).isEmpty, "\(rule)")
    }
  }

  @Test("an unfinished upgrade says so if no line shows a release")
  func unknownReleases() throws {
    let logs = Fixture.package.appendingPathComponent(
      "Tests/accuracy/field/members/peers-do-not-answer/in")
    #expect(
      MarkdownReport.render(Diagnosis(Analysis().report([logs])), .withAppendix).contains(
        "do not show which releases the nodes run. For 3 min"))
  }

  /// Rules that no capture triggers are covered by synthetic scenarios.
  @Test("every rule is covered by a fixture or a scenario")
  func complete() throws {
    let scenes = Fixture.package.appendingPathComponent("Tests/DetectorsTests")
    let text = try FileManager.default.subpathsOfDirectory(atPath: scenes.path)
      .filter { $0.hasSuffix(".swift") }
      .map { try String(contentsOf: scenes.appendingPathComponent($0), encoding: .utf8) }.joined()
    // Logged errors are defined by patterns and covered by `LoggedErrorTests`; `APISourceTests` covers differing lists,
    // `RegistryTests` risks, and `ClockStepRunTests` steps of clocks. The field cases in `listings` cover the table of wrong listings.
    // The suite `releases` covers the malfunctions.
    for rule in Rule.allCases
    where !Self.hasFixture(rule) && rule.descriptor.role != .malfunction
      && ![.loggedError, .listsDiffer, .clusterRisk, .clockStep, .wrongListing, .providersVanished]
        .contains(rule)
    {
      #expect(
        Self.rows.contains { $0.rule == rule.rawValue } || text.contains("findings(.\(rule))"),
        "\(rule)")
    }
  }

  private static func hasFixture(_ rule: Rule) -> Bool {
    Fixture.all.contains { $0.name == rule.rawValue }
  }

  /// Pairs of a rule and a look-alike fixture that must not trigger it.
  static let quiet: [(String, String)] = [
    ("heartbeat-after-offline", "healthy-1.4.1"), ("heartbeat-after-offline", "healthy-2.3.2"),
    ("heartbeat-after-offline", "offline-inherited"),
    ("reregistered-after-offline", "rolling-deploy"),
    ("reregistered-after-offline", "heartbeat-after-offline"),
    ("offline-forgotten", "offline-inherited"), ("offline-forgotten", "healthy-1.4.1"),
    ("offline-record-expired", "offline-forgotten-3.1.0"),
    ("offline-inherited", "rolling-deploy"), ("undone-by-peer", "stalled-node"),
    ("expired-while-beating", "offline-inherited"),
    ("expired-while-beating", "offline-record-expired"), ("write-not-forwarded", "healthy-2.3.2"),
    ("delete-had-no-effect", "heartbeat-after-offline"), ("operation-failed", "healthy-2.3.2"),
    ("sync-delay", "healthy-1.4.1"), ("sync-failed", "healthy-1.4.1"),
    ("sync-missing", "stalled-node"), ("stale-read", "rolling-deploy"),
    ("split-view", "stalled-node"), ("owner-conflict", "healthy-1.4.1"),
    ("redirect-refused", "stalled-node"), ("raft-group-stuck", "stalled-node"),
    ("node-silent", "healthy-1.4.1"), ("node-restarted", "write-not-forwarded"),
    ("member-flapping", "healthy-1.4.1"), ("instance-expired", "healthy-2.3.2"),
    ("clock-skew", "zone-mixed"), ("zone-mixed", "clock-skew"), ("log-missing", "healthy-2.3.2"),
  ]

  @Test("a look-alike causes at most an info or an explanatory notice", arguments: quiet)
  func staysQuiet(_ rule: String, _ fixture: String) {
    let loud = Fixture(fixture).findings(rule).filter {
      $0.severity >= (Self.notices.contains(rule) ? .notice : .warning)
    }
    #expect(loud.isEmpty, "\(loud.map(\.title.en))")
  }

  @Test(
    "a healthy cluster gives no warning",
    arguments: ["healthy-1.4.1", "healthy-2.3.2", "write-not-forwarded", "zone-mixed"])
  func healthy(_ fixture: String) {
    // A healthy 3.x cluster really does not forward writes.
    let loud = Fixture(fixture).report.findings.filter {
      $0.severity >= .warning && $0.rule != "write-not-forwarded"
    }
    #expect(loud.isEmpty, "\(loud.map(\.title.en))")
    #expect(Fixture(fixture).report.inputProblems.isEmpty)
  }

  static func instance(_ finding: Facts.Finding) -> String {
    guard let ip = finding.subject.ip, let port = finding.subject.port else { return "" }
    return "\(ip):\(port)"
  }

  /// Rules whose findings cite no individual log line.
  static let withoutLine: Set<String> = ["clock-skew", "zone-mixed", "log-missing"]
  /// Rules for which even a notice counts as firing.
  static let notices: Set<String> = [
    "stale-read", "node-restarted", "instance-expired", "zone-mixed", "log-missing", "clock-skew",
  ]
}
