import Cluster
import Primitives
import Testing

@testable import Detectors
@testable import Diagnosis
@testable import Outputs
@testable import Samples
@testable import Wording

@Suite("A chapter names each mechanism, and asks only for what is still needed")
struct CauseAndActionTests {
  typealias Rows = [Facts.WrongListing]

  private func items(_ role: Statement.Role, of incident: Incident) -> [String] {
    let builder = StatementBuilder(
      Wording(Diagnosis(Facts.sample(rows: incident.wrongListings)), RenderOptions()))
    return builder.items(role, of: builder.statements(of: incident)).map(\.plainText)
  }

  private func problem(_ kind: NodeProblem.Kind, on node: Int, isOver: Bool = true)
    -> Facts.NodeProblem
  {
    Facts.NodeProblem(
      id: "d-\(node)", kind: kind, nodes: ["node\(node)"],
      interval: .init(from: SampleReports.start, to: SampleReports.start + 40_000), isOver: isOver,
      verdict: .proved)
  }

  @Test(
    "a drop is explained by its own mechanism",
    arguments: [
      (.heartbeats, "HTTP heartbeats did not reach the node that checked them."),
      (.connection, "The providers lost their gRPC connections."),
      (.copy, "node1 removed the copies of connections that were still open."),
      (nil, "node1 dropped running instances, or called them unhealthy; the logs do not show why."),
    ] as [(WrongListing.Drop?, String)])
  func drop(_ drop: WrongListing.Drop?, sentence: String) {
    let rows = Rows.wrong(
      .missing, "pay", hosts: 1...3, during: 0..<40, by: .droppedWhileAlive, drop: drop)
    let openings = items(.explanation, of: Incident(rows: rows)).map { Sentences.split($0)[0] }
    #expect(openings == ["Why 3 instances were missing (likely): " + sentence])
  }

  @Test("each mechanism is an item with its own count and nodes, the worst first")
  func mechanisms() {
    let parts: [Rows] = [
      .wrong(
        .missing, "a", hosts: 1...1, during: 0..<40, by: .droppedWhileAlive, drop: .heartbeats),
      .wrong(
        .missing, "b", hosts: 1...2, during: 0..<40, by: .droppedWhileAlive, drop: .connection),
      .wrong(
        .missing, "c", hosts: 1...3, on: [2], during: 0..<40, by: .droppedWhileAlive, drop: .copy),
      .wrong(.stale, "d", hosts: 1...4, on: [3], during: 0..<40, by: .offlineNotReceived),
    ]
    let cause = items(.explanation, of: Incident(rows: parts.flatMap(\.self)))
    #expect(
      cause.map { Sentences.split($0)[0] } == [
        "Why 4 instances stayed listed (likely): The offline state did not reach node3 in time.",
        "Why 3 instances were missing (likely): node2 removed the copies of connections that were still open.",
        "Why 2 instances were missing (likely): The providers lost their gRPC connections.",
        "Why 10.0.0.1:80 (a) was missing (likely): HTTP heartbeats did not reach the node that checked them.",
      ])
  }

  @Test("each step is an action, and nodes with the same fault share theirs")
  func separateActions() {
    var incident = Incident(
      rows: .wrong(.stale, "pay", hosts: 1...3, during: 0..<180, by: .oldConnection)
        + .wrong(.stale, "cart", hosts: 4...4, during: 0..<40, by: .offlineNotReceived))
    incident.kind = .nodeProblem
    incident.nodeProblems = [
      problem(.paused, on: 1), problem(.paused, on: 2), problem(.cutOff, on: 3),
    ]
    #expect(
      items(.action, of: incident) == [
        "Check the GC log, the CPU limit and the host of node1 and node2 (06:09:39 – 06:10:19).",
        "Find out why the network of node3 failed (06:09:39 – 06:10:19).",
        "Pause deployments for three minutes after a node fails or stops, or take each instance offline before you stop it.",
        "Before you stop an instance, check that no node lists it (\"nacoscope status\").",
      ])
  }

  @Test(
    "a fault has its repair while it lasts, and a follow-up once it is over",
    arguments: [
      (.cutOff, "restore the network", "find out why the network of node1 failed"),
      (.diskFull, "restart", "alert on the free disk space of node1"),
    ] as [(NodeProblem.Kind, String, String)], [true, false])
  func repair(fault: (kind: NodeProblem.Kind, repair: String, followUp: String), isOver: Bool) {
    var facts = Facts.sample(rows: [])
    facts.nodeProblems = [problem(fault.kind, on: 1, isOver: isOver)]
    let report = MarkdownReport.render(Diagnosis(facts)).lowercased()
    let checklist = report.split(separator: "\n").filter { $0.hasPrefix("- [ ] ") }
    #expect(checklist.count { $0.contains(fault.repair) } == (isOver ? 0 : 1))
    #expect(checklist.count { $0.contains(fault.followUp) } == (isOver ? 1 : 0))
    #expect(report.contains("## still open") == !isOver)
  }
}
