import Cluster
import Detectors
import Input
import Primitives
import Testing

@testable import Diagnosis
@testable import Outputs
@testable import Samples
@testable import Wording

@Suite("status passes an expectation only without doubt")
struct StatusVerdictTests {
  private static let end: Int64 = 1_790_000_000_000

  /// An instance whose states began 10 s before the end.
  private func row(
    _ states: [ListingState], port: Int? = 9000, consumer: ListingState? = nil
  ) -> ClusterStatus.Row {
    var row = ClusterStatus.Row()
    row.subject = Facts.Subject(service: "billing", ip: "10.4.0.7", port: port)
    for (name, state) in zip(["east", "west"], states) {
      row.nodes[InputText(name)] = .init(state: state, since: Self.end - 10_000)
    }
    row.consumers["shop"] = consumer.map { .init(state: $0, since: Self.end - 4_000, node: "west") }
    return row
  }

  private func report(_ rows: ClusterStatus.Row...) -> Facts {
    var status = ClusterStatus()
    (status.at, status.nodes, status.instances) = (Self.end, ["east", "west"], rows)
    status.areMembersKnown = true
    var log = Facts.LogCoverage()
    (log.log, log.records) = ("naming-server", 500)
    var report = Facts()
    report.status = status
    report.nodes = status.nodes.map { name in
      var node = Facts.Node()
      (node.id, node.logs) = (name, [log])
      return node
    }
    return report
  }

  private func verdict(
    _ report: Facts, _ goal: StatusExpectation.Goal = .offline,
    of address: InputText = "10.4.0.7:9000", settleMs: Int64 = 0
  ) -> StatusVerdict {
    StatusVerdict(
      report, StatusQuery(what: address), expecting: .init(goal, of: address, settleMs: settleMs))
  }

  @Test(
    "one node or consumer decides",
    arguments: [
      (.online, .no, .yes), (.unhealthy, .no, .no), (.offline, .yes, .no), (.gone, .yes, .no),
      (.hidden, .yes, .no), (.unknown, .unknown, .unknown),
    ] as [(ListingState, StatusOutcome, StatusOutcome)])
  func states(state: ListingState, offline: StatusOutcome, online: StatusOutcome) {
    #expect(verdict(report(row([.offline, state]))).outcome == offline)
    #expect(verdict(report(row([.offline, .gone], consumer: state))).outcome == offline)
    #expect(verdict(report(row([.online, state])), .online).outcome == online)
    #expect(verdict(report(row([.online, .online], consumer: state)), .online).outcome == online)
  }

  @Test("incomplete input never passes, but a listing is still reported")
  func doubts() {
    let defects: [(inout Facts) -> Void] = [
      { $0.status?.membersWithoutLogs = ["10.4.9.3:8848"] }, { $0.shutdown = Self.end },
      { $0.inputProblems = [.init("west/naming-push.log", .error(Bilingual("unreadable")))] },
      { $0.nodes = [] }, { $0.status?.areMembersKnown = false },
    ]
    for apply in defects {
      var (dropped, listed) = (report(row([.gone, .gone])), report(row([.gone, .online])))
      apply(&dropped)
      apply(&listed)
      #expect(verdict(dropped).outcome == .unknown && verdict(dropped).doubts.count == 1)
      #expect(verdict(listed).outcome == .no && verdict(listed).waitingFor == ["west"])
    }
  }

  @Test(
    "a name that is not the instance's address does not pass",
    arguments: ["10.4.0.7:900", "10.4.0.70", "billing", "east"])
  func typo(address: InputText) {
    #expect(verdict(report(row([.gone, .gone])), of: address).outcome == .unknown)
  }

  @Test("an IP stands for all its instances, and a port that is not logged proves nothing")
  func ports() {
    let (gone, unnamed) = (row([.gone, .gone]), report(row([.gone, .gone], port: nil)))
    let two = report(gone, row([.online, .online], port: 9001))
    #expect(verdict(two).outcome == .yes && verdict(two, of: "10.4.0.7").outcome == .no)
    #expect(verdict(unnamed).outcome == .unknown)
    #expect(verdict(unnamed, of: "10.4.0.7").outcome == .yes)
    #expect(verdict(report(gone, row([.online, .online], port: nil))).outcome == .no)
  }

  @Test("settling starts when the last consumer drops the instance")
  func settling() {
    var report = report(row([.offline, .offline], consumer: .hidden))
    #expect(verdict(report, settleMs: 4_000).outcome == .yes)
    #expect(verdict(report, settleMs: 4_001).outcome == .no)
    #expect(verdict(report).callsUntil == Self.end + 31_000)
    report.status?.instances[0].nodes["east"]?.since = nil
    #expect(verdict(report, settleMs: 1).outcome == .unknown)
  }

