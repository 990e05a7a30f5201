import Analysis
import Detectors
import Primitives
import Testing

@testable import Diagnosis
@testable import Outputs

@Suite("The short answer says what is left to do, what happened, and whether it is over")
struct ShortAnswerTests {
  private static func report() -> Facts {
    var report = Facts()
    report.span = Facts.Interval(
      from: SampleReports.start - 60_000, to: SampleReports.start + 600_000)
    report.nodes = (1...3).map { SampleReports.node($0) }
    return report
  }

  private static func restart(_ node: Int, after: Int64) -> Facts.NodeProblem {
    var one = Facts.NodeProblem()
    one.id = "d-\(node)"
    one.kind = .down
    one.nodes = ["node\(node)"]
    one.interval = Facts.Interval(
      from: SampleReports.start + after, to: SampleReports.start + after + 20_000)
    one.isOver = true
    one.isOrderly = true
    one.title = Bilingual(en: "node\(node) was restarted", zh: "node\(node) 重启").message
    one.wording = ("restarted", 0)
    return one
  }

  private static func command(for subject: Facts.Subject) -> InputText? {
    OfflineRequest(subject: subject, addresses: ["10.77.0.2:8848"], api: .v1KeepingWeight).command
  }

  private static func open() -> Facts.UnresolvedIssue {
    var end = Facts.UnresolvedIssue()
    end.kind = .stillShown
    end.reason = .failed
    end.isCertain = true
    end.subject = SampleReports.subject()
    end.nodes = ["node2"]
    end.since = SampleReports.start
    end.text =
      Bilingual(en: "10.0.3.5:8080 (slow-4) is still online.", zh: "10.0.3.5:8080 仍在线。").message
    end.advice = [Bilingual(en: "Repeat it.", zh: "请重试。").message]
    end.command = Self.command(for: end.subject)
    return end
  }

  @Test(
    "similar tasks name their nodes; a likely fault is a definite task only with naming-server.log")
  func likely() {
    var report = Self.report()
    report.findings = (1...2).map {
      Facts.Finding(
        id: "f-\($0)", rule: "write-not-forwarded", severity: .warning, verdict: .likely,
        subject: SampleReports.subject(), nodes: Facts.NodeRoles(operated: "node\($0)"),
        healed: false,
        title: Bilingual(en: "shop-\($0) is only on node\($0)", zh: "shop").message)
    }
    #expect(ShortAnswerText.render(report).contains("(also node2)"))
    #expect(report.tasks.map(\.isCertain) == [true, true])
    for i in report.nodes.indices { report.nodes[i].logs[0].log = "naming-push" }
    #expect(report.tasks.map(\.isCertain) == [false, false])
  }

