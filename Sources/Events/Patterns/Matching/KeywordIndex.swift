import Primitives

/// A keyword index that finds, in one pass over a line, the patterns that could match it.
///
/// Every match of a pattern contains one of its keywords, so only patterns whose keyword occurs are tried. Trying over a
/// hundred expressions on each error line took five times as long as the rest of a run.
///
/// All matchers of a `PatternSet` share its indexes: rebuilding one per log took a fifth of a run over a few small logs.
final class KeywordIndex: Sendable {
  /// A literal whose presence in a line makes a pattern a candidate.
  private struct Keyword {
    /// The range of the keyword in `bytes`.
    var range: Range<Int32>
    /// The keyword's first bytes, as returned by `folded`; they rule out most lines with one comparison.
    var head: UInt32
    /// The offset of the hashed bytes within the keyword.
    var key: Int32
    /// The index of the keyword's pattern in the indexed list.
    var pattern: Int32
    /// The index of the next keyword in the same bucket, or -1.
    var next: Int16
  }

  /// The number of keyword bytes that are hashed; a pattern with a shorter keyword is always tried.
  private static let keyLength = 4
  private static let bucketBits = 16

  private let words: [Keyword]
  /// All keywords, concatenated.
  private let bytes: [UInt8]
  /// The index of each bucket's first keyword, or -1 if the bucket is empty.
  private let buckets: [Int16]
  /// The patterns without a usable keyword, which are tried on every line.
  private let wordless: [Int]

  /// Indexes the keywords of each pattern; pass the patterns in the order in which they are tried.
  init(_ patterns: [[ArraySlice<UInt8>]]) {
    var words: [Keyword] = []
    var buckets = [Int16](repeating: -1, count: 1 << Self.bucketBits)
    var wordless: [Int] = []
    var all: [UInt8] = []
    for (pattern, keywords) in patterns.enumerated() {
      guard keywords.allSatisfy({ $0.count >= Self.keyLength }),
        words.count + keywords.count < Int(Int16.max)
      else {
        wordless.append(pattern)
        continue
      }
      for bytes in keywords {
        // Many keywords and lines start alike, so hash the last substring whose bucket is still empty.
        let keys = (0...bytes.count - Self.keyLength).reversed()
        let key = keys.first { buckets[Self.bucket(bytes.span, $0)] < 0 } ?? 0
        let bucket = Self.bucket(bytes.span, key)
        words.append(
          Keyword(
            range: Int32(all.count)..<Int32(all.count + bytes.count),
            head: Self.folded(bytes.span, 0), key: Int32(key),
            pattern: Int32(pattern), next: buckets[bucket]))
        all += bytes
        buckets[bucket] = Int16(words.count - 1)
      }
    }
    (self.words, bytes, self.buckets, self.wordless) = (words, all, buckets, wordless)
  }

  /// Returns the `keyLength` bytes at an offset, with their case folded.
  @inline(__always)
  private static func folded(_ bytes: Span<UInt8>, _ at: Int) -> UInt32 {
    unsafe bytes.bytes.unsafeLoadUnaligned(fromByteOffset: at, as: UInt32.self) | 0x2020_2020
  }

  @inline(__always)
  private static func bucket(_ bytes: Span<UInt8>, _ at: Int) -> Int {
    Int((folded(bytes, at) &* 0x9E37_79B1) >> UInt32(32 - bucketBits))
  }

  /// Returns the sorted indices of the patterns that have a keyword in the line (ignoring case) or have no keyword.
  func candidates(in line: ByteRange, of buffer: Span<UInt8>) -> [Int] {
    var found = wordless
    let end = Int(line.end)
    let keysEnd = end - Self.keyLength + 1
    let (buckets, words, bytes) = (buckets, words, bytes)
    for block in stride(from: Int(line.start), to: keysEnd, by: UInt64.bitWidth) {
      // Mark the positions with a used bucket first, because a branch on each would often be mispredicted.
      var hits: UInt64 = 0
      let count = min(UInt64.bitWidth, keysEnd - block)
      var offset = 0
      while offset < count {
        let bit: UInt64 = buckets[Self.bucket(buffer, block &+ offset)] >= 0 ? 1 : 0
        hits |= bit &<< UInt64(truncatingIfNeeded: offset)
        offset &+= 1
      }
      while hits != 0 {
        let at = block + hits.trailingZeroBitCount
        hits &= hits - 1
        var next = buckets[Self.bucket(buffer, at)]
        while next >= 0 {
          let word = words[Int(next)]
          let start = at - Int(word.key)
          if start >= line.start, Self.folded(buffer, start) == word.head,
            start + word.range.count <= end,
            word.range.allSatisfy({
              bytes[Int($0)] | 0x20 == buffer[start + Int($0 - word.range.lowerBound)] | 0x20
            }),
            !found.contains(Int(word.pattern))
          {
            found.append(Int(word.pattern))
          }
          next = word.next
        }
      }
    }
    return found.count > 1 ? found.sorted() : found
  }
}
