import Primitives

/// Makes the arguments of advice safe.
///
/// People and assistants run the commands in advice, and anybody who can send a request can get text into a log. So a value that a shell
/// or a database would interpret is replaced by a name in capitals. Titles and cited lines still show it.
package enum AdviceFormatter {
  /// The advice without unsafe arguments.
  ///
  /// `fields` are the arguments that a pattern captured. Those may become part of a command, so each must be one word. The others are
  /// names and lists that a report composes for sentences, such as `10.0.0.1:80 (orders)`.
  static func safe(_ advice: some MessageArgument, fields: [String: String] = [:]) -> Message {
    guard case .template(let template, var arguments) = advice.message.content else {
      return advice.message
    }
    for (index, argument) in arguments.enumerated() {
      if let value = fields[argument.name] {
        arguments[index].value = field(argument.name, value).message
      } else if !isSafe(argument.value) {
        arguments[index].value = placeholder(argument.name).message
      }
    }
    return Message(content: .template(template, arguments))
  }

  private static func isSafe(_ value: Message) -> Bool {
    switch value.content {
    case .duration: true
    case .input(let text): isDescription(text.unredacted)
    default: Language.allCases.allSatisfy { isDescription(value.text(in: $0).unredacted) }
    }
  }

  /// The captured value if it is safe to show in advice, otherwise an upper-case placeholder.
  package static func field(_ name: String, _ value: String) -> String {
    // A Java method, such as `Dubbo (Parser$1.<init>)`. No pattern can put it into a command.
    let isSafe =
      name == LoggedErrorFields.place ? isDescription(value, allowing: "$<>") : isWord(value[...])
    return isSafe ? value : placeholder(name)
  }

  private static func placeholder(_ name: String) -> String {
    switch name.trimmingPrefix(LoggedErrorFields.reason) {
    case "ip": "HOST"
    case "peer": "HOST:PORT"
    case let other: other.uppercased()
    }
  }

  /// Whether a text consists of safe words, perhaps in brackets; client ids contain `#`.
  private static func isDescription(_ text: String, allowing signs: String = "#") -> Bool {
    if isPlain(text[...]) { return true }
    return text.split(separator: " ").allSatisfy { word in
      if isPlain(word) { return true }
      var word = word.first == "(" ? word.dropFirst() : word
      while word.last == "," || word.last == ")" { word.removeLast() }
      return isWord(word, allowing: signs + "、，（）–−")
    }
  }

  /// Whether a word is an ordinary ASCII name, number or address, which needs no Unicode lookups.
  private static func isPlain(_ word: Substring) -> Bool {
    var allowsHyphen = false
    for byte in word.utf8 {
      switch Unicode.Scalar(byte) {
      case "a"..."z", "A"..."Z", "0"..."9", ".", ":", "_", ",": allowsHyphen = true
      case "-" where allowsHyphen: allowsHyphen = false
      default: return false
      }
    }
    return true
  }

  private static func isWord(_ word: Substring, allowing signs: String = "") -> Bool {
    if isPlain(word) { return true }
    // An option, or a comment in SQL.
    if word.utf8.first == UInt8(ascii: "-") || word.contains("--") { return false }
    let host = word.drop { $0 != "[" }.dropFirst().prefix { $0 != "]" }
    let isIPv6 = host.contains(":") && host.allSatisfy { $0.isHexDigit || $0 == ":" || $0 == "." }
    let rest = isIPv6 ? word.replacing("[\(host)]", with: "") : word
    return rest.unicodeScalars.allSatisfy {
      $0.properties.isAlphabetic || "0123456789._-:/@+=,…".unicodeScalars.contains($0)
        || signs.unicodeScalars.contains($0)
    }
  }
}
