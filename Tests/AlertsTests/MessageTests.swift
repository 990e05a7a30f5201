import Detectors
import Foundation
import Input
import JSON
import Primitives
import Testing

@testable import Alerts
@testable import Outputs

@Suite("Alert messages summarise changes and escape log text")
struct MessageTests {
  private static let wall: Int64 = 1_779_283_500_000

  private func json(
    _ changes: [AlertChange], leftOut: Int = 0, _ receiver: AlertReceiver
  ) throws -> JSONValue {
    let message = AlertMessage(changes[...], leftOut: leftOut, to: receiver, wall: Self.wall)
    #expect(message.count == changes.count)
    return try JSONValue(reading: message.body)
  }

  /// The text that the chat service would display for a request body.
  private func shown(_ preset: AlertReceiverKind, _ body: JSONValue) -> String? {
    switch preset {
    case .dingtalk: body["markdown"]?["text"]?.string
    case .wecom: body["markdown"]?["content"]?.string
    case .feishu: body["content"]?["text"]?.string
    default: body["text"]?.string
    }
  }

  @Test("an alert storm is one message: worst first, similar changes merged, the rest counted")
  func storm() throws {
    var changes = (0..<4_000).map { AlertSamples.change($0, rule: "rule-\($0 % 50)") }
    changes.append(AlertSamples.change(9_999, .new, .critical, title: "node3 was cut off"))
    let body = try json(changes, leftOut: 7, AlertSamples.receiver(.slack))
    let lines = try #require(shown(.slack, body)).split(separator: "\n")
    #expect(lines.count <= 12)
    #expect(lines[0] == "Nacos: 1 critical, 4000 warning")
    #expect(lines[1] == "CRITICAL new 13:24:00Z: node3 was cut off")
    #expect(lines[2] == "WARNING new 13:24:00Z: node3 came late (and 79 similar)")
    #expect(lines.suffix(2) == ["and 3680 more", "7 earlier changes could not be delivered."])
  }

