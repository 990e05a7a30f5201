import Primitives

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
