import Events
import Foundation
import Primitives
import Testing

@testable import Explaining

@Suite("A pasted line is recognised despite surrounding text, which is reported")
struct MessyPasteTests {
  static let message = "Client connection 10.0.1.21:8080#true connect"
  static let line = "2026-11-23 07:30:48,931 INFO " + message

  static let cases: [(pasted: String, isMended: Bool)] = [
    (line, false), (message, false),
    ("\"\(line)\"", false), ("'\(message)'", false), ("`\(line)`", false),
    ("\u{201C}\(line)\u{201D}", false), ("\"\(line)", false),
    ("> \(line)", false), (">> \(message)", false),
    ("- \(line)", false), ("* \(message)", false),
    ("12. \(line)", false), ("\u{2022} \(line)", false),
    ("$ \(line)", false), ("root@nacos-0:/home/nacos/logs# \(line)", false),
    ("[root@host logs]# \(line)", false),
    ("naming-server.log:123:\(line)", false), ("naming-server.log:\(line)", false),
    ("naming-server.log-\(line)", false), ("naming-server.log-123-\(line)", false),
    ("./logs/naming-server.log.2026-11-23.0:\(line)", false), ("123:\(line)", false),
    ("   123\t\(line)", false),
    ("[pod/nacos-0/nacos] \(line)", false),
    ("2026-11-23T07:30:48.931123456Z \(line)", false),
    ("2026-11-23T07:30:48.931123456Z stdout F \(line)", false),
    ("[pod/nacos-0/nacos] 2026-11-23T07:30:48.93Z \(line)", false),
    ("2026-11-23T07:30:48+0800 host java[4711]: \(line)", false),
    ("Nov 23 07:30:48 host nacos[4711]: \(line)", false),
    ("nacos1  | \(line)", false),
    (#"{"log":"\#(line)\n","stream":"stdout","time":"2026-11-23T07:30:48Z"}"#, false),
    ("nacos-0 nacos \(line)", false),
    (
      #"{"@timestamp":"2026-11-23T07:30:48.931Z","level":"INFO","message":"\#(message)"}"#, false
    ),
    ("2026-11-23T07:30:48.931123456Z INFO \(message)", false),
    ("\u{1B}[32m2026-11-23 07:30:48,931\u{1B}[0m \u{1B}[1;34mINFO\u{1B}[0m \(message)", true),
    ("\(line)\u{2026}", false), ("\(line)...", false),
    ("\u{FEFF}\(line)", true),
    ("2026-11-23\u{A0}07:30:48,931 INFO \(message)", true),
    ("INFO \(message)", false), ("07:30:48,931 INFO \(message)", false),
    ("30:48,931 INFO \(message)", false),
    ("    \(message)", false),
    ("日志里一直有ERROR \(message)", false),
    ("The server says all day WARN \(message)", false),
    ("| \(line) |", false), ("<code>\(line)</code><br/>", true),
    ("2026-11-23 07:30:48,931&nbsp;INFO \(message)", true), ("\(line)\\n", true),
    ("\"\(line)\",", false), ("**\(line)**", false), ("```\(line)```", false),
    ("2026-11-23\u{3000}07:30:48,931 INFO \u{2060}\(message)", true),
    (#"{"time":"2026-11-23T07:30:48.931Z","level":"INFO","msg":"\#(message)"}"#, false),
    (#"{"stream":"stdout","log":"\#(line)\n","time":"2026-11-23T07:30:48Z"}"#, false),
    ("- \"naming-server.log:7:\(line)\"", false),
    ("2026-11-23 07\u{FF1A}30\u{FF1A}48\u{FF0C}931 INFO \(message)", true),
    (
      "2026-11-23\t07:30:48,931\tINFO\tClient\tconnection\t10.0.1.21:8080#true\tconnect", true
    ),
    ("2026\u{2013}11\u{2013}23 07:30:48,931 INFO \(message)", true),
    ("[32m2026-11-23 07:30:48,931[0m INFO \(message)", true),
    ("^[[32m2026-11-23 07:30:48,931^[[0m INFO \(message)", true),
    (
      "2026-11-23  07:30:48,931  INFO  Client  connection  10.0.1.21:8080#true  connect", true
    ),
    ("2026-11-23%2007:30:48,931%20INFO%20\(message.replacing(" ", with: "%20"))", true),
    ("2026-11-23 07:30:48&#44;931 INFO \(message)", true),
    (#"2026-11-23T07:30:48+08:00 {app="nacos"} \#(line)"#, false),
    ("Nov 23, 2026 @ 07:30:48.931 \(line)", false),
    ("__source__:10.0.0.1 content:\(line)", false), ("message: \(line)", false),
    ("\u{65E5}\u{5FD7}\u{FF1A}\(line)\u{3002}", false), ("(\(line))", false),
    ("\u{3010}\(line)\u{3011}", false), ("|\(line)|", false), ("+\(line)", false),
    ("\"naming-server.log\",\"\(line)\"", false), ("\(line),", false),
    ("\(line)\\", false), ("...\(message)", false), ("msg=\(message)", false),
  ]

  @Test("Every variant matches the same pattern with the same field", arguments: cases.indices)
  func messy(_ index: Int) throws {
    let (pasted, isMended) = Self.cases[index]
    for end in ["", "\n", "\r\n"] {
      let all = ExplainHarness.explain(pasted + end)
      try #require(all.count == 1, "\(pasted): \(all.count)")
      let reading = try #require(all[0].interpretations.first, "\(pasted)")
      #expect(reading.pattern.id == "naming-server.client-connect", "\(pasted)")
      #expect(reading.fields.map(\.value) == [Array("10.0.1.21:8080#true".utf8)], "\(pasted)")
      #expect(reading.events.first?.client == "10.0.1.21:8080#true")
      #expect(all[0].isRepaired == isMended, "\(pasted)")
      guard !isMended, !pasted.hasPrefix("{") else { continue }
      // The prefix, line and suffix must add up to the input.
      let own = all[0].removedPrefix.isEmpty ? all[0].text : Array(Self.line.utf8)
      let whole = [own, Array(Self.message.utf8)].map {
        all[0].removedPrefix + $0 + all[0].removedSuffix
      }
      #expect(whole.contains(Array(pasted.utf8)), "\(pasted)")
    }
  }

  @Test("A file name prefix is only a hint, but an explicit log restricts matching")
  func hints() {
    let push = "naming-push.log:3:" + Self.line
    #expect(ExplainHarness.explain(push).first?.isKnown == true)
    #expect(ExplainHarness.explain(Self.line, log: .namingPush).first?.isKnown == false)
    #expect(ExplainHarness.explain(Self.line, log: .namingPush).first?.logs == [.namingPush])
  }

  @Test("A stack trace stays with its record, even if every line has a prefix")
  func stackTrace() throws {
    let trace = [
      Self.line, "java.lang.IllegalStateException: x", "\tat a.B.c(D.java:1)", "Caused by: y",
    ]
    for prefix in ["", "[pod/nacos-0/nacos] "] {
      let all = ExplainHarness.explain(
        trace.map { prefix + $0 }.joined(separator: "\n") + "\n" + trace[0])
      #expect(all.map(\.lineCount) == [4, 1] && all.map(\.line) == [1, 5])
      #expect(all.allSatisfy { $0.isKnown })
    }
    let alone = ExplainHarness.explain("\(Self.message)\n\tat a.B.c(D.java:1)\n\(Self.message)")
    #expect(alone.map(\.lineCount) == [2, 1] && alone.map(\.line) == [1, 3])
  }

  @Test("The result does not depend on how the input is split")
  func anyCut() throws {
    let file = ExplainHarness.inputs.appending(path: "explain/pasted.txt")
    let bytes = [UInt8](try Data(contentsOf: file))
    let whole = ExplainHarness.explain(bytes).map { "\($0)" }
    #expect(whole.count == 7)
    for size in [1, 7, 64, 301] {
      #expect(ExplainHarness.explain(bytes, piece: size).map { "\($0)" } == whole, "\(size)")
    }
  }

  @Test("A near match reports where it failed, and a truncated line matches to its end")
  func nearest() throws {
    let wrong = try #require(
      ExplainHarness.explain("Client connection 10.0.1.21:8080#true conect").first)
    let near = try #require(wrong.nearest.first { $0.pattern.id == "naming-server.client-connect" })
    #expect(!wrong.isKnown && near.byte == 41)
    let cut = try #require(
      ExplainHarness.explain("Client connection 10.0.1.21:8080#true conn…").first)
    #expect(cut.interpretations.map(\.pattern.id) == ["naming-server.client-connect"])
    // A truncated line proves nothing.
    #expect(
      cut.interpretations.allSatisfy { $0.isTruncated && $0.events.isEmpty && $0.meaning == nil })
    let short = try #require(ExplainHarness.explain("Client connection…").first)
    #expect(!short.isKnown && short.nearest.contains { $0.byte == short.text.count })
    #expect(ExplainHarness.explain("the quick brown fox").first?.nearest.isEmpty == true)
  }

  @Test(
    "A line missing its beginning is recognised by required words but produces no events"
  )
  func missingFront() throws {
    let push =
      "[PUSH-SUCC] 2ms, all delay time 512ms, SLA 514ms, Service{namespace='public', group='DEFAULT_GROUP', "
      + "name='orders', ephemeral=true, revision=0}, originalSize=1, DataSize=1, target=10.1.1.5"
    for count in [15, 22, 40] {
      let made = try #require(ExplainHarness.explain(String(push.dropFirst(count))).first)
      let reading = try #require(made.interpretations.first, "\(count)")
      #expect(reading.pattern.id == "naming-push.push", "\(count)")
      #expect(reading.isTruncated && reading.isFrontMissing && reading.events.isEmpty)
      #expect(reading.fields.isEmpty && reading.meaning == nil)
    }
    // A single word, or words in the wrong order, must not match.
    for text in [
      "nection 10.0.1.21:8080#true connect", "target and size of a group and its service",
    ] {
      #expect(ExplainHarness.explain(text).first?.isKnown == false, "\(text)")
    }
    // A line with a timestamp cannot be missing its beginning.
    let dated = "2026-11-23 07:30:48,931 INFO " + push.dropFirst(22)
    #expect(ExplainHarness.explain(dated).first?.isKnown == false)
  }

  @Test("Access lines for malformed requests are explained")
  func noRequest() throws {
    for (request, id) in [("-", "access.no-request"), ("GET null null", "access.no-target")] {
      let line = "10.0.9.9 - - [23/Nov/2026:07:30:48 +0800] \"\(request)\" 400 - 0 - -"
      #expect(
        ExplainHarness.explain(line).first?.interpretations.map(\.pattern.id) == [id], "\(request)")
    }
  }

  @Test("Arbitrary bytes neither crash the explainer nor lose lines")
  func anyBytes() {
    for first in UInt8.min...UInt8.max {
      let bytes = [first] + Array(Self.message.utf8) + [first, 0x1B, first]
      let all = ExplainHarness.explain(bytes)
      let lines = bytes.split(separator: 0x0A).filter { $0.contains { $0 > 0x20 } }
      #expect(all.count == lines.count || first == 0x0D, "\(first)")
    }
  }
}
