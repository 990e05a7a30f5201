import Foundation
import Input
import Primitives
import Outputs
import Testing

@testable import Pipeline

@Suite("Logs in different encodings, archives and file arrangements")
struct InputVariantTests {
  private static let fixture = Fixture("offline-inherited")
  private static let line =
    "2026-11-23 07:30:48,931 INFO Client connection 10.0.1.21:8080#true connect\n"

  private static func kinds(_ report: Facts) -> [String] { report.findings.map(\.rule).sorted() }

  private static func change(_ folder: URL, _ body: (Data) -> Data) throws {
    for log in Fixture.logs(in: folder) where log.pathExtension == "log" {
      try body(Data(contentsOf: log)).write(to: log)
    }
  }

  @Test("in any encoding the findings are the same")
  func encodings() throws {
    let changes: [(Data) -> Data] = [
      { Data([0xEF, 0xBB, 0xBF]) + $0 },
      {
        Data(
          Array(String(decoding: $0, as: UTF8.self).utf16).flatMap {
            [UInt8($0 & 0xFF), UInt8($0 >> 8)]
          })
      },
      { Data($0.map { $0 == 0x0A ? 0x0D : $0 }) },
    ]
    for change in changes {
      try InputVariantTests.fixture.withCopy { copy in
        try InputVariantTests.change(copy, change)
        let report = Analysis().report([copy])
        #expect(report.findings.map(\.id) == InputVariantTests.fixture.report.findings.map(\.id))
      }
    }
  }

  @Test("all logs of a node in one file give the same findings, and each file is a node")
  func oneFile() throws {
    try InputVariantTests.fixture.withCopy { copy in
      for log in Fixture.logs(in: copy) where log.pathExtension != "log" {
        try FileManager.default.removeItem(at: log)
      }
      let wanted = InputVariantTests.kinds(Analysis().report([copy]))
      var words: [String] = []
      for node in InputVariantTests.fixture.nodes {
        let logs = Fixture.logs(in: copy.appendingPathComponent(node))
        let all = try logs.reduce(into: Data()) {
          $0 += Data("==> \($1.lastPathComponent) <==\n".utf8) + (try Data(contentsOf: $1))
        }
        let file = copy.appendingPathComponent("all-\(node).txt")
        try all.write(to: file)
        words.append(file.path)
      }
      let report = Analysis().report(words: words)
      #expect(report.nodes.map(\.id) == InputVariantTests.fixture.nodes.map { "all-\($0)" })
      #expect(InputVariantTests.kinds(report) == wanted)
      #expect(report.coverage.isBalanced && report.coverage.files == words.count)
    }
  }

  @Test(
    "an archive is read like a directory, without extracting its members by name")
  func archive() throws {
    try ScratchDirectory.with { folder in
      let archive = folder.appendingPathComponent("logs.tar")
      let bytes = Array(InputVariantTests.line.utf8)
      let members = ["n1/logs/naming-server.log", "../../n2/naming-server.log", "/n2/nacos.log"]
      let contents = members.indices.map {
        Array(InputVariantTests.line.replacing("10.0.1.21", with: "10.0.1.\($0)").utf8)
      }
      try Data(zip(members, contents).flatMap { TarBuilder.member($0, $1) } + TarBuilder.end).write(
        to: archive)
      let report = Analysis().report(words: [archive.path])
      #expect(report.nodes.map(\.id) == ["n1", "n2"])
      #expect(report.inputProblems.isEmpty, "\(report.inputProblems)")
      #expect(Fixture.names(in: folder) == ["logs.tar"])
      // The archive has a report before the logs.
      let written = Array("{\n  \"schema\": \"nacoscope.report/1\",\n}\n".utf8)
      let packed =
        TarBuilder.member("a/report.json", written) + TarBuilder.member("a/nacos.log", contents[0])
      try Data(packed + TarBuilder.end).write(to: archive)
      #expect(Analysis().report(words: [archive.path]).nodes.count == 1)
      // Truncated within a member: earlier members are read and the problem is reported.
      try Data(
        (TarBuilder.member(members[0], bytes) + TarBuilder.member("n2/x.log", bytes)).prefix(1_560)
      ).write(
        to: archive)
      let cut = Analysis().report(words: [archive.path])
      #expect(cut.nodes.count == 1 && !cut.inputProblems.isEmpty)
    }
  }

