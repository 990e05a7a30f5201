import Cluster
import Detectors
import Events
import Primitives
import Testing

@testable import Diagnosis
@testable import Outputs
@testable import Samples
@testable import Wording

@Suite("The impact, cause, timeline and actions of made incidents")
struct IncidentPartsTests {
  private static let instance = Facts.Subject(service: "pay", ip: "10.9.0.4", port: 81)

  /// The time so many seconds after 10:00:00 UTC.
  private func at(_ second: Int) -> Int64 { 1_772_445_600_000 + Int64(second) * 1_000 }

  private func sections(_ timelines: [Facts.Timeline] = []) -> Wording {
    var report = Facts()
    report.span = Facts.Interval(from: at(0), to: at(600))
    (report.timelines, report.operations) = (
      timelines, timelines.isEmpty ? [] : offline().operations
    )
    return Wording(Diagnosis(report.withWrongListings), RenderOptions())
  }

  private func texts(_ blocks: [DocumentBlock]) -> [String] {
    blocks.flatMap(\.phrases).map(\.plainText)
  }

  private func items(_ role: Statement.Role, _ incident: Incident, _ sections: Wording)
    -> [String]
  {
    var incident = incident
    incident.wrongListings = sections.facts.wrongListings.filter { $0.subject.port != nil }
    incident.harm = Harm(incident.wrongListings)
    return StatementBuilder(sections).items(
      role, of: StatementBuilder(sections).statements(of: incident)
    ).map(\.plainText)
  }

  private func impact(_ sections: Wording) -> [String] {
    // Only logs show durations.
    var facts = sections.facts
    facts.nodes = [SampleReports.node(1)]
    let sections = Wording(Diagnosis(facts), RenderOptions())
    var incident = Incident(kind: .other)
    incident.harm = Harm(sections.facts.wrongListings)
    return texts(ImpactTable(incident, sections).blocks(maxRows: 5))
  }

  private func rows(_ incident: Incident, _ sections: Wording) -> [String] {
    guard case .table(let table)? = IncidentTimeline(incident, sections).blocks.first else {
      return []
    }
    return table.rows.map { $0.joined(separator: " ").plainText }
  }

  /// An offline through "east" at second 20.
  private func offline(isOver: Bool = true) -> Incident {
    let time = Facts.Interval(from: at(20), to: at(20))
    let operation = Facts.Operation(
      kind: .offline, subject: Self.instance, requestedAt: .init(node: "east", interval: time),
      status: 200)
    return Incident(
      kind: .operation, interval: .init(from: at(20), to: at(300)), isOver: isOver,
      operations: [operation])
  }

  /// "east" applies the offline at once; "west" alternates between offline and listed at these seconds.
  private func history(west changes: [Int]) -> Facts.Timeline {
    let nodes = [("east", [21]), ("west", changes)].map { name, seconds in
      let bounds: [Int64?] = [nil] + seconds.map { at($0) } + [nil]
      let periods = (0...seconds.count).map { index in
        Facts.Timeline.VisibilityPeriod(
          from: bounds[index], to: bounds[index + 1],
          state: index.isMultiple(of: 2) ? .shown : .offline, evidence: ["e1"])
      }
      return Facts.Timeline.NodeHistory(node: InputText(name), periods: periods)
    }
    return Facts.Timeline(
      subject: Self.instance, nodes: nodes, removalPeriods: [.init(from: at(20))])
  }

