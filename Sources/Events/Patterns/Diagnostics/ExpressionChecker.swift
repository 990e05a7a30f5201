import Primitives

/// The quality checks that `patterns check` runs on a regular expression.
///
/// Samples must cover every branch, `PatternDispatchTable` must have a literal to index, and stress lines must stay within PCRE2's
/// step limit.
struct ExpressionChecker: ~Copyable {
  private var scratch = MatchScratch()

  /// The length in bytes of the lines generated to provoke backtracking.
  ///
  /// Real messages are truncated at 64 KiB, and match steps grow quadratically at worst.
  private static let stressLineLength = 8_192
  private static let maxStressSamples = 6
  /// The bytes that are repeated after a sample's prefix to build lines that provoke backtracking.
  private static let fillers: [UInt8] = Array(" ,a0.:[]{}'=/@-".utf8)

  /// Returns the alternatives and optional groups that can be removed without changing any sample's result.
  mutating func uncovered(_ source: String, samples: [[UInt8]], groups: [Int]) -> [String] {
    let shape = ParsedRegex(source)
    guard !shape.parts.isEmpty, let whole = try? Pattern(source) else { return [] }
    var missing: [String] = []
    for part in shape.parts {
      // Skip a part if the expression does not compile without it.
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

  /// Whether the expression can reject lines cheaply, through a literal in `PatternDispatchTable` or a field program.
  static func hasLiteral(_ source: String) -> Bool {
    let shape = ParsedRegex(source)
    // A field program rejects a line as fast as a literal check.
    return BacktrackFreeRegex(shape) != nil || hasFixedText(shape)
  }

  /// Whether every match of the expression contains a literal of at least `PatternDispatchTable.shortestKey` bytes.
  static func hasFixedText(_ shape: ParsedRegex) -> Bool {
    if shape.prefixes.allSatisfy({ $0.count >= PatternDispatchTable.shortestKey }) { return true }
    return shape.alternativeRuns.allSatisfy { runs in
      runs.contains { $0.count >= PatternDispatchTable.shortestKey }
    }
  }

  /// Returns the start of a stress line that exceeds PCRE2's step limit, or nil if none does.
  ///
  /// A stress line starts like a sample, repeats one byte or the whole sample, and ends with the sample's last bytes
  /// and an unmatchable byte. The sample's end is included because PCRE2 checks for a required last byte before it
  /// starts matching.
  mutating func slowStressLine(_ source: String, samples: [[UInt8]]) -> String? {
    guard let pattern = try? Pattern(source) else { return nil }
    for sample in samples.prefix(ExpressionChecker.maxStressSamples) where !sample.isEmpty {
      for line in ExpressionChecker.stressLines(of: sample)
      where scratch.match(pattern, in: line.span, from: 0, to: line.count) == .limit {
        return String(decoding: line.prefix(60).filter { $0 >= 32 }, as: UTF8.self)
      }
    }
    return nil
  }

  private static func stressLines(of sample: [UInt8]) -> [[UInt8]] {
    var repeated: [UInt8] = []
    while repeated.count < stressLineLength { repeated += sample }
    var lines = [repeated, repeated + [1]]
    for cut in [sample.count / 4, sample.count / 2, sample.count * 3 / 4, sample.count] {
      for filler in fillers {
        let run = [UInt8](repeating: filler, count: stressLineLength - min(cut, 4_096))
        let end: [UInt8] = [10] + sample.suffix(4) + [1]
        lines.append(Array(sample[..<cut]) + run + end)
      }
    }
    return lines
  }

  /// Returns the ranges that `groups` capture from a line, or nil if the line does not match.
  private mutating func captured(
    _ pattern: borrowing Pattern, _ line: [UInt8], _ groups: [Int]
  ) -> [ByteRange]? {
    guard scratch.match(pattern, in: line.span, from: 0, to: line.count) == .matched else {
      return nil
    }
    return groups.map { scratch.group($0) }
  }
}
