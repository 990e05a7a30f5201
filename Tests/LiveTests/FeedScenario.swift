import Cluster
import Detectors
import Primitives

@testable import Diagnosis
@testable import Live
@testable import Outputs
@testable import Samples
@testable import Wording

/// A report that a test edits between the updates of a feed; times are seconds after 10:00:00 UTC.
struct FeedScenario {
  var feed = FollowFeed()
  var report = Facts()
  /// The time of the last line, if the logs have stopped.
  var silentSince: Int64?
  /// All messages so far.
  var delivered: [FollowMessage] = []

  /// The lines of the last message after its headline.
  var lastDetails: [String] {
    let lines = delivered.last?.text(RenderOptions()).split(separator: "\n") ?? []
    return lines.dropFirst().map { String($0.dropFirst(2)) }
  }

  var alerts: [FollowMessage.Alert] { delivered.compactMap { $0.alert(RenderOptions()) } }

  init() {
    report.nodes = ["a", "b", "c"].map { name in
      var (node, log) = (Facts.Node(), Facts.LogCoverage())
      log.records = 10_000
      (node.id, node.logs) = (InputText(name), [log, log])
      return node
    }
    report.span.from = Self.time(0)
  }

  static func time(_ seconds: Int64) -> Int64 { 1_779_271_200_000 + seconds * 1_000 }

  static func finding(
    _ id: String, _ rule: Rule, _ severity: Severity = .warning, at start: Int64,
    ip: InputText? = nil, healed: Bool? = false
  ) -> Facts.Finding {
    var finding = Facts.Finding(
      id: id, rule: rule.rawValue, severity: severity, verdict: .proved,
      subject: Facts.Subject(service: ip == nil ? nil : "pay", ip: ip),
      nodes: Facts.NodeRoles(affected: ["b"]),
      interval: Facts.Interval(from: time(start), to: time(start + 2)), healed: healed
    ).observed(detail: InputText(id))
    if rule == .loggedError { finding.setPattern("Error \(id)") }
    return finding
  }

  static func raftError(_ id: String, on node: InputText, at start: Int64) -> Facts.Finding {
    var error = finding(id, .loggedError, .notice, at: start)
    (error.variant, error.disposition) = ("alipay-jraft.no-peer", .toCheck)
    error.nodes.affected = [node]
    return error
  }

  static func offline(_ number: Int, at start: Int64, isLagging: Bool = false) -> Facts.Operation {
    var deliveries = ["a", "b", "c"].map { Facts.Delivery(node: $0, end: .arrived) }
    if isLagging {
      deliveries[1] = .missing(on: "b", forMs: 8_000)
    }
    return Facts.Operation(
      id: "op-\(number)", kind: .offline,
      subject: Facts.Subject(service: "pay", ip: "10.3.0.\(number)"),
      requestedAt: Facts.NodeInterval(node: "a", interval: Facts.Interval(from: time(start))),
      status: 200, deliveries: deliveries)
  }

  /// Adds a cut of node b with one consequence.
  mutating func cut(_ id: String = "d-1", at start: Int64) {
    report.findings.append(Self.finding("f-\(id)", .raftGroupStuck, .critical, at: start))
    report.nodeProblems.append(
      Facts.NodeProblem(
        id: id, kind: .cutOff, nodes: ["b"],
        interval: Facts.Interval(from: Self.time(start), to: Self.time(start + 20)),
        verdict: .proved,
        findings: report.findings.filter { $0.healed == false }.map(\.id)))
  }

  mutating func heal(at end: Int64) {
    for index in report.nodeProblems.indices where !report.nodeProblems[index].isOver {
      report.nodeProblems[index].isOver = true
      report.nodeProblems[index].interval.to = Self.time(end)
      let problem = report.nodeProblems[index]
      report.nodeProblems[index].become(problem.kind ?? .unidentified, isOrderly: problem.isOrderly)
    }
    for index in report.findings.indices { report.findings[index].healed = true }
  }

  /// The first line of each message that is due, with single spaces and without the rule.
  mutating func step(_ now: Int64, disconnected: [InputText] = [], limit: Int = .max) -> [String] {
    report.span.to = Self.time(silentSince ?? now)
    var messages: [FollowMessage] = []
    _ = feed.update(
      Diagnosis(report),
      at: FollowMoment(of: report, reached: Self.time(now), disconnected: disconnected),
      deliver: {
        guard messages.count < limit else { return false }
        messages.append($0)
        return true
      })
    delivered += messages
    return messages.map {
      $0.text(RenderOptions()).prefix { $0 != "\n" && $0 != "[" }.split(separator: " ")
        .joined(separator: " ").replacing(".000Z", with: "")
    }
  }
}
