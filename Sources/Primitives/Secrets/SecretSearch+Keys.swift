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
    /// The whole name with its indices, as in `db.password[0]`.
    var text: Range<Int>

    /// Whether the key is an HTTP header whose value may contain spaces.
    var isHeader: Bool { isCookie || name.ends(with: "authorization") }
    var isCookie: Bool { name.ends(with: "cookie") }
  }

  /// The maximum key length in bytes; longer keys are truncated.
  static let longestKey = 80
  /// The most blanks with which a file aligns its separators.
  static let longestGap = 64

  /// Returns the value after the separator at `i` if its key names a secret.
  func secretAfterKey(_ i: Int) -> Range<Int>? {
    guard let length = separatorLength(i), let key = key(endingAt: i), !has("://", i),
      !isFile(key, i)
    else { return nil }
    let sign = bytes[i]
    let isParameter = sign == UInt8(ascii: "=") && isParameter(key.start)
    if sign == UInt8(ascii: ">"), !key.isQuoted, !isTag(key) { return nil }
    // Spring Boot pads the name of the logger, and puts a colon behind it.
    if i - key.text.upperBound > 3, key.isDotted, isTypeName(key) { return nil }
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
    if key.name.isLast(.data), sign == UInt8(ascii: "=") { return true }
    if hasSecretWord(key), isSetting(key, sign, start) { return true }
    if key.name.isLast(.value) {
      return followsSecretName(key.start) || precedesSecretName(start) || isBoundSecret(key)
    }
    return isChangedSecret(key) || isRedisPassword(key, start)
  }

  func namesSecret(_ key: ParsedKey) -> Bool {
    SecretNames.isSecret(key.name) || hasSecretWord(key)
  }

  /// Whether a word of the key names a secret; a bare `key` needs the word before it, or its place in a YAML file.
  private func hasSecretWord(_ key: ParsedKey) -> Bool {
    // In `group@@name` it is a service.
    if key.start > 0, bytes[key.start - 1] == UInt8(ascii: "@") { return false }
    let words = KeyWords(bytes[key.text])
    guard words.isBareKey else { return words.namesSecret }
    if let indentation = indentation(of: key), indentation > 0 { return true }
    let before = bytes[max(0, key.start - SecretSearch.longestGap)..<key.start]
    return KeyWords(before).endsWithKindOfKey
  }

  /// False for a colon that follows a class or precedes a number: `TokenException: expired`, `token-service:8080`.
  private func isSetting(_ key: ParsedKey, _ sign: UInt8, _ start: Int) -> Bool {
    guard sign == UInt8(ascii: ":"), !key.isQuoted else { return true }
    let word = bytes[start..<end(start, maxCount: SecretSearch.longestKey, \.isAlphanumeric)]
    if isTypeName(key) { return !key.isDotted && SecretSearch.looksRandom(word) }
    let isPortOrLine = (1...5).contains(word.count) && word.allSatisfy(\.isDigit)
    return !isPortOrLine || start > key.text.upperBound + 1
  }

  /// Whether the last dotted part of the key is written like a Java class.
  private func isTypeName(_ key: ParsedKey) -> Bool {
    let name = bytes[key.text].split(separator: UInt8(ascii: ".")).last ?? []
    return name.first?.isUppercase == true && name.allSatisfy(\.isAlphanumeric)
      && name.contains { $0.isLetter && !$0.isUppercase }
  }

  /// Whether the key opens an XML element, perhaps after the prefix of a namespace.
  func isTag(_ key: ParsedKey) -> Bool {
    let before = bytes[max(0, key.start - SecretSearch.longestKey)..<key.start]
    return before.last { !$0.isKeyCharacter && $0 != UInt8(ascii: ":") } == UInt8(ascii: "<")
  }

  /// The number of blanks and dashes before a key that begins a further line of the text; nil for any other key.
  func indentation(of key: ParsedKey) -> Int? {
    let before = bytes[max(0, key.start - SecretSearch.longestGap)..<key.start]
    let last = before.lastIndex { !$0.isBlank && $0 != UInt8(ascii: "-") }
    return last.flatMap { bytes[$0] == 0x0A ? key.start - $0 - 1 : nil }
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
  func isParameter(_ start: Int) -> Bool {
    start > 0 && (bytes[start - 1] == UInt8(ascii: "&") || bytes[start - 1] == UInt8(ascii: "?"))
  }

  /// Parses the key before the separator at `end`, skipping spaces and a closing quote.
  func key(endingAt end: Int) -> ParsedKey? {
    var i = end
    while i > 0, bytes[i - 1].isBlank, end - i < SecretSearch.longestGap { i -= 1 }
    let isQuoted = i > 0 && bytes[i - 1].isQuote
    if isQuoted { i -= 1 }
    let textEnd = i
    while textEnd - i < SecretSearch.longestKey, let open = startOfIndex(endingAt: i) { i = open }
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
    return ParsedKey(
      name: name, isDotted: isDotted, isQuoted: isQuoted, start: opens ? i - 1 : i,
      text: i..<textEnd)
  }

  /// The place of the bracket that opens `[0]` or `['password']`.
  private func startOfIndex(endingAt end: Int) -> Int? {
    guard end > 1, bytes[end - 1] == UInt8(ascii: "]") else { return nil }
    let inner = bytes[max(0, end - SecretSearch.longestKey)..<end - 1]
    guard let open = inner.lastIndex(of: UInt8(ascii: "[")) else { return nil }
    let isName = inner[(open + 1)...].allSatisfy { $0.isKeyCharacter || $0.isQuote }
    return isName || end - open <= 8 ? open : nil
  }

}
