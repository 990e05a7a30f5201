import Cluster
import Events
import Primitives

// The times in which a node's process did not run.
extension NodeProblemFinder {
  // MARK: down

  /// Adds the downtime before each restart.
  mutating func addRestarts() {
    for start in absences where start.rule == .nodeRestarted {
      guard let node = start.affected.first else { continue }
      let state = cluster.nodes[node]
      // The previous start, or the beginning of the log.
      let before = state.started.last { $0.at < start.ended }?.at ?? state.firstSeen ?? .distantPast
      let stops = state.stopping.filter { $0.at > before && $0.at < start.ended }
      // A start that failed stopped nothing, but it explains why peers missed the node from then on.
      // Later stops do not count either if the node was never seen up.
      let ends = state.started.first?.at == start.ended ? stops.prefix(1) : stops[...]
      let stop =
        ends.first { !state.failedStartStops.contains($0) }
        ?? (cluster.nodeCount > 1 ? stops.first : nil)
      // A silence that ended while the node still ran was a pause.
      let downSince = cluster.history(of: node).downtime(ofStartAt: start.ended, asOf: now)?
        .lowerBound
      let gone =
        stop?.at
        ?? min(
          start.ended - Tolerance.longestStart,
          max(before, downSince ?? start.ended) + Tolerance.logPause)
      let silence = absences.borrowed.first {
        $0.rule == .nodeSilent && $0.affected == [node] && $0.began > before
          && $0.began < start.ended && $0.ended >= gone
          && $0.ended <= start.ended + Tolerance.sameMoment
      }
      let lack =
        silence ?? (stop == nil ? missed(node, until: start) : nil)
      let began = min(stop?.at ?? start.ended, lack?.began ?? start.ended)
      let lines = [stop ?? lack?.evidence.first].compactMap { $0 } + start.evidence
      let down = NodeProblem(
        kind: .down, nodes: [node], began: began, ended: start.ended, isOver: true,
        verdict: .proved, evidence: lines, isOrderly: stop != nil,
        hadFailed: stop == nil
          && stops.contains {
            cluster.coverage.shows(.nacos, on: node, from: $0.at, to: before).isComplete
          })
      append(concluded(down, from: [.hasEnded: true, .isAbsent: true]))
    }
  }

  /// Makes an outage last until the node answers over HTTP, which on 3.x is later than its peers see it back.
  func extendUntilServing(_ one: inout NodeProblem) {
    guard one.kind == .down, one.isOver, !one.hasLeft, one.ended > one.began,
      let node = one.nodes.first,
      let up = cluster.nodes[node].started.first(where: {
        $0.at > one.began && abs($0.at - one.ended) <= Tolerance.recovery
      })?.at,
      case let end = cluster.history(of: node).serviceBegin(afterStartAt: up, asOf: now), end > up
    else { return }
    (one.isOver, one.isStarting) = (end < .distantFuture, end == .distantFuture)
    one.ended = max(one.ended, one.isOver ? end : now)
  }

  /// The earliest member loss that lasted until the node restarted.
  ///
  /// It dates the downtime when the node's own logs do not.
  private func missed(_ node: NodeID, until start: Finding) -> Finding? {
    let before = cluster.nodes[node].started.last { $0.at < start.ended }?.at ?? .distantPast
    let losses = absences.borrowed.filter {
      $0.rule == .memberFlapping && $0.began > before && $0.began < start.ended
        && abs($0.ended - start.ended) <= Tolerance.recovery
    }
    // A node that itself reports lost peers is still running.
    guard !losses.contains(where: { $0.from == node }) else { return nil }
    return losses.filter { $0.to == node }.min { $0.began < $1.began }
  }

