/// Finds the secrets of one text, in the order they stand in it.
///
/// Every sign that may announce one is looked at once: a separator behind a key, a blank behind a word, the beginning of what
/// is a secret by its own looks. Where it is not clear how far a value goes, more is taken.
struct SecretSearch {
  let text: PlainText
  let bytes: [UInt8]

  init(_ text: PlainText) {
    self.text = text
    bytes = text.bytes
  }

  /// The secrets, apart from each other, in order.
  func found() -> [Range<Int>] {
    var found: [Range<Int>] = []
    var i = 0
    while i < bytes.count {
      // Most signs announce nothing, wherever they stand but at the beginning of a line.
      guard
        SecretSearch.announces[Int(bytes[i])] || i == 0 || bytes[i - 1] == 0x0A,
        let range = secret(i, behind: found.last?.upperBound)
      else {
        i += 1
        continue
      }
      found.append(range)
      i = max(i + 1, range.upperBound)
    }
    return found
  }

  /// The secret that the sign at `i` announces; a secret that ends there is no word that promises another.
  private func secret(_ i: Int, behind last: Int?) -> Range<Int>? {
    if i == 0 || bytes[i - 1] == 0x0A, let line = keyLine(i) { return line }
    return switch bytes[i] {
    case UInt8(ascii: "="), UInt8(ascii: ":"), UInt8(ascii: ">"), 0xEF:
      keyed(i) ?? authority(i) ?? oracle(i)
    case 0x20, UInt8(ascii: "+"): i == last ? nil : spoken(i) ?? undefinedAlias(i)
    case UInt8(ascii: "@"): dataSourcePassword(i, after: last ?? 0)
    case 0xE4, 0xE5: spokenInChinese(i)
    case UInt8(ascii: "-"): commandUser(i) ?? databasePassword(i) ?? privateKey(i)
    case UInt8(ascii: "$"): passwordHash(i)
    case UInt8(ascii: "/"): webhook(i)
    case UInt8(ascii: "B"), UInt8(ascii: "b"), UInt8(ascii: "D"), UInt8(ascii: "d"),
      UInt8(ascii: "N"), UInt8(ascii: "n"):
      isWordStart(i) ? scheme(i) : nil
    case UInt8(ascii: "e"), UInt8(ascii: "A"), UInt8(ascii: "L"), UInt8(ascii: "g"),
      UInt8(ascii: "x"):
      isWordStart(i) ? token(i) : nil
    default: nil
    }
  }

  /// By byte, whether `secret` may find one behind it in the middle of a line.
  private static let announces: [Bool] = {
    var announces = Array(repeating: false, count: 256)
    for byte in "=:> +-$/@BbDdNneALgx".utf8 { announces[Int(byte)] = true }
    // The Chinese words and the wide colon.
    for byte in [0xE4, 0xE5, 0xEF] { announces[byte] = true }
    return announces
  }()

  /// Whether no letter or digit stands in front of `i`.
  func isWordStart(_ i: Int) -> Bool {
    i == 0 || !(bytes[i - 1].isLetter || bytes[i - 1].isDigit)
  }

  /// Whether `word`, in lower case, stands at `i`, in whatever case.
  func has(_ word: StaticString, _ i: Int) -> Bool {
    guard i + word.utf8CodeUnitCount <= bytes.count else { return false }
    return word.withUTF8Buffer { word in
      for j in 0..<word.count {
        let byte = bytes[i + j]
        let small = byte &- 0x41 < 26 ? byte | 0x20 : byte
        if unsafe small != word[j] { return false }
      }
      return true
    }
  }

  /// The index behind all bytes from `i` on that are `wanted`, of at most `most`.
  func end(_ i: Int, most: Int = .max, _ wanted: (UInt8) -> Bool) -> Int {
    var j = i
    while j < bytes.count, j - i < most, wanted(bytes[j]) { j += 1 }
    return j
  }
}

/// Which names are those of secrets.
///
/// Source: the query strings of clients and consoles, the authentication keys of Nacos'
/// `application.properties`, JDBC drivers' properties, RFC 6749, RFC 7616 and RFC 9110 §11.
enum SecretNames {
  /// Names by their last part, behind the last dot.
  private static let whole: [NameEnd] = ["ak", "sk", "pw", "pass", "jwt"]

  /// Names by their end.
  private static let ends: [NameEnd] = [
    "token", "password", "passwd", "passphrase", "passcode", "pwd", "pswd", "bindpw", "secret",
    "secretkey",
    "secret.key", "signature", "accesskey", "accesskeyid", "accesskeysecret", "privatekey",
    "apikey", "appkey", "encryptkey", "encryptionkey", "encrypteddatakey", "signingkey",
    "masterkey", "credential", "credentials", "authorization", "cookie", "sessionid",
    "identity.key", "identity.value", "identitykey", "identityvalue", "serveridentity",
    "password.value", "passwordhash", "token.value", "tokenvalue",
    "mchkey", "partnerkey", "apiv2key", "apiv3key", "aeskey", "aes.key", "sm4key", "hmackey",
    "signkey", "requirepass", "masterauth", "redis.auth", "redisauth",
  ]

