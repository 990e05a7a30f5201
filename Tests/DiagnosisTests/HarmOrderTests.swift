import Detectors
import Primitives
import Testing

@testable import Diagnosis
@testable import Outputs
@testable import Samples
@testable import Wording

@Suite("What users felt comes first")
struct HarmOrderTests {
  typealias Rows = [Facts.WrongListing]

  struct Example: CustomTestStringConvertible {
    let testDescription: String
    let rows: Rows
    let kinds: [HarmKind]
    /// The service and the kind of each row of the table.
    let table: [String]

    init(_ name: String, _ parts: Rows..., kinds: [HarmKind], table: [String]) {
      testDescription = name
      rows = parts.flatMap(\.self)
      self.kinds = kinds
      self.table = table
    }
  }

  private static let briefEmpty = Rows.wrong(
    .missing, "mail", hosts: 1...1, during: 0..<12, empties: true)
  private static let longStale = Rows.wrong(
    .stale, "pay", hosts: 2...2, during: 20..<200, isSubscribed: true)

  static let examples: [Example] = [
    Example(
      "three minutes with subscribers before an empty list of 12 s without", briefEmpty, longStale,
      kinds: [.stale, .empty, .missing], table: ["pay stale", "mail empty", "mail missing"]),
    Example(
      "an empty list before a longer stale one, if neither has subscribers", briefEmpty,
      .wrong(.stale, "pay", hosts: 2...2, during: 20..<200),
      kinds: [.empty, .stale, .missing], table: ["mail empty", "pay stale", "mail missing"]),
    Example(
      "a short time with subscribers before a long one without",
      .wrong(.stale, "pay", hosts: 1...9, during: 0..<300),
      .wrong(.missing, "cart", hosts: 10...10, during: 20..<35, isSubscribed: true),
      kinds: [.missing, .stale], table: ["cart missing", "pay stale"]),
    Example(
      "what goes on before what is over", longStale,
      .wrong(.missing, "cart", hosts: 3...3, during: 535..<540, isOver: false),
      kinds: [.missing, .stale], table: ["cart missing", "pay stale"]),
    Example(
      "an empty list that goes on before all else that goes on",
      .wrong(.stale, "pay", hosts: 2...2, during: 0..<540, isOver: false, isSubscribed: true),
      .wrong(.missing, "mail", hosts: 1...1, during: 528..<540, isOver: false, empties: true),
      kinds: [.empty, .stale, .missing], table: ["pay stale", "mail empty", "mail missing"]),
  ]

  private func table(of incident: Incident) -> [String] {
    incident.impactsByService.map {
      "\($0.harm.first?.subject.service?.unredacted ?? "") \($0.kind)"
    }
  }

  @Test(
    "kinds and rows are ordered by what goes on, then by the time with subscribers",
    arguments: examples)
  func order(_ example: Example) {
    let incident = Incident(rows: example.rows)
    #expect(incident.harmOrder.filter(incident.harm.impacts.map(\.kind).contains) == example.kinds)
    #expect(table(of: incident) == example.table)
  }

  @Test("failed calls, and the service to which they went, come before what goes on")
  func failedCalls() {
    var incident = Incident(
      rows: .wrong(.stale, "pay", hosts: 1...1, during: 0..<540, isOver: false, isSubscribed: true)
        + .wrong(.stale, "cart", hosts: 2...2, during: 0..<15))
    #expect(table(of: incident) == ["pay stale", "cart stale"])
    var finding = Facts.Finding(id: "f-1", rule: Rule.failedCalls.rawValue)
    let start = SampleReports.start
    finding.setCalls(
      Facts.FailedCalls(consumer: "web", service: "cart", count: 3, first: start, last: start),
      in: Facts())
    incident.findings = [finding]
    #expect(incident.harmOrder.prefix(2) == [.calls, .stale])
    #expect(table(of: incident) == ["cart stale", "pay stale"])
    #expect(incident.services(of: incident.harm).map(\.service) == ["cart", "pay"])
  }

  @Test("the summary and the table of a chapter have that order")
  func chapter() throws {
    var facts = Facts.sample(
      rows: Self.briefEmpty + Self.longStale + .wrong(.stale, "pay", hosts: 3...3, during: 20..<200)
    )
    let period = Facts.Interval(from: SampleReports.start, to: SampleReports.start + 40_000)
    facts.nodeProblems = [
      .init(id: "d-1", kind: .cutOff, nodes: ["node1"], interval: period, isOver: true)
    ]
    for index in facts.wrongListings.indices { facts.wrongListings[index].cause = "d-1" }
    let wording = Wording(Diagnosis(facts), RenderOptions())
    let incident = try #require(wording.incidents.first)
    #expect(IncidentSummary(incident, wording).harms.map(\.kind) == [.stale, .empty, .missing])
    let lines = MarkdownReport.render(ImpactTable(incident, wording).blocks(maxRows: 5)).split(
      separator: "\n")
    #expect(
      lines.dropFirst(2) == [
        "| `pay` | stopped or offline, but listed | `10.0.0.2:80`, `10.0.0.3:80` | node1 | 3 min 00 s | `10.0.9.9` |",
        "| `mail` | no healthy instance | – | node1 | 12 s | none logged |",
        "| `mail` | running, but missing | `10.0.0.1:80` | node1 | 12 s | none logged |",
      ])
  }

  @Test("a finished incident lasts until its last wrong listing, not until its last error")
  func period() {
    let start = SampleReports.start
    var incident = Incident(rows: .wrong(.stale, "pay", hosts: 1...1, during: 10..<90))
    incident.findings = [
      .init(severity: .warning, interval: .init(from: start, to: start + 360_000), healed: true)
    ]
    incident.nodeProblems = [
      .init(
        kind: .paused, nodes: ["node1"], interval: .init(from: start, to: start + 40_000),
        isOver: true)
    ]
    var facts = Facts()
    facts.span = .init(from: start, to: start + 600_000)
    let builder = IncidentBuilder(facts, tasks: [])
    #expect(builder.completed(incident).interval.to == start + 360_000)
    #expect(builder.completed(incident).period == .init(from: start, to: start + 90_000))
    incident.nodeProblems[0].isOver = false
    #expect(builder.completed(incident).period == facts.span)
  }
}
