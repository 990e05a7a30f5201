import Detectors
import Foundation
import Primitives
import Testing

@testable import Outputs

@Suite("Maintenance is a notice, unless it does harm or a member stays away")
struct MaintenanceTests {
  private func titles(_ report: Facts) -> [String] {
    FindingGroup.all(in: Diagnosis(report)).map {
      "\($0.incident.severity) \($0.title.text(in: .en).unredacted)"
    }
  }

  @Test("a rolling restart gives its progress, and then from when deploys are safe")
  func rollingRestart() throws {
    try ScratchDirectory.with { folder in
      let root = try Recording.capture("genuine", "2.2.3", "rolling-restart").write(to: folder)
      let midway = Recording.report(of: root, until: "2026-12-19 07:56:00")
      #expect(titles(midway) == ["notice Rolling restart: 1 of 3 nodes done"])
      #expect(
        midway.tasks.map(\.isCertain) == [false] && Diagnosis(midway).severities.all == .notice)
      let whole = Recording.report(of: root)
      // HTTP instances that send their heartbeats to a single node expire while it is away.
      #expect(
        titles(whole).first?.hasPrefix("critical Rolling restart: 3 of 3 nodes done; 8 instances")
          == true)
      #expect(whole.nodeProblems.allSatisfy { $0.minSeverity == .notice })
      let sections = Wording(Diagnosis(whole), RenderOptions())
      let summary = IncidentSummary(try #require(sections.incidents.first), sections)
      #expect(summary.text.plainText.contains("Deploys are safe again from 08:00:23."))
    }
  }

  @Test(
    "members that leave are one notice until an instance is hurt; a restart that hurts is critical"
  )
  func scaleIn() throws {
    try ScratchDirectory.with { folder in
      let root = try Recording.capture("wild", "2.5.1", "five-nodes").write(to: folder)
      let all = titles(Recording.report(of: root, until: "2027-01-01 17:40:15"))
      #expect(all.contains("notice node5 left the cluster"), "\(all)")
      // At 17:40:16 a former client of node5 deregisters, and all nodes keep its earlier connection.
      let later = titles(Recording.report(of: root, until: "2027-01-01 17:40:45"))
      #expect(
        later.contains {
          $0.hasPrefix("critical node4 and node5 are leaving the cluster; 2 instances affected")
        },
        "\(later)")
      #expect(!all.contains { $0.contains("raft group") || $0.contains("refused") }, "\(all)")
      #expect(all.count { $0.hasPrefix("critical Rolling restart: 5 of 5 nodes done; ") } == 1)
    }
  }

  /// Stops nodes in good order, which their peers then miss until the logs end at second 450.
  private func stopped(_ nodes: [Int], at second: Int) throws -> Facts {
    var logs = WrittenCluster()
    for node in nodes {
      logs.stop(node, at: second)
      for peer in 1...3 where !nodes.contains(peer) { logs.fail(peer, node, (second + 2)...450) }
    }
    return try logs.recording.analysed().report
  }

  @Test(
    "an orderly stop is to check at first, and a warning to act on once a start would have ended")
  func staysAway() throws {
    let early = try stopped([2], at: 330)
    #expect(titles(early) == ["notice 10.0.0.2 was shut down"])
    #expect(early.tasks.map(\.isCertain) == [false])
    let late = try stopped([2], at: 200)
    #expect(titles(late) == ["warning 10.0.0.2 is down"])
    #expect(late.tasks.map(\.isCertain) == [true])
  }

  @Test("orderly stops that leave no majority are critical")
  func lostMajority() throws {
    let all = titles(try stopped([2, 3], at: 380))
    #expect(all.count == 1 && all[0].hasPrefix("critical The majority is down"), "\(all)")
  }
}
