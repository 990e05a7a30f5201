import Cluster
import Console
import Outputs
import Primitives
import Synchronization
import Testing

@testable import Diagnosis
@testable import Following
@testable import Remote

@Suite("Messages about lost connections")
struct ConnectionReporterTests {
  private func environment(err: @escaping @Sendable ([UInt8]) -> Void) -> ProcessEnvironment {
    ProcessEnvironment(words: [], environment: { _ in nil }, out: { _ in true }, err: err)
  }

  @Test("a new pod is reported only if its first connection is slow")
  func newPod() {
    var notices = ConnectionNotices(delayMs: 0)
    let pod = NodeConnection(node: "nacos-3", address: "k8s://prod/nacos-3", since: 0)
    #expect(notices.changes(disconnected: [pod], wall: 2_000).isEmpty)
    #expect(notices.changes(disconnected: [pod], wall: 25_000).map(\.isOver) == [false])
  }

  @Test("a new reason for a lost connection is printed, but each only once")
  func newReason() {
    var notices = ConnectionNotices(delayMs: 0)
    let printed = ["no answer", "no answer", "login refused", "no answer"].map { reason in
      let lost = [
        NodeConnection(node: "b", address: "nacos://b", state: .lost, since: 0, reason: reason)
      ]
      return (notices.changes(disconnected: lost, wall: 1) + notices.newReasons(among: lost)).map(
        \.connection.reason)
    }
    #expect(printed == [["no answer"], [], ["login refused"], []])
  }

  @Test("the delay of an alert starts again while an outage of the node explains the loss")
  func excused() {
    var notices = ConnectionNotices(delayMs: 60_000)
    let lost = [NodeConnection(node: "b", address: "nacos://b", state: .lost, since: 0)]
    notices.excuse(lost, wall: 100_000)
    #expect(notices.changes(disconnected: lost, wall: 159_000).isEmpty)
    #expect(notices.changes(disconnected: lost, wall: 160_000).count == 1)
  }

  @Test("an outage explains the loss of its node and of the given address, but not of another node")
  func outage() {
    var alerted: [String] = []
    let session = FollowSession(
      reportChange: { _ in true }, publish: { _ in }, shouldStop: { false },
      alertConnection: { finding, _ in alerted += finding.nodes.affected.map(\.unredacted) },
      processEnvironment: environment { _ in })
    var (reporter, report) = (ConnectionReporter(session), Facts())
    let outage = NodeProblem(
      kind: .down, nodes: [], began: Instant(0), ended: Instant(0), isOver: false, verdict: .proved)
    report.nodeProblems = [Facts.NodeProblem(.init(problem: outage, nodes: ["b"], durationMs: 0))]
    reporter.recordOutages(in: report)
    let lost = ["a", "b", "nacos://lb"].map {
      NodeConnection(node: $0, address: $0, state: .lost, since: 0)
    }
    for wall: Int64 in [0, 50_000, 100_000] {
      _ = reporter.update(disconnected: lost, among: lost, wall: wall) { report }
    }
    #expect(alerted == ["a"])
  }

  @Test(
    "a loss is printed once, and alerted only if it lasts",
    arguments: [(20, []), (300, [false, true])] as [(Int64, [Bool?])])
  func loss(seconds: Int64, healed: [Bool?]) {
    let err = Mutex("")
    var alerts: [Facts.Finding] = []
    let session = FollowSession(
      reportChange: { _ in true }, publish: { _ in }, shouldStop: { false },
      alertConnection: { finding, _ in alerts.append(finding) },
      processEnvironment: environment { bytes in
        err.withLock { $0 += String(decoding: bytes, as: UTF8.self) }
      })
    var reporter = ConnectionReporter(session)
    let lost = NodeConnection(
      node: "b", address: "ssh://b", state: .lost, since: 1_800_000_000_000, reason: "timed out")
    for second in 0...seconds + 5 {
      _ = reporter.update(
        disconnected: second < seconds ? [lost] : [], among: [lost],
        wall: lost.since + second * 1_000
      ) { Facts() }
    }
    #expect(
      err.withLock { $0 }
        == "b: not connected since 08:00:00Z (timed out)\nb: connected again after \(seconds) s\n")
    #expect(alerts.map(\.healed) == healed)
    #expect(alerts.first?.id == alerts.last?.id)
  }
}
