import CIsal

/// Unpacks gzip members (RFC 1952), one after the other, from a descriptor.
///
/// Zero bytes after the last member are padding.
///
/// Source: igzip_lib.h of ISA-L 2.30; the loop over members is that of its `igzip` command.
@safe
final class GzipDecompressor {
  /// The read status: `end` after a complete member, `starved` inside one, `corrupt` for bad data or a bad checksum.
  typealias Outcome = FileReader.ReadStatus

  private let state: UnsafeMutablePointer<inflate_state>
  private let input: UnsafeMutableRawBufferPointer
  private(set) var insideMember = false
  private var members = 0
  private var finalOutcome: Outcome?
  /// Bytes decompressed before an error that did not fit in the caller's buffer, in reverse order.
  private var held: [UInt8] = []

  private static let inputSize = 64 * 1024

  init() {
    unsafe state = .allocate(capacity: 1)
    unsafe state.initialize(to: inflate_state())
    unsafe input = .allocate(byteCount: GzipDecompressor.inputSize, alignment: 64)
    unsafe isal_inflate_init(state)
    setInput(count: 0)
  }

  deinit {
    unsafe cisal_end(state)
    unsafe state.deallocate()
    unsafe input.deallocate()
  }

  /// Supplies the input bytes that format detection already consumed.
  ///
  /// Call this only before the first `read`, with at most one buffer of input.
  func prime(_ bytes: [UInt8]) {
    for (i, byte) in bytes.enumerated() { unsafe input[i] = byte }
    setInput(count: bytes.count)
  }

  /// Decompresses into `out`, reading the descriptor at `rawOffset` and advancing that offset.
  /// - Complexity: O(bytes produced and consumed)
  func read(
    _ out: UnsafeMutableRawBufferPointer, from descriptor: OpenFile, at rawOffset: inout Int64
  ) -> (count: Int, outcome: Outcome) {
    if let finalOutcome { return unsafe drainHeld(out[...], finalOutcome) }
    var produced = 0
    while produced < out.count {
      var ended = false
      do throws(SystemError) {
        if !insideMember, let outcome = try startMember(descriptor, &rawOffset) {
          return (produced, outcome)
        }
        if unsafe state.pointee.avail_in == 0 { ended = try refill(descriptor, &rawOffset) == 0 }
      } catch {
        return (produced, conclude(.failed(error)))
      }
      let capacity = min(out.count - produced, Int(UInt32.max / 2))
      unsafe state.pointee.next_out = out.baseAddress?.advanced(by: produced)
        .assumingMemoryBound(to: UInt8.self)
      unsafe state.pointee.avail_out = UInt32(capacity)
      let code = unsafe isal_inflate(state)
      let got = unsafe capacity - Int(state.pointee.avail_out)
      produced += got
      if code < 0 || code == ISAL_NEED_DICT {
        unsafe held = UnsafeBufferPointer(start: cisal_held(state), count: cisal_held_count(state))
          .reversed()
        let (more, outcome) = unsafe drainHeld(out[produced...], conclude(.corrupt))
        return (produced + more, outcome)
      }
      if unsafe state.pointee.block_state == ISAL_BLOCK_FINISH {
        insideMember = false
      } else if ended, got == 0 {
        return (produced, .starved)
      }
    }
    return (produced, .more)
  }

  /// Outputs the bytes decompressed before an error, and returns the error once none are left.
  private func drainHeld(
    _ out: Slice<UnsafeMutableRawBufferPointer>, _ verdict: Outcome
  ) -> (count: Int, outcome: Outcome) {
    var count = 0
    while unsafe count < out.count, let byte = held.popLast() {
      unsafe out.base[out.startIndex + count] = byte
      count += 1
    }
    return (count, held.isEmpty ? verdict : .more)
  }

  /// Skips padding and starts the next gzip member, or returns an outcome if there is none.
  private func startMember(_ descriptor: OpenFile, _ rawOffset: inout Int64) throws(SystemError)
    -> Outcome?
  {
    while true {
      while members > 0, unsafe state.pointee.avail_in > 0, unsafe state.pointee.next_in[0] == 0 {
        unsafe state.pointee.next_in += 1
        unsafe state.pointee.avail_in -= 1
      }
      let available = unsafe Int(state.pointee.avail_in)
      if available >= 2 { break }
      if try refill(descriptor, &rawOffset) > 0 { continue }
      if available == 0 { return members == 0 ? .starved : .end }
      return unsafe state.pointee.next_in[0] == 0x1F ? .starved : conclude(.corrupt)
    }
    guard unsafe state.pointee.next_in[0] == 0x1F, unsafe state.pointee.next_in[1] == 0x8B else {
      return conclude(.corrupt)
    }
    let next = unsafe state.pointee.next_in
    let available = unsafe state.pointee.avail_in
    unsafe isal_inflate_reset(state)
    unsafe state.pointee.next_in = next
    unsafe state.pointee.avail_in = available
    unsafe state.pointee.crc_flag = UInt32(ISAL_GZIP)
    members += 1
    insideMember = true
    return nil
  }

  /// Compacts and refills the input buffer, and returns the number of bytes read.
  private func refill(_ descriptor: OpenFile, _ rawOffset: inout Int64) throws(SystemError) -> Int {
    let left = unsafe Int(state.pointee.avail_in)
    if left > 0, let from = unsafe state.pointee.next_in, let to = unsafe input.baseAddress {
      unsafe to.copyMemory(from: from, byteCount: left)
    }
    let got = try unsafe SystemCalls.read(
      descriptor.number, at: descriptor.isSeekable ? rawOffset : nil,
      into: UnsafeMutableRawBufferPointer(rebasing: input[left...]))
    rawOffset += Int64(got)
    setInput(count: left + got)
    return got
  }

  /// Points the decompressor at the first `count` bytes of the input buffer.
  private func setInput(count: Int) {
    unsafe state.pointee.next_in = input.baseAddress?.assumingMemoryBound(to: UInt8.self)
    unsafe state.pointee.avail_in = UInt32(count)
  }

  /// Stores a final outcome, which all later reads return.
  private func conclude(_ outcome: Outcome) -> Outcome {
    finalOutcome = outcome
    return outcome
  }
}
