/// Computes bounds on each node's clock offset from the offset intervals between pairs of nodes.
///
/// Each interval (edge) is two difference constraints, which shortest paths tighten as far as possible
/// (Floyd–Warshall). If edges contradict each other, the one supported by the fewest record matches is dropped.
struct ClockOffsetSolver: Sendable {
  private let slots: Int
  /// The upper bound of clock(j) − clock(i) in ms, stored at index `i * slots + j`.
  private var upperBounds: ContiguousArray<Int64>
  private(set) var edges: [ClockOffsetVotes.NodePairClockOffset]

  private static let unknown = Int64.max / 4

  /// - Complexity: O(nodes³), times the number of contradicting edges
  init(slots: Int, edges: [ClockOffsetVotes.NodePairClockOffset]) {
    self.slots = slots
    self.edges = edges.filter { edge in
      !edge.isDoubtful || ClockOffsetSolver.agrees(edge, with: edges)
    }
    upperBounds = []
    while !solve() {
      // Drop the edge with the fewest votes. On a tie drop the last, to keep the edges of the first nodes.
      var weakest = 0
      for i in self.edges.indices where self.edges[i].votes <= self.edges[weakest].votes {
        weakest = i
      }
      self.edges.remove(at: weakest)
    }
  }

  /// Whether the clock offset between two nodes is confirmed by their offsets from a third node.
  private static func agrees(
    _ edge: ClockOffsetVotes.NodePairClockOffset, with edges: [ClockOffsetVotes.NodePairClockOffset]
  ) -> Bool {
    edges.contains { one in
      guard let third = other(end: edge.first, of: one), third != edge.second,
        let two = edges.first(where: { other(end: third, of: $0) == edge.second })
      else { return false }
      let a = bounds(one, from: edge.first)
      let b = bounds(two, from: third)
      return a.low + b.low <= edge.high && a.high + b.high >= edge.low
    }
  }

  private static func other(end: Int, of edge: ClockOffsetVotes.NodePairClockOffset) -> Int? {
    edge.first == end ? edge.second : edge.second == end ? edge.first : nil
  }

  /// Returns the offset interval between two nodes as the other node's clock minus that of `node`.
  private static func bounds(_ edge: ClockOffsetVotes.NodePairClockOffset, from node: Int) -> (
    low: Int64, high: Int64
  ) {
    edge.first == node ? (edge.low, edge.high) : (-edge.high, -edge.low)
  }

  private mutating func solve() -> Bool {
    upperBounds = ContiguousArray(repeating: ClockOffsetSolver.unknown, count: slots * slots)
    for i in 0..<slots { upperBounds[i * slots + i] = 0 }
    for edge in edges {
      upperBounds[edge.first * slots + edge.second] = edge.high
      upperBounds[edge.second * slots + edge.first] = -edge.low
    }
    guard !edges.isEmpty else { return true }
    for k in 0..<slots {
      for i in 0..<slots where upperBounds[i * slots + k] < ClockOffsetSolver.unknown {
        for j in 0..<slots where upperBounds[k * slots + j] < ClockOffsetSolver.unknown {
          let through = upperBounds[i * slots + k] + upperBounds[k * slots + j]
          if through < upperBounds[i * slots + j] { upperBounds[i * slots + j] = through }
        }
      }
      // Stop at the first contradiction; otherwise the bounds would double with every node and overflow.
      for i in 0..<slots where upperBounds[i * slots + i] < 0 { return false }
    }
    return true
  }

  private func connected(_ a: Int, _ b: Int) -> Bool {
    a != b && upperBounds[a * slots + b] < ClockOffsetSolver.unknown
  }

  /// Chooses the reference node: the one nearest the median clock in the largest connected group.
  ///
  /// Ties go to the lowest id. Returns nil if there are no edges.
  /// - Complexity: O(nodes²)
  func reference() -> Int? {
    let groups = (0..<slots).map { node in
      (0..<slots).filter { $0 == node || connected(node, $0) }
    }
    guard let best = groups.max(by: { $0.count < $1.count }), best.count > 1 else { return nil }
    let anchor = best[0]
    // Twice the midpoint of each node's bounds relative to the first node, to avoid fractions.
    let offsets = best.map { node in
      node == anchor ? 0 : upperBounds[anchor * slots + node] - upperBounds[node * slots + anchor]
    }
    let ordered = offsets.sorted()
    let median = ordered[(ordered.count - 1) / 2] + ordered[ordered.count / 2]
    let distances: [Int64] = offsets.map { abs($0 * 2 - median) }
    return zip(best, distances).min { $0.1 < $1.1 }?.0
  }

  /// Returns each node's clock bounds relative to `reference`, with nil for nodes that are not connected to it.
  func bounds(reference: Int) -> ContiguousArray<ClockOffsetBounds?> {
    var result = ContiguousArray<ClockOffsetBounds?>(repeating: nil, count: slots)
    for node in 0..<slots {
      if node == reference {
        result[node] = ClockOffsetBounds(
          low: 0, high: 0, applied: 0, pairs: Int32(clamping: votes(node)))
        continue
      }
      guard connected(reference, node) else { continue }
      let high = upperBounds[reference * slots + node]
      let low = -upperBounds[node * slots + reference]
      let direct = edges.first {
        ($0.first == node && $0.second == reference) || ($0.first == reference && $0.second == node)
      }
      var bounds = ClockOffsetBounds(
        low: Int32(clamping: low), high: Int32(clamping: high),
        applied: Int32(clamping: (low + high) / 2),
        pairs: Int32(clamping: direct?.votes ?? votes(node)))
      // Slow requests give bounds so wide that their middle is no evidence.
      if !bounds.showsSkew, abs(Int64(bounds.applied)) > ClockOffsetVotes.maxSyncedOffsetMs {
        bounds.applied = min(max(0, bounds.low), bounds.high)
      }
      result[node] = bounds
    }
    return result
  }

  /// Returns the highest number of record matches that support an offset between this node and any other.
  private func votes(_ node: Int) -> Int {
    edges.filter { $0.first == node || $0.second == node }.map(\.votes).max() ?? 0
  }
}

/// Bounds on a node's clock offset from the reference node, in ms; positive means that the node is ahead.
package struct ClockOffsetBounds: Sendable, Equatable {
  package var low: Int32
  package var high: Int32
  /// The correction in use: subtracting it from the node's timestamps gives reference time.
  package var applied: Int32
  /// The number of record pairs that support these bounds.
  package var pairs: Int32
  package init(low: Int32, high: Int32, applied: Int32, pairs: Int32) {
    self.low = low
    self.high = high
    self.applied = applied
    self.pairs = pairs
  }

  /// The smallest difference to report, in ms, beyond the uncertainty of the estimate.
  private static let minSkewMs = OwnDuration.milliseconds(200)

  /// The part of the difference that is certain, in ms; negative if the bounds include zero.
  package var certainMs: Int64 { max(Int64(low), -Int64(high)) }
  package var showsSkew: Bool { certainMs >= Self.minSkewMs }
}
