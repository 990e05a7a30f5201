import Events
import Foundation
import Outputs
import Pipeline
import Primitives
import Testing

@Suite("Pasted lines are answered with their values")
struct PastedSampleTests {
  private static let logs: [LogKind] = [
    .access, .namingServer, .namingDistro, .namingEvent, .namingPush, .namingRaft, .namingRt,
    .protocolDistro, .remotePush,
  ]
  private static let definitions =
    (try? PatternLoading.load(paths: [], detail: .explaining))?.plan.patterns.definitions
    ?? []
  private static let patterns = definitions.filter {
    $0.logs.contains(where: logs.contains)
      && logs.map(\.name).contains(String($0.id.prefix { $0 != "." }))
  }
  /// The events of a start or a stop, which change no list.
  private static let routineEvents = ["naming-starting", "node-starting", "node-stopping"]

  private static func answer(_ lines: [String]) throws -> String {
    try ScratchDirectory.with { folder in
      let file = folder.appendingPathComponent("paste.txt")
      try Data((lines.joined(separator: "\n") + "\n").utf8).write(to: file)
      return ShortAnswerText.render(Diagnosis(Analysis().report(words: [file.path])))
    }.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  /// The sample as a line that is logged this many seconds after 10:00.
  private static func line(_ sample: String, of pattern: PatternDefinition, second: Int) -> String {
    let time = String(format: "10:%02d:%02d", second / 60, second % 60)
    if pattern.logs.contains(.access) {
      return sample.replacing(#/:\d\d:\d\d:\d\d /#, with: ":\(time) ", maxReplacements: 1)
    }
    return "2024-05-01 \(time),100 \(pattern.level.isEmpty ? "INFO" : pattern.level) \(sample)"
  }

  /// The addresses and services in the first line of a sample; a version such as `Client:v1.4.2.1` is no address.
  private static func values(in sample: String) -> [String] {
    let line = String(sample.prefix { $0 != "\n" })
    let text = (line.removingPercentEncoding ?? line).replacing(/[A-Za-z](?:\/|:v)[\d.]+/, with: "")
    return text.matches(of: /\d+\.\d+\.\d+\.\d+/).map { String($0.0) }
      + text.matches(of: /(?:GROUP@@|(?:name='|serviceName=)(?!\w+@@))([\w-]+)/).map {
        String($0.1)
      }
  }

  @Test("Every sample, once and as twenty lines over two minutes", arguments: patterns.map(\.id))
  func samples(of id: String) throws {
    let pattern = try #require(Self.patterns.first { $0.id == id })
    let isFailure = pattern.declaredError != nil && !pattern.isHarmless || id.hasSuffix("failed")
    let isEvent = pattern.event.map { !Self.routineEvents.contains($0) } == true
    #expect(!pattern.samples.isEmpty)
    for sample in pattern.samples.map(\.line) {
      for count in [1, 20] {
        let answer = try Self.answer(
          (0..<count).map { Self.line(sample, of: pattern, second: 6 * $0) })
        #expect(Self.values(in: sample).filter { !answer.contains($0) } == [], "\(answer)")
        if isFailure || isEvent { #expect(!answer.contains("raise the level"), "\(answer)") }
      }
    }
  }

  @Test("The samples cover the naming, Distro, push and access logs")
  func coverage() {
    #expect(Self.patterns.count > 350)
    #expect(Self.patterns.flatMap(\.samples).flatMap { Self.values(in: $0.line) }.count > 700)
  }

  @Test("A skipped checksum round is routine once, and a fault if it goes on")
  func lasting() throws {
    let line = "INFO sync checksum task already in process with 10.9.0.2:8848"
    let once = try Self.answer(["2024-05-01 10:00:00,100 \(line)"])
    let minute = try Self.answer(
      (0..<12).map { "2024-05-01 10:00:\(String(format: "%02d", 5 * $0)),100 \(line)" })
    #expect(once.contains("routine") && !minute.contains("routine"), "\(once)\n\(minute)")
    #expect(minute.contains("12 times, every 5 s") && minute.contains("not repaired"), "\(minute)")
  }

  @Test(
    "A heartbeat and an expiry of one instance are read together",
    arguments: [
      ("10:00:17", "10.3.8.21", "contradict each other"), ("10:00:25", "10.3.8.21", "still runs"),
      ("10:00:01", "10.3.8.21", nil), ("10:00:17", "10.3.8.22", nil),
    ] as [(String, String, String?)])
  func together(beatAt time: String, of ip: String, says: String?) throws {
    let answer = try Self.answer(
      [
        #"2024-05-01 \#(time),100 DEBUG [CLIENT-BEAT] processing beat: {"ip":"\#(ip)","port":9001,"cluster":"DEFAULT","serviceName":"DEFAULT_GROUP@@stock"}"#,
        "2024-05-01 10:00:20,100 INFO {POS} {IP-DISABLED} valid: 10.3.8.21:9001@DEFAULT@DEFAULT_GROUP@@stock, region: unknown, msg: client timeout after 15000, last beat: 1714557601100",
      ].sorted())
    for conclusion in ["contradict each other", "still runs, and brings"] {
      let isExpected = says.map(conclusion.hasPrefix) == true
      #expect(answer.contains(conclusion) == isExpected, "\(answer)")
    }
  }

  @Test(
    "A request is read for what would explain missing calls",
    arguments: [
      ("weight=0", "has weight 0"), ("enabled=false", "is offline"),
      ("healthy=false", "is unhealthy"), ("ephemeral=false", "is persistent"),
      ("namespaceId=dev", "namespace dev"), ("groupName=SHOP", "group SHOP"),
      ("clusterName=east", "cluster east"),
    ])
  func request(parameter: String, says: String) throws {
    let target = "/nacos/v1/ns/instance?serviceName=stock&ip=10.3.8.21&port=9001"
    let forms: [(String) -> String] = [
      { #"10.3.0.7 - - [01/May/2024:10:00:00 +0800] "POST \#($0) HTTP/1.1" 200 2 3 curl/8.4.0 -"# },
      { "curl -X POST 'http://10.9.0.1:8848\($0)'" },
    ]
    for form in forms {
      let answer = try Self.answer([form(target + "&" + parameter)])
      #expect(answer.contains(says) && answer.contains("10.3.8.21:9001"), "\(answer)")
      #expect(try !Self.answer([form(target)]).contains(says))
    }
  }
}
