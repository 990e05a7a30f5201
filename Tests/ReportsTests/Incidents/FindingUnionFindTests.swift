import Primitives
import Testing

@testable import Reports

@Suite("Related findings are grouped in one pass")
struct FindingUnionFindTests {
  /// A reference implementation of the rules of `FindingUnionFind` for one pair of findings.
  private static func belong(_ one: Report.Finding, _ other: Report.Finding) -> Bool {
    let (a, b) = (one.interval, other.interval)
    guard max((b.from ?? 0) - (a.to ?? 0), (a.from ?? 0) - (b.to ?? 0)) <= 30_000 else {
      return false
    }
    if let ip = one.subject.ip, ip == other.subject.ip, one.subject.port == other.subject.port {
      return one.subject.service == other.subject.service
    }
    let areNodes = [one, other].map { $0.subject.ip == nil && $0.subject.service == nil }
    guard areNodes.contains(true) else { return false }
    let meets = !Set(one.nodes.affected).isDisjoint(with: other.nodes.affected)
    if areNodes == [true, true], [one.rule, other.rule].contains("node-restarted") {
      return meets
    }
    guard one.severity >= .warning, other.severity >= .warning else { return false }
    let isCut =
      areNodes == [true, true] && one.nodes.from != nil && one.nodes.to != nil
      && one.nodes.from == other.nodes.to && one.nodes.to == other.nodes.from
    return isCut || meets
  }

  private static func findings(_ count: Int, _ random: inout SystemRandomNumberGenerator)
    -> [Report.Finding]
  {
    let nodes: [InputText] = ["node1", "node2", "node3", "node4"]
    var made = (0..<count).map { _ in
      var finding = Report.Finding()
      let from = Int64.random(in: 0..<Int64(count) * 12_000, using: &random)
      finding.interval = Report.Interval(
        from: from, to: from + Int64.random(in: 0..<40_000, using: &random))
      finding.severity = Bool.random(using: &random) ? .notice : .warning
      finding.rule = Int.random(in: 0..<4, using: &random) == 0 ? "node-restarted" : "sync-failed"
      if finding.rule == "node-restarted" { finding.severity = .notice }
      finding.nodes.affected = nodes.filter { _ in Int.random(in: 0..<4, using: &random) == 0 }
      switch Int.random(in: 0..<3, using: &random) {
      case 0:
        finding.rule = "sync-delay"
        finding.subject.ip = "10.0.0.\(Int.random(in: 1..<4, using: &random))"
        finding.subject.service = Bool.random(using: &random) ? "orders" : nil
      case 1 where finding.rule != "node-restarted":
        finding.nodes.from = nodes.randomElement(using: &random)
        finding.nodes.to = nodes.randomElement(using: &random)
      default: break
      }
      return finding
    }
    made.sort { ($0.interval.from ?? 0) < ($1.interval.from ?? 0) }
    return made
  }

  @Test("the groups equal those from comparing all pairs", arguments: 0..<200)
  func same(_ round: Int) {
    var random = SystemRandomNumberGenerator()
    let findings = Self.findings(2 + round % 12, &random)
    var expected = Array(findings.indices)
    for i in findings.indices {
      for j in 0..<i where Self.belong(findings[i], findings[j]) {
        let (one, other) = (expected[i], expected[j])
        for k in expected.indices where expected[k] == max(one, other) {
          expected[k] = min(one, other)
        }
      }
    }
    var ties = FindingUnionFind(near: 30_000)
    for finding in findings { ties.add(finding) }
    #expect(ties.groups() == expected, "\(findings.map { ($0.rule, $0.subject, $0.nodes) })")
  }

  @Test("grouping ten thousand simultaneous findings on one node takes linear work")
  func linear() {
    var ties = FindingUnionFind(near: 30_000)
    for number in 0..<10_000 {
      var finding = Report.Finding()
      finding.severity = .warning
      finding.rule = number % 2 == 0 ? "node-silent" : "sync-delay"
      finding.interval = Report.Interval(from: 0, to: 1_000)
      finding.nodes.affected = ["node1"]
      if number % 2 == 1 { finding.subject.ip = "10.0.0.\(number)" }
      ties.add(finding)
    }
    #expect(ties.steps < 50_000)
  }
}
