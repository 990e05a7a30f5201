import Foundation
import TestSupport
import Testing

@Suite("Warnings name the missing node, event or file")
struct NotFoundWarningTests {
  private static let logs = Fixture("offline-one-node-behind").directory.path
  private static let there = "; the nodes are 'node1', 'node2', 'node3'; did you mean 'node2'?\n"

  @Test(
    "an unknown node is reported with a suggestion",
    arguments: Sweep.cases(
      [
        (["--zone", "noed2=UTC"], "'--zone' has no effect: no node is called 'noed2'"),
        (["--clock", "noed2=+1s"], "'--clock' has no effect: no node is called 'noed2'"),
        (
          ["follow", "--until-idle", "0", "--clock", "noed2=+1s"],
          "'--clock' has no effect: no node"
        ),
        (
          ["trace", "x", "--zone", "noed2=UTC"], "'--zone' has no effect: no node is called 'noed2'"
        ),
        (["events", "--node", "noed2"], "'--node' finds nothing: no node is called 'noed2'"),
      ], every: 4))
  func node(_ words: [String], _ remark: String) throws {
    let answer = try ToolRunner.run(words + [Self.logs])
    #expect(answer.status < 2)
    #expect(answer.err.hasPrefix(remark) && answer.err.contains(Self.there))
    #expect(try ToolRunner.run(words + ["-q", Self.logs]).err.isEmpty)
  }

  @Test("filters that match no event are reported") func events() throws {
    let answer = try ToolRunner.run(["events", "--about", "no-such", "--kind", "push", Self.logs])
    #expect(answer.status == 0 && answer.out.isEmpty)
    #expect(answer.err.hasPrefix("no event matches '--about no-such --kind push'\n"))
  }

  @Test("an empty file, path or pattern directory is reported", .fullRunOnly) func files() throws {
    try ScratchDirectory.with { folder in
      let empty = folder.path + "/empty.log"
      try Data().write(to: URL(fileURLWithPath: empty))
      #expect(try ToolRunner.run([empty]).err == "'\(empty)' is empty\n")
      #expect(
        try ToolRunner.run([Self.logs, ""]).err
          == "'': the name of the file or directory is empty; perhaps a variable is not set\n")
      #expect(
        try ToolRunner.run([Self.logs, "--patterns", folder.path]).err
          == "'--patterns \(folder.path)' has no effect: it has no .yml or .yaml files\n")
    }
  }
}