  /// What Chinese texts call a password, a pass phrase, a token, a key.
  static let chinese = ["密码", "口令", "令牌", "密钥"].map { Array($0.utf8) }

  /// Whether a key's value is a secret wherever it stands.
  static func isSecret(_ name: NameEnd) -> Bool {
    ends.contains { name.ends(with: $0) } || whole.contains { name.isLast($0) }
  }

  /// What tells whether the value of a request's parameter is a secret, for names that may mean one there only; nil for others.
  static func parameter(_ name: NameEnd) -> ((ArraySlice<UInt8>) -> Bool)? {
    parameters.first { name.isLast($0.name) }?.isSecret
  }

  private static let parameters:
    [(name: NameEnd, isSecret: @Sendable (ArraySlice<UInt8>) -> Bool)] =
      [
        // A configuration that is nothing but a word is a password or a key.
        ("content", { $0.count >= 8 && isWord($0) }),
        ("code", { !$0.allSatisfy(\.isDigit) }),
        // Servers ask each other for services by their keys.
        ("key", { SecretSearch.isMade($0) }),
        ("auth", { _ in true }), ("pin", { _ in true }), ("sig", { _ in true }),
        ("sign", { _ in true }), ("ticket", { _ in true }),
      ]

  /// Whether it is one word, perhaps of base64, and no `key=value`.
  private static func isWord(_ value: ArraySlice<UInt8>) -> Bool {
    let end = value.lastIndex { $0 != UInt8(ascii: "=") } ?? value.startIndex
    return value.allSatisfy(\.isTokenSign) && !value[...end].contains(UInt8(ascii: "="))
  }

  /// Words behind which a password or a token stands without a sign between: `with password summerrain failed`.
  static func isSpoken(_ word: String) -> Spoken? {
    if ["password", "passwd", "passphrase", "passcode", "pwd"].contains(where: word.hasSuffix) {
      return .password
    }
    let tokens = ["token", "secret", "credential", "credentials", "secretkey", "accesskey"]
    return tokens.contains(where: word.hasSuffix) ? .token : nil
  }

  /// What a word promises of the next one.
  enum Spoken {
    /// Any word that is none of the sentence's.
    case password
    /// Something that no one would say: "token service" speaks of no token.
    case token
  }

  /// Whether a word, in lower case, says something of a password or a token and is none.
  static func isSaying(_ word: String) -> Bool {
    // "refused", "expired", "encrypted".
    saying.contains(word) || word.hasSuffix("ed") && word.utf8.allSatisfy(\.isLetter)
  }

  private static let saying: Set<String> = [
    "a", "again", "also", "an", "and", "are", "as", "authentication", "authenticator", "be", "been",
    "but", "can", "cannot", "check", "contains", "correct", "could", "default", "did", "does",
    "empty", "encoder", "encoding", "error", "expires", "fail", "failure", "field", "file",
    "filter", "form", "found", "grant", "handling", "has", "hash", "hashes", "incorrect", "invalid",
    "is", "isn't", "key", "keys", "length", "less", "login", "manager", "match", "matches", "may",
    "mismatch", "missing", "more", "must", "new", "no", "none", "not", "now", "null", "ok", "old",
    "only", "or", "plugin", "policy", "prompt", "provider", "refresh", "reset", "rule", "rules",
    "same", "security", "sent", "service", "set", "should", "so", "still", "store", "strength",
    "successfully", "than", "that", "the", "then", "too", "type", "up", "valid", "validation",
    "verification", "was", "were", "which", "will", "without", "wrong", "yet",
  ]

  /// Words behind which somebody or something else is named.
  static let turning: Set<String> = [
    "account", "at", "because", "between", "by", "during", "for", "from", "if", "in", "into", "of",
    "on", "to", "user", "username", "when", "with",
  ]
}

/// What values of secrets are made of, and what stands around them.
extension UInt8 {
  /// What tokens are made of: keys' signs and those of base64.
  var isTokenSign: Bool {
    isKeySign || self == UInt8(ascii: "=") || self == UInt8(ascii: "/")
      || self == UInt8(ascii: "+") || self == UInt8(ascii: "~")
  }

  /// A blank, or the plus sign that stands for one in a form.
  var isGap: Bool { self == 0x20 || self == UInt8(ascii: "+") }

  /// A single or double quote.
  var isQuote: Bool { self == UInt8(ascii: "\"") || self == UInt8(ascii: "'") }
}

