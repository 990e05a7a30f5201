import Foundation
import TestSupport
import Testing

@Suite("Custom log layouts give the same findings as the default layout")
struct CustomLayoutReportTests {
  /// The parts of a line of Nacos' own layout.
  struct LogLineFields {
    var date: String
    /// `HH:mm:ss`.
    var time: String
    var fraction: String
    var level: String
    var message: String

    var year: Substring { date.prefix(4) }
    var month: Substring { date.dropFirst(5).prefix(2) }
    var day: Substring { date.suffix(2) }
  }

  /// Rewrites each line in the default Nacos layout with `make`, leaving other lines unchanged.
  private static func write(_ log: URL, _ make: (LogLineFields) -> String) throws {
    let lines = [UInt8](try Data(contentsOf: log))
      .split(separator: 0x0A, omittingEmptySubsequences: false)
    let made = lines.map { bytes -> [UInt8] in
      let words = String(decoding: bytes, as: UTF8.self)
        .split(separator: " ", maxSplits: 3, omittingEmptySubsequences: false).map(String.init)
      guard words.count == 4, words[0].hasPrefix("2026-"), words[1].count == 12,
        ["INFO", "WARN", "ERROR", "DEBUG"].contains(words[2])
      else { return Array(bytes) }
      return Array(
        make(
          LogLineFields(
            date: words[0], time: String(words[1].prefix(8)), fraction: String(words[1].suffix(3)),
            level: words[2], message: words[3])
        ).utf8)
    }
    try Data(made.joined(separator: [0x0A])).write(to: log)
  }

  private static func expectSame(_ got: CommandReport, _ whole: CommandReport, _ name: String) {
    #expect(got.findings == whole.findings, "\(name)")
    #expect(got.records == whole.records, "\(name)")
    #expect(got.isBalanced && got.inputProblems == whole.inputProblems, "\(name)")
  }

  static let odd: [(name: String, make: @Sendable (LogLineFields) -> String)] = [
    (
      "slashes",
      { "\($0.day)/\($0.month)/\($0.year) \($0.time).\($0.fraction) \($0.level) \($0.message)" }
    ),
    (
      "level first",
      { "\($0.level) [grpc exec 1] \($0.date) \($0.time),\($0.fraction) \($0.message)" }
    ),
    ("thread first", { "[main] \($0.date) \($0.time).\($0.fraction) \($0.level)  \($0.message)" }),
    (
      "brackets",
      { "[\($0.date) \($0.time).\($0.fraction)] [\($0.level)] [main] c.a.n.Naming - \($0.message)" }
    ),
    (
      "year first",
      {
        "\($0.year)/\($0.month)/\($0.day) \($0.time),\($0.fraction) [main] \($0.level) \($0.message)"
      }
    ),
    (
      "small letters",
      { "\($0.date) \($0.time),\($0.fraction) \($0.level.lowercased()) \($0.message)" }
    ),
    (
      "a clock of twelve hours",
      { line in
        let hour = Int(line.time.prefix(2)) ?? 0
        let shown = hour % 12 == 0 ? 12 : hour % 12
        return
          "\(line.date) \(shown < 10 ? "0" : "")\(shown)\(line.time.dropFirst(2)),\(line.fraction) "
          + "\(hour < 12 ? "AM" : "PM") \(line.level) \(line.message)"
      }
    ),
  ]

  @Test("Access logs that somebody quoted, and logs with the newest record first")
  func exported() throws {
    try Fixture("offline-one-node-behind").withCopy { copy in
      let whole = try CommandReport(copy)
      for log in Fixture.logs(in: copy) where log.pathExtension == "log" {
        let text = String(decoding: try Data(contentsOf: log), as: UTF8.self)
        let made: String
        if log.lastPathComponent.hasPrefix("access_log") {
          made = text.split(separator: "\n").map { "> \($0)\n" }.joined()
        } else {
          let records = text.split(separator: "\n2026-").enumerated()
            .map { ($0.offset == 0 ? "" : "2026-") + $0.element + "\n" }
          made = records.reversed().joined()
        }
        try Data(made.utf8).write(to: log)
      }
      let got = try CommandReport(copy)
      #expect(got.findings == whole.findings)
    }
  }