  @Test(
    "concurrent logs of one kind are assigned to nodes by their file name prefixes")
  func prefixes() throws {
    try ScratchDirectory.with { folder in
      for (name, second) in [("n1-naming-server.log", "48"), ("n2-naming-server.log", "49")] {
        let line = InputVariantTests.line.replacing(":48,931", with: ":\(second),931")
        let later = InputVariantTests.line.replacing("07:30:48", with: "07:35:\(second)")
        try Data((line + later).utf8).write(to: folder.appendingPathComponent(name))
      }
      #expect(Analysis().report(words: [folder.path]).nodes.map(\.id) == ["n1", "n2"])
    }
  }

  @Test("undated lines are recognised, and the missing date is reported")
  func undated() throws {
    try ScratchDirectory.with { folder in
      for line in [
        "07:30:48,931 INFO Client connection 10.0.1.21:8080#true connect\n",
        String(InputVariantTests.line.dropFirst(24)),
      ] {
        let file = folder.appendingPathComponent("pasted.txt")
        try Data(line.utf8).write(to: file)
        let report = Analysis().report(words: [file.path])
        #expect(report.nodes.first?.logs.first?.matched == 1, "\(line)")
        #expect(report.notEvaluable.contains { $0.reason.en.contains("no date") })
      }
    }
  }

  @Test("summer time ends in the middle of a log")
  func summerTime() throws {
    try ScratchDirectory.with { folder in
      let file = folder.appendingPathComponent("naming-server.log")
      let times = [
        "2026-10-25 01:30:00", "2026-10-25 02:30:00", "2026-10-25 03:30:00", "2026-10-25 04:30:00",
      ]
      let text = times.map { InputVariantTests.line.replacing("2026-11-23 07:30:48", with: $0) }
        .joined()
      try Data(text.utf8).write(to: file)
      var plan = RunOptions()
      plan.sources = [SourceArgument(path: file.path)]
      plan.zones = ["": 60]
      // 2026-03-29 03:00 and 2026-10-25 03:00.
      plan.zoneChanges = [
        "": [
          UTCOffsetChange(raw: 1_774_753_200_000, minutes: 120),
          UTCOffsetChange(raw: 1_792_897_200_000, minutes: 60),
        ]
      ]
      var run = BatchRun(plan, Analysis.patterns)
      let report = run.run()
      #expect(report.nodes[0].zone.map(\.offset) == ["+02:00", "+01:00"])
      // 23:30 and 03:30 UTC.
      #expect(report.span.from == 1_792_884_600_931 && report.span.to == 1_792_899_000_931)
    }
  }
}

/// Writes members of a tar archive (POSIX.1-1988 ustar).
private enum TarBuilder {
  static let end = [UInt8](repeating: 0, count: 1_024)

  static func member(_ name: String, _ bytes: [UInt8]) -> [UInt8] {
    var header = [UInt8](repeating: 0, count: 512)
    func put(_ text: String, _ at: Int) {
      for (i, byte) in text.utf8.enumerated() { header[at + i] = byte }
    }
    put(name, 0)
    put("0000644", 100)
    put("0000000", 108)
    put("0000000", 116)
    put(octal(bytes.count, 11), 124)
    put("00000000000", 136)
    put("        0", 148)
    put("ustar\u{0}00", 257)
    put(octal(header.reduce(0) { $0 + Int($1) }, 6) + "\u{0}", 148)
    return header + bytes + [UInt8](repeating: 0, count: (512 - bytes.count % 512) % 512)
  }

  private static func octal(_ number: Int, _ width: Int) -> String {
    let text = String(number, radix: 8)
    return String(repeating: "0", count: width - text.count) + text
  }
}
