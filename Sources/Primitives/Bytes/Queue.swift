/// A FIFO queue of trivial values, stored in blocks of 2^`bits` elements.
///
/// Appending and dropping never move elements, and memory use follows the current size rather than the peak.
///
/// Elements are indexed by a sequence number that counts from 0 over the queue's whole life, so an index stays valid
/// when older elements are dropped.
///
///     dropped │ first … block │ block │ block … end
///
/// The queue is a copy-on-write value type. Reads use raw pointers; nested arrays took three times as long.
///
/// Audited: `table` belongs to `storage`, whose blocks hold initialised elements for the numbers from `origin` up to
/// `stop`. One comparison checks that a number is in this range.
@safe
public struct Queue<let bits: Int, Element: BitwiseCopyable> {
  /// The blocks of a queue, shared between copies until one is mutated.
  @safe @usableFromInline
  final class Storage {
    @usableFromInline var table: UnsafeMutablePointer<UnsafeMutablePointer<Element>>
    @usableFromInline var capacity: Int
    /// The number of blocks in use.
    @usableFromInline var count = 0
    /// A dropped block, kept for reuse.
    @usableFromInline var spare: UnsafeMutablePointer<Element>?

    @usableFromInline
    init(capacity: Int) {
      self.capacity = capacity
      unsafe table = UnsafeMutablePointer.allocate(capacity: capacity)
    }

    deinit {
      for i in 0..<count { unsafe Storage.free(table[i]) }
      if let spare = unsafe spare { unsafe Storage.free(spare) }
      unsafe table.deallocate()
    }

    /// Appends a block.
    func extend() {
      if count == capacity {
        let wider = UnsafeMutablePointer<UnsafeMutablePointer<Element>>.allocate(
          capacity: capacity * 2)
        unsafe wider.update(from: table, count: count)
        unsafe table.deallocate()
        unsafe table = wider
        capacity *= 2
      }
      unsafe table[count] = spare ?? Storage.allocateBlock()
      unsafe spare = nil
      count += 1
    }

    /// Removes the given number of blocks from the front.
    func drop(_ whole: Int) {
      for i in 0..<whole {
        if let spare = unsafe spare { unsafe Storage.free(spare) }
        unsafe spare = table[i]
      }
      count -= whole
      unsafe table.update(from: table + whole, count: count)
    }

    private static var size: Int { MemoryLayout<Element>.stride << bits }

    /// Allocates one block, aligned to a cache line.
    ///
    /// It aligns manually and stores the original pointer after the block. Aligned allocations do not reuse freed
    /// blocks in glibc 2.36, which cost 6 MiB of 58.
    private static func allocateBlock() -> UnsafeMutablePointer<Element> {
      let memory = UnsafeMutableRawPointer.allocate(byteCount: size + 64, alignment: 16)
      let first = unsafe memory.alignedUp(toMultipleOf: 64)
      unsafe (first + size).storeBytes(of: memory, as: UnsafeMutableRawPointer.self)
      return unsafe first.bindMemory(to: Element.self, capacity: 1 << bits)
    }

    private static func free(_ piece: UnsafeMutablePointer<Element>) {
      let memory = unsafe (UnsafeMutableRawPointer(piece) + size).loadUnaligned(
        as: UnsafeMutableRawPointer.self)
      unsafe memory.deallocate()
    }

    /// Returns a deep copy of the blocks.
    func copy() -> Storage {
      let other = Storage(capacity: capacity)
      for i in 0..<count {
        other.extend()
        unsafe other.table[i].update(from: table[i], count: 1 << bits)
      }
      return other
    }
  }

  @usableFromInline var storage: Storage
  @usableFromInline var table: UnsafeMutablePointer<UnsafeMutablePointer<Element>>
  /// The sequence number at which the first block starts; a multiple of the block size.
  @usableFromInline var origin = 0
  /// The first sequence number beyond the allocated blocks.
  @usableFromInline var limit = 0
  @usableFromInline var start = 0
  @usableFromInline var stop = 0

  @inlinable @inline(__always) static var mask: Int { (1 &<< bits) &- 1 }

  /// An empty queue.
  public init() {
    storage = Storage(capacity: 2)
    unsafe table = storage.table
  }

  /// The sequence number of the oldest element; equals `end` if the queue is empty.
  @inlinable public var first: Int { start }
  /// The sequence number of the next element to be appended.
  @inlinable public var end: Int { stop }

  /// Returns a pointer to the element with the given sequence number.
  @inlinable @inline(__always)
  func address(_ number: Int) -> UnsafeMutablePointer<Element> {
    let position = number &- origin
    precondition(UInt(bitPattern: position) < UInt(bitPattern: stop &- origin))
    return unsafe table[position &>> bits] + (position & Queue.mask)
  }

  /// Copies the storage if it is shared with another queue.
  @inlinable @inline(__always)
  mutating func makeUnique() {
    if !isKnownUniquelyReferenced(&storage) { unshare() }
  }

  @usableFromInline @inline(never)
  mutating func unshare() {
    storage = storage.copy()
    unsafe table = storage.table
  }

