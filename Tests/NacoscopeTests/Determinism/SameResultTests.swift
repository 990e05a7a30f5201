import Foundation
import Input
import Outputs
import Pipeline
import TestSupport
import Testing

@Suite("The same logs give the same report, however they are given")
struct SameResultTests {
  static let some = Sweep.cases(
    [
      "heartbeat-after-offline", "offline-one-node-behind", "undone-by-peer", "write-not-forwarded",
      "clock-skew", "zone-mixed",
    ], keeping: ["clock-skew"]
  ).map(Fixture.init)

  @Test("any order of arguments: the same bytes", arguments: some)
  func order(_ fixture: Fixture) throws {
    let words = fixture.nodes.map { "\($0)=\(fixture.directory.path)/\($0)" }
    let first = try lines(words)
    for seed in Sweep.cases(UInt64(1)...4, keeping: [1]) {
      var random = SeededRandomGenerator(seed)
      let shuffled = try lines(words.shuffled(using: &random))
      #expect(CommandReport.difference(shuffled, first) == nil, "seed \(seed)")
    }
    #expect(CommandReport.difference(try lines(words.reversed()), first) == nil)
  }

  @Test("any order of single files: the same bytes")
  func files() throws {
    let fixture = Fixture("offline-forgotten")
    let words = fixture.nodes.flatMap { node in
      Fixture.logs(in: fixture.directory.appendingPathComponent(node)).map { "\(node)=\($0.path)" }
    }
    let first = try lines(words)
    for seed in Sweep.cases(UInt64(1)...6, keeping: [1]) {
      var random = SeededRandomGenerator(seed)
      let shuffled = try lines(words.shuffled(using: &random))
      #expect(CommandReport.difference(shuffled, first) == nil, "seed \(seed)")
    }
  }

  @Test("the same file twice counts once")
  func twice() {
    let fixture = Fixture("delete-had-no-effect")
    let words = fixture.nodes.map { "\($0)=\(fixture.directory.path)/\($0)" }
    let reports = [words + words, words].map { JSONReport.bytes(Analysis().report(words: $0)) }
    #expect(reports[0] == reports[1])
  }

  // No option sets the read size, so the tests that vary it analyse in this process, also in a full run.
  @Test("any read size: the same bytes", arguments: some)
  func readSize(_ fixture: Fixture) {
    let whole = JSONReport.bytes(fixture.report)
    for size in Sweep.cases([64, 997, 4_096, 65_536, 1 << 18], keeping: [64, 4_096]) {
      var analysis = Analysis()
      analysis.readSize = size
      #expect(JSONReport.bytes(analysis.report([fixture.directory])) == whole, "\(size) bytes")
    }
  }

  @Test("any number of threads: the same bytes", arguments: some)
  func threads(_ fixture: Fixture) {
    let whole = JSONReport.bytes(fixture.report)
    for (threads, size) in Sweep.cases([(2, 4_096), (2, 65_536), (3, 997), (9, 997)], every: 3) {
      var analysis = Analysis()
      analysis.threads = threads
      analysis.readSize = size
      #expect(
        JSONReport.bytes(analysis.report([fixture.directory])) == whole,
        "\(threads) threads, \(size) bytes")
    }
  }

  /// The handling of a late record depends on the merged timeline's position, which thread timing must not affect.
  @Test("records that come late: the same bytes with any number of threads, each time")
  func lateRecords() throws {
    try Fixture("undone-by-peer").withCopy { copy in
      for log in Fixture.logs(in: copy) where log.pathExtension == "log" {
        var lines = try Data(contentsOf: log).split(
          separator: 0x0A, omittingEmptySubsequences: false)
        // Move every ninth line towards the end of the log, so that it is minutes late.
        for index in stride(from: 3, to: lines.count / 2, by: 9) {
          lines.insert(lines.remove(at: index), at: lines.count * 3 / 4)
        }
        try Data(lines.joined(separator: [0x0A])).write(to: log)
      }
      let plan = { (threads: Int) in
        var analysis = Analysis()
        analysis.readSize = 997
        analysis.threads = threads
        return analysis.report([copy])
      }
      let alone = plan(1)
      let late = alone.late.reduce(0) { $0 + $1.count }
      #expect(late > 0)
      let whole = JSONReport.bytes(alone)
      for round in Sweep.cases(0..<16, keeping: [1, 3]) {
        let isSame = JSONReport.bytes(plan(1 + round % 4)) == whole
        #expect(isSame, "\(1 + round % 4) threads, run \(round)")
      }
    }
  }

  @Test("a run that is stopped ends its threads, wherever they are")
  func stopped() {
    let fixture = Fixture("write-not-forwarded")
    for rounds in 0..<2 {
      var plan = RunOptions()
      plan.sources = [SourceArgument(fixture.directory.path)]
      plan.readSize = 256
      plan.threads = 3
      var run = BatchRun(plan, Analysis.patterns)
      var asked = 0
      _ = run.run { _ in
        asked += 1
        return asked <= rounds
      }
      #expect(asked == rounds + 1)
    }
  }

  @Test("rotated logs give the same report, except for file positions", arguments: some)
  func rotated(_ fixture: Fixture) throws {
    for seed in Sweep.cases(UInt64(1)...3, keeping: [1]) {
      try fixture.withCopy { copy in
        var random = SeededRandomGenerator(seed)
        for log in Fixture.logs(in: copy) where log.pathExtension == "log" {
          try rotate(log, &random)
        }
        let cut = comparableLines(try CommandReport(copy))
        let whole = comparableLines(try CommandReport.original(fixture))
        #expect(CommandReport.difference(cut, whole) == nil, "seed \(seed)")
      }
    }
  }

  private func lines(_ words: [String]) throws -> [String] { try CommandReport(words).lines() }

  /// Splits a log at up to two record boundaries into `x.log.1` and so on, as size-based rotation does.
  private func rotate(_ log: URL, _ random: inout SeededRandomGenerator) throws {
    let data = [UInt8](try Data(contentsOf: log))
    let isAccess = log.path.contains("/access/")
    let year = Array("2026-".utf8)
    var starts: [Int] = []
    for at in 1..<max(data.count - 5, 1) where data[at - 1] == 0x0A {
      if isAccess || (data[at] == year[0] && Array(data[at..<at + 5]) == year) { starts.append(at) }
    }
    guard starts.count > 8 else { return }
    let cuts = [starts.randomElement(using: &random), starts.randomElement(using: &random)]
      .compactMap { $0 }
    let edges = ([0] + Set(cuts).sorted() + [data.count])
    for (index, (from, to)) in zip(edges, edges.dropFirst()).enumerated() {
      let age = edges.count - 2 - index
      let file = age == 0 ? log : URL(fileURLWithPath: "\(log.path).\(age)")
      try Data(data[from..<to]).write(to: file)
    }
  }

  /// The lines of the JSON report, without the parts that depend on file names and positions.
  private func comparableLines(_ report: CommandReport) -> [String] {
    report.lines(without: ["evidence", "skipped", "coverage"]).map {
      $0.hasPrefix("    {\"id\":\"node") ? $0.replacing(/"files":\d+/, with: "") : $0
    }
  }
}
