import Foundation
import Primitives
import Questions
import Testing

@testable import Outputs
@testable import Wording

@Suite("Charts, sync figures and the page agree with the text")
struct FigureTests {
  private func sections(_ report: Facts, _ language: Language = .en) -> Wording {
    var options = RenderOptions()
    options.language = language
    return Wording(Diagnosis(report), options)
  }

  @Test("what is said about an operation is what its chart shows", arguments: Fixture.all)
  func agreement(_ fixture: Fixture) throws {
    let sections = sections(fixture.report)
    for operation in sections.facts.operations
    where operation.isAsked && operation.kind != .online {
      let timelines = sections.facts.timelines.filter { $0.subject.isSame(as: operation.subject) }
      guard let row = ChartBuilder(sections).chart(of: timelines)?.rows.first,
        let began = operation.began,
        let text = OperationWording(sections).sentence(operation)?.plainText
      else { continue }
      for effect in operation.deliveries {
        let bars = try #require(row.strips.first { $0.name.plainText == effect.node.unredacted })
          .bars
        func style(at time: Int64) -> TimelineChart.BarStyle? {
          bars.last { $0.from <= time }?.shade
        }
        if effect.isCertainlyOverdue {
          let drawn = bars.filter { $0.shade == .wrong }.reduce(0) { $0 + $1.to - $1.from }
          let expected =
            drawn > 0
            ? " " + RoundedDuration(drawn, wholeSeconds: true).text(in: .en) : " late, because"
          #expect(text.contains(expected), "\(drawn) ms: \(text)")
        } else if text.contains("logs of \(effect.node) do not show") {
          // A deregistration may end the doubt a few seconds later.
          #expect(style(at: began + 4_000) == .unknown, "\(text)")
        } else if effect.state == .applied, let from = effect.interval?.from,
          let to = effect.interval?.to
        {
          #expect(
            bars.contains {
              $0.shade == .hidden && $0.from <= to && $0.to >= from
            }, "\(text)")
        }
      }
    }
  }

  @Test("an incident's chart is short and has no empty row", arguments: Fixture.all)
  func incidentCharts(_ fixture: Fixture) {
    for language in Language.allCases {
      let sections = sections(fixture.report, language)
      for case .picture(let chart) in sections.incidents.flatMap({
        IncidentChartBuilder(sections).chart(of: $0)
      }) {
        #expect(TextChartRenderer.lines(chart).count <= IncidentChartBuilder.maxIncidentChartLines)
        #expect(chart.nodes.allSatisfy { !$0.bars.isEmpty })
      }
    }
  }

  @Test("the delay per node includes an offline that never arrived")
  func visibilityDelays() {
    let delays = SyncDelays(Diagnosis(Fixture("clicked-node-behind").report)).allNodes
    #expect(delays.map(\.node) == ["node1", "node2", "node3"])
    #expect(delays.map(\.never.count) == [0, 0, 1])
    #expect(delays.map(\.unknownCount) == [0, 1, 0])
    #expect(delays.map { $0.slowest?.least ?? 0 > 45_000 } == [false, false, true])
  }

  @Test("a slowed link is named, but not the links of a cut or of a healthy cluster")
  func slowedLinks() {
    func text(_ name: String) -> String {
      MarkdownReport.render(SyncDelay(sections(Fixture(name).report)).blocks)
    }
    #expect(
      text("undone-by-peer").contains(
        /node1 to node3 slowed from \d+ ms to 0\.7 s, then failed 19 times/))
    for name in ["offline-one-node-behind", "healthy-1.4.1"] {
      #expect(text(name).contains("node1 → node2") && !text(name).contains("slowed"))
    }
  }

  @Test("the page has the summary after the chart, one time axis, and one incident for one cut")
  func page() throws {
    let sections = sections(Fixture("offline-one-node-behind").report)
    let summary = IncidentSummary(try #require(sections.incidents.first), sections)
    let page = HTMLReport.render(Diagnosis(sections.allFacts))
    let band = page.components(separatedBy: "</header>")[0]
    #expect(band.contains("<h1>\(HTMLReport.html(summary.title))</h1>"))
    let aroundSummary = page.components(separatedBy: HTMLReport.html(summary.text))
    #expect(aroundSummary.count == 2 && aroundSummary[0].contains("class=\"axis\""))
    #expect(Set(page.matches(of: /class="axis">.*/).map(\.output)).count == 1)
    #expect(page.contains("<title>\(Escaping.html(summary.title.plainText))</title></rect>"))
    let order = [
      "<div class=\"nodes\">", "Stale (peak ", "Missing (peak ", "Services with wrong lists",
    ]
    let positions = order.compactMap { page.range(of: $0)?.lowerBound }
    #expect(positions.count == order.count && positions == positions.sorted())
  }

  @Test(
    "an ordinary deployment is not drawn as a fault",
    arguments: ["rolling-deploy", "healthy-1.4.1"])
  func ordinaryDelays(_ name: String) {
    #expect(
      !HTMLReport.render(Diagnosis(Fixture(name).report)).contains("<rect class=\"wrong\" x="))
  }

  @Test("the page has key figures if there was an incident")
  func keyFigures() {
    let page = HTMLReport.render(Diagnosis(Fixture("clicked-node-behind").report))
    for figure in ["Failed calls</dt><dd>10<", "Services affected</dt><dd>1<", "of 3</dt><dd>1<"] {
      #expect(page.contains(figure))
    }
    #expect(!HTMLReport.render(Diagnosis(Fixture("healthy-2.3.2").report)).contains("<dl"))
  }

  @Test("the band is green only if nothing happened")
  func bandColor() {
    for (name, tone) in [("healthy-2.3.2", "shown"), ("stalled-node", "notice")] {
      #expect(
        HTMLReport.render(Diagnosis(Fixture(name).report)).contains("<header class=\"\(tone)\">"))
    }
  }

  @Test("a card that asks to put an instance online has the command")
  func onlineCommand() throws {
    let report = Fixture("offline-inherited").report
    let command = try #require(report.tasks.compactMap(\.command).first)
    #expect(command.contains("ip=10.0.1.21&port=8080&enabled=true"))
    #expect(HTMLReport.render(Diagnosis(report)).contains(Escaping.html(command.unredacted)))
  }
}
