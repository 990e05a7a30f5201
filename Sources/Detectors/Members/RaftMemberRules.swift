import Cluster
import Events
import Primitives

/// Keeps each node's view of its raft groups, and detects `raft-member-missing` and `raft-data-empty` from them.
struct RaftMemberRules: Detector {
  /// The time between two checks of the leaders' lists, in ms.
  private static let pollMs = OwnDuration.seconds(10)
  static let logs: [LogKind] = [.alipayJraft]

  /// How long a leader's group may lack a member whose own raft log was not read, in ms.
  ///
  /// A new node adds itself during its start.
  var joining: Int64 = Tolerance.longestStart

  /// Time without the line after which a node is in its group again, in ms; it repeats with each pre-vote.
  private static let quietMs = 4 * NacosTiming.electionTimeout

  private struct Exclusion: Sendable {
    var address: String
    /// The members of each group that lacks the node.
    var groups: [String: [String]] = [:]
    /// The groups that have had no leader since.
    var waiting: Set<String> = []
    var causes: [NodeCause] = []
  }

  /// The members of each group; `NodeHistory` has its leader.
  private var groups: [NodeID: [String: MemberView.RaftGroup]] = [:]
  /// The line with the latest members of each group that a node leads.
  private var leadersLists: [NodeID: [String: Citation]] = [:]
  private var exclusions = EpisodeTracker<NodeID, Exclusion>("nodes-outside-raft")
  /// The members without logs that a leader's groups lack.
  private var unjoined = EpisodeTracker<String, Exclusion>("members-outside-raft")
  /// The time at which each node last began a group without any data.
  private var emptyStarts: [NodeID: Instant] = [:]
  private var refills = EpisodeTracker<NodeID, Int64>("empty-raft-logs")
  private var nextCheck = Instant.distantPast
  /// The servers' member lists at the last check, and the sorted addresses in them.
  private var listed: (lists: [[String]], members: [String]) = ([], [])

  mutating func observe(_ event: Event, _ cluster: ClusterState) {
    let names = cluster.names
    let (node, name) = (event.node, names.text(event.name))
    // The raft of 1.x has no groups.
    guard !name.isEmpty else { return }
    var group = groups[node]?[name] ?? MemberView.RaftGroup()
    let members = event.other.isNone ? nil : MemberView.members(ofRaft: names.text(event.other))
    switch event.kind {
    case .raftLeader, .raftBecameLeader:

      if event.kind == .raftBecameLeader { group.members = members }
      if !event.flags.contains(.late) { readmit(event, to: name, &group) }
    case .raftMembers: group.members = members
    case .raftExcluded:
      guard let members, !event.peer.isNone else { return }
      (group.members, group.excludesNode) = (members, true)
      let address = MemberPort.raft.member(at: names.text(event.peer))
      exclusions.extend(node, Citation(event), or: Exclusion(address: address))
      exclusions.open[node]?.note.address = address
      exclusions.open[node]?.note.groups[name] = members
      exclusions.open[node]?.note.waiting.insert(name)
    case .raftInitialized:
      group = MemberView.RaftGroup()
      if event.a == 0 { emptyStarts[node] = event.at }
    case .raftLogEmpty: recordRefill(event)
    default: return
    }
    groups[node, default: [:]][name] = group
    if event.kind == .raftBecameLeader || event.kind == .raftMembers {
      leadersLists[node, default: [:]][name] = Citation(event)
    }
    if event.kind == .raftExcluded {
      let found = exclusions.open[node].map { causes(of: $0.note, on: node, cluster) }
      let isLeaving = cluster.membership.isLeaving(node, at: event.at)
      exclusions.open[node]?.note.causes = isLeaving ? [] : found ?? []
    }
  }

  private mutating func readmit(
    _ event: Event, to name: String, _ group: inout MemberView.RaftGroup
  ) {
    group.excludesNode = false
    exclusions.open[event.node]?.note.waiting.remove(name)
    if exclusions.open[event.node]?.note.waiting.isEmpty == true {
      exclusions.heal(event.node, by: Citation(event))
    }
  }

