import Primitives

/// The simple regular expressions of a pattern set, compiled to small programs that capture the same fields without
/// PCRE2.
///
/// `BacktrackFreeRegex` decides which expressions qualify. A test compares both engines on every sample, intact and
/// corrupted.
///
/// With PCRE2 alone, the analysis of a busy cluster takes 20 % more instructions, and that of a day of deployments 6 %.
struct FieldPrograms: Equatable, Sendable {
  /// The operation that a step performs after matching its literal.
  enum Opcode: UInt8, Sendable {
    /// Matches only the literal.
    case literal
    /// Consumes at least `minCount` bytes, up to the delimiter byte `Step.a` or the end of the message.
    case until
    /// Consumes at least `minCount` decimal digits.
    case digits
    /// Consumes an optional `-` and at least `minCount` decimal digits.
    case signed
    /// Consumes at least `minCount` bytes of the byte set at index `Step.a` of `sets`.
    ///
    /// If `jump` is at most 127, the set contains every byte from `jump` up.
    case run
    /// Matches one of several literal alternatives: the `jump` entries of `texts` that start at index `a`.
    case choice
    /// Starts an optional part by testing for the step's literal without consuming it.
    ///
    /// If the literal is absent, skips `jump` steps and clears `minCount` groups starting at `group`.
    case optional
    /// Marks the start or end of a capturing group that spans several steps.
    case open, close
    /// Matches the end of the message.
    case end
  }

  /// One instruction: a required literal (often empty) and the field after it, such as `, client=` and everything up to
  /// the next comma.
  struct Step: Equatable, Sendable {
    /// Up to eight leading bytes of the literal, packed into an integer; `mask` selects the valid bits.
    var word: UInt64 = 0
    var mask: UInt64 = 0
    /// The offset of the literal in `bytes`; `count` is its length.
    var start: Int32 = 0
    var count: Int32 = 0
    var a: Int32 = 0
    var jump: Int32 = 0
    var opcode: Opcode
    /// The number of the group that captures the consumed field, or 0 if the field is not captured.
    var group: UInt8 = 0
    var minCount: UInt8 = 0
  }

  struct ChoiceLiteral: Equatable, Sendable {
    var start: Int32 = 0
    var count: Int32 = 0
    /// Up to eight leading bytes of the alternative, packed into an integer; `mask` selects the valid bits.
    var word: UInt64 = 0
    var mask: UInt64 = 0
  }

  private(set) var steps: ContiguousArray<Step> = []
  /// The literals of all programs, concatenated.
  private(set) var bytes: [UInt8] = []
  /// The byte sets as bitmaps of four words each; the first is unused and only keeps the base address non-nil.
  private(set) var sets = ContiguousArray<UInt64>(repeating: 0, count: 4)
  private(set) var texts: ContiguousArray<ChoiceLiteral> = []
  /// First step of each pattern; -1 when PCRE2 is needed.
  private(set) var first: ContiguousArray<Int32> = []
  private var groupCounts: ContiguousArray<UInt8> = []

  /// The number of group slots that `run` needs, including group 0.
  static let groupCapacity = BacktrackFreeRegex.maxGroups + 1

  /// Appends the next pattern's program, which has no steps if the pattern needs PCRE2.
  mutating func append(_ program: FieldProgram) {
    groupCounts.append(program.groupCount)
    first.append(program.steps.isEmpty ? -1 : Int32(steps.count))
    let base = (byte: Int32(bytes.count), set: Int32(sets.count), text: Int32(texts.count))
    bytes += program.bytes
    sets += program.sets
    for step in program.steps {
      var step = step
      step.start += base.byte
      if step.opcode == .choice {
        step.a += base.text
      } else if step.opcode == .run {
        step.a += base.set
      }
      step.word = PackedBytes.word(in: bytes, at: Int(step.start), count: Int(step.count))
      step.mask = PackedBytes.mask(Int(step.count))
      steps.append(step)
    }
    for text in program.texts {
      var text = text
      text.start += base.byte
      text.word = PackedBytes.word(in: bytes, at: Int(text.start), count: Int(text.count))
      text.mask = PackedBytes.mask(Int(text.count))
      texts.append(text)
    }
  }

  /// A copy in which no pattern has a program, so that every pattern uses PCRE2.
  var disabled: FieldPrograms {
    var copy = self
    for i in copy.first.indices { copy.first[i] = -1 }
    return copy
  }

  /// Whether a pattern has a program.
  @inline(__always)
  func has(_ pattern: Int) -> Bool { first[pattern] >= 0 }

  /// Number of capturing groups of a pattern that has a program.
  func groupCount(_ pattern: Int) -> Int { Int(groupCounts[pattern]) }
}

/// The compiled matching steps of one simple regular expression, with offsets relative to its own tables.
struct FieldProgram {
  fileprivate typealias Step = FieldPrograms.Step

  private(set) var groupCount: UInt8 = 0
  private(set) var steps: [FieldPrograms.Step] = []
  private(set) var bytes: [UInt8] = []
  private(set) var sets: [UInt64] = []
  private(set) var texts: [FieldPrograms.ChoiceLiteral] = []

  /// Compiles an expression; the program has no steps if the expression is not simple.
  init(_ shape: ParsedRegex? = nil) {
    guard let shape, let simple = BacktrackFreeRegex(shape) else { return }
    groupCount = UInt8(shape.groupCount)
    add(simple.parts, last: Step(opcode: .end))
  }

  /// Whether all offsets and jumps are in bounds, so that execution cannot run into the next program.
  var isValid: Bool {
    steps.indices.allSatisfy { isInBounds(steps[$0], at: $0) }
      && texts.allSatisfy { isInBounds($0.start, $0.count) } && steps.last?.opcode ?? .end == .end
  }

