import CNettle

/// An incremental SHA-256 hasher (FIPS 180-4).
package struct SHA256: Sendable {
  private var context = sha256_ctx()

  /// Number of bytes in a digest.
  package static let byteCount = 32

  /// Creates a hasher with no input.
  package init() { unsafe nettle_sha256_init(&context) }

  /// Adds bytes to the hash.
  /// - Complexity: O(`bytes.count`)
  package mutating func update(_ bytes: Span<UInt8>) {
    unsafe bytes.withUnsafeBufferPointer {
      guard let base = $0.baseAddress else { return }
      unsafe nettle_sha256_update(&context, $0.count, base)
    }
  }

  /// Returns the 32-byte digest of the input so far and resets the hasher.
  package mutating func finish() -> [UInt8] {
    var digest = [UInt8](repeating: 0, count: SHA256.byteCount)
    unsafe digest.withUnsafeMutableBufferPointer {
      guard let base = $0.baseAddress else { return }
      unsafe cnettle_sha256_digest(&context, base)
    }
    return digest
  }

  /// The digest of `bytes`, 32 bytes.
  /// - Complexity: O(`bytes.count`)
  package static func hash(_ bytes: Span<UInt8>) -> [UInt8] {
    var state = SHA256()
    state.update(bytes)
    return state.finish()
  }

  /// The digest of `bytes` as 64 lower-case hexadecimal digits.
  /// - Complexity: O(`bytes.count`)
  package static func hexadecimal(_ bytes: Span<UInt8>) -> String {
    hexadecimal(digest: hash(bytes))
  }

  /// Formats a digest as lower-case hexadecimal.
  /// - Complexity: O(`digest.count`)
  package static func hexadecimal(digest: [UInt8]) -> String {
    let digits: [UInt8] = Array("0123456789abcdef".utf8)
    var text: [UInt8] = []
    text.reserveCapacity(digest.count * 2)
    for byte in digest {
      text.append(digits[Int(byte >> 4)])
      text.append(digits[Int(byte & 15)])
    }
    return String(decoding: text, as: UTF8.self)
  }
}

/// HMAC with SHA-256.
///
/// Source: RFC 2104; test vectors in RFC 4231.
package enum HMAC {
  /// Returns the 32-byte authentication code of `message` under `key`.
  /// - Complexity: O(bytes of both)
  package static func sha256(key: [UInt8], message: [UInt8]) -> [UInt8] {
    var block = key.count > blockSize ? SHA256.hash(key.span) : key
    block += [UInt8](repeating: 0, count: blockSize - block.count)
    let inner = block.map { $0 ^ 0x36 } + message
    let outer = block.map { $0 ^ 0x5C } + SHA256.hash(inner.span)
    return SHA256.hash(outer.span)
  }

  /// The block size of SHA-256 in bytes.
  private static let blockSize = 64
}
