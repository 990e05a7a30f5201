import Primitives

extension RecordPairing {
  /// How long a send, receipt or request is kept for matching, in ms.
  ///
  /// A send and its receipt may be `reach` apart, and so may its START and END. While every node has plenty of pairs,
  /// the shorter `shortRetentionMs` applies. A larger clock jump makes pairs scarce, which restores the long retention, so
  /// the new offset is found with a delay.
  private var retentionMs: Int64 {
    state.isBounded && hadEnoughPairs
      ? max(RecordPairing.shortRetentionMs, 4 * state.recent) : RecordPairing.reach * 2 + 10_000
  }

  /// Stores a send, receipt or request, and returns its index in `rows` and that of the previous entry with the same
  /// lookup key (-1 if there is none).
  @discardableResult
  mutating func append(
    _ key: UInt64, at now: Int64, _ node: NodeID, _ peer: NameID, kind: PairingRecordKind,
    type: UInt8
  ) -> (number: Int, previous: Int) {
    expire(before: now - retentionMs)
    let number = rows.end
    recent = max(recent, rows.first)
    while recent < number, rows[recent].time < now - state.recent { recent += 1 }
    let previous = table.set(key, number + 1, dropping: rows.first) - 1
    // The END or receipt that follows soon will read the previous row too.
    if previous >= rows.first { rows.fetch(previous) }
    rows.append(
      Row(
        time: now, back: previous < 0 ? 0 : UInt32(clamping: number - previous), peer: peer,
        node: node, kind: kind, type: type))
    return (number, previous)
  }

  /// A cursor over the stored sends, receipts or requests that share a lookup key, newest first.
  struct PairingRecordCursor {
    /// The index in `rows` of the entry returned last.
    var number = -1
    private(set) var following: Int
    private let since: Int64
    private var left: Int

    init(_ key: UInt64, _ table: IntegerHashTable<Int>, since: Int64) {
      following = table.find(key) - 1
      self.since = since
      left = RecordPairing.maxRows
    }

    /// Starts at `previous`, the index of the entry that was the newest for its lookup key before the last append.
    init(from previous: Int, since: Int64) {
      following = previous
      self.since = since
      left = RecordPairing.maxRows - 1
    }

    /// Moves the cursor past its next entry, which the caller has already loaded as `row`.
    mutating func skip(_ row: Row) { if !advance(row) { following = -1 } }

    mutating func advance(_ row: Row) -> Bool {
      guard row.time >= since, left > 0 else { return false }
      number = following
      following = row.back == 0 ? -1 : following - Int(row.back)
      left -= 1
      return true
    }
  }

  /// Returns the cursor's next send, receipt or request, or nil at the end or at an index below `oldest`.
  @inline(__always)
  func next(_ walk: inout PairingRecordCursor, since oldest: Int = 0) -> Row? {
    guard walk.following >= max(rows.first, oldest) else { return nil }
    let row = rows[walk.following]
    return walk.advance(row) ? row : nil
  }

  /// Drops the sends, receipts and requests older than `limit`, counting sends without an END line as unfinished.
  private mutating func expire(before limit: Int64) {
    var number = rows.first
    while number < rows.end, rows[number].time < limit {
      if rows[number].kind == .open { countUnfinished(rows[number]) }
      number += 1
    }
    rows.drop(before: number)
  }

  /// Adds the delays of the sends matched since the last call to the sync matrix.
  ///
  /// `applied` is each node's clock correction, by id. `slack` is how far a receipt may lie outside its send, since the
  /// correction is only the midpoint of the bounds.
  mutating func countArrivals(applied: ContiguousArray<Int64>, slack: ContiguousArray<Int64>) {
    for place in arrivals.indices {
      let arrival = arrivals[place]
      // Prefetch, because these rows are up to a minute old and are accessed out of order.
      if place + 8 < arrivals.count {
        let coming = arrivals[place + 8].row
        if coming >= rows.first, coming < rows.end { rows.fetch(coming) }
      }
      let index = arrival.row
      guard index >= rows.first, index < rows.end, !rows[index].isCounted else { continue }
      let from = Int(arrival.from.rawValue)
      let to = Int(arrival.to.rawValue)
      let skew = applied[to] - applied[from]
      let tolerance = slack[to] + slack[from]
      let delay = Int64(arrival.sinceStart) - skew
      guard delay >= -tolerance, Int64(arrival.sinceEnd) - skew <= tolerance else { continue }
      rows[index].isCounted = true
      let sentAt = rows[index].time
      matrix.update(arrival.from, arrival.peer) { $0.addSend(at: sentAt, delayMs: delay) }
    }
    arrivals.removeAll(keepingCapacity: true)
  }

  /// At the end of the input, counts sends as unfinished if they began before `limit` and have no END line.
  mutating func finish(before limit: Int64) {
    for i in rows.indices where rows[i].kind == .open && rows[i].time < limit {
      countUnfinished(rows[i])
      rows[i].kind = .failed
    }
  }

  private mutating func countUnfinished(_ send: Row) {
    matrix.update(send.node, send.peer) { $0.unfinished += 1 }
  }
}
