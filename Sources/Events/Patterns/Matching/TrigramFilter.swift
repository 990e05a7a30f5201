import Primitives

/// The three-byte sequences that a line must contain for an expression to match it, in any case.
///
/// A keyword such as `Exception` selects many reasons, and no cache helps if each line has its own duration or object
/// id. Failed attempts took two thirds of PCRE2's time in an error storm.
struct TrigramFilter {
  /// The hashes of the sequences that every match contains.
  private var required: [Int] = []
  /// For each alternation, the filters of its branches, of which one must pass.
  private var choices: [[TrigramFilter]] = []

  /// Creates a filter that passes every line.
  init() {}

  /// Derives the filter of an expression; it passes every line if a construct is not understood.
  init(_ source: String) {
    var run: [UInt8] = []
    if !add(ParsedRegex(source, ignoresCase: true).root, after: &run) { self = TrigramFilter() }
  }

  /// Adds the requirements of a node that follows the literal `run`; false if the node is not understood.
  private mutating func add(_ node: ParsedRegex.Node, after run: inout [UInt8]) -> Bool {
    switch node {
    case .unknown: return false
    case .empty, .anchor: break
    case .one: run = []
    case .byte(let byte):
      run.append(byte)
      if run.count >= 3 {
        required.append(TrigramSet.hash(run.suffix(3).reduce(0, TrigramSet.shift)))
      }
    case .sequence(let nodes): return nodes.allSatisfy { add($0, after: &run) }
    case .group(_, let inner): return add(inner, after: &run)
    case .repeated(let inner, let times):
      run = []
      if times.minCount > 0, !add(inner, after: &run) { return false }
      run = []
    case .choice(let alternatives):
      var branches: [TrigramFilter] = []
      for alternative in alternatives {
        var (branch, branchRun) = (TrigramFilter(), run)
        guard branch.add(alternative, after: &branchRun) else { return false }
        branches.append(branch)
      }
      choices.append(branches)
      run = []
    }
    return true
  }

  /// False only if the expression cannot match the line.
  func passes(_ line: TrigramSet) -> Bool {
    required.allSatisfy { line.contains($0) }
      && choices.allSatisfy { branches in branches.contains { $0.passes(line) } }
  }
}

/// A bitmap of the hashes of a line's three-byte sequences.
struct TrigramSet {
  private static var hashBits: Int { 12 }
  private let words: [UInt64]

  init(_ line: Span<UInt8>) {
    var words = [UInt64](repeating: 0, count: (1 << Self.hashBits) / 64)
    var window: UInt32 = 0
    for index in line.indices {
      window = Self.shift(window, line[index])
      let hash = Self.hash(window)
      words[hash >> 6] |= 1 &<< UInt64(hash & 63)
    }
    self.words = words
  }

  /// Appends a byte, with its case folded and a digit masked, to a window of the last three bytes.
  fileprivate static func shift(_ window: UInt32, _ byte: UInt8) -> UInt32 {
    (window << 8 | UInt32(byte.maskingDigit | 0x20)) & 0xFF_FFFF
  }

  fileprivate static func hash(_ window: UInt32) -> Int {
    Int((window &* 0x9E37_79B1) >> UInt32(32 - hashBits))
  }

  fileprivate func contains(_ hash: Int) -> Bool {
    words[hash >> 6] & (1 &<< UInt64(hash & 63)) != 0
  }
}