  @Test(
    "the layout is inferred from the lines", arguments: Sweep.cases(odd.indices, every: 3),
    Sweep.cases(["offline-forgotten-3.1.0", "undone-by-peer", "offline-one-node-behind"], every: 3))
  func inferred(_ index: Int, _ name: String) throws {
    let layout = CustomLayoutReportTests.odd[index]
    try Fixture(name).withCopy { copy in
      let whole = try CommandReport.original(Fixture(name))
      for log in Fixture.logs(in: copy) where log.pathExtension == "log" {
        try CustomLayoutReportTests.write(log, layout.make)
      }
      CustomLayoutReportTests.expectSame(try CommandReport(copy), whole, layout.name)
    }
  }

  @Test(
    "milliseconds since the epoch",
    arguments: Sweep.cases(["offline-forgotten-3.1.0", "undone-by-peer"], every: 2))
  func epoch(_ name: String) throws {
    try Fixture(name).withCopy { copy in
      let whole = try CommandReport.original(Fixture(name))
      let format = Date.ISO8601FormatStyle(includingFractionalSeconds: true)
      for log in Fixture.logs(in: copy) where log.pathExtension == "log" {
        try CustomLayoutReportTests.write(log) { line in
          let date = try? format.parse("\(line.date)T\(line.time).\(line.fraction)+08:00")
          let milliseconds = Int64(((date?.timeIntervalSince1970 ?? 0) * 1000).rounded())
          return "\(milliseconds) [main] \(line.level) \(line.message)"
        }
      }
      CustomLayoutReportTests.expectSame(try CommandReport(copy), whole, "epoch")
    }
  }

  @Test("timestamps without milliseconds trigger the same rules")
  func seconds() throws {
    try Fixture("undone-by-peer").withCopy { copy in
      let whole = try CommandReport(copy)
      for log in Fixture.logs(in: copy) where log.pathExtension == "log" {
        try CustomLayoutReportTests.write(log) { "\($0.date) \($0.time) \($0.level) \($0.message)" }
      }
      let got = try CommandReport(copy)
      #expect(Set(got.rules.keys) == Set(whole.rules.keys))
      #expect(got.records == whole.records)
    }
  }

  private static let file = """
    layouts:
      - files: ['*naming*', protocol-*, nacos*, alipay*, remote*, core*, config*, plugin*]
        pattern: '%t|%d{dd.MM.yy HH-mm-ss.SSS}|%.-1p|%c{1}|%m%n'
      - files: access_log
        access: '%D %s "%r" %b %{yyyy-MM-dd HH:mm:ss Z}t %h "%{User-Agent}i" %{Request-Source}i'
    """

