import Primitives

/// Restores runs of spaces in Nacos messages that web pages and email collapse to one.
///
///     Try to reconnect to a new server, server is  not appointed
///                                          └──┴── the words on both sides
struct SpacingRestorer {
  private let samples: [String]
  /// The gap width for each word pair that some sample separates by several spaces.
  private var known: [[ArraySlice<UInt8>]: Int] = [:]
  /// Caches, for each word pair in `known`, whether another sample message separates it by a single space.
  private var hasSingleSpace: [[ArraySlice<UInt8>]: Bool] = [:]

  /// Collects the wide gaps in the sample messages.
  ///
  /// Only the few samples with a double space are split into words, which keeps the start of `explain` fast.
  init(_ samples: [String]) {
    self.samples = samples
    for sample in SpacingRestorer.filter(samples, containing: [0x20, 0x20]) {
      SpacingRestorer.gaps(Array(sample.utf8)) { words, width, _ in
        if width > 1 { known[words] = width }
      }
    }
  }

  private static func filter(_ samples: [String], containing needle: [UInt8]) -> [String] {
    samples.filter { sample in
      unsafe ByteSearch.holds(
        needle, count: needle.count, in: sample, from: 0, to: sample.utf8.count)
    }
  }

  /// Returns the gap width for a word pair that no sample separates by a single space.
  private mutating func wideGap(between pair: [ArraySlice<UInt8>]) -> Int? {
    guard let gap = known[pair] else { return nil }
    if hasSingleSpace[pair] == nil {
      var found = false
      for sample in SpacingRestorer.filter(
        samples, containing: Array(pair.joined(separator: [0x20])))
      {
        SpacingRestorer.gaps(Array(sample.utf8)) { words, width, _ in
          if width == 1, words == pair { found = true }
        }
      }
      hasSingleSpace[pair] = found
    }
    return hasSingleSpace[pair] == true ? nil : gap
  }

  /// Returns `line` with collapsed spaces restored, or nil if none are missing.
  /// - Complexity: O(`line.count`)
  mutating func restored(_ line: [UInt8]) -> [UInt8]? {
    var result: [UInt8] = []
    var copied = 0
    SpacingRestorer.gaps(line) { words, width, end in
      guard width == 1, let wanted = wideGap(between: words) else { return }
      result += line[copied..<end] + repeatElement(0x20, count: wanted - 1)
      copied = end
    }
    return copied == 0 ? nil : result + line[copied...]
  }

  /// Calls `body` with each adjacent word pair, the width of its gap and the gap's end index.
  private static func gaps(_ line: [UInt8], _ body: ([ArraySlice<UInt8>], Int, Int) -> Void) {
    let words = line.split(separator: 0x20)
    for (word, next) in zip(words, words.dropFirst()) {
      // For `dataId=orders.yaml,` use only the key.
      let sign = next.firstIndex { $0 == 0x3D || $0 == 0x3A }
      body(
        [word, next[...(sign ?? next.endIndex - 1)]], next.startIndex - word.endIndex,
        next.startIndex)
    }
  }
}
