import Foundation; import Primitives
import Testing

@testable import Outputs
@testable import Wording

@Suite("Title, summary and state stay true under filters and at the end of the logs")
struct IncidentStateTests {
  private static let lagging = Fixture("clicked-node-behind")

  /// The Markdown report up to the impact of its first incident.
  private func opening(_ markdown: String) -> String {
    String(
      markdown.prefix(
        upTo: markdown.firstRange(of: /## (Impact|Appendix)/)?.lowerBound ?? markdown.endIndex))
  }

  private func analyze(_ arguments: String...) throws -> String {
    let result = try ToolRunner.run([Self.lagging.directory.path] + arguments)
    #expect(result.err.isEmpty)
    return opening(result.out)
  }

  @Test("several pauses are not presented as one outage")
  func repeatedPauses() throws {
    let sections = Wording(Diagnosis(Fixture("stalled-node").report), RenderOptions())
    let impact = IncidentImpact(try #require(sections.incidents.first), sections).statements
    #expect(
      sections.paragraph(impact).plainText.contains("node3 stopped serving clients several times"))
  }

  @Test("the summary of a crash names the instance that lost its offline state")
  func lostOfflineState() throws {
    let report = Fixture("offline-record-expired").report
    let sections = Wording(Diagnosis(report), RenderOptions())
    let summary = IncidentSummary(try #require(sections.incidents.first), sections)
    #expect(
      summary.text.plainText.contains(
        "10.77.0.102:9090 (crash-grpc) was taken offline through node1 but is online again on node3"
      ))
  }

  @Test("a removal in the last lines ends the wrong listing, and with it the incident")
  func lastLines() throws {
    let sections = Wording(Diagnosis(Fixture("delete-had-no-effect").report), RenderOptions())
    let incident = try #require(sections.incidents.first)
    let listings = sections.wrongListings(after: try #require(incident.operations.first))
    #expect(listings.map(\.isOver) == [true, true, true] && incident.isOver)
    #expect(incident.interval.to == listings.compactMap(\.periods.last?.to).max())
    #expect(IncidentSummary(incident, sections).text.plainText.contains("until 06:54:09"))
    let rows = MarkdownReport.render(IncidentChartBuilder(sections).chart(of: incident)).split(
      separator: "\n")
    // The logs end before node2 and node3 push the removal.
    #expect(rows.filter { $0.hasPrefix("  node") }.map(\.last) == [".", "?", "?"])
  }

  @Test(
    "a lag with a known cause is an incident only while it lasts, and keeps its cause",
    arguments: [true, false])
  func knownCause(isOver: Bool) {
    var report = Fixture("offline-one-node-behind").report
    for operation in report.operations.indices {
      for effect in report.operations[operation].deliveries.indices {
        let isOverdue = report.operations[operation].deliveries[effect].isOverdue
        report.operations[operation].deliveries[effect].isOngoing = isOverdue && !isOver
      }
    }
    for row in report.wrongListings.indices { report.wrongListings[row].isOver = isOver }
    report.match([.init(rule: "cut-off", because: "maintenance")])
    let sections = Wording(Diagnosis(report), RenderOptions())
    let summaries = sections.incidents.filter { $0.operations.contains(where: \.isOverdue) }
      .map { IncidentSummary($0, sections).text.plainText }
    #expect(summaries.isEmpty == isOver)
    #expect(summaries.allSatisfy { $0.contains("node3 was cut off") }, "\(summaries)")
  }

  @Test("a healthy instance is found with --until, and the title gives no all-clear")
  func healthyInstance() throws {
    let text = try analyze("10.77.0.111", "--until", "05:04:00")
    #expect(text.hasPrefix("# No incident is left after filtering"), "\(text)")
    #expect(text.contains("online on all nodes"), "\(text)")
  }

  @Test("filters and a mask keep the cause and the real end of a lag")
  func filters() throws {
    let text = try analyze(
      "orders", "--until", "05:04:50", "--skip", "raft-group-stuck", "--mask", "addresses")
    #expect(
      text.prefix { $0 != "\n" }.contains("; node3 kept listing `ip-") && !text.contains("10.77."),
      "\(text)")
    #expect(["not over", "7848", "05:05:11"].allSatisfy { text.contains($0) }, "\(text)")
  }

  @Test("the final report of follow opens like that of analyze")
  func follow() throws {
    try ScratchDirectory.with { folder in
      let file = folder.appendingPathComponent("report.md")
      _ = try ToolRunner.run([
        "follow", Self.lagging.directory.path, "--until-idle", "0", "-o", file.path,
      ])
      let (live, batch) = (try String(contentsOf: file, encoding: .utf8), try analyze())
      #expect(opening(live) == batch)
    }
  }
}
