import Primitives

/// Escapes log text for output, with one function per syntax; no other code escapes text.
///
/// Each function first spells out invisible characters (`visible`), then neutralises the syntax's special characters.
package enum Escaping {
  /// Replaces control and invisible characters with escape sequences.
  ///
  /// C0 and C1 controls become `\x1b`, `\n` or `\t`; bidi controls and zero-width characters take the form `\u202e`.
  /// - Complexity: O(n)
  package static func visible(_ text: String, keepsLineEnds: Bool = false) -> String {
    guard text.unicodeScalars.contains(where: { isInvisible($0.value) }) else { return text }
    var result = String.UnicodeScalarView()
    for scalar in text.unicodeScalars {
      if !isInvisible(scalar.value) || (keepsLineEnds && scalar == "\n") {
        result.append(scalar)
      } else {
        result.append(contentsOf: written(scalar.value).unicodeScalars)
      }
    }
    return String(result)
  }

  /// Escapes one line for a terminal, so that it cannot move the cursor, change colours or hide other text.
  package static func terminal(_ text: String) -> String { visible(text) }

  /// True for control or invisible scalars: Unicode Cc and Cf, blank letters, variation selectors and line separators.
  ///
  /// Source: Unicode 16, UAX 9 (bidi), UTS 39 (hidden characters).
  static func isInvisible(_ value: UInt32) -> Bool {
    switch value {
    case 0..<0x20, 0x7F...0x9F: true
    case 0x20..<0xAD: false
    case 0xAD, 0x34F, 0x61C, 0x115F, 0x1160, 0x17B4, 0x17B5, 0x3164, 0xFEFF, 0xFFA0: true
    case 0x600...0x605, 0x6DD, 0x70F, 0x890, 0x891, 0x8E2: true
    case 0x180B...0x180F, 0x200B...0x200F, 0x2028...0x202E, 0x2060...0x206F: true
    case 0xFE00...0xFE0F, 0xFFF0...0xFFFB, 0x110BD, 0x110CD, 0x13430...0x1343F: true
    case 0x1BCA0...0x1BCA3, 0x1D173...0x1D17A, 0xE0000...0xE0FFF: true
    default: false
    }
  }

  private static func written(_ value: UInt32) -> String {
    switch value {
    case 0x09: "\\t"
    case 0x0A: "\\n"
    case 0x0D: "\\r"
    case ..<0x100: "\\x" + String(value, radix: 16, width: 2)
    case ..<0x10000: "\\u" + String(value, radix: 16, width: 4)
    default: "\\u{\(String(value, radix: 16))}"
    }
  }

  /// Escapes text for HTML content or a quoted attribute value.
  ///
  /// Source: HTML Living Standard, 13.1.2.3 (attributes) and 13.1.3 (text).
  package static func html(_ text: String, keepsLineEnds: Bool = false) -> String {
    var result: [UInt8] = []
    for byte in visible(text, keepsLineEnds: keepsLineEnds).utf8 {
      switch byte {
      case UInt8(ascii: "&"): result += "&amp;".utf8
      case UInt8(ascii: "<"): result += "&lt;".utf8
      case UInt8(ascii: ">"): result += "&gt;".utf8
      case UInt8(ascii: "\""): result += "&quot;".utf8
      case UInt8(ascii: "'"): result += "&#39;".utf8
      default: result.append(byte)
      }
    }
    return String(decoding: result, as: UTF8.self)
  }

  /// One cell of a CSV file: without control characters, quoted where it has to be (RFC 4180), and never a formula.
  ///
  /// A cell that begins with `=`, `+`, `-` or `@` gets a `'` in front, so that a spreadsheet takes it for text. Source:
  /// OWASP, "CSV Injection".
  package static func csv(_ text: String) -> String {
    var cell = visible(text)
    if let first = cell.utf8.first, "=+-@".utf8.contains(first) { cell = "'" + cell }
    let needsQuotes = cell.utf8.contains { $0 == UInt8(ascii: ",") || $0 == UInt8(ascii: "\"") }
    guard needsQuotes else { return cell }
    let quote: Unicode.Scalar = "\""
    return "\"\(String(cell.unicodeScalars.replacing([quote], with: [quote, quote])))\""
  }
}