  @Test("nodes that were restarted in turn are one incident")
  func restarts() {
    var report = Self.report()
    report.nodeProblems = [Self.restart(1, after: 0), Self.restart(2, after: 60_000)]
    #expect(
      ShortAnswerText.render(report) == """
        ● Nothing to do now. 1 incident, over since 06:10:59.
        3 nodes of Nacos 2.3.2 · 2026-11-23 06:08 – 06:19 (+08:00)

        Rolling restart: 2 of 3 nodes done; node1 (06:09:39 – 06:09:59), node2 (06:10:39 – 06:10:59); the logs show no
        effect on instances. Deploys are safe again from 06:14:19.
        No access log was read, so a lost offline request may not show. Look in logs and bin/logs.

        """)
  }

  @Test("a task includes its command on one unbroken line")
  func command() {
    var report = Self.report()
    report.unresolvedIssues = [Self.open()]
    let lines = ShortAnswerText.render(report).split(separator: "\n")
    #expect(
      lines.dropFirst(1).prefix(3) == [
        "LEFT TO DO",
        "  since 06:09:39  10.0.3.5:8080 (slow-4) is still online. Repeat it.",
        "  curl -X PATCH 'http://10.77.0.2:8848/nacos/v1/ns/instance?serviceName=DEFAULT_GROUP@@slow-4&ip=10.0.3.5&port=8080&enabled=false'",
      ])
  }

  @Test("on the page each instance of a task has its own command, however many there are")
  func cards() throws {
    var report = Self.report()
    #expect(!HTMLReport.render(report).contains("<article"))
    report.unresolvedIssues = (1...8).map { port in
      var end = Self.open()
      end.subject.port = port
      end.command = Self.command(for: end.subject)
      return end
    }
    let page = HTMLReport.render(report)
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
      var issue = Self.open()
      (issue.subject.port, issue.command) = (port, nil)
      return issue
    }
    let items = HTMLReport.render(report).matches(of: /<div class="item">.*/).map(\.output)
    #expect(items.count == 8 && !items.contains { $0.contains("still online") })
  }

  @Test("the verdict counts the tasks, and does not call it over while one is open")
  func verdict() {
    var report = Self.report()
    report.nodeProblems = [Self.restart(1, after: -400_000)]
    report.unresolvedIssues = [Self.open(), Self.open()]
    report.unresolvedIssues[1].isCertain = false
    let text = ShortAnswerText.render(report)
    #expect(text.hasPrefix("● 1 thing left to do, 1 to check. 2 incidents, 1 not over.\n"))
    #expect(MarkdownReport.render(report).contains("**1 thing left to do, 1 to check.**"))
  }

  @Test("a fixed setting needs no advice")
  func recovered() {
    var report = Self.report()
    report.nodeProblems = [Self.restart(1, after: 0)]
    report.nodeProblems[0].kind = .misconfigured
    report.nodeProblems[0].advice = [
      Bilingual(en: "Mend cluster.conf.", zh: "请修改 cluster.conf。").message
    ]
    report.unresolvedIssues = [Self.open()]
    let later = Facts.Interval(from: SampleReports.start, to: SampleReports.start + 300_000)
    report.findings = [
      Facts.Finding(rule: "logged-error", severity: .warning, interval: later, healed: true)
    ]
    let text = ShortAnswerText.render(report)
    #expect(text.contains("1 not over") && !text.contains("cluster.conf"))
  }

  @Test(
    "the answer fits any terminal width and shows all of a task's commands or none",
    arguments: [60, 80, 120], [3, 30])
  func narrow(_ width: Int, _ instances: Int) {
    var report = Self.report()
    report.nodeProblems = (0..<20).map { number in
      var one = Self.restart(1, after: Int64(number) * 20_000)
      (one.isOrderly, one.title) = (
        false, Bilingual("something else \(number)", one.title.zh).message
      )
      return one
    }
    report.unresolvedIssues = (0..<instances).map { number in
      var end = Self.open()
      end.subject.port = 9_000 + number
      end.command = Self.command(for: end.subject)
      return end
    }
    for language in Language.allCases {
      var options = RenderOptions()
      (options.width, options.colors, options.language) = (width, true, language)
      let lines = ShortAnswerText.render(report, options).split(separator: "\n").map(String.init)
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
      ShortAnswerText.render(report).contains("3 nodes of Nacos 2.3.2 · 2026-11-22 22:08 – 22:19\n")
    )
  }

  @Test("a task's advice is dropped before the task itself")
  func gist() {
    var report = Self.report()
    report.unresolvedIssues = (0..<5).map { number in
      var one = Self.open()
      (one.isCertain, one.command, one.nodes) = (number == 0, nil, ["node\(number)"])
      one.text = Bilingual(en: "shelf \(number) is loose", zh: "架子 \(number) 松了").message
      one.advice = [
        Bilingual(en: String(repeating: "Turn the screw. ", count: 25), zh: "拧紧。").message
      ]
      return one
    }
    let text = ShortAnswerText.render(report)
    #expect((0..<5).allSatisfy { text.contains("helf \($0) is loose") })
    #expect(text.contains("helf 4 is loose. Turn the screw.\n"))
  }

  @Test("a step has at most 40 words, and --all has the rest")
  func firstSteps() {
    var (report, one, all) = (Self.report(), Self.open(), RenderOptions())
    one.command = nil
    one.advice = [Bilingual(String(repeating: "Turn the screw. ", count: 25)).message]
    (report.unresolvedIssues, all.all) = ([one], true)
    let texts = [RenderOptions(), all].map { ShortAnswerText.render(report, $0) }
    #expect(texts.map { $0.ranges(of: "screw").count } == [13, 25])
    #expect(texts.map { $0.contains("--all") } == [true, false])
  }

  @Test("a repeated click is no task, except in a question about a candidate")
  func retriedClick() {
    var (report, click) = (Self.report(), Self.open())
    (click.reason, click.isCertain, click.command) = (.unnamed, false, nil)
    report.retriedClicks = [click]
    #expect(ShortAnswerText.render(report).hasPrefix("✓"))
    #expect(ShortAnswerText.render(report.about("10.0.3.5:8080")).hasPrefix("● 1 thing to check"))
  }

  @Test("ordinary events are dropped first to keep the answer at 14 lines")
  func lineLimit() {
    var report = Self.report()
    report.unresolvedIssues = [Self.open()]
    report.nodeProblems = (0..<20).map { number in
      var one = Self.restart(1 + number % 3, after: Int64(number) * 20_000)
      (one.isOrderly, one.wording) = (false, nil)
      one.title = Bilingual(en: "something else \(number)", zh: "其他 \(number)").message
      return one
    }
    // More faults than the list of incidents has room for.
    report.findings = (0..<30).map { number in
      let at = SampleReports.start - Int64(number + 1) * 3_600_000
      return Facts.Finding(
        id: "f-\(number)", rule: "fault-\(number)", severity: .warning, verdict: .proved,
        interval: Facts.Interval(from: at, to: at), healed: true, title: Message("fault \(number)")
      )
    }
    report.operations = [SampleReports.offline()]
    let lines = ShortAnswerText.render(report).split(
      separator: "\n", omittingEmptySubsequences: false)
    #expect(lines.prefix { $0 != "INCIDENTS" }.count <= 15)
    #expect(lines.contains { $0.contains("slow-4") } && !lines.contains { $0.contains("slow-1") })
    #expect(lines.contains { $0.contains("use --all") })
  }

  @Test("every task is named, and --all adds its advice and command", arguments: [false, true])
  func allTasks(_ all: Bool) {
    var report = Self.report()
    report.unresolvedIssues = (0..<20).map { number in
      var one = Self.open()
      (one.isCertain, one.nodes) = (number < 10, ["node\(number)"])
      one.text = Bilingual(en: "shelf \(number) is loose", zh: "架子 \(number) 松了").message
      return one
    }
    var options = RenderOptions()
    options.all = all
    let text = ShortAnswerText.render(report, options)
    #expect((0..<20).allSatisfy { text.contains("helf \($0) is loose") }, "\(text)")
    #expect(text.contains("--all") != all && (text.ranges(of: "curl ").count == 20) == all)
  }

  @Test("several incidents have a line each, in time order")
  func incidentList() {
    var report = Self.report()
    report.nodeProblems = [Self.restart(1, after: -400_000)]
    report.unresolvedIssues = [Self.open()]
    let lines = ShortAnswerText.render(report).split(separator: "\n")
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
    (pause.id, pause.kind, pause.isOrderly, pause.wording) = ("d-pause", .paused, false, nil)
    pause.title = Bilingual("node1 was paused").message
    var slow = Self.restart(1, after: -50_000)
    (slow.kind, slow.isOrderly, slow.wording) = (.slow, false, nil)
    slow.title = Bilingual("node1 was slow").message
    report.nodeProblems = [slow, pause]
    let text = ShortAnswerText.render(report, options)
    #expect(text.ranges(of: /notice +node1 was (slow|paused)\n/).count == 2, "\(text)")
    #expect(!text.contains("WHAT HAPPENED"), "\(text)")
  }

  @Test("exit status 1 is explained unless there is a task")
  func exitStatus() {
    var (report, options) = (Self.report(), RenderOptions())
    options.exitsWithFindings = true
    report.nodeProblems = [Self.restart(1, after: 0)]
    #expect(ShortAnswerText.render(report, options).hasSuffix("with --ignore-healed it is 0.\n"))
    report.unresolvedIssues = [Self.open()]
    #expect(!ShortAnswerText.render(report, options).contains("exit status"))
  }
}
