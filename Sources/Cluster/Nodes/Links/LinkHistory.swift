import Events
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
    /// The first line that logs a failure, or else the first that implies one.
    var line: Citation
    var isInferred: Bool
  }

  private static let maxCount = 4_096

  /// In time order.
  private var outages: [Outage] = []
  /// The successes while some direction failed, at most one in each round of verifications.
  private var successes: [Citation] = []

  /// Records a failure, and returns whether it begins an outage; `followsSuccess` is true if its line says so.
  mutating func recordFailure(_ event: Event, maxGapMs: Int64, followsSuccess: Bool) -> Bool {
    let (moment, success) = (event.at, successes.last?.at ?? .distantPast)
    // A request that was under way fails after a later one has succeeded.
    let isOverdue = moment - success < NacosTiming.reportTimeout + Tolerance.sameMoment
    guard let last = outages.last else { return begin(event, isRelapse: followsSuccess) }
    if success > last.until {
      return !isOverdue && begin(event, isRelapse: true)
    }
    // Each Raft group reports the same failure.
    if followsSuccess && moment - last.from > NacosTiming.electionTimeout
      || moment - last.until > maxGapMs
    {
      return begin(event, isRelapse: followsSuccess)
    }
    outages[outages.count - 1].until = max(last.until, moment)
    if last.isInferred, !Self.isInferred(event) {
      (outages[outages.count - 1].line, outages[outages.count - 1].isInferred) = (
        Citation(event), false
      )
    }
    return false
  }

  /// Whether a line says only that the peer counts as unhealthy.
  private static func isInferred(_ event: Event) -> Bool {
    event.kind == .memberUnhealthy || event.kind == .distroVerifyCancelled
  }

  private mutating func begin(_ event: Event, isRelapse: Bool) -> Bool {
    if outages.count == Self.maxCount { outages.removeFirst(Self.maxCount / 4) }
    let start = max(event.at, outages.last?.until ?? event.at)
    outages.append(
      Outage(
        from: start, until: start, isRelapse: isRelapse, line: Citation(event),
        isInferred: Self.isInferred(event)))
    return true
  }

  mutating func recordSuccess(_ event: Event) {
    let moment = event.at
    if let last = successes.last?.at, moment - last < NacosTiming.distroVerify,
      !(outages.last?.until).happened(since: last) || moment < last
    {
      return
    }
    if successes.count == Self.maxCount { successes.removeFirst(Self.maxCount / 4) }
    successes.append(Citation(event))
  }

  /// The outages that share some time with a period.
  func outages(in period: ClosedRange<Instant>) -> ArraySlice<Outage> {
    outages[outages.partitioningIndex { $0.until >= period.lowerBound }...].prefix {
      $0.from <= period.upperBound
    }
  }

  func firstSuccess(in period: ClosedRange<Instant>) -> Citation? {
    let index = successes.partitioningIndex { $0.at >= period.lowerBound }
    return index < successes.count && successes[index].at <= period.upperBound
      ? successes[index] : nil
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
