/// The clock corrections of all nodes over time, in periods of 60 s of uncorrected time.
///
/// The conversion is monotonic for each node, even where the correction changes: a timestamp never maps to a time
/// before the end of the previous period.
struct ClockCorrections: Sendable {
  private struct NodeCorrection: Sendable {
    var bound: ClockOffsetBounds?
    var applied: Int64 = 0
    var floor = Int64.min
  }
  private struct CorrectionPeriod: Sendable {
    var from: Int64
    var nodes: ContiguousArray<NodeCorrection>
  }

  private var pieces: ContiguousArray<CorrectionPeriod> = []
  /// The index of the oldest clock correction period still stored.
  private var firstNumber = 0
  private var nodeSlots: Int { configured.count }
  /// The correction given with `--clock`, by node id.
  private var configured: ContiguousArray<Int32?>

  /// The last bounds that each node had; their correction stays in use when no pairs follow.
  private(set) var latest: [Int: ClockOffsetBounds] = [:]
  /// The bounds of each node's largest correction, with the end of the last period that had it.
  private(set) var largest: [Int: (bound: ClockOffsetBounds, until: Int64)] = [:]

  /// The time before which every timestamp has a correction period.
  private(set) var closedUntil = Int64.min

  init(configured: ContiguousArray<Int32?>) {
    self.configured = configured
  }

  /// Adds a node with the next id; `fixed` is its correction from `--clock`.
  mutating func addNode(configured fixed: Int32?) {
    configured.append(fixed)
    let bound = fixed.map { ClockOffsetBounds(low: $0, high: $0, applied: $0, pairs: 0) }
    for i in pieces.indices {
      pieces[i].nodes.append(NodeCorrection(bound: bound, applied: Int64(fixed ?? 0)))
    }
  }

  /// Returns the correction in ms that a node gets in the next period if it has these bounds.
  func applied(_ node: Int, given bound: ClockOffsetBounds?) -> Int64 {
    (configured[node] ?? bound?.applied).map { Int64($0) } ?? pieces.last?.nodes[node].applied ?? 0
  }

  /// The index of the newest clock correction period, or -1 if there is none.
  var newest: Int { firstNumber + pieces.count - 1 }
  var count: Int { pieces.count }

  /// Appends a clock correction period that runs from the end of the previous period to `until`.
  mutating func close(until: Int64, bounds: ContiguousArray<ClockOffsetBounds?>) {
    let from = closedUntil
    var piece = CorrectionPeriod(from: from, nodes: [])
    var differs = pieces.isEmpty
    for node in 0..<nodeSlots {
      var part = NodeCorrection()
      let before = pieces.last?.nodes[node]
      if let fixed = configured[node] {
        part.bound = ClockOffsetBounds(low: fixed, high: fixed, applied: fixed, pairs: 0)
      } else {
        part.bound = bounds[node]
      }
      // Without record pairs, the last correction stays in use but has no bounds.
      part.applied = applied(node, given: part.bound)
      if let before {
        part.floor = ClockCorrections.floor(after: before, at: from, applied: part.applied)
        if before.bound != part.bound { differs = true }
      }
      if let bound = part.bound ?? latest[node] { record(bound, of: node, until: until) }
      piece.nodes.append(part)
    }
    if differs { pieces.append(piece) }
    closedUntil = until
  }

  private mutating func record(_ bound: ClockOffsetBounds, of node: Int, until: Int64) {
    latest[node] = bound
    guard bound.applied.magnitude >= largest[node]?.bound.applied.magnitude ?? 0 else { return }
    largest[node] = (bound, until)
  }

  /// Returns the lowest corrected time allowed in a period that starts at `from`, so that time never goes backward.
  private static func floor(after before: NodeCorrection, at from: Int64, applied: Int64) -> Int64 {
    before.applied == applied ? before.floor : max(before.floor, from - before.applied)
  }

  mutating func extend(until: Int64) { closedUntil = max(closedUntil, until) }

  /// Applies a node's first known clock bounds to the periods since `from` that have none for that node.
  mutating func patch(_ node: Int, from: Int64, bound: ClockOffsetBounds) {
    guard configured[node] == nil else { return }
    var isFirst = true
    for i in pieces.indices {
      let end = i + 1 < pieces.count ? pieces[i + 1].from : closedUntil
      guard end > from else { continue }
      if pieces[i].nodes[node].bound == nil {
        pieces[i].nodes[node].bound = bound
        pieces[i].nodes[node].applied = Int64(bound.applied)
        record(bound, of: node, until: end)
      }
      if isFirst {
        pieces[i].nodes[node].floor = from
        isFirst = false
      } else {
        pieces[i].nodes[node].floor = ClockCorrections.floor(
          after: pieces[i - 1].nodes[node], at: pieces[i].from,
          applied: pieces[i].nodes[node].applied)
      }
    }
  }

  func bound(_ node: Int, piece: Int) -> ClockOffsetBounds? {
    let index = piece - firstNumber
    guard index >= 0, index < pieces.count, node < nodeSlots else { return nil }
    return pieces[index].nodes[node].bound
  }

  /// The latest bounds that a node had in a period that begins before `utc`.
  func lastBound(_ node: Int, before utc: Int64) -> ClockOffsetBounds? {
    pieces.last { $0.from <= utc && $0.nodes[node].bound != nil }?.nodes[node].bound
  }

  /// Moves `cursor` to the period that contains `utc`, which must be before `closedUntil`.
  mutating func seek(_ cursor: inout CachedClockCorrection, node: Int, utc: Int64) {
    var index = max(cursor.piece - firstNumber, 0)
    while index + 1 < pieces.count, pieces[index + 1].from <= utc { index += 1 }
    guard index < pieces.count else { return }
    let part = pieces[index].nodes[node]
    cursor = CachedClockCorrection(
      piece: index + firstNumber,
      end: index + 1 < pieces.count ? pieces[index + 1].from : closedUntil,
      applied: part.applied, floor: part.floor)
  }

  /// Converts a node's timestamp to reference time, searching all stored periods.
  func referenceTime(_ node: Int, _ utc: Int64) -> Int64 {
    var index = pieces.count - 1
    while index > 0, pieces[index].from > utc { index -= 1 }
    guard index >= 0 else { return utc }
    let part = pieces[index].nodes[node]
    return max(utc &- part.applied, part.floor)
  }

  /// Drops the clock correction periods before the given index, always keeping the newest.
  mutating func drop(before piece: Int) {
    let count = min(piece - firstNumber, pieces.count - 1)
    guard count > 64 else { return }
    pieces.removeSubrange(0..<count)
    firstNumber += count
  }
}

/// Caches the clock correction for a source's current period of time, so that it is not looked up for every event.
struct CachedClockCorrection: Sendable {
  /// The index of the cached period in `ClockCorrections`; -1 before the first.
  var piece = -1
  /// The uncorrected time from which the cached clock correction no longer applies.
  var end = Int64.min
  var applied: Int64 = 0
  var floor = Int64.min

  /// Converts a timestamp in this period to reference time.
  @inline(__always)
  func referenceTime(_ utc: Int64) -> Int64 { max(utc &- applied, floor) }
}
