import Cluster
import Detectors
import Events
import Primitives
import Testing

@testable import Diagnosis
@testable import Outputs
@testable import Samples
@testable import Wording

@Suite("An incident is one cause with its consequences, and its summary names both")
struct IncidentTests {
  private var report = Facts()

  init() {
    report.span = Self.during(-60, 7_200)
    report.nodes = (1...3).map { SampleReports.node($0) }
  }

  private static func at(_ second: Int64) -> Int64 { SampleReports.start + second * 1_000 }

  private static func during(_ from: Int64, _ to: Int64) -> Facts.Interval {
    Facts.Interval(from: at(from), to: at(to))
  }

  private static func instance(_ service: InputText) -> Facts.Subject {
    Facts.Subject(service: service, ip: "172.20.0.9", port: 9000)
  }

  private static func problem(_ kind: NodeProblem.Kind, of node: String, at start: Int64)
    -> Facts.NodeProblem
  {
    Facts.NodeProblem(
      id: "d-\(start)", kind: kind, nodes: [InputText(node)], interval: during(start, start + 40),
      isOver: true, verdict: .proved,
      isOrderly: kind == .down)
  }

  private static func finding(_ rule: Rule, _ subject: Facts.Subject, at start: Int64)
    -> Facts.Finding
  {
    Facts.Finding(
      id: "f-\(rule)-\(start)", rule: rule.rawValue, variant: RuleVariant.main.rawValue,
      severity: .warning, verdict: .proved, subject: subject,
      interval: during(start, start + 5), healed: true
    ).observed()
  }

  private static func offline(lateMs: Int64, isCertain: Bool, cause: String? = nil)
    -> Facts.Operation
  {
    Facts.Operation(
      id: "o-1", kind: .offline, subject: instance("cart"),
      requestedAt: .init(node: "node3", interval: during(10, 10)), status: 200,
      deliveries: [
        .init(node: "node1", end: .arrived, leastMs: 0, mostMs: 1_200),
        .init(
          node: "node2", end: .arrived, leastMs: lateMs, isCertain: isCertain, isOverdue: true,
          cause: cause),
        .init(node: "node3", end: .arrived, leastMs: 0, mostMs: 900),
      ])
  }

  private var sections: Wording { Wording(Diagnosis(report), RenderOptions()) }

