import Cluster
import Events
import Primitives

/// Detects `raft-no-leader`: a raft group has lost its leader, or nodes cannot find one.
struct LeaderRules: Detector {
  /// Shortest time without a leader to report, in ms; anything shorter is a normal hand-over.
  var leaderless = Tolerance.raftNotice
  /// Longest gap between the lines of a node that searches for a leader, in ms; the old Raft of 1.x is the slowest.
  var quiet = 4 * NacosTiming.oldLeaderTimeout

  private struct LeaderLoss: Sendable {
    var episode: LogEpisode
    /// True if a node that was neither starting nor stopping logged the loss.
    var isFelt = false
    /// True if a line reported the group's own state, not just one node's failed search.
    var isGroupWide = false
    /// The nodes that failed to find a leader, with the times of their first and last failure.
    var seekers: [NodeID: (first: Instant, last: Instant)] = [:]
    /// Addresses of the peers that refused to vote, and their response status.
    var refusers: Set<String> = []
    var status: Int64 = 0
    /// True for the raft implementation of 1.x, which has a single unnamed group.
    var isOld = false
    /// The group's term when the loss began; 0 if unknown.
    var term: Int64 = 0

    mutating func recordSearch(_ event: Event) {
      let known = seekers[event.node] ?? (event.at, event.at)
      seekers[event.node] = (known.first, max(known.last, event.at))
    }
  }

  /// The nodes whose raft lines were read.
  ///
  /// A majority is needed to decide that a group has no leader.
  private var witnesses: Set<NodeID> = []
  /// How many of them are no longer members.
  private var formerWitnesses = 0

  /// The time at which each node last began a group.
  private var initialized: [NodeID: Instant] = [:]
  private var lost: [NameID: LeaderLoss] = [:]
  private var closed: [(group: String, loss: LeaderLoss, leaderless: Int64)] = []
  private var isJudged = false
  /// True if the logs cover no majority of the members, so that the others may have had a leader.
  private var isAlone = false
  private var groupText: [NameID: String] = [:]
  private var idlePeriods = IdlePeriods()

  mutating func observe(_ event: Event, _ cluster: ClusterState) {
    // The errors of a standalone node say why it does not elect itself.
    guard cluster.nodes[event.node].standalone == nil, !event.isAboutNewRaftGroup(in: cluster)
    else { return }
    if event.kind == .raftInitialized {
      initialized[event.node] = event.at
      return
    }
    witnesses.insert(event.node)
    switch event.kind {
    case .raftNoLeader, .voteRefused: lose(event, cluster)
    case .raftStepDown:
      // A candidate that gives up, or a follower that lost its leader, speaks for itself only.
      guard event.hasLostMajority, !event.name.isNone else { return }
      // An old leader that was cut off steps down after the others elected a new one.
      if let leader = cluster.leaders.elected[event.name], leader != event.node { return }
      lose(event, cluster)
    case .raftBecameLeader, .raftLeader, .raftLogEmpty:
      // An event that arrived too late for the merged timeline does not retract a finding.
      if event.flags.contains(.late) { return }

      heal(event.name, by: event, cluster)
      // "Failed to join" names no group, and is logged again if another one has no leader.
      if lost[.none]?.isOld == false { heal(.none, by: event, cluster) }
    default: break
    }
  }

  private mutating func heal(_ group: NameID, by event: Event, _ cluster: ClusterState) {
    guard var loss = lost[group], event.at > loss.episode.began else { return }
    // Every election raises the term, so with the same one the group had its leader all along.
    guard loss.term == 0 || loss.term != event.a else { return lost[group] = nil }
    loss.episode.heal(by: Citation(event))
    close(group, loss, cluster)
  }

  private mutating func lose(_ event: Event, _ cluster: ClusterState) {
    // A node that has just begun its groups knows no leader yet, even if no other line shows its start.
    let isNew =
      !event.isRepeated && event.kind == .raftNoLeader
      && initialized[event.node].map { event.at - $0 <= Tolerance.longestStart } == true
    let isFelt = !isNew && cluster.runsNormally(event.node, at: event.at)
    if groupText[event.name] == nil { groupText[event.name] = cluster.names.text(event.name) }
    var loss = LeaderLoss(episode: LogEpisode(Citation(event)))
    if !event.name.isNone { loss.term = cluster.leaders.terms[event.name] ?? 0 }
    // Lines from a much earlier start are unrelated.
    if let held = lost[event.name], held.isFelt || event.at - held.episode.last <= quiet {
      loss = held
      loss.episode.append(Citation(event))
    }
    if isFelt { loss.isFelt = true }
    loss.isOld = event.log == .namingRaft && event.name.isNone
    if event.kind == .voteRefused {
      loss.refusers.insert(cluster.names.text(event.peer))
      loss.status = event.a
      loss.recordSearch(event)
    } else if event.kind == .raftNoLeader, event.isRepeated {
      loss.recordSearch(event)
    } else {
      loss.isGroupWide = true
    }
    lost[event.name] = loss
  }

