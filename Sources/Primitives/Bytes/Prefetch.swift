public import CBytes

/// Prefetch hints for the CPU cache.
///
/// Without them, analysing a busy cluster took 15 % longer.
public enum Prefetch {
  /// Prefetches the cache line at `address`, which need not be valid.
  @inline(__always)
  public static func read(_ address: UnsafeRawPointer) { unsafe cbytes_prefetch(address) }

  /// Prefetches for writing the cache line `count` bytes after `address`, which need not be valid.
  ///
  /// A store that misses the cache delays later stores, and the core stalls once a few dozen are queued. Baseline
  /// x86-64 has no write hint and uses a read hint, which is equivalent unless another core holds the line.
  @inlinable @inline(__always)
  public static func write(_ address: UnsafeRawPointer, offset count: Int = 0) {
    unsafe cbytes_prefetch_for_write(address, count)
  }

  /// Prefetches for writing the memory two cache lines past the end of a growing array.
  ///
  /// The array is `inout` only to avoid a retain and release (Swift 6.3).
  @inlinable @inline(__always)
  public static func spareCapacity<Element>(of elements: inout ContiguousArray<Element>) {
    unsafe elements.withUnsafeBufferPointer {
      guard let base = $0.baseAddress else { return }
      unsafe write(UnsafeRawPointer(base + $0.count), offset: 128)
    }
  }

  /// Prefetches the first cache line of an array element; does nothing if `index` is out of bounds.
  ///
  /// The array is `inout` only to avoid reference counting, which took 7 % of an analysis.
  @inline(__always)
  package static func read<Element>(_ index: Int, of elements: inout [Element]) {
    unsafe elements.withUnsafeBufferPointer { unsafe read(index, of: $0) }
  }

  /// Prefetches the first cache line of a buffer element; does nothing if `index` is out of bounds.
  @inlinable @inline(__always)
  public static func read<Element>(_ index: Int, of elements: UnsafeBufferPointer<Element>) {
    guard UInt(bitPattern: index) < UInt(bitPattern: elements.count),
      let base = elements.baseAddress
    else { return }
    unsafe read(UnsafeRawPointer(base + index))
  }
}
