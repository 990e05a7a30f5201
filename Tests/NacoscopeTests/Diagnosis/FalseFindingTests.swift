import Detectors
import Outputs; import Primitives
import Testing

/// Checks for plausible conclusions that a fixture's ground truth contradicts.
@Suite("Plausible but false findings are not reported")
struct FalseFindingTests {
  @Test(
    "a cut-off leader that steps down after being replaced does not cause raft-no-leader")
  func oldLeader() {
    #expect(Fixture("offline-one-node-behind").findings("raft-no-leader").isEmpty)
  }

  @Test(
    "a rolling deployment with another client port alive does not cause undone-by-peer"
  )
  func rollingDeploy() {
    #expect(
      Fixture("rolling-deploy").findings("undone-by-peer").filter { $0.severity > .notice }.isEmpty)
  }

  @Test("a missing access log does not cause node-silent")
  func withoutAccess() {
    #expect(Fixture("log-missing").findings("node-silent").isEmpty)
  }

  @Test("a client whose deregistration was refused no longer counts as sending heartbeats")
  func refusedGoodbye() {
    let found = Fixture("expired-while-beating").findings("expired-while-beating")
    #expect(!found.contains { $0.subject.service == "slow-5" })
  }
}
