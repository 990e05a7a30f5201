import Foundation
import Outputs
import TestSupport
import Testing

@testable import Pipeline

@Suite("Corrupt input causes no crash, and every byte is accounted for")
struct CorruptInputTests {
  @Test(
    "flipped, cut, doubled and inserted bytes",
    arguments: Sweep.cases(UInt64(1)...5, keeping: [1, 4]))
  func fuzz(_ seed: UInt64) throws {
    let fixtures = [
      "delete-had-no-effect", "heartbeat-after-offline", "write-not-forwarded", "raft-no-leader",
    ]
    try Fixture(fixtures[Int(seed) % fixtures.count]).withCopy { copy in
      var random = SeededRandomGenerator(seed)
      for log in Fixture.logs(in: copy) where log.pathExtension == "log" {
        var bytes = [UInt8](try Data(contentsOf: log))
        corrupt(&bytes, &random)
        try Data(bytes).write(to: log)
      }
      let report = Analysis().report([copy])
      // Bytes that look like terminal artefacts are stripped before counting.
      expectAddsUp(report, copy, "seed \(seed)", within: 1_000)
      #expect(!JSONReport.bytes(report).isEmpty)
      #expect(!MarkdownReport.render(Diagnosis(report)).isEmpty)
    }
  }

  @Test(
    "the byte counts of intact logs add up",
    arguments: Fixture.all.filter { $0.name.hasPrefix("he") })
  func whole(_ fixture: Fixture) throws {
    expectAddsUp(fixture.report, fixture.directory, fixture.name)
  }

  @Test("a log cut off anywhere", arguments: UInt64(1)...3)
  func truncated(_ seed: UInt64) throws {
    try Fixture("delete-had-no-effect").withCopy { copy in
      var random = SeededRandomGenerator(seed)
      for log in Fixture.logs(in: copy) where log.pathExtension == "log" {
        let data = try Data(contentsOf: log)
        try data.prefix(Int.random(in: 0...data.count, using: &random)).write(to: log)
      }
      let report = Analysis().report([copy])
      expectAddsUp(report, copy, "seed \(seed)")
    }
  }

  /// Expects the report's byte counts to add up to the size of the logs on disk, within a tolerance.
  private func expectAddsUp(
    _ report: Facts, _ directory: URL, _ what: String, within bytes: Int64 = 0
  ) {
    var onDisk: Int64 = 0
    for node in Fixture.names(in: directory) where node.hasPrefix("node") {
      for log in Fixture.logs(in: directory.appendingPathComponent(node)) {
        guard let data = FileManager.default.contents(atPath: log.path) else { continue }
        // The last four bytes of a gzip file are its length, uncompressed (RFC 1952).
        onDisk +=
          log.pathExtension == "gz"
          ? Int64(data.suffix(4).reversed().reduce(0) { $0 << 8 | UInt32($1) }) : Int64(data.count)
      }
    }
    let noLogs = report.skipped.filter { $0.reason == .noLog }.reduce(Int64(0)) { $0 + $1.bytes }
    let counted = report.coverage.bytes - noLogs
    #expect(abs(counted - onDisk) <= bytes, "\(what): \(counted) of \(onDisk) bytes")
    #expect(report.coverage.isBalanced, "\(what): \(report.coverage)")
    for log in report.nodes.flatMap(\.logs) {
      #expect(log.matched + log.known + log.unmatched == log.records, "\(what): \(log.log)")
    }
  }

  private func corrupt(_ bytes: inout [UInt8], _ random: inout SeededRandomGenerator) {
    guard bytes.count > 64 else { return }
    for _ in 0..<Int.random(in: 1...60, using: &random) {
      let at = Int.random(in: 0..<bytes.count, using: &random)
      switch Int.random(in: 0..<8, using: &random) {
      case 0: bytes[at] = 0x0A
      case 1: bytes[at] = 0
      case 2: bytes.insert(contentsOf: [0xFF, 0xFE, 0x0D], at: at)
      case 3: bytes.removeSubrange(at..<min(bytes.count, at + 200))
      case 4: bytes.insert(contentsOf: bytes[at..<min(bytes.count, at + 300)], at: at)
      default: bytes[at] ^= 1 << UInt8.random(in: 0..<8, using: &random)
      }
      if bytes.count < 64 { return }
    }
  }
}
