import Cluster
import Detectors
import Events
import Primitives
import Testing

@testable import Diagnosis
@testable import Documents
@testable import Outputs
@testable import Samples
@testable import Wording

@Suite("The screen of status --watch")
struct StatusScreenTests {
  /// 14:13:20 UTC.
  private static let end: Int64 = 1_790_000_000_000
  private static let fresh = StatusScreen.Context(now: end + 3_000)

  /// A cluster whose instances were taken offline a second apart; with `lags`, the last node missed the oldest offline.
  private func report(
    nodes: Int = 3, instances: Int = 1, service: String = "billing", lags: Bool = true
  ) -> Facts {
    var (report, status, log) = (Facts(), ClusterStatus(), Facts.LogCoverage())
    report.span = Facts.Interval(from: Self.end - 3 * CivilCalendar.day, to: Self.end)
    (log.log, log.records, log.span) = ("naming-server", 500, report.span)
    (status.at, status.nodes) = (Self.end, (1...nodes).map { "nacos-\($0)" })
    report.nodes = status.nodes.map { name in
      var node = Facts.Node()
      (node.id, node.logs) = (name, [log])
      return node
    }
    for number in 1...instances {
      var row = ClusterStatus.Row()
      row.subject = Facts.Subject(service: InputText(service), ip: "10.4.0.\(number)", port: 9000)
      let at = Self.end - 20_000 - Int64(number) * 1_000
      row.lastChange = .init(at: at, kind: .offline, sender: "10.4.9.9", node: "nacos-1")
      var operation = Facts.Operation(id: "o\(number)", kind: .offline, subject: row.subject)
      operation.executedAt = .init(node: "nacos-1", interval: .init(from: at, to: at))
      for name in status.nodes {
        let isLate = lags && number == instances && name == status.nodes.last
        row.nodes[name] = .init(state: isLate ? .online : .offline)

        operation.deliveries.append(
          isLate
            ? .missing(on: name, forMs: Self.end - at)
            : .init(node: name, end: .arrived, leastMs: 700, mostMs: 700))
      }
      status.instances.append(row)
      report.operations.insert(operation, at: 0)
    }
    report.status = status
    if lags { report.unresolvedIssues = [issue] }
    return report
  }

  private var issue: Facts.UnresolvedIssue {
    .init(.vanished, kind: .empty, isCertain: true, subject: .init(service: "pay"))
  }

  private func lines(
    _ report: Facts, _ context: StatusScreen.Context = fresh, query: StatusQuery = .init(),
    options: RenderOptions = .init()
  ) -> [String] {
    StatusScreen(report, query, options).lines(columns: 80, rows: 24, context)
  }

