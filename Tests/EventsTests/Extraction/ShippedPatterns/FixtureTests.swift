import Events
import Foundation
import Primitives
import Testing

@Suite(
  "Real lines from five Nacos versions match at the first try, regardless of file name")
struct FixtureTests {
  /// The logs under Tests/Inputs/patterns, each with the kind that its name indicates.
  static let files: [(path: String, kind: LogKind)] = {
    let root = ExtractionHarness.root.appending(path: "Tests/Inputs/patterns").path
    let walker = FileManager.default.enumerator(atPath: root)
    var result: [(String, LogKind)] = []
    while let path = walker?.nextObject() as? String {
      guard path.hasSuffix(".log") || path.hasSuffix(".out") else { continue }
      let kind = path.contains("/client-") ? .client : LogKind.of(fileName: path)
      result.append((path, kind))
    }
    return result.sorted { $0.0 < $1.0 }
  }()

  static func bytes(_ path: String) throws -> [UInt8] {
    let root = ExtractionHarness.root.appending(path: "Tests/Inputs/patterns")
    return [UInt8](try Data(contentsOf: root.appending(path: path)))
  }

  @Test("All records are matched, with 1.1 tries each at most")
  func coverage() throws {
    #expect(Self.files.count > 60)
    var tries = 0
    var asked = 0
    for (path, kind) in Self.files where kind != .client && kind != .unknown {
      let read = ExtractionHarness(try Self.bytes(path), kind)
      #expect(read.tally.records > 0, "\(path)")
      #expect(
        read.tally.matched + read.tally.known + read.tally.unmatched == read.tally.records,
        "\(path)")
      #expect(read.tally.unmatched * 100 <= read.tally.records * 5, "\(path)")
      #expect(read.byPattern.values.reduce(0, +) == read.tally.matched + read.tally.known)
      if kind != .startOut {
        tries += read.tries
        asked += read.asked
      }
    }
    #expect(Double(tries) <= 1.1 * Double(asked), "\(tries) tries for \(asked) records")
  }

  @Test("The log kind is detected without the file name", arguments: files.map(\.path))
  func kinds(path: String) throws {
    let kind = try #require(Self.files.first { $0.path == path }).kind
    var vote = LogKindDetector(fileName: "renamed")
    #expect(vote.provisional == .unknown)
    var matcher = PatternMatcher(ExtractionHarness.plan.patterns)
    ExtractionHarness.batches(try Self.bytes(path)) { vote.observe($0, matcher: &matcher) }
    let found = vote.decision ?? vote.conclusion
    // Startup messages go to both the console and nacos.log.
    let others: [LogKind] = kind == .startOut ? [.startOut, .nacos] : [kind]
    #expect(others.contains(found), "\(path) was taken for \(found.name)")
  }

  @Test("A log of one repeated line is classified sooner if its file name agrees")
  func monotony() throws {
    let line =
      "2026-11-23 07:30:48,931 INFO [PUSH-SUCC] 5ms, all delay time 5ms, SLA 5ms, "
      + "Service{namespace='public', group='DEFAULT_GROUP', name='orders', ephemeral=true, "
      + "revision=1}, originalSize=3, DataSize=3, target=10.0.1.21\n\n"
    let bytes = Array(String(repeating: line, count: 500).utf8)
    for (name, most) in [("naming-push.log", 64), ("renamed", 400)] {
      var vote = LogKindDetector(fileName: name)
      var matcher = PatternMatcher(ExtractionHarness.plan.patterns)
      ExtractionHarness.batches(bytes) { vote.observe($0, matcher: &matcher) }
      #expect(vote.decision == .namingPush && vote.records == most, "\(name) \(vote.records)")
    }
  }

  @Test("Events do not depend on batch boundaries", arguments: [1_000, 97, 1])
  func cuts(step: Int) throws {
    for (path, kind) in Self.files where kind != .client && kind != .unknown {
      let bytes = try Self.bytes(path)
      guard step >= 97 || bytes.count < 4_000 else { continue }
      let whole = ExtractionHarness(bytes, kind)
      let cut = ExtractionHarness(bytes, kind, step: step)
      #expect(whole.events.map(described) == cut.events.map(described), "\(path) at \(step)")
      #expect(whole.byPattern == cut.byPattern, "\(path) at \(step)")
      #expect(whole.routine.count == cut.routine.count, "\(path) at \(step)")
    }
  }

  private func described(_ event: Event) -> String { "\(event)" }

  @Test("File names indicate the log kind, including rotated and dated names")
  func names() {
    let cases: [(String, LogKind)] = [
      ("n/logs/naming-server.log", .namingServer),
      ("naming-server.log.2026-11-23.0", .namingServer),
      ("access_log.2026-11-23-07.log", .access), ("start.out", .startOut), ("nacos.log.1", .nacos),
      ("nacos-cluster.log", .nacosCluster), ("remote-digest.log", .remoteDigest),
      ("plugin-control-connection.log", .pluginControlConnection), ("remote.log", .remote),
      ("naming.log", .unknown), ("config-dump.log", .config), ("x", .unknown),
    ]
    for (name, kind) in cases { #expect(LogKind.of(fileName: name) == kind, "\(name)") }
  }
}
