import Events
import Primitives

// The times in which a node dropped an HTTP instance, and no access log has its heartbeats.
extension ProviderLives {
  private typealias Silence = HeartbeatWatch.Silence

  /// Adds the stages of each silence, and returns the periods in which only the nodes' lists show that heartbeats went on.
  func addSilences(of instance: InstanceID, _ lines: [Line], to life: inout ProviderLife) -> [Range<
    Instant
  >] {
    var beating: [Range<Instant>] = []
    for var silence in log.heartbeats.silences(of: instance) where silence.droppedAt <= moment {
      let fault = faultBehindUnloggedTimeout(silence, lines)
      let aliveUntil = fault.map { lastSignOfLife(after: silence, in: $0, lines, life) }
      if let aliveUntil, aliveUntil > silence.droppedAt {
        beating.append(silence.droppedAt..<min(aliveUntil, silence.until) + Tolerance.listRebuild)
        guard aliveUntil < silence.until else { continue }
        silence.droppedAt = aliveUntil
      }
      add(silence, isTimeoutInFault: fault != nil, lines, to: &life)
    }
    return beating
  }

  private func add(
    _ silence: Silence, isTimeoutInFault: Bool, _ lines: [Line], to life: inout ProviderLife
  ) {
    let since =
      silence.lastBeat.map { min($0 + NacosTiming.beatInterval, max($0, silence.droppedAt)) }
      ?? silence.droppedAt
    let during = lines.filter {
      $0.at >= silence.droppedAt - Tolerance.requestLine && $0.at < silence.until
    }
    let returnLine = lines.first { $0.at >= silence.until }?.citation
    // Its heartbeats may go to a node that has stopped. Without them, their end shows only by the timeout.
    let missedAt = isTimeoutInFault ? since - NacosTiming.beatTimeout : since
    let isTimeout = isTimeoutInFault || silence.lastBeat != nil && during.first?.kind == .unhealthy
    let fault = clientFaults.near(missedAt, within: NacosTiming.beatTimeout).last {
      isTimeout && abs(missedAt - $0.began) <= NacosTiming.beatTimeout && $0.stopsHeartbeats
    }
    // A new process would register before its first heartbeat.
    if let fault, silence.isEndedByHeartbeat, endsWith(fault, silence) {
      life.enter(.reconnecting, at: since, during.first?.citation)
      return life.enter(.reconnected, at: silence.until, returnLine)
    }
    // A provider that a fault has already cost its registration may lose its way to the nodes too.
    let wasDroppedAlive =
      silence.lastBeat.happened(since: silence.droppedAt) && during.first?.kind == .unhealthy
      && clientFaults.near(since).contains(where: \.blocksSync)
    let isCutOff = wasDroppedAlive || fault?.canExplain(beatMissingAt: since) == true
    life.enter(
      isCutOff ? .vanished : silence.lastBeat == nil ? .unknown : .silent, at: since,
      during.first?.citation)
    // A node that struggles can lose heartbeats at any time, and does not log those that it never answers.
    let mayBeUnheard = clientFaults.near(since).contains {
      $0.kind == .heapFull || $0.kind == .slow
    }
    // An instance can set its own timeouts, so only a node's removal shows that they are over.
    if let beat = silence.lastBeat, !isCutOff, !mayBeUnheard,
      cluster.coverage.showsAllRequests(at: beat),
      let removal = during.first(where: { $0.kind == .removed }),
      case let expiry = max(beat + Tolerance.beatExpiry, removal.at), expiry <= moment
    {
      life.enter(.expired, at: expiry, removal.citation)
      if let lost = cluster.coverage.firstLostRequests(from: beat) {
        life.enter(.unknown, at: max(lost, expiry))
      }
    }
    if let again = life.arrivals.first(where: { $0 > silence.droppedAt && $0 < silence.until }) {
      life.enter(.unknown, at: again)
    }
    life.enter(.registered, at: silence.until, returnLine)
  }

  /// True if the instance was back when the nodes had recovered from a fault.
  private func endsWith(_ fault: NodeProblem, _ silence: Silence) -> Bool {
    let recovery = (fault.ended - NacosTiming.beatTimeout)...(fault.ended + Tolerance.recovery)
    return fault.isOver && !fault.hasLeft && recovery.contains(silence.until)
      && !knowledge.hasSleep(from: silence.droppedAt, to: silence.until)
  }

  // MARK: without access logs

  /// The fault during which a node's timer dropped an instance whose heartbeats no access log would show.
  private func faultBehindUnloggedTimeout(_ silence: Silence, _ lines: [Line]) -> NodeProblem? {
    let time = silence.droppedAt
    guard silence.lastBeat == nil, !cluster.coverage.showsAllRequests(at: time),
      isTimeout(at: time, lines)
    else { return nil }
    return problems.near(time, within: Tolerance.recovery).last {
      $0.blocks(.distro) && $0.began - $0.tolerance.detection <= time
    }
  }

  /// True if some node had just called the instance unhealthy, which no request does.
  private func isTimeout(at time: Instant, _ lines: [Line]) -> Bool {
    let before = (time - Tolerance.beatExpiry)...(time + Tolerance.oneChange)
    return lines.contains { $0.kind == .unhealthy && before.contains($0.at) }
  }

  /// Until when a provider must have sent heartbeats, because the node that checked them kept its instance.
  private func lastSignOfLife(
    after silence: Silence, in fault: NodeProblem, _ lines: [Line], _ life: ProviderLife
  ) -> Instant {
    let held = life.holdings.flatMap { PeriodSet($0.ranges { $0.state == .held }).ranges }
    let drop = silence.droppedAt + Tolerance.listRebuild
    let keptUntil = held.filter { $0.contains(drop) }.map(\.upperBound).max() ?? .distantPast
    if fault.isOver, silence.until <= fault.ended + Tolerance.recovery {
      // The old copy of a dead instance comes back too, but expires again.
      let proof = max(silence.until, fault.ended) + Tolerance.beatExpiry
      let hasStayed = proof <= moment && held.contains { $0.contains(proof) }
      let hasDeregistered = lines.contains {
        $0.kind == .removed && (silence.until...proof).contains($0.at)
          && !isTimeout(at: $0.at, lines)
      }
      let isSameProcess = keptUntil >= silence.until || endsWith(fault, silence)
      if isSameProcess, hasStayed || hasDeregistered { return silence.until }
    }
    // Each side of a cut drops the other from its members, and then checks all instances itself.
    guard fault.kind == .cutOff || fault.kind == .split else { return .distantPast }
    let provedUntil = min(keptUntil, moment) - Tolerance.beatExpiry - fault.tolerance.detection
    return keptUntil > moment && provedUntil > silence.droppedAt ? .distantFuture : provedUntil
  }
}
