import Primitives

/// Builds an id from the SHA-256 of its parts, which are separated by U+001F.
struct StableID {
  private static let digits = Array("0123456789abcdef".utf8)

  /// Each part, followed by the separator.
  private var bytes: [UInt8] = []

  init(_ parts: [String]) {
    bytes.reserveCapacity(160)
    for part in parts { append(part) }
  }

  mutating func append(_ part: String) {
    var part = part
    part.withUTF8 { unsafe bytes.append(contentsOf: $0) }
    bytes.append(0x1F)
  }

  /// Adds a number without leading zeros.
  mutating func append(hexadecimal number: UInt64) {
    for position in (0..<max(1, 16 - number.leadingZeroBitCount / 4)).reversed() {
      bytes.append(Self.digits[Int(number >> (4 * position) & 15)])
    }
    bytes.append(0x1F)
  }

  /// The prefix, followed by the first 16 hexadecimal digits of the hash.
  func text(prefix: String) -> String {
    let digest = SHA256.hash(bytes.span.extracting(droppingLast: 1))
    return unsafe String(unsafeUninitializedCapacity: prefix.utf8.count + 16) { text in
      var end = unsafe text.initialize(fromContentsOf: prefix.utf8)
      for byte in digest.prefix(8) {
        unsafe text[end] = Self.digits[Int(byte >> 4)]
        unsafe text[end + 1] = Self.digits[Int(byte & 15)]
        end += 2
      }
      return end
    }
  }
}
