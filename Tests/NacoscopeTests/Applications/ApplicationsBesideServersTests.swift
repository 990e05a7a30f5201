import Detectors
import Primitives
import Foundation
import Input
import Pipeline
import Outputs
import Testing

/// The servers' logs run from 07:12:18 to 07:14:49 at +08:00; node3 is cut off from 07:12:47 to 07:13:50.
@Suite("Applications share the servers' timeline")
struct ApplicationsBesideServersTests {
  private let fixture = Fixture("offline-one-node-behind")
  /// 07:12:00 in epoch ms.
  private static let origin: Int64 = 1_795_389_120_000
  private static let denied =
    "create connection SQLException\njava.sql.SQLException: Access denied for user 'till'@'10.0.9.9' (using password: YES)"
  private static let noNacos =
    "Server check fail, please check server 10.77.0.3 ,port 9848 is available , error ={}"

  /// Writes an application's lines; times are seconds after `origin`.
  private struct Log {
    var zoneHours = 8
    var skewSeconds = 0
    var hasDates = true

    func line(
      _ second: Int, _ text: String, level: String = "INFO", by logger: String = "c.e.till.Till"
    ) -> String {
      let local = Int(origin / 1_000) + second + skewSeconds + zoneHours * 3_600
      let stamp = Date(timeIntervalSince1970: Double(local)).ISO8601Format()
      let time = stamp.dropFirst(11).prefix(8)
      return hasDates
        ? "\(stamp.prefix(10)) \(time).000 \(level) 7 --- [main] \(logger) : \(text)\n"
        : "\(time).000 [main] \(level) \(logger) - [run,61] - \(text)\n"
    }

    func client(_ second: Int, _ text: String) -> String {
      line(second, text, by: "com.alibaba.nacos.common.remote.client")
    }

    var start: String {
      client(-420, "[RpcClientFactory] create a new rpc client of a1")
        + line(
          -416, "nacos registry, DEFAULT_GROUP till 10.0.9.9:8080 register finished",
          by: "c.a.c.n.registry.NacosServiceRegistry")
        + line(-415, "Started Till in 9.5 seconds (JVM running for 10.1)")
    }

    func connects(_ second: Int) -> String {
      let id = "\(origin + Int64(second) * 1_000)_10.0.9.9_5"
      return client(
        second, "[a1] Success to connect a server [10.77.0.1:8848], connectionId = \(id)")
    }

    func errors(_ text: String, _ seconds: ClosedRange<Int>) -> String {
      stride(from: seconds.lowerBound, through: seconds.upperBound, by: 5).map {
        line($0, text, level: "ERROR")
      }.joined()
    }
  }

  private func write(_ files: [String: String], to folder: URL) throws {
    for (name, text) in files {
      let file = folder.appendingPathComponent(name)
      try FileManager.default.createDirectory(
        at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
      try Data(text.utf8).write(to: file)
    }
  }

  private func report(_ files: [String: String]) throws -> Facts {
    try fixture.withCopy { copy in
      try write(files, to: copy)
      return Analysis().report([copy])
    }
  }

  private func error(of application: String, in report: Facts) throws -> Facts.Finding {
    try #require(report.findings.first { $0.nodes.affected == [InputText(application)] })
  }

  @Test("an application is no node, and its longer log changes nothing about the servers")
  func serversAreUnchanged() throws {
    let log = Log()
    let both = try report([
      "till/spring.log": log.start + log.line(1_800, "sold"),
      "node2/spring.log": log.connects(30) + log.connects(31),
    ])
    let alone = try report([:])
    #expect(both.applications == ["node2-app", "till"])
    #expect(both.nodes.map(\.id) == ["node1", "node2", "node3"])
    #expect(both.nodes.map(\.clock?.lowMs) == alone.nodes.map(\.clock?.lowMs))
    #expect(both.span == alone.span && both.coverage.isBalanced)
    #expect(both.nodeProblems.map(\.title) == alone.nodeProblems.map(\.title))
    #expect(both.findings.map(\.id) == alone.findings.map(\.id))
    #expect(both.findings.map(\.interval) == alone.findings.map(\.interval))
  }

  @Test("nodes and applications may each be in a directory of their own, or be named")
  func layouts() throws {
    try fixture.withCopy { copy in
      let log = Log()
      let files = [
        "apps/till/spring.log": log.start + log.line(0, "sold"),
        "apps/till/remote.log": log.connects(1), "apps/shelf/remote.log": log.connects(2),
        "nacos/README": "",
      ]
      try write(files, to: copy)
      for node in fixture.nodes {
        try FileManager.default.moveItem(
          atPath: "\(copy.path)/\(node)", toPath: "\(copy.path)/nacos/\(node)")
      }
      let both = Analysis().report([copy])
      #expect(
        both.nodes.map(\.id.unredacted) == fixture.nodes && both.applications == ["shelf", "till"])
      let named = Analysis().report(words: [
        "a=\(copy.path)/apps/till", "b=\(copy.path)/apps/shelf",
      ])
      #expect(named.nodes.map(\.id) == ["a", "b"] && named.inputProblems.isEmpty)
    }
  }