  private mutating func close(_ group: NameID, _ loss: LeaderLoss, _ cluster: ClusterState) {
    lost[group] = nil
    guard let end = loss.episode.healedAt, isReportable(loss),
      judges(witnessCount: witnessCount(cluster), cluster)
    else { return }
    let leaderless = cluster.idlePeriods.awake(from: loss.episode.began, to: end)
    guard leaderless >= self.leaderless else { return }
    closed.append((groupText[group] ?? "", loss, leaderless))
  }

  /// True if the whole group lacks a leader, rather than a minority of nodes that cannot find it.
  ///
  /// A node that still has no leader keeps logging it. One that fails only around an election has found the new one.
  private func isReportable(_ loss: LeaderLoss) -> Bool {
    let searching = loss.seekers.values.count {
      $0.last > $0.first && $0.last - loss.episode.began >= leaderless
    }
    return loss.isFelt && (loss.isGroupWide || searching * 2 > witnesses.count - formerWitnesses)
  }

  private func judges(witnessCount: Int, _ cluster: ClusterState) -> Bool {
    witnessCount * 2 > cluster.membership.readMemberCount(at: cluster.now)
  }

  private func witnessCount(_ cluster: ClusterState) -> Int {
    witnesses.count { cluster.membership.wasMember($0, at: cluster.now) }
  }

  mutating func advance(to second: Instant, _ cluster: ClusterState) {
    let count = witnessCount(cluster)
    isJudged = judges(witnessCount: count, cluster)
    formerWitnesses = witnesses.count - count
    isAlone = count * 2 <= cluster.membership.memberCount(at: second)
    guard !lost.isEmpty else { return }
    idlePeriods = cluster.idlePeriods
    let over = lost.filter { !$0.value.isGroupWide && second - $0.value.episode.last > quiet }
    for (group, var loss) in over.sorted(by: { $0.key.rawValue < $1.key.rawValue }) {
      loss.episode.healedAt = loss.episode.last
      close(group, loss, cluster)
    }
  }

  mutating func forget(_ retention: Retention) {
    closed.removeAll { retention.drops($0.loss.episode) }
  }

  func findings(at now: Instant) -> [Finding] {
    let open = lost.filter { isJudged && isReportable($0.value) }
      .map {
        (
          groupText[$0.key] ?? "", $0.value,
          idlePeriods.awake(from: $0.value.episode.began, to: now)
        )
      }
      .filter { $0.2 >= leaderless }
    return (closed + open).map { group, loss, leaderless in
      var finding = Finding(
        .raftNoLeader, .critical, .likely, loss.episode, at: now,
        affected: [loss.episode.opener.node], key: group, detail: group)
      finding.measured = [.leaderlessMs: leaderless]
      if !loss.refusers.isEmpty {
        finding.detail = loss.refusers.sorted().joined(separator: ", ")
        finding.measured[.status] = loss.status
        finding.variant = .refused
      } else if group.isEmpty {
        finding.variant = loss.isOld ? .old : .joining
      } else {
        finding.variant = isAlone ? .alone : .main
      }
      return finding
    }.sorted { ($0.began, $0.key) < ($1.began, $1.key) }
  }
}

extension RuleDescriptor {
  static let raftNoLeader = RuleDescriptor(
    .raftNoLeader, about: .nodes, severities: [.critical], detector: LeaderRules.self,
    events: [
      .raftNoLeader, .raftStepDown, .raftLeader, .raftBecameLeader, .raftPreVote,
      .raftPreVoteIgnored, .voteRefused, .raftInitialized, .raftLogEmpty,
    ], role: .reason, consequence: .ofCluster, needs: [.raft],
    limits: [RuleLimit("leaderless", \LeaderRules.leaderless)])
}
