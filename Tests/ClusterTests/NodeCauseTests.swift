import Analysis
import Foundation
import Testing

@Suite("Causes by elimination")
struct NodeCauseTests {
  @Test("the signs of each cause leave only that cause", arguments: NodeCause.allCases)
  func distinct(cause: NodeCause) {
    #expect(NodeCause.remaining(given: cause.signs) == [cause])
  }

  @Test("look-alikes remain until a sign separates them")
  func lookAlikes() {
    #expect(NodeCause.remaining(given: [.isMissed: true]) == [.restart, .pause, .cut, .syncPort])
    #expect(
      NodeCause.remaining(given: [.isMissed: true, .keepsRunning: true]) == [.cut, .syncPort])
    #expect(
      NodeCause.remaining(given: [.keepsRunning: true, .lacksLeader: true]) == [.cut, .raftPort])
  }

  @Test("the manual shows the same table", arguments: NodeCause.allCases)
  func manual(cause: NodeCause) throws {
    let page = URL(filePath: #filePath).deletingLastPathComponent().appending(
      path: "../../docs/members.md")
    let lines = try String(contentsOf: page.standardized, encoding: .utf8).split(separator: "\n")
    let row = try #require(lines.first { $0.hasPrefix("| `\(cause.rawValue)` |") })
    let cells = row.split(separator: "|").dropFirst().map {
      $0.trimmingCharacters(in: .whitespaces)
    }
    #expect(cells == NodeSign.allCases.map { cause.signs[$0].map { $0 ? "yes" : "no" } ?? "" })
  }
}
