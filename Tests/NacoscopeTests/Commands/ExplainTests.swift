import Foundation
import Testing

@Suite("nacoscope explain")
struct ExplainTests {
  static let pasted = Fixture.inputs.appendingPathComponent("explain/pasted.txt").path

  private func run(_ words: [String]) throws -> ToolRunner.ProcessResult {
    try ToolRunner.run(
      "/bin/sh",
      ["-c", "f=\"$1\"; shift; \"$0\" explain \"$@\" - <\"$f\"", ToolRunner.path, Self.pasted]
        + words)
  }

  @Test("goldens", arguments: [("en", "txt"), ("zh", "txt"), ("en", "jsonl")])
  func golden(_ lang: String, _ format: String) throws {
    let answer = try run(["--lang", lang, "--format", format])
    #expect(answer.status == 0 && answer.err.isEmpty, "\(answer.err)")
    let name = format == "jsonl" ? "expected.jsonl" : "expected.\(lang).txt"
    try Golden.expect(answer.out, is: Fixture.inputs.appendingPathComponent("explain/\(name)"))
  }

  @Test("cause and remedy wrap with a hanging indent on a terminal")
  func wraps() throws {
    let command = "COLUMNS=70 \(ToolRunner.path) explain --color never 'no available server'"
    let answer = try ToolRunner.run("/usr/bin/script", ["-qec", command, "/dev/null"])
    let lines = answer.out.split(whereSeparator: \.isNewline)
    #expect(lines.allSatisfy { $0.count <= 70 }, "\(answer.out)")
    #expect(lines.contains { $0.hasPrefix(String(repeating: " ", count: 12)) }, "\(answer.out)")
  }

  @Test("a retyped line is recognised regardless of letter case, as in analyze")
  func anyCase() throws {
    let answer = try ToolRunner.run(["explain", "ACCESS DENIED FOR USER 'shop'@'10.0.0.9'"])
    #expect(answer.out.contains("reasons.database-login"), "\(answer.out)")
  }

  @Test("every line of JSON validates against the schema that ships")
  func schema() throws {
    let answer = try run(["--format", "jsonl"])
    try JSONLinesValidator.validate(answer.out, "nacoscope.explain-1.schema.json", lines: 7)
  }

  @Test("FILE:LINE explains the record containing that line, also in a .gz file")
  func place() throws {
    let file = Fixture("offline-one-node-behind").directory.path + "/node1/naming-push.log"
    let answer = try ToolRunner.run(["explain", file + ":3"])
    #expect(answer.status == 0 && answer.out.contains("naming-push.push"), "\(answer.err)")
    #expect(answer.out.hasPrefix("\(file):3\n"))
    let packed = Fixture("offline-one-node-behind").directory.path + "/node1/naming-server.log.gz"
    let inside = try ToolRunner.run(["explain", packed + ":1"])
    #expect(inside.out.contains("pattern   "), "\(inside.err)")
    let beyond = try ToolRunner.run(["explain", file + ":999999"])
    #expect(beyond.status == 2 && beyond.err.contains("line 999999 does not exist"))
  }

  @Test("FILE explains all its records, and a missing file is an error")
  func files() throws {
    let file = Fixture("offline-one-node-behind").directory.path + "/node1/naming-push.log"
    let all = try ToolRunner.run(["explain", file])
    #expect(all.status == 0 && all.out.contains("\(file):3\n") && all.out.contains("\(file):1\n"))
    for gone in ["/nowhere/naming-server.log:3", "gone.log", "gone.log.1:7", "gone.gz"] {
      let answer = try ToolRunner.run(["explain", gone])
      let name = gone.split(separator: ":")[0]
      #expect(answer.status == 2 && answer.out.isEmpty)
      #expect(answer.err == "\(name): no such file or directory\n")
    }
    for text in ["10.0.0.1:8848", "/nacos/v1/ns/instance?ip=10.0.0.1&port=80"] {
      #expect(try ToolRunner.run(["explain", text]).out.hasPrefix(text))
    }
  }

  @Test("secrets and control characters do not come out; addresses are masked")
  func hostile() throws {
    let line =
      "Client connection 10.0.1.21:8080#true\u{202E}connect\u{1B}]0;x\u{07} accessToken=verysecret"
    for format in ["txt", "jsonl"] {
      let answer = try ToolRunner.run(["explain", "--format", format, "--mask", "addresses", line])
      #expect(!answer.out.contains("verysecret") && !answer.out.contains("10.0.1.21"))
      let control = answer.out.unicodeScalars.first { $0.value < 0x20 && $0 != "\n" }
      #expect(control == nil, "\(format)")
      if format == "txt" { #expect(!answer.out.unicodeScalars.contains("\u{202E}")) }
    }
  }

  @Test("unrecognised text exits with 2, and non-file operands are joined into one line")
  func status() throws {
    #expect(try ToolRunner.run(["explain", "the quick brown fox"]).status == 2)
    let words = "Client connection 10.0.1.21:8080#true connect".split(separator: " ").map(
      String.init)
    #expect(try ToolRunner.run(["explain"] + words).status == 0)
    #expect(try ToolRunner.run(["explain", "--format", "md", "x"]).status == 64)
    #expect(
      try ToolRunner.run(["explain", "--log", "naming-sever", "x"]).err.contains("naming-server"))
  }
}
