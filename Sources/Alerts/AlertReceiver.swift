import Detectors
package import Primitives
package import Outputs

/// A destination for alerts, with its delivery settings.
package struct AlertReceiver: Sendable {
  package enum Transport: Sendable, Equatable {
    /// A command for the shell; it gets JSON lines on standard input.
    case command(String)
    case web(WebhookURL)
  }

  /// The receiver's display name, which contains no secret.
  package var name: String
  package var transport: Transport
  package var preset = AlertReceiverKind.json
  /// The key for signing messages, if the chat bot requires one.
  package var secret: String?
  /// The heading of each message.
  package var title: String
  /// A keyword that the chat bot requires in each message.
  package var keyword: String?
  package var minSeverity = Severity.warning
  package var language = Language.en
  package var perMinute: Int
  /// A hash of the `--alert` argument, which identifies the receiver's queue in the state file.
  package var key: String

  /// Parses an `--alert` argument, either `exec:COMMAND` or a URL; `cluster` becomes the message title.
  /// - Throws: The reason why the argument is invalid.
  package init(
    _ typed: String, language: Language, cluster: String? = nil
  ) throws(WebhookURL.InvalidURLError) {
    title = cluster ?? "Nacos"
    self.language = language
    key = AlertReceiver.key(of: typed)
    if typed.hasPrefix(AlertReceiver.commandPrefix) {
      let command = typed.dropFirst(AlertReceiver.commandPrefix.count)
      // Variable assignments before the command may contain secrets.
      guard let program = command.split(separator: " ").first(where: { !$0.contains("=") }) else {
        throw WebhookURL.InvalidURLError(reason: ReceiverWords.noCommand)
      }
      name = AlertReceiver.commandPrefix + (program.split(separator: "/").last ?? program)
      transport = .command(String(command))
    } else {
      let address = try WebhookURL(typed)
      name = address.host
      transport = .web(address)
      preset = AlertReceiverKind(of: address)
    }
    perMinute = preset.perMinute
  }

  static let commandPrefix = "exec:"

  static func key(of typed: String) -> String {
    String(SHA256.hexadecimal(Array(typed.utf8).span).prefix(16))
  }

  /// True if the receiver gets the JSON lines that `--format jsonl` prints.
  package var acceptsJSONLines: Bool { preset == .json }
  /// True if ongoing alerts are resent periodically, rather than once per change.
  var resendsActiveAlerts: Bool { preset == .alertmanager }
  package var needsCurl: Bool { if case .web = transport { true } else { false } }
}

extension AlertReceiver {
  /// Parses a receiver's YAML configuration file.
  ///
  ///     preset: dingtalk                    # if it cannot be inferred from the address
  ///     address: 'https://oapi.dingtalk.com/robot/send?access_token=…'
  ///     secret: SEC…                        # optional
  ///     title: prod                         # message heading; optional
  ///     keyword: nacos                      # a word that the bot requires in each message; optional
  ///     severity: critical                  # minimum severity (default: warning)
  ///     language: zh                        # default: the language of the run
  ///     rate: 5                             # messages a minute at most
  ///
  /// The title defaults to `cluster`.
  /// - Throws: The first error in the file; its message never contains the address.
  package init(
    file name: String, _ text: String, language: Language, cluster: String? = nil
  ) throws(YamlFileError) {
    let file = try YamlFile(name: name, text: text)
    let root = file.root
    try file.check(
      root,
      ["preset", "address", "secret", "title", "keyword", "severity", "language", "rate"])
    guard let address = try file.text("address", in: root), let place = root["address"] else {
      throw file.missing("address", in: root)
    }
    do throws(WebhookURL.InvalidURLError) {
      try self.init(address, language: language, cluster: cluster)
    } catch {
      throw file.failure(ReceiverWords.ofAddress(reason: error.reason), at: place)
    }
    // Key the queue by file name, so that it survives a change of the bot's token.
    key = AlertReceiver.key(of: "@" + name)
    self.name = name
    func choice<Word: CaseIterable & RawRepresentable<String>>(
      _ key: String
    ) throws(YamlFileError) -> Word? {
      try file.word(key, of: Word.allCases.map(\.rawValue), in: root).flatMap { Word(rawValue: $0) }
    }
    if let preset: AlertReceiverKind = try choice("preset") {
      guard needsCurl || preset == .json else {
        throw file.failure(ReceiverWords.presetOfCommand, at: root["preset"] ?? root)
      }
      self.preset = preset
      perMinute = preset.perMinute
    }
    secret = try file.text("secret", in: root)
    title = try file.text("title", in: root) ?? title
    keyword = try file.text("keyword", in: root)
    minSeverity = try choice("severity") ?? minSeverity
    self.language = try choice("language") ?? language
    if let word = try file.text("rate", in: root) {
      guard let number = Int(word), 1...600 ~= number else {
        throw file.failure(ReceiverWords.rate, at: root["rate"] ?? root)
      }
      perMinute = number
    }
  }
}

package enum AlertReceiverKind: String, Sendable, CaseIterable {
  case dingtalk, wecom, feishu, slack, alertmanager
  /// A generic receiver, which gets the lines that `follow --format jsonl` prints.
  case json

  /// Infers the preset from a chat service's host name or from Alertmanager's path.
  package init(of address: WebhookURL) {
    switch address.host {
    case "oapi.dingtalk.com", "oapi.dingtalk.io": self = .dingtalk
    case "qyapi.weixin.qq.com": self = .wecom
    case "open.feishu.cn", "open.larksuite.com": self = .feishu
    case "hooks.slack.com": self = .slack
    default:
      self = address.path.hasSuffix(AlertReceiverKind.alertmanagerPath) ? .alertmanager : .json
    }
  }

  /// The path for posting alerts in Alertmanager's API, version 2.
  static let alertmanagerPath = "/api/v2/alerts"

  /// The default limit on messages per minute.
  ///
  /// DingTalk and WeCom accept 20, after which DingTalk blocks for ten minutes. They get half, since a bot may have
  /// other senders.
  package var perMinute: Int {
    switch self {
    case .dingtalk, .wecom: 10
    case .feishu, .slack: 20
    case .alertmanager, .json: 60
    }
  }

  /// True for chat services, where a burst of changes is summarised in one message with a few examples.
  package var isChat: Bool { self != .alertmanager && self != .json }

  /// The maximum size of a chat message's text, in bytes.
  ///
  /// WeCom accepts 4,096 bytes of Markdown, and longer messages are hard to read in a chat.
  static let maxTextBytes = 4_000
}
