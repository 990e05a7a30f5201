import Cluster
import Detectors
import Primitives
import Testing

@testable import Diagnosis
@testable import Outputs
@testable import Samples
@testable import Wording

@Suite("The short answer says what is left to do, what happened, and whether it is over")
struct ShortAnswerTests {
  private static let kinds: [NodeProblem.Kind] = [.down, .paused, .slow, .cutOff, .logHole]

  private static func report() -> Facts {
    var report = Facts()
    report.span = Facts.Interval(
      from: SampleReports.start - 60_000, to: SampleReports.start + 600_000)
    report.setSampleNodes(count: 3)
    return report
  }

  private static func restart(_ node: Int, after: Int64) -> Facts.NodeProblem {
    let from = SampleReports.start + after
    return Facts.NodeProblem(
      id: "d-\(node)", kind: .down, nodes: ["node\(node)"],
      interval: Facts.Interval(from: from, to: from + 20_000), isOver: true, isOrderly: true)
  }

  private static func open(port: Int = 8080, on node: InputText = "node2") -> Facts.UnresolvedIssue
  {
    var subject = SampleReports.subject()
    subject.port = port
    return Facts.UnresolvedIssue(
      .offlineFailed, reason: .failed, isCertain: true, subject: subject, nodes: [node],
      since: SampleReports.start
    ).withCommand
  }

  /// A logged error whose pattern has 75 words of advice.
  private static func looseShelf(_ number: Int, isCertain: Bool = true) -> Facts.Finding {
    var error = Facts.Finding(
      id: "f-\(number)", rule: Rule.loggedError.rawValue, variant: "shelf-\(number)",
      disposition: isCertain ? .toDo : .toCheck, severity: .warning, verdict: .proved,
      nodes: .init(affected: ["node\(number)"]),
      interval: .init(from: SampleReports.start, to: SampleReports.start), healed: false)
    error.setPattern(
      "Shelf \(number) is loose",
      remedy: repeatElement("Turn the screw.", count: 25).joined(separator: " "))
    return error
  }

  @Test(
    "similar tasks name their nodes; a likely fault is a definite task only with naming-server.log")
  func likely() {
    var report = Self.report()
    report.findings = (1...2).map {
      Facts.Finding(
        id: "f-\($0)", rule: "write-not-forwarded", severity: .warning, verdict: .likely,
        subject: SampleReports.subject(), nodes: Facts.NodeRoles(operated: "node\($0)"),
        healed: false
      ).observed()
    }
    #expect(ShortAnswerText.render(Diagnosis(report)).contains("(also node2)"))
    #expect(report.tasks.map(\.isCertain) == [true, true])
    for i in report.nodes.indices { report.nodes[i].logs[0].log = "naming-push" }
    #expect(report.tasks.map(\.isCertain) == [false, false])
  }