  private func isInBounds(_ step: Step, at index: Int) -> Bool {
    guard isInBounds(step.start, step.count), step.group < FieldPrograms.groupCapacity else {
      return false
    }
    return switch step.opcode {
    // A byte set occupies four words starting at index `a`.
    case .run: step.a >= 0 && Int(step.a) + 4 <= sets.count
    case .choice: step.a >= 0 && step.jump >= 0 && Int(step.a) + Int(step.jump) <= texts.count
    case .optional:
      step.jump > 0 && index + Int(step.jump) < steps.count
        && Int(step.group) + Int(step.minCount) <= FieldPrograms.groupCapacity
    default: true
    }
  }

  private func isInBounds(_ start: Int32, _ count: Int32) -> Bool {
    start >= 0 && count >= 0 && Int(start) + Int(count) <= bytes.count
  }

  /// Encodes or decodes the program.
  mutating func code(through text: inout PatternTableCoder) {
    text.code(&groupCount)
    text.code(&steps, of: Step(opcode: .end)) { text, step in
      text.code(&step.opcode)
      text.code(&step.group)
      text.code(&step.minCount)
      text.code(&step.start)
      text.code(&step.count)
      text.code(&step.a)
      text.code(&step.jump)
    }
    text.code(bytes: &bytes)
    text.code(&sets, of: 0) { $0.code(&$1) }
    text.code(&texts, of: FieldPrograms.ChoiceLiteral()) { text, one in
      text.code(&one.start)
      text.code(&one.count)
    }
  }

  /// Appends the steps for `parts`, followed by `last` if given.
  private mutating func add(_ parts: [BacktrackFreeRegex.Part], last: Step? = nil) {
    var literal: [UInt8] = []
    var index = 0
    while index < parts.count {
      if case .literal(let text) = parts[index] {
        literal += text
        index += 1
        continue
      }
      if let least = FieldProgram.minDigitsOfSignedNumber(parts[index...]) {
        add(Step(opcode: .signed, minCount: least), literal)
        index += 2
      } else {
        add(parts[index], after: literal)
        index += 1
      }
      literal = []
    }
    if let last {
      add(last, literal)
    } else if !literal.isEmpty {
      add(Step(opcode: .literal), literal)
    }
  }

  /// Returns the minimum digit count if `parts` start with a signed integer (`-?\d…`), otherwise nil.
  private static func minDigitsOfSignedNumber(_ parts: ArraySlice<BacktrackFreeRegex.Part>)
    -> UInt8?
  {
    guard parts.count >= 2, case .optional(let sign) = parts[parts.startIndex], sign.count == 1,
      case .literal(let text) = sign[0], text == [UInt8(ascii: "-")],
      case .run(let set, let least, _) = parts[parts.startIndex + 1], set == .digits
    else { return nil }
    return UInt8(least)
  }

  /// Appends a step that first matches `literal`.
  private mutating func add(_ step: Step, _ literal: [UInt8]) {
    var step = step
    let place = storeLiteral(literal)
    (step.start, step.count) = (place.start, place.count)
    steps.append(step)
  }

  private mutating func add(
    _ part: BacktrackFreeRegex.Part, after literal: [UInt8], group: UInt8 = 0
  ) {
    switch part {
    case .literal(let text): add(Step(opcode: .literal), literal + text)
    case .run(let set, let least, _):
      var step = Step(opcode: .run, group: group, minCount: UInt8(least))
      if let missing = set.onlyMissing {
        step.opcode = .until
        step.a = Int32(missing)
      } else if set == .digits {
        step.opcode = .digits
      } else {
        step.a = Int32(sets.count)
        step.jump = Int32(set.upperRangeStart)
        sets += (0..<4).map { set.words[$0] }
      }
      add(step, literal)
    case .capture(let number, let inner):
      let group = UInt8(number)
      if inner.count == 1, inner[0].isOneStep {
        add(inner[0], after: literal, group: group)
      } else if inner.count == 2, let least = FieldProgram.minDigitsOfSignedNumber(inner[...]) {
        add(Step(opcode: .signed, group: group, minCount: least), literal)
      } else {
        add(Step(opcode: .open, group: group), literal)
        add(inner)
        steps.append(Step(opcode: .close, group: group))
      }
    case .choice(let choices):
      let from = texts.count
      for text in choices { texts.append(storeLiteral(text)) }
      add(Step(a: Int32(from), jump: Int32(choices.count), opcode: .choice, group: group), literal)
    case .optional(let inner):
      if !literal.isEmpty { add(Step(opcode: .literal), literal) }
      let index = steps.count
      add(Step(opcode: .optional), FieldProgram.head(of: inner))
      add(inner)
      steps[index].jump = Int32(steps.count - index)
      // The groups of an optional part are numbered consecutively.
      let groups = Set(steps[index...].map(\.group).filter { $0 > 0 })
      steps[index].group = groups.min() ?? 0
      steps[index].minCount = UInt8(groups.count)
    }
  }

  /// The literal that an optional part begins with.
  private static func head(of parts: [BacktrackFreeRegex.Part]) -> [UInt8] {
    switch parts.first {
    case .literal(let text): text
    case .capture(_, let inner): head(of: inner)
    default: []
    }
  }

  private mutating func storeLiteral(_ literal: [UInt8]) -> FieldPrograms.ChoiceLiteral {
    defer { bytes += literal }
    return FieldPrograms.ChoiceLiteral(
      start: literal.isEmpty ? 0 : Int32(bytes.count), count: Int32(literal.count))
  }
}
