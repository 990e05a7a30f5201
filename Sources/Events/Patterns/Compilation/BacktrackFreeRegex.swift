/// A regular expression that can be matched without backtracking.
///
/// It consists of literals, runs of a character class that end at a byte outside it, alternations of literals, and
/// optional parts recognised by their first bytes.
///
/// Any construct that might behave differently from PCRE2, the reference engine, is rejected.
///
///     ^Client change for service Service\{namespace='(?<namespace>[^']*+)', …\}, (?<client>\S+)$
///      └ literal ───────────────────────────────────┘└ captured run ────┘└ literal   captured run ┘
struct BacktrackFreeRegex {
  indirect enum Part {
    case literal([UInt8])
    /// A greedy run of at least `least` (0 or 1) bytes from a set.
    case run(ByteSet, least: Int, isPossessive: Bool)
    case capture(Int, [Part])
    case choice([[UInt8]])
    case optional([Part])

    /// Whether a single `FieldProgram` step can match and capture this part.
    var isOneStep: Bool {
      switch self {
      case .run, .choice: true
      default: false
      }
    }
  }

  /// The bytes that can come first when matching from a given point in the expression.
  private struct FirstSet {
    /// The literal required at this point; empty if there is none.
    var literal: [UInt8] = []
    var bytes = ByteSet()
  }

  /// The maximum number of capturing groups, which exceeds the field count of any log line.
  static let maxGroups = 15

  let parts: [Part]

  /// Converts a parsed expression; nil if it is not simple enough to match without backtracking.
  init?(_ shape: ParsedRegex) {
    guard case .sequence(let nodes) = shape.root, nodes.count >= 2,
      case .anchor(UInt8(ascii: "^")) = nodes[0],
      case .anchor(UInt8(ascii: "$")) = nodes[nodes.count - 1],
      shape.groupCount <= BacktrackFreeRegex.maxGroups,
      let parts = BacktrackFreeRegex.parts(nodes[1..<nodes.count - 1]),
      BacktrackFreeRegex.start(of: parts, before: FirstSet()) != nil
    else { return nil }
    self.parts = parts
  }

  private static func parts(_ nodes: some Collection<ParsedRegex.Node>) -> [Part]? {
    var parts: [Part] = []
    for node in nodes {
      guard let part = part(node) else { return nil }
      if case .literal(let more) = part, case .literal(let text) = parts.last {
        parts[parts.count - 1] = .literal(text + more)
      } else {
        parts.append(part)
      }
    }
    return parts
  }

  private static func part(_ node: ParsedRegex.Node) -> Part? {
    switch node {
    case .byte(let byte): return .literal([byte])
    case .group(let number, let inner):
      guard number >= 0, let parts = parts(inBrackets: inner) else { return nil }
      return number > 0 ? .capture(number, parts) : parts.count == 1 ? parts[0] : nil
    case .repeated(.one(let set?), let times)
    where "*+".utf8.contains(times.symbol) && times.mode != UInt8(ascii: "?"):
      return .run(set, least: times.minCount, isPossessive: times.mode == UInt8(ascii: "+"))
    case .repeated(.byte(let byte), let times) where times.isPlainOption:
      return .optional([.literal([byte])])
    case .repeated(.group(0, let inner), let times) where times.isPlainOption:
      return parts(inBrackets: inner).map { .optional($0) }
    default: return nil
    }
  }

  private static func parts(inBrackets node: ParsedRegex.Node) -> [Part]? {
    switch node {
    case .sequence(let nodes): parts(nodes)
    case .choice(let ways): choice(ways).map { [$0] }
    default: nil
    }
  }

  private static func choice(_ ways: [ParsedRegex.Node]) -> Part? {
    var texts: [[UInt8]] = []
    for way in ways {
      guard let parts = parts(inBrackets: way), parts.count == 1, case .literal(let text) = parts[0]
      else { return nil }
      texts.append(text)
    }
    // If one alternative is a prefix of another, order and backtracking would matter.
    for (i, one) in texts.enumerated() {
      for (j, other) in texts.enumerated() where i != j && other.starts(with: one) { return nil }
    }
    return .choice(texts)
  }

  // MARK: backtracking analysis

  /// Returns the possible first bytes of `parts` followed by `following`, or nil if matching might need backtracking.
  private static func start(of parts: [Part], before following: FirstSet) -> FirstSet? {
    var next = following
    for part in parts.reversed() {
      guard let start = start(of: part, before: next) else { return nil }
      next = start
    }
    return next
  }

  private static func start(of part: Part, before next: FirstSet) -> FirstSet? {
    switch part {
    case .literal(let text): return FirstSet(literal: text, bytes: ByteSet(text.prefix(1)))
    case .run(let set, let least, let isPossessive):
      // Backtracking into the run can succeed only if the next part can start with a byte of the set.
      guard isPossessive || set.isDisjoint(with: next.bytes) else { return nil }
      return FirstSet(bytes: least > 0 ? set : set.union(next.bytes))
    case .capture(_, let inner): return start(of: inner, before: next)
    case .choice(let texts): return FirstSet(bytes: ByteSet(texts.compactMap(\.first)))
    case .optional(let inner):
      guard let own = start(of: inner, before: next), let first = own.literal.first else {
        return nil
      }
      // The optional literal must be distinguishable from the start of the next part.
      let differs = zip(own.literal, next.literal).contains { $0 != $1 }
      guard differs || !next.bytes.contains(first) else { return nil }
      return FirstSet(bytes: own.bytes.union(next.bytes))
    }
  }
}
