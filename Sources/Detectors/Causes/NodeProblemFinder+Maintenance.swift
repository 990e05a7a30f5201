import Cluster
import Events
import Primitives

// Members that leave, and the orderly stops that are no fault.
extension NodeProblemFinder {
  /// The longest time that a restart takes on a busy host, or that lies between a member's removal and its stop, in ms.
  package static let plannedMs = Tolerance.longestStop + Tolerance.longestStart
  /// The longest pause between two nodes of a rolling restart, in ms.
  package static let rolloutPauseMs = OwnDuration.minutes(10)

  /// Adds a problem for each member that was removed from the cluster and stopped, or has only just been removed.
  ///
  /// A node that runs on with its old member list gives its clients old instances, so it gets only the time of a stop.
  mutating func addDepartures(_ findings: [Finding]) {
    for node in cluster.servers {
      guard let departure = cluster.membership.departure(of: node) else { continue }
      let (stop, lastSeen) = (cluster.nodes[node].lastStop, cluster.nodes[node].lastSeen ?? now)
      let gone = stop?.at ?? (now - lastSeen > Tolerance.deadNode ? lastSeen : nil)
      guard (gone ?? now) - departure <= Self.plannedMs, stop != nil || lastSeen >= departure
      else { continue }
      let isMisconfigured = findings.borrowed.contains {
        $0.rule == .clusterMisconfigured && $0.affected.contains(node) && $0.ended >= departure
      }
      guard gone != nil || !isMisconfigured || now - departure <= Tolerance.longestStop else {
        continue
      }
      let symptoms = findings.borrowed.filter {
        $0.began >= departure - Tolerance.sameRequest && $0.began <= gone ?? now
          && ($0.affected.contains(node) || $0.to == node)
      }
      let first = symptoms.compactMap(\.opener).min { $0.at < $1.at }
      let evidence = [first, stop].compactMap(\.self)
      guard !evidence.isEmpty else { continue }
      let began = min(departure, gone ?? departure)
      found.removeAll { $0.nodes == [node] && $0.began >= began - Tolerance.sameRequest }
      var leaving = NodeProblem(
        kind: .down, nodes: [node], began: began, ended: max(departure, gone ?? now),
        isOver: gone != nil, verdict: .proved, evidence: evidence, isOrderly: true)
      leaving.hasLeft = true
      append(concluded(leaving, from: [.hasEnded: true, .isAbsent: true]))
    }
  }

  /// Adds a problem for each node that was started after its peers, which have missed it since their own first start.
  mutating func addFirstStarts() {
    for node in cluster.servers {
      guard cluster.nodes[node].firstStart != nil,
        let up = cluster.nodes[node].started.first
      else { continue }
      let cluster = cluster
      func isOfStart(_ loss: Finding) -> Bool {
        loss.rule == .memberFlapping && loss.began < up.at
          && loss.ended <= up.at + Tolerance.recovery
          && loss.from != node
          && cluster.node(of: loss.detail).map { $0 == node }
            ?? (cluster.nodeNames.addresses(of: node).isEmpty
              && loss.ended >= up.at - Tolerance.recovery)
      }
      let losses = absences.filter(isOfStart)
      let wasNeverSeen = losses.allSatisfy { loss in
        let peer = cluster.nodes[loss.from]
        return peer.firstStart != nil
          && loss.began <= peer.started[0].at
            + cluster.membership.tolerance(at: loss.began).firstFailure
      }
      guard !losses.isEmpty, wasNeverSeen else { continue }
      absences.removeAll(where: isOfStart)
      var one = NodeProblem(of: [node], .proved, over: losses)
      (one.ended, one.isOver, one.isFirstStart) = (up.at, true, true)
      one.evidence = one.evidence.prefix(1) + [up]
      append(concluded(one, from: [.hasEnded: true, .isAbsent: true]))
    }
  }

  /// Adds a problem, and returns true, if a node missed peers without logs only from its first start until they came.
  mutating func addLaterPeers(of node: NodeID, _ losses: [Finding]) -> Bool {
    let state = cluster.nodes[node]
    var one = NodeProblem(of: [node], .likely, over: losses)
    guard state.firstStart != nil, let up = state.started.first, one.isOver,
      cluster.servers.count == 1 || cluster.coverage.unreadMemberCount(at: one.began) > 0,
      one.ended - one.began <= Self.rolloutPauseMs,
      losses.allSatisfy({
        $0.began <= up.at + cluster.membership.tolerance(at: $0.began).firstFailure
      })
    else { return false }
    (one.kind, one.cause) = (.unreachable, NodeProblem.Kind.unreachable.usualCause)
    (one.peers, one.isFirstStart) = (Set(losses.map(\.detail)).sorted(), true)
    append(one)
    return true
  }

  /// True for an orderly stop that takes no longer than it should, has no failed start, and leaves a majority.
  ///
  /// A member that has left no longer counts for the majority.
  func isPlanned(_ one: NodeProblem) -> Bool {
    if one.isFirstStart { return true }
    guard one.isOrderly, cluster.nodeCount > 1, let node = one.nodes.first,
      one.ended - one.began <= Self.plannedMs,
      !cluster.nodes[node].failedStartStops.contains(where: { one.period.contains($0.at) })
    else { return false }
    let away = found.borrowed.filter {
      $0.isUnresponsive && !$0.hasLeft && $0.began < one.ended && one.began < $0.ended
    }
    return one.hasLeft
      || !cluster.membership.leavesNoMajority(Set(away.flatMap(\.nodes)), at: one.began)
  }
}

extension Finding {
  /// True for a fault of nodes that began and ended with maintenance, while nothing else was wrong.
  package func isSideEffectOfMaintenance(among problems: NodeProblemIndex) -> Bool {
    guard subject.instance.isNone, subject.service.isNone, calls == nil else { return false }
    let needs = [.distro] + needs.filter { !$0.isLingering }
    let near = problems.blocking(needs, at: began).map { problems.all[$0] }.filter { !$0.isMild }
    func hasEndedWith(_ problem: NodeProblem) -> Bool {
      // An error ends with its last line, whereas other findings wait for a line that heals them.
      guard logged != nil else { return problem.mayEnd(self, needs) }
      return problem.began - problem.tolerance.detection <= ended
        && (!problem.isOver || ended <= problem.ended + Tolerance.recovery)
    }
    guard let first = near.first, near.allSatisfy(\.isPlanned) else { return false }
    // A symptom can last through a rolling restart, but not until another one.
    var until = first.ended + NodeProblemFinder.rolloutPauseMs
    let hasEnded = problems.all.borrowed.contains { next in
      guard next.isPlanned, next.began >= first.began, next.began <= until else { return false }
      until = max(until, next.ended + NodeProblemFinder.rolloutPauseMs)
      return hasEndedWith(next)
    }
    guard hasEnded else { return false }
    if near.contains(where: { $0.hasLeft && $0.nodes == affected }) { return true }
    guard let logged else { return rule.descriptor.consequence != .none }
    if logged.suppressionConditions.contains(.disturbed) || self.needs == [.raft] { return true }
    // What a node logs about its own start is no symptom.
    return severity < .critical && disposition != .toDo
      && !(disposition == .toCheck && near.contains { $0.nodes == affected })
  }
}
