/// Finds the patterns that a message which none matches comes nearest to, and the byte at which each gave up.
///
/// For single lines that a person asks about: it looks at every pattern.
package struct PatternNeighbours: ~Copyable {
  /// A pattern that nearly matches.
  package struct Near: Sendable {
    package var pattern: PatternIndex
    /// Bytes of the message up to which it agrees; all of them when the message is only the beginning of a match.
    package var reach: Int
    /// What share of the message's words the pattern's nearest sample has, 0…1.
    package var shared = 0.0
  }

  private let set: PatternSet
  private var scratch = MatchScratch()
  /// By pattern: the words of each of its samples, sorted.
  private let samples: [[[String]]]

  /// The least share of words that a neighbour has in common with the message; found by trial: below it what is told
  /// has nothing to do with the line.
  private static let leastLikeness = 0.34
  private static let most = 3

  /// Looks among the patterns of `set`, which has to hold its samples.
  package init(_ set: PatternSet) {
    self.set = set
    samples = set.definitions.map { definition in
      definition.samples.map { PatternNeighbours.words(Array($0.line.utf8).span) }
    }
  }

  /// The nearest patterns, best first; of equal ones the first of the set.
  ///
  /// Requests are compared by `requests`.
  /// - Complexity: O(patterns × words), and for the best some partial matches
  package mutating func nearest(to message: Span<UInt8>, among wanted: [PatternIndex]) -> [Near] {
    let words = PatternNeighbours.words(message)
    guard !words.isEmpty else { return [] }
    var found: [(pattern: PatternIndex, likeness: Double, shared: Double)] = []
    for pattern in wanted {
      guard case .expression = set[pattern].shape else { continue }
      let best = samples[Int(pattern.rawValue)]
        .map { PatternNeighbours.likeness(words, $0) }.max { $0.both < $1.both }
      guard let best, best.both >= PatternNeighbours.leastLikeness else { continue }
      found.append((pattern, best.both, best.shared))
    }
    found.sort { $0.likeness > $1.likeness }
    // How far a pattern agrees decides between those that look alike.
    var ranked: [(near: Near, rank: Double)] = []
    for candidate in found.prefix(4 * PatternNeighbours.most) {
      let reached = reach(of: candidate.pattern, message)
      let share = Double(reached) / Double(max(1, message.count))
      let near = Near(pattern: candidate.pattern, reach: reached, shared: candidate.shared)
      ranked.append((near, candidate.likeness + share / 2))
    }
    ranked.sort { $0.rank > $1.rank }
    return ranked.prefix(PatternNeighbours.most).map(\.near)
  }

  private mutating func reach(of pattern: PatternIndex, _ message: Span<UInt8>) -> Int {
    // A pattern that PCRE2 refuses agrees with nothing.
    guard let ready = try? set.expressions[Int(pattern.rawValue)].compiled() else { return 0 }
    return scratch.reach(of: ready.pattern, in: message)
  }

  /// The requests nearest to a method and a path behind the context path; `reach` counts bytes of the path that agree.
  /// - Complexity: O(patterns × length of the path)
  package func requests(like method: String, _ path: String) -> [Near] {
    let path = Array(path.utf8)
    var ranked: [(near: Near, rank: Int)] = []
    for (index, definition) in set.definitions.enumerated() {
      guard case .request(let itsMethod, let itsPath) = definition.shape else { continue }
      var theirs = Array(itsPath.utf8)
      if theirs.last == UInt8(ascii: "*") { theirs.removeLast() }
      let common = zip(path, theirs).prefix { $0 == $1 }.count
      // Every path begins with `/v1/`.
      guard common > 4, common * 2 > theirs.count else { continue }
      let rank = 4 * common - 2 * (theirs.count - common) + (itsMethod == method ? 3 : 0)
      ranked.append((Near(pattern: PatternIndex(index), reach: common), rank))
    }
    ranked.sort { $0.rank > $1.rank }
    return ranked.prefix(PatternNeighbours.most).map(\.near)
  }

  /// The words of a message, sorted: what changes from line to line is folded, so it is none.
  private static func words(_ message: Span<UInt8>) -> [String] {
    var shape: [UInt8] = []
    ShapeFolding.fold(message, into: &shape)
    return shape.split { !isLetter($0) }.filter { $0.count > 1 }
      .map { String(decoding: $0, as: UTF8.self).lowercased() }.sorted()
  }

  private static func isLetter(_ byte: UInt8) -> Bool { (byte | 0x20) &- 97 < 26 || byte >= 0x80 }

  /// How alike two sorted lists of words are, 0…1: the mean of what they share of both (Dice) and what the sample has of
  /// the message's, since a message may be cut off.
  private static func likeness(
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

/// What `patterns check` proves of one expression beyond its samples' own matches: that each part of it is needed by a sample,
/// that `Dispatch` has something to find it by, and that no line takes it more steps than a match may take.
struct PatternProof: ~Copyable {
  private var scratch = MatchScratch()

  /// Length of the lines made to be hard; a framer cuts longer messages at 64 KiB, and steps grow with the square at worst.
  private static let hardLength = 8_192
  private static let hardSamples = 6
  /// Bytes repeated behind the beginnings of samples.
  private static let fillers: [UInt8] = Array(" ,a0.:[]{}'=/@-".utf8)

  /// The parts that no sample needs: without it every sample matches as before, with the same fields.
  mutating func uncovered(_ source: String, samples: [[UInt8]], groups: [Int]) -> [String] {
    let shape = PatternShape(source)
    guard !shape.parts.isEmpty, let whole = try? Pattern(source) else { return [] }
    var missing: [String] = []
    for part in shape.parts {
      // A part that cannot be taken out is not judged.
      guard let without = try? Pattern(shape.source(without: part)) else { continue }
      var isNeeded = false
      for sample in samples where !isNeeded {
        let before = captured(whole, sample, groups)
        isNeeded = before != captured(without, sample, groups)
      }
      if !isNeeded { missing.append(shape.text(of: part)) }
    }
    return missing
  }

  /// Whether `Dispatch` finds the expression by something literal.
  static func hasLiteral(_ source: String) -> Bool {
    let shape = PatternShape(source)
    // A program finds out as fast as literals would.
    return SimpleExpression(shape) != nil || hasFixedText(shape)
  }

  /// Whether each line that it matches has some bytes in a row that the expression names.
  static func hasFixedText(_ shape: PatternShape) -> Bool {
    if shape.prefixes.allSatisfy({ $0.count >= Dispatch.shortestKey }) { return true }
    return shape.alternativeRuns.allSatisfy { runs in
      runs.contains { $0.count >= Dispatch.shortestKey }
    }
  }

  /// The beginning of a hard line that takes too many steps, nil when none does.
  ///
  /// Hard lines begin like a sample and then go on with one byte, or with the sample again and again, and end in a byte that
  /// fits nowhere, behind the end of the sample: PCRE2 looks for a last byte that must be there before it begins.
  mutating func hardLine(_ source: String, samples: [[UInt8]]) -> String? {
    guard let pattern = try? Pattern(source) else { return nil }
    for sample in samples.prefix(PatternProof.hardSamples) where !sample.isEmpty {
      for line in PatternProof.hardLines(of: sample)
      where scratch.match(pattern, in: line.span, from: 0, to: line.count) == .limit {
        return String(decoding: line.prefix(60).filter { $0 >= 32 }, as: UTF8.self)
      }
    }
    return nil
  }

  private static func hardLines(of sample: [UInt8]) -> [[UInt8]] {
    var repeated: [UInt8] = []
    while repeated.count < hardLength { repeated += sample }
    var lines = [repeated, repeated + [1]]
    for cut in [sample.count / 4, sample.count / 2, sample.count * 3 / 4, sample.count] {
      for filler in fillers {
        let run = [UInt8](repeating: filler, count: hardLength - min(cut, 4_096))
        let end: [UInt8] = [10] + sample.suffix(4) + [1]
        lines.append(Array(sample[..<cut]) + run + end)
      }
    }
    return lines
  }

  /// What is captured from a line; nil when it is no match.
  private mutating func captured(
    _ pattern: borrowing Pattern, _ line: [UInt8], _ groups: [Int]
  ) -> [ByteRange]? {
    guard scratch.match(pattern, in: line.span, from: 0, to: line.count) == .matched else {
      return nil
    }
    return groups.map { scratch.group($0) }
  }
}
