/// Secrets that follow a key: `password=x`, `"password": "x"`, `<password>x`, `密码：x`.
extension SecretSearch {
  /// The name part of `name=value` or `name: value`, parsed to decide whether the value is a secret.
  struct ParsedKey {
    var name: PackedKeySuffix
    /// Whether the key contains dots, as in a properties file.
    var isDotted: Bool
    var isQuoted: Bool
    /// The key's start index, including any opening quote.
    var start: Int

    /// Whether the key is an HTTP header whose value may contain spaces.
    var isHeader: Bool { isCookie || name.ends(with: "authorization") }
    var isCookie: Bool { name.ends(with: "cookie") }
  }

  /// The maximum key length in bytes; longer keys are truncated.
  private static let longestKey = 80

  /// Returns the value after the separator at `i` if its key names a secret.
  func secretAfterKey(_ i: Int) -> Range<Int>? {
    guard let length = separatorLength(i), let key = key(endingAt: i), !has("://", i),
      !isFile(key, i)
    else { return nil }
    let sign = bytes[i]
    let isParameter = sign == UInt8(ascii: "=") && isParameter(key.start)
    if sign == UInt8(ascii: ">") {
      guard key.isQuoted || key.start > 0 && bytes[key.start - 1] == UInt8(ascii: "<") else {
        return nil
      }
    }
    let start = valueStart(i, length, key)
    if !isSecret(key, sign, start) {
      guard isParameter, let isSecret = SecretNames.parameter(key.name) else { return nil }
      let end = valueEnd(start, text.level(i), key)
      return start < end && isSecret(bytes[start..<end]) ? start..<end : nil
    }
    guard let range = value(start, text.level(i), key), !range.isEmpty,
      !isMySQLPasswordFlag(i, range)
    else { return nil }
    return range
  }

  private func isSecret(_ key: ParsedKey, _ sign: UInt8, _ start: Int) -> Bool {
    if SecretNames.isSecret(key.name) { return true }
    // `data=` holds configuration content in a query string or map, while `"data":` is a server push.
    if key.name.isLast(.data) { return sign == UInt8(ascii: "=") }
    if key.name.isLast(.value) { return followsSecretName(key.start) || isBoundSecret(key) }
    return isChangedSecret(key) || isRedisPassword(key, start)
  }

  /// Returns the byte length of the separator at `i`; the full-width colon and equals sign have three.
  private func separatorLength(_ i: Int) -> Int? {
    // `"password" => "x"`
    if has("=>", i) { return 2 }
    guard bytes[i] == 0xEF else { return 1 }
    return bytes[i...].starts(with: "：".utf8) || bytes[i...].starts(with: "＝".utf8) ? 3 : nil
  }

  /// Whether the key ends a file path, as in `/run/secrets/token: no such file` but not `user/password: x`.
  private func isFile(_ key: ParsedKey, _ separator: Int) -> Bool {
    guard key.start > 0, bytes[key.start - 1] == UInt8(ascii: "/"),
      bytes[separator] == UInt8(ascii: ":")
    else { return false }
    var first = key.start
    while first > 0, key.start - first < 200, bytes[first - 1] > 0x20 { first -= 1 }
    return bytes[first..<key.start].count { $0 == UInt8(ascii: "/") } > 1
  }

  /// Whether a key that begins at `start` is a parameter of a request.
  private func isParameter(_ start: Int) -> Bool {
    start > 0 && (bytes[start - 1] == UInt8(ascii: "&") || bytes[start - 1] == UInt8(ascii: "?"))
  }

  /// Parses the key before the separator at `end`, skipping spaces and a closing quote.
  func key(endingAt end: Int) -> ParsedKey? {
    var i = end
    while i > 0, bytes[i - 1] == 0x20, end - i < 3 { i -= 1 }
    let isQuoted = i > 0 && bytes[i - 1].isQuote
    if isQuoted { i -= 1 }
    if i > 1, bytes[i - 1] == UInt8(ascii: "]"),
      let open = bytes[max(0, i - 8)..<i].lastIndex(of: UInt8(ascii: "["))
    {
      i = open
    }
    let last = i
    while i > 0, bytes[i - 1].isKeyCharacter, last - i < SecretSearch.longestKey { i -= 1 }
    // Ignore a trailing index, as in `db.password.0` or `password2`.
    var end = last
    while end > i, bytes[end - 1].isDigit || bytes[end - 1] == UInt8(ascii: ".") {
      end -= 1
    }
    guard end > i else { return nil }
    var name = PackedKeySuffix()
    var isDotted = false
    for byte in bytes[i..<end] {
      name.append(byte)
      if byte == UInt8(ascii: ".") { isDotted = true }
    }
    let opens = isQuoted && i > 0 && bytes[i - 1].isQuote
    return ParsedKey(name: name, isDotted: isDotted, isQuoted: isQuoted, start: opens ? i - 1 : i)
  }

  // MARK: values

  /// Returns the start of the value after the separator at `i`.
  ///
  /// Properties files allow `key = value`, but in a query string a space after `key=` means an empty value.
  private func valueStart(_ i: Int, _ length: Int, _ key: ParsedKey) -> Int {
    let start = i + length
    let mayBeApart =
      bytes[i] != UInt8(ascii: "=") || key.isQuoted || i > 0 && bytes[i - 1] == 0x20
      || key.isDotted || text.level(i).percent > 0
    let next = mayBeApart ? end(start) { $0 == 0x20 || $0 == 0x09 } : start
    // A plus sign is a space in form encoding, and otherwise part of the value.
    let afterGap = end(next) { $0.isGap }
    return afterGap < bytes.count && bytes[afterGap].isQuote ? afterGap : next
  }

