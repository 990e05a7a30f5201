/// Finds the passwords, tokens and keys in a text.
///
/// Each possible trigger is examined once: a separator after a key, a space after a keyword, or the start of a
/// recognisable token. If the end of a value is unclear, the longer range is used.
struct SecretSearch {
  let text: UnescapedText
  let bytes: [UInt8]

  init(_ text: UnescapedText) {
    self.text = text
    bytes = text.bytes
  }

  /// Returns the non-overlapping ranges of all secrets, in order.
  func found() -> [Range<Int>] { found(trying: nextTrigger) }

  /// The same, looking only at the indices that `next` gives: each is the first to try from its argument on.
  func found(trying next: (Int) -> Int) -> [Range<Int>] {
    var found: [Range<Int>] = []
    var i = next(0)
    while i < bytes.count {
      let range = secret(i, after: found.last?.upperBound)
      if let range { found.append(range) }
      i = next(max(i + 1, range?.upperBound ?? 0))
    }
    return found
  }

  /// Returns the secret introduced by the byte at `i`, if any.
  ///
  /// `last` is the end of the previous secret, which must not be treated as a keyword. `nextTrigger` must stop at each
  /// index for which this finds a secret.
  private func secret(_ i: Int, after last: Int?) -> Range<Int>? {
    if i == 0 || bytes[i - 1] == 0x0A, let line = keyLine(i) { return line }
    return switch bytes[i] {
    case UInt8(ascii: "="), UInt8(ascii: ":"), UInt8(ascii: ">"), 0xEF:
      secretAfterKey(i) ?? authority(i) ?? oracle(i)
    case 0x20, UInt8(ascii: "+"): i == last ? nil : secretInProse(i) ?? undefinedAlias(i)
    case UInt8(ascii: "@"): dataSourcePassword(i, after: last ?? 0)
    case 0xE4, 0xE5: secretInChineseProse(i)
    case UInt8(ascii: "-"): commandUser(i) ?? databasePassword(i) ?? privateKey(i)
    case UInt8(ascii: "$"): passwordHash(i)
    case UInt8(ascii: "/"): webhook(i)
    case UInt8(ascii: "p"), UInt8(ascii: "s"), UInt8(ascii: "t"), UInt8(ascii: "c"),
      UInt8(ascii: "k"), UInt8(ascii: "P"), UInt8(ascii: "S"), UInt8(ascii: "T"), UInt8(ascii: "C"),
      UInt8(ascii: "K"):
      KeyWords.stems.contains { has($0, i) } ? setting(around: i) : nil
    case UInt8(ascii: "B"), UInt8(ascii: "b"), UInt8(ascii: "D"), UInt8(ascii: "d"),
      UInt8(ascii: "N"), UInt8(ascii: "n"):
      isWordStart(i) ? scheme(i) : nil
    case UInt8(ascii: "e"), UInt8(ascii: "A"), UInt8(ascii: "L"), UInt8(ascii: "g"),
      UInt8(ascii: "x"):
      isWordStart(i) ? token(i) : nil
    default: nil
    }
  }

  /// Whether no letter or digit precedes index `i`.
  func isWordStart(_ i: Int) -> Bool {
    i == 0 || !(bytes[i - 1].isLetter || bytes[i - 1].isDigit)
  }

  /// Whether the lowercase `word` occurs at `i`, ignoring case.
  func has(_ word: StaticString, _ i: Int) -> Bool {
    guard i + word.utf8CodeUnitCount <= bytes.count else { return false }
    return word.withUTF8Buffer { word in
      for j in 0..<word.count {
        let byte = bytes[i + j]
        let small = byte.isUppercase ? byte | 0x20 : byte
        if unsafe small != word[j] { return false }
      }
      return true
    }
  }

  /// Returns the end of the run of `wanted` bytes that starts at `i`, up to a maximum length.
  func end(_ i: Int, maxCount most: Int = .max, _ wanted: (UInt8) -> Bool) -> Int {
    var j = i
    while j < bytes.count, j - i < most, wanted(bytes[j]) { j += 1 }
    return j
  }
}

