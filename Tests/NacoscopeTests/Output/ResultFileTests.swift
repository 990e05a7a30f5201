import Foundation
import TestSupport
import Testing

@Suite("An output may overwrite only an earlier result of the same kind")
struct ResultFileTests {
  /// The logs of a single node, which are sufficient and faster to analyse.
  private static let logs = Fixture("offline-one-node-behind").directory.path + "/node1"

  /// A way to write a result: the words before `-o FILE SOURCE`, and the file's extension.
  struct OutputCommand: Sendable, CustomTestStringConvertible {
    var words: [String]
    var ending: String
    var kind: Int
    var testDescription: String { words.joined(separator: " ") + " *." + ending }
  }

  static let writers = [
    OutputCommand(words: ["--format", "md"], ending: "md", kind: 0),
    OutputCommand(words: ["--format", "md", "--lang", "zh"], ending: "md", kind: 0),
    OutputCommand(words: ["--format", "txt"], ending: "txt", kind: 0),
    OutputCommand(words: ["--format", "txt", "--lang", "zh"], ending: "txt", kind: 0),
    OutputCommand(words: ["--brief"], ending: "md", kind: 0),
    OutputCommand(words: ["--brief", "--lang", "zh"], ending: "md", kind: 0),
    OutputCommand(words: ["--brief", "--only", "sync-failed"], ending: "md", kind: 0),
    OutputCommand(
      words: ["--brief", "--lang", "zh", "--only", "sync-failed"], ending: "md", kind: 0),
    OutputCommand(words: ["--format", "json"], ending: "json", kind: 1),
    OutputCommand(words: ["trace", "10.0.4.1:8080"], ending: "txt", kind: 2),
    OutputCommand(words: ["trace", "--lang", "zh", "10.0.4.1:8080"], ending: "txt", kind: 2),
    OutputCommand(words: ["trace", "no-such-service"], ending: "txt", kind: 2),
    OutputCommand(words: ["trace", "--lang", "zh", "no-such-service"], ending: "txt", kind: 2),
    OutputCommand(words: ["events"], ending: "jsonl", kind: 3),
    OutputCommand(words: ["events"], ending: "csv", kind: 4),
    OutputCommand(words: ["trace", "10.0.4.1:8080"], ending: "md", kind: 2),
    OutputCommand(words: ["--brief"], ending: "json", kind: 0),
  ]

  @Test(
    "each command overwrites only its own kind of result", arguments: Sweep.cases(writers, every: 7)
  )
  func overResults(_ writer: OutputCommand) throws {
    try ScratchDirectory.with { folder in
      let file = folder.appendingPathComponent("result." + writer.ending)
      func write(_ words: [String]) throws -> Int32 {
        try ToolRunner.run(words + ["-q", "-o", file.path, Self.logs]).status
      }
      #expect(try write(writer.words) < 2)
      #expect(try write(writer.words) < 2)
      let before = try Data(contentsOf: file)
      for other in [["--brief"], ["trace", "x"], ["events"]] {
        let words = other == ["events"] ? ["events", "--format", "csv"] : other
        let kind = [["--brief"]: 0, ["trace", "x"]: 2, ["events"]: 4][other]
        if kind == writer.kind { continue }
        #expect(try write(words) == 64, "\(words)")
        #expect(try Data(contentsOf: file) == before)
      }
    }
  }

  @Test(
    "a log is never overwritten, even through a link",
    arguments: [writers[0], writers[8], writers[9], writers[13], writers[14]])
  func overSource(_ writer: OutputCommand) throws {
    try ScratchDirectory.with { folder in
      let log = folder.appendingPathComponent("node1/naming-server.log")
      try FileManager.default.copyItem(atPath: Self.logs, toPath: folder.path + "/node1")
      let text = Data("2026-11-23 07:12:18,000 INFO a line\n".utf8)
      try text.write(to: log)
      let soft = folder.path + "/soft." + writer.ending
      let hard = folder.path + "/hard." + writer.ending
      try FileManager.default.createSymbolicLink(atPath: soft, withDestinationPath: log.path)
      try FileManager.default.linkItem(atPath: log.path, toPath: hard)
      for (target, source) in [(soft, log.path), (hard, log.path), (hard, folder.path + "/node1")] {
        let answer = try ToolRunner.run(writer.words + ["--force", "-o", target, source])
        #expect(answer.status == 64 && answer.out.isEmpty)
        #expect(answer.err.hasSuffix("choose another name\n"))
        #expect(answer.err.filter { $0 == "\n" }.count == 1)
        #expect(try Data(contentsOf: log) == text)
      }
    }
  }

  @Test("an earlier result used as input is preserved, and a database can be replaced")
  func formerResults() throws {
    try ScratchDirectory.with { folder in
      let table = folder.path + "/e.csv"
      let database = folder.path + "/e.db"
      #expect(try ToolRunner.run(["events", "-o", table, Self.logs]).status == 0)
      #expect(
        try ToolRunner.run(["events", "-o", table, table]).err
          == "error: option '-o': '\(table)' is one of the inputs; choose another name\n")
      try Data().write(to: URL(fileURLWithPath: database))
      #expect(try ToolRunner.run(["events", "-o", database, Self.logs]).status == 0)
      #expect(try ToolRunner.run(["events", "-o", database, Self.logs]).status == 0)
      #expect(
        try ToolRunner.run(["--format", "md", "-o", database, Self.logs]).err
          == "error: option '-o': '\(database)' exists and contains a database of events; "
          + "choose another name, or add --force\n")
    }
  }

  @Test("two outputs cannot share a file") func twins() throws {
    try ScratchDirectory.with { folder in
      let file = folder.path + "/r.md"
      try FileManager.default.createSymbolicLink(
        atPath: folder.path + "/here", withDestinationPath: folder.path)
      for twin in [file, folder.path + "/./r.md", folder.path + "/here/r.md"] {
        let answer = try ToolRunner.run(["-o", file, "-o", twin, Self.logs])
        #expect(answer.status == 64)
        #expect(
          answer.err
            == "error: '-o \(file)' and '-o \(twin)' cannot be used together: they are the same file\n"
        )
      }
      #expect(
        try ToolRunner.run(["-o", "/dev/null", "-o", "/dev/null", "--brief", Self.logs]).status < 2)
    }
  }

  @Test("follow overwrites its own report but not other files") func follow() throws {
    try ScratchDirectory.with { folder in
      let file = folder.appendingPathComponent("r.md")
      let words = ["follow", "--until-idle", "0", "-o", file.path, Self.logs]
      #expect(try ToolRunner.run(words).status == 1)
      #expect(try ToolRunner.run(words).status == 1)
      try Data("my notes\n".utf8).write(to: file)
      #expect(try ToolRunner.run(words).status == 64)
      #expect(try String(contentsOf: file, encoding: .utf8) == "my notes\n")
    }
  }

  @Test(
    "results among the logs change no report",
    arguments: Sweep.cases(["md", "json", "jsonl", "csv", "txt"], every: 3))
  func amongLogs(_ ending: String) throws {
    try ScratchDirectory.with { folder in
      let logs = folder.path + "/logs"
      try FileManager.default.copyItem(atPath: Self.logs, toPath: logs)
      let before = try ToolRunner.run([logs, "--brief"]).out
      let command =
        ["md": [], "json": [], "txt": ["trace", "10.0.4.1:8080"]][ending] ?? ["events"]
      _ = try ToolRunner.run(command + ["-o", "\(logs)/result.\(ending)", logs])
      #expect(try ToolRunner.run([logs, "--brief"]).out == before)
    }
  }
}
