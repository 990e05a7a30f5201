import Input
import Outputs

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
    body += JSONWriter.document("nacoscope.left-out/1", .verbatim, openDepth: 0) {
      $0.member("changes", leftOut)
    }
  }

  private static func body(_ text: ChatText, _ receiver: AlertReceiver, _ wall: Int64)
    -> [UInt8]
  {
    var writer = JSONWriter(.verbatim)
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
