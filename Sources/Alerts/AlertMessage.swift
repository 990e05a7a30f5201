import Input
package import Reports

struct AlertMessage: Equatable {
  /// The payload, as JSON or JSON Lines.
  var body: [UInt8]
  /// The number of changes from the front of the queue that the message contains.
  var count: Int

  /// The maximum bytes of JSON per HTTP request, so that the escaped body fits on one line of a curl config.
  static let maxBodyBytes = 40_000
  /// The maximum bytes of JSON lines passed to one run of a command.
  static let maxInputBytes = 1_000_000

  /// Builds a message from changes in arrival order; the body is empty if there is nothing to send.
  ///
  /// `leftOut` counts earlier changes that were dropped.
  init(_ changes: ArraySlice<AlertChange>, leftOut: Int, to receiver: AlertReceiver, wall: Int64) {
    guard receiver.preset.isChat else {
      self = AlertMessage(lines: changes, leftOut: leftOut, receiver)
      return
    }
    let escape: (String) -> String =
      switch receiver.preset {
      case .wecom: Escaping.wecom
      case .feishu: Escaping.feishu
      case .slack: Escaping.slack
      case .dingtalk, .alertmanager, .json: Escaping.dingtalk
      }
    let text = ChatText(Array(changes), leftOut: leftOut, receiver, escape: escape)
    body = text.isEmpty ? [] : AlertMessage.body(text, receiver, wall)
    count = changes.count
  }

  private init(lines changes: ArraySlice<AlertChange>, leftOut: Int, _ receiver: AlertReceiver) {
    let maxBytes = receiver.needsCurl ? AlertMessage.maxBodyBytes : AlertMessage.maxInputBytes
    count = 0
    body = []
    for change in changes {
      guard body.isEmpty || body.count + change.line.count <= maxBytes else { break }
      body += change.line
      count += 1
    }
    guard leftOut > 0 else { return }
    body += JsonWriter.document("nacoscope.left-out/1", openDepth: 0) {
      $0.member("changes", leftOut)
    }
  }

  private static func body(_ text: ChatText, _ receiver: AlertReceiver, _ wall: Int64)
    -> [UInt8]
  {
    var writer = JsonWriter()
    writer.beginObject()
    switch receiver.preset {
    case .dingtalk:
      writer.member("msgtype", "markdown")
      writer.object("markdown") {
        $0.member("title", text.head)
        $0.member("text", markdown(text))
      }
      writer.object("at") { $0.member("isAtAll", false) }
    case .wecom:
      writer.member("msgtype", "markdown")
      writer.object("markdown") { $0.member("content", markdown(text)) }
    case .feishu:
      if let secret = receiver.secret {
        writer.member("timestamp", String(wall / 1_000))
        writer.member("sign", WebhookSignature.feishu(secret, seconds: wall / 1_000))
      }
      writer.member("msg_type", "text")
      writer.object("content") { $0.member("text", plain(text)) }
    case .slack, .alertmanager, .json:
      writer.member("text", plain(text))
      for key in ["mrkdwn", "unfurl_links", "unfurl_media"] { writer.member(key, false) }
    }
    writer.endObject()
    return writer.bytes
  }

  /// Formats each line as a Markdown paragraph, which both DingTalk and WeCom show on its own line.
  private static func markdown(_ text: ChatText) -> String {
    (["**\(text.head)**"] + text.lines).joined(separator: "\n\n")
  }

  private static func plain(_ text: ChatText) -> String {
    ([text.head] + text.lines).joined(separator: "\n")
  }
}

