import JSON
import Outputs

enum DeliveryOutcome: Sendable, Equatable {
  case delivered
  /// Sending the alert failed but can be retried; holds the reason and the minimum delay before the retry, in ms.
  case later(Message, Int64 = 0)
  /// The receiver rejected the message and would also reject a retry.
  case refused(Message)
}

extension DeliveryOutcome {
  /// Derives the outcome from a command's exit status.
  init(command status: Int32) {
    let words = WordingAlert.exit(code: Int(status)).message
    // sh(1): 126 cannot be run, 127 is not found.
    self = status == 0 ? .delivered : [126, 127].contains(status) ? .refused(words) : .later(words)
  }

  /// Derives the outcome from curl's exit status and output: the response body, then a line with the HTTP status.
  init(curl status: Int32, _ answer: [UInt8], _ preset: AlertReceiverKind) {
    guard status == 0 else {
      self = .later(Curl.failure(status).message)
      return
    }
    let end = answer.lastIndex(of: 0x0A) ?? answer.startIndex
    let code = Int(String(decoding: answer[end...].drop { $0 == 0x0A }, as: UTF8.self)) ?? 0
    switch code {
    case 200...299: self = DeliveryOutcome.ofAnswer(answer[..<end], preset)
    case 300...399: self = .refused(WordingAlert.redirect(code: code).message)
    case 429: self = .later(WordingAlert.tooFast(code: code).message, DeliveryOutcome.minute)
    case 408, 425: self = .later(WordingAlert.status(code: code).message)
    case 400 where DeliveryOutcome.number("code", in: answer[..<end]) == DeliveryOutcome.larkTooFast:
      self = .later(WordingAlert.tooFast(code: code).message, DeliveryOutcome.minute)
    case 401, 403, 404, 410: self = .refused(WordingAlert.address(code: code).message)
    case 400...499: self = .refused(WordingAlert.status(code: code).message)
    default: self = .later(WordingAlert.status(code: code).message)
    }
  }

  private static let minute: Int64 = 60_000
  /// Feishu's rate-limit error code, which comes with HTTP status 400.
  private static let larkTooFast: Int64 = 99_991_400

  private static func number(_ key: String, in body: ArraySlice<UInt8>) -> Int64? {
    (try? JSONValue(reading: Array(body)))?[key]?.integer
  }

  /// Derives the outcome from a 2xx response body, in which chat bots report errors by a code.
  ///
  /// Only the code is shown, because the error text may echo the request.
  private static func ofAnswer(_ body: ArraySlice<UInt8>, _ preset: AlertReceiverKind)
    -> DeliveryOutcome
  {
    let key: String
    switch preset {
    case .dingtalk, .wecom: key = "errcode"
    // Others answer success with a `code` of 1, 200 or 20000: only errors of HTTP and of Feishu count.
    case .json:
      let code = number("code", in: body) ?? 0
      key = 400...599 ~= code || 19_000...19_999 ~= code || code == 11_232 ? "code" : "errcode"
    case .feishu: key = "code"
    case .slack, .alertmanager: return .delivered
    }
    guard let code = number(key, in: body) else {
      // A generic receiver need not return a code, but a chat bot always does, even at an unrecognised URL.
      return preset == .json ? .delivered : .refused(WordingAlert.code(code: "–").message)
    }
    switch (preset, code) {
    case (_, 0): return .delivered
    // DingTalk blocks a sender that exceeds its rate limit for ten minutes.
    case (.dingtalk, 130_101), (.dingtalk, 410_100):
      return .later(WordingAlert.tooFast(code: code).message, 10 * minute)
    case (.feishu, 11_232), (.wecom, 45_009):
      return .later(WordingAlert.tooFast(code: code).message, minute)
    // The service is busy.
    case (_, -1): return .later(WordingAlert.code(code: code).message)
    case (.dingtalk, 310_000), (.feishu, 19_021), (.feishu, 19_022):
      return .refused(WordingAlert.signature(code: code).message)
    case (.feishu, 19_024): return .refused(WordingAlert.keyword(code: code).message)
    default: return .refused(WordingAlert.code(code: code).message)
    }
  }
}