  @Test("nodes that were restarted in turn are one incident")
  func restarts() {
    var report = Self.report()
    report.nodeProblems = [Self.restart(1, after: 0), Self.restart(2, after: 60_000)]
    for index in 0...1 { report.nodeProblems[index].verdict = .proved }
    #expect(
      ShortAnswerText.render(Diagnosis(report)).split(separator: "\n").joined(separator: " ") == """
        ● Nothing to do now. 1 incident, over since 06:10:59. Requests could not be seen. \
        3 nodes of Nacos 2.3.2 · 2026-11-23 06:08 – 06:19 (+08:00) \
        Cause: rolling restart: 2 of 3 nodes done (06:09:39 – 06:10:59). The logs show no effect on instances. \
        Away in turn: node1 (06:09:39 – 06:09:59), node2 (06:10:39 – 06:10:59). \
        Deploys are safe again from 06:14:19. \
        No access log was read, so requests and heartbeats may not show. Look in logs and bin/logs.
        """)
  }

  @Test("a task includes its command on one unbroken line")
  func command() {
    var report = Self.report()
    report.unresolvedIssues = [Self.open()]
    let lines = ShortAnswerText.render(Diagnosis(report)).split(separator: "\n")
    #expect(
      lines.dropFirst(2).prefix(4) == [
        "LEFT TO DO",
        "  since 06:09:39  10.0.3.5:8080 (slow-4) is still online on node2: the request to node1 to take it offline",
        "                  failed (500). Try again.",
        "  curl -X PATCH 'http://10.77.0.2:8848/nacos/v1/ns/instance?serviceName=DEFAULT_GROUP@@slow-4&ip=10.0.3.5&port=8080&enabled=false'",
      ])
  }

  @Test("on the page each instance of a task has its own command, however many there are")
  func cards() throws {
    var report = Self.report()
    #expect(!HTMLReport.render(Diagnosis(report)).contains("<article"))
    report.unresolvedIssues = (1...8).map { Self.open(port: $0) }
    let page = HTMLReport.render(Diagnosis(report))
    let header = try #require(page.firstMatch(of: /<header class="critical"><p><strong>(.*?)</))
    #expect(header.1.hasPrefix("1 thing left to do"))
    let items = page.matches(of: /<div class="item">.*?10\.0\.3\.5:(\d)<.*port=(\d)&/)
    #expect(items.map { "\($0.1)=\($0.2)" } == (1...8).map { "\($0)=\($0)" })
    #expect(page.split(separator: "<article").count == 2)
  }

  @Test("a card states its problem once, and only names the instances")
  func cardWithoutCommands() throws {
    var report = Self.report()
    report.unresolvedIssues = (1...8).map { port in
      var issue = Self.open(port: port)
      issue.request = nil
      return issue
    }
    let items = HTMLReport.render(Diagnosis(report)).matches(of: /<div class="item">.*/).map(
      \.output)
    #expect(items.count == 8 && !items.contains { $0.contains("still online") })
  }

  @Test("the verdict counts the tasks, and does not call it over while one is open")
  func verdict() {
    var report = Self.report()
    report.nodeProblems = [Self.restart(1, after: -400_000)]
    report.unresolvedIssues = [Self.open(), Self.open()]
    report.unresolvedIssues[1].isCertain = false
    let text = ShortAnswerText.render(Diagnosis(report))
    #expect(
      text.hasPrefix(
        "● 1 thing left to do, 1 to check. 2 incidents, 1 not over. Requests could not be seen.\n"))
    #expect(
      MarkdownReport.render(Diagnosis(report)).contains(
        "**1 thing left to do, 1 to check. Requests could not be seen.**"))
  }

  @Test("a fixed setting needs no advice")
  func recovered() {
    var report = Self.report()
    report.nodeProblems = [Self.restart(1, after: 0)]
    report.nodeProblems[0].become(.misconfigured, isOrderly: true)
    report.unresolvedIssues = [Self.open()]
    let later = Facts.Interval(from: SampleReports.start, to: SampleReports.start + 300_000)
    report.findings = [
      Facts.Finding(rule: "logged-error", severity: .warning, interval: later, healed: true)
    ]
    let text = ShortAnswerText.render(Diagnosis(report))
    #expect(text.contains("1 not over") && !text.lowercased().contains("write the same members"))
  }

  @Test(
    "the answer fits any terminal width and shows all of a task's commands or none",
    arguments: [60, 80, 120], [3, 30])
  func narrow(_ width: Int, _ instances: Int) {
    var report = Self.report()
    report.nodeProblems = (0..<20).map { number in
      var one = Self.restart(1, after: Int64(number) * 20_000)
      one.become(Self.kinds[number % Self.kinds.count])
      return one
    }
    report.unresolvedIssues = (0..<instances).map { Self.open(port: 9_000 + $0) }
    for language in Language.allCases {
      var options = RenderOptions()
      (options.width, options.colors, options.language) = (width, true, language)
      let lines = ShortAnswerText.render(Diagnosis(report), options).split(separator: "\n").map(
        String.init)
      let commands = lines.filter { $0.contains("curl ") }
      let aboveList = lines.prefix { !$0.contains("INCIDENTS") && !$0.contains("故障列表") }
      #expect(aboveList.count <= 14 && commands.count == (instances == 3 ? 3 : 0))
      let text = lines.joined().filter { !$0.isWhitespace }
      #expect(
        text.contains(language == .en ? "commands:use--all" : "条命令：用--all") == commands.isEmpty)
      #expect(lines.allSatisfy { TextColumns.width($0) <= width || commands.contains($0) })
    }
  }

  @Test("a time in an unknown zone is not labelled UTC")
  func zone() {
    var report = Self.report()
    for place in report.nodes.indices {
      report.nodes[place].zone = [Facts.Zone(offset: "+00:00", basis: .assumed, from: nil)]
    }
    #expect(
      ShortAnswerText.render(Diagnosis(report)).contains(
        "3 nodes of Nacos 2.3.2 · 2026-11-22 22:08 – 22:19\n")
    )
  }

  @Test("a task's advice is dropped before the task itself")
  func gist() {
    var report = Self.report()
    report.findings = (0..<5).map { Self.looseShelf($0, isCertain: $0 == 0) }
    let text = ShortAnswerText.render(Diagnosis(report))
    #expect((0..<5).allSatisfy { text.contains("helf \($0) is loose") })
    #expect(text.contains("helf 4 is loose. Turn the screw.\n"))
  }

  @Test("a step has at most 40 words, and --all has the rest")
  func firstSteps() {
    var (report, all) = (Self.report(), RenderOptions())
    (report.findings, all.all) = ([Self.looseShelf(1)], true)
    let texts = [RenderOptions(), all].map { ShortAnswerText.render(Diagnosis(report), $0) }
    #expect(texts.map { $0.ranges(of: "screw").count } == [13, 25])
    #expect(texts.map { $0.contains("--all") } == [true, false])
  }

  @Test("a repeated click is no task, except in a question about a candidate")
  func retriedClick() {
    var (report, click) = (Self.report(), Self.open())
    (click.reason, click.isCertain, click.request) = (.unnamed, false, nil)
    report.retriedClicks = [click]
    // A check mark needs an access log.
    #expect(
      ShortAnswerText.render(Diagnosis(report)).hasPrefix(
        "● Nothing went wrong in the logs that could be read. Requests could not be seen.\n"))
    var access = report.nodes[0].logs[0]
    access.log = LogKind.access.name
    report.nodes[0].logs.append(access)
    report.gaps = []
    #expect(ShortAnswerText.render(Diagnosis(report)).hasPrefix("✓"))
    #expect(
      ShortAnswerText.render(Diagnosis(report).about("10.0.3.5:8080")).hasPrefix(
        "● 1 thing to check"))
  }

  @Test("ordinary events are dropped first to keep the answer at 14 lines")
  func lineLimit() {
    var report = Self.report()
    report.unresolvedIssues = [Self.open()]
    report.nodeProblems = (0..<20).map { number in
      var one = Self.restart(1 + number % 3, after: Int64(number) * 20_000)
      one.become(Self.kinds[number % Self.kinds.count])
      return one
    }
    // More faults than the list of incidents has room for.
    report.findings = (0..<30).map { number in
      let at = SampleReports.start - Int64(number + 1) * 3_600_000
      var fault = Facts.Finding(
        id: "f-\(number)", rule: "fault-\(number)", severity: .warning, verdict: .proved,
        interval: Facts.Interval(from: at, to: at), healed: true)
      fault.setPattern("Fault \(number)")
      return fault
    }
    report.operations = [SampleReports.offline()]
    let lines = ShortAnswerText.render(Diagnosis(report)).split(
      separator: "\n", omittingEmptySubsequences: false)
    #expect(lines.prefix { $0 != "INCIDENTS" }.count <= 15)
    #expect(lines.contains { $0.contains("slow-4") } && !lines.contains { $0.contains("slow-1") })
    #expect(lines.contains { $0.contains("use --all") })
  }

  @Test("every task is named, and --all adds its advice and command", arguments: [false, true])
  func allTasks(_ all: Bool) {
    var report = Self.report()
    report.unresolvedIssues = (0..<20).map { number in
      var one = Self.open(on: "node\(number)")
      one.isCertain = number < 10
      return one
    }
    var options = RenderOptions()
    options.all = all
    let text = ShortAnswerText.render(Diagnosis(report), options)
    #expect((0..<20).allSatisfy { text.contains("is still online on node\($0):") }, "\(text)")
    #expect(text.contains("--all") != all && (text.ranges(of: "curl ").count == 20) == all)
  }

  @Test("several incidents have a line each, in time order")
  func incidentList() {
    var report = Self.report()
    report.nodeProblems = [Self.restart(1, after: -400_000)]
    report.unresolvedIssues = [Self.open()]
    let lines = ShortAnswerText.render(Diagnosis(report)).split(separator: "\n")
    let list = lines.drop { $0 != "INCIDENTS" }.dropFirst().dropLast()
    #expect(lines.last == "  For the details of each, use --all; for one, --incident N.")
    #expect(
      list.count == 2 && list.first?.contains(/notice +node1 was restarted/) == true, "\(lines)")
    #expect(list.last?.hasPrefix("  2  since 06:09:39  ") == true, "\(lines)")
  }

  @Test(
    "a listed incident has no second entry, also on a single server", arguments: [1, 3],
    [false, true])
  func incidentsOnce(nodeCount: Int, all: Bool) {
    var (report, options) = (Self.report(), RenderOptions())
    options.all = all
    report.nodes.removeLast(3 - nodeCount)
    var pause = Self.restart(1, after: 500_000)
    pause.id = "d-pause"
    pause.become(.paused)
    var slow = Self.restart(1, after: -50_000)
    slow.become(.slow)
    report.nodeProblems = [slow, pause]
    let text = ShortAnswerText.render(Diagnosis(report), options)
    #expect(text.ranges(of: /notice +node1 was (slow|paused)\n/).count == 2, "\(text)")
    #expect(!text.contains("WHAT HAPPENED"), "\(text)")
  }

  @Test("exit status 1 is explained unless there is a task")
  func exitStatus() {
    var (report, options) = (Self.report(), RenderOptions())
    options.exitsWithFindings = true
    report.nodeProblems = [Self.restart(1, after: 0)]
    #expect(
      ShortAnswerText.render(Diagnosis(report), options).hasSuffix(
        "with --ignore-healed it is 0.\n"))
    report.unresolvedIssues = [Self.open()]
    #expect(!ShortAnswerText.render(Diagnosis(report), options).contains("exit status"))
  }
}
