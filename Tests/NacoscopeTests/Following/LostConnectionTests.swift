import Foundation
import Input
import Outputs
import Pipeline
import Primitives
import TestSupport
import Testing

/// Replays a fixture as three remote sources, one of which is not connected for a while.
private struct InterruptedReplay {
  /// The reports that were built while the analysis went on without the node.
  private(set) var duringGap: [Facts] = []
  private(set) var last = Facts()
  private(set) var lateCount = 0
  private(set) var raisedWait: Int64?

  /// `outage` is in ms since the first record.
  init(_ fixture: String, losing node: String, during outage: Range<Int64>) throws {
    let replayer = try FixtureReplayer(fixture)
    defer { replayer.remove() }
    let target = try replayer.target()
    func directory(_ name: String) -> Path { Path(target.appendingPathComponent(name).path) }
    var plan = RunOptions()
    plan.status = StatusQuery(all: true)
    plan.sources = replayer.nodes.map { name in
      var source = SourceArgument(node: name, path: "docker://\(name)")
      source.mirror = directory(name)
      return source
    }
    var run = LiveRun(plan, Analysis.patterns)
    var completeAt: Int64?
    var hash = 0
    try replayer.play(
      into: target, slice: 4_000, isWithheld: { $0.hasPrefix(node) && outage.contains($1) }
    ) { now in
      if !outage.contains(now) { completeAt = now }
      let states = replayer.nodes.map {
        MirrorState(
          directory: directory($0), completeAt: $0 == node ? completeAt : now,
          isConnected: $0 != node || completeAt == now)
      }
      run.updateMirrors(states, now: now)
      _ = run.poll(now: now)
      _ = run.poll(now: now + LiveRun.quietMs, written: [])
      lateCount += run.lateCount
      guard run.gapStart != nil, run.snapshot().hash != hash else { return }
      hash = run.snapshot().hash
      duringGap.append(run.report())
    }
    raisedWait = run.raisedWait
    last = run.finish(now: replayer.durationMs + 1_000)
  }
}

@Suite("Following a node whose connection is lost")
struct LostConnectionTests {
  @Test(
    "after a reconnect the run ends with the findings of a batch run, and no line was late",
    arguments: Sweep.cases(
      [
        ("node2", 30_000..<35_000, false), ("node3", 20_000..<70_000, true),
        ("node1", 0..<50_000, true),
      ] as [(String, Range<Int64>, Bool)], every: 3))
  func reconnect(node: String, outage: Range<Int64>, goesOnWithout: Bool) throws {
    let replay = try InterruptedReplay("stalled-node", losing: node, during: outage)
    let expected = Fixture("stalled-node").report
    #expect(replay.last.findings.map(\.id) == expected.findings.map(\.id))
    #expect(replay.last.nodeProblems.map(\.id) == expected.nodeProblems.map(\.id))
    #expect(replay.lateCount == 0 && replay.raisedWait == nil)
    #expect(replay.duringGap.isEmpty != goesOnWithout)
  }

  @Test(
    "the silence of a disconnected node is no finding, and its state is unknown",
    arguments: Sweep.cases(
      [
        ("healthy-2.3.2", "node3", 25_000), ("healthy-1.4.1", "node1", 30_000),
        ("healthy-2.3.2", "node1", 0), ("write-not-forwarded", "node1", 25_000),
      ] as [(String, String, Int64)], every: 3))
  func silence(fixture: String, node: String, from: Int64) throws {
    let replay = try InterruptedReplay(fixture, losing: node, during: from..<Int64.max)
    let expected = Fixture(fixture).report.findings.map(\.rule)
    for report in replay.duringGap + [replay.last] {
      // A replay creates a log with its first line, so a connected node may lack it for a while.
      let findings = report.findings.filter {
        $0.rule != "log-missing" || $0.nodes.affected == [InputText(node)]
      }
      #expect(Set(findings.map(\.rule)).subtracting(expected) == [])
      #expect(report.nodeProblems.map(\.kind) == [])
    }
    #expect(
      Set(replay.last.status?.instances.map { $0.nodes[InputText(node)]?.state } ?? []) == [
        .unknown
      ])
  }

  @Test("the other nodes are still judged")
  func others() throws {
    let replay = try InterruptedReplay("stalled-node", losing: "node2", during: 20_000..<Int64.max)
    let silent = replay.duringGap.flatMap(\.findings).filter { $0.rule == "node-silent" }
    #expect(Set(silent.flatMap(\.nodes.affected)) == ["node3"])
  }

  @Test("a node that its peers cannot reach either is reported, but not as paused")
  func unreachable() throws {
    let replay = try InterruptedReplay(
      "offline-one-node-behind", losing: "node3", during: 20_000..<Int64.max)
    #expect(
      replay.last.nodeProblems.map { [$0.kind?.rawValue] + $0.nodes.map(\.unredacted) } == [
        ["cut-off", "node3"]
      ])
  }

  @Test("a problem does not heal because its node's lines stop")
  func noFalseRecovery() throws {
    let report = try InterruptedReplay(
      "clicked-node-behind", losing: "node3", during: 95_000..<Int64.max
    ).last
    #expect(report.nodeProblems.filter { !$0.isOver }.map(\.kind) == [.portClosed])
    #expect(report.findings.filter { $0.rule == "sync-missing" }.map(\.healed) == [false])
    // The offline came 62 s after the first record.
    let lag = try #require(report.operations.flatMap(\.deliveries).first { $0.isOverdue })
    #expect(lag.isOngoing && lag.milliseconds <= 33_000)
  }
}
