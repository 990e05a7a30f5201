import Cluster
import Foundation
import Outputs
import TestSupport
import Testing

/// The inputs are outputs of `kubectl get pods -o json` on Kubernetes 1.34, reduced to one pod each.
@Suite("Reading the status of a pod")
struct PodStatusTests {
  /// 2026-12-31T19:10:00Z, shortly before the pods were created.
  private static let start: Int64 = 1_798_744_200_000

  static func text(_ name: String) throws -> String {
    try String(
      contentsOf: Fixture.package.appendingPathComponent("Tests/Inputs/kubernetes/\(name).json"),
      encoding: .utf8)
  }

  private func status(_ name: String) throws -> PodStatus {
    try #require(PodStatus.all(in: Array(Self.text(name).utf8)).first)
  }

  private func outages(_ name: String, at second: Int64 = 90) throws -> [PodOutage] {
    try status(name).outages(of: "nacos", now: Self.start + second * 1_000)
  }

  @Test(arguments: [
    ("oom-killed", "out-of-memory 137 at 26, over"), ("sigkill", "exited 137 at 31, over"),
    ("crash-loop", "exited 1 at 38, loop"), ("crash-loop-between", "exited 1 at 38, loop"),
    ("evicted", "evicted 0 at 29, open"), ("pending", "unschedulable 0 at 16, open"),
    ("init-waiting", "initializing 0 at 15, open"), ("init-failing", "init-failed 1 at 16, open"),
    ("sidecar-first", "created 0 at 17, over"), ("terminating", "created 0 at 17, over"),
  ])
  func causes(_ name: String, _ expected: String) throws {
    let one = try #require(outages(name).first)
    let state = one.ended != nil ? "over" : one.isRepeated ? "loop" : "open"
    let second = (one.began - Self.start) / 1_000
    #expect("\(one.cause.rawValue) \(one.exitCode) at \(second), \(state)" == expected)
  }

  @Test func containers() throws {
    #expect(try status("sidecar-first").containers == ["nacos", "istio-proxy"])
    #expect(try status("completed-job").isFinished)
    #expect(try status("crash-loop-between").hasEnded("nacos"))
    #expect(try !status("crash-loop").hasEnded("nacos"))
    #expect(PodStatus.all(in: Array("pod/nacos-0\n".utf8)).isEmpty)
  }

  @Test("a start needs time before it counts as stuck, or as successful")
  func patience() throws {
    #expect(try !outages("init-waiting")[0].isFault)
    #expect(try outages("init-waiting", at: 600)[0].isFault)
    #expect(try outages("oom-killed", at: 30)[0].ended == nil)
  }

  @Test(
    "a live run keeps a kill that the status no longer shows, and a crash loop stays one outage")
  func history() throws {
    var history = PodHistory()
    let loop = try outages("crash-loop")[0]
    for one in [try outages("oom-killed")[0], loop, loop, loop.shifted(byMs: 20_000)] {
      history.record([one], of: "nacos-1", at: Self.start + 90_000)
    }
    #expect(history.outages.map(\.cause) == [.outOfMemory, .exited])
    #expect(history.outages.last?.began == loop.began && history.outages.last?.ended == nil)
  }
}
