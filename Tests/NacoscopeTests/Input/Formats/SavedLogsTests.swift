import Events
import Foundation
import Outputs
import Primitives
import TestSupport
import Testing

@testable import Diagnosis

/// Writes modified copies of the logs of a three-node fixture in which one node was cut off.
struct SavedLogs {
  static let fixture = Fixture("offline-one-node-behind")

  struct Record {
    var node: String
    var text: String
    /// The record's time of day, as `HH:mm:ss,SSS`.
    var time: String {
      let access = text.prefix(60).firstRange(of: "2026:")
      return access.map { text[$0.upperBound...].prefix(8) + ",000" }
        ?? String(text.dropFirst(11).prefix(12))
    }
    var lines: [Substring] { text.split(separator: "\n") }
  }

  let folder: URL
  /// The records of each log, by its path below the folder.
  let logs: [(path: String, records: [Record])]

  private static let original = records(of: fixture)

  static func records(of fixture: Fixture) -> [(path: String, records: [Record])] {
    Fixture.logs(in: fixture.directory).map { file in
      let path = String(file.path.dropFirst(fixture.directory.path.count + 1))
      let text = (try? ToolRunner.run("/bin/gzip", ["-dcf", file.path]).out) ?? ""
      var records: [Record] = []
      for line in text.split(separator: "\n", omittingEmptySubsequences: false).dropLast() {
        if line.hasPrefix("2026-") || path.contains("access") {
          records.append(Record(node: String(path.prefix(5)), text: ""))
        }
        records[records.count - 1].text += line + "\n"
      }
      return (path.replacing(".gz", with: ""), records)
    }
  }

  /// Calls `body` with the fixture's records and an empty temporary folder.
  static func with<T>(_ body: (SavedLogs) throws -> T) throws -> T {
    try ScratchDirectory.with { try body(SavedLogs(folder: $0, logs: original)) }
  }

  func write(_ text: String, to path: String, _ encoding: String.Encoding = .utf8) throws {
    let file = folder.appendingPathComponent(path)
    try FileManager.default.createDirectory(
      at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
    try ((try? Data(contentsOf: file)) ?? Data()).appending(text, encoding).write(to: file)
  }

  /// Transforms each log's records with `make` and appends them to the path that `place` returns.
  func put(
    at place: (String) -> String, _ encoding: String.Encoding = .utf8,
    _ make: ([Record]) -> [Record] = { $0 }
  ) throws {
    for log in logs {
      try write(make(log.records).map(\.text).joined(), to: place(log.path), encoding)
    }
  }

  /// Transforms each log's lines with `make` and appends them to the path that `place` returns.
  func putLines(at place: (String) -> String, _ make: (String, Substring) -> String) throws {
    for log in logs {
      try write(
        log.records.flatMap(\.lines).map { make(log.path, $0) + "\n" }.joined(), to: place(log.path)
      )
    }
  }

  /// Transforms each log's records with `make` and appends them under the log's original path.
  func each(_ encoding: String.Encoding = .utf8, _ make: ([Record]) -> [Record] = { $0 }) throws {
    try put(at: { $0 }, encoding, make)
  }

  func eachLine(_ make: (String, Substring) -> String) throws { try putLines(at: { $0 }, make) }

  /// The records of all nodes in the order of time.
  var merged: [Record] { logs.flatMap(\.records).sorted { $0.time < $1.time } }

  var report: Facts { Analysis().report([folder]) }

  static func rules(_ report: Facts) -> [String] {
    report.findings.map { "\($0.rule) \($0.severity)" }.sorted()
  }
}

extension Data {
  fileprivate func appending(_ text: String, _ encoding: String.Encoding) -> Data {
    self + (text.data(using: encoding) ?? Data())
  }
}

@Suite("However people save, cut, merge or send logs, the answer is the same or says what it lacks")
struct SavedLogsTests {
  struct SaveMethod: CustomTestStringConvertible, Sendable {
    let testDescription: String
    let save: @Sendable (SavedLogs) throws -> Void