  /// Records that a leader with a history fills an empty log, unless the whole cluster is new.
  private mutating func recordRefill(_ event: Event) {
    let isNewCluster = emptyStarts.contains {
      $0.key != event.node && event.at - $0.value <= 2 * Tolerance.longestStart
    }
    // The first entry of a group is its list of members.
    guard event.c > 1, !isNewCluster else { return }
    refills.extend(event.node, Citation(event), maxGapMs: Tolerance.longestStart, or: 0)
    let entries = max(Int64(event.c), refills.open[event.node]?.note ?? 0)
    refills.open[event.node]?.note = entries
  }

  private func causes(of exclusion: Exclusion, on node: NodeID, _ cluster: ClusterState)
    -> [NodeCause]
  {
    var views = views(cluster, names: NodeTable())

    views[node].address = exclusion.address
    if cluster.nodes[node].standalone != nil {
      views[node].members = [exclusion.address: .unknown]
    }
    let members = ClusterMembers(views)
    return exclusion.groups.sorted { $0.key < $1.key }.first.map {
      members.causes(ofExcluding: exclusion.address, from: $0.value)
    } ?? []
  }

  /// The view of each server, in node order; one whose address is unknown goes by its entry in `names`.
  func views(_ cluster: ClusterState, names: NodeTable<String>) -> [MemberView] {
    cluster.servers.map { node in
      let list = cluster.membership.configuredList(of: node).map(MemberPort.main.address)
      let own = cluster.nodeNames.addresses(of: node).map(MemberPort.main.address)
      let address =
        own.last(where: list.contains) ?? list.first { cluster.node(of: $0) == node } ?? own.last
      var view = MemberView(
        address: address ?? (node < names.endIndex ? names[node] : "\(node.rawValue)"))
      // A node that has left keeps its old list.
      if !list.isEmpty, cluster.membership.departure(of: node) == nil {
        view.members = Dictionary(list.map { ($0, .unknown) }) { first, _ in first }
      }
      view.groups = groups[node]
      for name in (groups[node] ?? [:]).keys {
        let leader = cluster.history(of: node).leader(of: name)
        view.groups?[name]?.leader = leader.map { MemberPort.raft.member(at: $0.address) }
        view.groups?[name]?.term = leader?.term
      }
      return view
    }
  }

  var isIdle: Bool { exclusions.open.isEmpty && leadersLists.isEmpty }

  mutating func advance(to second: Instant, _ cluster: ClusterState) {
    // A node that is shut down right after it left its groups was removed on purpose.
    for (node, entry) in exclusions.open {
      guard let stop = cluster.nodes[node].lastStop?.at,
        stop - entry.episode.began < Tolerance.leaving
      else { continue }
      exclusions.open[node]?.note.causes = []
    }
    for (node, entry) in exclusions.open
    where Self.hasRunQuietly(node, since: entry.episode.last, cluster) {
      exclusions.open[node]?.episode.healedAt = entry.episode.last
      // A raft log that ends with the line may be cut short, which the triage of logged errors judges.
      let last = entry.episode.last
      if !cluster.coverage.shows(.alipayJraft, on: node, from: last, to: last + 1).isComplete {
        exclusions.open[node]?.note.causes = []
      }
      exclusions.close(node)
      for name in entry.note.groups.keys { groups[node]?[name]?.excludesNode = false }
    }
    guard second >= nextCheck, !leadersLists.isEmpty else { return }
    nextCheck = second + Self.pollMs
    findUnjoinedMembers(at: second, cluster)
  }

  /// True if the node has run for long enough to repeat its line; a sleep or a restart leaves it outside its groups.
  private static func hasRunQuietly(_ node: NodeID, since line: Instant, _ cluster: ClusterState)
    -> Bool
  {
    guard let seen = cluster.nodes[node].lastSeen, seen > line + quietMs else { return false }
    let history = cluster.history(of: node)
    return history.isSettled(at: seen) && history.isSettled(at: seen - quietMs)
  }

  /// The members in any present member's list whose raft log was not read, sorted.
  private mutating func unreadMembers(_ cluster: ClusterState) -> [String] {
    let lists = cluster.servers.filter { cluster.membership.departure(of: $0) == nil }
      .map(cluster.membership.configuredList)
    if lists != listed.lists {
      listed = (lists, Set(lists.joined().map(MemberPort.main.address)).sorted())
    }
    return listed.members.filter { member in
      guard let node = cluster.node(of: member) else { return true }
      return !cluster.coverage.has(.alipayJraft, on: node)
    }
  }

