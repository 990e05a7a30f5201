import Cluster
import Foundation
import Primitives
import Testing

@testable import Diagnosis
@testable import Outputs
@testable import Samples
@testable import Wording

@Suite("A problem of many nodes is reported once, with a count and some names")
struct ManyNodesTests {
  private static func report(_ count: Int = 50) -> Facts {
    var report = Facts()
    report.span = Facts.Interval(
      from: SampleReports.start - 60_000, to: SampleReports.start + 600_000)
    report.setSampleNodes(count: count)
    return report
  }

  /// A 30-second gap in a node's logs that begins `after` seconds after the start.
  private static func hole(_ node: Int, after: Int64 = 0, isOver: Bool = true) -> Facts.NodeProblem
  {
    let from = SampleReports.start + after * 1_000
    return Facts.NodeProblem(
      id: "d-\(node)-\(after)", kind: .logHole, nodes: ["node\(node)"],
      interval: Facts.Interval(from: from, to: from + 30_000), isOver: isOver)
  }

  private static func lines(_ report: Facts) -> [String] {
    ShortAnswerText.render(Diagnosis(report)).split(separator: "\n").map(String.init)
  }

  @Test("simultaneous problems of many nodes form one entry")
  func together() {
    var report = Self.report()
    report.nodeProblems = (6...50).map { Self.hole($0) }
    #expect(
      Self.lines(report).dropFirst(2).dropLast().joined(separator: " ") == """
        Possible cause: 45 nodes did not write all their logs: node6, node7, node8 and 42 others \
        (06:09:39 – 06:10:09). The logs show no effect on instances. \
        Follow-up: check the free space on the log disk of node6, node7, node8 and 42 others (df -h).
        """)
  }

  @Test("problems of a few nodes at different times are listed individually")
  func few() {
    var report = Self.report()
    report.nodeProblems = (1...4).map { Self.hole($0, after: Int64(4 - $0) * 100) }
    let parts = Self.lines(report).split(separator: "INCIDENTS")
    let lines = parts[0]
    #expect(parts.map { $0.count { $0.contains("did not write all its logs") } } == [1, 4])
    #expect(
      lines.joined(separator: " ").contains(
        "Follow-up: check the free space on the log disk of node1 (df -h)."))
    #expect(
      lines.dropLast().last
        == "Follow-up: check the free space on the log disk of node4 (df -h).")
  }

  @Test("a few incidents get an entry each, and many are counted")
  func times() {
    var report = Self.report()
    let hours: [Int64] = [0, 3_600, 7_200, 10_800, 14_400]
    report.nodeProblems = hours.prefix(2).flatMap { after in
      (1...9).map { Self.hole($0, after: after) }
    }
    let apart = Self.lines(report).filter { $0.contains("9 nodes did not") }
    #expect(
      apart.count == 3 && apart[0].contains("(07:09:39") && apart[1].hasPrefix("  1  06:09:39"))
    report.nodeProblems = hours.flatMap { after in (1...9).map { Self.hole($0, after: after) } }
    let text = Self.lines(report).joined(separator: " ").split(separator: " ")
      .joined(separator: " ")
    #expect(
      text.contains(
        "9 nodes did not write all their logs, 5 times: node1, node2, node3 and 6 others (06:09:39 – 10:10:09)"
      ))
  }

  @Test("an ongoing problem is one task and lists missing instances once")
  func open() {
    var report = Self.report()
    var lack = Facts.MissingInstance()
    lack.nodes = ["node1"]
    lack.subject = SampleReports.subject()
    report.nodeProblems = (1...7).map { number in
      var one = Self.hole(number, isOver: false)
      one.missingInstances = [lack]
      return one
    }
    let lines = Self.lines(report)
    #expect(lines.drop { $0 != "LEFT TO DO" }.count { $0.contains("7 nodes did not write") } == 1)
    let text = lines.flatMap { $0.split(separator: " ") }.joined(separator: " ")
    #expect(text.contains("Check the free space on their log disks (df -h)."))
    #expect(lines.count { $0.contains("missing on node1") } == 1)
  }

  @Test("the full report names every node and the time")
  func everyName() {
    var report = Self.report()
    report.nodeProblems = (6...50).map { Self.hole($0) }
    let text = MarkdownReport.render(Diagnosis(report), .withAppendix)
    #expect(text.contains("### 45 nodes did not write all their logs"))
    #expect(
      text.contains(
        "Example: \(report.nodeProblems[0].text.en) Check the free space on their log disks (df -h)."
      ))
    let all = (6...50).map { "node\($0)" }.joined(separator: ", ")
    #expect(text.contains("| 06:09:39.767 – 06:10:09.767 | \(all) |"))
  }

  @Test("a sentence lists up to eight nodes, or else three and a count")
  func sentence() {
    let names: [InputText] = (1...50).map { "node\($0)" }
    #expect(NameList(Array(names.prefix(8))).message.en.hasSuffix("node6, node7 and node8"))
    #expect(NameList(names).message.en == "node1, node2, node3 and 47 others")
    #expect(NameList(names).message.zh == "node1、node2、node3 等 50 个")
  }

  @Test("nodes with similar problems share a chart track")
  func strips() throws {
    var report = Self.report()
    report.nodeProblems = (6...50).map { Self.hole($0) } + [Self.hole(1, after: 300)]
    let sections = Wording(Diagnosis(report), RenderOptions())
    let picture = try #require(ChartBuilder(sections).chart(of: []))
    #expect(picture.nodes.map(\.title.plainText) == ["node6 +44", "node1"])
    #expect(picture.nodesLeftOut.isEmpty)
    report.nodeProblems = (1...50).map { Self.hole($0, after: Int64($0) * 11) }
    let many = try #require(
      ChartBuilder(Wording(Diagnosis(report), RenderOptions())).chart(of: []))
    #expect(many.nodes.count == 12)
    let drawn = many.nodes.reduce(0) { $0 + 1 + $1.others }
    #expect(
      many.nodesLeftOut.plainText == "\(50 - drawn) more nodes with problems are not shown.")
  }

  /// The limits keep the page small enough for a browser to open instantly.
  @Test("the page of a large cluster stays small")
  func smallPage() {
    var report = Self.report()
    let names = report.nodes.map(\.id)
    report.nodeProblems = (0..<20).flatMap { time in
      (1...50).map { Self.hole($0, after: Int64(time) * 3_600) }
    }
    report.operations = (0..<500).map { number in
      var operation = Facts.Operation()
      operation.id = "o\(number)"
      operation.kind = number % 2 == 0 ? .offline : .delete
      operation.subject = SampleReports.subject()
      operation.subject.port = number
      operation.deliveries = names.map { node in
        var effect = Facts.Delivery()
        effect.node = node
        (effect.end, effect.reason) = node == "node7" ? (.missing, .silent) : (.arrived, nil)
        return effect
      }
      return operation
    }
    report.sync = names.flatMap { from in
      names.filter { $0 != from }.map { to in
        var row = Facts.SyncStatistics()
        (row.from, row.to, row.count) = (from, to, 9)
        return row
      }
    }
    let page = HTMLReport.render(Diagnosis(report))
    #expect(page.utf8.count < 200_000)
    #expect(page.components(separatedBy: "</").count < 2_500)
    #expect(page.contains("node1, node2, node3 +46: "))
  }
}
