import Foundation
import Input
import Outputs
import Pipeline
import Primitives
import Remote
import Testing

@testable import Console
@testable import Following
@testable import nacoscope

/// Replays a healthy cluster, of which a directory is moved away for a while.
private final class VanishingReplay {
  /// Each alert as `RULE NODE`, and with `healed` if the connection is back.
  private(set) var alerts: [String] = []
  /// The alerts when the directory had been gone for a little less than a minute.
  private(set) var earlyAlerts: [String] = []
  /// The reports while the directory was gone.
  private(set) var duringLoss: [Facts] = []
  private(set) var last = Facts()
  private(set) var lateCount = 0

  /// `path` is relative to the source, and `outage` is in ms since the first record.
  init(losing path: String, during outage: Range<Int64>) throws {
    let replayer = try FixtureReplayer("healthy-2.3.2")
    defer { replayer.remove() }
    let target = try replayer.target()
    let place = path.isEmpty ? target : target.appendingPathComponent(path)
    let away = target.appendingPathExtension("away")
    let environment = ProcessEnvironment(
      words: [], environment: { _ in nil }, out: { _ in true }, err: { _ in })
    var plan = RunOptions()
    plan.sources = [SourceArgument(node: nil, path: target.path)]
    let live = LiveSession(plan, Analysis.patterns, FollowSettings(), environment)
    var reporter = ConnectionReporter(
      FollowSession(
        reportChange: { _ in true }, publish: { _ in }, shouldStop: { false },
        alertConnection: { [unowned self] finding, _ in
          let words = [finding.rule] + finding.nodes.affected.map(\.unredacted)
          alerts.append((words + (finding.healed == true ? ["healed"] : [])).joined(separator: " "))
        }, processEnvironment: environment))
    var loss: (now: Int64, wall: Int64)?
    func step(at now: Int64) {
      for time in [now, now + LiveRun.quietMs] { _ = live.poll(now: time) }
      lateCount += live.run.lateCount
      if loss == nil, let since = live.disconnected.first?.since { loss = (now, since) }
      // The fixture is too short for a minute of log time and a return.
      let goneMs = loss.map { 2 * (now - $0.now) } ?? 0
      _ = reporter.update(
        disconnected: live.disconnected, among: live.connections, wall: (loss?.wall ?? 0) + goneMs
      ) { live.report() }
      if goneMs < 60_000, loss != nil { earlyAlerts = alerts }
    }
    var isAway = false
    try replayer.play(
      into: target, slice: 4_000, isWithheld: { file, _ in isAway && file.hasPrefix(path) }
    ) { now in
      if isAway != outage.contains(now) {
        try? FileManager.default.moveItem(at: isAway ? away : place, to: isAway ? place : away)
        isAway.toggle()
        // What was withheld is written with the next slice.
        if !isAway { return }
      }
      step(at: now)
      if isAway { duringLoss.append(live.report()) }
    }
    last = live.finish()
  }
}

@Suite("Following a node whose log directory vanishes")
struct VanishedNodeTests {
  private static let cases: [(String, [String])] = [
    ("node2", ["node2"]), ("", ["node1", "node2", "node3"]),
  ]

  private func isAllClear(_ report: Facts) -> Bool {
    ShortAnswerText.verdict(Diagnosis(report), RenderOptions()).contains("wrong in these logs")
  }

  @Test("it is no all-clear at once, and an alert after a minute", arguments: cases)
  func vanishes(path: String, nodes: [String]) throws {
    let replay = try VanishingReplay(losing: path, during: 20_000..<Int64.max)
    #expect(replay.earlyAlerts == [] && replay.alerts == nodes.map { "not-connected \($0)" })
    for report in replay.duringLoss + [replay.last] {
      #expect(report.disconnectedNodes.map(\.unredacted) == nodes && !isAllClear(report))
      #expect(report.nodeProblems.isEmpty && report.findings.allSatisfy { $0.severity < .warning })
    }
    #expect(ExitStatus(reading: replay.last) == .incomplete)
  }

  @Test(
    "when it returns, the alert ends and the result is that of a batch run", arguments: cases,
    [Int64(24_000), 64_000])
  func returns(loss: (path: String, nodes: [String]), at end: Int64) throws {
    let replay = try VanishingReplay(losing: loss.path, during: 20_000..<end)
    let alerts = end < 50_000 ? [] : loss.nodes.map { "not-connected \($0)" }
    #expect(replay.alerts == alerts + alerts.map { "\($0) healed" })
    #expect(replay.last.findings.map(\.id) == Fixture("healthy-2.3.2").report.findings.map(\.id))
    #expect(isAllClear(replay.last) && ExitStatus(reading: replay.last) == .finished)
    #expect(replay.lateCount == 0 && !replay.duringLoss.isEmpty)
  }
}
