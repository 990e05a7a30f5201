import Detectors
import Events
import Primitives
import Scenarios
import Testing

@Suite("clock-skew, zone-mixed, log-missing: problems with the logs themselves")
struct LogQualityRuleTests {
  private static func node(
    _ id: UInt16, low: Int32, high: Int32, zones: [Int16] = [480],
    logs: Set<LogKind> = Set(LogKind.allCases)
  ) -> LogQualityRules.NodeLogSummary {
    LogQualityRules.NodeLogSummary(
      node: NodeID(id),
      clock: ClockOffsetBounds(low: low, high: high, applied: (low + high) / 2, pairs: 40),
      zones: zones.map { TimeZonePeriod(minutes: $0, basis: .accessLog, from: nil) }, logs: logs,
      cut: [:])
  }

  private static func findings(_ nodes: [LogQualityRules.NodeLogSummary]) -> [Finding] {
    LogQualityRules.findings(nodes, began: Scenario.at(0), ended: Scenario.at(100))
  }

  @Test("A step that puts a clock right is a notice, and its former offset is no skew")
  func step() {
    let step = ClockStep(before: 0, sizeMs: 45_000)
    let grades = [0, -45_000].map {
      LogQualityRules.finding(
        of: step, on: NodeID(1), at: Scenario.at(0), formerOffset: $0, lines: []
      ).grade
    }
    #expect(grades == ["warning proved", "notice proved"])
    let skews = [-45_000, 210, 4_000].map { (offset: Int32) in
      LogQualityRules.skew(
        ClockOffsetBounds(low: offset, high: offset, applied: offset, pairs: 9), besides: [step])?
        .applied
    }
    #expect(skews == [nil, nil, 4_000])
  }

  @Test(
    "Only the certain part of a clock skew counts",
    arguments: [
      (3_990, 4_010, "warning proved"), (-4_010, -3_990, "warning proved"),
      (300, 1_500, "notice proved"), (-900, -250, "notice proved"),
      (1_000, 1_001, "warning proved"),
      (150, 2_000, ""), (-20, 30, ""), (-2_000, 2_000, ""),
    ])
  func clocks(_ low: Int32, _ high: Int32, _ grade: String) {
    let found = Self.findings([Self.node(1, low: low, high: high), Self.node(2, low: 0, high: 0)])
    #expect(found.map(\.grade) == (grade.isEmpty ? [] : [grade]))
    #expect(found.allSatisfy { $0.rule == .clockSkew && $0.affected == [NodeID(1)] })
  }

  @Test(
    "A correction that no longer applies is a notice that is over",
    arguments: [(0, ["notice proved old"]), (3_900, [])] as [(Int32, [String])])
  func former(latest: Int32, grades: [String]) {
    let clocks = [4_000, latest].map { ClockOffsetBounds(low: $0, high: $0, applied: $0, pairs: 9) }
    let found = LogQualityRules.finding(
      ofFormer: clocks[0], besides: clocks[1], on: NodeID(1), began: Scenario.at(0),
      ended: Scenario.at(100))
    #expect([found?.grade].compactMap(\.self) == grades && found?.healed != false)
  }

  @Test("An unknown clock skew is not reported")
  func unbounded() {
    let node = LogQualityRules.NodeLogSummary(
      node: NodeID(1), clock: nil, zones: [], logs: Set(LogKind.allCases), cut: [:])
    #expect(Self.findings([node]).isEmpty)
  }

  @Test("A node in another time zone than the majority is reported")
  func zones() {
    let same = [1, 2, 3].map { Self.node($0, low: 0, high: 0) }
    #expect(Self.findings(same).isEmpty)
    let odd = same.dropLast() + [Self.node(3, low: 0, high: 0, zones: [0])]
    let found = Self.findings(Array(odd))
    #expect(found.map(\.rule) == [.zoneMixed] && found.first?.affected == [NodeID(3)])
    #expect(found.first?.measured[.zoneMinutes] == 0)
  }

  @Test("No logs are reported missing if the input is a single log")
  func single() {
    #expect(Self.findings([Self.node(1, low: 0, high: 0, logs: [.namingServer])]).isEmpty)
  }

  @Test(
    "A log is reported missing if other nodes have it or if it is essential"
  )
  func logs() {
    let all = Set(LogKind.allCases)
    let nodes = [
      Self.node(1, low: 0, high: 0, logs: all.subtracting([.alipayJraft, .access])),
      Self.node(2, low: 0, high: 0, logs: all.subtracting([.namingDistro, .alipayJraft, .access])),
    ]
    let found = Self.findings(nodes)
    #expect(found.allSatisfy { $0.grade == "notice proved" && $0.rule == .logMissing })
    #expect(
      found.map { "\($0.affected[0].rawValue) \($0.detail)" }
        == ["1 access", "2 access", "2 naming-distro"])
  }

  @Test("A log that a calm node does not write is missing only if the node started")
  func quietLogs() {
    let quiet = Set(LogKind.allCases).subtracting([.alipayJraft, .nacosCluster])
    let nodes = [
      Self.node(1, low: 0, high: 0), Self.node(2, low: 0, high: 0, logs: quiet),
      Self.node(3, low: 0, high: 0, logs: quiet),
    ]
    let found = LogQualityRules.findings(
      nodes, began: Scenario.at(0), ended: Scenario.at(100), started: [NodeID(3)])
    #expect(found.map(\.affected) == [[NodeID(3)], [NodeID(3)]])
    #expect(found.map(\.detail) == ["alipay-jraft", "nacos-cluster"])
  }
}
