import Events
import Foundation
import Outputs
import Primitives
import TestSupport
import Testing

@Suite("Optimised and unoptimised analysis give identical reports")
struct SlowPathTests {
  /// One fixture of each major version of Nacos.
  ///
  /// The program has no slow path, so all run in this process.
  private static let fixtures = Sweep.cases(
    Fixture.all,
    keeping: ["heartbeat-after-offline", "delete-had-no-effect", "write-not-forwarded"].map(
      Fixture.init))

  @Test("PCRE2 alone, every pattern of a log, 64 KiB at a time", arguments: fixtures)
  func patterns(_ fixture: Fixture) {
    expectSame(fixture, readSize: 65_536, forgets: false)
  }

  @Test("without caches, reading less than a record at a time", arguments: fixtures)
  func records(_ fixture: Fixture) {
    expectSame(fixture, readSize: 64, forgets: true)
  }

  @Test(
    "without caches, reading one byte at a time",
    arguments: Sweep.cases(["offline-inherited", "raft-no-leader"], keeping: ["offline-inherited"]))
  func bytes(_ name: String) {
    expectSame(Fixture(name), readSize: 1, forgets: true)
  }

  @Test("the slow path uses no compiled programs and tries every pattern of a log")
  func slow() throws {
    let set = SlowPath.plan.patterns
    let expressions = set.definitions.filter {
      if case .expression = $0.shape { true } else { false }
    }
    #expect(set.withoutProgram.count == expressions.count)
    #expect(Analysis.patterns.patterns.withoutProgram.count < expressions.count)
    var matcher = PatternMatcher(set)
    let line = Array("no pattern knows this".utf8)
    let found = matcher.match(
      record: ByteRange(0, line.count), in: line.span, kind: .namingServer)
    #expect(found == nil)
    #expect(matcher.tries == expressions.count { $0.logs.contains(.namingServer) })
    #expect(matcher.tries > 20)
  }

  private func expectSame(_ fixture: Fixture, readSize: Int, forgets: Bool) {
    var analysis = Analysis()
    analysis.plan = SlowPath.plan
    analysis.readSize = readSize
    analysis.clearsCaches = forgets
    let slow = JSONReport.render(analysis.report([fixture.directory]))
    let fast = JSONReport.render(fixture.report)
    guard slow != fast else { return }
    let pairs = zip(fast.split(separator: "\n"), slow.split(separator: "\n"))
    let first = pairs.first { $0 != $1 }.map { "\($0)\n  slow: \($1)" } ?? "only the length differs"
    Issue.record("\(fixture.name), read \(readSize) bytes at a time: \(first)")
  }
}
