/// The words of a key, which decide whether its value is a secret.
///
///     oss.access.key    DB_PASSWORD_MASTER    wxPayKey        but not: resourceKey    tokenTtl    key
struct KeyWords {
  private var words: [PackedKeySuffix] = []
  /// Whether only a capital letter separates the last word from the one before, as in the name of a field.
  private var endsInCamelCase = false

  /// The beginnings of the words that can make a key secret.
  static let stems: [StaticString] = ["pass", "pwd", "pswd", "secr", "toke", "cred", "key"]

  private static let secrets = set([
    "password", "passwords", "passwd", "passphrase", "passcode", "pwd", "pswd", "secret", "secrets",
    "token", "credential", "credentials",
  ])
  private static let keys = set(["key", "keys"])
  /// The words that make a key secret wherever they precede it.
  private static let kindsOfKeys = set([
    "access", "aes", "api", "app", "auth", "cipher", "encrypt", "encryption", "hmac", "jwt",
    "license", "master", "private", "rsa", "secret", "sign", "signing",
  ])
  /// The fields of Nacos and the frameworks around it whose key only identifies something.
  private static let identifiers = set([
    "cache", "config", "data", "datum", "distro", "foreign", "group", "lock", "monitor",
    "partition", "primary", "prompt", "public", "registry", "resource", "routing", "row", "service",
    "sharding", "task",
  ])
  /// A key that ends with one of these describes a secret, and does not hold it.
  private static let attributes = set([
    "count", "delay", "enable", "enabled", "expiration", "expire", "file", "length", "name", "path",
    "policy", "seconds", "size", "time", "timeout", "ttl", "type", "uri", "url", "window",
  ])

  private static func set(_ words: [PackedKeySuffix]) -> Set<UInt128> { Set(words.map(\.bytes)) }

  init(_ key: ArraySlice<UInt8>) {
    let text = key.starts(with: "-D".utf8) ? key.dropFirst(2) : key
    for i in text.indices where text[i].isLetter {
      let followsLetter = i > text.startIndex && text[i - 1].isLetter
      if !followsLetter || Self.beginsCamelWord(text, at: i) {
        words.append(PackedKeySuffix())
        endsInCamelCase = followsLetter
      }
      words[words.count - 1].append(text[i])
    }
  }

  /// True at the K of both `apiKey` and `APIKey`.
  private static func beginsCamelWord(_ text: ArraySlice<UInt8>, at i: Int) -> Bool {
    let precedesSmall = i + 1 < text.endIndex && text[i + 1].isLetter && !text[i + 1].isUppercase
    return text[i].isUppercase && (!text[i - 1].isUppercase || precedesSmall)
  }

  var isBareKey: Bool { words.count == 1 && Self.keys.contains(words[0].bytes) }
  var endsWithKindOfKey: Bool { words.last.map { Self.kindsOfKeys.contains($0.bytes) } == true }

  var namesSecret: Bool {
    guard let last = words.last, !Self.attributes.contains(last.bytes) else { return false }
    if words.contains(where: { Self.secrets.contains($0.bytes) }) { return true }
    return words.indices.dropFirst().contains { index in
      guard Self.keys.contains(words[index].bytes) else { return false }
      let kind = words[index - 1].bytes
      guard index == words.count - 1 else { return Self.kindsOfKeys.contains(kind) }
      return !endsInCamelCase || !Self.identifiers.contains(kind)
    }
  }
}