    init(_ name: String, _ save: @escaping @Sendable (SavedLogs) throws -> Void) {
      (testDescription, self.save) = (name, save)
    }
  }

  private static func cell(_ text: String) -> String {
    "\"\(text.trimmingCharacters(in: .newlines).replacing("\"", with: "\"\""))\""
  }

  static let files: [SaveMethod] = [
    SaveMethod("rotated files put together, the newest first") {
      try $0.each { Array($0.dropFirst($0.count / 2) + $0.prefix($0.count / 2)) }
    },
    SaveMethod("a second copy that overlaps is appended") {
      try $0.each { Array($0.prefix($0.count * 2 / 3) + $0.dropFirst($0.count / 3)) }
    },
    SaveMethod("a rotated file overlaps its log") { saved in
      try saved.put(at: { $0 + ".1" }) { Array($0.prefix($0.count * 2 / 3)) }
      try saved.each { Array($0.dropFirst($0.count / 3)) }
    },
    SaveMethod("each record twice") { try $0.each { $0.flatMap { [$0, $0] } } },
    SaveMethod("an excerpt that begins in a stack trace lies beside its log") { saved in
      try saved.each()
      let log = saved.logs.first { $0.path == "node1/naming-server.log" }
      let lines = log?.records.flatMap(\.lines).suffix(90) ?? []
      try saved.write(lines.joined(separator: "\n") + "\n", to: "node1/last.log")
    },
    SaveMethod("each node was fetched twice") { saved in
      try saved.each { $0.filter { $0.time < "07:13:40" } }
      try saved.put(at: { $0.replacing("/", with: "-later/", maxReplacements: 1) }) {
        $0.filter { $0.time >= "07:13:20" }
      }
    },
    SaveMethod("one node lies in the directory of another") {
      try $0.put(at: { $0.replacing("node2/", with: "node1/logs/") })
    },
    SaveMethod("a browser numbered the files of the nodes") {
      try $0.put(at: { path in
        (path.split(separator: "/").last ?? "").dropLast(4)
          + " (\(path.dropFirst(4).prefix(1))).log"
      })
    },
    SaveMethod("tail over all nodes") { saved in
      for log in saved.logs {
        try saved.write("==> \(log.path) <==\n" + log.records.map(\.text).joined(), to: "all.log")
      }
    },
    SaveMethod("an access log was sorted") {
      try $0.each { $0.first?.text.hasPrefix("10.") == true ? $0.sorted { $0.text < $1.text } : $0 }
    },
    SaveMethod("UTF-16 appended to UTF-8") { saved in
      try saved.each { Array($0.prefix($0.count / 2 + 1)) }
      try saved.each(.utf16LittleEndian) { Array($0.dropFirst($0.count / 2 + 1)) }
    },
    SaveMethod("UTF-8 appended to UTF-16") { saved in
      try saved.each(.utf16LittleEndian) { Array($0.prefix($0.count / 2 + 1)) }
      try saved.each { Array($0.dropFirst($0.count / 2 + 1)) }
    },
    SaveMethod("two carriage returns end each line") { try $0.eachLine { $1 + "\r\r" } },
    SaveMethod("the logs were emptied while they were open") { saved in
      for log in saved.logs {
        try saved.write(String(repeating: "\0", count: 70_000), to: log.path)
      }
      try saved.each()
    },
    SaveMethod("lines are broken at 80 columns") {
      try $0.eachLine { _, line in
        stride(from: 0, to: line.count, by: 80).map { line.dropFirst($0).prefix(80) }
          .joined(separator: "\n")
      }
    },
    SaveMethod("one column of a spreadsheet") {
      try $0.putLines(at: { $0.replacing(".log", with: ".csv") }) { cell(String($1)) }
    },
  ]

  static let exports: [SaveMethod] = [
    SaveMethod("CSV of Kibana, the newest first") { saved in
      let rows = saved.merged.reversed().map {
        "\"Nov 23, 2026 @ \($0.time)\",\($0.node),\(cell($0.text))\r\n"
      }
      try saved.write("\"@timestamp\",\"host.name\",message\r\n" + rows.joined(), to: "export.csv")
    },
    SaveMethod("a table with tabs in UTF-16") { saved in
      let rows = saved.merged.map { "\($0.node)\t\(cell($0.text))\r\n" }
      try saved.write("pod\tLine\r\n" + rows.joined(), to: "export.txt", .utf16)
    },
    SaveMethod("syslog") { saved in
      let lines = saved.merged.flatMap { record in
        record.lines.map {
          "<134>1 2026-11-23T07:12:00+08:00 \(record.node) nacos 4711 - - \($0)\n"
        }
      }
      try saved.write(lines.joined(), to: "messages.log")
    },
    SaveMethod("logcli, the newest first") { saved in
      let lines = saved.merged.flatMap { record in
        record.lines.map { "2026-11-23T07:12:00+08:00 {app=\"x\", pod=\"\(record.node)\"} \($0)\n" }
      }
      try saved.write(lines.reversed().joined(), to: "loki.log")
    },
    SaveMethod("Grafana's download as text") { saved in
      try saved.each { records in
        records.reversed().map {
          SavedLogs.Record(
            node: $0.node, text: "2026-11-23 \($0.time.replacing(",", with: "."))\t\($0.text)")
        }
      }
    },
  ]

  @Test("the same nodes and findings", arguments: Sweep.cases(files + exports, every: 16))
  func same(_ way: SaveMethod) throws {
    try SavedLogs.with { saved in
      try way.save(saved)
      let report = try CommandReport(saved.folder)
      let whole = try CommandReport.original(SavedLogs.fixture)
      #expect(report.nodes.count == 3)
      #expect(report.rules == whole.rules)
      #expect(report.nodeProblems == whole.nodeProblems)
      #expect(report.inputProblems.isEmpty && report.isBalanced)
    }
  }

  @Test("the concatenated logs of three nodes are separated")
  func oneAfterTheOther() throws {
    try SavedLogs.with { saved in
      for log in saved.logs where log.path.hasSuffix("alipay-jraft.log") {
        try saved.write(log.records.map(\.text).joined(), to: "alipay-jraft.log")
      }
      let nodes = saved.report.nodes
      #expect(nodes.count == 3 && nodes.last?.addresses == ["10.77.0.3:8848"])
    }
  }

  @Test("grep output is assigned to its nodes, with a warning that lines are missing")
  func grep() throws {
    try SavedLogs.with { saved in
      try saved.putLines(at: { _ in "found.txt" }) { $1.contains("10.0.4.1") ? "\($0):\($1)" : "" }
      #expect(saved.report.nodes.map(\.id.unredacted) == SavedLogs.fixture.nodes)
      let answer = try ToolRunner.run(["--brief", saved.folder.path])
      #expect(answer.status != 2, "\(answer.err)")
      #expect(answer.out.contains("Every line contains 10.0.4.1"), "\(answer.out)")
    }
  }

  @Test("curly quotes and grep colours do not become part of an address")
  func typeset() throws {
    try SavedLogs.with { saved in
      try saved.eachLine { _, line in
        String(line).replacing("='", with: "=‘").replacing("',", with: "’,")
          .replacing("10.0.4.1", with: "\u{1B}[01;31m\u{1B}[K10.0.4.1\u{1B}[m\u{1B}[K")
      }
      #expect(SavedLogs.rules(saved.report) == SavedLogs.rules(SavedLogs.fixture.report))
    }
  }

  @Test(
    "an offline keeps its instance where somebody masked the address",
    arguments: ["10.x.x.1", "ip-1"])
  func masked(_ address: String) throws {
    try SavedLogs.with { saved in
      try saved.eachLine { String($1.replacing("10.0.4.1", with: address)) }
      #expect(saved.report.operations.contains { $0.subject.ip == InputText(address) })
    }
  }

  @Test("a log that is mostly not understood is named in the answer, beside what was found")
  func notUnderstood() throws {
    try SavedLogs.with { saved in
      try saved.eachLine { $0 == "node3/naming-distro.log" ? $1.prefix(29) + "words" : String($1) }
      let answer = try ToolRunner.run(["--brief", saved.folder.path])
      #expect(answer.status == 2 && answer.out.contains("node3/naming-distro.log"), "\(answer.out)")
      #expect(answer.out.contains("node3 was cut off"))
    }
  }

  @Test("another program's log is not a node, whatever its file name")
  func stranger() throws {
    try SavedLogs.with { saved in
      try saved.each()
      try saved.write("2026-11-23 07:12:41,101 INFO zone loaded\n", to: "dns/naming-server.log")
      #expect(saved.report.nodes.map(\.id.unredacted) == SavedLogs.fixture.nodes)
      #expect(saved.report.inputProblems.map(\.source) == ["dns/naming-server.log"])
    }
  }

  @Test(
    "adjacent clusters are detected, and fleet analyses each",
    arguments: Sweep.cases(["10.77.0.", "10.99.0."], every: 2))
  func clusters(_ network: String) throws {
    try SavedLogs.with { saved in
      try saved.put(at: { "prod/" + $0 })
      // The same events with different milliseconds.
      try saved.putLines(at: { "test/" + $0 }) { path, line in
        let other =
          path.contains("access")
          ? line + "x"
          : line.hasPrefix("2026-") ? line.prefix(20) + "500" + line.dropFirst(23) : line
        return String(other.replacing("10.77.0.", with: network))
      }
      let report = saved.report
      #expect(report.nodes.map(\.id.unredacted) == SavedLogs.fixture.nodes.map { "prod-\($0)" })
      #expect(report.inputProblems.map { $0.message.en.hasSuffix("/test") } == [true])
      let fleet = try ToolRunner.run(["fleet", saved.folder.path])
      #expect(fleet.out.contains("2 clusters"), "\(fleet.out)")
    }
  }

  @Test("an answer about a node has the commands for the instances that it shows")
  func commandsOfNode() throws {
    let report = try #require(
      Fixture.all.map(\.report).first {
        $0.unresolvedIssues.contains { $0.command != nil && $0.nodes.count > 1 }
      })
    let commands = report.unresolvedIssues.filter { $0.nodes.contains("node1") }.compactMap(
      \.command)
    #expect(
      !commands.isEmpty && report.about("node1").unresolvedIssues.compactMap(\.command) == commands)
  }

  @Test("identical lines from many threads are not mistaken for a duplicated log")
  func manyAlike() throws {
    try SavedLogs.with { saved in
      try saved.each { $0.flatMap { Array(repeating: $0, count: 6) } }
      #expect(saved.report.skipped.isEmpty)
    }
  }

  @Test("single servers beside many clusters do not make one cluster of them all", .fullRunOnly)
  func clustersAndSingles() throws {
    let report = try ScratchDirectory.with { folder in
      for parent in [Fixture.root, Fixture.inputs] {
        for name in Fixture.names(in: parent) where name != "README.md" {
          try FileManager.default.copyItem(
            at: parent.appending(path: name), to: folder.appending(path: name))
        }
      }
      return Analysis().report(words: [folder.path])
    }
    let names = Set(report.nodes.map { $0.id.unredacted.dropLast("node1".count) })
    #expect(names.count == 1 && report.clusters.count > 10, "\(report.nodes.map(\.id))")
    #expect(report.nodes.allSatisfy { $0.formerVersions.isEmpty })
  }

  @Test("a node whose logs begin after it was cut off is not reported as paused")
  func tails() throws {
    try SavedLogs.with { saved in
      try saved.each {
        $0.first?.text.hasPrefix("10.") == true
          ? $0 : $0.filter { $0.node != "node3" || $0.time > "07:13:00" }
      }
      #expect(!saved.report.findings.contains { $0.rule == "node-silent" })
      #expect(!saved.report.nodeProblems.contains { $0.kind == .paused })
    }
  }
}
