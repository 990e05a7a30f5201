/// Suggests the intended name for a misspelled one.
public enum SpellingSuggestion {
  /// Returns the candidate with the smallest edit distance to `word`, or nil if none is close enough.
  ///
  /// One edit is allowed for up to four letters, two for up to eight, and otherwise three. A prefix of three or more
  /// letters counts as one edit. Ties go to the first candidate.
  /// - Complexity: O(candidates × length²)
  public static func name(to word: String, in candidates: [String]) -> String? {
    let allowed = word.count <= 4 ? 1 : word.count <= 8 ? 2 : 3
    var best: (name: String, errors: Int)?
    // Each extra letter costs one edit, so much shorter candidates can be skipped.
    for candidate in candidates where word.utf8.count <= candidate.utf8.count + allowed {
      var errors = errors(between: Array(word.utf8), and: Array(candidate.utf8))
      if word.count >= 3, candidate.hasPrefix(word) { errors = min(errors, 1) }
      if errors <= allowed, errors < best?.errors ?? Int.max { best = (candidate, errors) }
    }
    return best?.name
  }

  /// Appends a "did you mean" suggestion to an error message, if there is one.
  package static func text(_ wrong: Bilingual, _ nearest: String?) -> Bilingual {
    guard let nearest else { return wrong }
    return wrong + Bilingual("; did you mean '\(nearest)'?", "；是否想写 '\(nearest)'？")
  }

  /// Returns the edit distance, counting insertions, deletions, substitutions and adjacent swaps.
  ///
  /// Source: optimal string alignment distance; F. J. Damerau, CACM 7(3), 1964, for the four kinds.
  private static func errors(between a: [UInt8], and b: [UInt8]) -> Int {
    var beforeLast: [Int] = []
    var last = Array(0...b.count)
    for i in 0..<a.count {
      var row = [i + 1]
      row.reserveCapacity(b.count + 1)
      for j in 0..<b.count {
        var errors = min(last[j] + (a[i] == b[j] ? 0 : 1), last[j + 1] + 1, row[j] + 1)
        if i > 0, j > 0, a[i] == b[j - 1], a[i - 1] == b[j] {
          errors = min(errors, beforeLast[j - 1] + 1)
        }
        row.append(errors)
      }
      beforeLast = last
      last = row
    }
    return last[b.count]
  }
}
