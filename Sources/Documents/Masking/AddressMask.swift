import Primitives
import Synchronization

/// Replaces each IPv4 or IPv6 address with a pseudonym such as `ip-2k7m0qd`, and each host name with one such as
/// `host-9c1v4tr`, for `--mask addresses`.
///
/// The pseudonym of an address is the encrypted address, so it is unique and reversible. Spellings of one address share a pseudonym:
/// `::ffff:10.0.0.1` and `10.0.0.1`, `2001:DB8::1` and `2001:db8:0::1`. Ports, loopback and unspecified addresses
/// identify no host and are kept.
package struct AddressMask: Sendable {
  private var key: [UInt8]
  private let known = KnownHosts()

  /// The lowercased names that are hidden even where nothing marks them as hosts.
  ///
  /// The copies of a mask share them, because the threads that read the logs find more.
  private final class KnownHosts: Sendable {
    let names = Mutex<Set<[UInt8]>>([])
  }

  private var hosts: Set<[UInt8]> { known.names.withLock { $0 } }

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

  /// Replaces every host name and address in the text with its pseudonym.
  /// - Complexity: O(length of the text)
  package func apply(_ text: String) -> String {
    var bytes = [UInt8](text.utf8)
    bytes = Self.replacing(hostRanges(in: bytes).map { ($0, name(ofHost: bytes[$0])) }, in: bytes)
    let addresses = AddressScanner.addresses(in: bytes).map {
      ($0.range, Self.pseudonymPrefix + name(of: $0.address))
    }
    return String(decoding: Self.replacing(addresses, in: bytes), as: UTF8.self)
  }

  private static func replacing(_ parts: [(Range<Int>, String)], in bytes: [UInt8]) -> [UInt8] {
    guard !parts.isEmpty else { return bytes }
    var (result, next) = ([UInt8](), 0)
    for (range, pseudonym) in parts {
      result += bytes[next..<range.lowerBound] + pseudonym.utf8
      next = range.upperBound
    }
    return result + bytes[next...]
  }

  /// Replaces every pseudonym with its address, so that users can query what masked output shows.
  package func reveal(_ text: String) -> String {
    let text = hosts.reduce(text) {
      $0.contains(Self.hostPrefix)
        ? $0.replacing(name(ofHost: $1[...]), with: String(decoding: $1, as: UTF8.self)) : $0
    }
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

/// The pseudonym of a host name is a keyed hash, which can be reversed only for the names that the mask has learnt.
extension AddressMask {
  private static let hostPrefix = "host-"
  private static let maxHosts = 100_000
  private static let maxHostBytes = 255

  /// Hides the host names in `text` from now on, wherever they occur.
  package func learnHosts(in text: ArraySlice<UInt8>) {
    for range in HostScanner.hosts(in: text) { learn(text[range]) }
  }

  /// Hides a host, which may have a scheme before it and a port behind it.
  package func learn(host: String) {
    let bytes = Array((host.split(separator: "://").last ?? "").utf8)[...]
    learn(
      bytes[..<(bytes.indices.first { !HostScanner.continuesName(bytes, at: $0) } ?? bytes.count)])
  }

  private func learn(_ host: ArraySlice<UInt8>) {
    let name = host.lowercased
    guard !hosts.contains(name), HostScanner.isPrivate(name[...]),
      !Self.isAddressOrPseudonym(name[...])
    else { return }
    known.names.withLock { if $0.count < Self.maxHosts { $0.insert(name) } }
    // Nodes are named after the first label, unless that is an ordinary word.
    let label = name.prefix { $0 != UInt8(ascii: ".") }
    if label.count < name.count, !label.allSatisfy(\.isLetter) { learn(label) }
  }

  /// The ranges of the names that look like hosts or are known to be.
  private func hostRanges(in bytes: [UInt8]) -> [Range<Int>] {
    var marked = HostScanner.hosts(in: bytes[...]).filter { !Self.isAddressOrPseudonym(bytes[$0]) }[
      ...]
    let hosts = hosts
    guard !hosts.isEmpty else { return Array(marked) }
    let text = bytes[...].lowercased
    var (found, start) = ([Range<Int>](), 0)
    while start < text.count {
      let limit = marked.first?.lowerBound ?? text.count
      let range =
        start == limit ? marked.popFirst() : Self.longest(of: hosts, in: text[..<limit], at: start)
      if let range { found.append(range) }
      start = range?.upperBound ?? start + 1
    }
    return found
  }

  /// The longest known host that begins at `start`, also as a part of a longer name such as `logs-nacos1.tgz`.
  private static func longest(of hosts: Set<[UInt8]>, in text: ArraySlice<UInt8>, at start: Int)
    -> Range<Int>?
  {
    let followsEscape = start >= 3 && text[start - 3] == UInt8(ascii: "%")
    guard text[start].isAlphanumeric, start == 0 || followsEscape || !text[start - 1].isAlphanumeric
    else { return nil }
    var (end, longest) = (start, Range<Int>?.none)
    while end < min(text.endIndex, start + Self.maxHostBytes),
      HostScanner.continuesName(text, at: end)
    {
      end += 1
      let endsWord = end == text.endIndex || !text[end].isAlphanumeric
      if endsWord, hosts.contains(Array(text[start..<end])) { longest = start..<end }
    }
    return longest
  }

  /// Whether a name is already masked, or is only an address such as `ip-10-0-1-21`, which has its own pseudonym.
  private static func isAddressOrPseudonym(_ name: ArraySlice<UInt8>) -> Bool {
    let code = name.trimmingPrefix(pseudonymPrefix.utf8).trimmingPrefix(hostPrefix.utf8)
    if code.count < name.count, [shortName, longName].contains(code.count),
      code.allSatisfy(\.isAlphanumeric)
    {
      return true
    }
    return AddressScanner.addresses(in: Array(name)).first?.range.count == name.count
  }

  private func name(ofHost host: ArraySlice<UInt8>) -> String {
    let message = key + host.lowercased
    let hash = SHA256.hash(message.span).prefix(8).reduce(UInt128(0)) { $0 << 8 | UInt128($1) }
    return Self.hostPrefix
      + String(hash >> (64 - 5 * Self.shortName), radix: 32, width: Self.shortName)
  }
}
