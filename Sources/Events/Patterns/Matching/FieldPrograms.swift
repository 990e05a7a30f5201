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