/// What is a secret by its own looks or its place: tokens, hashes, keys, the user information of a URL.
extension SecretSearch {
  /// A JSON web token (RFC 7519), whose parts begin with `eyJ` (`{"`), or a key whose issuer marks it.
  func token(_ i: Int) -> Range<Int>? {
    if bytes[i] == UInt8(ascii: "e"), bytes[i...].starts(with: "eyJ".utf8) {
      let end = end(i) { $0.isTokenSign }
      return end - i > 20 ? i..<end : nil
    }
    guard let mark = SecretSearch.marks.first(where: { bytes[i...].starts(with: $0.utf8) }) else {
      return nil
    }
    let end = end(i) { $0.isKeySign }
    return end - i >= mark.utf8.count + 10 ? i..<end : nil
  }

  /// How keys of Amazon, Aliyun, Tencent, GitHub, GitLab and Slack begin.
  private static let marks = [
    "AKIA", "ASIA", "LTAI", "AKID", "ghp_", "github_pat_", "glpat-", "xoxb-", "xoxp-",
  ]

  /// A hash of crypt(5): `$2a$10$…`, `$6$salt$…`; who has it can try passwords.
  func passwordHash(_ i: Int) -> Range<Int>? {
    let name = end(i + 1, most: 10) { $0.isKeySign }
    guard name < bytes.count, bytes[name] == UInt8(ascii: "$"),
      ["1", "2a", "2b", "2x", "2y", "5", "6", "apr1", "argon2i", "argon2id", "y"].contains(
        SecretSearch.lowercase(bytes[i + 1..<name]))
    else { return nil }
    let end = end(name) {
      $0.isTokenSign || $0 == UInt8(ascii: "$")
    }
    return end - name > 10 ? i..<end : nil
  }

  /// A private key in PEM (RFC 7468), to the line that ends it.
  func privateKey(_ i: Int) -> Range<Int>? {
    guard has("-----begin ", i) else { return nil }
    let name = end(i + 11, most: 40) { $0 != UInt8(ascii: "-") }
    guard bytes[..<name].suffix(11).elementsEqual("PRIVATE KEY".utf8) else { return nil }
    let start = end(name) { $0 == UInt8(ascii: "-") }
    // The headers of an encrypted key contain dashes.
    if let next = Scan.find("-----", in: bytes.span, from: start), has("-----end ", next) {
      return start..<next
    }
    let end = end(start) { $0 != UInt8(ascii: "-") }
    return start < end ? start..<end : nil
  }

  /// A line of a private key that stands alone: base64 and nothing else.
  func keyLine(_ i: Int) -> Range<Int>? {
    let end = end(i) { $0.isTokenSign && $0 != UInt8(ascii: "-") && $0 != UInt8(ascii: ".") }
    let line = bytes[i..<end]
    return line.count >= 60 && (end == bytes.count || bytes[end] <= 0x20)
      && line.contains { $0 &- 0x41 < 26 } && line.contains { $0 &- 0x61 < 26 } ? i..<end : nil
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
    // A glued value stands behind the short option only.
    guard start > gap || isShort else { return nil }
    let end = end(start) { $0 > 0x20 && !$0.isQuote }
    guard let colon = bytes[start..<end].firstIndex(of: UInt8(ascii: ":")), colon + 1 < end else {
      return nil
    }
    return colon + 1..<end
  }

  /// Longer user information is a path.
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
        // A password may hold one; a port ends with it.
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
      return SecretSearch.isMade(bytes[i + 3..<at]) ? i + 3..<at : nil
    }
    return colon + 1 < at ? colon + 1..<at : nil
  }

  /// The password of `jdbc:oracle:thin:user/password@…`.
  func oracle(_ i: Int) -> Range<Int>? {
    guard has(":thin:", i) else { return nil }
    let user = end(i + 6) { $0.isKeySign }
    guard user < bytes.count, bytes[user] == UInt8(ascii: "/") else { return nil }
    let end = end(user) { $0 > 0x20 && $0 != UInt8(ascii: "@") }
    return end < bytes.count && bytes[end] == UInt8(ascii: "@") && end > user + 1
      ? user + 1..<end : nil
  }

  /// The part of a chat's web address that lets anybody write there.
  ///
  /// Source: the incoming webhooks of Slack, Feishu and WeCom.
  func webhook(_ i: Int) -> Range<Int>? {
    if has("/webhook/", i) {
      let query = end(i + 9) { $0.isKeySign }
      guard has("?key=", query) else { return nil }
      let end = end(query + 5) { $0.isKeySign }
      return end > query + 5 ? query + 5..<end : nil
    }
    guard
      let path = ["/services/T", "/bot/v2/hook/", "/bot/hook/"].first(where: {
        bytes[i...].starts(with: $0.utf8)
      })
    else { return nil }
    let start = path.hasSuffix("T") ? i + path.utf8.count - 1 : i + path.utf8.count
    let end = end(start) { $0.isKeySign || $0 == UInt8(ascii: "/") }
    return end - start >= 10 ? start..<end : nil
  }
}