  @Test("an incident at 80 by 24")
  func incident() {
    #expect(
      lines(report()).filter { !$0.isEmpty } == [
        "● The nodes disagree about 1 instance. 1 open task.",
        "as of 2026-09-21 14:13:20 (UTC), 3 s ago · 3 nodes of Nacos",
        "  NODE     CONNECTION  LAST LINE  SYNC DELAY     DISTRO COPY",
        "  nacos-1  local       3 s ago    0.7 s          –",
        "  nacos-2  local       3 s ago    0.7 s          –",
        "  nacos-3  local       3 s ago    at least 21 s  –",
        "  SERVICE  INSTANCE       nacos-1  nacos-2  nacos-3",
        "  billing  10.4.0.1:9000  offline  offline  ONLINE",
        "OPEN TASKS", "> To do: 1 service has no online instance: pay", "LATEST OPERATIONS",
        "  14:12:59 offline 10.4.0.1:9000 (billing): nacos-3 waiting nacos-1 ✓ nacos-2",
        "    ✓",
        "q: quit  ?: help  /: filter  ↑↓: move  Tab: next list  Enter: open task",
      ])
  }

  @Test("a frame fits every size, and resets its colours", arguments: [Language.en, .zh])
  func sizes(language: Language) {
    var options = RenderOptions()
    (options.language, options.colors) = (language, true)
    let report = report(nodes: 7, instances: 8, service: String(repeating: "结算服务", count: 9))
    let screen = StatusScreen(report, StatusQuery(), options)
    for (columns, rows) in [
      (1, 1), (2, 30), (9, 3), (21, 5), (40, 10), (79, 17), (80, 24), (200, 60),
    ] {
      let lines = screen.lines(columns: columns, rows: rows, Self.fresh)
      #expect(lines.count == rows)
      for line in lines {
        #expect(TextColumns.width(line) <= columns)
        #expect(line.lastIndex(of: "\u{1B}").map { line[$0...].hasPrefix("\u{1B}[0m") } ?? true)
      }
    }
  }

  @Test("a crowded screen shows the wrong entries and counts the others")
  func crowded() {
    let lines = lines(report(nodes: 7, instances: 40))
    let rows = lines.filter { $0.hasPrefix("  billing") }
    #expect(rows.first == "  billing  10.4.0.40:9000  ONLINE: nacos-7 · offline: 6 nodes")
    #expect(rows.count >= 9)
    #expect(lines.contains("  1–\(rows.count) of 40"))
    #expect(lines.contains { $0.hasPrefix("  nacos-7") })
    #expect(lines.contains("> To do: 1 service has no online instance: pay"))
    #expect(lines.contains { $0.contains("nacos-7 waiting") })
  }

  private func context(after keys: [StatusScreen.Key], on report: Facts) -> StatusScreen.Context {
    let screen = StatusScreen(report, StatusQuery(), RenderOptions())
    return keys.reduce(into: Self.fresh) {
      $0.position = screen.position(after: $1, columns: 80, rows: 24, $0)
    }
  }

  @Test("the selection moves through all lists, and stays on the screen")
  func moving() {
    let report = report(instances: 40)
    let cases: [([StatusScreen.Key], String)] = [
      ([.up], "10.4.0.39:9000"), ([.up, .up], "10.4.0.38:9000"), ([.up, .back], "To do"),
      ([.nextList, .nextList, .down], "nacos-2"), ([.up, .pageDown], "10.4.0.39:9000"),
      ([.up] + Array(repeating: .pageUp, count: 40), "10.4.0.40:9000"),
    ]
    for (keys, text) in cases {
      let selected = lines(report, context(after: keys, on: report)).filter { $0.hasPrefix(">") }
      #expect(selected.count == 1 && selected[0].contains(text), "\(keys)")
    }
  }

  @Test("alike tasks are one line that begins with the point, and can be opened and scrolled")
  func folding() {
    var report = report()
    report.unresolvedIssues = (1...30).map { number in
      var issue = issue
      (issue.kind, issue.nodes) = (.stillShown, ["nacos-\(1 + number % 2)"])
      issue.subject = Facts.Subject(service: "billing", ip: "10.4.0.\(number)", port: 9000)
      return issue
    }
    let line = "To do: 30 instances are wrongly listed on nacos-1, nacos-2: billing"
    #expect(lines(report).filter { $0.contains("To do") } == ["> " + line])
    let opened = context(after: [.open], on: report)
    #expect(
      lines(report, opened)[0] == line && lines(report, opened).joined().contains("start it."))
    let end = lines(report, context(after: [.open, .pageDown, .pageDown], on: report))
    #expect(end[22].hasPrefix("- 10.4.0.30:9000") && end[23].contains("Esc: back"))
    #expect(lines(report, context(after: [.open, .back], on: report)) == lines(report))
    report.unresolvedIssues = []
    #expect(lines(report, opened)[0] == "This task is no longer open.")
  }

  private func lines(typing text: String, then keys: [StatusScreen.Key] = []) -> [String] {
    let report = report(instances: 40)
    var online = ClusterStatus.Row()
    online.subject = Facts.Subject(service: "Quotes", ip: "10.4.1.1", port: 9000)
    let all = (report.status?.instances ?? []) + [online]
    var screen = StatusScreen(report, StatusQuery(), RenderOptions(), allInstances: all)
    var context = Self.fresh
    for key in text.map(StatusScreen.Key.character) + keys {
      context.position = screen.position(after: key, columns: 80, rows: 24, context)
      screen.applyFilter(of: context.position)
    }
    return context.position.hasQuit ? [] : screen.lines(columns: 80, rows: 24, context)
  }

  @Test("/ filters instances and operations, but not the verdict or the tasks")
  func typedFilter() {
    let found = lines(typing: "/BILL 0.25x", then: [.erase, .open])
    #expect(
      found.filter { $0.contains("10.4.0.") }.map { $0.contains("10.4.0.25:") } == [true, true])
    #expect(lines(typing: "/quo").contains { $0.hasPrefix("> Quotes") })
    let none = lines(typing: "/zz")
    #expect(
      none.first == lines(typing: "").first
        && none.contains("> To do: 1 service has no online instance: pay"))
    #expect(none.contains("INSTANCES  none matches the filter"))
    #expect(lines(typing: "/zz", then: [.open, .back]) == lines(typing: ""))
    #expect(lines(typing: "/zz", then: [.open, .character("q")]).isEmpty)
  }

  @Test("? opens and closes the help")
  func help() {
    #expect(lines(typing: "?").first == "KEYS" && lines(typing: "?").contains("STATES"))
    #expect(lines(typing: "??") == lines(typing: ""))
    #expect(
      lines(typing: "/bill", then: [.open, .character("?"), .back])
        == lines(typing: "/bill", then: [.open]))
  }

  @Test("a long command is continued so that a shell joins it again")
  func commands() {
    #expect(ScreenTask.continued("curl 'a=1&b=2'", width: 12) == ["curl 'a='\\", "'1&b=2'"])
  }

  @Test("the check mark needs fresh logs of all nodes, and no task")
  func allClear() {
    var healthy = report(lags: false)
    #expect(lines(healthy)[0].hasPrefix("✓"))
    let changes: [(inout StatusScreen.Context) -> Void] = [
      { $0.now += 300_000 }, { $0.isReading = true }, { $0.hasEnded = true },
      { $0.connections["nacos-2"] = .catchingUp }, { $0.connections["nacos-4"] = .connecting },
      { $0.connections["nacos-2"] = .lost(since: Self.end) },
    ]
    for change in changes {
      var context = Self.fresh
      change(&context)
      #expect(lines(healthy, context)[0].hasPrefix("●"))
    }
    healthy.unresolvedIssues = [issue]
    #expect(lines(healthy)[0].hasPrefix("● 1 open task."))
  }

  @Test("no list is shown before a line has been analysed")
  func beforeAnalysis() {
    var report = report(lags: false)
    report.status = ClusterStatus()
    #expect(lines(report)[0] == "● Waiting for log lines…")
    #expect(!lines(report).contains { $0.hasPrefix("OPEN TASKS") })
  }

  @Test("a link counts as failing only while it fails", arguments: [(2, "failing"), (90, "4 ms")])
  func copies(secondsAgo: Int64, text: String) {
    var (report, link) = (report(lags: false), Facts.SyncStatistics())
    (link.from, link.to, link.count, link.usualMs) = ("nacos-1", "nacos-2", 9, 4)
    link.degradations = [SyncDegradation(failureAt: Self.end - secondsAgo * 1_000)]
    report.sync = [link]
    #expect(lines(report).contains { $0.hasPrefix("  nacos-2") && $0.hasSuffix(text) })
  }

  @Test("a delay keeps its column beside a faulty member, and the version gives way")
  func delayColumn() {
    var report = report()
    report.members = report.nodes.map { node in
      var member = Facts.Member(node: node.id)
      (member.version, member.role, member.term) = ("2.3.2", .behind, 12)
      member.seenAs = [("nacos-1", .unknown)]
      return member
    }
    let lines = lines(report)
    #expect(lines.contains { $0.contains("Raft") && $0.contains("SYNC DELAY") })
    #expect(lines.contains { $0.hasPrefix("  nacos-3") && $0.contains("at least 21 s") })
    #expect(!lines.contains { $0.contains("Version") })
  }

  @Test("a node that waits is on the first line of its operation", arguments: 1...60)
  func waitingNode(nameLength: Int) {
    let report = report(instances: 40, service: String(repeating: "s", count: nameLength))
    #expect(lines(report).contains { $0.hasPrefix("  14:") && $0.contains("nacos-3 waiting") })
  }

  @Test("dropped instances and empty services lead, although the nodes agree")
  func drops() {
    var report = report(lags: false)
    report.addOutage()
    let counts = "2 instances dropped, 1 service empty."
    #expect(lines(report).prefix(2).joined(separator: " ").contains(counts))
    #expect(lines(report)[0].hasPrefix("●"))
    func outcome(_ query: StatusQuery) -> StatusOutcome {
      StatusVerdict(report, query, expecting: nil).outcome
    }
    #expect(outcome(.init()) == .no && outcome(.init(what: "pay")) == .no)
    #expect(outcome(.init(what: "billing")) == .yes)
    report.findings[0].healed = nil
    #expect(outcome(.init()) == .yes && !lines(report).joined().contains(counts))
  }

  @Test("a disagreement does not hide the drops")
  func dropsAndDisagreement() {
    var report = report()
    report.addOutage()
    #expect(lines(report)[0].hasPrefix("● The nodes disagree"))
    #expect(lines(report)[2].hasSuffix("2 instances dropped, 1 service empty."))
  }

  @Test("a filter also selects the operations")
  func filter() {
    let lines = lines(report(instances: 3), query: StatusQuery(what: "10.4.0.2"))
    #expect(lines.filter { $0.hasPrefix("  14:") }.map { $0.contains("10.4.0.2") } == [true])
  }

  @Test("names and messages are escaped and masked")
  func untrustedText() {
    let hostile = "\u{1B}[2J\r\n\u{9B} 10.4.7.7"
    var (context, options) = (Self.fresh, RenderOptions())
    options.mask = AddressMask()
    context.message = InputText(hostile)
    context.connections[InputText(hostile)] = .lost(since: Self.end)
    let text = lines(report(service: hostile), context, options: options).joined()
    #expect(text.contains("not connected since 14:13:20") && !text.contains("10.4."))
    #expect(!text.unicodeScalars.contains { Escaping.isInvisible($0.value) })
  }
}
