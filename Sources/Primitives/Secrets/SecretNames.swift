/// The key names and keywords that indicate a secret.
///
/// Source: the query strings of clients and consoles, the authentication keys of Nacos'
/// `application.properties`, JDBC drivers' properties, RFC 6749, RFC 7616 and RFC 9110 §11.
enum SecretNames {
  /// Names that indicate a secret only as the whole last component of a dotted key.
  private static let whole: [PackedKeySuffix] = ["ak", "sk", "pw", "pass", "jwt"]

  /// Key suffixes that indicate a secret.
  private static let ends: [PackedKeySuffix] = [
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

  /// Every name whose value can be a secret in some context.
  static let all = whole + ends + parameters.map(\.name) + [.auth, .data, .value]

  /// The Chinese words for password, passphrase, token and key.
  static let chinese = ["密码", "口令", "令牌", "密钥"].map { Array($0.utf8) }

  /// Whether the key's value is a secret in any context.
  static func isSecret(_ name: PackedKeySuffix) -> Bool {
    ends.contains { name.ends(with: $0) } || whole.contains { name.isLast($0) }
  }

  /// Returns a test for secret values if `name` is sensitive only as a request parameter, or nil otherwise.
  static func parameter(_ name: PackedKeySuffix) -> ((ArraySlice<UInt8>) -> Bool)? {
    parameters.first { name.isLast($0.name) }?.isSecret
  }

  private static let parameters:
    [(name: PackedKeySuffix, isSecret: @Sendable (ArraySlice<UInt8>) -> Bool)] =
      [
        // A configuration that is nothing but a word is a password or a key.
        ("content", { $0.count >= 8 && isWord($0) }),
        ("code", { !$0.allSatisfy(\.isDigit) }),
        // Servers also use `key` for service names in requests to each other.
        ("key", { SecretSearch.looksRandom($0) }),
        ("auth", { _ in true }), ("pin", { _ in true }), ("sig", { _ in true }),
        ("sign", { _ in true }), ("ticket", { _ in true }),
      ]

  /// Whether `value` is a single word, possibly base64, rather than `key=value`.
  private static func isWord(_ value: ArraySlice<UInt8>) -> Bool {
    let end = value.lastIndex { $0 != UInt8(ascii: "=") } ?? value.startIndex
    return value.allSatisfy(\.isTokenCharacter) && !value[...end].contains(UInt8(ascii: "="))
  }

  /// Returns the kind of secret that may follow `word` in prose, as in `with password summerrain failed`.
  static func keywordKind(_ word: String) -> KeywordKind? {
    if passwordWords.contains(where: word.hasSuffix) { return .password }
    return tokenWords.contains(where: word.hasSuffix) ? .token : nil
  }

  static let passwordWords = ["password", "passwd", "passphrase", "passcode", "pwd"]
  static let tokenWords = [
    "token", "secret", "credential", "credentials", "secretkey", "accesskey",
  ]

  /// The kind of secret that a keyword in prose introduces.
  enum KeywordKind {
    /// Any following word that is not common prose is a secret.
    case password
    /// Only a random-looking word is a secret, so "token service" is left alone.
    case token
  }

  /// Whether the lowercase `word` is ordinary prose about a secret, such as "invalid".
  static func isProseWord(_ word: String) -> Bool {
    // "refused", "expired", "encrypted".
    proseWords.contains(word) || word.hasSuffix("ed") && word.utf8.allSatisfy(\.isLetter)
  }

  private static let proseWords: Set<String> = [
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

  /// Words such as "for" and "user", after which a sentence names something other than the secret.
  static let stopWords: Set<String> = [
    "account", "at", "because", "between", "by", "during", "for", "from", "if", "in", "into", "of",
    "on", "to", "user", "username", "when", "with",
  ]
}
