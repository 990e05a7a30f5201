import Foundation
import Testing

@Suite("An answer leads with what matters, and says what it cannot show")
struct AnswerScopeTests {
  private func path(_ fixture: String) -> String { Fixture(fixture).directory.path }

  /// The short answer, with each run of white space as one space.
  private func answer(_ words: [String]) throws -> String {
    try ToolRunner.run(words + ["--brief"]).out.split(whereSeparator: \.isWhitespace)
      .joined(separator: " ")
  }

  private func logs(of fixture: String, where isKept: (String) -> Bool) -> [String] {
    Fixture.logs(in: Fixture(fixture).directory).filter { isKept($0.lastPathComponent) }.map(\.path)
  }

  /// Passes `body` a folder in which the logs of each fixture continue those of the one before.
  private func withJoinedLogs(of fixtures: [String], _ body: (String) throws -> Void) throws {
    try ScratchDirectory.with { folder in
      for fixture in fixtures.map(Fixture.init) {
        for log in Fixture.logs(in: fixture.directory) {
          let name = log.path.dropFirst(fixture.directory.path.count + 1)
          let copy = folder.appendingPathComponent(String(name))
          try FileManager.default.createDirectory(
            at: copy.deletingLastPathComponent(), withIntermediateDirectories: true)
          let earlier = FileManager.default.contents(atPath: copy.path) ?? Data()
          try (earlier + Data(contentsOf: log)).write(to: copy)
        }
      }
      try body(folder.path)
    }
  }

  @Test(
    "the report begins with the open tasks",
    arguments: [
      ("offline-one-node-behind", ["Ask the user at 10.77.0.101"]),
      ("offline-forgotten-3.1.0", ["Use a gRPC client", "take it offline again"]),
    ])
  func openTasksFirst(fixture: String, steps: [String]) throws {
    let sections = try ToolRunner.run([path(fixture)]).out.components(separatedBy: "\n## ")
    let first = try #require(sections.dropFirst().first).split(separator: "\n")
    #expect(first.first == "Still open")
    let tasks = first.filter { $0.hasPrefix("- [ ] ") }
    #expect(tasks.count == steps.count)
    for (task, step) in zip(tasks, steps) { #expect(task.contains(step)) }
  }

  @Test("a report without open tasks begins with the summary")
  func noOpenTasks() throws {
    let lines = try ToolRunner.run([path("stalled-node")]).out.split(separator: "\n")
    #expect(lines.first { $0.hasPrefix("## ") } == "## Summary")
  }

  @Test("with --until, the incident that ran then leads, although another is open at the end")
  func untilLeads() throws {
    try withJoinedLogs(of: ["write-not-forwarded", "stalled-node"]) { logs in
      let whole = try answer([logs])
      #expect(whole.contains("Incident 1. Probable cause: 10.88.0.2:8080"), "\(whole)")
      let until = try answer([logs, "--until", "07:05:00"])
      #expect(until.hasPrefix("● 1 thing left to do. 2 incidents, 1 not over."), "\(until)")
      #expect(until.contains("Incident 2. Cause: node3 was paused"), "\(until)")
      #expect(!until.contains("Incident 1. "), "\(until)")
    }
  }

  @Test(
    "a filter counts the open tasks that it hides",
    arguments: [
      ("offline-forgotten-3.1.0", ["--incident", "1"]),
      ("offline-forgotten-3.1.0", ["--incident", "2"]),
      ("write-not-forwarded", ["--only", "sync-delay"]),
      ("write-not-forwarded", ["orders"]),
      ("clock-skew", ["--only", "sync-delay"]),
      ("clock-skew", ["orders"]),
    ])
  func hiddenTasks(fixture: String, filter: [String]) throws {
    let text = try answer([path(fixture)] + filter)
    #expect(text.matches(of: /hides 1 open task\./).count == 1, "\(text)")
    #expect(
      text.hasPrefix("● ") && !text.contains("✓") && !text.contains("not complete"), "\(text)")
  }

  @Test(
    "a filter that hides no task is no reason for a warning",
    arguments: [
      ["--incident", "1"], ["--since", "07:04:00"], ["--only", "sync-delay"], ["stall-0"],
    ])
  func nothingHidden(filter: [String]) throws {
    let text = try answer([path("stalled-node")] + filter)
    #expect(text.hasPrefix("● Nothing to do now."), "\(text)")
    #expect(!text.contains("open task") && !text.contains("not complete"), "\(text)")
  }

  @Test("without naming logs there is no check mark")
  func noNamingLogs() throws {
    #expect(try answer([path("healthy-2.3.2")]).hasPrefix("✓ "))
    let text = try answer(logs(of: "healthy-2.3.2") { !$0.hasPrefix("naming-") })
    #expect(text.hasPrefix("● ") && text.contains("No naming log was read."), "\(text)")
  }

  @Test("without access logs, the verdict line says that requests could not be seen")
  func noAccessLogs() throws {
    #expect(try !answer([path("rolling-deploy")]).contains("Requests could not be seen"))
    let files = logs(of: "rolling-deploy") { !$0.hasPrefix("access_log") }
    let text = try ToolRunner.run(files + ["--brief"]).out
    #expect(
      text.hasPrefix(
        "● Nothing went wrong in the logs that could be read. Requests could not be seen."),
      "\(text)")
  }

  @Test("an access log belongs to its node, not to the folder named access")
  func accessFolder() throws {
    let log = path("heartbeat-after-offline") + "/node2/access/access_log.2026-11-23.log"
    let text = try answer([log])
    #expect(text.contains("was deleted through node2."), "\(text)")
  }

  @Test("gRPC has no article")
  func grpc() throws {
    let text = try ToolRunner.run([path("failed-calls"), "--appendix"]).out
    #expect(text.contains("through gRPC") && !text.contains("through the gRPC"))
  }

  @Test("the README's first example keeps its whole advice at 80 columns")
  func narrowExample() throws {
    let words = [path("clicked-node-behind-1.4.7"), "10.77.0.112:8080", "--brief"]
    let text = try ToolRunner.run("/usr/bin/env", ["COLUMNS=80", ToolRunner.path] + words).out
    #expect(text.split(separator: "\n").allSatisfy { $0.count <= 80 }, "\(text)")
    #expect(text.contains(/keep\s+it\s+running/), "\(text)")
  }
}
