import Foundation
import Input
import Outputs
import Pipeline
import Testing

@Suite("follow analyses logs in which no line shows the time zone")
struct UnknownZoneTests {
  /// 2026-11-23 07:00:00 +08:00, in seconds since the epoch.
  private static let start = 1_795_388_400

  /// Follows a node that logs an error every 3 s, and whose other log stays quiet.
  ///
  /// The files are modified `delay` seconds after their lines were written. Following begins at second `from`.
  private func follow(from: Int, to: Int, delay: Int) throws -> Facts {
    var report = Facts()
    try ScratchDirectory.with { folder in
      func write(_ name: String, _ text: String, at second: Int) throws {
        let file = folder.appendingPathComponent(name)
        if !FileManager.default.fileExists(atPath: file.path) { try Data().write(to: file) }
        let handle = try FileHandle(forWritingTo: file)
        try handle.seekToEnd()
        let stamp = String(format: "2026-11-23 07:%02d:%02d,000 ", second / 60, second % 60)
        try handle.write(contentsOf: Data((stamp + text + "\n\n").utf8))
        try handle.close()
        let modified = Date(timeIntervalSince1970: Double(Self.start + second + delay))
        try FileManager.default.setAttributes(
          [.modificationDate: modified], ofItemAtPath: file.path)
      }
      let error = "ERROR [NACOS] worker failed\njava.lang.OutOfMemoryError: Java heap space"
      try write("nacos-cluster.log", "INFO [serverlist] membercount=1", at: 0)
      for second in stride(from: 0, through: from, by: 3) {
        try write("naming-server.log", error, at: second)
      }
      var plan = RunOptions()
      plan.sources = [SourceArgument("node1=\(folder.path)")]
      var run = LiveRun(plan, Analysis.patterns)
      for second in stride(from: from, through: to, by: 3) {
        if second > from { try write("naming-server.log", error, at: second) }
        _ = run.poll(now: Int64(second) * 1_000)
        _ = run.poll(now: Int64(second) * 1_000 + LiveRun.quietMs, written: [])
      }
      report = run.report()
    }
    return report
  }

  @Test("The modification times give the zone", arguments: [(0, 21), (300, 300)])
  func fileTime(from: Int, to: Int) throws {
    let report = try follow(from: from, to: to, delay: 1)
    #expect(report.nodes.first?.zone.map(\.offset) == ["+08:00"])
    #expect(report.nodes.first?.zone.map(\.basis) == [.fileTime])
    #expect(report.findings.contains { $0.isLoggedError })
  }

  @Test("If they fit no zone, this machine's is assumed after two minutes")
  func assumed() throws {
    let report = try follow(from: 0, to: 126, delay: 400)
    #expect(report.nodes.first?.zone.map(\.basis) == [.assumed])
    #expect(report.findings.contains { $0.isLoggedError })
  }
}