/// A change of a finding to send to receivers, already redacted and masked.
package struct AlertChange: Sendable, Equatable {
  package var id = ""
  package var kind = FindingChange.new
  /// The rule id, or the kind of node problem.
  package var rule = ""
  package var severity = Report.Severity.info
  /// The time at which the finding began, in ms since the epoch.
  package var at: Int64?
  /// The start time in the nodes' time zone, such as `07:12:58`; not persisted, so UTC is shown after a restart.
  package var time: String?
  /// Whether the problem has ended; nil for a one-off event.
  package var isOver: Bool?
  /// The affected nodes, separated by commas, or else the node that handled the operation.
  package var node = ""
  package var title = Report.Text()
  /// The first recommended step; empty if there is none.
  package var advice = Report.Text()
  /// The summary of the finding's episode; nil if it is part of none.
  package var summary: AlertSummary?
  /// The change as a `--format jsonl` line with its newline; empty if no receiver needs it.
  package var line: [UInt8] = []

  package init() {}

  /// Creates a change from a finding that is already redacted.
  package init(_ finding: Report.Finding, _ kind: FindingChange, line: [UInt8]) {
    id = finding.id
    self.kind = kind
    rule = finding.rule
    severity = finding.severity
    at = finding.interval.from ?? finding.interval.to
    isOver = finding.healed ?? (finding.isOngoing ? false : nil)
    let nodes = finding.nodes
    node =
      nodes.affected.isEmpty
      ? nodes.to ?? nodes.executed ?? nodes.operated ?? "" : nodes.affected.joined(separator: ",")
    title = finding.headline
    if kind.hasAdvice(for: finding) {
      advice = finding.advice.first ?? advice
    }
    self.line = line
  }

  /// Creates the change of a whole incident, for a chat.
  package init(_ alert: FollowMessage.Alert) {
    self.init(alert.finding, alert.change, line: [])
    time = alert.time
    summary = alert.summary
  }

  var isAllClear: Bool { rule == FollowMessage.Alert.allClearRule }

  /// True if the finding is new or worse, false if it was resolved or retracted.
  var isFiring: Bool { kind == .new || kind == .worsened }

  var size: Int {
    let texts = [title, advice, summary?.text ?? Report.Text()]
    return texts.reduce(200 + line.count) { $0 + $1.en.utf8.count + $1.zh.utf8.count }
  }
}

extension AlertChange {
  func encode(_ writer: inout StateWriter) {
    for text in [id, kind.rawValue, rule, severity.rawValue, node] { writer.write(text) }
    for text in [title.en, title.zh, advice.en, advice.zh] { writer.write(text) }
    writer.write(at ?? .min)
    writer.write(UInt8(isOver.map { $0 ? 2 : 1 } ?? 0))
    writer.write(line)
  }

  init(decoding reader: inout StateReader) throws(CheckpointError) {
    id = try reader.readText()
    guard let kind = FindingChange(rawValue: try reader.readText()) else {
      throw .damaged("an alert of no kind")
    }
    self.kind = kind
    rule = try reader.readText()
    guard let severity = Report.Severity(rawValue: try reader.readText()) else {
      throw .damaged("an alert of no severity")
    }
    self.severity = severity
    node = try reader.readText()
    title = Report.Text(en: try reader.readText(), zh: try reader.readText())
    advice = Report.Text(en: try reader.readText(), zh: try reader.readText())
    let at: Int64 = try reader.read()
    self.at = at == .min ? nil : at
    let isOver: UInt8 = try reader.read()
    self.isOver = isOver == 0 ? nil : isOver == 2
    line = try reader.readBytes()
  }

  /// Writes the summary; outboxes store these after all changes, where older releases stop reading.
  func encodeSummary(_ writer: inout StateWriter) {
    for text in [summary?.incidentID, summary?.text.en, summary?.text.zh] {
      writer.write(text ?? "")
    }
  }

  /// Reads the output of `encodeSummary`, which the state of an older release lacks.
  mutating func decodeSummary(_ reader: inout StateReader) throws(CheckpointError) {
    guard !reader.isAtEnd else { return }
    let id = try reader.readText()
    let text = Report.Text(en: try reader.readText(), zh: try reader.readText())
    summary = id.isEmpty ? nil : AlertSummary(incidentID: id, text: text)
  }
}

/// The pending alerts of one receiver, which decide when the next message is due and what it contains.
///
/// The caller sends the message and reports the outcome. `now` is monotonic time and `wall` is wall-clock time, both in
/// ms.
protocol AlertOutbox: Sendable {
  /// The destination; setting it resets any retry delay.
  var receiver: AlertReceiver { get set }
  mutating func add(_ change: AlertChange, now: Int64, wall: Int64)
  /// Ends the alerts whose ids have been missing from the open ones for a while.
  mutating func reconcile(_ present: Set<String>, now: Int64, wall: Int64)
  /// The message that is due, if any; no other is returned until `recordOutcome` is called.
  mutating func next(now: Int64, wall: Int64, isLast: Bool) -> [UInt8]?
  /// Records the delivery outcome of the last message, and returns the number of changes permanently dropped.
  mutating func recordOutcome(_ outcome: DeliveryOutcome, now: Int64) -> Int
  /// The earliest time at which `next` may return a message, or nil if nothing is pending.
  var due: Int64? { get }
  /// The number of changes of findings that the alert receiver has not accepted yet.
  var waiting: Int { get }
  func encode(_ writer: inout StateWriter)
  mutating func decode(_ reader: inout StateReader) throws(CheckpointError)
}

extension AlertOutbox {
  /// Does nothing by default, since most receivers get each change only once.
  mutating func reconcile(_ present: Set<String>, now: Int64, wall: Int64) {}
}
