package import Events
package import Primitives

/// The state of an instance on one node from one time until the next step.
package struct ListingStep: Sendable {
  /// The kind of pushed list in which a step began.
  enum Push: Sendable {
    /// A list for all subscribers, which dates the change.
    case change
    /// A new subscriber's first list, which may come long after the change.
    case firstSight
  }

  /// The distant past for the first step.
  package var from = Instant.distantPast
  package var state = ListingState.unknown
  package var certainty = ListingCertainty.logged
  package var reason: ListingReason?
  /// The time from which `reason` applies.
  package var reasonSince: Instant?
  package var evidence: [Citation] = []
  var push: Push?
  /// The kind of the node's own line that dates `from`; nil if none does.
  var basis: VisibilityTransition.EvidenceKind?
  /// True if that is a list which may come long after the change, or be due to another one.
  var mayBeOlder = false
  /// For a removal, true if the sizes of the lists show that the instance was already offline.
  var wasHidden = false

  /// True if the node holds the instance, whether or not it lists it.
  package var isRegistered: Bool {
    switch state {
    case .online, .unhealthy, .offline: true
    case .gone: false
    case .hidden, .unknown:
      reason == .noList || reason == .ambiguousList || reason == .sharedAddress
    }
  }

  /// True if the node has, or may have, missed a change that was requested or that other nodes made.
  package var isBehind: Bool {
    switch reason {
    case .notApplied, .noLeader, .changeNotLogged, .heldTwice, .missedPush: true
    default: false
    }
  }

  /// True if the state is unknown because lines are missing.
  var isUnread: Bool { reason == .logHole || reason == .logsMissing }

  /// Replaces the state with one that the node's lines do not show.
  package mutating func assume(
    _ state: ListingState, because reason: ListingReason? = nil, since: Instant? = nil
  ) {
    self = ListingStep(
      from: from, state: state, certainty: state == .unknown ? .logged : .inferred, reason: reason,
      reasonSince: since)
  }
}

/// The states of an instance on one node over all time, beginning as unknown.
package struct ListingTrack: Sendable {
  /// In time order, and never empty.
  package private(set) var steps: [ListingStep]

  /// The steps of an instance that registers, is taken offline and leaves.
  static let usualCount = 4

  package init(_ first: ListingStep) { steps = [first] }

  package init(unknown reason: ListingReason) { steps = [ListingStep(reason: reason)] }

  package var last: ListingStep { steps[steps.count - 1] }

  func index(at moment: Instant) -> Int { max(1, steps.partitioningIndex { $0.from > moment }) - 1 }

  package func step(at moment: Instant) -> ListingStep { steps[index(at: moment)] }

  package func state(at moment: Instant) -> ListingState { steps[index(at: moment)].state }

  /// The end of the step at `index`; the distant future for the last.
  package func end(of index: Int) -> Instant {
    index + 1 < steps.count ? steps[index + 1].from : .distantFuture
  }

  /// The periods of the steps that satisfy a predicate, in time order.
  package func ranges(where isWanted: (ListingStep) -> Bool) -> [Range<Instant>] {
    steps.indices.compactMap { isWanted(steps[$0]) ? steps[$0].from..<end(of: $0) : nil }
  }

  /// The time at which the last state began; nil if that is not known.
  package var since: Instant? {
    let state = last.state
    return steps.lastIndex { $0.state != state }.map { steps[$0 + 1].from }
  }

  /// The first step after `moment` in which the instance is not known to be listed; nil if it stays listed.
  package func listingEnd(after moment: Instant) -> ListingStep? {
    steps[index(at: moment)...].first { $0.state.isListed != true }
  }

  /// Appends a step that begins no earlier than the last, unless it repeats that one's state and reason.
  mutating func append(_ step: ListingStep) {
    if step.from <= last.from {
      let from = steps.removeLast().from
      var step = step
      step.from = from
      return steps.isEmpty ? steps.append(step) : append(step)
    }
    if step.state != last.state || step.reason != last.reason || step.certainty != last.certainty {
      if steps.count == 1 { steps.reserveCapacity(Self.usualCount) }
      steps.append(step)
    }
  }

  /// Changes the steps from `from` until `to`, splitting those that extend beyond.
  package mutating func change(
    from: Instant, to: Instant = .distantFuture, _ body: (inout ListingStep) -> Void
  ) {
    guard from < to else { return }
    let first = split(at: from)
    let end = to == .distantFuture ? steps.count : split(at: to)
    for index in first..<end { body(&steps[index]) }
  }

  /// Replaces the steps of a period with those that `other` has then.
  package mutating func replace(during period: Range<Instant>, with other: ListingTrack) {
    for index in other.index(at: period.lowerBound)...other.index(at: period.upperBound) {
      let step = other.steps[index]
      let from = max(step.from, period.lowerBound)
      let to = min(other.end(of: index), period.upperBound)
      change(from: from, to: to) { own in
        let start = own.from
        own = step
        if start != step.from { (own.from, own.push, own.basis) = (start, nil, nil) }
      }
    }
  }

  /// Replaces everything after `moment` with the steps that `other` has then.
  mutating func replace(after moment: Instant, with other: ListingTrack) {
    steps.removeLast(steps.count - 1 - index(at: moment))
    for var step in other.steps[other.index(at: moment)...] {
      // The step that is under way has lost its first lines in `other`.
      if step.from <= moment, step.state == last.state, step.certainty != .presumed { continue }
      if step.from < moment { (step.from, step.basis) = (moment, nil) }
      append(step)
    }
  }

  /// Drops the steps that ended before `moment`.
  mutating func forget(before moment: Instant) {
    let count = index(at: moment)
    if count > 1 { steps.replaceSubrange(..<count, with: [ListingStep(reason: .beforeLogs)]) }
  }

  /// Returns the index of the step that begins at `moment`, which is created if necessary.
  private mutating func split(at moment: Instant) -> Int {
    let index = index(at: moment)
    guard steps[index].from < moment else { return index }
    var rest = steps[index]
    (rest.from, rest.push, rest.basis) = (moment, nil, nil)
    steps.insert(rest, at: index + 1)
    return index + 1
  }
}
