import Primitives

/// The interpreter for field programs, in which each step matches a literal and then consumes the field after it.
extension FieldPrograms {
  /// The number of bytes that the interpreter may read past the end of a message.
  private static let readPadding = 16

  /// Runs a pattern's program on the bytes `from..<to` and returns whether they match.
  ///
  /// On a match, `groups` (which needs `groupCapacity` slots) holds the captures; otherwise its contents are undefined.
  /// `limit` is the end of the readable memory and must be at least `to`.
  func run(
    _ pattern: Int, _ base: UnsafeRawPointer, from: Int, to: Int, limit: Int,
    into groups: UnsafeMutablePointer<CapturedGroup>
  ) -> Bool {
    guard limit &- to >= FieldPrograms.readPadding else {
      return unsafe runInCopy(pattern, base, from: from, to: to, into: groups)
    }
    return unsafe steps.withUnsafeBufferPointer { steps in
      guard let steps = steps.baseAddress else { return false }
      return unsafe run(
        steps + Int(first[pattern]), base, base + from, end: base + to, into: groups)
    }
  }

  /// Runs a program on a padded copy of a message that is too close to the end of its buffer.
  @inline(never)
  private func runInCopy(
    _ pattern: Int, _ base: UnsafeRawPointer, from: Int, to: Int,
    into groups: UnsafeMutablePointer<CapturedGroup>
  ) -> Bool {
    let count = to - from
    let isMatch = unsafe withUnsafeTemporaryAllocation(
      byteCount: count + FieldPrograms.readPadding, alignment: 1
    ) { copy in
      guard let start = copy.baseAddress else { return false }
      unsafe start.copyMemory(from: base + from, byteCount: count)
      unsafe (start + count).initializeMemory(
        as: UInt8.self, repeating: 0, count: FieldPrograms.readPadding)
      return unsafe run(pattern, start, from: 0, to: count, limit: copy.count, into: groups)
    }
    guard isMatch else { return false }
    for number in 0...groupCount(pattern) where unsafe groups[number].range.exists {
      unsafe groups[number].range.start += Int32(from)
      unsafe groups[number].range.end += Int32(from)
    }
    return true
  }

  // The arithmetic below cannot overflow: all positions and lengths refer to existing memory.
  @inline(__always)
  private func run(
    _ first: UnsafePointer<Step>, _ base: UnsafeRawPointer, _ from: UnsafeRawPointer,
    end: UnsafeRawPointer, into groups: UnsafeMutablePointer<CapturedGroup>
  ) -> Bool {
    var at = unsafe from
    var step = unsafe first
    while true {
      let count = unsafe Int(step.pointee.count)
      guard unsafe matchesLiteral(step, count, at, end) else {
        guard unsafe step.pointee.opcode == .optional else { return false }
        for i in 0..<Int(unsafe step.pointee.minCount) {
          unsafe groups[Int(step.pointee.group) &+ i].range = .none
        }
        unsafe step += Int(step.pointee.jump)
        continue
      }
      let start = unsafe at + count
      var value = CapturedGroup.unparsed
      switch unsafe step.pointee.opcode {
      case .optional:
        // Do not consume the literal: the next step matches it again.
        unsafe step += 1
        continue
      case .literal:
        unsafe at = start
        unsafe step += 1
        continue
      case .until:
        unsafe at = FieldPrograms.until(UInt8(truncatingIfNeeded: step.pointee.a), start, to: end)
      case .digits: unsafe at = FieldPrograms.digits(start, to: end, value: &value)
      case .signed:
        let hasSign = unsafe start < end && start.load(as: UInt8.self) == UInt8(ascii: "-")
        let first = unsafe hasSign ? start + 1 : start
        unsafe at = FieldPrograms.digits(first, to: end, value: &value)
        if unsafe at - first < Int(step.pointee.minCount) { return false }
        // Wrapping negation leaves `unparsed` unchanged.
        if hasSign { value = 0 &- value }
      case .run:
        unsafe at = run(of: Int(step.pointee.a), above: step.pointee.jump, start, to: end)
      case .choice:
        guard let count = unsafe choose(step, start, end) else { return false }
        unsafe at = start + count
      case .open:
        unsafe groups[Int(step.pointee.group)].range.start = Int32(truncatingIfNeeded: start - base)
        unsafe at = start
        unsafe step += 1
        continue
      case .close:
        unsafe groups[Int(step.pointee.group)].range.end = Int32(truncatingIfNeeded: start - base)
        unsafe groups[Int(step.pointee.group)].value = CapturedGroup.unparsed
        unsafe at = start
        unsafe step += 1
        continue
      case .end:
        guard unsafe start == end else { return false }
        unsafe groups[0] = CapturedGroup(ByteRange(from - base, end - base))
        return true
      }
      if unsafe at - start < Int(step.pointee.minCount) { return false }
      // Uncaptured fields go to group 0, which the last step overwrites.
      unsafe groups[Int(step.pointee.group)] = CapturedGroup(
        ByteRange(start - base, at - base), value: value)
      unsafe step += 1
    }
  }

