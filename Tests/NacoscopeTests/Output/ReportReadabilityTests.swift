import Analysis
import Foundation
import Reports
import Testing

@Suite("Reports are easy to read for an on-call engineer")
struct ReportReadabilityTests {
  private func answer(_ fixture: Fixture) throws -> String {
    let text = MarkdownReport.render(fixture.report)
    let start = try #require(text.firstRange(of: "## Answer\n\n")?.upperBound)
    let rest = text[start...]
    return String(rest[..<(rest.firstRange(of: "\n## ")?.lowerBound ?? rest.endIndex)])
  }

  @Test("the answer names what happened to the node, what it still shows, then the operation")
  func oneNodeBehind() throws {
    let text = try answer(Fixture("offline-one-node-behind"))
    let parts = [
      "**WHAT HAPPENED**", "node3 was cut off from node1 and node2",
      "node3 showed 10.0.4.1:8080 (cut-0) online again: its offline state was missing.",
      "`10.0.4.1:8080` (`cut-0`) was taken offline through node1", "it took effect on node1",
      "The nodes recovered at", "Find out why the network of node3 failed.",
    ]
    var from = text.startIndex
    for part in parts {
      let found = try #require(text[from...].firstRange(of: part), "\(part) in \(text)")
      from = found.upperBound
    }
  }

  @Test("every event in the answer cites its log lines", arguments: Fixture.all)
  func cited(_ fixture: Fixture) throws {
    // Aggregates over many lines cite none of them.
    let ofMany = ["Successful operations: ", "The clock of "]
    for line in try answer(fixture).split(separator: "\n") where line.hasPrefix("- **") {
      let isOfMany = ofMany.contains { line.contains($0) }
      #expect(isOfMany || line.contains("](#e"), "\(fixture): \(line)")
    }
  }

  @Test("texts have no unfilled placeholders or doubled punctuation", arguments: Fixture.all)
  func sentences(_ fixture: Fixture) {
    for finding in fixture.report.findings {
      let texts = [finding.title, finding.text] + finding.alternatives.map(\.because)
      for text in (texts + finding.advice).flatMap({ [$0.en, $0.zh] }) {
        #expect(!text.contains("{") && !text.contains("|"), "\(finding.rule): \(text)")
        #expect(!text.contains("..") && !text.contains(".)."), "\(finding.rule): \(text)")
        #expect(!text.contains(/\b1 (heartbeats|messages|times|reports)\b/), "\(text)")
        #expect(!text.contains(/node[0-9], node[0-9] (shows|does|writes|follows)\b/), "\(text)")
      }
      if finding.verdict == .possible {
        #expect(finding.title.en.hasPrefix("Possibly: "), "\(finding.title.en)")
      }
    }
  }

  @Test("alternative causes are listed at most once per operation", arguments: Fixture.all)
  func once(_ fixture: Fixture) {
    let text = MarkdownReport.render(fixture.report)
    let lists = text.matches(of: /\n\*\*Other causes considered\*\*\n/).count
    #expect(lists <= fixture.report.operations.count)
  }
}