/// Escaping for chat services, which have their own syntax for mentions and links.
extension Escaping {
  /// Escapes text for DingTalk Markdown.
  ///
  /// Links are broken up, because DingTalk may not support code spans or backslash escapes.
  package static func dingtalk(_ text: String) -> String {
    inline(text.withoutLinks.replacing("](", with: "] ("))
  }

  /// Escapes plain text for Feishu, where `<at user_id="all">` mentions everybody.
  package static func feishu(_ text: String) -> String {
    visible(text).replacing("<", with: "＜").withoutLinks
  }

  /// Escapes text for WeCom Markdown, where `<@name>` is a mention and `<font>` sets a colour.
  ///
  /// WeCom has no escape for `<`.
  package static func wecom(_ text: String) -> String {
    dingtalk(text.replacing("<", with: "＜"))
  }

  /// Escapes text for Slack, where `<!channel>` mentions everybody.
  ///
  /// Source: Slack, "Formatting text for app surfaces": these three characters are written as entities.
  package static func slack(_ text: String) -> String {
    visible(text).replacing("&", with: "&amp;").replacing("<", with: "&lt;")
      .replacing(">", with: "&gt;").withoutLinks
  }
}

extension String {
  /// The text with URLs broken up, so that a chat does not turn them into links.
  fileprivate var withoutLinks: String { replacing("://", with: ": //") }
}

extension Escaping {
  /// Quotes one word for a POSIX shell, so that nothing in it is expanded, split or run.
  ///
  /// Bytes that must not reach a terminal are written as octal for `printf`, so that the command
  /// still means the same. Source: POSIX.1-2024, Shell Command Language §2.2.
  package static func shell(_ word: String) -> String {
    if !word.isEmpty, word.utf8.allSatisfy(isPlain) { return word }
    var result = ""
    var quoted = ""
    for scalar in word.unicodeScalars {
      if isInvisible(scalar.value) {
        if !quoted.isEmpty { result += "'\(quoted)'" }
        quoted = ""
        result += octal(scalar)
      } else if scalar == "'" {
        quoted += "'\\''"
      } else {
        quoted.unicodeScalars.append(scalar)
      }
    }
    if !quoted.isEmpty || result.isEmpty { result += "'\(quoted)'" }
    return result
  }

  /// Escapes a file name for a terminal, and quotes it if it contains spaces or quotes.
  package static func fileName(_ name: String) -> String {
    let shown = terminal(name)
    return shown.contains(" ") || shown.contains("'") || shown.isEmpty ? "'\(shown)'" : shown
  }

  private static func isPlain(_ byte: UInt8) -> Bool {
    byte.isKeyCharacter || "=/:,+@%".utf8.contains(byte)
  }

  /// A shell expression for a control character, such as `"$(printf '\033')"`.
  ///
  /// A newline is quoted literally, because command substitution would drop it. NUL cannot be in an argument at all.
  private static func octal(_ scalar: Unicode.Scalar) -> String {
    if scalar == "\n" { return "'\n'" }
    let bytes = String(scalar).utf8.map { "\\" + String($0, radix: 8, width: 3) }
    return "\"$(printf '\(bytes.joined())')\""
  }

  /// Percent-encodes all but unreserved characters and `@`, so that neither a URL nor a shell interprets the text (RFC 3986, 2.3).
  package static func urlComponent(_ text: String) -> String {
    text.utf8.map { byte in
      byte.isKeyCharacter || "~@".utf8.contains(byte)
        ? String(Unicode.Scalar(byte)) : "%" + String(byte, radix: 16, width: 2).uppercased()
    }.joined()
  }
}
