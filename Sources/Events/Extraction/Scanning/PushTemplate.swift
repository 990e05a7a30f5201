import Primitives

/// A matched push, from which the pushes of the same change to other subscribers are read without the matcher.
///
///     [PUSH-SUCC] 31ms, all delay time 554ms, SLA 554ms, Service{…}, originalSize=5, DataSize=5, target=10.78.15.104
///     └─ delays ────────────────────────────────────┘└─ shared ────────────────────────────────────────┘└─ target ─┘
///
/// It is valid within one batch, and only for the built-in patterns, which accept any delays and any target.
struct PushTemplate {
  /// The parts in which a later push differs from the template.
  struct Repeat {
    var ms: Int64
    var totalMs: Int64
    var target: ByteRange
  }

  /// The bytes that must be readable from the start of a message, enough for the longest accepted delays.
  private static var delaysCount: Int { 64 }
  /// The longest accepted target, enough for any IPv4 address.
  private static var maxTargetCount: Int { 16 }

  let pattern: Int32
  /// The index of the push in `ScannedBatch.drafts`.
  let draft: Int
  private let shared: ByteRange

  /// Creates a template from a matched message, or returns nil if it has another form.
  init?(pattern: Int32, draft: Int, message: ByteRange, target: ByteRange, in buffer: Span<UInt8>) {
    guard target.end == message.end, let delays = Self.delays(message, in: buffer),
      delays.end < Int(target.start)
    else { return nil }
    self.pattern = pattern
    self.draft = draft
    shared = ByteRange(delays.end, Int(target.start))
  }

  /// Reads a later message of the batch, or returns nil if the matcher must decide.
  @inline(__always)
  func read(_ message: ByteRange, in buffer: Span<UInt8>) -> Repeat? {
    guard let delays = Self.delays(message, in: buffer) else { return nil }
    let target = ByteRange(delays.end &+ shared.count, Int(message.end))
    guard !target.isEmpty, Int(target.start) &+ Self.maxTargetCount <= buffer.count else {
      return nil
    }
    let isRepeat = unsafe buffer.withUnsafeBytes { raw in
      guard let base = raw.baseAddress else { return false }
      return unsafe ByteSearch.first(below: 0x21, of16: base + Int(target.start)) >= target.count
        && PackedBytes.equal(base + Int(shared.start), base + delays.end, count: shared.count)
    }
    guard isRepeat else { return nil }
    return Repeat(ms: delays.ms, totalMs: delays.totalMs, target: target)
  }

  @inline(__always)
  private static func delays(_ message: ByteRange, in buffer: Span<UInt8>) -> (
    ms: Int64, totalMs: Int64, end: Int
  )? {
    guard message.count >= delaysCount, Int(message.end) <= buffer.count else { return nil }
    return unsafe buffer.withUnsafeBytes { raw in
      var at = Int(message.start)
      guard let base = raw.baseAddress,
        let ms = unsafe number(after: "[PUSH-SUCC] ", base, &at),
        let totalMs = unsafe number(after: "ms, all delay time ", base, &at),
        unsafe number(after: "ms, SLA ", base, &at) != nil
      else { return nil }
      return (ms, totalMs, at)
    }
  }

  /// Consumes `text` and a number of up to seven digits.
  @inline(__always)
  private static func number(after text: StaticString, _ base: UnsafeRawPointer, _ at: inout Int)
    -> Int64?
  {
    guard unsafe PackedBytes.equal(base + at, text.utf8Start, count: text.utf8CodeUnitCount) else {
      return nil
    }
    at &+= text.utf8CodeUnitCount
    let word = unsafe PackedBytes.whole(base, at: at)
    let count = Digits.count(word)
    at &+= count
    return count > 0 && count < 8 ? Digits.value(word, count: count) : nil
  }
}
