import Primitives

// Adds the state of the nodes and of their logs to a history. Charts and `status` show this result.
extension ServiceHistory {

  /// Adds the instance's health, and makes its state unknown while a node served no list or its logs do not cover it.
  package func addAvailability(to history: inout InstanceHistory) {
    let instance = names.knownInstance(service, history.key.address) ?? .none
    let before = history.tracks
    for (index, node) in cluster.servers.enumerated() {
      addHealth(of: instance, to: &history.tracks[index], on: node)
      addPresumptions(to: &history, on: index)
      hideFirstStart(of: node, in: &history.tracks[index])
      for (period, reason, since) in gaps(of: node, before, index) {
        history.tracks[index].change(from: period.lowerBound, to: period.upperBound) {
          $0.assume(.unknown, because: reason, since: since)
        }
      }
    }
  }

  /// A node whose logs begin with its start loads instances before it serves them.
  ///
  /// Later starts are node problems.
  private func hideFirstStart(of node: NodeID, in track: inout ListingTrack) {
    guard let start = cluster.state(of: node).downtime(from: .distantPast, asOf: moment),
      start.lowerBound == .distantPast, start.upperBound < .distantFuture,
      track.step(at: start.upperBound - 1).state.isListed == true
    else { return }
    track.change(from: .distantPast, to: start.upperBound) {
      if $0.state.isListed == true { $0.assume(.unknown, because: .down) }
    }
  }

  /// The periods in which a node's logs say nothing about its list; later ones take precedence.
  private func gaps(of node: NodeID, _ tracks: [ListingTrack], _ index: Int)
    -> [(period: Range<Instant>, reason: ListingReason, since: Instant?)]
  {
    var gaps: [(Range<Instant>, ListingReason, Instant?)] = []
    func add(_ reason: ListingReason, from: Instant, to: Instant = .distantFuture) {
      if from < to { gaps.append((from..<to, reason, from == .distantPast ? nil : from)) }
    }
    for problem in problems where problem.nodes.contains(node) {
      let end = problem.isOver ? problem.ended : .distantFuture
      switch problem.kind {
      case .down: add(.down, from: problem.began, to: end)
      case .paused: add(.paused, from: problem.began, to: end)
      case .silent: add(.logsEnd, from: problem.began, to: end)
      case .logHole:
        // Lost lines may be the reason why the node differs from one that changed during the hole.
        let own = tracks[index]
        for other in tracks where other.last.state.isListed == own.last.state.isListed.map({ !$0 })
        {
          guard let changed = other.since, changed > own.since ?? .distantPast,
            problem.lasts(at: changed, within: Tolerance.usualSync)
          else { continue }
          gaps.append((changed..<Instant.distantFuture, .logHole, problem.began))
        }
      default:
        if problem.signs[.isAbsent] == true { add(.paused, from: problem.began, to: end) }
      }
    }
    let place = Int(node.rawValue)
    for muted in cluster.coverage.mutedPeriods(on: node) {
      // Changes in that period are not logged afterwards either.
      let next = muted.until.flatMap { end in tracks[index].steps.first { $0.from > end }?.from }
      add(.logMuted, from: muted.from, to: next ?? .distantFuture)
    }
    if let start = cluster.nodes[place].starting?.at, start <= moment { add(.down, from: start) }
    if let seen = cluster.nodes[place].lastSeen {
      if seen < moment - Tolerance.deadNode {
        gaps.append((seen + Tolerance.sameMoment..<Instant.distantFuture, .logsEnd, seen))
      }
    } else {
      add(.noNamingLog, from: .distantPast)
    }
    if let stop = cluster.lastStop(of: node)?.at, stop <= moment { add(.down, from: stop) }
    if let since = cluster.disconnectedSince[node] { add(.notConnected, from: min(since, moment)) }
    return gaps
  }

  /// Marks a listed instance as unhealthy.
  ///
  /// From 2.0 on only the responsible node logs that, and Distro copies it to the nodes that it can reach.
  private func addHealth(of instance: InstanceID, to track: inout ListingTrack, on node: NodeID) {
    guard track.last.state == .online, !instance.isNone else { return }
    let isDatum = replay(on: Int(node.rawValue) - 1)?.isV1 == true
    let marks = (isDatum ? [node] : cluster.servers)
      .compactMap { cluster.marks.health(of: instance, on: $0) }
      .filter { $0.since <= moment && (isDatum || !isIsolated($0, from: node)) }
    guard let mark = marks.max(by: { $0.since < $1.since }) else { return }
    let from = max(mark.since, track.since ?? .distantPast)
    // Only the last change of health is stored, so the earlier state has no length.
    let period = mark.isHealthy ? (from - 1)..<from : from..<Instant.distantFuture
    track.change(from: period.lowerBound, to: period.upperBound) { step in
      guard step.state == .online else { return }
      step.state = .unhealthy
      if mark.node != node, step.certainty == .logged { step.certainty = .inferred }
    }
  }

  /// True if a change of health was made during a partition, and did not reach `node` or was overwritten after it.
  private func isIsolated(_ mark: InstanceMarks.Health, from node: NodeID) -> Bool {
    problems.contains { problem in
      guard problem.blocksSync, problem.lasts(at: mark.since) else {
        return false
      }
      return problem.isOver
        ? problem.nodes.contains(mark.node)
        : mark.node != node && problem.nodes.allSatisfy { $0 == node || $0 == mark.node }
    }
  }
}
