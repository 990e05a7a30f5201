import Cluster
import Events
import Foundation
import Primitives
import TestSupport
import Testing

@testable import Diagnosis
@testable import Outputs
@testable import Samples
@testable import Wording

@Suite("The chart shows instance visibility per node, the most important first")
struct TimelineChartTests {
  private static let begin = SampleReports.start

  /// A timeline of an instance listed from second 10 until each node's second in `gone` (nil for never).
  private static func timeline(
    _ ip: InputText, _ service: InputText, gone: [Int64?], away: Int64? = nil
  ) -> Facts.Timeline {
    var timeline = Facts.Timeline()
    timeline.subject.ip = ip
    timeline.subject.port = 8080
    timeline.subject.service = service
    timeline.nodes = gone.enumerated().map { place, gone in
      let (from, to) = (begin + 10_000, gone.map { begin + $0 * 1_000 })
      var all = [
        Facts.Timeline.VisibilityPeriod(from: nil, to: from, state: .gone),
        Facts.Timeline.VisibilityPeriod(from: from, to: to, state: .shown),
      ]
      if let to { all.append(Facts.Timeline.VisibilityPeriod(from: to, to: nil, state: .offline)) }
      return Facts.Timeline.NodeHistory(node: "node\(place + 1)", periods: all)
    }
    if let away { timeline.removalPeriods = [Facts.Interval(from: begin + away * 1_000, to: nil)] }
    return timeline
  }

  private static func operation(
    _ kind: Facts.Operation.Kind, _ node: InputText, at: Int64, _ status: Int
  )
    -> Facts.Operation
  {
    var operation = Facts.Operation()
    operation.kind = kind
    operation.subject.ip = "10.0.4.1"
    operation.subject.port = 8080
    operation.subject.service = "cut-0"
    let time = Facts.Interval(from: begin + at * 1_000, to: begin + at * 1_000 + 500)
    operation.requestedAt = Facts.NodeInterval(node: node, interval: time)
    operation.status = status
    return operation
  }

  /// A two-minute report in which node3 is cut off and keeps listing an offline instance.
  private static func report() -> Facts {
    var report = Facts()
    report.span = Facts.Interval(from: begin, to: begin + 120_000)
    report.nodes = (1...3).map { number in
      var node = Facts.Node()
      node.id = "node\(number)"
      return node
    }
    report.timelines = [
      timeline("10.0.4.9", "calm", gone: [50, 50, 50], away: 50),
      timeline("10.0.4.1", "cut-0", gone: [60, 60, nil], away: 60),
    ]
    report.operations = [
      operation(.offline, "node1", at: 60, 200), operation(.offline, "node2", at: 80, 500),
    ]
    report.nodeProblems = [
      Facts.NodeProblem(
        kind: .cutOff, nodes: ["node3"],
        interval: Facts.Interval(from: begin + 55_000, to: begin + 100_000))
    ]
    return report
  }

  private static func lines(_ report: Facts, _ language: Language = .en) -> [String] {
    var options = RenderOptions()
    options.language = language
    let sections = Wording(Diagnosis(report.withWrongListings), options)
    return ChartBuilder(sections).chart(of: sections.facts.timelines).map {
      TextChartRenderer.lines($0).map(\.plainText)
    } ?? []
  }

