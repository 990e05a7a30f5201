import Cluster
import Foundation
import Primitives
import Testing

@Suite("The table of causes")
struct NodeCauseTests {
  @Test("the evidence of each cause leaves only that cause", arguments: NodeCause.allCases)
  func distinct(cause: NodeCause) {
    let nothing = Dictionary(uniqueKeysWithValues: NodeSign.allCases.map { ($0, false) })
    let signs = nothing.merging(cause.definition.evidence) { $1 }
    #expect(NodeCause.remaining(given: signs) == [cause])
  }

  @Test("look-alikes remain until a sign separates them")
  func lookAlikes() {
    #expect(NodeCause.remaining(given: [.isMissed: true]) == [.restart, .pause, .cut, .syncPort])
    #expect(NodeCause.remaining(given: [.isMissed: true, .isAbsent: false]) == [.cut, .syncPort])
    #expect(
      NodeCause.remaining(given: [.isAbsent: false, .lacksLeader: true]) == [.cut, .raftPort])
    #expect(NodeCause.remaining(given: [.runsLate: true]) == [.cpu, .heapFull])
  }

  @Test(
    "a node's own evidence excludes every fault of the network",
    arguments: [NodeSign.isAbsent, .runsLate, .hasFullHeap, .lacksFiles])
  func ownEvidence(sign: NodeSign) {
    let remaining = NodeCause.remaining(given: [sign: true, .isMissed: true, .lacksLeader: true])
    #expect(!remaining.isEmpty && remaining.allSatisfy { $0.definition.place == .process })
  }

  @Test("a blocked channel recovers in its own time, and others are not blocked")
  func blockage() {
    let (began, ended) = (Instant(1_000_000), Instant(1_060_000))
    let cut = Blockage(NodeCause.cut.definition, began: began, ended: ended, memberCount: 3)
    #expect(
      cut.explains([.raft], at: ended + 100_000) && !cut.explains([.distro], at: ended + 100_000))
    #expect(
      cut.explains([.distro], at: began - 5_000) && !cut.explains([.distro], at: began - 60_000))
    let port = Blockage(NodeCause.raftPort.definition, began: began, ended: nil, memberCount: 3)
    #expect(port.explains([.raft], at: ended + 9_000_000) && port.window(for: [.distro]) == nil)
  }

  @Test(
    "the manual and the schema name each cause", arguments: NodeCause.allCases,
    ["docs/members.md", "docs/members.zh-CN.md", "schema/nacoscope.report-1.schema.json"])
  func documented(cause: NodeCause, path: String) throws {
    let file = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "../../\(path)")
    let quote = path.hasSuffix(".md") ? "`" : "\""
    let text = try String(contentsOf: file.standardized, encoding: .utf8)
    #expect(text.contains(quote + cause.rawValue + quote))
  }
}
