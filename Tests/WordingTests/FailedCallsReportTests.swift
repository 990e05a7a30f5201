import Cluster
import Events
import JSON
import Primitives
import Testing

@testable import Detectors
@testable import Diagnosis
@testable import Outputs
@testable import Samples
@testable import Wording

@Suite("Failed calls say where the time went, and the advice fits the cause")
struct FailedCallsReportTests {
  private func report(_ findings: [Facts.Finding] = []) -> Facts {
    var report = Facts()
    report.span = Facts.Interval(from: SampleReports.start, to: SampleReports.start + 600_000)
    report.nodes = (1...3).map { SampleReports.node($0) }
    report.setFindings(findings)
    return report
  }

  /// Twelve refused calls; the stages are in seconds.
  private func finding(
    _ stages: KeyValuePairs<FailedCalls.Cause, Int64>,
    _ change: (inout FailedCalls, inout Facts.FailedCalls) -> Void = { _, _ in }
  ) -> Facts.Finding {
    let (first, last) = (SampleReports.start, SampleReports.start + 90_000)
    var facts = FailedCalls(consumer: .none, count: 12, first: Instant(first), last: Instant(last))
    facts.stages = stages.map { ($0.key, $0.value * 1_000) }
    var calls = Facts.FailedCalls(
      consumer: "shop", service: "stock", instance: "10.4.0.7:9000", count: 12, first: first,
      last: last, node: "node2",
      stages: facts.stages.map { .init(cause: $0.cause, milliseconds: $0.milliseconds) })
    change(&facts, &calls)
    var finding = Facts.Finding(
      id: "f-\(calls.consumer.unredacted)", rule: Rule.failedCalls.rawValue, severity: .warning,
      verdict: .proved, subject: Facts.Subject(service: calls.service),
      interval: Facts.Interval(from: first, to: last), healed: true)
    finding.setCalls(calls, facts, in: report())
    return finding
  }

  private func answer(_ report: Facts) -> String {
    ShortAnswerText.render(Diagnosis(report)).split(whereSeparator: \.isWhitespace).joined(
      separator: " ")
  }

