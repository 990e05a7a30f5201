import Detectors
import Foundation
import Primitives
import Testing

@testable import Outputs
@testable import Wording

@Suite("The impact, cause, timeline and actions of real incidents")
struct IncidentPartsTests {
  private func parts(of report: Facts) throws -> String {
    let sections = Wording(Diagnosis(report), RenderOptions())
    let incident = try #require(sections.incidents.first)
    return IncidentChapter(incident: incident, wording: sections).parts(
      level: 2, .init(maxRows: 20)
    ).flatMap(\.phrases).map(\.plainText).joined(separator: " ")
  }

  @Test(
    "The timeline has the start of the cause, the operation, its effect and the recovery",
    arguments: Fixture.all)
  func timeline(_ fixture: Fixture) {
    let sections = Wording(Diagnosis(fixture.report), RenderOptions())
    for incident in PostMortem(sections).chapters.map(\.incident) {
      guard case .table(let table)? = IncidentTimeline(incident, sections).blocks.first else {
        Issue.record("no timeline")
        continue
      }
      let times = table.rows.map(\.[0].plainText)
      #expect(times == times.sorted() && times.count <= IncidentTimeline.maxRows)
      // A row for several nodes has the time of the first.
      func hasRow(at time: Int64?, orEarlierBy seconds: Int64 = 0) -> Bool {
        guard let time else { return true }
        return (0...seconds).contains {
          times.contains(sections.clock.second(time - $0 * 1_000).plainText)
        }
      }
      #expect(hasRow(at: incident.nodeProblems.first?.interval.from))
      #expect(hasRow(at: incident.nodeProblems.filter(\.isOver).compactMap(\.interval.to).max()))
      #expect(hasRow(at: incident.findings.compactMap(\.calls?.first).min()))
      let end = sections.facts.span.to.map { sections.clock.second($0).plainText }
      #expect(times.allSatisfy { $0 <= end ?? "" })
      if incident.harm.isWidespread {
        #expect(hasRow(at: incident.harm.rows.interval.from))
        #expect(!incident.harm.isOver || hasRow(at: incident.harm.rows.interval.to))
        continue
      }
      guard let operation = incident.operations.first, incident.host == nil else { continue }
      #expect(hasRow(at: operation.began))
      let applied = operation.deliveries.filter { $0.state == .applied }
      #expect(hasRow(at: applied.compactMap(\.interval?.to).min(), orEarlierBy: 3))
      let healed = sections.wrongListings(after: operation).compactMap(\.periods.last?.to).max()
      #expect(hasRow(at: healed, orEarlierBy: 3))
    }
  }

  private static let facts: [String: [String]] = [
    "offline-one-node-behind": [
      "cut-0 stopped or offline, but listed 10.0.4.1:8080 (1 of 1) node3 57 s 10.77.0.104",
      "only from the Raft leader",
      "Ruled out: the 23 heartbeats",
      "07:13:13 node3 drops 10.0.4.1:8080, because no heartbeat",
      "07:13:54 node3 lists 10.0.4.1:8080 again, without its offline state",
      "Find out whether the network of node3 failed or its host was overloaded",
    ],
    "clicked-node-behind": [
      "Consumer app-web wrongly listed", "app-web logged 10 failed calls",
      "Even the node that receives an offline", "in the console of node3",
      "because it has deregistered",
    ],
    "heartbeat-after-offline-2.3.2": [
      "10.0.1.21:8080 (1 of 1) all 22 s so far", "Ruled out: slow sync",
      "07:05:01 a heartbeat brings",
    ],
    "failed-calls": [
      "45 from app-web, 6 from app-gateway", "keeps using its last list",
      "05:19:09 app-web notices that it has lost", "Actions Check the network",
    ],
    "offline-record-expired": ["node3 served no clients for", "07:16:22 node3 stops"],
  ]

  @Test(
    "The parts name the victims, the mechanism and the next step", arguments: facts.keys.sorted())
  func content(_ name: String) throws {
    let text = try parts(of: Fixture(name).report)
    for fact in Self.facts[name] ?? [] { #expect(text.contains(fact), "\(fact)") }
  }

  @Test("A service with only offline instances has an impact, a row and a command")
  func allOffline() throws {
    let service =
      "Service{namespace='public', group='DEFAULT_GROUP', name='pay', ephemeral=true, revision=0}"
    let files: [String: [String]] = [
      "access_log.2026-03-02.log": [4, 5].map {
        "10.9.0.9 - - [02/Mar/2026:10:0\($0):00 +0800] \"PUT /nacos/v1/ns/instance?serviceName=pay&ip=10.9.0.\($0)&port=81&enabled=false HTTP/1.1\" 200 2 3 curl/8.0.0 -"
      },
      "alipay-jraft.log": [
        "2026-03-02 09:58:00,000 INFO Node <naming_service_metadata/10.9.0.1:7848> term 1 start preVote."
      ],
      "naming-server.log": [4, 5].map {
        "2026-03-02 10:00:0\($0),100 INFO Client change for service \(service), 10.9.0.\($0):81#true"
      } + ["2026-03-02 10:07:00,000 INFO Client connection 10.9.0.7:81#true connect"],
      "naming-push.log": [("00:05", 2), ("04:00", 1), ("05:00", 0)].map {
        "2026-03-02 10:\($0),700 INFO [PUSH-SUCC] 3ms, all delay time 600ms, SLA 600ms, \(service), originalSize=2, DataSize=\($1), target=10.9.0.8"
      },
    ]
    let report = try ScratchDirectory.with { folder in
      for (name, lines) in files {
        try Data((lines.joined(separator: "\n") + "\n").utf8).write(
          to: folder.appendingPathComponent(name))
      }
      return Analysis().report(words: [folder.path])
    }
    let command = try #require(report.unresolvedIssues.first?.command)
    #expect(command.contains("ip=10.9.0.5&port=81&enabled=true"))
    #expect(HTMLReport.render(Diagnosis(report)).contains(Escaping.html(command.unredacted)))
    let text = try parts(of: report)
    for fact in ["No instance of pay has been online", "pay has no instance online any more"] {
      #expect(text.contains(fact))
    }
    let markdown = MarkdownReport.render(Diagnosis(report))
    let opening = try #require(markdown.components(separatedBy: "## Summary").first)
    #expect(opening.replacing("`", with: "").contains("does that for 10.9.0.5:81"), "\(opening)")
  }

  @Test("The usual cause of an error is the opening of its text", arguments: Fixture.all)
  func noLogText(_ fixture: Fixture) {
    for error in fixture.report.findings where error.isLoggedError {
      let cause = error.usualCause?.en ?? "?"
      #expect(error.text.en.contains(cause) && !cause.contains("innermost exception is"))
    }
  }
}
