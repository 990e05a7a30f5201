import Detectors
import Testing

@testable import Diagnosis
@testable import Outputs
@testable import Samples

@Suite("Programs hear of each change of a finding once")
struct FindingFeedTests {
  private static let day: Int64 = 86_400_000

  private func report(_ findings: [Facts.Finding], end: Int64 = 1_000) -> Facts {
    var report = Facts()
    (report.findings, report.span) = (findings, Facts.Interval(from: 0, to: end))
    return report
  }

  private func finding(_ id: String = "f-1", healed: Bool, to: Int64 = 1_000) -> Facts.Finding {
    Facts.Finding(
      id: id, rule: "service-empty", severity: .warning,
      interval: Facts.Interval(from: 500, to: to), healed: healed)
  }

  private func messages(_ feed: inout FindingFeed, _ report: Facts, isLast: Bool = false)
    -> [String]
  {
    var messages: [String] = []
    _ = feed.update(report, at: FollowMoment(of: report, isLast: isLast)) {
      let calls = $0.finding.calls.map { " \($0.count)" } ?? ""
      messages.append("\($0.change.rawValue) \($0.id)\(calls)")
      return true
    }
    return messages
  }

  @Test(
    "a finding that the previous run retracted is not retracted again",
    arguments: [(true, []), (false, ["taken back f-1"])])
  func takenBackOnce(wasComplete: Bool, expected: [String]) {
    var feed = FindingFeed()
    feed.adopt(report([finding(healed: false)]), wasComplete: wasComplete)
    #expect(messages(&feed, report([]), isLast: true) == expected)
    #expect(feed.encoded.isEmpty)
  }

  @Test("a recovery that was saved after the position is not repeated")
  func healedOnce() {
    var before = FindingFeed()
    #expect(messages(&before, report([finding(healed: true)])) == ["new f-1"])
    var feed = FindingFeed(.current(before.encoded))
    feed.adopt(report([finding(healed: false, to: 800)], end: 800), wasComplete: false)
    #expect(messages(&feed, report([finding(healed: true)])).isEmpty)
  }

  @Test("a finding that comes back is reported again")
  func comesBack() {
    var feed = FindingFeed()
    let all = [(false, 1_000), (true, 2_000), (false, 9_000), (true, 9_500)].flatMap {
      (healed: Bool, end: Int64) in
      messages(&feed, report([finding(healed: healed, to: end)], end: end))
    }
    #expect(all == ["new f-1", "healed f-1", "worse f-1", "healed f-1"])
  }

  @Test("a finding keeps the id of its first message when a later line changes its own")
  func renamed() {
    var feed = FindingFeed()
    #expect(messages(&feed, report([finding(healed: false)])) == ["new f-1"])
    #expect(messages(&feed, report([finding("f-2", healed: false)])).isEmpty)
    #expect(feed.openIDs(at: FollowMoment(of: Facts())) == ["f-1"])
    #expect(messages(&feed, report([finding("f-2", healed: true)])) == ["healed f-1"])
  }

  @Test("the findings in the state of an earlier release are kept for a day")
  func oldState() {
    var feed = FindingFeed(.findings(Array("f-1 2 0\nf-2 2 1".utf8), position: 1_000))
    #expect(messages(&feed, report([finding(healed: true)])) == ["healed f-1"])
    #expect(String(decoding: feed.encoded, as: UTF8.self).contains("f-2"))
    #expect(messages(&feed, report([finding(healed: true)], end: Self.day + 2_000)).isEmpty)
    #expect(!String(decoding: feed.encoded, as: UTF8.self).contains("f-2"))
  }

  @Test(
    "failed calls are reported when they begin and once with the final count",
    arguments: [true, false])
  func finalCount(heals: Bool) {
    var (feed, report) = (FindingFeed(), Facts())
    report.nodeProblems = [Facts.NodeProblem(id: "d-1", findings: ["f-1"])]
    feed.adopt(report)
    var all: [String] = []
    for (count, healed, isLast) in [
      (2, false, false), (9, false, false), (14, heals, false), (14, heals, true),
    ] {
      report.findings = [Facts.Finding(id: "f-1", healed: healed, calls: .init(count: count))]
      all += messages(&feed, report, isLast: isLast)
    }
    #expect(all == ["new f-1 2", heals ? "healed f-1 14" : "worse f-1 14"])
  }
}