  @Test(
    "a layout file describes server and access logs",
    arguments: Sweep.cases(
      ["offline-forgotten-3.1.0", "undone-by-peer", "healthy-2.3.2"], keeping: ["healthy-2.3.2"]))
  func layoutFile(_ name: String) throws {
    try Fixture(name).withCopy { copy in
      let whole = try CommandReport.original(Fixture(name))
      for log in Fixture.logs(in: copy) where log.pathExtension == "log" {
        if log.lastPathComponent.hasPrefix("access_log") {
          try CustomLayoutReportTests.writeAccess(log)
        } else {
          try CustomLayoutReportTests.write(log) {
            let time = $0.time.replacing(":", with: "-")
            return "exec | 1|\($0.day).\($0.month).\($0.year.suffix(2)) \(time).\($0.fraction)"
              + "|\($0.level.prefix(1))|Naming|\($0.message)"
          }
        }
      }
      let without = try CommandReport(copy)
      #expect(
        without.records != whole.records || without.start != whole.start,
        "nothing else tells the layout")
      try ScratchDirectory.with { folder in
        let file = folder.appendingPathComponent("l.yml")
        try Data(Self.file.utf8).write(to: file)
        Self.expectSame(
          try CommandReport(["--layout", file.path, copy.path]), whole, "layout file")
      }
    }
  }

  /// Rewrites a default Tomcat access log with another field order and date format.
  private static func writeAccess(_ log: URL) throws {
    let months = ["Nov": "11", "May": "05", "Jul": "07", "Jun": "06", "Oct": "10", "Dec": "12"]
    let text = String(decoding: try Data(contentsOf: log), as: UTF8.self)
    let lines = text.split(separator: "\n", omittingEmptySubsequences: false).map {
      line -> String in
      guard
        let m = line.wholeMatch(
          of:
            /(\S+) - - \[(\d\d)\/(\w{3})\/(\d{4}):(\S+) (\S+)\] "(.*)" (\d{3}) (\S+) (\S+) (.*) (\S+)/
        )
      else { return String(line) }
      return "\(m.10) \(m.8) \"\(m.7)\" \(m.9) \(m.4)-\(months[String(m.3)] ?? "?")-\(m.2) \(m.5) "
        + "\(m.6) \(m.1) \"\(m.11)\" \(m.12)"
    }
    try Data(lines.joined(separator: "\n").utf8).write(to: log)
  }

  @Test(
    "a layout entry that is invalid or matches no line is reported with its location", .fullRunOnly)
  func tool() throws {
    try Fixture("delete-had-no-effect").withCopy { copy in
      for log in Fixture.logs(in: copy) where log.pathExtension == "log" {
        try CustomLayoutReportTests.write(log) { "\($0.message)~\($0.level)~\($0.date)" }
      }
      let layout = copy.appendingPathComponent("layout.yaml")
      try Data("layouts:\n  - files: naming-server.log\n    pattern: '%p %d %m%n'\n".utf8).write(
        to: layout)
      let answer = try ToolRunner.run(["--layout", layout.path, copy.path])
      #expect(answer.status == 2)
      #expect(
        answer.out.contains("layout.yaml:2")
          && answer.out.contains("the layout matches no line of")
          && answer.out.contains("matching stops at column 1 of"),
        "\(answer.out)")
      try Data("layouts:\n  - file: x\n".utf8).write(to: layout)
      let wrong = try ToolRunner.run(["--layout", layout.path, copy.path])
      #expect(wrong.status == 64)
      #expect(
        wrong.err.contains("layout.yaml:2:5: unknown key 'file'; did you mean 'files'?"),
        "\(wrong.err)")
    }
  }

  @Test("explain uses the layout file")
  func explained() throws {
    try ScratchDirectory.with { folder in
      let log = folder.appendingPathComponent("naming-server.log")
      try Data(
        "main~INFO~20.05.26~Client connection 10.0.1.21:8080#true connect\n".utf8
      ).write(to: log)
      let layout = folder.appendingPathComponent("l.yml")
      try Data(
        "layouts:\n  - files: '*'\n    pattern: '%t~%p~%d{dd.MM.yy}~%m'\n".utf8
      ).write(to: layout)
      let refused = try ToolRunner.run(["explain", "--layout", layout.path, "\(log.path):1"])
      #expect(refused.status == 64 && refused.err.contains("the date has no time of day"))
      try Data(
        "main~INFO~20.05.26 7h30~Client connection 10.0.1.21:8080#true connect\n".utf8
      ).write(to: log)
      try Data(
        "layouts:\n  - files: '*'\n    pattern: \"%t~%p~%d{dd.MM.yy H'h'mm}~%m\"\n".utf8
      ).write(to: layout)
      let answer = try ToolRunner.run(["explain", "--layout", layout.path, "\(log.path):1"])
      #expect(answer.status == 0 && answer.out.contains("2026-05-20 07:30:00"), "\(answer)")
    }
  }
}
