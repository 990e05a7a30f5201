import Primitives

/// A loser tree that finds the source with the earliest next event.
///
/// Replacing the winner takes one comparison per level, where a heap needs two (Knuth, The Art of Computer Programming,
/// volume 3, 5.4.1).
///
///     entries:  0   1   2   3   4        node n compares nodes 2n and 2n + 1;
///     nodes:    5   6   7   8   9        the leaves are the entries themselves
///               └ 2 ┘   └ 3 ┘ ┌ 4 …
///
/// A source with no event ready has a blocked entry with the earliest time that it could still produce. The merge waits
/// while such an entry is the earliest.
struct LoserTree: Sendable {
  /// The sort key of one source's next event.
  struct Entry: Sendable {
    /// Time and tie-breaker packed into one integer, to avoid a second unpredictable branch.
    fileprivate var order: UInt128
    /// Index of the source.
    var line: Int32
    /// Whether the source has no event ready, so that `key` is only the earliest time that its next event can have.
    var blocked: Bool
    /// The index of the loser at the tree node that has this entry's index; unrelated to the entry's other fields.
    fileprivate var loser: Int32 = 0

    /// The entry's time in ms.
    @inline(__always)
    var key: Int64 { Int64(bitPattern: UInt64(truncatingIfNeeded: order >> 64) ^ Entry.sign) }

    @inline(__always)
    func precedes(_ other: Entry) -> Bool { order < other.order }

    private static let sign: UInt64 = 1 << 63

    /// Returns a placeholder for a source whose next event cannot be earlier than `key`.
    static func blocked(until key: Int64, line: Int32) -> Entry {
      Entry(key: key, tie: 0, line: line, blocked: true)
    }

    /// Creates an entry; `tie` orders equal times, and is 0 for a blocked entry so that equal times wait for it.
    @inline(__always)
    init(key: Int64, tie: UInt64, line: Int32, blocked: Bool) {
      order = UInt128(UInt64(bitPattern: key) ^ Entry.sign) << 64 | UInt128(tie)
      self.line = line
      self.blocked = blocked
    }
  }

  private var entries: ContiguousArray<Entry> = []
  /// The winner at each tree node while the tree is built.
  ///
  /// Reused to avoid allocations.
  private var winners: ContiguousArray<Int32> = []
  /// The index of the earliest entry.
  private var first = 0

  var root: Entry? {
    @inline(__always) get { entries.isEmpty ? nil : entries[first] }
  }

  /// Returns the earliest entry after the root, or `limit` if that is earlier.
  @inline(__always)
  func runnerUp(or limit: Entry) -> Entry {
    // The second entry can only have lost against the first.
    var best = limit
    var node = (entries.count &+ first) &>> 1
    while node > 0 {
      let other = entries[Int(entries[node].loser)]
      if other.precedes(best) { best = other }
      node &>>= 1
    }
    return best
  }

  mutating func removeAll() { entries.removeAll(keepingCapacity: true) }

  /// Appends an entry; the tree must be rebuilt before its root is read.
  mutating func append(_ entry: Entry) { entries.append(entry) }

  /// Builds the tree from the appended entries.
  mutating func order() {
    let count = entries.count
    if winners.count < count * 2 { winners = ContiguousArray(repeating: 0, count: count * 2) }
    for i in 0..<count { winners[count + i] = Int32(i) }
    for node in stride(from: count - 1, to: 0, by: -1) {
      let a = winners[node * 2]
      let b = winners[node * 2 + 1]
      let isLater = entries[Int(b)].order < entries[Int(a)].order
      winners[node] = isLater ? b : a
      entries[node].loser = isLater ? a : b
    }
    first = count > 1 ? Int(winners[1]) : 0
  }

  /// Replaces the earliest entry with its source's next one, and finds the new earliest entry.
  /// - Complexity: O(log sources)
  mutating func replaceRoot(_ entry: Entry) {
    var winner = first
    // Bounds checks would double the cost. Building the tree stored a valid loser index at every inner node.
    unsafe entries.withUnsafeMutableBufferPointer { entries in
      unsafe entries[winner].order = entry.order
      unsafe entries[winner].line = entry.line
      unsafe entries[winner].blocked = entry.blocked
      var node = (entries.count &+ winner) &>> 1
      var order = entry.order
      while node > 0 {
        let other = unsafe Int(entries[node].loser)
        let others = unsafe entries[other].order
        // Use masks: the comparison is unpredictable, and a conditional would compile to a branch (Swift 6.3).
        let change = (winner ^ other) & (others < order ? -1 : 0)
        unsafe entries[node].loser = Int32(truncatingIfNeeded: other ^ change)
        winner ^= change
        order = others < order ? others : order
        node &>>= 1
      }
    }
    first = winner
  }
}
