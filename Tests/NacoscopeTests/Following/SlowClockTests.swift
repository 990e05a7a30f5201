import Foundation
import Input
import Pipeline
import Testing

@Suite("Following nodes whose clocks differ")
struct SlowClockTests {
  @Test("the wait grows once by the difference, and then no line is late")
  func slowClock() throws {
    let replayer = try FixtureReplayer("healthy-2.3.2", delays: ["node3": 25_000])
    defer { replayer.remove() }
    let target = try replayer.target()
    var plan = RunOptions()
    plan.clocks = ["node1": 0, "node2": 0, "node3": -25_000]
    plan.sources = replayer.nodes.map {
      SourceArgument(node: $0, path: target.appendingPathComponent($0).path)
    }
    var run = LiveRun(plan, Analysis.patterns)
    var settledTimes: [Int64] = []
    try replayer.play(into: target, slice: 2_000) { now in
      _ = run.poll(now: now)
      _ = run.poll(now: now + LiveRun.quietMs, written: [])
      if run.hasSettled(now: now) { settledTimes.append(run.reached) }
    }
    let (wait, lateCount) = (run.raisedWait, run.lateCount)
    #expect(wait == 37_000)
    #expect(lateCount == 0)
    #expect(!settledTimes.isEmpty && settledTimes == settledTimes.sorted())
  }
}