  @Test("a node problem explains only errors about Nacos that end with it")
  func consequences() throws {
    let log = Log()
    let report = try report([
      "database/spring.log": log.start + log.errors(Self.denied, 60...165),
      "brief/spring.log": log.start + log.errors(Self.denied, 55...100) + log.line(900, "sold"),
      "back/spring.log": log.start + log.errors(Self.noNacos, 55...110) + log.connects(112),
      "lost/spring.log": log.start + log.errors(Self.noNacos, 56...166),
    ])
    let explained = try report.applications.filter {
      report.consequenceIDs.contains(try error(of: $0.unredacted, in: report).id)
    }
    #expect(explained == ["back"])
    #expect(try error(of: "database", in: report).disposition == .harmless)
    #expect(try error(of: "lost", in: report).disposition?.isTask == true)
  }

  @Test("all logs of an application get its zone and clock")
  func clocks() throws {
    let (utc, fast, slow) = (
      Log(zoneHours: 0), Log(zoneHours: -5, skewSeconds: 40), Log(zoneHours: 2, skewSeconds: -25)
    )
    let push =
      #"received push data: {"type":"dom","data":"{\"lastRefTime\":\#(Self.origin)}"} from /10.77.0.1"#
    let report = try report([
      "utc/spring.log": utc.start + utc.errors(Self.denied, 20...160),
      "fast/spring.log": fast.start + fast.errors(Self.denied, 20...160),
      "fast/remote.log": fast.connects(-418),
      "slow/spring.log": slow.start + slow.errors(Self.denied, 20...160),
      "slow/naming.log": slow.client(0, push),
    ])
    for name in ["utc", "fast", "slow"] {
      #expect(try error(of: name, in: report).interval.from == Self.origin + 20_000, "\(name)")
    }
  }

  @Test(
    "follow adds an application without starting again, and does not wait for its clock",
    arguments: [true, false])
  func follow(hasDates: Bool) throws {
    try fixture.withCopy { copy in
      var plan = RunOptions()
      plan.sources = [SourceArgument(path: copy.path)]
      var run = LiveRun(plan, Analysis.patterns)
      for now in [0, 1_000] as [Int64] { _ = run.poll(now: now) }
      let (judged, reached) = (run.judgedCount, run.reached)
      let log = Log(zoneHours: 0, hasDates: hasDates)
      try write(
        ["till/spring.log": log.start + log.errors(Self.denied, 20...165) + log.line(200, "sold")],
        to: copy)
      // A run that started again would have analysed nothing, because it may not read.
      _ = run.poll(now: 1_000, isPressed: { true })
      #expect(run.judgedCount == judged)
      for now in [1_500, 2_000] as [Int64] { _ = run.poll(now: now) }
      #expect(run.reached == reached + 1_000)
      let report = run.report()
      #expect(report.applications == ["till"] && report.nodes.count == 3)
      #expect(try error(of: "till", in: report).interval.from == Self.origin + 20_000)
    }
  }
}
