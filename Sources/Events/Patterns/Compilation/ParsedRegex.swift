import Primitives

/// A parsed regular expression, with its named groups, its literals and any unsupported construct.
///
/// `PatternDispatchTable` and `FieldPrograms` are built from it; PCRE2 compiles the expression only when a record needs it.
///
/// The grammar follows pcre2pattern(3). Conditions, recursion and inline options become `unknown` nodes, which only
/// means that no literal is extracted from them.
struct ParsedRegex {
  /// A node of the expression's syntax tree.
  enum Node {
    case byte(UInt8)
    /// One byte from a character class; the set is nil if the class was not analysed.
    case one(ByteSet?)
    /// The anchor `^` or `$`.
    case anchor(UInt8)
    /// A zero-width construct, such as an assertion or a comment.
    case empty
    /// Any number of unknown bytes.
    case unknown
    case sequence([Node])
    case choice([Node])
    /// A parenthesised group with its capture number: 0 for `(?:…)`, and -1 for other non-capturing groups that consume
    /// input.
    indirect case group(Int, Node)
    indirect case repeated(Node, Quantifier)
  }

  struct Quantifier {
    /// The quantifier's first character: `?`, `*`, `+` or `{`.
    var symbol: UInt8
    var minCount = 0
    var isOne = false
    /// The quantifier's suffix: `?` for lazy, `+` for possessive, or 0 for none.
    var mode: UInt8 = 0

    /// Whether the quantifier is a plain, greedy `?`.
    var isPlainOption: Bool { symbol == UInt8(ascii: "?") && mode == 0 }
  }

  /// A subexpression that a match may skip: one branch of an alternation, or an optional group.
  struct SkippablePart: Equatable {
    /// The byte range of the subexpression in the source.
    var range: Range<Int>
    /// True for an optional group (removed with `{0}`), false for a branch of an alternation (removed with `(?!)`).
    var isOptional: Bool
    /// The end offset in the source, including the quantifier of an optional group.
    var end: Int
  }

  private(set) var root = Node.empty
  /// Named groups in the order of their numbers.
  private(set) var groups: [PatternSet.NamedGroup] = []
  private(set) var groupCount = 0
  /// The alternatives and optional groups, each of which a sample must cover.
  private(set) var parts: [SkippablePart] = []
  /// The reason for rejecting the expression before PCRE2 compiles it, or nil if it is accepted.
  private(set) var refusal: Bilingual?

  private let source: [UInt8]
  private var at = 0
  private var isOpaque = false
  private let ignoresCase: Bool

  /// Parses an expression; a caller that compares literals in any case sets `ignoresCase` to have `(?i:…)` analysed.
  init(_ source: String, ignoresCase: Bool = false) {
    self.ignoresCase = ignoresCase
    self.source = Array(source.utf8)
    root = choice(depth: 0)
    if at < self.source.count { refuse(PatternWords.unpaired(byte: at)) }
    if isOpaque { root = .unknown }
    let isChoice = if case .choice = root { true } else { false }
    if isChoice || self.source.first != UInt8(ascii: "^") { refuse(PatternWords.unanchored) }
  }

  private mutating func refuse(_ reason: Bilingual) {
    if refusal == nil { refusal = PatternWords.refused(reason: reason) }
  }

  private func peek(_ ahead: Int = 0) -> UInt8 {
    at + ahead < source.count ? source[at + ahead] : 0
  }

  private func follows(_ text: String) -> Bool { source.dropFirst(at).starts(with: text.utf8) }

  /// Advances to the first of the given characters, or to the end of the source.
  private mutating func skip(to characters: String) {
    while at < source.count, !characters.utf8.contains(source[at]) { at += 1 }
  }

  /// Returns the expression's source rewritten so that `part` never matches, to test whether a sample needs that part.
  func source(without part: SkippablePart) -> String {
    let instead = part.isOptional ? Array("{0}".utf8) : Array("(?!)".utf8)
    let from = part.isOptional ? part.range.upperBound : part.range.lowerBound
    return String(decoding: source[..<from] + instead + source[part.end...], as: UTF8.self)
  }

