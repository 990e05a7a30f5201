/// Where the value of a secret key begins and ends.
extension SecretSearch {
  /// Returns the start of the value after the separator at `i`.
  ///
  /// Properties files allow `key = value`, but in a query string a space after `key=` means an empty value.
  func valueStart(_ i: Int, _ length: Int, _ key: ParsedKey) -> Int {
    let start = i + length
    let afterBlanks = end(start) { $0.isBlank || key.isQuoted && $0 <= 0x20 }
    let isQueryForm =
      bytes[i] == UInt8(ascii: "=") && !key.isQuoted && !key.isDotted && !bytes[i - 1].isBlank
    let isEmpty =
      isQueryForm && text.level(i).percent == 0
      && (isParameter(key.start) || beginsKey(afterBlanks))
    let next = isEmpty ? start : afterBlanks
    // A plus sign is a space in form encoding, and otherwise part of the value.
    let afterGap = end(next) { $0.isGap }
    return afterGap < bytes.count && bytes[afterGap].isQuote ? afterGap : next
  }

  /// Returns the range of the value at `start`, or nil if it is harmless; `level` is the separator's encoding depth.
  func value(_ start: Int, _ level: UnescapedText.EncodingDepth, _ key: ParsedKey) -> Range<Int>? {
    guard start < bytes.count else { return nil }
    if bytes[start].isQuote { return start + 1..<quotedEnd(start) }
    if let end = privateKey(start)?.upperBound ?? blockEnd(start) { return start..<end }
    let sign = bytes[key.text.upperBound..<start].last { !$0.isBlank }
    if sign == UInt8(ascii: ">"), !bytes[key.text.upperBound..<start].contains(UInt8(ascii: "=")) {
      return elementText(start)
    }
    if sign == UInt8(ascii: ":"), let block = nestedBlock(start, of: key) { return block }
    var start = start
    if bytes[start] == UInt8(ascii: "{") || bytes[start] == UInt8(ascii: "["),
      case let first = end(start + 1, maxCount: SecretSearch.longestGap, { $0 <= 0x20 }),
      first < bytes.count
    {
      if bytes[first] == UInt8(ascii: "}") || bytes[first] == UInt8(ascii: "]") { return nil }
      if bytes[start] == UInt8(ascii: "[") {
        if bytes[first].isQuote { return list(first) }
        start += 1
      } else if bytes[first].isQuote {
        // The keys of a configuration are looked at one by one.
        return key.name.isLast(.data) ? nil : objectMembers(start)
      }
    }
    let end = valueEnd(start, level, key)
    let word = bytes[start..<end]
    // Numeric session ids are database counters.
    let isCount = key.name.ends(with: "sessionid") && word.allSatisfy { $0.isDigit }
    // A shell's working directory.
    let isPath = key.name.ends(with: "pwd") && word.first == UInt8(ascii: "/")
    return isCount || isPath || SecretSearch.harmlessValues.contains { word.elementsEqual($0.utf8) }
      ? nil : start..<end
  }

  /// How far the end of an XML element or a JSON value is searched for.
  private static let longestNested = 4_096

  /// The text of the XML element whose opening tag ends before `start`; nil if it has only other elements.
  func elementText(_ start: Int) -> Range<Int>? {
    let first = end(start, maxCount: SecretSearch.longestGap) { $0 <= 0x20 }
    let isLiteral = has("<![cdata[", first)
    guard isLiteral || !has("<", first) else { return nil }
    let from = isLiteral ? first + 9 : first
    let closing = (from..<min(bytes.count, from + SecretSearch.longestNested)).first {
      has(isLiteral ? "]]>" : "</", $0)
    }
    if let closing { return from..<closing }
    let line = isLiteral ? from : start
    return line..<end(line) { $0 != 0x0A && (isLiteral || $0 != UInt8(ascii: "<")) }
  }

  /// The members of the JSON object that opens at `open`; nil if its end is not near.
  private func objectMembers(_ open: Int) -> Range<Int>? {
    var (depth, i) = (0, open)
    while i < min(bytes.count, open + SecretSearch.longestNested) {
      if bytes[i].isQuote { i = quotedEnd(i) }
      guard i < bytes.count else { break }
      if bytes[i] == UInt8(ascii: "{") { depth += 1 }
      if bytes[i] == UInt8(ascii: "}") { depth -= 1 }
      if depth == 0 { return open + 1..<i }
      i += 1
    }
    return nil
  }

