import Primitives

/// Replaces each IPv4 or IPv6 address with a pseudonym such as `ip-2k7m0qd`, for `--mask addresses`.
///
/// The pseudonym is the encrypted address, so it is unique and reversible. Spellings of one address share a pseudonym:
/// `::ffff:10.0.0.1` and `10.0.0.1`, `2001:DB8::1` and `2001:db8:0::1`. Ports, loopback and unspecified addresses
/// identify no host and are kept.
package struct AddressMask: Sendable {
  private var key: [UInt8]

  /// Creates a mask with a random key, so that pseudonyms differ in every run.
  package init() { key = (0..<SHA256.byteCount).map { _ in UInt8.random(in: 0...255) } }

  /// Creates a mask whose key is derived from the first lines of the logs.
  ///
  /// The same logs give the same pseudonyms, and nobody without them can find an address by brute force. A few lines
  /// could be guessed from masked output, so short input gets a random key.
  /// - Complexity: O(lines)
  package init(logs lines: [UInt8]) {
    self.init()
    if lines.count >= Self.minKeyBytes { key = SHA256.hash(lines.span) }
  }

  /// The minimum bytes of log text (about fifty lines) from which the encryption key is derived; less could be guessed.
  private static let minKeyBytes = 8 * 1024

  /// Replaces every address in the text with its pseudonym.
  /// - Complexity: O(length of the text)
  package func apply(_ text: String) -> String {
    let bytes = [UInt8](text.utf8)
    let found = AddressScanner.addresses(in: bytes)
    guard !found.isEmpty else { return text }
    var result: [UInt8] = []
    var next = 0
    for item in found {
      result += bytes[next..<item.range.lowerBound]
      result += (Self.pseudonymPrefix + name(of: item.address)).utf8
      next = item.range.upperBound
    }
    result += bytes[next...]
    return String(decoding: result, as: UTF8.self)
  }

  /// Replaces every pseudonym with its address, so that users can query what masked output shows.
  package func reveal(_ text: String) -> String {
    let parts = text.split(separator: Self.pseudonymPrefix, omittingEmptySubsequences: false)
    return parts.dropFirst().reduce(String(parts[0])) { before, part in
      let word = part.prefix { $0.isASCII && ($0.isLetter || $0.isNumber) }
      let rest = part[word.endIndex...]
      let startsWord = before.last.map { !$0.isLetter && !$0.isNumber } ?? true
      guard startsWord, rest.first != "-", let address = address(named: word) else {
        return before + Self.pseudonymPrefix + part
      }
      return before + address.text + rest
    }
  }

  private static let pseudonymPrefix = "ip-"
  /// The number of base-32 digits in an IPv4 and an IPv6 pseudonym.
  private static let (shortName, longName) = (7, 26)

  private func name(of address: AddressScanner.Address) -> String {
    guard let dotted = address.dotted else {
      return String(encrypt(address.number, halfBits: 64), radix: 32, width: Self.longName)
    }
    return String(encrypt(UInt128(dotted), halfBits: 16), radix: 32, width: Self.shortName)
  }

  private func address(named word: Substring) -> AddressScanner.Address? {
    guard let code = UInt128(word, radix: 32) else { return nil }
    switch word.utf8.count {
    case Self.shortName where code >> 32 == 0:
      return AddressScanner.Address(dotted: UInt32(encrypt(code, halfBits: 16, backwards: true)))
    case Self.longName:
      return AddressScanner.Address(number: encrypt(code, halfBits: 64, backwards: true))
    default: return nil
    }
  }

  /// Applies a keyed permutation to a number of `2 * halfBits` bits.
  ///
  /// This is a Feistel network: each round changes one half by a keyed hash of the other. Six rounds are as good as a
  /// random permutation even if many pairs are known (Patarin, "Security of Random Feistel Schemes with 5 or More
  /// Rounds"). Running them backwards decrypts.
  private func encrypt(_ number: UInt128, halfBits: Int, backwards: Bool = false) -> UInt128 {
    let half = (UInt128(1) << halfBits) - 1
    var (left, right) = (number >> halfBits, number & half)
    let rounds: [UInt8] = [0, 1, 2, 3, 4, 5]
    for round in backwards ? rounds.reversed() : rounds {
      var message = key + [round, UInt8(halfBits)]
      for shift in stride(from: 0, to: halfBits, by: 8) {
        message.append(UInt8(truncatingIfNeeded: right >> shift))
      }
      let hash = SHA256.hash(message.span).prefix(8).reduce(UInt128(0)) { $0 << 8 | UInt128($1) }
      (left, right) = (right, left ^ hash & half)
    }
    return right << halfBits | left
  }
}