  /// Returns the range of the value at `start`, or nil if it is harmless; `level` is the separator's encoding depth.
  private func value(_ start: Int, _ level: UnescapedText.EncodingDepth, _ key: ParsedKey) -> Range<
    Int
  >? {
    guard start < bytes.count else { return nil }
    if bytes[start].isQuote {
      return start + 1..<quotedEnd(start)
    }
    if let end = privateKey(start)?.upperBound ?? blockEnd(start) { return start..<end }
    if bytes[start - 1] == UInt8(ascii: ">"), bytes[start - 2] != UInt8(ascii: "=") {
      return start..<end(start) { $0 != UInt8(ascii: "<") && $0 != 0x0A }
    }
    var start = start
    if bytes[start] == UInt8(ascii: "{") || bytes[start] == UInt8(ascii: "["),
      start + 1 < bytes.count
    {
      let next = bytes[start + 1]
      if next == UInt8(ascii: "}") || next == UInt8(ascii: "]") { return nil }
      if bytes[start] == UInt8(ascii: "[") {
        if next.isQuote { return list(start + 1) }
        start += 1
      } else if next.isQuote {
        // A JSON object: its own keys are looked at one by one.
        return nil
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

  /// Returns the end of a YAML block scalar, such as the indented lines after `password: |`.
  private func blockEnd(_ start: Int) -> Int? {
    guard bytes[start] == UInt8(ascii: "|") || bytes[start] == UInt8(ascii: ">") else { return nil }
    var i = end(start, maxCount: 3) { $0 != 0x0A }
    guard i < bytes.count, bytes[i] == 0x0A else { return nil }
    while i + 1 < bytes.count, bytes[i] == 0x0A, bytes[i + 1] == 0x20 {
      i = end(i + 1) { $0 != 0x0A }
    }
    return i
  }

  /// Literal values that are never secrets.
  private static let harmlessValues = ["null", "true", "false", "undefined"]

  /// Returns the range of the strings in a JSON list, or nil if it holds objects, which are searched field by field.
  private func list(_ start: Int) -> Range<Int>? {
    let end = end(start, maxCount: 4_096) {
      $0 != UInt8(ascii: "]") && $0 != UInt8(ascii: "{") && $0 != 0x0A
    }
    return end < bytes.count && bytes[end] == UInt8(ascii: "{") ? nil : start..<end
  }

  /// Whether the value is from MySQL's `(using password: YES)`, which is not secret and which operators need.
  ///
  /// Source: `ER_ACCESS_DENIED_ERROR`, MySQL 5.7 and 8.0 error reference.
  private func isMySQLPasswordFlag(_ separator: Int, _ value: Range<Int>) -> Bool {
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
      if bytes[i] == bytes[open], text.delimits(i, level) { return i }
      if bytes[i] == 0x0A, text.delimits(i, level) { break }
      if isOuter, bytes[i] == 0x20 || bytes[i] == UInt8(ascii: "\"") { break }
      if isOuter, bytes[i] == UInt8(ascii: "&"), parameter == nil { parameter = i }
      i += 1
    }
    return parameter ?? i
  }

  /// Returns the end of an unquoted value.
  ///
  /// Spaces and quotes end the value. Passwords can contain `&`, `;`, `,` and `|`, so these end it only before a key, a
  /// space or the end of the text. Trailing brackets are excluded. Header and properties file values run to the end of
  /// the line.
  private func valueEnd(_ start: Int, _ level: UnescapedText.EncodingDepth, _ key: ParsedKey) -> Int
  {
    if key.isHeader, let end = parametersEnd(start) { return end }
    let isLine = key.isHeader || level.percent > 0 || isLineOfFile(key) || isBoundSecret(key)
    var i = start
    scan: while i < bytes.count {
      let byte = bytes[i]
      guard text.delimits(i, level) else {
        // A line's end in a file that was encoded as a whole.
        if byte == 0x0A, endsValue(i + 1, key) { break scan }
        i += 1
        continue
      }
      switch byte {
      case 0x0A, 0x0D, UInt8(ascii: "\""), UInt8(ascii: "<"), UInt8(ascii: ">"): break scan
      case 0x20, 0x09, UInt8(ascii: "'"):
        let isOuter = text.level(i).percent < level.percent
        if isOuter || !isLine && !isWithinMember(i, key) || beginsKey(i + 1) && !key.isHeader {
          break scan
        }
      case UInt8(ascii: "&"), UInt8(ascii: ";"), UInt8(ascii: ","), UInt8(ascii: "|"):
        if byte == UInt8(ascii: ";"), key.isCookie { break }
        // A query string that was encoded as a whole.
        if byte == UInt8(ascii: "&"), level.percent > 0, isParameter(key.start) { break scan }
        if text.level(i).percent < level.percent || endsValue(i + 1, key) { break scan }
      default: break
      }
      i += 1
    }
    while i > start, SecretSearch.closers.contains(bytes[i - 1]) { i -= 1 }
    return i
  }

  /// Whether a key begins a line of a properties file: `db.password.0=x y`.
  private func isLineOfFile(_ key: ParsedKey) -> Bool {
    (key.start == 0 || bytes[key.start - 1] == 0x0A) && key.isDotted
      && bytes[key.start] != UInt8(ascii: "-")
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
    return [0x0A, 0x22, 0x26].contains(bytes[next]) || beginsKey(next)
  }

  /// Whether a key and its separator start at `i`.
  private func beginsKey(_ i: Int) -> Bool {
    let end = end(i, maxCount: SecretSearch.longestKey) { $0.isKeyCharacter }
    return end > i && end < bytes.count
      && (bytes[end] == UInt8(ascii: "=") || bytes[end] == UInt8(ascii: ":"))
  }
}