  /// Returns the end of a YAML block scalar, such as the indented lines after `password: |`.
  private func blockEnd(_ start: Int) -> Int? {
    guard bytes[start] == UInt8(ascii: "|") || bytes[start] == UInt8(ascii: ">") else { return nil }
    let i = end(start, maxCount: 3) { $0 != 0x0A }
    return has("\n", i) ? endOfLines(after: i, indentedBeyond: 0) : nil
  }

  /// The lines of YAML that belong to a key whose own line ends at `start`.
  private func nestedBlock(_ start: Int, of key: ParsedKey) -> Range<Int>? {
    let lineEnd = has("\r", start) ? start + 1 : start
    guard has("\n", lineEnd) else { return nil }
    let first = end(lineEnd + 1) { $0 == 0x20 }
    let last = endOfLines(after: lineEnd, indentedBeyond: indentation(of: key) ?? 0)
    let isStackFrame = has("at ", first)
    return first < last && !isStackFrame ? first..<last : nil
  }

  private func endOfLines(after lineEnd: Int, indentedBeyond indentation: Int) -> Int {
    var i = lineEnd
    while has("\n", i), end(i + 1, { $0 == 0x20 }) - i - 1 > indentation {
      i = end(i + 1) { $0 != 0x0A }
    }
    return i
  }

  /// Literal values that are never secrets.
  private static let harmlessValues = ["null", "true", "false", "undefined"]

  /// Returns the range of the strings in a JSON list, or nil if it holds objects, which are searched field by field.
  private func list(_ start: Int) -> Range<Int>? {
    var i = start
    while i < min(bytes.count, start + SecretSearch.longestNested), bytes[i].isQuote {
      i = end(min(bytes.count, quotedEnd(i) + 1)) { $0 <= 0x20 || $0 == UInt8(ascii: ",") }
    }
    let end = end(i, maxCount: SecretSearch.longestNested) {
      $0 != UInt8(ascii: "]") && $0 != UInt8(ascii: "{") && $0 != 0x0A
    }
    return has("{", end) ? nil : start..<end
  }

  /// Whether the value is from MySQL's `(using password: YES)`, which is not secret and which operators need.
  ///
  /// Source: `ER_ACCESS_DENIED_ERROR`, MySQL 5.7 and 8.0 error reference.
  func isMySQLPasswordFlag(_ separator: Int, _ value: Range<Int>) -> Bool {
    bytes[..<separator].suffix(14).elementsEqual("using password".utf8)
      && (bytes[value].elementsEqual("YES".utf8) || bytes[value].elementsEqual("NO".utf8))
  }

  /// Returns the end of the quoted text that opens at `open`.
  ///
  /// That is the matching quote at no greater encoding depth, or else the end of the line or of the enclosing encoded
  /// value.
  func quotedEnd(_ open: Int) -> Int {
    let level = text.level(open)
    var parameter: Int?
    var i = open + 1
    while i < bytes.count {
      let isOuter = text.level(i).percent < level.percent
      if bytes[i] == bytes[open], text.delimits(i, level) {
        // YAML and SQL double a single quote within the text.
        guard has("''", i) else { return i }
        i += 1
      }
      if bytes[i] == 0x0A, text.delimits(i, level) { break }
      if isOuter, bytes[i] == 0x20 || bytes[i] == UInt8(ascii: "\"") { break }
      if isOuter, bytes[i] == UInt8(ascii: "&"), parameter == nil { parameter = i }
      i += 1
    }
    return parameter ?? i
  }

