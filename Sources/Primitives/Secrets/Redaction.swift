/// Replaces each secret in log text with `***`.
///
/// Empty values and MySQL's `using password: YES` are preserved, because they help diagnosis.
///
///     …/instance?accessToken=eyJhbGci…&ip=…      "password":"x"       Authorization: Bearer x      ://user:x@host
///                            └ *** ──┘                      └***┘                           └***┘          └***┘
///
/// Redact a record before truncating or otherwise changing it, because detection needs the original text. All output is
/// redacted again, which is safe because redaction is idempotent.
package enum Redaction {
  /// The replacement for a secret.
  package static let stars = "***"

  /// Returns the non-overlapping ranges of all secrets, in order.
  package static func secrets(_ bytes: [UInt8]) -> [Range<Int>] {
    let text = UnescapedText(bytes)
    return SecretSearch(text).found().map { text.originalRange($0) }
  }

  /// The text without secrets.
  package static func apply(_ text: String) -> String {
    let bytes = [UInt8](text.utf8)
    let secrets = secrets(bytes)
    return secrets.isEmpty ? text : String(decoding: apply(bytes, secrets), as: UTF8.self)
  }

  package static func apply(_ bytes: [UInt8]) -> [UInt8] { apply(bytes, secrets(bytes)) }

  fileprivate static func apply(
    _ bytes: [UInt8], _ secrets: [Range<Int>], with mark: [UInt8] = Array(stars.utf8)
  ) -> [UInt8] {
    guard !secrets.isEmpty else { return bytes }
    var result: [UInt8] = []
    var copied = 0
    for secret in secrets {
      result += bytes[copied..<secret.lowerBound] + mark
      copied = secret.upperBound
    }
    return result + bytes[copied...]
  }
}

/// The secrets of one record, used to redact excerpts that lack the context to detect them.
package struct RecordSecrets: Sendable {
  /// The decoded secrets, except values that the record also shows openly, as in `username=nacos&password=nacos`.
  private let words: Set<[UInt8]>
  private let search: MultiWordMatcher

  /// The minimum length for redacting a secret as a substring; shorter ones must match the whole text.
  private static let shortest = 4

  /// Finds the secrets in `record`.
  /// - Complexity: O(`record.count`)
  package init(_ record: [UInt8]) {
    let text = UnescapedText(record)
    let secrets = SecretSearch(text).found()
    let shown = Redaction.apply(text.bytes, secrets, with: [0])
    words = Set(MultiWordMatcher(secrets.map { Array(text.bytes[$0]) }).missing(in: shown))
    search = MultiWordMatcher(Array(words).filter { $0.count >= RecordSecrets.shortest })
  }

  /// Redacts text derived from the record.
  package func apply(_ excerpt: String) -> String {
    let redacted = Redaction.apply(excerpt)
    guard !words.isEmpty else { return redacted }
    let bytes = [UInt8](redacted.utf8)
    if words.contains(bytes) { return Redaction.stars }
    return String(decoding: Redaction.apply(bytes, search.ranges(in: bytes)), as: UTF8.self)
  }
}

/// The last 16 bytes of a key name, packed for fast comparison because every `key=` in a log is checked.
///
/// Case, `_` and `-` are ignored, so `access_token`, `Access-Token` and `accessToken` are equal.
struct PackedKeySuffix: ExpressibleByStringLiteral {
  /// The packed bytes, with the last one in the lowest position and zero padding.
  private(set) var bytes: UInt128 = 0
  /// A mask of the used positions in `bytes`.
  private var mask: UInt128 = 0

  // Every key is compared with these, and a literal would be packed each time.
  static let auth: Self = "auth"
  static let data: Self = "data"
  static let value: Self = "value"
  static let oldValue: Self = "oldvalue"
  static let newValue: Self = "newvalue"

  init() {}

  init(stringLiteral text: String) { for byte in text.utf8 { append(byte) } }

  /// Adds a byte at the end.
  mutating func append(_ byte: UInt8) {
    guard byte != UInt8(ascii: "_"), byte != UInt8(ascii: "-") else { return }
    bytes = bytes << 8 | UInt128(byte.isUppercase ? byte | 0x20 : byte)
    mask = mask << 8 | 0xFF
  }

  /// The byte at this distance from the last one, or nil if the name is shorter.
  func byte(fromEnd distance: Int) -> UInt8? {
    mask >> (8 * distance) == 0 ? nil : UInt8(truncatingIfNeeded: bytes >> (8 * distance))
  }

  /// Whether the name ends with `other`.
  func ends(with other: PackedKeySuffix) -> Bool { bytes & other.mask == other.bytes }

  /// Whether the name's last dotted component equals `other`, which must be shorter than 16 bytes.
  func isLast(_ other: PackedKeySuffix) -> Bool {
    let next = other.mask << 8 | 0xFF
    let dotted = UInt128(UInt8(ascii: ".")) << (128 - other.mask.leadingZeroBitCount) | other.bytes
    return bytes & next == other.bytes || bytes & next == dotted
  }
}
