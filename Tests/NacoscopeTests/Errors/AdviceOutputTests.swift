import Foundation
import Outputs
import Testing

@Suite("Printed advice fits the logs")
struct AdviceOutputTests {
  @Test(
    "Log text does not reach a command",
    arguments: [["--brief"], ["explain"], ["explain", "--format", "json"]])
  func metacharacters(_ words: [String]) throws {
    try ScratchDirectory.with { folder in
      let file = folder.appendingPathComponent("paste.txt")
      let line =
        "Error response from daemon: invalid mount config for type \"bind\": bind source path does not exist: /srv/`halt`\n"
      try Data(line.utf8).write(to: file)
      let out = try ToolRunner.run(words + [file.path]).out.split(whereSeparator: \.isWhitespace)
        .joined(
          separator: " ")
      #expect(out.contains("mkdir -p NAME") && !out.contains("mkdir -p /srv"), "\(out)")
    }
  }

  @Test("Advice for a single server is left out for a cluster", arguments: [1, 3])
  func singleServer(_ nodeCount: Int) throws {
    try ScratchDirectory.with { folder in
      var paths: [String] = []
      for number in 1...nodeCount {
        let node = folder.appendingPathComponent("node\(number)")
        try FileManager.default.createDirectory(at: node, withIntermediateDirectories: true)
        let log = stride(from: number, to: 300, by: 10).map {
          LoggedErrorTests.line($0, "ERROR request failed: do metadata operation failed")
        }
        try Data(log.joined().utf8).write(to: node.appendingPathComponent("naming-server.log"))
        paths.append(node.path)
      }
      let advice = LoggedErrorTests.errors(Analysis().report(words: paths)).flatMap(\.advice)
      #expect(advice.contains { $0.en.contains("7848") })
      #expect(advice.contains { $0.en.contains("data/protocol") } == (nodeCount == 1))
    }
  }
}