/// Character classes for secret values and their delimiters.
extension UInt8 {
  /// Whether the byte can occur in a token: a key character or a base64 character.
  var isTokenCharacter: Bool {
    isKeyCharacter || self == UInt8(ascii: "=") || self == UInt8(ascii: "/")
      || self == UInt8(ascii: "+") || self == UInt8(ascii: "~")
  }

  /// A blank, or the plus sign that stands for one in a form.
  var isGap: Bool { self == 0x20 || self == UInt8(ascii: "+") }

  package var isBlank: Bool { self == 0x20 || self == 0x09 }
  var isUppercase: Bool { self &- 0x41 < 26 }

  /// A single or double quote.
  var isQuote: Bool { self == UInt8(ascii: "\"") || self == UInt8(ascii: "'") }
}

/// Secrets recognised by format or position: tokens, hashes, keys and URL credentials.
extension SecretSearch {
  /// Returns the JSON web token (RFC 7519, starting with `eyJ`) or vendor-prefixed API key at `i`.
  func token(_ i: Int) -> Range<Int>? {
    if bytes[i] == UInt8(ascii: "e"), bytes[i...].starts(with: "eyJ".utf8) {
      let end = end(i) { $0.isTokenCharacter }
      return end - i > 20 ? i..<end : nil
    }
    guard let mark = SecretSearch.marks.first(where: { bytes[i...].starts(with: $0.utf8) }) else {
      return nil
    }
    let end = end(i) { $0.isKeyCharacter }
    return end - i >= mark.utf8.count + 10 ? i..<end : nil
  }

  /// The API key prefixes of Amazon, Aliyun, Tencent, GitHub, GitLab and Slack.
  static let marks = [
    "AKIA", "ASIA", "LTAI", "AKID", "ghp_", "github_pat_", "glpat-", "xoxb-", "xoxp-",
  ]

  /// Returns the crypt(5) hash at `i`, such as `$2a$10$…`, which would allow offline password guessing.
  func passwordHash(_ i: Int) -> Range<Int>? {
    let name = end(i + 1, maxCount: 10) { $0.isKeyCharacter }
    guard name < bytes.count, bytes[name] == UInt8(ascii: "$"),
      ["1", "2a", "2b", "2x", "2y", "5", "6", "apr1", "argon2i", "argon2id", "y"].contains(
        SecretSearch.lowercase(bytes[i + 1..<name]))
    else { return nil }
    let end = end(name) {
      $0.isTokenCharacter || $0 == UInt8(ascii: "$")
    }
    return end - name > 10 ? i..<end : nil
  }

  /// A private key in PEM (RFC 7468), to the line that ends it.
  func privateKey(_ i: Int) -> Range<Int>? {
    guard has("-----begin ", i) else { return nil }
    let name = end(i + 11, maxCount: 40) { $0 != UInt8(ascii: "-") }
    guard bytes[..<name].suffix(11).elementsEqual("PRIVATE KEY".utf8) else { return nil }
    let start = end(name) { $0 == UInt8(ascii: "-") }
    // The headers of an encrypted key contain dashes.
    if let next = ByteSearch.find("-----", in: bytes.span, from: start), has("-----end ", next) {
      return start..<next
    }
    let end = end(start) { $0 != UInt8(ascii: "-") }
    return start < end ? start..<end : nil
  }

  /// Returns the line at `i` if it is only long base64 text, as in a private key.
  func keyLine(_ i: Int) -> Range<Int>? {
    let end = end(i) { $0.isTokenCharacter && $0 != UInt8(ascii: "-") && $0 != UInt8(ascii: ".") }
    let line = bytes[i..<end]
    return line.count >= 60 && (end == bytes.count || bytes[end] <= 0x20)
      && line.contains(where: \.isUppercase) && line.contains { $0 &- 0x61 < 26 } ? i..<end : nil
  }

