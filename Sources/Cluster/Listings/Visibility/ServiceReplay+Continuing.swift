import Events
import Primitives

// Moves a replay along with its view: new observations are applied at its end, and folded ones leave at its start.
// The result is always that of a new replay from the base state; where it might not be, the caller makes a new one.
extension ServiceReplay {
  /// The lengths of the recorded arrays: transitions, revisions, shared revisions and unexplained lists.
  typealias Lengths = SIMD4<Int32>

  /// An observation that was applied, and how much had been recorded after it.
  struct AppliedObservation {
    let at: Instant
    private let offset: UInt32
    private let ordinal: UInt16
    let kind: ServiceObservation.Kind
    var lengths: Lengths

    init(_ observation: ServiceObservation, _ lengths: Lengths) {
      at = observation.at
      offset = UInt32(truncatingIfNeeded: observation.event.ref.offset)
      ordinal = observation.event.ordinal
      kind = observation.kind
      self.lengths = lengths
    }

    func matches(_ other: ServiceObservation) -> Bool {
      at == other.at && offset == UInt32(truncatingIfNeeded: other.event.ref.offset)
        && ordinal == other.event.ordinal && kind == other.kind
    }
  }

  private var lengths: Lengths {
    Lengths(
      Int32(transitions.count), Int32(revisions.count), Int32(sharedRevisions.count),
      Int32(unexplained.count))
  }

  /// True if the applied observations and `observations` are the same as far as both go.
  func agrees(with observations: [ServiceObservation]) -> Bool {
    zip(applied, observations).allSatisfy { $0.matches($1) }
  }

  /// Applies the observations after those that were already applied.
  func extend(to observations: [ServiceObservation], _ names: SymbolTable) {
    // Undo `settle`: a new list may confirm the pending changes.
    let kept = applied.last?.lengths ?? .zero
    transitions.removeLast(transitions.count - Int(kept[0]))
    revisions.removeLast(revisions.count - Int(kept[1]))
    if applied.isEmpty {
      applied.reserveCapacity(observations.count)
      lists.reserveCapacity(observations.count / 2)
      transitions.reserveCapacity(observations.count / 2)
    }
    for observation in observations[applied.count...] {
      apply(observation, names)
      applied.append(AppliedObservation(observation, lengths))
    }
    holdsHostless = nil
    settle(names)
  }

  /// Drops what was recorded for the first `count` observations, which were folded into `base`.
  func dropFirst(_ count: Int, foldedInto base: ServiceView.State) {
    let dropped = applied[count - 1].lengths
    (self.base, droppedUntil) = (base, applied[count - 1].at)
    transitions.removeFirst(Int(dropped[0]))
    revisions.removeFirst(Int(dropped[1]))
    sharedRevisions.removeFirst(Int(dropped[2]))
    unexplained.removeFirst(Int(dropped[3]))
    lists.removeFirst(applied[..<count].count { $0.kind == .push })
    applied.removeFirst(count)
    for index in applied.indices { applied[index].lengths &-= dropped }
  }

  /// True if a replay from `newBase`, which differs only in the clients at `host`, would record the same.
  ///
  /// That holds if those clients are listed all along, and no list depended on how many clients the node holds.
  func isIndependent(
    of host: NameID, newBase: borrowing ServiceView.State, _ observations: [ServiceObservation],
    _ names: SymbolTable
  ) -> Bool {
    func areShown(_ clients: ClientVisibilityMap) -> Bool {
      clients.keys(at: host, names).allSatisfy { clients[$0] == .shown }
    }
    guard let end = applied.last?.at, !host.isNone, base.published >= 0, unexplained.isEmpty,
      revisions.isEmpty, newBase.clients.count >= base.clients.count, agrees(with: observations)
    else { return false }
    return areShown(base.clients) && areShown(newBase.clients)
      && !open.contains { $0.from <= end && $0.target.host(names) == host }
      && !transitions.contains { $0.client.isNone }
      && observations.prefix(applied.count).allSatisfy { line in
        switch line.kind {
        case .push: line.published >= 0 && line.delivered > 0
        case .add, .remove: names.ip(line.client) != host
        default: false
        }
      }
  }

  /// Continues with the current operations, in id order, unless the applied observations could read differently now.
  func adopt(_ operations: [OpenOperation], _ names: SymbolTable) -> Bool {
    guard clientRevision == names.clientRevision, let end = applied.last?.at else { return false }
    var adopted = operations
    var old = open[...]
    for (index, new) in operations.enumerated() {
      while let gone = old.first, gone.id < new.id {
        guard old.removeFirst().lastUsed <= droppedUntil else { return false }
      }
      let same = old.first?.id == new.id ? old.removeFirst() : nil
      guard min(new.from, same?.from ?? new.from) <= end else { continue }
      // A base state does not say which operations it includes, so a new replay could use such an operation again.
      guard let same, same.equals(new, until: end), same.doneAt > droppedUntil else { return false }
      (adopted[index].doneAt, adopted[index].lastUsed) = (same.doneAt, same.lastUsed)
    }
    guard old.allSatisfy({ $0.lastUsed <= droppedUntil }) else { return false }
    (open, firstOpen) = (adopted, 0)
    return true
  }
}

extension ServiceReplay.OpenOperation {
  /// True if both explain the same lists up to `end`.
  fileprivate func equals(_ other: Self, until end: Instant) -> Bool {
    target == other.target && hides == other.hides && hasFailed == other.hasFailed
      && from == other.from && to == other.to
      && (closedAt == other.closedAt || min(closedAt, other.closedAt) > end)
  }
}
