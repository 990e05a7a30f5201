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
  /// The escapes of each kind that the text had, in the order in which the kinds were decoded.
  private var passes: [[Replacement]] = []

  /// The number of nested percent escapes and backslash escapes that were decoded to get a byte.
  struct EncodingDepth: Equatable {
    var percent: UInt8 = 0
    var backslash: UInt8 = 0
  }

  init(_ written: [UInt8]) {
    bytes = written
    decode(after: "%", UnescapedText.percentEscape)
    decode(after: "\\", UnescapedText.backslashEscape)
    if ByteSearch.find(UInt8(ascii: ";"), in: bytes.span) != nil {
      decode(after: "&", UnescapedText.entity)
    }
  }

  /// How often the byte at `i` was encoded.
  func level(_ i: Int) -> EncodingDepth { origin(of: i).depth }

  /// Whether the byte at `i` can end a value whose opening delimiter has the encoding depth `level`.
  ///
  /// A space or quote inside a value is encoded once more than the delimiters around it.
  func delimits(_ i: Int, _ level: EncodingDepth) -> Bool {
    let own = self.level(i)
    return own.percent <= level.percent && own.backslash <= level.backslash
  }

  /// Maps a range of decoded bytes to its range in the original text.
  func originalRange(_ range: Range<Int>) -> Range<Int> {
    origin(of: range.lowerBound).offset..<origin(of: range.upperBound).offset
  }

  /// Where the byte at `i`, or the end of the text, was in the original, and how often it was encoded.
  /// - Complexity: O(log escapes)
  private func origin(of i: Int) -> (offset: Int, depth: EncodingDepth) {
    var (offset, depth) = (i, EncodingDepth())
    for replacements in passes.reversed() {
      let count = replacements.partitioningIndex { $0.index > offset }
      guard count > 0 else { continue }
      let last = replacements[count - 1]
      if last.index == offset {
        depth.percent += last.depth.percent
        depth.backslash += last.depth.backslash
        offset = last.escape.lowerBound
      } else {
        offset += last.escape.upperBound - last.index - 1
      }
    }
    return (offset, depth)
  }

  // MARK: decoding

  /// A decoded escape: its byte, its original length and its encoding depth.
  private typealias Escape = (byte: UInt8, length: Int, depth: EncodingDepth)

  /// An escape's range before a pass, and the index of its byte afterwards.
  private typealias Replacement = (escape: Range<Int>, index: Int, depth: EncodingDepth)

  /// Replaces the escapes that begin with `lead`.
  @inline(__always)
  private mutating func decode(after lead: Unicode.Scalar, _ escape: ([UInt8], Int) -> Escape?) {
    var (plain, replacements) = ([UInt8](), [Replacement]())
    var (copied, next) = (0, 0)
    while let i = ByteSearch.find(UInt8(ascii: lead), in: bytes.span, from: next) {
      next = i + 1
      guard let found = escape(bytes, i) else { continue }
      if plain.isEmpty { plain.reserveCapacity(bytes.count) }
      plain += bytes[copied..<i]
      next = i + found.length
      replacements.append((i..<next, plain.count, found.depth))
      plain.append(found.byte)
      copied = next
    }
    guard !replacements.isEmpty else { return }
    plain += bytes[copied...]
    bytes = plain
    passes.append(replacements)
  }

  /// Decodes a percent escape such as `%3A`, treating `%253A` as one escape encoded twice.
  private static func percentEscape(_ bytes: [UInt8], _ i: Int) -> Escape? {
    var j = i + 1
    var times: UInt8 = 1
    while j + 3 < bytes.count, times < 100, bytes[j] == UInt8(ascii: "2"),
      bytes[j + 1] == UInt8(ascii: "5"), hex(bytes, j + 2, 2) != nil
    {
      j += 2
      times += 1
    }
    return hex(bytes, j, 2).map { (UInt8($0), j + 2 - i, EncodingDepth(percent: times)) }
  }

  /// Decodes a backslash escape of JSON, Java or properties files: `\"`, `\\\"` (encoded twice), `\n` or `\u003d`.
  ///
  /// A backslash before any other character is literal.
  private static func backslashEscape(_ bytes: [UInt8], _ i: Int) -> Escape? {
    guard i == 0 || bytes[i - 1] != UInt8(ascii: "\\") else { return nil }
    var j = i
    while j < bytes.count, bytes[j] == UInt8(ascii: "\\") { j += 1 }
    let run = j - i
    // An even run encodes only backslashes and does not escape the next character.
    guard run % 2 == 1, j < bytes.count else { return nil }
    let depth = EncodingDepth(backslash: UInt8(Int.bitWidth - run.leadingZeroBitCount))
    switch bytes[j] {
    case UInt8(ascii: "n"): return (0x0A, run + 1, depth)
    case UInt8(ascii: "r"): return (0x0D, run + 1, depth)
    case UInt8(ascii: "t"): return (0x09, run + 1, depth)
    case UInt8(ascii: "u"):
      guard let value = hex(bytes, j + 1, 4), value < 0x80 else { return nil }
      return (UInt8(value), run + 5, depth)
    case UInt8(ascii: "\""), UInt8(ascii: "'"), UInt8(ascii: "/"), UInt8(ascii: "="),
      UInt8(ascii: ":"), UInt8(ascii: "&"):
      return (bytes[j], run + 1, depth)
    default: return nil
    }
  }

  /// Decodes an HTML entity such as `&quot;`, adding no depth because HTML escapes delimiters and values alike.
  private static func entity(_ bytes: [UInt8], _ i: Int) -> Escape? {
    guard i + 4 < bytes.count,
      let end = bytes[(i + 1)..<min(bytes.count, i + 7)].firstIndex(of: UInt8(ascii: ";")),
      let byte = entities[String(decoding: bytes[(i + 1)..<end], as: UTF8.self)]
    else { return nil }
    return (byte, end + 1 - i, EncodingDepth())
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
