import Foundation
import Input
import Outputs
import Pipeline
import Testing

@Suite("Every command takes its symbol and its caveat from one verdict")
struct OneVerdictTests {
  /// A way to lose a part of the logs of a healthy cluster.
  struct Loss: CustomTestStringConvertible, Sendable {
    let testDescription: String
    let caveat: String
    let keeps: @Sendable (_ path: String, SavedLogs.Record) -> Bool
  }

  private static let healthy = Fixture("healthy-2.3.2")
  private static let losses = [
    Loss(testDescription: "a member", caveat: "may not show: 10.77.0.3:8848.") { path, _ in
      !path.hasPrefix("node3")
    },
    Loss(testDescription: "the end", caveat: "No line of the logs of node3 covers 06:21:") {
      !$0.hasPrefix("node3") || $1.time < "06:21:10"
    },
    Loss(testDescription: "an access log", caveat: "No access log of node2 was read") { path, _ in
      !path.hasPrefix("node2/access")
    },
    Loss(testDescription: "a push log", caveat: "node1 was read. Add naming-push.log.") { path, _ in
      path != "node1/naming-push.log"
    },
    Loss(testDescription: "all but a service", caveat: "Every line contains orders, so") {
      $1.text.contains("orders")
    },
  ]

  /// Runs each command on the records that are kept, and returns its status and its output on one line.
  private static func answers(_ keeps: (String, SavedLogs.Record) -> Bool) throws
    -> [String: (status: Int32, text: String)]
  {
    try ScratchDirectory.with { folder in
      let saved = SavedLogs(folder: folder, logs: SavedLogs.records(of: healthy))
      for (path, records) in saved.logs {
        let text = records.filter { keeps(path, $0) }.map(\.text).joined()
        if !text.isEmpty { try saved.write(text, to: path) }
      }
      try saved.write(
        "10.77.0.1:8848\n10.77.0.2:8848\n10.77.0.3:8848\n", to: "node1/conf/cluster.conf")
      let commands = [
        ["analyze", "--brief"], ["sync", "--format", "txt"], ["heartbeats", "--format", "txt"],
        ["status"], ["trace", "orders"], ["follow", "--until-idle", "100ms"],
      ]
      return try Dictionary(
        uniqueKeysWithValues: commands.map { words in
          let result = try ToolRunner.run(words + [folder.path])
          let text = result.out.split(whereSeparator: \.isWhitespace).joined(separator: " ")
          return (words[0], (result.status, text))
        })
    }
  }

  @Test("The whole logs get a tick")
  func whole() throws {
    let answers = try Self.answers { _, _ in true }
    for command in ["analyze", "sync", "heartbeats", "status"] {
      let answer = try #require(answers[command])
      #expect(answer.text.hasPrefix("✓ "), "\(answer.text)")
      #expect(answer.status == 0)
    }
    #expect(answers["analyze"]?.text.contains("all nodes applied") == true)
    #expect(answers["trace"]?.text.hasPrefix("Everything about orders ✓ ") == true)
  }

  @Test("Without a part, no command has a tick, and each says what is missing", arguments: losses)
  func part(loss: Loss) throws {
    let answers = try Self.answers(loss.keeps)
    for (command, answer) in answers {
      #expect(answer.text.contains(loss.caveat), "\(command): \(answer.text)")
      #expect(!answer.text.prefix(30).contains("✓"), "\(command): \(answer.text)")
    }
    #expect(answers["analyze"]?.status == 0)
    #expect(answers["sync"]?.status == 2)
    #expect(answers["heartbeats"]?.status == 2)
  }

  @Test(
    "Nothing is said of all nodes if a member may be missing", arguments: [losses[0], losses[4]])
  func allNodes(loss: Loss) throws {
    for (command, answer) in try Self.answers(loss.keeps) {
      #expect(!answer.text.lowercased().contains("all nodes"), "\(command): \(answer.text)")
    }
  }

  @Test("A search for an address is recognised if it first finds a longer one")
  func longerAddress() throws {
    try SavedLogs.with { saved in
      try saved.each { records in
        records.filter { $0.text.contains("10.0.4.1") }.enumerated().map { index, record in
          var longer = record
          longer.text.replace("10.0.4.1", with: "10.0.4.17")
          return index == 0 ? longer : record
        }
      }
      let answer = try ToolRunner.run(["--brief", saved.folder.path])
      #expect(answer.out.contains("Every line contains 10.0.4.1,"), "\(answer.out)")
    }
  }

  @Test("Followed logs stop being search results when other lines arrive")
  func outgrownSearch() throws {
    try ScratchDirectory.with { folder in
      let saved = SavedLogs(folder: folder, logs: SavedLogs.records(of: Self.healthy))
      try saved.each { $0.filter { $0.text.contains("orders") } }
      var plan = RunOptions()
      plan.sources = [SourceArgument(node: nil, path: folder.path)]
      var run = LiveRun(plan, Analysis.patterns)
      _ = run.poll(now: 300)
      let before = run.finish(now: 600)
      #expect(before.isSearchResult)

      var growing = LiveRun(plan, Analysis.patterns)
      _ = growing.poll(now: 300)
      try saved.each { $0.filter { !$0.text.contains("orders") } }
      _ = growing.poll(now: 600)
      let after = growing.finish(now: 900)
      #expect(!after.isSearchResult)
    }
  }

  @Test("The output of grep is read by node, also if it does not begin with an access log")
  func grepOutput() throws {
    try SavedLogs.with { saved in
      let logs = saved.logs.sorted { !$0.path.contains("access") && $1.path.contains("access") }
      let lines = logs.flatMap { log in log.records.flatMap(\.lines).map { "\(log.path):\($0)\n" } }
      try saved.write(lines.filter { $0.contains("10.0.4.1") }.joined(), to: "found.txt")
      let found = saved.folder.appending(path: "found.txt").path
      let answer = try ToolRunner.run(["--brief", found])
      #expect(answer.out.contains("3 nodes"), "\(answer.out)")
      #expect(answer.out.contains("Every line contains 10.0.4.1"), "\(answer.out)")
    }
  }
}