  func text(of part: SkippablePart) -> String {
    String(decoding: source[part.range.lowerBound..<part.end], as: UTF8.self)
  }

  // MARK: grammar

  private mutating func choice(depth: Int) -> Node {
    var start = at
    var alternatives = [sequence(depth: depth)]
    var ranges = [start..<at]
    while peek() == UInt8(ascii: "|"), at < source.count {
      at += 1
      start = at
      alternatives.append(sequence(depth: depth))
      ranges.append(start..<at)
    }
    if ranges.count > 1 {
      parts += ranges.map { SkippablePart(range: $0, isOptional: false, end: $0.upperBound) }
    }
    return alternatives.count == 1 ? alternatives[0] : .choice(alternatives)
  }

  private mutating func sequence(depth: Int) -> Node {
    var nodes: [Node] = []
    while at < source.count, peek() != UInt8(ascii: "|") {
      if peek() == UInt8(ascii: ")") {
        if depth > 0 { break }
        refuse(PatternWords.unpaired(byte: at))
        at += 1
        continue
      }
      let start = at
      let node = atom(depth: depth)
      nodes.append(quantified(node, from: start))
    }
    return .sequence(nodes)
  }

  private mutating func quantified(_ node: Node, from start: Int) -> Node {
    var node = node
    let end = at
    while at < source.count, let quantifier = quantifier() {
      if quantifier.minCount == 0, source[start] == UInt8(ascii: "(") {
        parts.append(SkippablePart(range: start..<end, isOptional: true, end: at))
      }
      if !quantifier.isOne { node = .repeated(node, quantifier) }
    }
    return node
  }

  private mutating func quantifier() -> Quantifier? {
    var result = Quantifier(symbol: peek())
    switch result.symbol {
    case UInt8(ascii: "?"), UInt8(ascii: "*"): at += 1
    case UInt8(ascii: "+"):
      result.minCount = 1
      at += 1
    case UInt8(ascii: "{"):
      var end = at + 1
      while end < source.count, source[end].isDigit {
        result.minCount = min(result.minCount * 10 + Int(source[end] - 48), 100_000)
        end += 1
      }
      guard end > at + 1 else { return nil }
      result.isOne = result.minCount == 1
      if end < source.count, source[end] == UInt8(ascii: ",") {
        result.isOne = false
        end += 1
        while end < source.count, source[end].isDigit { end += 1 }
      }
      guard end < source.count, source[end] == UInt8(ascii: "}") else { return nil }
      at = end + 1
    default: return nil
    }
    if peek() == UInt8(ascii: "?") || peek() == UInt8(ascii: "+") {
      result.mode = peek()
      at += 1
    }
    return result
  }

  private mutating func atom(depth: Int) -> Node {
    let byte = source[at]
    switch byte {
    case UInt8(ascii: "("): return group(depth: depth)
    case UInt8(ascii: "["): return .one(byteClass())
    case UInt8(ascii: "\\"): return escape()
    default: at += 1
    }
    return switch byte {
    case UInt8(ascii: "."): .one(ByteSet([10]).inverted)
    case UInt8(ascii: "^"), UInt8(ascii: "$"): .anchor(byte)
    // The nested sequence keeps this out of `BacktrackFreeRegex`: PCRE2 10.43 reads `{,3}` as a quantifier.
    case UInt8(ascii: "{"): .sequence([.byte(byte)])
    default: .byte(byte)
    }
  }

