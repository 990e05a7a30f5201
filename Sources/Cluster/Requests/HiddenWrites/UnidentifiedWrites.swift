import Events
package import Primitives

/// Unidentified write requests whose body was not logged, in arrival order.
///
/// Each is checked three times: once every list that it could have changed has arrived; once no request waits for its
/// forwarded copy, which may identify a competing write; and once an instance taken offline has had time to leave.
package struct UnidentifiedWrites: Sendable {
  /// The shortest delay from a write to a list, which an earlier change may already have scheduled, in ms.
  private static let minListDelayMs = NacosTiming.pushDelay - OwnDuration.milliseconds(300)
  /// The time from a write to its last check, in ms.
  static let lastCheckMs = OwnDuration.minutes(1)
  /// How far writes can be out of order through uncertain clocks, in ms.
  private static let disorderMs = OwnDuration.minutes(1)

  private struct PendingWrite: BitwiseCopyable, Sendable {
    let id: Int
    /// The period in which the receiving node processed the request.
    var from: Instant
    var to: Instant
    /// The affected service, or `.none` while unknown.
    var service = ServiceID.none
    /// True if the request failed and so changed nothing.
    let hasFailed: Bool
    var checkCount = 0

    /// True if the write may have changed a list of `service`.
    func mayAffect(of service: ServiceID) -> Bool {
      !hasFailed && (self.service.isNone || self.service == service)
    }

    /// Time of the next check, or nil after the last one.
    var due: Instant? {
      checkCount < UnidentifiedWrites.checkDelaysMs.count
        ? to + UnidentifiedWrites.checkDelaysMs[checkCount] : nil
    }
  }

  /// The period in which a write can cause an instance list to be rebuilt.
  ///
  /// A write is applied at once and listed 500–700 ms later.
  static func listWindow(after span: Operation.ProcessingPeriod) -> ClosedRange<Instant> {
    (span.from + minListDelayMs)...(span.to + Tolerance.listAfterWrite)
  }
  /// Delay from a write to each of its checks, in ms.
  private static let checkDelaysMs = [
    Tolerance.listAfterWrite * 2, OperationStore.joinWindowMs + Tolerance.sameRequest, lastCheckMs,
  ]

  private var writes: [PendingWrite] = []
  /// Index of the first write that still needs a check.
  private var firstDue = 0
  /// The ids of the successful writes whose service is known, indexed by service id.
  private var byService: [[Int]] = []

  package var count: Int { writes.count }
  package var isEmpty: Bool { writes.isEmpty }

  /// Adds an original request.
  ///
  /// Forwarded copies are ignored: if a copy does not name its target, nothing else will.
  mutating func append(_ operation: Operation) {
    guard let span = operation.requested, operation.executed == nil else { return }
    writes.append(
      PendingWrite(
        id: operation.id, from: span.from, to: span.to, hasFailed: !operation.wasAccepted))
  }

  /// Removes a write that has been identified.
  mutating func remove(_ id: Int) {
    let position = writes.partitioningIndex { $0.id >= id }
    guard position < writes.count, writes[position].id == id else { return }
    unindex(writes.remove(at: position))
    if position < firstDue { firstDue -= 1 }
  }

  private mutating func unindex(_ write: PendingWrite) {
    guard Int(write.service.rawValue) < byService.count else { return }
    byService[Int(write.service.rawValue)].removeAll { $0 == write.id }
  }

  /// Removes the writes that ended before `limit`.
  mutating func expire(before limit: Instant) {
    let count = writes.firstIndex { $0.to >= limit } ?? writes.count
    guard count > 0 else { return }
    for position in 0..<count { unindex(writes[position]) }
    writes.removeFirst(count)
    firstDue = max(0, firstDue - count)
  }

  /// Returns the ids of all writes with checks outstanding, for a final check at the end of the input.
  mutating func drainRemaining() -> [Int] {
    let last = writes[firstDue...].filter { $0.due != nil }.map(\.id)
    firstDue = writes.count
    return last
  }

  /// Returns the ids of the writes that are due for a check, and counts that check.
  /// - Complexity: O(writes of the last seconds)
  mutating func dequeueDue(at now: Instant) -> [Int] {
    var due: [Int] = []
    for position in firstDue..<writes.count {
      guard let next = writes[position].due, next <= now else { continue }
      writes[position].checkCount += 1
      due.append(writes[position].id)
    }
    while firstDue < writes.count, writes[firstDue].due == nil { firstDue += 1 }
    return due
  }

  /// Records the service of a write and its exact processing period.
  mutating func setService(_ id: Int, _ service: ServiceID, in span: Operation.ProcessingPeriod) {
    let position = writes.partitioningIndex { $0.id >= id }
    guard position < writes.count, writes[position].id == id else { return }
    unindex(writes[position])
    if !writes[position].hasFailed {
      while byService.count <= Int(service.rawValue) { byService.append([]) }
      byService[Int(service.rawValue)].append(id)
    }
    writes[position].service = service
    writes[position].from = span.from
    writes[position].to = span.to
  }

  /// True if a successful write other than `id` may have caused a list of `service` rebuilt in `range`.
  /// - Complexity: O(log n + writes of the minute before)
  package func mayExplain(
    listsIn range: ClosedRange<Instant>, of service: ServiceID, except id: Int = -1
  ) -> Bool {
    around(range).contains {
      $0.id != id && $0.mayAffect(of: service) && $0.from <= range.upperBound
        && $0.to + Tolerance.listAfterWrite >= range.lowerBound
    }
  }

  /// Ids of the successful writes that may affect `service`, within a minute of `range`.
  /// - Complexity: O(log n + writes of that time)
  func ids(of service: ServiceID, around range: ClosedRange<Instant>) -> [Int] {
    around(range).filter { $0.mayAffect(of: service) }.map(\.id)
  }

  /// Ids of the successful writes that are known to concern `service`.
  func ids(knownToBeOf service: ServiceID) -> [Int] {
    Int(service.rawValue) < byService.count ? byService[Int(service.rawValue)] : []
  }

  private func around(_ range: ClosedRange<Instant>) -> ArraySlice<PendingWrite> {
    // Writes are sorted by end time, up to clock uncertainty.
    let first = writes.partitioningIndex { $0.to >= range.lowerBound - Self.disorderMs }
    return writes[first...].prefix { $0.to <= range.upperBound + Self.disorderMs }
  }
}

extension OperationStore {
  /// True if a list of `service` rebuilt at `moment` may be the first to have an instance that a request put online.
  func mayPutOnline(in service: ServiceID, listedAt moment: Instant) -> Bool {
    let named = switches(of: service).filter { !$0.hides && !$0.hasFailed }.map(\.id)
    let unidentified = hidden.ids(of: service, around: moment...moment).filter {
      !self[$0].hidesOne
    }
    return (named + unidentified).contains { id in
      span(of: id).map { UnidentifiedWrites.listWindow(after: $0).contains(moment) } ?? false
    }
  }
}
