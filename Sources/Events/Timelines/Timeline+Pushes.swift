package import Primitives

// Of a run of equal debug lines, only the first and last become records. The pushes of one change are matched once
// (`PushTemplate`), and the timeline delivers the first and last of them, within the limits that the rules set in
// `PushRepeats`.

/// The limits within which further pushes of the same list add nothing to the one that was delivered.
///
/// A node logs one line for each subscriber. These lines differ only in their times and their target.
package struct PushRepeats: Sendable {
  /// The times at which the list may have been rebuilt.
  let rebuilt: ClosedRange<Instant>
  /// The longest time from the delivered push to a repeat, in ms.
  package var spanMs = Int64.max
  /// The `Event.pushDelay` from which a push is of interest.
  package var delayLimitMs = Int64.max

  package init(rebuilt: ClosedRange<Instant>) { self.rebuilt = rebuilt }

  @inline(__always)
  fileprivate func contains(_ next: PackedEvent, at time: Instant, after push: inout Event) -> Bool
  {
    next.kind == .push && next.service == push.service && next.c == push.c && next.d == push.d
      && next.flags == push.flags && next.b < delayLimitMs && time - push.at <= spanMs
      && rebuilt.contains(time - Event.pushLag(next.a))
  }
}

extension Timeline {
  /// Skips the repeats of the push that `next` has just returned, except the last, and returns their number.
  ///
  /// Only repeats that `next` would return as its following steps count, and at most `budget`. The last one is left
  /// because it is its node's latest sign of life. `onTarget` gets the receiver of each, and returns false to make it the last.
  package mutating func skip(
    _ repeats: PushRepeats, of push: inout Event, budget: Int, onTarget: (NameID) -> Bool
  ) -> Int {
    guard !push.flags.contains(.late), let root = heap.root, !root.blocked else { return 0 }
    let until = min(corrections.closedUntil, learntUntil)
    let rival = heap.runnerUp(or: .blocked(until: secondEnd, line: root.line))
    let (count, last) = queues[Int(root.line)].skip(
      repeats, of: &push, from: root, before: rival, until: until, budget: budget,
      onTarget: onTarget)
    if count > 0 { heap.replaceRoot(last) }
    return count
  }
}

extension SourceEventQueue {
  /// Moves to the last repeat that precedes `rival` and the uncorrected time `until`, and returns its merge entry.
  @inline(__always)
  fileprivate mutating func skip(
    _ repeats: PushRepeats, of push: inout Event, from first: LoserTree.Entry,
    before rival: LoserTree.Entry, until: Int64, budget: Int, onTarget: (NameID) -> Bool
  ) -> (count: Int, last: LoserTree.Entry) {
    guard id == push.evidence.source else { return (0, first) }
    let until = min(until, cursor.end)
    var (count, last) = (0, first)
    for number in head..<head + max(0, min(sorted - head, budget)) {
      let key = events.sortKey(number)
      let entry = LoserTree.Entry(
        key: cursor.referenceTime(key.utc), tie: events.tie(key), line: first.line, blocked: false)
      guard key.utc < until, key.isPacked, key.log == push.log, entry.precedes(rival),
        repeats.contains(EventBuffer.packed(&events, number), at: Instant(entry.key), after: &push)
      else { break }
      let goesOn = onTarget(EventBuffer.packed(&events, number).name)
      EventBuffer.fetch(&events, number &+ Timeline.ahead)
      (count, last) = (number &- head, entry)
      guard goesOn else { break }
    }
    head += count
    return (count, last)
  }
}
