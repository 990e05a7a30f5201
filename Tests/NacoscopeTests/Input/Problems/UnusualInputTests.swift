import Foundation
import Input
import Outputs
import Primitives
import TestSupport
import Testing

@Suite("Unsupported and oversized input is reported with the reason")
struct UnusualInputTests {
  private static let line =
    "2026-11-23 07:30:48,931 INFO Client connection 10.0.1.21:8080#true connect\n"

  /// A zip archive of one member that is not compressed.
  private static func zip(_ name: [UInt8], flags: Int = 0, method: Int = 0) -> Data {
    func number(_ value: Int, _ count: Int) -> [UInt8] {
      (0..<count).map { UInt8(truncatingIfNeeded: value >> (8 * $0)) }
    }
    let text = Array(line.utf8)
    let sum = ~text.reduce(UInt32.max) { sum, byte in
      (0..<8).reduce(sum ^ UInt32(byte)) { sum, _ in sum >> 1 ^ (sum & 1 == 1 ? 0xEDB8_8320 : 0) }
    }
    let sizes = [(Int(sum), 4), (text.count, 4), (text.count, 4), (name.count, 2), (0, 2)]
    let common = ([(10, 2), (flags, 2), (method, 2), (0, 4)] + sizes).flatMap(number)
    let member = number(0x0403_4B50, 4) + common + name + text
    let entry = number(0x0201_4B50, 4) + number(10, 2) + common + number(0, 14) + name
    let end = [
      (0x0605_4B50, 4), (0, 4), (1, 2), (1, 2), (entry.count, 4), (member.count, 4), (0, 2),
    ]
    return Data(member + entry + end.flatMap(number))
  }

  private func report(_ data: Data) throws -> Facts {
    try ScratchDirectory.with { folder in
      let file = folder.appendingPathComponent("sent")
      try data.write(to: file)
      return Analysis().report(words: [file.path])
    }
  }

  @Test(
    "pictures, documents and locked archives",
    arguments: [
      (Data([0x89] + "PNG\r\n".utf8), "a PNG file"), (Data("%PDF-1.4\n".utf8), "a PDF file"),
      (zip(Array("[Content_Types].xml".utf8)), "a Word or Excel file"),
      (zip(Array("n1/nacos.log".utf8), flags: 1), "a password"),
      (zip(Array("n1/nacos.log".utf8), method: 9), "Deflate64"),
      (zip([]), "without a readable name"),
    ])
  func named(_ data: Data, _ cause: String) throws {
    #expect(try report(data).inputProblems.map { $0.message.en.contains(cause) } == [true])
  }

  @Test("names in an archive from a Chinese Windows")
  func chinese() throws {
    let name = [0xBD, 0xDA, 0xB5, 0xE3] + Array("1/naming-server.log".utf8)
    #expect(try report(Self.zip(name)).nodes.map(\.id) == ["节点1"])
  }

  @Test("names that an archive marks as UTF-8", arguments: ["生产-2", "zürich"])
  func unicode(_ node: String) throws {
    let archive = Self.zip(Array("\(node)/naming-server.log".utf8), flags: 1 << 11)
    #expect(try report(archive).nodes.map(\.id.unredacted) == [node])
  }

  @Test(
    "a link to the console of a container is skipped, one to another device is reported",
    arguments: [("/dev/stdout", 0), ("/proc/1/fd/2", 0), ("/dev/zero", 1)])
  func consoleLink(_ target: String, _ troubles: Int) throws {
    try SavedLogs.with { saved in
      try saved.write(Self.line, to: "naming-server.log")
      try FileManager.default.createSymbolicLink(
        atPath: saved.folder.path + "/start.out", withDestinationPath: target)
      #expect(saved.report.inputProblems.count == troubles)
    }
  }

  @Test("numbered downloads are nodes by their number", arguments: ["#.log", ".log.2026-11-23#.0"])
  func downloads(_ ending: String) throws {
    try SavedLogs.with { saved in
      for number in 1...2 {
        let ending = ending.replacing("#", with: "(\(number))")
        let start =
          "2026-11-23 07:30:48,931 INFO Tomcat initialized with port(s): 884\(number) (http)\n"
        try saved.write(start, to: "nacos" + ending)
        try saved.write(
          Self.line.replacing("8080", with: "\(number)"), to: "naming-server" + ending)
      }
      #expect(saved.report.nodes.map { "\($0.id) \($0.logs.count)" } == ["(1) 2", "(2) 2"])
    }
  }

