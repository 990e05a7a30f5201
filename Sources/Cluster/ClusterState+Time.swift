package import Events
package import Primitives

// Moves the parts on to the next second, and takes over what the timeline has learnt.
extension ClusterState {
  /// The time between two sweeps of the tables that expire, in ms.
  private static let sweepMs = OwnDuration.seconds(10)
  private static let rounds = 4

  /// Advances only the state of applications, to a second that the servers' logs may not cover.
  package func advanceApplications(to second: Instant) {
    consumers.now = max(consumers.now, second)
  }

  /// Advances to the next whole second, closing windows and dropping data that no rule needs any more.
  package func advance(to second: Instant) {
    now = max(now, second)
    advanceApplications(to: now)
    var latest = Instant.distantPast
    for node in servers { latest = max(latest, nodes[node].lastSeen ?? latest) }
    if latest > .distantPast, second - latest > IdlePeriods.minDurationMs {
      idlePeriods.record(since: latest, at: second)
    }
    recent.advance()
    prior.learnFromMissedDepartures(self)
    operations.advance(to: now)
    writeIdentifier.identifyDueWrites(self)
    views.fold(at: now, operations: operations, names: names)
    logBreaks.advance(self)
    lineProofs.recordUnloggedCopies()
    owedLines.advance(self)
    round &+= 1
    if round % Self.rounds == 0 {
      lineProofs.recordSilentAccessLogs()
      registrations.heartbeats.poll(at: now, lastBeat: { heartbeats.lastBeat(of: $0, until: $1) })
    }
    for index in stride(from: round % Self.rounds, to: routines.count, by: Self.rounds) {
      routines[index].expire(before: now - Self.beatMemory + clocks.ahead(routines[index].node))
    }
    if quietDrops.isWaiting { quietDrops.removeDroppedMembers(self) }
    guard now >= nextSweep else { return }
    nextSweep = now + Self.sweepMs
    membership.history.resolveNodes(nodeNames)
    posts.expire(before: now - RecentEvents.memoryMs)
    recent.expire(before: now - RecentEvents.memoryMs)
    prior.expire(at: now)
    silentConnections.closeEnded(at: now)
    listSizes.expire(at: now)
    storage.expire(before: now - ClusterState.beatMemory)
    operations.forget(foldedAt: views.foldedAtLeast)
  }

  /// Makes a last attempt to identify the remaining writes at the end of the input.
  package func finish() {
    writeIdentifier.finish(self)
    registrations.heartbeats.poll(at: now, lastBeat: { heartbeats.lastBeat(of: $0, until: $1) })
    // The report reads every service, and needs the memory.
    views.cache.close()
  }

  /// True after `finish`, when no query changes anything, so that several threads can read the histories.
  package var isFinished: Bool { views.cache.isClosed }

  /// Copies what the timeline has learnt about a node's clock and zone.
  ///
  /// `inout` only to avoid copying the timeline, which took 4 % of a day's analysis.
  package func updateClock(of node: NodeID, from timeline: inout Timeline) {
    clocks.setClock(node, timeline.clock(of: node))
    if let zone = timeline.zones(of: node).last {
      clocks.setZone(node, minutes: Int(zone.minutes), isKnown: zone.basis != .assumed)
    }
  }

  /// Copies the nodes' addresses from the timeline, and returns whether the servers' logs have ended before `second`.
  package func updateAddresses(from timeline: inout Timeline, at second: Instant) -> Bool {
    if nodeNames.revision != timeline.names.revision { nodeNames = timeline.names }
    nodeNames.horizon = timeline.names.horizon
    return timeline.isAfterServerLogs(second)
  }
}