  /// Returns the end of an unquoted value.
  ///
  /// A space ends the value. Passwords can contain any punctuation, so that ends it only before a key, a space or the end
  /// of the text. Trailing brackets are excluded. The values of headers and of lines of a file run to the end of the line.
  func valueEnd(_ start: Int, _ level: UnescapedText.EncodingDepth, _ key: ParsedKey) -> Int {
    if key.isHeader, let end = parametersEnd(start) { return end }
    let isLine = key.isHeader || level.percent > 0 || isLineOfFile(key) || isBoundSecret(key)
    var i = start
    scan: while i < bytes.count {
      let byte = bytes[i]
      guard text.delimits(i, level) else {
        // A line's end in a file that was encoded as a whole.
        if byte == 0x0A, endsValue(i + 1, key) || beginsKey(i + 1) { break scan }
        i += 1
        continue
      }
      switch byte {
      case 0x0A, 0x0D: break scan
      case UInt8(ascii: "\""), UInt8(ascii: "<"), UInt8(ascii: ">"):
        if closesText(i) || text.level(i).percent < level.percent { break scan }
      case UInt8(ascii: "'") where !closesText(i): break
      case 0x20, 0x09, UInt8(ascii: "'"):
        let isOuter = text.level(i).percent < level.percent
        if isOuter || !isLine && !isWithinMember(i, key) || beginsKey(i + 1) && !key.isHeader {
          break scan
        }
      case UInt8(ascii: "&"), UInt8(ascii: ";"), UInt8(ascii: ","), UInt8(ascii: "|"):
        if byte == UInt8(ascii: ";"), key.isCookie { break }
        // A query string that was encoded as a whole.
        if byte == UInt8(ascii: "&"), level.percent > 0, isParameter(key.start) { break scan }
        let continuesLine = isLine && has(" ", i + 1) && !key.isHeader
        if text.level(i).percent < level.percent { break scan }
        if !continuesLine, endsValue(i + 1, key) { break scan }
      default: break
      }
      i += 1
    }
    while i > start, SecretSearch.closers.contains(bytes[i - 1]) { i -= 1 }
    return i
  }

  /// Whether the quote or angle bracket at `i` belongs to the text around a value: `"a=x",` or `x</b>`.
  private func closesText(_ i: Int) -> Bool {
    if bytes[i] == UInt8(ascii: "<") { return has("</", i) || has("<br", i) }
    let next = end(i + 1, maxCount: 8) { ",;:)]}/>\"'".utf8.contains($0) }
    guard next < bytes.count, bytes[next] > 0x20, !has("</", next), !isPunctuation(at: next) else {
      return true
    }
    return next > i + 1
      && (bytes[next - 1].isQuote || bytes[next] == UInt8(ascii: "{") || beginsKey(next))
  }

  /// True at the full stop that ends a sentence, and at Chinese punctuation.
  private func isPunctuation(at i: Int) -> Bool {
    if has(".", i) { return i + 1 == bytes.count || bytes[i + 1] <= 0x20 }
    return "，。；、（）".contains { bytes[i...].starts(with: $0.utf8) }
  }

  /// Whether a key begins a line of a properties or YAML file: `db.password.0=x y`.
  private func isLineOfFile(_ key: ParsedKey) -> Bool {
    let isOption = bytes[key.start] == UInt8(ascii: "-")
    return !isOption && (key.start == 0 ? key.isDotted : indentation(of: key) != nil)
  }

  /// Whether the space at `i` is inside a field value, as in `User(name=x, password=a b, enabled=true)`.
  private func isWithinMember(_ i: Int, _ key: ParsedKey) -> Bool {
    guard key.start > 0, "({[, ".utf8.contains(bytes[key.start - 1]) else { return false }
    let end = end(i, maxCount: 80) { !"(){}[]<>,=:\"'\n".utf8.contains($0) }
    guard end < bytes.count else { return false }
    if bytes[end] == UInt8(ascii: ",") { return beginsKey(self.end(end + 1) { $0 == 0x20 }) }
    return ")}]".utf8.contains(bytes[end])
  }

  private static let closers = [UInt8](")]},;".utf8)

  /// Whether the text at `i` shows that the preceding `&`, `;`, `,` or `|` ended the value.
  private func endsValue(_ i: Int, _ key: ParsedKey) -> Bool {
    let next = end(i) { $0 == 0x20 }
    if next > i, !key.isHeader { return true }
    guard next < bytes.count else { return true }
    switch bytes[next] {
    case 0x0A: return true
    case UInt8(ascii: "\""): return key.isQuoted || closesText(next)
    case UInt8(ascii: "&"): return isParameter(key.start)
    default: break
    }
    let name = bytes[next..<end(next, maxCount: SecretSearch.longestKey, \.isKeyCharacter)]
    guard !name.isEmpty, has("=", name.endIndex), !SecretSearch.looksRandom(name) else {
      return false
    }
    // A property is followed by another one, and not by a parameter.
    return !key.isDotted || isParameter(key.start) || name.contains(UInt8(ascii: "."))
  }

  /// Whether a key and its separator start at `i`.
  func beginsKey(_ i: Int) -> Bool {
    let end = end(i, maxCount: SecretSearch.longestKey) { $0.isKeyCharacter }
    return end > i && end < bytes.count
      && (bytes[end] == UInt8(ascii: "=") || bytes[end] == UInt8(ascii: ":"))
  }
}
