import Primitives

/// Finds the patterns most similar to an unmatched message, and the offset at which each stops matching.
///
/// Examines every pattern, so it is suitable only for single lines that a user asks about.
package struct SimilarPatternFinder: ~Copyable {
  /// A pattern that nearly matches.
  package struct NearMatch: Sendable {
    package var pattern: PatternIndex
    /// The number of leading message bytes that the pattern accepts; all of them if the message is a truncated match.
    package var reach: Int
    /// The fraction (0…1) of the message's words that occur in the pattern's closest sample.
    package var shared = 0.0
  }

  private let set: PatternSet
  private var scratch = MatchScratch()
  /// The sorted words of each sample, indexed by pattern.
  private let samples: [[[String]]]

  /// The minimum word similarity for suggesting a pattern; in trials, suggestions below it were unrelated to the line.
  private static let minSimilarity = 0.34
  private static let maxResults = 3

  /// Prepares to search `set`, which must have been loaded with its samples.
  package init(_ set: PatternSet) {
    self.set = set
    samples = set.definitions.map { definition in
      definition.samples.map { SimilarPatternFinder.words(Array($0.line.utf8).span) }
    }
  }

  /// Returns the patterns most similar to a message, best first, with ties in pattern order.
  ///
  /// For HTTP requests use `requests`.
  /// - Complexity: O(patterns × words), plus partial matches for the best candidates
  package mutating func nearest(to message: Span<UInt8>, among wanted: [PatternIndex])
    -> [NearMatch]
  {
    let words = SimilarPatternFinder.words(message)
    guard !words.isEmpty else { return [] }
    var found: [(pattern: PatternIndex, likeness: Double, shared: Double)] = []
    for pattern in wanted {
      guard case .expression = set[pattern].shape else { continue }
      let best = samples[Int(pattern.rawValue)]
        .map { SimilarPatternFinder.similarity(words, $0) }.max { $0.both < $1.both }
      guard let best, best.both >= SimilarPatternFinder.minSimilarity else { continue }
      found.append((pattern, best.both, best.shared))
    }
    found.sort { $0.likeness > $1.likeness }
    // Rank similar patterns by how much of the message they match.
    var ranked: [(near: NearMatch, rank: Double)] = []
    for candidate in found.prefix(4 * SimilarPatternFinder.maxResults) {
      let reached = reach(of: candidate.pattern, message)
      let share = Double(reached) / Double(max(1, message.count))
      let near = NearMatch(pattern: candidate.pattern, reach: reached, shared: candidate.shared)
      ranked.append((near, candidate.likeness + share / 2))
    }
    ranked.sort { $0.rank > $1.rank }
    return ranked.prefix(SimilarPatternFinder.maxResults).map(\.near)
  }

  private mutating func reach(of pattern: PatternIndex, _ message: Span<UInt8>) -> Int {
    // A pattern that does not compile matches no bytes.
    guard let ready = try? set.expressions[Int(pattern.rawValue)].compiled() else { return 0 }
    return scratch.reach(of: ready.pattern, in: message)
  }

  /// Returns the request patterns closest to a method and a path (without context path); `reach` is the length of the
  /// common path prefix.
  /// - Complexity: O(patterns × length of the path)
  package func requests(like method: String, _ path: String) -> [NearMatch] {
    let path = Array(path.utf8)
    var ranked: [(near: NearMatch, rank: Int)] = []
    for (index, definition) in set.definitions.enumerated() {
      guard case .request(let itsMethod, let itsPath) = definition.shape else { continue }
      var theirs = Array(itsPath.utf8)
      if theirs.last == UInt8(ascii: "*") { theirs.removeLast() }
      let common = zip(path, theirs).prefix { $0 == $1 }.count
      // Every path begins with `/v1/`.
      guard common > 4, common * 2 > theirs.count else { continue }
      let rank = 4 * common - 2 * (theirs.count - common) + (itsMethod == method ? 3 : 0)
      ranked.append((NearMatch(pattern: PatternIndex(index), reach: common), rank))
    }
    ranked.sort { $0.rank > $1.rank }
    return ranked.prefix(SimilarPatternFinder.maxResults).map(\.near)
  }

  /// Returns the sorted words of a message, excluding variable parts such as numbers and ids.
  private static func words(_ message: Span<UInt8>) -> [String] {
    var shape: [UInt8] = []
    LineTemplateBuilder.fold(message, into: &shape)
    return shape.split { !$0.isLetter && $0 < 0x80 }.filter { $0.count > 1 }
      .map { String(decoding: $0, as: UTF8.self).lowercased() }.sorted()
  }

  /// Returns the similarity (0…1) of two sorted word lists.
  ///
  /// `shared` is the fraction of the message's words found in the sample. `both` averages it with the Dice coefficient,
  /// because a message may be truncated.
  private static func similarity(
    _ message: [String], _ sample: [String]
  ) -> (both: Double, shared: Double) {
    var shared = 0
    var (i, j) = (0, 0)
    while i < message.count, j < sample.count {
      if message[i] == sample[j] {
        shared += 1
        i += 1
        j += 1
      } else if message[i] < sample[j] {
        i += 1
      } else {
        j += 1
      }
    }
    let both = Double(2 * shared) / Double(message.count + sample.count)
    let share = Double(shared) / Double(message.count)
    return ((both + share) / 2, share)
  }
}