  @usableFromInline @inline(never)
  mutating func extend() {
    storage.extend()
    unsafe table = storage.table
    limit += 1 << bits
  }

  /// The element with the given sequence number, which must be in the queue.
  @inlinable
  public subscript(_ number: Int) -> Element {
    @inline(__always) get { unsafe address(number).pointee }
    @inline(__always)
    _modify {
      makeUnique()
      yield unsafe &address(number).pointee
    }
  }

  /// Appends an element.
  @inlinable @inline(__always)
  public mutating func append(_ element: Element) {
    makeUnique()
    if stop == limit { extend() }
    let position = stop &- origin
    let memory = unsafe table[position &>> bits] + (position & Queue.mask)
    unsafe memory.initialize(to: element)
    unsafe Prefetch.write(UnsafeRawPointer(memory + 1), offset: 128)
    stop &+= 1
  }

  /// Appends `count` elements, calling `element` with each offset in `0..<count`.
  @inlinable
  public mutating func append(_ count: Int, _ element: (Int) -> Element) {
    makeUnique()
    var done = 0
    while done < count {
      if stop == limit { extend() }
      let position = stop &- origin
      let part = Swift.min(count &- done, (1 &<< bits) &- (position & Queue.mask))
      let memory = unsafe table[position &>> bits] + (position & Queue.mask)
      for i in 0..<part {
        unsafe Prefetch.write(memory + i, offset: 8 &* MemoryLayout<Element>.stride)
        unsafe (memory + i).initialize(to: element(done &+ i))
      }
      stop &+= part
      done &+= part
    }
  }

  /// Appends a range of a buffer's elements.
  @inlinable @inline(__always)
  public mutating func append(_ row: borrowing ReusableBuffer<Element>, _ range: Range<Int>) {
    append(row, row, range) { one, _ in one }
  }

  /// Appends `element(a[i], b[i])` for each index in `range`.
  @inlinable @inline(__always)
  public mutating func append<A, B>(
    _ a: borrowing ReusableBuffer<A>, _ b: borrowing ReusableBuffer<B>, _ range: Range<Int>,
    _ element: (A, B) -> Element
  ) {
    precondition(range.upperBound <= a.count && range.upperBound <= b.count)
    let ones = unsafe a.storage + range.lowerBound
    let others = unsafe b.storage + range.lowerBound
    append(range.count) { i in
      // The buffers may have left the CPU cache. Prefetch the second, whose elements are larger.
      unsafe Prefetch.read(UnsafeRawPointer(others + i) + 512)
      return unsafe element(ones[i], others[i])
    }
  }

  /// Prefetches an element, which must be in the queue and span at most two cache lines.
  @inlinable @inline(__always)
  public func fetch(_ number: Int) {
    let element = unsafe UnsafeRawPointer(address(number))
    unsafe Prefetch.read(element)
    // An element whose size divides 64 never crosses a cache line.
    if 64 % MemoryLayout<Element>.stride != 0 {
      unsafe Prefetch.read(element + (MemoryLayout<Element>.size - 1))
    }
  }

  /// Calls `body` to mutate each element in `range`, until it returns false.
  @inlinable @inline(__always)
  public mutating func change(_ range: Range<Int>, _ body: (Int, inout Element) -> Bool) {
    guard !range.isEmpty else { return }
    makeUnique()
    for number in range {
      let element = unsafe address(number)
      // The address may be past the block, which is harmless for a prefetch.
      unsafe Prefetch.read(
        UnsafeRawPointer(element).advanced(by: 24 &* MemoryLayout<Element>.stride))
      guard unsafe body(number, &element.pointee) else { return }
    }
  }

  /// Drops the elements before the given sequence number.
  /// - Complexity: O(blocks) if whole blocks are freed, otherwise O(1)
  @inlinable @inline(__always)
  public mutating func drop(before number: Int) {
    guard number > start else { return }
    start = Swift.min(number, stop)
    if (start &- origin) &>> bits > 0 { dropBlocks() }
  }

  @usableFromInline @inline(never)
  mutating func dropBlocks() {
    makeUnique()
    let whole = Swift.min((start - origin) >> bits, storage.count)
    storage.drop(whole)
    origin += whole << bits
  }

  /// Removes a range of elements and renumbers the following ones.
  /// - Complexity: O(elements after the range)
  public mutating func remove(_ range: Range<Int>) {
    guard !range.isEmpty else { return }
    makeUnique()
    var to = range.lowerBound
    for from in range.upperBound..<end {
      unsafe address(to).pointee = address(from).pointee
      to += 1
    }
    stop -= range.count
  }
}

// The storage is mutated only while uniquely referenced, and the elements are trivial.
extension Queue: @unchecked Sendable where Element: Sendable {}

/// Elements are indexed by sequence number, oldest first.
extension Queue: RandomAccessCollection {
  /// The number of the oldest element held.
  @inlinable public var startIndex: Int { start }
  /// The number the next element gets.
  @inlinable public var endIndex: Int { stop }
}