  /// Adds a problem for each member that shut down for good while another kept running.
  mutating func addStops() {
    let shutdown = cluster.shutdown
    for node in cluster.servers {
      // Applications may be stopped at any time.
      guard let stop = cluster.nodes[node].lastStop,
        shutdown == nil || stop.at < shutdown ?? stop.at,
        cluster.membership.departure(of: node) == nil
      else { continue }
      let goesOn = cluster.servers.contains { other in
        guard other != node else { return false }
        if let later = cluster.nodes[other].lastStop {
          return later.at > stop.at + Tolerance.recovery
        }
        let seen = cluster.nodes[other].lastSeen ?? .distantPast
        return seen > stop.at + Self.stoppingMs
      }
      guard
        goesOn || cluster.nodes[node].failedToStart || isMissed(node, since: now)
      else { continue }
      var down = NodeProblem(
        kind: .down, nodes: [node], began: stop.at, ended: max(now, stop.at), isOver: false,
        verdict: .proved, evidence: [stop], isOrderly: true)
      down.isStarting = cluster.nodes[node].isStarting(at: now)
      append(concluded(down, from: [.hasEnded: true, .isAbsent: true]))
    }
  }

  /// True if a peer lost `node` at or before `moment`, and at `now` still does not list it or keeps failing to reach it.
  func isMissed(_ node: NodeID, since moment: Instant) -> Bool {
    absences.borrowed.contains { loss in
      guard loss.rule == .memberFlapping, loss.to == node, loss.healed != true, loss.began <= moment
      else { return false }
      return loss.variant == .list
        || loss.evidence.contains {
          now - $0.at <= cluster.membership.tolerance(at: now).firstFailure
        }
    }
  }

  // MARK: silent, paused

  /// The findings about nodes that stopped logging while their peers missed them, unless known downtime explains that.
  var silences: [Finding] {
    absences.borrowed.filter { silence in
      silence.rule == .nodeSilent && silence.variant == .main && !silence.affected.isEmpty
        && !found.borrowed.contains {
          $0.signs[.isAbsent] == true && $0.nodes.contains(silence.affected[0])
            && $0.overlaps(silence)
            && ($0.signs[.hasEnded] == true
              || $0.began <= silence.began && silence.ended <= $0.ended)
        }
    }
  }

  /// The start of the new process that ended the silence, if any; it may have failed, or not be up when the logs end.
  func newProcess(ending silence: Finding) -> Instant? {
    let state = cluster.nodes[silence.affected[0]]
    return ([state.processStart] + state.processStarts).first { start in
      start > silence.began && start <= silence.ended + Tolerance.longestStart
        && !state.stopping.contains { $0.at > silence.began && $0.at < start }
    }
  }

  mutating func addSilences() {
    for silence in silences {
      let (node, start) = (silence.affected[0], newProcess(ending: silence))
      let (state, isNew) = (cluster.nodes[node], start != nil)
      var one = NodeProblem(silence)
      if let start { one.ended = max(one.ended, start) }
      let isMissed = isMissed(node, since: one.ended)
      // The first lines of a new process need not say that it is one, but peers reach a resumed node at once.
      let hasResumed =
        one.isOver
        && !(isMissed && now - one.ended < cluster.membership.tolerance(at: now).detection)
      var signs: NodeSigns = [.isMissed: true, .isAbsent: true]
      if isNew || hasResumed && cluster.coverage.showsStart(of: node, at: silence.ended) {
        signs[.hasEnded] = isNew
      }
      if hasResumed, !isNew { observeCollector(on: node, during: one.period, &signs, &one) }
      // A node that nobody reaches has no requests to log.
      let mayHaveRun =
        signs[.hasEnded] == false && one.longestStallMs == 0
        && !cluster.coverage.showsStandstill(of: node, at: silence.began)
      if mayHaveRun { signs[.isAbsent] = nil }
      one = concluded(
        one, from: signs, hidden: mayHaveRun ? [.isAbsent, .isOneWay] : [], likeliest: .pause)
      if !hasResumed, !one.candidates.isEmpty { one.kind = .silent }
      if start == state.processStart {
        one.isStarting = state.isStarting(at: now) && (isMissed || state.unfinishedStart != nil)
      }
      if one.isStarting || !hasResumed && !isNew {
        (one.isOver, one.ended) = (false, max(now, one.ended))
      }
      append(one)
    }
  }
}