  @Test("the stages are described in order, and the longest gets the first advice")
  func stages() {
    let one = finding([.consumerDisconnected: 20, .balancerCache: 31]) { _, calls in
      (calls.stoppedAt, calls.nodesDroppedAt) = (calls.first, calls.first + 2_200)
      calls.isInferred = true
    }
    #expect(
      one.headline.en == """
        12 calls from shop to stock failed. 10.4.0.7:9000 (the likely target) stopped at 06:09:39 and Nacos dropped it \
        within 3 s. shop could not reach Nacos for 20 s more, and its load balancer kept the address for another 31 s.
        """)
    #expect(one.advice[0].en.contains("loadbalancer.cache.ttl"))
    #expect(one.advice[1].en.contains("between shop and Nacos"))
  }

  @Test("no placeholder is left, whatever is unknown", arguments: FailedCalls.Cause.allCases)
  func placeholders(cause: FailedCalls.Cause) {
    for known in 0..<16 {
      let one = finding([cause: 15]) { _, calls in
        if known & 1 == 0 { (calls.instance, calls.service, calls.node) = (nil, nil, nil) }
        if known & 2 != 0 { calls.stoppedAt = calls.first }
        if known & 4 != 0 { calls.nodesDroppedAt = calls.first - 5_000 }
        if known & 8 != 0 { calls.droppedAt = calls.last }
      }
      for text in [one.headline] + one.advice { #expect(!(text.en + text.zh).contains("{")) }
    }
  }

  @Test("the advice on a cache names the consumer's library")
  func libraries() {
    let ribbon = finding([.balancerCache: 20]) { facts, _ in facts.usesRibbon = true }
    #expect(ribbon.advice[0].en.contains("ServerListRefreshInterval"))
    let dubbo = finding([.balancerCache: 20]) { facts, _ in facts.client = .dubbo }
    #expect(dubbo.advice.allSatisfy { $0.en.contains("Dubbo") })
  }

  @Test(
    "an upgrade is the first step only if a provider is silent for all consumers",
    arguments: [
      (true, .connectTimeout, "upgrade to 2.5.5"), (true, .refused, "process and host"),
      (false, .connectTimeout, "firewalls"), (nil, .connectTimeout, "nc -vz 10.4.0.7 9000"),
    ] as [(Bool?, CallFailure, String)])
  func stillRegistered(othersFailed: Bool?, failure: CallFailure, expected: String) {
    let one = finding([.stillRegistered: 90]) { facts, _ in
      (facts.othersFailed, facts.failure, facts.serversDoNotProbe) = (othersFailed, failure, true)
    }
    #expect(one.advice[0].en.contains(expected))
  }

  @Test("an application's log alone proves nothing about the nodes")
  func applicationAlone() {
    let one = finding([.stillRegistered: 90]) { facts, _ in facts.missingLogs = [.servers] }
    #expect(
      one.text.en.contains("stayed in the list of shop")
        && one.text.en.contains("naming-server.log"))
    #expect(!one.text.en.contains("stayed registered"))
  }

  @Test("shell syntax in an address stays out of the advice")
  func unsafeAddress() {
    let one = finding([.stillRegistered: 90]) { _, calls in calls.instance = "$(id):80" }
    #expect(one.advice[0].en.contains("nc -vz HOST 80"))
  }

  @Test("similar entries are folded, and the compact answer counts those that do not fit")
  func folding() throws {
    let many = report(
      (1...30).map { number in
        finding([.balancerCache: 20]) { _, calls in
          (calls.consumer, calls.instance) = ("shop\(number)", "10.4.0.\(number % 2):9000")
        }
      })
    for part in ["360 calls from", "27 others", "10.4.0.0:9000", "10.4.0.1:9000", "cache.ttl"] {
      #expect(answer(many).ranges(of: part).count == 1, "\(part)")
    }
    let compact = try JSONValue(reading: AnswerJSON.bytes(Diagnosis(many), RenderOptions()))
    #expect(compact["failedCalls"]?.elements.count == 6)
    #expect(compact["more"]?["failedCalls"]?.integer == 24)
  }

  @Test("the entry with the most calls keeps its advice in a crowded answer")
  func crowded() {
    let all = FailedCalls.Cause.allCases.map { cause in
      finding([cause: 20]) { _, calls in
        (calls.consumer, calls.count) = (
          InputText(cause.rawValue), cause == .balancerCache ? 70 : 5
        )
      }
    }
    #expect(answer(report(all)).contains("cache.ttl") && !answer(report(all)).contains("nc -vz"))
  }

  @Test(
    "a failed push is left out only if it went to the consumer while that was disconnected",
    arguments: [
      ("10.4.1.1", 50_000, false), ("10.4.1.2", 50_000, true), ("10.4.1.1", 300_000, true),
    ] as [(InputText, Int64, Bool)])
  func symptoms(subscriber: InputText, lastsMs: Int64, isListed: Bool) {
    let start = SampleReports.start
    let push = Facts.Finding(
      id: "f-push", rule: Rule.pushFailed.rawValue, severity: .warning,
      interval: Facts.Interval(from: start, to: start + lastsMs), healed: true,
      subscriber: subscriber
    ).observed(detail: subscriber)
    var report = report([finding([.consumerDisconnected: 50]), push])
    report.consumers = [
      Facts.Consumer(
        name: "shop", host: "10.4.1.1", disconnections: [.init(from: start, to: start + 50_000)])
    ]
    #expect(answer(report).contains("could not push") == isListed)
  }

  @Test("a node problem does not hide the calls that it caused", arguments: [true, false])
  func consequence(isOver: Bool) {
    var report = report([finding([.nodeBehind: 40])])
    report.findings[0].healed = isOver
    report.nodeProblems = [Facts.NodeProblem(kind: .cutOff, isOver: true, findings: ["f-shop"])]
    // Calls that still fail are in the summary and in their task.
    #expect(answer(report).ranges(of: "12 calls from shop").count == (isOver ? 1 : 2))
    #expect(answer(report).contains("node2, which lagged by 40 s"))
    #expect(report.tasks.count == (isOver ? 0 : 1))
    #expect(MarkdownReport.render(Diagnosis(report), .withAppendix).contains("## Failed calls"))
  }

  @Test("the JSON report is read back, and masks the address")
  func json() throws {
    let report = report([finding([.nodeBehind: 40]) { _, calls in calls.droppedAt = calls.last }])
    var bytes: [UInt8] = []
    JSONReport.write(Diagnosis(report)) {
      bytes += $0
      return true
    }
    #expect(
      try ReportDecoder.report(bytes, for: .diff).facts.findings.map(\.calls) == [
        report.findings[0].calls
      ])
    var masked = RenderOptions()
    masked.mask = AddressMask()
    #expect(
      !String(decoding: AnswerJSON.bytes(Diagnosis(report), masked), as: UTF8.self).contains(
        "10.4.0.7"))
  }

  @Test("diff does not confuse two consumers of one service")
  func comparison() {
    let other = finding([:]) { _, calls in calls.consumer = "billing" }
    #expect(
      ReportComparison(report([finding([:])]), report([other])).items.map(\.change) == [
        .new, .gone,
      ])
  }
}