  @Test("without an expectation, a disagreement fails and a filter must match")
  func agreement() {
    func outcome(_ report: Facts) -> StatusOutcome {
      StatusVerdict(report, StatusQuery(service: "billing"), expecting: nil).outcome
    }
    #expect(outcome(report(row([.offline, .gone], consumer: .hidden))) == .yes)
    #expect(outcome(report(row([.offline, .offline], consumer: .online))) == .no)
    #expect(outcome(report()) == .unknown)
  }

  @Test("every format is masked, escaped and recognised as output", arguments: [Language.en, .zh])
  func formats(language: Language) {
    var hostile = row([.offline, .online], consumer: .online)
    hostile.subject.service = "a\u{1B}[2Jb"
    hostile.lastChange = .init(at: Self.end, kind: .offline, sender: "10.4.5.5", node: "east")
    var options = RenderOptions()
    (options.language, options.mask) = (language, AddressMask())
    let document = StatusDocument(report(hostile), verdict(report(hostile)), options)
    for text in [document.text, document.markdown, String(decoding: document.json, as: UTF8.self)] {
      #expect(text.contains("shop") && !text.contains("10.4.") && !text.contains("\u{1B}"))
      #expect(ToolOutputKind(head: Array(text.utf8)[...]) == .status)
    }
  }

  @Test("on a narrow terminal the last change moves below its row")
  func narrow() {
    var changed = row([.offline, .online])
    changed.lastChange = .init(at: Self.end, kind: .offline, sender: "10.4.5.5", node: "east")
    var options = RenderOptions()
    (options.wraps, options.width) = (true, 64)
    let text = StatusDocument(report(changed), verdict(report(changed)), options).text
    #expect(text.contains("offline  ONLINE\n") && text.contains("by 10.4.5.5 through east"))
    #expect(text.split(separator: "\n").allSatisfy { $0.count <= 64 })
  }

  @Test("a change that a node has not applied counts although no line names the instance")
  func unnamedLag() {
    func verdict(
      _ query: StatusQuery, isCertain: Bool = true, states: [ListingState] = [.online, .online]
    ) -> StatusVerdict {
      var report = report(row(states))
      report.unresolvedIssues = [
        .init(
          .offlineNotApplied, reason: .neverArrived, isCertain: isCertain,
          subject: .init(service: "billing"), nodes: ["west"])
      ]
      return StatusVerdict(report, query, expecting: nil)
    }
    let all = verdict(StatusQuery())
    #expect(all.outcome == .no && all.headline.en == "The nodes disagree about 1 instance.")
    #expect(
      all.doubts.map(\.en) == [
        "billing is still online on west, which has not applied the offline."
      ])
    #expect(verdict(StatusQuery(service: "billing")).outcome == .no)
    for doubtful in [
      verdict(StatusQuery(), isCertain: false), verdict(StatusQuery(what: "10.4.0.7")),
    ] {
      #expect(doubtful.outcome == .yes && doubtful.headline.en == "The nodes may disagree.")
    }
    // The row that differs is that instance.
    let named = verdict(StatusQuery(), states: [.offline, .online])
    #expect(named.headline.en == "The nodes disagree about 1 instance." && named.doubts.isEmpty)
  }

  @Test("disputed rows come first, and rows that are only unknown are counted unless asked for")
  func ranking() {
    let report = report(
      row([.unknown, .online], port: 1), row([.unknown, .offline], port: 2),
      row([.online, .gone], port: 3))
    func document(_ query: StatusQuery) -> StatusDocument {
      StatusDocument(report, StatusVerdict(report, query, expecting: nil), RenderOptions())
    }
    let plain = document(StatusQuery())
    #expect(plain.status.instances.map(\.subject.port) == [3, 2])
    #expect(plain.text.contains("1 more instance has an unknown state"))
    #expect(String(decoding: plain.json, as: UTF8.self).contains("10.4.0.7:1"))
    for query in [StatusQuery(all: true), StatusQuery(service: "billing")] {
      #expect(document(query).status.instances.map(\.subject.port) == [3, 2, 1])
    }
  }

  @Test("Not yet names for each service only the nodes that list the instance there")
  func severalServices() {
    var other = row([.online, .online])
    other.subject.service = "stock"
    let report = report(row([.offline, .online]), other)
    let text = StatusDocument(report, verdict(report), RenderOptions()).text
    #expect(
      text.contains("west still lists 10.4.0.7:9000 in billing. east, west list it in stock."))
  }
}