  @Test("The impact adds up the periods of a node")
  func wrongListing() {
    #expect(
      impact(sections([history(west: [50, 70, 82])])).suffix(6) == [
        "pay", "stopped or offline, but listed", "10.9.0.4:81", "west", "42 s", "none logged",
      ])
  }

  @Test("A listing that continues has no recovery")
  func ongoing() {
    let (incident, sections) = (offline(isOver: false), sections([history(west: [])]))
    #expect(
      impact(sections).suffix(4) == ["10.9.0.4:81", "west", "9 min 40 s so far", "none logged"])
    let rows = rows(incident, sections)
    #expect(rows.contains("10:00:21 east stops listing 10.9.0.4:81; west still lists it"))
    #expect(rows.last?.hasPrefix("10:10:00 the logs end") == true)
  }

  @Test("An instance that flaps keeps its first return and its recovery")
  func flapping() {
    let rows = rows(offline(), sections([history(west: Array(stride(from: 40, to: 250, by: 10)))]))
    #expect(rows.count == 6)
    #expect(rows.contains("10:00:50 west lists 10.9.0.4:81 again"))
    #expect(rows.last == "10:04:00 west gets the offline state of 10.9.0.4:81; all nodes agree")
  }

  @Test("Many pauses fold into the first start and the last recovery")
  func manyProblems() {
    let pauses = (1...40).map { number in
      Facts.NodeProblem(
        kind: .paused, nodes: ["n\(number)"],
        interval: .init(from: at(number * 10), to: at(number * 10 + 5)), isOver: true)
    }
    #expect(
      rows(Incident(kind: .nodeProblem, nodeProblems: pauses), sections()) == [
        "10:00:10 n1 stops responding (and 39 more like this until 10:06:40)",
        "10:06:45 n40 responds again (and 39 more like this since 10:00:15)",
      ])
  }

  @Test("Heartbeats are ruled out only with proof", arguments: [true, false])
  func heartbeats(isProved: Bool) {
    var incident = offline()
    incident.operations[0].differential = [
      SampleReports.cause(
        .heartbeatAfterOffline, isProved ? .ruledOut : .notEvaluable, .noBeatAfter),
      SampleReports.cause(.sync, .possible, .maybeLateOnNode),
    ]
    let cause = items(.explanation, incident, sections())
    #expect(cause.contains { $0.hasPrefix("Ruled out: heartbeats") } == isProved)
  }

  @Test(
    "Every task is an action, and --appendix adds the commands that do not fit",
    arguments: [1, 2, 5, 30], [1, 2, 7])
  func manyTasks(kinds: Int, instances: Int) {
    let issues = (0..<kinds * instances).map { number in
      var subject = Self.instance
      subject.port = 1_000 + number
      return Facts.UnresolvedIssue(
        .offlineFailed, isCertain: true, subject: subject, nodes: ["node\(number % kinds)"]
      ).withCommand
    }
    var incident = offline(isOver: false)
    incident.tasks = issues.map { Diagnosis.Task(isCertain: true, source: .open($0)) }
    let shown = MarkdownReport.render(actions(incident, sections()))
    #expect(shown.hasPrefix("- [ ] **To do:** 10.9.0.4:1000 (pay) is still online on node0:"))
    #expect(issues.prefix(kinds).allSatisfy { shown.contains($0.text.en) })
    #expect(
      shown.contains("--appendix") == (issues.count > 12) && shown.ranges(of: "curl ").count <= 12)
    var options = RenderOptions()
    options.hasAppendix = true
    let all = MarkdownReport.render(actions(incident, Wording(sections().diagnosis, options)))
    #expect(issues.allSatisfy { all.contains($0.command?.unredacted ?? "?") })
  }

  private func actions(_ incident: Incident, _ sections: Wording) -> [DocumentBlock] {
    TaskChecklist(sections).blocks(of: incident.tasks)
  }

  @Test("An action has its time, its instances, what is wrong with them, and the step")
  func actionText() {
    var incident = Incident(kind: .other, isOver: false)
    let situations: [Facts.UnresolvedIssue.Situation] = [.undone, .undone, .offlineFailed]
    incident.unresolvedIssues = zip(81..., situations).map { port, situation in
      Facts.UnresolvedIssue(
        situation, isCertain: true, subject: .init(service: "pay", ip: "10.9.0.4", port: port),
        nodes: ["west"], since: at(20))
    }
    incident.tasks = incident.unresolvedIssues.map {
      Diagnosis.Task(isCertain: true, source: .open($0))
    }
    #expect(
      texts(self.actions(incident, sections())) == [
        "To do, since 10:00:20: 10.9.0.4:81 (pay) was taken offline through node1 but is online again on west. Nobody put it online. The same happened to 10.9.0.4:82 (pay). Take it offline again.",
        "To do, since 10:00:20: 10.9.0.4:83 (pay) is still online on west: the request to node1 to take it offline failed (500). Try again.",
      ])
  }

  @Test("Services that emptied on different nodes are one action")
  func emptyServices() {
    var incident = offline(isOver: false)
    incident.tasks = [("pay", "east"), ("cart", "west")].map {
      (service: InputText, node: InputText) in
      let issue = Facts.UnresolvedIssue(
        .lost, kind: .empty, subject: .init(service: service), nodes: [node])
      return Diagnosis.Task(isCertain: false, source: .open(issue))
    }
    let actions = texts(self.actions(incident, sections()))
    #expect(
      actions == [
        "To check: cart has no instances left: its clients sent no heartbeats or lost their connections. The same happened to pay. If it should run, start it."
      ]
    )
  }

  @Test("A trigger that the summary describes is still named")
  func knownTrigger() {
    let pause = Facts.NodeProblem(
      kind: .paused, nodes: ["west"], interval: .init(from: at(10), to: at(15)), isOver: true)
    let cause = items(.explanation, Incident(kind: .nodeProblem, nodeProblems: [pause]), sections())
    #expect(
      cause.first?.contains("): A pause of the Nacos process on west (10:00:10 – 10:00:15).")
        == true)
  }

  @Test("An instance with a second history without its port is listed once")
  func historyWithoutPort() {
    var (incident, withoutPort) = (offline(), history(west: [50]))
    withoutPort.subject.port = nil
    incident.operations += incident.operations
    #expect(
      sections([withoutPort, history(west: [50])]).facts.instanceHistories(of: incident).map(
        \.subject)
        == [Self.instance])
  }

  @Test("The text of a node problem is stated once, by the highest statement")
  func statedOnce() {
    let pause = Facts.NodeProblem(
      kind: .paused, nodes: ["west"], interval: .init(from: at(10), to: at(15)), isOver: true)
    let statements = StatementBuilder(sections()).statements(
      of: Incident(kind: .nodeProblem, nodeProblems: [pause]))
    #expect(statements.filter { $0.text.plainText == pause.text.en }.map(\.role) == [.detail])
    #expect(statements.map(\.role) == statements.map(\.role).sorted())
  }

  @Test("Sentences are split in both languages, and addresses stay whole")
  func sentences() {
    #expect(Sentences.split("Start 10.0.0.1. 请重试。请确认。") == ["Start 10.0.0.1.", "请重试。", "请确认。"])
  }
}
