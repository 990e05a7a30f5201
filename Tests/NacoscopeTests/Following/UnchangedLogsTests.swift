import Foundation
import Testing

@testable import Following

@Suite("follow with --state on logs that have not changed")
struct UnchangedLogsTests {
  @Test(
    "repeats neither a cause nor an operation that only the last lines show",
    arguments: [
      "clicked-node-behind-1.4.7", "clicked-node-behind-3.0.3", "sync-missing", "undone-by-peer",
    ])
  func restart(_ fixture: String) throws {
    try ScratchDirectory.with { state in
      let logs = Fixture(fixture).directory.path
      let words = ["follow", logs, "--until-idle", "0", "--state", state.path]
      let repeatable = /CRITICAL|node1 ✓/
      #expect(try ToolRunner.run(words).out.contains(repeatable))
      let again = try ToolRunner.run(words).out
      #expect(!again.contains(repeatable), "\(again)")
    }
  }

  @Test("the starts of the logs are stored under the names that earlier releases used")
  func startTimes() {
    #expect(LogStartTimes(Fixture("sync-missing").report).begins.keys.contains("node1/access"))
  }
}
