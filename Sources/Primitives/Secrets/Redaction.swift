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

/// Text with all percent, backslash and HTML escapes decoded, tracking each byte's original offset and encoding depth.
///
///     {\"password\":\"a b\"}     content=password%253A%20x     jdbc:…\u0026password\u003dx
///      " password " : " a b "     content= password :   x       jdbc:…    & password    = x
///
/// One decoded view is enough, because a delimiter only separates text encoded at least as deeply as itself
/// (`delimits`).
struct UnescapedText {
  /// The bytes without any encoding.
  private(set) var bytes: [UInt8]
  /// The original offset of each byte, followed by the original length; empty if nothing was encoded.
  private var starts: [Int] = []
  /// The encoding depth of each byte; empty if nothing was encoded.
  private var levels: [EncodingDepth] = []
  private let writtenCount: Int

  /// The number of nested percent escapes and backslash escapes that were decoded to get a byte.
  struct EncodingDepth: Equatable {
    var percent: UInt8 = 0
    var backslash: UInt8 = 0
  }

  init(_ written: [UInt8]) {
    bytes = written
    writtenCount = written.count
    if written.contains(UInt8(ascii: "%")) {
      decode(\.percent, UnescapedText.percentEscape)
    }
    if bytes.contains(UInt8(ascii: "\\")) {
      decode(\.backslash, UnescapedText.backslashEscape)
    }
    let html =
      bytes.contains(UInt8(ascii: ";"))
      && bytes.indices.contains {
        bytes[$0] == UInt8(ascii: "&") && UnescapedText.entity(bytes, $0) != nil
      }
    if html { decode(\.backslash, UnescapedText.entity) }
  }

  /// How often the byte at `i` was encoded.
  func level(_ i: Int) -> EncodingDepth { levels.isEmpty ? EncodingDepth() : levels[i] }

  /// Whether the byte at `i` can end a value whose opening delimiter has the encoding depth `level`.
  ///
  /// A space or quote inside a value is encoded once more than the delimiters around it.
  func delimits(_ i: Int, _ level: EncodingDepth) -> Bool {
    levels.isEmpty
      || levels[i].percent <= level.percent && levels[i].backslash <= level.backslash
  }

  /// Maps a range of decoded bytes to its range in the original text.
  func originalRange(_ range: Range<Int>) -> Range<Int> {
    starts.isEmpty ? range : starts[range.lowerBound]..<starts[range.upperBound]
  }

  // MARK: decoding

  /// A decoded escape: its byte, its original length and its encoding depth.
  private typealias Escape = (byte: UInt8, length: Int, times: UInt8)

  private mutating func decode(
    _ kind: WritableKeyPath<EncodingDepth, UInt8>, _ escape: ([UInt8], Int) -> Escape?
  ) {
    var (plain, from, depth) = ([UInt8](), [Int](), [EncodingDepth]())
    plain.reserveCapacity(bytes.count)
    var i = 0
    while i < bytes.count {
      var level = level(i)
      from.append(starts.isEmpty ? i : starts[i])
      if let found = escape(bytes, i) {
        plain.append(found.byte)
        level[keyPath: kind] += found.times
        i += found.length
      } else {
        plain.append(bytes[i])
        i += 1
      }
      depth.append(level)
    }
    from.append(writtenCount)
    (bytes, starts, levels) = (plain, from, depth)
  }

  /// Decodes a percent escape such as `%3A`, treating `%253A` as one escape encoded twice.
  private static func percentEscape(_ bytes: [UInt8], _ i: Int) -> Escape? {
    guard bytes[i] == UInt8(ascii: "%") else { return nil }
    var j = i + 1
    var times: UInt8 = 1
    while j + 3 < bytes.count, times < 100, bytes[j] == UInt8(ascii: "2"),
      bytes[j + 1] == UInt8(ascii: "5"), hex(bytes, j + 2, 2) != nil
    {
      j += 2
      times += 1
    }
    return hex(bytes, j, 2).map { (UInt8($0), j + 2 - i, times) }
  }

  /// Decodes a backslash escape of JSON, Java or properties files: `\"`, `\\\"` (encoded twice), `\n` or `\u003d`.
  ///
  /// A backslash before any other character is literal.
  private static func backslashEscape(_ bytes: [UInt8], _ i: Int) -> Escape? {
    guard bytes[i] == UInt8(ascii: "\\"), i == 0 || bytes[i - 1] != UInt8(ascii: "\\") else {
      return nil
    }
    var j = i
    while j < bytes.count, bytes[j] == UInt8(ascii: "\\") { j += 1 }
    let run = j - i
    // An even run encodes only backslashes and does not escape the next character.
    guard run % 2 == 1, j < bytes.count else { return nil }
    let times = UInt8(Int.bitWidth - run.leadingZeroBitCount)
    switch bytes[j] {
    case UInt8(ascii: "n"): return (0x0A, run + 1, times)
    case UInt8(ascii: "r"): return (0x0D, run + 1, times)
    case UInt8(ascii: "t"): return (0x09, run + 1, times)
    case UInt8(ascii: "u"):
      guard let value = hex(bytes, j + 1, 4), value < 0x80 else { return nil }
      return (UInt8(value), run + 5, times)
    case UInt8(ascii: "\""), UInt8(ascii: "'"), UInt8(ascii: "/"), UInt8(ascii: "="),
      UInt8(ascii: ":"), UInt8(ascii: "&"):
      return (bytes[j], run + 1, times)
    default: return nil
    }
  }

  /// Decodes an HTML entity such as `&quot;`, adding no depth because HTML escapes delimiters and values alike.
  private static func entity(_ bytes: [UInt8], _ i: Int) -> Escape? {
    guard bytes[i] == UInt8(ascii: "&"), i + 4 < bytes.count,
      let end = bytes[(i + 1)..<min(bytes.count, i + 7)].firstIndex(of: UInt8(ascii: ";")),
      let byte = entities[String(decoding: bytes[(i + 1)..<end], as: UTF8.self)]
    else { return nil }
    return (byte, end + 1 - i, 0)
  }

  private static let entities: [String: UInt8] = [
    "quot": 0x22, "#34": 0x22, "#x22": 0x22, "apos": 0x27, "#39": 0x27, "#x27": 0x27, "amp": 0x26,
    "#38": 0x26, "#61": 0x3D, "#x3D": 0x3D, "#x3d": 0x3D, "#58": 0x3A, "lt": 0x3C, "gt": 0x3E,
  ]

  private static func hex(_ bytes: [UInt8], _ start: Int, _ count: Int) -> Int? {
    guard start + count <= bytes.count else { return nil }
    var value = 0
    for i in start..<start + count {
      guard let digit = bytes[i].hexValue else { return nil }
      value = value << 4 | Int(digit)
    }
    return value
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
    bytes = bytes << 8 | UInt128(byte &- 0x41 < 26 ? byte | 0x20 : byte)
    mask = mask << 8 | 0xFF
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