  @Test("an all-clear says when no access log was read")
  func noAccessLog() throws {
    try SavedLogs.with { saved in
      let lines = (8000..<8060).map { Self.line.replacing("8080", with: "\($0)") }
      try saved.write(lines.joined(), to: "naming-server.log")
      #expect(ShortAnswerText.render(Diagnosis(saved.report)).contains("No access log was read"))
      let request =
        #"10.0.0.9 - - [23/Nov/2026:07:30:48 +0800] "GET /nacos/v1/ns/instance/list?serviceName=a HTTP/1.1" 200 9 1 curl -"#
      try saved.write(request + "\n", to: "access_log.2026-11-23.log")
      try saved.write("", to: "naming-push.log")
      let answer = ShortAnswerText.render(Diagnosis(saved.report))
      #expect(answer.hasPrefix("✓") && !answer.contains("access log"))
    }
  }

  @Test("too many node directories are reported", .fullRunOnly)
  func manyNodes() throws {
    try SavedLogs.with { saved in
      for node in 1...300 {
        try saved.write(
          Self.line.replacing("8080", with: "\(node)"), to: "n\(node)/naming-server.log")
      }
      let report = try CommandReport(saved.folder)
      #expect(report.nodes.count == 256 && report.isBalanced)
      #expect(report.inputProblems.map { $0.hasPrefix("300 directories") } == [true])
    }
  }

  @Test("too many records in one second are reported", .fullRunOnly)
  func oneMoment() throws {
    let line = "2026-11-23 07:30:48,931 INFO x\n"
    try SavedLogs.with { saved in
      try saved.write(Self.line + String(repeating: line, count: 510_000), to: "sent")
      let report = try CommandReport([saved.folder.path + "/sent"])
      #expect(report.inputProblems.contains { $0.contains("the same second") })
      #expect(report.isBalanced)
    }
  }

  @Test(
    "a report that an editor or PowerShell saved",
    arguments: [String.Encoding.utf8, .utf16LittleEndian])
  func savedReport(_ encoding: String.Encoding) throws {
    try SavedLogs.with { saved in
      let json = try ToolRunner.run(["--format", "json", SavedLogs.fixture.directory.path]).out
      let floats = json.replacing(/("(?:offset|length)": ?\d+)/) { $0.1 + ".0" }
      try saved.write("\u{FEFF}" + floats, to: "r.json", encoding)
      #expect(try ToolRunner.run(["verify", saved.folder.path + "/r.json"]).status == 0)
    }
  }

  @Test(
    "settings mangled by a chat program get a specific error",
    arguments: [
      ("```yaml\na: b\n```", "1:1: the ```"), ("- a: b\n  c:\u{A0}d\n  e: f", "2:5: this blank"),
      ("a: b\nc：d\ne: f", "2:2: this colon"), ("a:\n\tb: c", "2:1: a tab"),
      ("a:\n  b:\n  \tc: d", "3:3: a tab"), ("a:\n-\tb", "2:2: a tab"),
      ("a:\tb\nc: @d", "2:4: found character"),
    ])
  func settings(_ text: String, _ cause: String) {
    let error = #expect(throws: YamlFileError.self) { try YamlFile(name: "k.yml", text: text) }
    #expect(error?.message.en.hasPrefix("k.yml:" + cause) == true)
  }

  @Test("newer conversion words of logback and log4j2 are supported")
  func words() throws {
    let format = try LineFormat(
      logback: "%d{yyyy-MM-dd HH:mm:ss,SSS}%micros %traceId %prefix(%thread) %level %msg%n")
    var text: [UInt8] = []
    #expect(
      format.rewrite(
        Array("2026-11-23 07:30:48,931007 a1 thread=main INFO x".utf8)[...], into: &text))
    #expect(String(decoding: text, as: UTF8.self) == "2026-11-23 07:30:48,931 INFO x")
  }
}
