import Foundation
import Testing

@Suite("--until hides the tasks that began later")
struct TimeRangeTaskTests {
  @Test(
    "a deletion that a heartbeat undid at 06:34:32",
    arguments: [("06:34:20", false), ("06:34:40", true)])
  func until(time: String, isListed: Bool) throws {
    let logs = Fixture.package.appendingPathComponent("fixtures/heartbeat-after-offline").path
    let answer = try ToolRunner.run([logs, "--until", time, "--format", "brief"]).out
    #expect(answer.contains("LEFT TO DO") == isListed, "\(answer)")
    #expect(!answer.contains("Nothing to do"), "\(answer)")
  }
}
