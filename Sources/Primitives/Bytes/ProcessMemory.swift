import CBytes

/// Tunes the process's memory allocator and stack.
public enum ProcessMemory {
  /// Makes all new threads share one malloc arena, and returns whether that succeeded.
  ///
  /// With one arena per thread, memory freed by one thread stays unused while another allocates more (mallopt(3),
  /// `M_ARENA_MAX`).
  @discardableResult
  public static func share() -> Bool { cbytes_share_heap() == 1 }

  /// Requests huge pages for the first `megabytes` of the heap, and returns false if the kernel lacks them.
  ///
  /// Randomly accessed tables (names, heartbeats, pairs) span thousands of small pages, and TLB misses took 3 % of an
  /// analysis. Unused memory costs nothing beyond the remainder of the last page.
  @discardableResult
  public static func widen(megabytes: Int) -> Bool {
    cbytes_widen_heap(megabytes << 20, 1 << 20) == 1
  }

  /// Returns free heap pages to the system.
  /// - Complexity: O(pages of the heap), some milliseconds
  public static func trim() { cbytes_trim_heap() }

  /// Reserves a megabyte of address space for the stack, and returns false if the system refuses.
  ///
  /// A stack that fails to grow later would kill the process silently, without calling the `whenExhausted` handler.
  public static func widenStack() -> Bool { cbytes_widen_stack() == 1 }

  /// Sets the handler for a failed allocation, which must exit the process without allocating.
  public static func whenExhausted(_ end: @escaping @convention(c) () -> Void) {
    cbytes_when_exhausted(end)
  }
}
