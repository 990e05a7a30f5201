import Analysis

/// Fills the placeholders of advice.
///
/// People and assistants run the commands in advice, and anybody who can send a request can get text into a log. So a value that a shell
/// or a database would interpret is replaced by a name in capitals. Titles and cited lines still show it.
package enum AdviceFormatter {
  /// Fills an advice template, replacing unsafe values with upper-case placeholders.
  /// - Parameters:
  ///   - template: the advice.
  ///   - descriptions: names and lists that a report composes for sentences, such as `10.0.0.1:80 (orders)`.
  ///   - fields: text that a pattern captured. It may become an argument of a command, so it must be one word.
  /// - Returns: The advice in both languages.
  package static func fill(
    _ template: Report.Text, _ descriptions: [String: Report.Text], fields: [String: String] = [:]
  ) -> Report.Text {
    Wording.fill(template) { name in
      if let value = fields[name] { return Report.Text(field(name, value)) }
      guard let text = descriptions[name] else { return nil }
      let isSafe = isDescription(text.en) && (text.zh == text.en || isDescription(text.zh))
      return isSafe ? text : Report.Text(placeholder(name))
    }
  }

  /// The captured value if it is safe to show in advice, otherwise an upper-case placeholder.
  static func field(_ name: String, _ value: String) -> String {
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
