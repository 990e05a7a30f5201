import CBytes

/// Finds line feeds in bulk, because one call per line would cost as much as the search itself.
///
/// Audited: after the first search, `offsets` has space for `maxWindow` offsets, and no search covers more bytes than that.
@safe
public struct LineFeedScanner: ~Copyable, @unchecked Sendable {
  @usableFromInline var offsets: UnsafeMutablePointer<Int32>
  /// The index of the next buffered line feed to return; valid entries end at `count`.
  @usableFromInline var next = 0
  @usableFromInline var count = 0
  /// The offset up to which the bytes have been searched.
  @usableFromInline var until = 0
  /// The number of bytes that the next search covers.
  private var window = LineFeedScanner.minWindow

  /// The number of bytes that the first search for line feeds covers.
  ///
  /// It is small because only a line or two of a stack trace are needed.
  private static let minWindow = 512
  private static let maxWindow = 2_048

  /// Creates a scanner without allocating.
  public init() { unsafe offsets = LineFeedScanner.nowhere }

  deinit { if unsafe offsets != LineFeedScanner.nowhere { unsafe offsets.deallocate() } }

  /// A placeholder pointer that is never accessed.
  ///
  /// Allocation is deferred because every source has a framer from the start, and most sources are small.
  private static var nowhere: UnsafeMutablePointer<Int32> {
    unsafe UnsafeMutablePointer(bitPattern: 4096).unsafelyUnwrapped
  }

  /// Discards the buffered results and restarts the search at the given offset.
  public mutating func begin(at offset: Int) {
    next = 0
    count = 0
    until = offset
    window = LineFeedScanner.minWindow
  }

  /// Returns the index of the first line feed in `from..<to`, or `to` if there is none.
  ///
  /// `from` and `to` must not decrease between calls to `begin`.
  @inlinable @inline(__always)
  public mutating func first(in base: UnsafeRawPointer, from: Int, to: Int) -> Int {
    while true {
      while next < count {
        let offset = unsafe Int(offsets[next])
        next &+= 1
        // Earlier line feeds belong to blank lines that the caller skipped.
        if offset >= from { return offset }
      }
      guard until < to else { return to }
      unsafe search(base, from: from, to: to)
    }
  }

  @usableFromInline @inline(never)
  mutating func search(_ base: UnsafeRawPointer, from: Int, to: Int) {
    if unsafe offsets == LineFeedScanner.nowhere {
      unsafe offsets = .allocate(capacity: LineFeedScanner.maxWindow)
    }
    let start = max(from, until)
    let size = min(window, to - start)
    next = 0
    count =
      size > 0
      ? unsafe cbytes_line_feeds(base + start, size, Int32(truncatingIfNeeded: start), offsets) : 0
    until = start + max(size, 0)
    window = min(window * 2, LineFeedScanner.maxWindow)
  }
}
