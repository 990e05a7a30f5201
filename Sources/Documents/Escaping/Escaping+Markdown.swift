import Primitives

extension Escaping {
  /// Escapes text for a Markdown line or cell, so that it forms no link, image, HTML, emphasis, mention, formula or
  /// cell.
  ///
  /// Words that a renderer would turn into links by themselves (URLs, `@name`, `#12`) become code
  /// spans. Source: CommonMark 0.31 §2.4, §6; GFM §4.10 (tables), §6.9 (autolinks).
  package static func inline(_ text: String) -> String {
    let bytes = Array(visible(text).utf8)
    var result: [UInt8] = []
    result.reserveCapacity(bytes.count + 8)
    var i = 0
    while i < bytes.count {
      var end = i
      while end < bytes.count, bytes[end].isGraphic { end += 1 }
      if end > i { append(word: bytes[i..<end], to: &result) }
      while end < bytes.count, !bytes[end].isGraphic {
        result.append(bytes[end])
        end += 1
      }
      i = end
    }
    while result.last == 0x20 { result.removeLast() }
    return lineStart(String(decoding: result, as: UTF8.self))
  }

  /// Escapes a trailing `#` in a Markdown heading, which renderers would drop.
  static func headingEnd(_ text: String) -> String {
    text.hasSuffix("#") && !text.hasSuffix("\\#") ? String(text.dropLast()) + "\\#" : text
  }

  /// Wraps text in a code span whose delimiter is longer than any run of backticks in the text.
  ///
  /// Pipes are escaped so that the span works in a table cell (GFM §4.10: tables are parsed first).
  package static func code(_ text: String) -> String {
    let shown = visible(text)
    guard !shown.isEmpty else { return "–" }
    let fence = String(repeating: "`", count: longestBacktickRun(shown) + 1)
    let touchesFence = shown.hasPrefix("`") || shown.hasSuffix("`")
    // A renderer removes one space from each end, unless there is nothing else.
    let losesSpaces = shown.hasPrefix(" ") && shown.hasSuffix(" ") && shown.contains { $0 != " " }
    let pad = touchesFence || losesSpaces ? " " : ""
    return fence + pad + pipesEscaped(shown) + pad + fence
  }

  /// Wraps text in a fenced code block that it cannot close; controls other than newlines are escaped.
  package static func fence(_ text: String, language: String = "text") -> [String] {
    let shown = visible(text, keepsLineEnds: true)
    let fence = String(repeating: "`", count: max(3, longestBacktickRun(shown) + 1))
    return [fence + language, shown.hasSuffix("\n") ? String(shown.dropLast()) : shown, fence]
  }

  private static func longestBacktickRun(_ text: String) -> Int {
    text.utf8.split { $0 != UInt8(ascii: "`") }.map(\.count).max() ?? 0
  }

  /// Escapes one word of printable ASCII for Markdown and appends it.
  private static func append(word: ArraySlice<UInt8>, to result: inout [UInt8]) {
    if isAutolinked(word) {
      // Keep surrounding brackets and punctuation outside the code span.
      let opening = word.prefix { $0 == UInt8(ascii: "(") }
      let closing = word.reversed().prefix { [UInt8](").,;".utf8).contains($0) }
      let core = word.dropFirst(opening.count).dropLast(closing.count)
      guard isAutolinked(core) else {
        return result += code(String(decoding: word, as: UTF8.self)).utf8
      }
      result += opening
      result += code(String(decoding: core, as: UTF8.self)).utf8
      result += closing.reversed()
      return
    }
    for i in word.indices {
      let byte = word[i]
      switch byte {
      case UInt8(ascii: "<"): result += "&lt;".utf8
      case UInt8(ascii: "&"):
        let isEntity = word[orZero: i + 1].isLetter || word[orZero: i + 1] == UInt8(ascii: "#")
        result += isEntity ? "&amp;".utf8 : "&".utf8
      case UInt8(ascii: "_"):
        // An underscore inside a word is not emphasis, so DEFAULT_GROUP stays readable.
        let isInside = word[orZero: i - 1].isAlphanumeric && word[orZero: i + 1].isAlphanumeric
        if !isInside { result.append(0x5C) }
        result.append(byte)
      case UInt8(ascii: "\\"), UInt8(ascii: "`"), UInt8(ascii: "*"), UInt8(ascii: "["),
        UInt8(ascii: "]"), UInt8(ascii: "|"), UInt8(ascii: "~"), UInt8(ascii: "$"):
        result.append(0x5C)
        result.append(byte)
      default: result.append(byte)
      }
    }
  }

  /// True if a Markdown renderer may turn the word into a link or mention automatically.
  private static func isAutolinked(_ word: ArraySlice<UInt8>) -> Bool {
    word.indices.contains { i in
      switch word[i] {
      case UInt8(ascii: "@"): true
      case UInt8(ascii: "#"): word[orZero: i + 1].isDigit
      case UInt8(ascii: ":"):
        word[orZero: i + 1] == UInt8(ascii: "/") || schemes.contains { ends(word[..<i], $0) }
      case UInt8(ascii: "."): ends(word[..<i], [UInt8]("www".utf8))
      default: false
      }
    }
  }

  private static let schemes = ["mailto", "xmpp", "javascript"].map { [UInt8]($0.utf8) }

  /// True if the bytes end with the given lower-case word, ignoring case.
  private static func ends(_ bytes: ArraySlice<UInt8>, _ word: [UInt8]) -> Bool {
    bytes.count >= word.count && zip(bytes.suffix(word.count), word).allSatisfy { $0 | 0x20 == $1 }
  }

  /// Escapes a leading character that would turn a Markdown line into a list, quote or heading.
  static func lineStart(_ text: String) -> String {
    let trimmed = text.drop { $0 == " " }
    guard let first = trimmed.utf8.first else { return String(trimmed) }
    let second = trimmed.utf8.dropFirst().first ?? 0x20
    switch first {
    case UInt8(ascii: "#"), UInt8(ascii: ">"): return "\\" + trimmed
    // "- x" is a list and "---" a rule or underline, but "+08:00" and "-5" are plain text.
    case UInt8(ascii: "-"), UInt8(ascii: "+"), UInt8(ascii: "="):
      if second == first || second == 0x20 { return "\\" + trimmed }
    default: break
    }
    let digits = trimmed.prefix { $0.isASCII && $0.isNumber }
    let rest = trimmed[digits.endIndex...]
    if !digits.isEmpty, rest.hasPrefix(". ") || rest.hasPrefix(") ") || rest == "." || rest == ")" {
      return digits + "\\" + rest
    }
    return String(trimmed)
  }

  private static func pipesEscaped(_ text: String) -> String {
    guard text.utf8.contains(UInt8(ascii: "|")) else { return text }
    // Compare scalars: a pipe with a combining accent still ends a cell.
    return String(text.unicodeScalars.replacing(["|"], with: ["\\", "|"]))
  }
}

extension ArraySlice<UInt8> {
  fileprivate subscript(orZero index: Int) -> UInt8 { indices.contains(index) ? self[index] : 0 }
}

extension UInt8 {
  /// True for printable ASCII other than the space.
  fileprivate var isGraphic: Bool { self > 0x20 && self < 0x7F }
}