  @Test(
    "a chat message has the latest summary of each incident once, and does not repeat its advice")
  func summaries() throws {
    var changes = (0..<3).map { AlertSamples.change($0, rule: "rule-\($0)") }
    changes[0].advice = Bilingual("Open the port.")
    changes[0].summary = AlertSummary(incidentID: "d-1", text: Bilingual("A port is closed."))
    changes[1].summary = AlertSummary(
      incidentID: "d-1", text: Bilingual("node3 lags. Open the port."))
    changes[2].summary = AlertSummary(incidentID: "d-2", text: Bilingual("<!channel> froze."))
    let text = try #require(shown(.slack, json(changes, AlertSamples.receiver(.slack))))
    #expect(
      text.split(separator: "\n").dropFirst().filter { !$0.hasPrefix("WARNING") } == [
        "node3 lags. Open the port.", "\(Escaping.slack("<!channel> froze."))",
      ])
    #expect(!text.contains("<!channel>"))
  }

  @Test(
    "a summary survives a restart, and state without summaries is still read",
    arguments: [AlertReceiverKind.slack, .alertmanager], [true, false])
  func storedSummary(_ preset: AlertReceiverKind, _ isStored: Bool) throws {
    let receiver = try AlertSamples.receiver(preset)
    var before: any AlertOutbox =
      preset.isChat ? AlertQueue(receiver) : AlertmanagerOutbox(receiver)
    var after = before
    var change = AlertSamples.change(1)
    change.summary = AlertSummary(incidentID: "d-1", text: Bilingual("A port is closed"))
    before.add(change, now: 0, wall: Self.wall)
    var (state, summary) = (StateWriter(), StateWriter())
    before.encode(&state)
    change.encodeSummary(&summary)
    var reader = StateReader(state.bytes.dropLast(isStored ? 0 : summary.bytes.count))
    try after.decode(&reader)
    let body = String(
      decoding: after.next(now: 60_000, wall: Self.wall, isLast: true) ?? [], as: UTF8.self)
    #expect(body.contains("node3 came late") && body.contains("A port is closed") == isStored)
  }

  @Test("only a finding's latest state is sent, and nothing if it was raised and retracted")
  func settled() throws {
    let changes = [
      AlertSamples.change(1), AlertSamples.change(2), AlertSamples.change(1, .takenBack),
      AlertSamples.change(3, .healed),
      AlertSamples.change(2, .worsened, .critical),
      AlertSamples.change(2, .healed, .critical, isOver: true),
    ]
    let text = try #require(shown(.slack, json(changes, AlertSamples.receiver(.slack))))
    #expect(text.hasPrefix("Nacos: 1 critical, 1 healed\nCRITICAL new (over) 13:24:00Z"))
    let none = AlertMessage(
      [AlertSamples.change(1), AlertSamples.change(1, .takenBack)], leftOut: 0,
      to: try AlertSamples.receiver(.slack),
      wall: Self.wall)
    #expect(none.body.isEmpty && none.count == 2)
  }

  private static let hostile = [
    "<!channel> <!here> <@U123> <https://evil.example|ok>", "<at user_id=\"all\">all</at>",
    "<@all> @all @13800000000", "[click](https://evil.example)", "![x](https://evil.example/x.png)",
    "\u{1B}[31m\u{202E}red\r\n# head", "**b** `c` <font color=\"warning\">x</font>",
    "\\", "\"}],\"at\":{\"isAtAll\":true}", String(repeating: "\u{202E}", count: 5_000),
    String(repeating: "名", count: 5_000),
  ]

  @Test(
    "log text creates no mention, link or image, and the size limit holds", arguments: hostile)
  func nobodyIsCalled(_ title: String) throws {
    for preset in AlertReceiverKind.allCases where preset.isChat {
      let changes = (0..<9).map { AlertSamples.change($0, rule: "r\($0)", title: title) }
      let body = try json(changes, AlertSamples.receiver(preset))
      let text = try #require(shown(preset, body))
      #expect(text.utf8.count <= 4_096, "\(preset)")
      #expect(body["at"]?["isAtAll"]?.bool != true)
      #expect(!text.unicodeScalars.contains { $0.value < 0x20 && $0 != "\n" || $0 == "\u{202E}" })
      if preset != .dingtalk { #expect(!text.contains("<"), "\(preset): \(text)") }
      #expect(!text.contains("://"), "\(preset): \(text)")
      if preset == .dingtalk || preset == .wecom {
        #expect(!text.contains("]("), "\(text)")
        #expect(text.firstRange(of: /(^|\s)<[a-z@!]/) == nil, "\(text)")
      }
    }
  }

  @Test("each chat service gets its own format, keyword and signature")
  func forms() throws {
    let changes = [AlertSamples.change(1)]
    let ding = try json(
      changes,
      AlertSamples.receiver(.dingtalk) {
        $0.title = "prod"
        $0.keyword = "alarm"
        $0.language = .zh
      })
    #expect(ding["msgtype"]?.string == "markdown" && ding["at"]?["isAtAll"]?.bool == false)
    #expect(ding["markdown"]?["title"]?.string == "prod alarm：警告 1 项")
    #expect(shown(.dingtalk, ding)?.contains("alarm") == true)
    let feishu = try json(changes, AlertSamples.receiver(.feishu) { $0.secret = "demo" })
    #expect(feishu["timestamp"]?.string == "1779283500" && feishu["sign"]?.string?.count == 44)
    #expect(feishu["msg_type"]?.string == "text")
    #expect(try json(changes, AlertSamples.receiver(.wecom))["msgtype"]?.string == "markdown")
  }

  @Test("a JSON receiver gets as many lines as fit, and the count of dropped changes")
  func lines() throws {
    let changes = (0..<5_000).map { AlertSamples.change($0) }
    let message = AlertMessage(
      changes[...], leftOut: 3, to: try AlertSamples.receiver(.json), wall: 0)
    let lines = String(decoding: message.body, as: UTF8.self).split(separator: "\n")
    #expect(message.count == lines.count - 1 && (1_000..<5_000).contains(message.count))
    #expect(lines.last == "{\"schema\":\"nacoscope.left-out/1\",\"changes\":3}")
  }

  @Test(
    "the URL and text are in curl's config, not on its command line")
  func curl() throws {
    let receiver = try AlertSamples.receiver(.dingtalk) { $0.secret = "SECdemo" }
    guard case .web(let address) = receiver.transport else {
      Issue.record("expected a web receiver")
      return
    }
    let request = CurlRequest(
      Array("{\"a\":\"\\\\ \n\"}".utf8), to: receiver, at: address, wall: 1_599_360_473_000)
    let text = String(decoding: request.configuration, as: UTF8.self)
    #expect(
      text.contains(
        "hook?key=SECRETKEY&timestamp=1599360473000&sign=tGWkA5eQOQNCNPDgphtxIoNLO%2B%2FgD8"))
    #expect(text.contains(#"data = "{\"a\":\"\\\\ \n\"}""#))
    #expect(text.contains("proto = \"=https\""))
    #expect(!text.contains("location") && !Curl.commandLine.joined().contains("SECRET"))
    #expect(!receiver.name.contains("SECRET"))
  }

  @Test("every message exists in both languages with the same placeholders")
  func words() throws {
    let file = URL(
      filePath: "../../texts/alerts.yml", relativeTo: URL(filePath: #filePath))
    let texts = try String(contentsOf: file, encoding: .utf8)
    let pairs = texts.matches(of: /en: '(.+)',?\s+zh: '(.+)'/)
    #expect(pairs.count == texts.matches(of: /\n  \w+:/).count)
    let places = { (text: Substring) in Set(text.matches(of: /\{([a-z]+)/).map { String($0.1) }) }
    for pair in pairs { #expect(places(pair.1) == places(pair.2), "\(pair.1)") }
  }
}