  /// Whether the step's literal occurs at `at`.
  @inline(__always)
  private func matchesLiteral(
    _ step: UnsafePointer<Step>, _ count: Int, _ at: UnsafeRawPointer, _ end: UnsafeRawPointer
  ) -> Bool {
    guard unsafe end - at >= count else { return false }
    if unsafe (PackedBytes.whole(at, at: 0) ^ step.pointee.word) & step.pointee.mask != 0 {
      return false
    }
    return unsafe count <= 8 || matchesLiteralTail(step, count, at)
  }

  /// Whether the rest of the step's literal matches, given that its first eight bytes occur at `at`.
  @inline(__always)
  private func matchesLiteralTail(_ step: UnsafePointer<Step>, _ count: Int, _ at: UnsafeRawPointer)
    -> Bool
  {
    unsafe bytes.withUnsafeBytes { known in
      guard let known = known.baseAddress else { return false }
      let literal = unsafe known + Int(step.pointee.start)
      if count <= 16 {
        return unsafe PackedBytes.whole(literal, at: count &- 8)
          == PackedBytes.whole(at, at: count &- 8)
      }
      // Compare the last sixteen bytes first: they often cover the whole remainder.
      if unsafe !ByteSearch.same16(literal + (count &- 16), at + (count &- 16)) { return false }
      var i = 8
      while i < count &- 16 {
        if unsafe !ByteSearch.same16(literal + i, at + i) { return false }
        i &+= 16
      }
      return true
    }
  }

  /// Returns the position of the first `byte`, or `end` if there is none.
  @inline(__always)
  private static func until(
    _ byte: UInt8, _ from: UnsafeRawPointer, to end: UnsafeRawPointer
  ) -> UnsafeRawPointer {
    var at = unsafe from
    while unsafe at < end {
      let hit = unsafe ByteSearch.first(byte, of16: at)
      unsafe at += hit
      if hit < 16 { return unsafe min(at, end) }
    }
    return unsafe end
  }

  /// Skips decimal digits and returns the position after them, at most `end`.
  ///
  /// Stores their number in `value` if there are one to seven digits; otherwise leaves `value` unchanged.
  @inline(__always)
  private static func digits(
    _ from: UnsafeRawPointer, to end: UnsafeRawPointer, value: inout Int64
  ) -> UnsafeRawPointer {
    let word = unsafe PackedBytes.whole(from, at: 0)
    let count = unsafe min(Digits.count(word), end - from)
    if count < 8 {
      if count > 0 { value = Digits.value(word, count: count) }
      return unsafe from + count
    }
    return unsafe moreDigits(from, to: end)
  }

  @inline(never)
  private static func moreDigits(
    _ from: UnsafeRawPointer, to end: UnsafeRawPointer
  ) -> UnsafeRawPointer {
    var at = unsafe from
    while unsafe at < end {
      let count = unsafe Digits.count(PackedBytes.whole(at, at: 0))
      unsafe at += count
      if count < 8 { break }
    }
    return unsafe min(at, end)
  }

  /// Skips bytes that belong to a byte set and returns the position after them, at most `end`.
  ///
  /// The set is the four words at index `set` of `sets`. If `above` is at most 127, the set contains every byte from
  /// `above` up, and such bytes are skipped sixteen at a time.
  @inline(__always)
  private func run(
    of set: Int, above: Int32, _ from: UnsafeRawPointer, to end: UnsafeRawPointer
  ) -> UnsafeRawPointer {
    unsafe sets.withUnsafeBufferPointer { sets in
      guard let sets = sets.baseAddress else { return unsafe from }
      let words = unsafe sets + set
      var at = unsafe from
      while unsafe at < end {
        if above <= 127 {
          let hit = unsafe ByteSearch.first(below: UInt8(truncatingIfNeeded: above), of16: at)
          unsafe at += hit
          if hit == 16 { continue }
          guard unsafe at < end else { break }
        }
        let byte = unsafe at.load(as: UInt8.self)
        guard unsafe words[Int(byte >> 6)] &>> UInt64(byte & 63) & 1 != 0 else {
          return unsafe at
        }
        unsafe at += 1
      }
      return unsafe end
    }
  }

  /// Returns the length of the step's alternative that occurs at `at`, or nil if none does.
  @inline(never)
  private func choose(
    _ step: UnsafePointer<Step>, _ at: UnsafeRawPointer, _ end: UnsafeRawPointer
  ) -> Int? {
    let first = unsafe Int(step.pointee.a)
    let word = unsafe PackedBytes.whole(at, at: 0)
    for i in first..<(first &+ Int(unsafe step.pointee.jump)) {
      let count = Int(texts[i].count)
      guard unsafe end - at >= count, (word ^ texts[i].word) & texts[i].mask == 0 else { continue }
      if count <= 8 { return count }
      let stands = unsafe bytes.withUnsafeBytes { known in
        guard let known = known.baseAddress else { return false }
        return unsafe PackedBytes.equal(known + Int(texts[i].start), at, count: count)
      }
      if stands { return count }
    }
    return nil
  }
}
