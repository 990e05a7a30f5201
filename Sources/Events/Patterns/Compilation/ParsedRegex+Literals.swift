extension ParsedRegex {
  /// The maximum number of alternative prefixes to enumerate.
  private static var prefixLimit: Int { 256 }
  /// The maximum useful length of a prefix, in bytes.
  private static var prefixLength: Int { 48 }

  private struct Prefix {
    var bytes: [UInt8] = []
    var isOpen = true
  }

  /// The literal prefixes of the expression; every match starts with one of them.
  ///
  /// They are sorted, and none is a prefix of another. An expression that does not start with a literal has one empty
  /// prefix.
  var prefixes: [[UInt8]] {
    var all = [Prefix()]
    ParsedRegex.extend(&all, with: root)
    let sorted = all.map(\.bytes).sorted { $0.lexicographicallyPrecedes($1) }
    var kept: [[UInt8]] = []
    for bytes in sorted {
      if let last = kept.last, bytes.starts(with: last) { continue }
      kept.append(bytes)
    }
    return kept
  }

  private static func extend(_ all: inout [Prefix], with node: Node) {
    guard all.contains(where: \.isOpen) else { return }
    switch node {
    case .byte(let byte):
      for i in all.indices where all[i].isOpen {
        all[i].bytes.append(byte)
        if all[i].bytes.count >= prefixLength { all[i].isOpen = false }
      }
    case .empty, .anchor: break
    case .one, .unknown: close(&all)
    case .sequence(let nodes):
      for node in nodes { extend(&all, with: node) }
    case .choice(let alternatives): branch(&all, alternatives)
    case .group(_, let inner): extend(&all, with: inner)
    case .repeated(let inner, let times):
      if times.minCount == 0 {
        // After one of several possible repetitions, the next byte is not known.
        let isOptional = times.symbol == UInt8(ascii: "?")
        branch(&all, [.empty, isOptional ? inner : .sequence([inner, .unknown])])
      } else {
        extend(&all, with: inner)
        close(&all)
      }
    }
  }

  private static func close(_ all: inout [Prefix]) {
    for i in all.indices { all[i].isOpen = false }
  }

  private static func branch(_ all: inout [Prefix], _ alternatives: [Node]) {
    var result = all.filter { !$0.isOpen }
    let open = all.filter(\.isOpen)
    for alternative in alternatives {
      var branched = open
      extend(&branched, with: alternative)
      result += branched
    }
    if result.count > prefixLimit {
      close(&all)
    } else {
      all = result
    }
  }

  /// The literal runs that every match contains, in order.
  var requiredRuns: [[UInt8]] { ParsedRegex.runs(of: root) }

  /// Lists of literals such that every match contains all literals of at least one list.
  ///
  /// There is one list per branch of an alternation if each is more selective than the literals common to all;
  /// otherwise only the common list.
  ///
  ///     ^\[[^\]]*+\] ?(?:Server check success|Notify connected event).*$    two sets; in common is only `[` and `]`
  var alternativeRuns: [[[UInt8]]] { ParsedRegex.sets(of: root) }

  /// The minimum length of a selective literal; shorter ones occur in too many lines.
  private static var minSelectiveLength: Int { 4 }
  /// The maximum number of lists in `alternativeRuns`.
  private static var setLimit: Int { 64 }

  private static func sets(of node: Node) -> [[[UInt8]]] {
    let common = runs(of: node)
    let weight = { (runs: [[UInt8]]) in runs.map(\.count).max() ?? 0 }
    var best = [common]
    var bestWeight = weight(common)
    guard bestWeight < 2 * minSelectiveLength, case .sequence(let nodes) = node else { return best }
    bestWeight = max(bestWeight, minSelectiveLength - 1)
    for case .group(_, .choice(let alternatives)) in nodes {
      let inner = alternatives.flatMap { sets(of: $0) }
      let minWeight = inner.map(weight).min() ?? 0
      if minWeight > bestWeight, inner.count <= setLimit {
        best = inner
        bestWeight = minWeight
      }
    }
    return best
  }

  private static func runs(of node: Node) -> [[UInt8]] {
    var runs: [[UInt8]] = []
    var current: [UInt8] = []
    func end() {
      if !current.isEmpty { runs.append(current) }
      current = []
    }
    func walk(_ node: Node) {
      switch node {
      case .byte(let byte): current.append(byte)
      case .empty, .anchor: break
      case .one, .unknown, .choice: end()
      case .sequence(let nodes): for node in nodes { walk(node) }
      case .group(_, let inner): walk(inner)
      case .repeated(let inner, let times):
        end()
        if times.minCount > 0 { walk(inner) }
        end()
      }
    }
    walk(node)
    end()
    return runs
  }
}

/// A set of byte values.
struct ByteSet: Sendable, Equatable {
  /// A bitmap in which bit b of word w represents the byte 64 × w + b.
  private(set) var words = SIMD4<UInt64>()

  init(_ bytes: some Sequence<UInt8> = []) {
    for byte in bytes { insert(byte) }
  }

  private init(bitmap: SIMD4<UInt64>) { words = bitmap }

  func contains(_ byte: UInt8) -> Bool { words[Int(byte >> 6)] >> UInt64(byte & 63) & 1 != 0 }

  mutating func insert(_ byte: UInt8) { words[Int(byte >> 6)] |= 1 << UInt64(byte & 63) }

  var inverted: ByteSet { ByteSet(bitmap: ~words) }

  func union(_ other: ByteSet) -> ByteSet { ByteSet(bitmap: words | other.words) }

  func isDisjoint(with other: ByteSet) -> Bool { words & other.words == SIMD4() }

  /// The single byte that the set lacks, or nil if it lacks none or several.
  var onlyMissing: UInt8? {
    let missing = (UInt8.min...UInt8.max).filter { !contains($0) }
    return missing.count == 1 ? missing[0] : nil
  }

  /// The smallest n such that the set contains all of n…255, or 256 if it lacks 255.
  var upperRangeStart: Int {
    var value = 256
    while value > 0, contains(UInt8(value - 1)) { value -= 1 }
    return value
  }

  /// The bytes matched by `\d`.
  static let digits = ByteSet(UInt8(ascii: "0")...UInt8(ascii: "9"))
  /// The bytes matched by `\s`, including vertical tab (pcre2pattern(3), "Generic character types").
  static let spaces = ByteSet([9, 10, 11, 12, 13, 32])
  /// The bytes matched by `\w`: letters, digits and underscore.
  static let words = digits.union(ByteSet(UInt8(ascii: "A")...UInt8(ascii: "Z")))
    .union(ByteSet(UInt8(ascii: "a")...UInt8(ascii: "z"))).union(ByteSet([UInt8(ascii: "_")]))
}