  @Test("bars, markers and node problems are drawn at their times")
  func drawn() {
    #expect(
      Self.lines(Self.report()) == [
        "                                  22:10:00          22:10:30           22:11:00          22:11:30",
        "node3                 .................................# cut off ###################............",
        "10.0.4.1:8080 cut-0",
        "  node1               ......===============================v....................................",
        "  node2               ......===============================............x........................",
        "  node3               ......===============================!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!!",
        "10.0.4.9:8080 calm",
        "  node1               ......=========================...........................................",
        "  node2               ......=========================...........................................",
        "  node3               ......=========================...........................................",
        "= listed   ! still listed after offline or removal   . not listed   # cut off",
        "v offline or removed, x failed: marked on the node that got the request",
      ])
  }

  @Test("no line is wider than 100 columns, even with long names", arguments: Language.allCases)
  func narrow(_ language: Language) {
    var report = Self.report()
    let long = InputText(String(repeating: "实例-orders.", count: 20))
    for place in report.timelines.indices {
      report.timelines[place].subject.service = long
      report.timelines[place].nodes[0].node = long
    }
    report.nodes[0].id = long
    let lines = Self.lines(report, language)
    // No operation matches the renamed services, so the marker legend is absent.
    #expect(lines.count == 11)
    #expect(lines.allSatisfy { TextColumns.width($0) <= 100 })
  }

  @Test("a Chinese label keeps the width of its bar")
  func chineseLabel() {
    let line = Self.lines(Self.report(), .zh)[1]
    #expect(line.contains(/# \p{Han}+ #/) && TextColumns.width(line) == 96)
  }

  @Test("an incident's chart counts the tracks that do not fit")
  func fitted() {
    var report = Self.report()
    let gone: [Int64?] = (0..<12).map { (index: Int64) in 60 + 5 * index }
    report.timelines = [Self.timeline("10.0.4.1", "cut-0", gone: gone, away: 60)]
    var incident = Incident(kind: .nodeProblem)
    (incident.nodeProblems, incident.subjects) = (
      report.nodeProblems, [report.timelines[0].subject]
    )
    let blocks = IncidentChartBuilder(Wording(Diagnosis(report.withWrongListings), RenderOptions()))
      .chart(of: incident)
    let text = MarkdownReport.render(blocks)
    #expect(MarkdownReport.lineCount(blocks) == 14 && text.contains("(6 rows omitted)"), "\(text)")
  }

  @Test("similar instances share a row, and omitted ones are counted")
  func many() {
    var report = Self.report()
    report.timelines += (1...30).map {
      Self.timeline("10.1.0.\($0)", "deploy", gone: [70, 70, 70])
    }
    report.timelines += (1...15).map {
      Self.timeline("10.2.0.\($0)", "own-\($0)", gone: [71, 71, 71])
    }
    let lines = Self.lines(report)
    #expect(lines[2] == "10.0.4.1:8080 cut-0")
    #expect(lines.contains("10.1.0.1:8080 deploy (+29)"))
    #expect(lines.count { $0.contains(":8080 ") } == 12)
    #expect(lines.contains("+6"))
  }

  @Test("in a large cluster, nodes with the same states share a track")
  func manyNodes() {
    var report = Self.report()
    report.timelines = [
      Self.timeline("10.0.4.1", "cut-0", gone: Array(repeating: 60, count: 49) + [nil], away: 60)
    ]
    let strips = Self.lines(report).filter { $0.hasPrefix("  node") }.map { $0.prefix(20) }
    #expect(
      strips
        == [
          "  node1             ", "  node2             ", "  node3 +46         ",
          "  node50            ",
        ]
        .map { $0.padding(toLength: 20, withPad: " ", startingAt: 0).prefix(20) })
  }

  @Test("the page allows its own style and script and nothing else")
  func policy() throws {
    let page = HTMLReport.render(Diagnosis(Self.report().withWrongListings))
    let check = """
      import base64, hashlib, re, sys
      page = sys.stdin.read()
      for tag in ('style', 'script'):
          text = re.search('<%s>(.*?)</%s>' % (tag, tag), page, re.S).group(1)
          digest = base64.b64encode(hashlib.sha256(text.encode()).digest()).decode()
          print("%s-src 'sha256-%s';" % (tag, digest) in page)
      """
    let process = Process()
    process.executableURL = URL(fileURLWithPath: "/usr/bin/env")
    process.arguments = ["python3", "-c", check]
    let (input, output) = (Pipe(), Pipe())
    (process.standardInput, process.standardOutput) = (input, output)
    try process.runWithDeadline()
    input.fileHandleForWriting.write(Data(page.utf8))
    try input.fileHandleForWriting.close()
    let said = String(decoding: output.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
    #expect(said == "True\nTrue\n")
    #expect(page.contains("default-src 'none'"))
    #expect(page.components(separatedBy: "<div class=\"row\"><p").count == 3)
    #expect(page.contains("<title>node3: still listed after offline or removal, "))
  }

  @Test("only a live page shows when it was written and reloads itself")
  func kept() {
    var options = RenderOptions()
    let page = HTMLReport.render(Diagnosis(Self.report().withWrongListings), options)
    #expect(!page.contains("id=\"kept\"") && !page.contains("http-equiv=\"refresh\""))
    options.refreshedAt = "2026-11-23 07:12:45 +0800"
    let live = HTMLReport.render(Diagnosis(Self.report().withWrongListings), options)
    #expect(live.contains("<p id=\"kept\">Written 2026-11-23 07:12:45 +0800. This page reloads"))
    #expect(live.contains("<noscript><meta http-equiv=\"refresh\""))
    #expect(live.hasPrefix("<!doctype html>\n<!-- nacoscope.report/1 -->\n"))
  }

  @Test("the table of instances has the state on each node, the last change and the last request")
  func instances() {
    var report = Self.report()
    var log = Facts.LogCoverage()
    log.log = "naming-server"
    report.nodes[0].logs = [log]
    for place in report.operations.indices { report.operations[place].by = ("10.9.9.9", "") }
    // A period of unknown state is not a change.
    let (from, to) = (Self.begin + 90_000, Self.begin + 95_000)
    report.timelines[0].nodes[0].periods[2].to = from
    report.timelines[0].nodes[0].periods += [
      .init(from: from, to: to, state: .unknown), .init(from: to, to: nil, state: .offline),
    ]
    let rows = HTMLReport.render(Diagnosis(report.withWrongListings)).split(separator: "\n")
      .filter { $0.hasPrefix("<tr><td data-of=\"Instance\"") }
      .map { $0.replacing("</td>", with: "|").replacing(/<[^>]*>/, with: "") }
    #expect(
      rows == [
        "10.0.4.1:8080|cut-0|offline node1, node2 still online node3|22:10:39|offline, status 500 |10.9.9.9|",
        "10.0.4.9:8080|calm|offline all nodes|22:10:29|||",
      ])
  }

  @Test("the page counts changes on the chart's time axis")
  func activity() {
    let bars = HTMLReport.render(Diagnosis(Self.report().withWrongListings))
      .matches(of: /<rect class="shown" x="([\d.]+)%"[^>]*><title>[^<]*Changes: 1</)
    #expect(bars.map(\.1) == ["50.00", "66.66"])
  }

  @Test("the page describes the chart's bars in text")
  func inWords() {
    let page = HTMLReport.render(Diagnosis(Self.report().withWrongListings))
    #expect(
      page.contains("<li>node3: still listed after offline or removal, 22:10:39 – 22:11:39</li>"))
    #expect(page.contains("<title>node3: still listed after offline or removal, 22:10:39"))
  }
}
