import Glibc

/// A growable, uniquely owned buffer of trivial values, reused to pass batches between stages.
///
/// It manages its own memory because `Array` checks for uniqueness on every append.
///
/// Audited: `storage` holds `capacity` initialised elements, every index is checked, and elements need no destruction.
@safe
public struct ReusableBuffer<Element: BitwiseCopyable>: ~Copyable {
  @usableFromInline var storage: UnsafeMutablePointer<Element>
  @usableFromInline var capacity: Int
  @usableFromInline var used = 0

  /// The prefetch distance for writes, in bytes after the last element.
  ///
  /// Another core may have read that memory since the last write.
  @usableFromInline static var ahead: Int { 256 }

  /// Creates an empty buffer.
  public init() {
    capacity = 64
    unsafe storage = ReusableBuffer.allocate(64)
  }

  /// Allocates zeroed memory for `capacity` elements, aligned to a cache line.
  private static func allocate(_ capacity: Int) -> UnsafeMutablePointer<Element> {
    let count = capacity * MemoryLayout<Element>.stride
    let memory = UnsafeMutableRawPointer.allocate(byteCount: count, alignment: 64)
    unsafe memset(memory, 0, count)
    return unsafe memory.bindMemory(to: Element.self, capacity: capacity)
  }

  deinit { unsafe storage.deallocate() }

  /// Number of elements.
  @inlinable @inline(__always) public var count: Int { used }

  /// Appends an element.
  @inlinable @inline(__always)
  public mutating func append(_ element: Element) {
    if used == capacity { grow() }
    unsafe (storage + used).initialize(to: element)
    used &+= 1
  }

  /// Appends an element for the caller to fill in place, and returns its index.
  ///
  /// The element holds zeros or stale data from earlier use.
  @inlinable @inline(__always)
  public mutating func extend() -> Int {
    if used == capacity { grow() }
    used &+= 1
    // An element may span two cache lines.
    unsafe Prefetch.write(UnsafeRawPointer(storage + used), offset: ReusableBuffer.ahead)
    unsafe Prefetch.write(UnsafeRawPointer(storage + used), offset: ReusableBuffer.ahead + 64)
    return used &- 1
  }

  /// Removes the last element without clearing its memory.
  ///
  /// The buffer must not be empty.
  @inlinable @inline(__always)
  public mutating func removeLast() {
    precondition(used > 0)
    used &-= 1
  }

  /// The element at `index`, in place.
  @inlinable
  public subscript(_ index: Int) -> Element {
    @inline(__always) _read {
      precondition(UInt(bitPattern: index) < UInt(bitPattern: used))
      yield unsafe storage[index]
    }
    @inline(__always) _modify {
      precondition(UInt(bitPattern: index) < UInt(bitPattern: used))
      yield unsafe &storage[index]
    }
  }

  /// Prefetches the element at `index`; an index out of bounds is harmless.
  @inlinable @inline(__always)
  public func fetch(_ index: Int) {
    unsafe Prefetch.read(
      UnsafeRawPointer(storage).advanced(by: index &* MemoryLayout<Element>.stride))
  }

  /// Removes all elements and keeps the capacity.
  @inlinable @inline(__always) public mutating func removeAll() { used = 0 }

  @usableFromInline @inline(never)
  mutating func grow() {
    // Grow by half: with doubling, many buffers that just exceed their capacity would use twice the memory they need.
    let more = capacity + capacity / 2
    let wider = unsafe ReusableBuffer.allocate(more)
    unsafe wider.update(from: storage, count: used)
    unsafe storage.deallocate()
    unsafe storage = wider
    capacity = more
  }
}

// The buffer has a single owner and is the only way to reach its elements.
extension ReusableBuffer: @unchecked Sendable where Element: Sendable {}