  private func mainSummary() throws -> (title: String, text: String) {
    let summary = IncidentSummary(try #require(sections.incidents.first), sections)
    return (summary.title.plainText, summary.text.plainText)
  }

  @Test("a stored summary is not reused in another language")
  mutating func storedSummary() throws {
    report = SampleReports.full()
    let sections = sections
    let incident = try #require(sections.incidents.first)
    let titles = [sections, sections, sections.translated(to: .zh)].map {
      IncidentSummary(incident, $0).title.plainText
    }
    #expect(titles[0] == titles[1] && titles[0] != titles[2])
  }

  @Test("a missed offline names its cause, and comes before a later harmless problem")
  mutating func missedOffline() throws {
    report.nodeProblems = [
      Self.problem(.paused, of: "node2", at: 0), Self.problem(.slow, of: "node1", at: 900),
    ]
    report.operations = [
      Self.offline(lateMs: 31_000, isCertain: true, cause: "d-0")
    ]
    #expect(sections.incidents.map(\.operations.count) == [1, 0])
    let (title, text) = try mainSummary()
    #expect(
      title == "node2 was paused; node2 learned late that 172.20.0.9:9000 (cart) was taken offline")
    #expect(text.hasPrefix("Cause: node2 was paused (06:09:39 – 06:10:19). "))
    #expect(text.contains("but node2 got the change 31 s late."))
    #expect(text.contains("node1 and node3 applied the change within 2 s"))
    #expect(
      text.hasSuffix("Follow-up: check the GC log, the CPU limit and the host of node2."))
    #expect(!text.contains("Heartbeats"))
    report.operations[0].differential = [
      SampleReports.cause(.heartbeatAfterOffline, .ruledOut, .noBeatAfter)
    ]
    #expect(try !mainSummary().text.contains("Heartbeats"))
    var beats = Self.finding(.heartbeatAfterOffline, Self.instance("cart"), at: 20)
    (beats.severity, beats.variant) = (.info, RuleVariant.normal.rawValue)
    report.findings.append(beats)
    #expect(try mainSummary().text.contains("Heartbeats were not the cause."))
    var failed = Facts.UnresolvedIssue(
      .failed, reason: .failed, subject: Self.instance("mail"), since: Self.at(20))
    (failed.cause, failed.isCertain) = ("d-0", true)
    report.unresolvedIssues = [failed]
    #expect(try mainSummary().text.contains("A request for 172.20.0.9:9000 (mail) failed"))
  }

  @Test("an uncertain lag without a cause is reported as such")
  mutating func uncertainLag() throws {
    report.operations = [Self.offline(lateMs: 9_000, isCertain: false)]
    let (title, text) = try mainSummary()
    #expect(title.hasPrefix("node2 may have kept"))
    #expect(text.hasPrefix("The logs do not show the cause. "))
    #expect(!text.contains("because"))
  }

  @Test("a rolling restart is one incident, and a restart an hour later is another")
  mutating func restarts() {
    report.nodeProblems = [("node1", 0), ("node2", 90), ("node3", 200), ("node1", 4_000)].map {
      Self.problem(.down, of: $0, at: $1)
    }
    #expect(sections.incidents.map(\.nodeProblems.count) == [1, 3])
  }

  /// A cut of node2 every 1,000 s, in each of which so many instances were missing for so many seconds.
  private mutating func addCuts(_ harms: [(instances: Int, seconds: Int64)]) {
    for (index, harm) in harms.enumerated() {
      var problem = Self.problem(.cutOff, of: "node2", at: Int64(index) * 1_000)
      problem.minSeverity = .critical
      report.nodeProblems.append(problem)
      report.wrongListings += (0..<harm.instances).map { number in
        var row = Facts.WrongListing(
          kind: .missing, subject: Self.instance("s\(index)-\(number)"), node: "node2",
          from: problem.start, to: problem.start + harm.seconds * 1_000)
        row.cause = problem.id
        return row
      }
    }
  }

  @Test("the worst harm leads, and the numbers follow the time through every filter")
  mutating func order() throws {
    addCuts([(1, 30), (5, 20), (0, 0), (3, 30)])
    func numbers(_ report: Facts) -> [Int?] {
      Wording(Diagnosis(report), RenderOptions()).incidents.map(\.number)
    }
    let whole = Diagnosis(report)
    #expect(numbers(report) == [2, 4, 1, 3])
    #expect(
      numbers(try #require(whole.only(incident: 4)).facts) == [4] && whole.only(incident: 5) == nil)
    #expect(numbers(whole.about("s3-0").facts) == [4])
    report.nodeProblems[0].nodes = ["node1"]
    report.match([.init(rule: "cut-off", about: "node1", because: "planned")])
    #expect(numbers(report) == [2, 4, 3])
  }

  @Test("harm that continues comes before greater harm that is over")
  mutating func ongoingHarm() {
    addCuts([(9, 40), (1, 20)])
    (report.nodeProblems[1].isOver, report.wrongListings[9].isOver) = (false, false)
    #expect(sections.incidents.map(\.number) == [2, 1])
  }

  @Test("a past fault that hurt nobody is a warning, unless the logs could not show harm")
  mutating func severity() {
    addCuts([(1, 30), (0, 0)])
    #expect(sections.incidents.map(\.severity) == [.critical, .warning])
    report.nodes[0].logs.removeAll { $0.log == LogKind.namingServer.name }
    #expect(sections.incidents.map(\.severity) == [.critical, .critical])
  }

  @Test("WHAT HAPPENED has a line for each incident")
  mutating func separateLines() {
    addCuts([(0, 0), (0, 0)])
    #expect(ShortAnswerBuilder(sections).happened().map(\.at) == [Self.at(0), Self.at(1_000)])
  }

  @Test("failed clicks on one service are one task")
  mutating func failedClicks() throws {
    report.unresolvedIssues = (["cart", "mail", "cart"] as [InputText]).enumerated().map {
      Facts.UnresolvedIssue(
        .clickOnService, reason: .unnamed, subject: .init(service: $1), since: Self.at(Int64($0)),
        operation: "o-\($0)")
    }
    let texts = ShortAnswerBuilder(sections).entries(sections.tasks).map {
      $0.paragraph(sections.words).plainText
    }
    try #require(texts.count == 2)
    #expect(texts[0].hasPrefix("A click on an instance of cart failed"))
    #expect(texts[1].hasPrefix("A click on an instance of mail failed"))
    #expect(
      texts.map { $0.contains("1 more change of this service failed too.") } == [true, false])
  }

  @Test("dropped instances count as back only once the node that dropped them has them again")
  mutating func droppedInstances() throws {
    report.findings = [("cart", 10), ("mail", 11)].map { (service: InputText, second: Int64) in
      var drop = Self.finding(.expiredWhileBeating, Self.instance(service), at: second)
      drop.nodes.affected = ["node2"]
      return drop
    }
    report.nodeProblems = [Self.problem(.cutOff, of: "node2", at: 0)]
    report.nodeProblems[0].findings = report.findings.map(\.id)
    report.addRowsOfFindings()
    for index in 0...1 {
      (report.wrongListings[index].to, report.wrongListings[index].isOver) = (
        Self.at(45), index == 0
      )
    }
    #expect(
      try mainSummary().text.contains(
        "172.20.0.9:9000 (mail) is running, but missing on node2 (since 06:09:50). 1 more instance was affected earlier."
      ))
    report.wrongListings[1].isOver = true
    #expect(try mainSummary().text.contains("2 running instances were missing on node2 for 35 s:"))
  }

  @Test(
    "an entry on dropped instances says whether they returned",
    arguments: [Rule.expiredWhileBeating, .instanceExpired, .lostInRestart], [false, true])
  mutating func droppedInEntries(_ rule: Rule, hasCause: Bool) {
    report.findings = [("cart", 10), ("mail", 11)].map { (service: InputText, second: Int64) in
      var drop = Self.finding(rule, Self.instance(service), at: second)
      drop.nodes.affected = ["node2"]
      return drop
    }
    if hasCause {
      report.nodeProblems = [Self.problem(.cutOff, of: "node2", at: 0)]
      report.nodeProblems[0].findings = report.findings.map(\.id)
    }
    var options = RenderOptions()
    options.all = true
    func lastLine() -> String {
      ShortAnswerBuilder(Wording(Diagnosis(report), options)).happened().last?.statements.last?.text
        .plainText ?? ""
    }
    #expect(lastLine().hasSuffix(rule == .instanceExpired ? ")." : "use nacoscope status --all."))
    report.timelines = report.findings.map {
      Facts.Timeline(
        subject: $0.subject,
        nodes: [.init(node: "node2", periods: [.init(from: $0.interval.to, state: .gone)])])
    }
    #expect(lastLine().hasSuffix("The logs show no return."))
    for (index, end) in ["At least 1 of the 2 came back.", "All were back by 06:10:24."]
      .enumerated()
    {
      report.timelines[index].nodes[0].periods.append(.init(from: Self.at(45), state: .shown))
      #expect(lastLine().hasSuffix(end))
    }
  }

  @Test(
    "the summary says when a service that a node problem emptied was back",
    arguments: [false, true])
  mutating func refilledService(_ isBack: Bool) throws {
    report.findings = [Self.finding(.serviceEmpty, Facts.Subject(service: "cart"), at: 10)]
    report.findings[0].healed = isBack
    report.nodeProblems = [Self.problem(.cutOff, of: "node2", at: 0)]
    report.nodeProblems[0].findings = report.findings.map(\.id)
    #expect(try mainSummary().text.contains("had one again by 06:09:54") == isBack)
  }

  @Test("the summary of an error adds who logged it, how often, and its usual cause")
  mutating func loggedError() throws {
    report.nodes[0].logs[0].records = 100_000
    var error = Self.finding(.loggedError, .init(), at: 20)
    (error.nodes.affected, error.measured) = (["node2"], [.count: 7])
    error.setPattern(
      .init(
        title: Bilingual("MySQL is slow"), cause: Bilingual("A lock."),
        remedy: Bilingual("Free it.", "请释放。")), isRepeated: true)
    #expect(error.text.en == "Usual cause: A lock. It was logged 7 times.")
    report.findings = [error]
    let text = try mainSummary().text
    #expect(
      text
        == "Cause: MySQL is slow (06:09:59 – 06:10:04). node2 logged 7 errors. Usual cause: A lock. Follow-up: free it."
    )
  }

  private static func failedCalls(_ count: Int, at start: Int64) -> Facts.Finding {
    var calls = finding(.failedCalls, instance("cart"), at: start)
    calls.setCalls(
      Facts.FailedCalls(
        consumer: "web", service: "cart", count: count, first: at(start), last: at(start + 5)),
      in: Facts())
    return calls
  }

  @Test("failed calls that are over come before an error that is left to do")
  mutating func harmFirst() throws {
    report.nodes[0].logs[0].records = 100_000
    var error = Self.finding(.loggedError, .init(), at: 3_000)
    (error.nodes.affected, error.healed, error.disposition) = (["node2"], false, .toDo)
    report.findings = [error, Self.failedCalls(12, at: 20)]
    #expect(sections.tasks.map(\.isCertain) == [true])
    #expect(try mainSummary().text.hasPrefix("12 calls from web to cart failed ("))
  }

  @Test("two outages count their own calls; many are one incident that counts the outages")
  mutating func outages() throws {
    report.findings = [Self.failedCalls(12, at: 20), Self.failedCalls(7, at: 400)]
    let titles = sections.incidents.map { IncidentSummary($0, sections).title.plainText }
    #expect(titles == ["12 calls from web to cart failed", "7 calls from web to cart failed"])
    report.findings.append(Self.failedCalls(1, at: 800))
    #expect(try mainSummary().text.hasPrefix("20 calls from web to cart failed in 3 outages ("))
  }

  @Test("failed pushes and the lost connection of their receiver are one incident")
  mutating func lostSubscriber() throws {
    var push = Self.finding(.pushFailed, .init(service: "cart"), at: 24)
    (push.nodes.affected, push.subscriber) = (["node1"], "172.20.0.7")
    var error = Self.finding(.loggedError, .init(), at: 20)
    (error.nodes.affected, error.lost, error.isAboutNacos) = (["web"], "Nacos", true)
    error.setPattern(.init(title: Bilingual("The client lost Nacos", "客户端断开")))
    (report.findings, report.applications) = ([push, error], ["web"])
    #expect(sections.incidents.count == 1)
    #expect(
      try mainSummary().text.hasPrefix(
        "Probable cause: the client lost Nacos. node1 could not push"))
    report.consumers = [Facts.Consumer(name: "web", host: "172.20.0.7")]
    #expect(sections.incidents.count == 1)
    report.consumers[0].host = "172.20.0.8"
    #expect(sections.incidents.count == 2)
  }

  @Test("each of two incidents names its slow link once")
  mutating func slowLinks() {
    for (peer, start) in [("node2", Int64(0)), ("node3", 3_600)] {
      var link = Facts.SyncStatistics()
      (link.from, link.to, link.usualMs) = ("node1", InputText(peer), 5)
      link.degradations = [SyncDegradation(slowSendAt: Self.at(start + 5), delayMs: 900)]
      report.sync.append(link)
      report.nodeProblems.append(Self.problem(.link, of: peer, at: start))
    }
    let sections = sections
    let sentences = sections.incidents.map { incident in
      StatementBuilder(sections).statements(of: incident).map(\.text.plainText).filter {
        $0.contains(" slowed ")
      }
    }
    #expect(sentences.map(\.count) == [1, 1] && Set(sentences).count == 2)
  }

  @Test("similar findings are named by the field in which their titles differ")
  func similarNames() {
    let findings = (1...2).map { number in
      Self.finding(.memberFlapping, .init(), at: Int64(number)).observed(
        detail: "nacos-\(number):8848")
    }
    #expect(
      SimilarFindingsWording(sections).similarSuffix(findings[0], in: findings).plainText
        == " (also nacos-2:8848)")
  }

  @Test("without an incident, the title names the standing risk")
  mutating func riskTitle() {
    report.findings = [Self.finding(.writeNotForwarded, Self.instance("cart"), at: 5)]
    report.findings[0].healed = nil
    report.findings[0].nodes.operated = "node1"
    #expect(
      PostMortem(sections).title.plainText
        == "A risk needs attention: 172.20.0.9:9000 (cart) was registered on node1, which is not responsible for it"
    )
  }

  @Test("nodes that are misconfigured together are one incident")
  mutating func sharedMisconfiguration() {
    report.nodeProblems = [("node1", 0), ("node3", 20)].map {
      Self.problem(.misconfigured, of: $0, at: $1)
    }
    #expect(sections.incidents.map(\.nodeProblems.count) == [2])
  }

  @Test("the interval index finds what a scan finds")
  func intervalIndex() {
    let all = (0..<60).map { (step: Int64) in
      Self.during(step / 2 * 5, step / 2 * 5 + step * step % 37)
    }
    let index = IntervalIndex(Array(all.indices)) { all[$0] }
    for time in (-5..<200).map(Self.at) {
      let expected = all.indices.filter {
        (all[$0].from!...all[$0].to!).overlaps(time - 2_000...time + 2_000)
      }
      #expect(index.values(at: time, within: 2_000) == expected.reversed())
    }
  }

  @Test("the orderly restart of a single server and a notice are no incident")
  mutating func routine() {
    report.nodes.removeLast(2)
    report.nodeProblems = [Self.problem(.down, of: "node1", at: 0)]
    report.findings = [Self.finding(.instanceExpired, Self.instance("cart"), at: 300)]
    report.findings[0].severity = .notice
    #expect(sections.incidents.isEmpty)
  }

  @Test("a pause does not absorb a return by heartbeat or a standing risk on the same instance")
  mutating func separateCauses() {
    report.findings = [.syncDelay, .heartbeatAfterOffline, .writeNotForwarded].map {
      Self.finding($0, Self.instance("cart"), at: 5)
    }
    report.findings[2].healed = nil
    report.nodeProblems = [Self.problem(.paused, of: "node2", at: 0)]
    report.nodeProblems[0].findings = [report.findings[0].id]
    #expect(
      Set(sections.incidents.map { $0.findings.map(\.rule) }) == [
        ["sync-delay"], ["heartbeat-after-offline"],
      ])
    #expect(sections.standingRisks.tasks.count == 1)
  }

  @Test("raft errors belong to the outage that begins with them, and later errors do not")
  mutating func beginningOutage() {
    var stuck = Self.finding(.raftGroupStuck, .init(), at: 100)
    stuck.nodes.affected = ["node1"]
    report.findings =
      [stuck]
      + [95, 110, 900].map { (second: Int64) in
        var error = Self.finding(.loggedError, .init(), at: second)
        (error.variant, error.disposition) = ("alipay-jraft.rpc-failed", .toCheck)
        error.nodes.affected = ["node2"]
        return error
      }
    #expect(sections.incidents.map(\.findings.count).sorted() == [1, 3])
  }

  @Test("the same fault on many instances is one incident")
  mutating func manyInstances() {
    report.findings = (0..<500).map {
      Self.finding(.serviceFlapping, Self.instance("s\($0)"), at: $0 * 10)
    }
    #expect(sections.incidents.map(\.subjects.count) == [500])
  }

  @Test("instances that leave together name their host, unless they were removed on request")
  mutating func hostLeft() throws {
    report.timelines = ["cart", "mail", "stock"].map { service in
      let back = service == "mail" ? nil : Self.at(80)
      let periods: [Facts.Timeline.VisibilityPeriod] = [
        .init(to: Self.at(50), state: .shown),
        .init(from: Self.at(50), to: back, state: .gone, evidence: ["e1"]),
      ]
      return Facts.Timeline(
        subject: Self.instance(InputText(service)),
        nodes: [
          .init(
            node: "node1",
            periods: periods + (back == nil ? [] : [.init(from: back, state: .shown)]))
        ])
    }
    report.unresolvedIssues = [
      .init(.lost, kind: .empty, reason: .lost, subject: .init(service: "mail"), since: Self.at(51))
    ]
    let (title, text) = try mainSummary()
    #expect(title == "Host 172.20.0.9 left with its instances of 3 services")
    #expect(text.contains("2 were back on it after 30 s. mail is still empty."))
    #expect(sections.incidents.map(\.tasks.count) == [1])
    for index in 0..<2 { report.timelines[index].removalPeriods = [Self.during(49, 80)] }
    #expect(sections.incidents.map(\.kind) == [.emptyService])
  }

  @Test("a failed start explains why its node is down, and gives the next step")
  mutating func failedStart() throws {
    report.nodeProblems = [Self.problem(.down, of: "node2", at: 0)]
    report.nodeProblems[0].isOver = false
    report.nodeProblems[0].become(.down)
    var error = Self.finding(.loggedError, .init(), at: 20)
    (error.severity, error.disposition, error.nodes.affected) = (.critical, .toDo, ["node2"])
    error.setPattern(
      .init(
        title: Bilingual("MySQL refused the login", "MySQL 拒绝登录"),
        cause: Bilingual("A wrong password.", "密码错误。"),
        remedy: Bilingual("Correct db.password.0.", "更正 db.password.0。")))
    report.findings = [error]
    #expect(sections.incidents.map(\.isOver) == [false])
    let text = try mainSummary().text
    #expect(text.hasPrefix("Cause: MySQL refused the login. node2 is down (since 06:09:39)."))
    #expect(text.hasSuffix("Next step: correct db.password.0."))
  }
}
