import Events
import Foundation
import Input
import Outputs
import Primitives
import Testing

@testable import Pipeline

@Suite("A step of a clock is corrected and reported once")
struct ClockStepRunTests {
  struct Step: Sendable {
    var node: Int
    var second: Int
    var sizeMs: Int
  }

  private static let seconds = 300
  private static let cases: [[Step]] = [
    [Step(node: 3, second: 150, sizeMs: 45_000)], [Step(node: 1, second: 150, sizeMs: -45_000)],
    [
      Step(node: 2, second: 120, sizeMs: 6_000), Step(node: 3, second: 170, sizeMs: 200_000),
      Step(node: 2, second: 220, sizeMs: -20_000),
    ],
  ]

  private static func stamp(_ ms: Int) -> String {
    String(format: "2026-11-23 07:%02d:%02d,%03d", 10 + ms / 60_000, ms / 1_000 % 60, ms % 1_000)
  }

  /// Appends what three nodes log in some seconds: a timer line every 3 s, and a sync each.
  private func write(_ seconds: Range<Int>, _ steps: [Step], to folder: URL) throws {
    var texts: [String: String] = [:]
    for second in seconds {
      func add(_ node: Int, _ log: String, _ ms: Int, _ message: String) {
        let ahead = steps.filter { $0.node == node && $0.second <= second }.map(\.sizeMs).reduce(
          0, +)
        let stamp = Self.stamp(second * 1_000 + ms + ahead)
        texts["node\(node)/\(log).log", default: ""] += "\(stamp) INFO \(message)\n\n"
      }
      for node in 1...3 {
        if second % 3 == 1 {
          add(node, "plugin-control-connection", 0, "Connection check task start")
          add(
            node, "plugin-control-connection", 0,
            "ConnectionMetrics, totalCount = 2, detail = {long_connection=2, long_polling=0}")
        }
        let key =
          "DistroKey{resourceKey='10.0.\(node).\(second % 250):8080#true', "
          + "resourceType='Nacos:Naming:v2:ClientData', targetServer='10.77.0.\(node % 3 + 1):8848'}"
        add(node, "protocol-distro", node * 100, "[DISTRO-START] DistroSyncChangeTask for \(key)")
        add(
          node % 3 + 1, "protocol-distro", node * 100 + 2,
          "[DISTRO] Receive distro data type: CHANGE, key: \(key)")
        add(node, "protocol-distro", node * 100 + 4, "[DISTRO-END] \(key) result: true")
      }
    }
    for (path, text) in texts {
      let file = folder.appendingPathComponent(path)
      if !FileManager.default.fileExists(atPath: file.path) {
        try FileManager.default.createDirectory(
          at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
        try Data().write(to: file)
      }
      let handle = try FileHandle(forWritingTo: file)
      try handle.seekToEnd()
      try handle.write(contentsOf: Data(text.utf8))
      try handle.close()
    }
  }

  private func plan(_ folder: URL) -> RunOptions {
    var plan = RunOptions()
    plan.zones = ["": 480]
    plan.sources = (1...3).map { SourceArgument(folder.appendingPathComponent("node\($0)").path) }
    return plan
  }

  private func others(_ report: Facts) -> [String] {
    report.findings.map(\.rule).filter { $0 != "clock-step" && $0 != "log-missing" }
  }

  private func check(_ report: Facts, _ steps: [Step]) {
    let found = report.findings.filter { $0.rule == "clock-step" }
    let expected = steps.map { "node\($0.node) was set \($0.sizeMs < 0 ? "back" : "forward")" }
    #expect(found.count == steps.count && found.allSatisfy { $0.verdict == .proved })
    #expect(expected.allSatisfy { text in found.contains { $0.title.en.contains(text) } })
    #expect(others(report) == [] && report.nodeProblems.isEmpty && report.late.isEmpty)
    #expect(report.nodes.allSatisfy { abs($0.clock?.appliedMs ?? .max) < 10 })
  }

  @Test("in batch, with the lines as they were written", arguments: cases)
  func batch(_ steps: [Step]) throws {
    try ScratchDirectory.with { folder in
      try write(0..<Self.seconds, steps, to: folder)
      var run = BatchRun(plan(folder), Analysis.patterns)
      let report = run.run()
      check(report, steps)
      let next = (steps[0].second...).first { $0 % 3 == 1 } ?? 0
      let written = Self.stamp(next * 1_000 + steps[0].sizeMs)
      #expect(report.evidence.all.contains { $0.written == written })
    }
  }

  @Test("before the analysis begins, so that it reads the logs once")
  func scouted() throws {
    let steps = [
      Step(node: 3, second: 100, sizeMs: 45_000), Step(node: 3, second: 400, sizeMs: -45_000),
    ]
    try ScratchDirectory.with { folder in
      try write(0..<600, steps, to: folder)
      var run = BatchRun(plan(folder), Analysis.patterns)
      #expect(run.plan.clockSteps["node3"]?.map(\.sizeMs) == [45_000, -45_000])
      check(run.run(), steps)
    }
  }

  @Test("while following, without a false finding in between", arguments: cases)
  func follow(_ steps: [Step]) throws {
    try ScratchDirectory.with { folder in
      try write(0..<90, steps, to: folder)
      var run = LiveRun(plan(folder), Analysis.patterns)
      _ = run.poll(now: 89_000)
      for second in stride(from: 90, to: Self.seconds, by: 2) {
        try write(second..<second + 2, steps, to: folder)
        let now = Int64(second + 1) * 1_000
        _ = run.poll(now: now)
        _ = run.poll(now: now + LiveRun.quietMs, written: [])
        let hasSettled = run.hasSettled(now: now + LiveRun.quietMs)
        let since = steps.map { second - $0.second }
        #expect(hasSettled || since.contains { (0..<14).contains($0) }, "at \(second) s")
        guard hasSettled, since.contains(where: { (0..<30).contains($0) }) else { continue }
        let report = run.report()
        #expect(others(report) == [], "at \(second) s")
      }
      let wait = run.raisedWait
      #expect(wait == nil)
      check(run.finish(now: Int64(Self.seconds) * 1_000), steps)
    }
  }
}
