package import Primitives

/// The requests from one node to another.
package struct Direction: Hashable, Sendable {
  package var from: NodeID
  package var to: NodeID

  package init(from: NodeID, to: NodeID) { (self.from, self.to) = (from, to) }

  package var reversed: Direction { Direction(from: to, to: from) }
}

/// The failed requests of one direction on one channel.
struct LinkHistory: Sendable {
  /// Failures without a success or a long pause between them.
  struct Outage: Sendable {
    var from: Instant
    var until: Instant
    /// True if a request had succeeded since the outage before it.
    var isRelapse: Bool
  }

  private static let maxCount = 4_096

  /// In time order.
  private var outages: [Outage] = []
  /// The successes while some direction failed, at most one in each round of verifications.
  private var successes: [Instant] = []

  /// Records a failure, and returns whether it begins an outage; `followsSuccess` is true if its line says so.
  mutating func recordFailure(at moment: Instant, maxGapMs: Int64, followsSuccess: Bool) -> Bool {
    let success = successes.last ?? .distantPast
    // A request that was under way fails after a later one has succeeded.
    let isOverdue = moment - success < NacosTiming.reportTimeout + Tolerance.sameMoment
    guard let last = outages.last else { return begin(at: moment, isRelapse: followsSuccess) }
    if success > last.until {
      return !isOverdue && begin(at: moment, isRelapse: true)
    }
    // Each Raft group reports the same failure.
    if followsSuccess && moment - last.from > NacosTiming.electionTimeout
      || moment - last.until > maxGapMs
    {
      return begin(at: moment, isRelapse: followsSuccess)
    }
    outages[outages.count - 1].until = max(last.until, moment)
    return false
  }

  private mutating func begin(at moment: Instant, isRelapse: Bool) -> Bool {
    if outages.count == Self.maxCount { outages.removeFirst(Self.maxCount / 4) }
    let start = max(moment, outages.last?.until ?? moment)
    outages.append(Outage(from: start, until: start, isRelapse: isRelapse))
    return true
  }

  mutating func recordSuccess(at moment: Instant) {
    if let last = successes.last, moment - last < NacosTiming.distroVerify,
      last > outages.last?.until ?? .distantPast || moment < last
    {
      return
    }
    if successes.count == Self.maxCount { successes.removeFirst(Self.maxCount / 4) }
    successes.append(moment)
  }

  /// The outages that share some time with a period.
  func outages(in period: ClosedRange<Instant>) -> ArraySlice<Outage> {
    outages[outages.partitioningIndex { $0.until >= period.lowerBound }...].prefix {
      $0.from <= period.upperBound
    }
  }

  func hasSuccess(in period: ClosedRange<Instant>) -> Bool {
    let index = successes.partitioningIndex { $0 >= period.lowerBound }
    return index < successes.count && successes[index] <= period.upperBound
  }
}

/// The histories of all directions on one channel; those without a request are empty.
struct LinkTable {
  /// By the ids of sender and receiver.
  private var rows: [[LinkHistory]] = []

  /// The directions that may have a history.
  var directions: [Direction] {
    rows.indices.flatMap { from in
      rows[from].indices.map { Direction(from: NodeID(UInt16(from)), to: NodeID(UInt16($0))) }
    }
  }

  subscript(direction: Direction) -> LinkHistory {
    get {
      let (from, to) = (Int(direction.from.rawValue), Int(direction.to.rawValue))
      return from < rows.count && to < rows[from].count ? rows[from][to] : LinkHistory()
    }
    _modify {
      let (from, to) = (Int(direction.from.rawValue), Int(direction.to.rawValue))
      while rows.count <= from { rows.append([]) }
      while rows[from].count <= to { rows[from].append(LinkHistory()) }
      yield &rows[from][to]
    }
  }
}
