import Analysis
import Testing

@testable import Reports

@Suite("A reachable node's unknown state is inferred from the other nodes")
struct TimelineAgreementTests {
  private static let silent = Report.Text(en: "no list was pushed", zh: "未推送列表")

  private static func stretch(
    _ from: Int64?, _ to: Int64?, _ state: Report.Timeline.State, evidence: [String] = []
  ) -> Report.Timeline.VisibilityPeriod {
    var made = Report.Timeline.VisibilityPeriod(from: from, to: to, state: state)
    made.evidence = evidence
    if state == .unknown { made.reason = silent }
    return made
  }

  /// A timeline in which two nodes apply an offline at 100 and 103, and the third is unknown from 50 on.
  private static func timeline() -> Report.Timeline {
    var timeline = Report.Timeline()
    timeline.nodes = [
      .init(node: "a", periods: [stretch(nil, 100, .shown), stretch(100, nil, .offline)]),
      .init(
        node: "b",
        periods: [stretch(nil, 103, .shown), stretch(103, nil, .offline, evidence: ["e1"])]),
      .init(node: "c", periods: [stretch(nil, 50, .shown), stretch(50, nil, .unknown)]),
    ]
    return timeline
  }

  @Test("The state is inferred while the other nodes agree, and unknown while they differ")
  func agreeing() {
    var timeline = Self.timeline()
    timeline.inferFromOtherNodes(where: Self.silent) { _, _, _ in true }
    #expect(
      timeline.nodes[2].periods == [
        Self.stretch(nil, 100, .shown), Self.stretch(100, 103, .unknown),
        Self.stretch(103, nil, .offline),
      ])
    #expect(Array(timeline.nodes[..<2]) == Array(Self.timeline().nodes[..<2]))
  }

  @Test("A node that was cut off does not prevent inferring the state of another")
  func laggingPeer() {
    var timeline = Self.timeline()
    timeline.nodes[1].periods = [Self.stretch(nil, nil, .shown)]
    timeline.inferFromOtherNodes(where: Self.silent) { node, _, _ in node != "b" }
    #expect(timeline.nodes[2].periods == timeline.nodes[0].periods)
  }

  @Test("A node that was cut off, and one that is silent for another reason, stay unknown")
  func cutOff() {
    var cut = Self.timeline()
    cut.inferFromOtherNodes(where: Self.silent) { node, from, _ in node != "c" || from < 100 }
    #expect(
      cut.nodes[2].periods == [Self.stretch(nil, 100, .shown), Self.stretch(100, nil, .unknown)])
    var other = Self.timeline()
    other.inferFromOtherNodes(where: Report.Text(en: "it was down", zh: "节点未运行")) { _, _, _ in true
    }
    #expect(other == Self.timeline())
  }
}
