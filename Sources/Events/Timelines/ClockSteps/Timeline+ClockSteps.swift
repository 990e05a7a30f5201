package import Primitives

// Finds steps of the servers' clocks. It works on events as they arrive, not in merged order, because a step breaks
// that order. A timeline cannot go back, so the caller reads the logs again with the step removed from the timestamps.
extension Timeline {
  /// How often a suspected step is judged while the logs are read, in ms of log time.
  private static let judgingIntervalMs: Int64 = 30_000

  /// The earliest confirmed step that `NodeConfiguration.clockSteps` lacks.
  package var newClockStep: (node: NodeID, step: ClockStep)? {
    stepFinder.found.map { ($0.node, $0.step) }
  }

  /// The steps that a server's timestamps are corrected for, in time order.
  package func clockSteps(of node: NodeID) -> [ClockStep] {
    nodes.first { $0.id == node }?.clockSteps ?? []
  }

  /// The timer lines before and after a corrected step, with local timestamps; empty if they were not read.
  package func lines(around step: ClockStep, of node: NodeID) -> [Event] {
    stepFinder.lines.first { $0.step == step && $0.before.node == node }
      .map { [$0.before, $0.after] } ?? []
  }

  /// Whether a server that has just written the local timestamp `newest` may have had its clock set forward.
  package func mayHaveJumped(_ node: NodeID, to newest: Int64) -> Bool {
    nodes.count > 1 && !isApplication(node) && stepFinder.mayHaveJumped(node, to: newest)
  }

  /// Whether the logs have the timer lines and the several servers that are needed to find a step.
  package var findsClockSteps: Bool { nodes.count > 1 && stepFinder.hasTimers }

  /// Whether a server's timer has had a long interval that is not explained yet.
  package func suspectsStepForward(of node: NodeID) -> Bool {
    stepFinder.suspectsStepForward(of: node)
  }

  /// Whether a server's clock may have been set back, which makes its records late until that is decided.
  package var suspectsStepBack: Bool {
    stepFinder.suspects.contains { $0.step.sizeMs < 0 && $0.hasBegun }
  }

  /// In live mode, judges the suspected steps by all that has arrived; call it when every source is read to its end.
  package mutating func judgeClockSteps() {
    guard !stepFinder.suspects.isEmpty else { return }
    for index in stepFinder.suspects.indices.reversed() where stepFinder.suspects[index].hasBegun {
      guard let last = stepFinder.lastTimerLine(of: stepFinder.suspects[index].node) else {
        continue
      }
      let now = stepFinder.suspects[index].referenceTime(last)
      guard now != stepFinder.suspects[index].judgedUntil else { continue }
      stepFinder.suspects[index].judgedUntil = now
      // The other side of a pair must have had time to arrive.
      let defaults = TimelineOptions()
      judge(
        index, until: now - defaults.wait(of: .protocolDistro),
        requestLimit: now - defaults.wait(of: .access), isFinal: false)
    }
  }

  /// Passes a server's new events to the suspected steps whose period they touch.
  mutating func recordForClockSteps(_ events: borrowing EventBatch, of node: NodeID) {
    guard events.count > 0, !isApplication(node) else { return }
    let (first, last) = (events.heads[0].written, events.heads[events.count - 1].written)
    for index in stepFinder.suspects.indices {
      guard let period = stepFinder.suspects[index].localPeriod(of: node),
        period.overlaps(min(first, last)...max(first, last))
      else { continue }
      for i in 0..<events.count
      where period.contains(events.heads[i].written)
        && SuspectedClockStep.uses(events.packed[i].kind)
      {
        stepFinder.suspects[index].record(
          events[i], local: events.heads[i].written, mayRepeat: true)
      }
    }
  }

  /// Begins and judges the suspected steps that the merge has come near to; call it before delivered events are dropped.
  mutating func advanceClockSteps() {
    for index in stepFinder.suspects.indices.reversed() {
      guard stepFinder.suspects[index].hasBegun || beginSuspect(index) else { continue }
      // The peers' records must have been read for both readings of the node's clock.
      let reached =
        learntUntil - RecordPairing.reach + min(0, stepFinder.suspects[index].step.sizeMs)
      let isFinal = isOver || reached >= stepFinder.suspects[index].end
      let judged = max(stepFinder.suspects[index].judgedUntil, stepFinder.suspects[index].time)
      guard isFinal || reached >= judged + Self.judgingIntervalMs else { continue }
      stepFinder.suspects[index].judgedUntil = reached
      judge(index, until: reached, requestLimit: reached, isFinal: isFinal)
    }
  }

  private mutating func judge(_ index: Int, until: Int64, requestLimit: Int64, isFinal: Bool) {
    let suspect = stepFinder.suspects[index]
    let verdict = suspect.verdict(until: until, requestLimit: requestLimit)
    if verdict == .step { stepFinder.confirm(suspect.step, on: suspect.node, at: suspect.time) }
    if verdict != .undecided || isFinal { stepFinder.suspects.remove(at: index) }
  }

  /// Gives a suspected step the clock offsets from before it and the buffered events, and returns whether it has begun.
  ///
  /// It is dropped if the node's offset stays unknown, since no pair could then show a change.
  private mutating func beginSuspect(_ index: Int) -> Bool {
    let (node, step) = (
      Int(stepFinder.suspects[index].node.rawValue), stepFinder.suspects[index].step
    )
    guard let zone = zones[node].current else { return false }
    let utc = step.before - Int64(zone.minutes) * 60_000
    guard learntUntil >= utc - RecordPairing.reach else { return false }
    let offsets = (0..<serverSlots).map { server -> SuspectedClockStep.Offset? in
      guard let zone = zones[server].current, let bound = corrections.lastBound(server, before: utc)
      else { return nil }
      return (
        Int64(zone.minutes) * 60_000 + Int64(bound.applied),
        (Int64(bound.high) - Int64(bound.low)) / 2
      )
    }
    guard offsets[node] != nil, offsets.count(where: { $0 != nil }) > 1 else {
      if learntUntil > utc + options.hold { stepFinder.suspects.remove(at: index) }
      return false
    }
    stepFinder.suspects[index].begin(offsets: offsets, durationMs: options.pairLife)
    for event in stepFinder.lateEvents {
      stepFinder.suspects[index].record(event, local: event.written.milliseconds, mayRepeat: true)
    }
    var event = Event.placeholder
    for line in queues where !isApplication(line.node) {
      // A source takes a long step back for a change of its zone.
      let wentBack = line.zone != zones[Int(line.node.rawValue)].current?.minutes
      guard let period = stepFinder.suspects[index].localPeriod(of: line.node) else { continue }
      // A log with few lines is buffered for hours, and the period is a few minutes of it.
      for number in line.events.first..<line.events.end {
        let key = line.events.sortKey(number)
        // No buffered event is more than `wait` out of order.
        if !wentBack, key.utc + line.offset >= period.upperBound + line.wait { break }
        guard key.isClue, period.contains(key.utc + line.offset) else { continue }
        line.events.read(number, into: &event)
        stepFinder.suspects[index].record(
          event, local: event.written.milliseconds + line.offset, mayRepeat: wentBack)
      }
    }
    return true
  }
}
