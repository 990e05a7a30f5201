package import Primitives

/// Verifies patterns against their samples, for `patterns check`.
///
/// Every expression must compile, with the groups that our parser found. Every sample must match its own pattern with
/// exactly its fields, and no other pattern of its log. No `refuses` line may match.
///
/// A thorough check also runs `ExpressionChecker`.
package struct PatternSampleChecker: ~Copyable {
  /// The errors found, in pattern order.
  package private(set) var errors: [YamlFileError] = []
  package private(set) var samples = 0
  private var matcher: PatternMatcher
  private var proof = ExpressionChecker()
  private let isThorough: Bool
  private let set: PatternSet
  private var patternsByLog: [LogKind: [PatternIndex]] = [:]

  /// Checks every pattern of `set`, or those from one file; the thorough mode of `patterns check` takes seconds.
  /// - Complexity: O(samples × patterns of the same log)
  package init(_ set: PatternSet, file: String? = nil, thorough wholly: Bool = false) {
    self.set = set
    isThorough = wholly
    matcher = PatternMatcher(set)
    for (index, pattern) in set.definitions.enumerated() {
      for log in pattern.logs { patternsByLog[log, default: []].append(PatternIndex(index)) }
    }
    for (index, pattern) in set.definitions.enumerated()
    where file == nil || pattern.file == file {
      check(PatternIndex(index), pattern)
    }
  }

  private mutating func report(
    _ pattern: PatternDefinition, _ place: YamlPosition, _ words: Bilingual
  ) {
    errors.append(pattern.failure(words, at: place))
  }

  private mutating func check(_ index: PatternIndex, _ pattern: PatternDefinition) {
    guard compiles(index, pattern) else { return }
    for sample in pattern.samples {
      samples += 1
      check(sample, of: pattern, index)
    }
    if isThorough, case .expression(let source) = pattern.shape {
      checkExpression(source, index, pattern)
    }
    for refusal in pattern.refuses where matches(index, Array(refusal.line.utf8)) {
      report(pattern, refusal.place, PatternWords.notRefused)
    }
  }

  private mutating func checkExpression(
    _ source: String, _ index: PatternIndex, _ pattern: PatternDefinition
  ) {
    let samples = pattern.samples.map { Array($0.line.utf8) }
    let groups = set.fields[Int(index.rawValue)].map(\.group)
    // A `refuses` line covers the branches of a negative lookahead.
    let refused = pattern.refuses.map { Array($0.line.utf8) }
    for part in proof.uncovered(source, samples: samples + refused, groups: groups) {
      report(pattern, pattern.conditionLocation, PatternWords.uncovered(part: part))
    }
    // Exempt: console output is short and its banner has no fixed text, and reasons run only on error records.
    if pattern.logs != [.startOut], !pattern.isReason, !ExpressionChecker.hasLiteral(source) {
      report(pattern, pattern.conditionLocation, PatternWords.noLiteral)
    }
    if let line = proof.slowStressLine(source, samples: samples) {
      report(pattern, pattern.conditionLocation, PatternWords.tooManySteps(line: line))
    }
  }

  private mutating func compiles(_ index: PatternIndex, _ pattern: PatternDefinition) -> Bool {
    guard case .expression = pattern.shape else { return true }
    do {
      let names = try set.expressions[Int(index.rawValue)].compiled().pattern.groupNames
      let said = set.fields[Int(index.rawValue)]
      if names.count == said.count, said.allSatisfy({ names[$0.name] == $0.group }) { return true }
      report(pattern, pattern.conditionLocation, PatternWords.groupsMisread)
    } catch {
      report(
        pattern, pattern.conditionLocation,
        PatternWords.notCompiled(reason: error.words, byte: error.byteOffset))
    }
    return false
  }

  private mutating func check(
    _ sample: PatternDefinition.Sample, of pattern: PatternDefinition, _ index: PatternIndex
  ) {
    let bytes = Array(sample.line.utf8)
    guard matches(index, bytes) else {
      report(pattern, sample.place, PatternWords.unmatched)
      return
    }
    if case .expression = pattern.shape { compare(sample, of: pattern, index, bytes) }
    if isThorough, pattern.isReason { checkWinner(of: sample, is: pattern) }
    for log in pattern.logs {
      // Dispatch must select this pattern, and no other pattern may match.
      for other in patternsByLog[log] ?? []
      where other != index && matches(other, bytes) && !isCatchAll(other, after: index) {
        report(pattern, sample.place, PatternWords.ambiguous(other: set[other].id, log: log.name))
      }
      if case .expression = pattern.shape,
        matcher.match(record: ByteRange(0, bytes.count), in: bytes.span, kind: log) != index
      {
        report(pattern, sample.place, PatternWords.unmatched)
      }
    }
  }

  /// Whether `other` is a later catch-all pattern, without fixed text, event or error, which may overlap earlier
  /// patterns.
  private func isCatchAll(_ other: PatternIndex, after index: PatternIndex) -> Bool {
    let pattern = set[other]
    guard other.rawValue > index.rawValue, pattern.event == nil, pattern.declaredError == nil,
      case .expression(let source) = pattern.shape
    else { return false }
    return !ExpressionChecker.hasFixedText(ParsedRegex(source))
  }

  /// Reports a sample for which the matcher does not choose the sample's own reason.
  private mutating func checkWinner(
    of sample: PatternDefinition.Sample, is pattern: PatternDefinition
  ) {
    let bytes = Array(sample.line.utf8)
    guard let index = matcher.reason(in: ByteRange(0, bytes.count), of: bytes.span) else {
      return report(pattern, sample.place, PatternWords.skippedSample)
    }
    let winner = set[index]
    // Users' reasons are meant to win over built-in ones.
    guard winner.id != pattern.id, winner.isBuiltIn || !pattern.isBuiltIn else { return }
    let yields = pattern.declaredError.map { $0.isWrapper || $0.severity == .info } ?? false
    let isTriedFirst = (set.index(of: pattern.id) ?? index).rawValue < index.rawValue
    report(
      pattern, sample.place,
      yields && isTriedFirst
        ? PatternWords.yieldedSample(other: winner.id) : PatternWords.lostSample(other: winner.id))
  }

  private mutating func compare(
    _ sample: PatternDefinition.Sample, of pattern: PatternDefinition, _ index: PatternIndex,
    _ bytes: [UInt8]
  ) {
    var (said, captured) = ([String: String](), [String: String]())
    for field in sample.fields { said[field.name] = field.text }
    let fields = set.fields[Int(index.rawValue)]
    for field in fields {
      let range = matcher.group(field.group)
      guard range.exists else { continue }
      captured[field.name] = String(
        decoding: bytes[Int(range.start)..<Int(range.end)], as: UTF8.self)
    }
    let names = fields.map(\.name)
    for name in names + said.keys.filter({ !names.contains($0) }).sorted() {
      switch (said[name], captured[name]) {
      case (let said?, let captured?) where said != captured:
        report(
          pattern, sample.place, PatternWords.otherField(name: name, captured: captured, said: said)
        )
      case (let said?, nil):
        report(pattern, sample.place, PatternWords.fieldNotCaptured(name: name, said: said))
      case (nil, let captured?):
        report(pattern, sample.place, PatternWords.fieldNotNamed(name: name, captured: captured))
      default: break
      }
    }
  }

  /// Whether a line matches the pattern; request patterns are looked up in the request table.
  private mutating func matches(_ index: PatternIndex, _ bytes: [UInt8]) -> Bool {
    let whole = ByteRange(0, bytes.count)
    switch set[index].shape {
    case .expression: return matcher.matches(index, record: whole, in: bytes.span)
    case .request:
      guard let line = AccessLogLine(bytes.span, message: whole) else { return false }
      return set.request(method: line.method, path: line.path, in: bytes.span)?.index == index
    }
  }
}
