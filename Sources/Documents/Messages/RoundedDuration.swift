package import Primitives

/// A duration as reports show it: `340 ms`, `1.42 s`, `12 s`, `4 min 07 s` or `2 h 05 min`.
///
/// Logs are not precise enough for more than three significant digits.
package struct RoundedDuration: MessageArgument, Hashable {
  /// The value of the last digit, in ms.
  private enum Precision: Int64 {
    case milliseconds = 1
    case hundredths = 10
    case seconds = 1_000
    case minutes = 60_000
  }

  package let milliseconds: Int64
  private let precision: Precision
  package let hasTwoUnits: Bool

  /// With `wholeSeconds`, a short duration has no decimals either, which suits sentences.
  package init(_ milliseconds: Int64, wholeSeconds: Bool = false) {
    let size = Int64(clamping: milliseconds.magnitude)
    precision =
      switch size {
      case ..<1_000 where !wholeSeconds: .milliseconds
      case ..<9_995 where !wholeSeconds: .hundredths
      case ..<7_200_000: .seconds
      default: .minutes
      }
    hasTwoUnits = size >= 120_000
    let step = precision.rawValue
    self.milliseconds = (size + (hasTwoUnits ? 0 : step / 2)) / step * step * milliseconds.signum()
  }

  /// Whole seconds, for a sentence in which "0 s" would deny that anything happened.
  package init(atLeastOneSecond milliseconds: Int64) {
    self.init(max(1_000, milliseconds), wholeSeconds: true)
  }

  package var message: Message { Message(content: .duration(self)) }

  package func text(in language: Language) -> String {
    let steps = abs(milliseconds) / precision.rawValue
    let size =
      switch (precision, language) {
      case (.milliseconds, .en): "\(steps) ms"
      case (.milliseconds, .zh): "\(steps) 毫秒"
      case (.hundredths, .en): "\(steps / 100).\(String(steps % 100, width: 2)) s"
      case (.hundredths, .zh): "\(steps / 100).\(String(steps % 100, width: 2)) 秒"
      case (.seconds, .en) where !hasTwoUnits: "\(steps) s"
      case (.seconds, .zh) where !hasTwoUnits: "\(steps) 秒"
      case (.seconds, .en): "\(steps / 60) min \(String(steps % 60, width: 2)) s"
      case (.seconds, .zh): "\(steps / 60) 分 \(steps % 60) 秒"
      case (.minutes, .en): "\(steps / 60) h \(String(steps % 60, width: 2)) min"
      case (.minutes, .zh): "\(steps / 60) 小时 \(steps % 60) 分钟"
      }
    return milliseconds < 0 ? "−" + size : size
  }

  /// Seconds with one decimal and a sign: `+0.6`, `−0.1`.
  package static func signedSeconds(_ milliseconds: Int) -> String {
    let tenths = (milliseconds.magnitude + 50) / 100
    return "\(milliseconds < 0 && tenths > 0 ? "−" : "+")\(tenths / 10).\(tenths % 10)"
  }
}

extension String {
  /// Formats a non-negative number, zero-padded to `width` digits.
  package init(_ number: some BinaryInteger, radix: Int = 10, width: Int) {
    let digits = String(number, radix: radix)
    self = String(repeating: "0", count: Swift.max(0, width - digits.utf8.count)) + digits
  }
}