  /// Compares the groups of the leaders with the member lists, for the members that cannot speak for themselves.
  private mutating func findUnjoinedMembers(at second: Instant, _ cluster: ClusterState) {
    let unread = unreadMembers(cluster)
    guard !unread.isEmpty || !unjoined.open.isEmpty else { return }
    let views = views(cluster, names: NodeTable())
    let members = ClusterMembers(views)
    var missing: Set<String> = []
    for member in unread {
      guard let name = members.groups(without: member).first,
        let group = members.leadersView(of: name), let list = group.members,
        let leader = views.firstIndex(where: { $0.address == group.leader }),
        let line = leadersLists[NodeID(UInt16(leader + 1))]?[name],
        members.causes(ofExcluding: member, from: list) == [.outsideGroup]
      else { continue }
      missing.insert(member)
      if unjoined.open[member] == nil {
        var episode = LogEpisode(line)
        episode.last = second
        unjoined.begin(member, episode, Exclusion(address: member, causes: [.outsideGroup]))
      }
      unjoined.open[member]?.note.groups = Dictionary(
        uniqueKeysWithValues: members.groups(without: member).map { ($0, list) })
    }
    for (member, entry) in unjoined.open where !missing.contains(member) {
      unjoined.open[member]?.episode.healedAt = second
      unjoined.close(member, minCount: second - entry.episode.last >= joining ? 1 : .max)
    }
  }

  // MARK: findings

  mutating func forEachTable(_ body: (inout TableCapacity) -> Void) {
    body(&exclusions.capacity)
    body(&unjoined.capacity)
    body(&refills.capacity)
  }

  mutating func forget(_ retention: Retention) {
    exclusions.forget(retention)
    unjoined.forget(retention)
    refills.forget(retention)
  }

  func findings(at now: Instant) -> [Finding] {
    // If two causes remain, the logged error names both.
    let excluded = exclusions.all().filter { $0.note.causes.count == 1 }
      .map { finding($0.episode, $0.note, .proved, at: now) }
    let lacking = unjoined.all().filter {
      ($0.episode.healedAt ?? now) - $0.episode.last >= joining
    }.map { entry in
      var one = finding(entry.episode, entry.note, .likely, at: now)
      (one.from, one.detail, one.variant) = (entry.episode.opener.node, entry.key, .unseen)
      return one
    }
    let refilled = refills.all().map { node, episode, entries in
      var one = Finding(
        .raftDataEmpty, .notice, .proved, episode, at: episode.last, affected: [node],
        measured: [.entries: entries])
      one.healed = true
      return one
    }
    return (excluded + lacking + refilled).inOrder()
  }

  private func finding(
    _ episode: LogEpisode, _ exclusion: Exclusion, _ verdict: Certainty, at now: Instant
  ) -> Finding {
    let groups = exclusion.groups.sorted { $0.key < $1.key }
    let isPersistentOnly = groups.allSatisfy { $0.key == RaftGroup.persistentData.rawValue }
    let variant: RuleVariant =
      switch exclusion.causes.first {
      case .changedAddress: .address
      case .memberList: .list
      default: .main
      }
    var finding = Finding(
      .raftMemberMissing, isPersistentOnly ? .warning : .critical, verdict, episode, at: now,
      affected: [episode.opener.node], key: exclusion.address,
      detail: groups.first?.value.joined(separator: ", ") ?? "", variant: variant)
    finding.raftGroups = groups.map(\.key)
    return finding
  }
}

extension RuleDescriptor {
  static let raftDataEmpty = RuleDescriptor(
    .raftDataEmpty, about: .nodes, severities: [.notice], detector: RaftMemberRules.self,
    events: [.raftInitialized, .raftLogEmpty], consequence: .ofNodes, needs: [.raft])

  static let raftMemberMissing = RuleDescriptor(
    .raftMemberMissing, about: .nodes, severities: [.warning, .critical],
    detector: RaftMemberRules.self,
    events: [.raftExcluded, .raftMembers, .raftLeader, .raftBecameLeader], role: .reason,
    consequence: .ofNodes, needs: [.raft], limits: [RuleLimit("joining", \RaftMemberRules.joining)])
}
