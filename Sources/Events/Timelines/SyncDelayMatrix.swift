package import Primitives

/// How long DISTRO sends took to arrive, by sender and receiver: from `[DISTRO-START]` to the receipt (1.x: to the
/// datum line), on corrected time.
///
/// These figures are only displayed; no rule uses them.
package struct SyncDelayMatrix: Sendable {
  package struct Row: Sendable {
    package var from: NodeID
    /// The receiving node; none if its address has not been identified.
    package var to: NodeID
    /// The receiver's address as the sender writes it.
    package var address: NameID
    /// Sends that ended with `result: false`.
    package var failed = 0
    package var unfinished = 0
    /// The delays of the sends that arrived.
    package var delays = DelayHistogram()
    package var count: Int { delays.count }
    /// The periods of slow or failed sends, on the sender's clock.
    package var degradations: [SyncDegradation] = []
    var slowCount = 0

    /// The median delay of the sends that were not slow.
    package var usualMs: Int64 { delays.percentile(50 * (count - slowCount) / max(1, count)) }

    mutating func addSend(at time: Int64, delayMs: Int64) {
      delays.add(delayMs)
      guard delayMs >= SyncDegradation.slowMs else { return }
      slowCount += 1
      // The first sends after a start are slow in a healthy cluster too.
      if count > slowCount { degradations.record(.init(slowSendAt: time, delayMs: delayMs)) }
    }

    mutating func addFailure(at time: Int64) {
      failed += 1
      degradations.record(.init(failureAt: time))
    }
  }

  private var cells: [Row] = []
  /// Indices into `cells` by sender and receiver.
  ///
  /// Every send needs a lookup, and a large cluster has thousands of cells.
  private var cellIndices: ContiguousArray<IDMap<NameID, Int32>> = []

  private mutating func index(_ from: NodeID, _ address: NameID) -> Int {
    let sender = Int(from.rawValue)
    while cellIndices.count <= sender { cellIndices.append(IDMap()) }
    if let place = cellIndices[sender][address] { return Int(place) }
    cellIndices[sender][address] = Int32(cells.count)
    cells.append(Row(from: from, to: .none, address: address))
    return cells.count - 1
  }

  mutating func update(_ from: NodeID, _ address: NameID, _ change: (inout Row) -> Void) {
    change(&cells[index(from, address)])
  }

  /// Returns the sync statistics for each sender and receiver, merging those for several addresses of one receiver.
  /// - Complexity: O(rows · log rows)
  package func rows(_ names: NodeAddressMap) -> [Row] {
    var merged: [Row] = []
    var places: [[NodeID]: Int] = [:]
    for cell in cells {
      var row = cell
      row.to = names.node(of: cell.address) ?? .none
      if !row.to.isNone, let i = places[[row.from, row.to]] {
        merged[i].failed += row.failed
        merged[i].unfinished += row.unfinished
        merged[i].delays.merge(row.delays)
        merged[i].slowCount += row.slowCount
        for period in row.degradations { merged[i].degradations.record(period) }
      } else {
        places[[row.from, row.to]] = merged.count
        merged.append(row)
      }
    }
    return merged.sorted {
      ($0.from, $0.to.rawValue, $0.address.rawValue) < (
        $1.from, $1.to.rawValue, $1.address.rawValue
      )
    }
  }
}