  /// The password of `mysql -ppassword`.
  func databasePassword(_ i: Int) -> Range<Int>? {
    guard i > 0, bytes[i - 1] == 0x20, has("-p", i), i + 2 < bytes.count, bytes[i + 2] > 0x20
    else { return nil }
    let line = bytes[max(0, i - 200)..<i]
    guard line.indices.contains(where: { bytes[$0] | 0x20 == 0x6D && has("mysql", $0) }) else {
      return nil
    }
    return i + 2..<end(i + 2) { $0 > 0x20 }
  }

  /// The password of `-u user:password` or `--user user:password`, as curl takes it.
  func commandUser(_ i: Int) -> Range<Int>? {
    guard i > 0, bytes[i - 1] <= 0x20, has("-u", i) || has("--user", i) else { return nil }
    let isShort = has("-u", i)
    let gap = i + (isShort ? 2 : 6)
    let start = end(gap) { $0 == 0x20 || $0.isQuote || $0 == UInt8(ascii: "=") }
    // Only the short option can have its value attached directly.
    guard start > gap || isShort else { return nil }
    let end = end(start) { $0 > 0x20 && !$0.isQuote }
    guard let colon = bytes[start..<end].firstIndex(of: UInt8(ascii: ":")), colon + 1 < end else {
      return nil
    }
    return colon + 1..<end
  }

  /// The maximum length of a URL's user information; beyond it, a slash starts the path.
  private static let longestUser = 200

  /// The password of `scheme://user:password@host`, or the token of `scheme://token@host` (RFC 3986 §3.2.1).
  func authority(_ i: Int) -> Range<Int>? {
    guard has("://", i) else { return nil }
    let level = text.level(i)
    var colon: Int?
    var at: Int?
    var j = i + 3
    scan: while j < bytes.count {
      switch bytes[j] {
      case 0...0x20, UInt8(ascii: "?"), UInt8(ascii: "#"), 0x22, 0x27:
        if text.delimits(j, level) { break scan }
      case UInt8(ascii: "/"):
        // A slash ends a port, but may be part of a password.
        let isPort = colon.map { bytes[($0 + 1)..<j].allSatisfy(\.isDigit) } ?? true
        if isPort || j - i > SecretSearch.longestUser, text.delimits(j, level) { break scan }
      case UInt8(ascii: ":"): if colon == nil { colon = j }
      case UInt8(ascii: "@"): at = j
      default: break
      }
      j += 1
    }
    guard let at else { return nil }
    guard let colon, colon < at else {
      return SecretSearch.looksRandom(bytes[i + 3..<at]) ? i + 3..<at : nil
    }
    return colon + 1 < at ? colon + 1..<at : nil
  }

  /// The password of `jdbc:oracle:thin:user/password@…`.
  func oracle(_ i: Int) -> Range<Int>? {
    guard has(":thin:", i) else { return nil }
    let user = end(i + 6) { $0.isKeyCharacter }
    guard user < bytes.count, bytes[user] == UInt8(ascii: "/") else { return nil }
    let end = end(user) { $0 > 0x20 && $0 != UInt8(ascii: "@") }
    return end < bytes.count && bytes[end] == UInt8(ascii: "@") && end > user + 1
      ? user + 1..<end : nil
  }

  /// Returns the secret part of a chat webhook URL.
  ///
  /// Source: the incoming webhooks of Slack, Feishu and WeCom.
  func webhook(_ i: Int) -> Range<Int>? {
    if has("/webhook/", i) {
      let query = end(i + 9) { $0.isKeyCharacter }
      guard has("?key=", query) else { return nil }
      let end = end(query + 5) { $0.isKeyCharacter }
      return end > query + 5 ? query + 5..<end : nil
    }
    guard let path = SecretSearch.webhookPaths.first(where: { bytes[i...].starts(with: $0.utf8) })
    else { return nil }
    let start = path.hasSuffix("T") ? i + path.utf8.count - 1 : i + path.utf8.count
    let end = end(start) { $0.isKeyCharacter || $0 == UInt8(ascii: "/") }
    return end - start >= 10 ? start..<end : nil
  }

  static let webhookPaths = ["/services/T", "/bot/v2/hook/", "/bot/hook/"]
}
