/// Finds any number of words in one pass over a text (the Aho-Corasick algorithm).
struct MultiWordMatcher: Sendable {
  private let words: [[UInt8]]
  /// The trie, keyed by `state << 8 | byte`; state 0 is the root, and deeper states have higher numbers.
  private var edges: [Int: Int] = [:]
  /// For each trie state, the state of its longest proper suffix, where matching continues after a mismatch.
  private var fallbacks = [0]
  /// For each trie state, the length of the longest word that ends there, or 0.
  private var lengths = [0]
  /// For each word, the trie state in which it ends.
  private var ends: [Int]

  /// Builds the trie for `words`.
  /// - Complexity: O(bytes of all words)
  init(_ words: [[UInt8]]) {
    self.words = words
    ends = Array(repeating: 0, count: words.count)
    var unfinished = words.indices.filter { !words[$0].isEmpty }
    var depth = 0
    while !unfinished.isEmpty {
      for i in unfinished {
        ends[i] = insert(words[i][depth], after: ends[i])
        if words[i].count == depth + 1 { lengths[ends[i]] = depth + 1 }
      }
      depth += 1
      unfinished.removeAll { words[$0].count == depth }
    }
  }

  /// The words that do not occur in `text`.
  func missing(in text: [UInt8]) -> [[UInt8]] {
    var isReached = Array(repeating: false, count: fallbacks.count)
    scan(text) { _, state in isReached[state] = true }
    for state in fallbacks.indices.reversed() where isReached[state] {
      isReached[fallbacks[state]] = true
    }
    return words.indices.filter { !isReached[ends[$0]] }.map { words[$0] }
  }

  /// The occurrences in `text`, in order; overlapping ones are merged.
  func ranges(in text: [UInt8]) -> [Range<Int>] {
    var found: [Range<Int>] = []
    scan(text) { end, state in
      guard lengths[state] > 0 else { return }
      var start = end - lengths[state]
      while let last = found.last, last.upperBound > start {
        start = min(start, found.removeLast().lowerBound)
      }
      found.append(start..<end)
    }
    return found
  }

  private func scan(_ text: [UInt8], _ visit: (_ end: Int, _ state: Int) -> Void) {
    guard !words.isEmpty else { return }
    var state = 0
    for i in text.indices {
      state = next(state, text[i])
      visit(i + 1, state)
    }
  }

  private func next(_ start: Int, _ byte: UInt8) -> Int {
    var state = start
    while true {
      if let next = edges[state << 8 | Int(byte)] { return next }
      if state == 0 { return 0 }
      state = fallbacks[state]
    }
  }

  private mutating func insert(_ byte: UInt8, after state: Int) -> Int {
    let edge = state << 8 | Int(byte)
    if let known = edges[edge] { return known }
    let fallback = state == 0 ? 0 : next(fallbacks[state], byte)
    edges[edge] = fallbacks.count
    fallbacks.append(fallback)
    lengths.append(lengths[fallback])
    return fallbacks.count - 1
  }
}