  private mutating func group(depth: Int) -> Node {
    let start = at
    at += 1
    if peek() == UInt8(ascii: "*") { refuse(PatternWords.verb) }
    var number = -1
    var isAssertion = false
    var isUnknown = false
    if follows("?") {
      at += 1
      if follows("C") { refuse(PatternWords.callout) }
      if follows("|") { refuse(PatternWords.branchReset) }
      if follows("#") {
        skip(to: ")")
      } else if follows("=") || follows("!") {
        at += 1
        isAssertion = true
      } else if follows("<=") || follows("<!") {
        at += 2
        isAssertion = true
      } else if follows("<") || follows("P<") || follows("'") {
        at += follows("P<") ? 2 : 1
        named()
        number = groupCount
      } else if follows(":") || follows(">") {
        if follows(":") { number = 0 }
        at += 1
      } else if ignoresCase, follows("i:") {
        at += 2
      } else {
        // Options, conditions, recursion and references are not analysed.
        isUnknown = true
        if !follows("&"), !follows("P"), !follows("R"), !follows("("), peek() &- 48 >= 10 {
          isOpaque = true
        }
        skip(to: "):(")
        if peek() == UInt8(ascii: ":") { at += 1 }
      }
    } else {
      groupCount += 1
      number = groupCount
    }
    let inner = depth < 64 ? choice(depth: depth + 1) : .unknown
    guard at < source.count, peek() == UInt8(ascii: ")") else {
      refuse(PatternWords.unpaired(byte: start))
      at = source.count
      return .unknown
    }
    at += 1
    if isAssertion { return .empty }
    return isUnknown ? .unknown : .group(number, inner)
  }

  private mutating func named() {
    groupCount += 1
    let start = at
    skip(to: ">'")
    let name = String(decoding: source[start..<at], as: UTF8.self)
    groups.append(PatternSet.NamedGroup(name: name, group: groupCount))
    at += 1
  }

  /// Parses a character class, and returns its set only if it is a negated list of single bytes and `\s`.
  private mutating func byteClass() -> ByteSet? {
    let start = at
    at += 1
    var excluded: ByteSet?
    if peek() == UInt8(ascii: "^") {
      excluded = ByteSet()
      at += 1
    }
    if peek() == UInt8(ascii: "]") {
      excluded = nil
      at += 1
    }
    while at < source.count, peek() != UInt8(ascii: "]") {
      if follows("[:") {
        excluded = nil
        while at < source.count, !follows(":]") { at += 1 }
        at += 2
      } else if peek() == UInt8(ascii: "\\") {
        let byte = peek(1)
        if byte == UInt8(ascii: "s") {
          excluded = excluded?.union(.spaces)
        } else if byte.isDigit || byte.isLetter || byte >= 0x80 {
          excluded = nil
        } else {
          excluded?.insert(byte)
        }
        at += 2
      } else {
        if peek() == UInt8(ascii: "-") || peek() == UInt8(ascii: "[") { excluded = nil }
        excluded?.insert(peek())
        at += 1
      }
    }
    if at >= source.count { refuse(PatternWords.unpaired(byte: start)) }
    at = min(at + 1, source.count)
    return excluded?.inverted
  }

  private mutating func escape() -> Node {
    let byte = peek(1)
    at = min(at + 2, source.count)
    switch byte {
    case UInt8(ascii: "C"):
      refuse(PatternWords.singleByte)
      return .one(nil)
    case UInt8(ascii: "d"): return .one(.digits)
    case UInt8(ascii: "S"): return .one(ByteSet.spaces.inverted)
    case UInt8(ascii: "w"): return .one(.words)
    case _ where "DsWhHvVN".utf8.contains(byte): return .one(nil)
    case _ where "bBAzZGE".utf8.contains(byte): return .empty
    case UInt8(ascii: "t"): return .byte(9)
    case UInt8(ascii: "n"): return .byte(10)
    case UInt8(ascii: "r"): return .byte(13)
    case UInt8(ascii: "Q"):
      var nodes: [Node] = []
      while at < source.count, !follows("\\E") {
        nodes.append(.byte(peek()))
        at += 1
      }
      at = min(at + 2, source.count)
      return .sequence(nodes)
    case 48...57, 65...90, 97...122:
      // Character codes, properties and references: skip any argument in braces.
      if peek() == UInt8(ascii: "{") {
        skip(to: "}")
        at = min(at + 1, source.count)
      }
      return .unknown
    default: return .byte(byte)
    }
  }
}
