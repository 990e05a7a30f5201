import Foundation; import Primitives
import Outputs
import TestSupport
import Testing

@Suite("A file with lines of several nodes is demultiplexed")
struct SeveralNodesTests {
  /// The line prefixes with which log collectors identify a node.
  static let prefixes: [(name: String, prefix: @Sendable (String) -> String)] = [
    ("kubectl", { "[pod/\($0)/nacos] " }), ("compose", { "\($0)  | " }),
    ("stern", { "\($0) nacos " }),
    ("journald", { "Nov 23 07:30:48 \($0) nacos[4711]: " }),
    ("kubectl --timestamps", { "[pod/\($0)/nacos] 2026-11-23T07:30:48.123456789Z " }),
  ]

  /// Merges the nodes' logs into one file per log name, alternating between nodes every few lines.
  ///
  /// - Returns: the bytes of the logs.
  private static func merge(
    _ copy: URL, into folder: URL, _ prefix: (String) -> String
  ) throws -> Int {
    var lines: [String: [String: [Data.SubSequence]]] = [:]
    var bytes = 0
    for log in Fixture.logs(in: copy) where log.pathExtension == "log" {
      let node = log.pathComponents.first { $0.hasPrefix("node") && $0.count == 5 } ?? ""
      var data = try Data(contentsOf: log)
      bytes += data.count
      // An unterminated last line would run into the next node's line.
      if let last = data.last, last != 0x0A { data.append(0x0A) }
      var cut = data.split(separator: 0x0A, omittingEmptySubsequences: false)
      cut.removeLast()
      lines[log.lastPathComponent, default: [:]][node] = cut
    }
    for (name, byNode) in lines {
      var merged = Data()
      var at = 0
      let maxCount = byNode.values.map(\.count).max() ?? 0
      while at < maxCount {
        for (node, lines) in byNode.sorted(by: { $0.key < $1.key }) where at < lines.count {
          for line in lines[at..<min(at + 3, lines.count)] {
            merged += Data(prefix(node).utf8) + line + [0x0A]
          }
        }
        at += 3
      }
      try merged.write(to: folder.appendingPathComponent(name))
    }
    return bytes
  }

  @Test(
    "merged files give the same findings as separate ones",
    arguments: Sweep.cases(prefixes.indices, every: 3),
    Sweep.cases(
      ["undone-by-peer", "offline-forgotten-3.1.0"], keeping: ["offline-forgotten-3.1.0"]))
  func same(_ index: Int, _ name: String) throws {
    let collector = SeveralNodesTests.prefixes[index]
    try Fixture(name).withCopy { copy in
      // Compressed and non-log files are not merged, so exclude them from both runs.
      for file in Fixture.logs(in: copy) where file.pathExtension != "log" {
        try FileManager.default.removeItem(at: file)
      }
      for node in Fixture.names(in: copy) {
        try? FileManager.default.removeItem(at: copy.appendingPathComponent("\(node)/conf"))
      }
      let whole = try CommandReport(copy)
      try ScratchDirectory.with { folder in
        let bytes = try SeveralNodesTests.merge(copy, into: folder, collector.prefix)
        let report = try CommandReport(folder)
        #expect(report.nodes == whole.nodes, "\(collector.name)")
        #expect(report.findings == whole.findings)
        #expect(report.inputProblems == [])
        #expect(report.isBalanced && report.bytes >= bytes)
        #expect(report.bytes - bytes <= 40, "ends of last lines")
        #expect(report.records == whole.records)
      }
    }
  }

  private static let linePrefix = "2026-11-23 07:30:48,931 INFO"

  private static func connected(_ number: Int) -> String {
    "\(linePrefix) Client connection 10.0.1.\(number):8080#true connect"
  }

  @Test("a node is found after thousands of lines, and other programs are ignored", .fullRunOnly)
  func late() throws {
    try ScratchDirectory.with { folder in
      var text =
        "Attaching to n1, db, n2\ndb | 2026-11-23 07:30:48,931 INFO ready for connections\n"
      for number in 0..<20_000 { text += "n1 | \(SeveralNodesTests.connected(number % 250))\n" }
      text +=
        "n2 | \(SeveralNodesTests.connected(7))\nno label\ndb | 2026-11-23 07:30:49,931 INFO bye\n"
      let file = folder.appendingPathComponent("all.log")
      try Data(text.utf8).write(to: file)
      for (words, nodes) in [
        ([file.path], ["n1", "n2"]), (["east=\(file.path)"], ["east-n1", "east-n2"]),
        ([folder.path], ["n1", "n2"]),
      ] {
        let report = Analysis().report(words: words)
        #expect(report.nodes.map(\.id.unredacted) == nodes)
        #expect(report.nodes.map { $0.logs.reduce(0) { $0 + $1.records } } == [20_000, 1])
        #expect(report.inputProblems.map(\.message.en) == [])
        let prefixes = 20_000 * 5 + 5 + 10
        #expect(report.coverage.isBalanced)
        #expect(report.coverage.bytes == Int64(text.utf8.count - prefixes))
        #expect(report.coverage.files == 1)
        #expect(report.skipped.map(\.node) == [words[0].hasPrefix("east") ? "east-db" : "db"])
      }
    }
  }

  @Test("multi-line journalctl entries are assigned to their hosts")
  func journal() throws {
    try ScratchDirectory.with { folder in
      var export = ""
      var pretty = ""
      var verbose = ""
      for number in 0..<30 {
        let (host, line) = ("n\(number % 3 + 1)", SeveralNodesTests.connected(number))
        export += "__CURSOR=s=\(number)\n_HOSTNAME=\(host)\nMESSAGE=\(line)\n\n"
        pretty +=
          "{\n\t\"__CURSOR\" : \"\(number)\",\n\t\"MESSAGE\" : \"\(line)\",\n\t\"_HOSTNAME\" : \"\(host)\"\n}\n"
        verbose +=
          "Mon 2026-11-23 07:30:48.931482 CST [s=\(number)]\n    _HOSTNAME=\(host)\n    MESSAGE=\(line)\n"
      }
      for text in [export, pretty, verbose] {
        let file = folder.appendingPathComponent("journal.txt")
        try Data(text.utf8).write(to: file)
        let report = Analysis().report([folder])
        #expect(report.nodes.map(\.id) == ["n1", "n2", "n3"])
        #expect(report.nodes.map { $0.logs.reduce(0) { $0 + $1.records } } == [10, 10, 10])
        #expect(report.inputProblems.map(\.message.en) == [] && report.coverage.isBalanced)
      }
    }
  }

  @Test("a citation names the line of the file, which explain finds")
  func cited() throws {
    try ScratchDirectory.with { folder in
      let file = folder.appendingPathComponent("all.log")
      try Data(
        ("n1 | \(SeveralNodesTests.connected(1))\nn2 | \(SeveralNodesTests.connected(2))\n"
          + "n1 | \(SeveralNodesTests.connected(3))\n").utf8
      ).write(to: file)
      let events = try ToolRunner.run(["events", "--about", "10.0.1.2:8080", file.path])
      #expect(
        events.out.contains("\"node\":\"n2\"") && events.out.contains("\"line\":2"), "\(events)")
      let explained = try ToolRunner.run(["explain", "\(file.path):2"])
      #expect(explained.status == 0 && explained.out.contains("10.0.1.2:8080"), "\(explained)")
    }
  }
}
