import Cluster
import Events
import Primitives

/// Detects `cluster-misconfigured`: nodes that fail to form a cluster because of their `cluster.conf` or their
/// announced address.
///
/// One cause is reported per node: for example, an unreadable file also explains why the node has no peers.
struct ClusterConfRules: Detector {
  /// How long member lists may differ while a cluster starts or grows, in ms.
  var settling = OwnDuration.minutes(1)
  /// Time without a "waiting for members" line after which the wait is over, in ms.
  private static let waiting = 10 * NacosTiming.memberWait

  private struct ClusterConfProblem: Sendable {
    var episode: LogEpisode
    var detail = ""
  }
  private struct NodeConfig: Sendable {
    /// True if the node logged where it gets its member list from.
    var hasLookup = false
    /// The node's open problems: an `unreadable` file, no peers (`alone`), or absence from its own list (`main`).
    var problems: [RuleVariant: ClusterConfProblem] = [:]
    /// Peers that report to the node but are not in its member list, by logged address.
    var strangers: [String: LogEpisode] = [:]
    /// The node's member list, and the line that shows it.
    var members: Set<String> = []
    var source: Citation?
    /// The line at which the list last changed.
    var change: Citation?
    /// True if the node's list is out of date, but it has not kept running since the members changed.
    var hasLeft = false
    /// The members in its cluster.conf, which count if no line shows the list.
    var fileMembers: [String] = []

    var knownMembers: Set<String> {
      members.isEmpty ? MemberList.addressSet(fileMembers) : members
    }
    /// An unfinished start with an empty member list; an address server may still supply members.
    var emptyStart: LogEpisode?
  }
  private var confs = NodeTable<NodeConfig>()
  private var corrected: [(NodeID, RuleVariant, ClusterConfProblem)] = []
  private var isFinished = false
  /// True from a change of a list until all nodes have the same again.
  private var hasOutdatedList = false
  /// One line from each standalone node that ran alongside the others at the end of the logs.
  private var sideBySide: [Citation] = []

  mutating func prepare(nodeCount: Int) {
    confs = NodeTable(repeating: NodeConfig(), nodeCount: nodeCount)
  }

  mutating func observe(_ event: Event, _ cluster: ClusterState) {
    let node = event.node
    let citation = Citation(event)
    let isStandalone = cluster.nodes[event.node].standalone != nil
    switch event.kind {
    case .memberLookup:
      confs[node].hasLookup = true
      if isStandalone { confs[node].emptyStart = nil }
      for variant in [RuleVariant.alone, .main] where isStandalone {
        resolve(event.node, variant, citation)
      }
    case .membersUnreadable:
      recordProblem(.unreadable, citation, ClusterConfRules.quoted(cluster.names.text(event.name)))
    case .selfUnlisted where !isStandalone:
      recordProblem(.main, citation, cluster.names.text(event.peer))
    case .membersAwaited:
      if event.alsoOccursStandalone, !confs[node].hasLookup || isStandalone { return }
      // 1.x waits in the same way for members that it knows, until one of them is up.
      guard confs[node].members.count < 2 else { return }
      resume(at: citation, cluster)
      recordProblem(.alone, citation)
    case .nodeStarting where event.startsWithoutMembers:
      confs[node].emptyStart = LogEpisode(citation)
    case .stillStarting: confs[node].emptyStart?.append(citation)
    case .nodeStarted:
      confs[node].emptyStart = nil
      // If the problem remained, this start would have logged it again.
      if let alone = confs[node].problems[.alone], citation.at - alone.episode.last > settling {
        resolve(event.node, .alone, citation)
      }
      if let unlisted = confs[node].problems[.main],
        citation.at - unlisted.episode.last > Tolerance.longestStart
      {
        resolve(event.node, .main, citation)
      }
    case .strangerReported:
      confs[node].strangers[cluster.names.text(event.peer)].extend(citation)
    case .nodeStarting where !event.name.isNone, .memberList:
      let members = MemberList.addresses(cluster.names.text(event.name))
      list(members, event.node, citation, isOfStart: event.kind == .nodeStarting)
    default: break
    }
  }

  private mutating func recordProblem(
    _ variant: RuleVariant, _ citation: Citation, _ detail: String = ""
  ) {
    let node = citation.node
    guard confs[node].problems[variant] != nil else {
      confs[node].problems[variant] = ClusterConfProblem(
        episode: LogEpisode(citation), detail: detail)
      return
    }
    confs[node].problems[variant]?.episode.append(citation)
  }

  /// Reopens a "no peers" problem that only seemed to end because the machine slept.
  private mutating func resume(at line: Citation, _ cluster: ClusterState) {
    guard confs[line.node].problems[.alone] == nil,
      let position = corrected.lastIndex(where: { $0.0 == line.node && $0.1 == .alone })
    else { return }
    var problem = corrected[position].2
    // A shorter standstill is no idle period.
    guard problem.episode.healer == nil,
      cluster.idlePeriods.awake(from: problem.episode.last, to: line.at)
        <= ClusterConfRules.waiting + IdlePeriods.minDurationMs
    else { return }
    corrected.remove(at: position)
    problem.episode.healedAt = nil
    confs[line.node].problems[.alone] = problem
  }

  /// Records a node's member list and resolves the problems that it disproves.
  private mutating func list(
    _ members: [String], _ node: NodeID, _ citation: Citation, isOfStart: Bool
  ) {
    if let entry = members.first(where: { !MemberList.isReadable($0) }) {
      recordProblem(.unreadable, citation, entry)
      return
    }
    resolve(node, .unreadable, citation)
    if members.count > 1 { resolve(node, .alone, citation) }
    if isOfStart || members.count > 1 { confs[node].emptyStart = nil }
    let members = Set(members.map { $0.contains(":") ? $0 : "\($0):8848" })
    // A node missing from its list logs that and adds itself at once. It repeats the list whenever a member changes
    // state.
    if let unlisted = confs[node].problems[.main],
      citation.at - unlisted.episode.last > Tolerance.sameMoment,
      isOfStart || members != confs[node].members
    {
      resolve(node, .main, citation)
    }
    let former = confs[node].knownMembers
    if !former.isEmpty, former != members {
      (confs[node].change, hasOutdatedList) = (citation, true)
    }
    confs[node].members = members
    confs[node].source = citation
  }

  private mutating func resolve(_ node: NodeID, _ variant: RuleVariant, _ citation: Citation?) {
    guard var problem = confs[node].problems.removeValue(forKey: variant) else { return }
    problem.episode.healedAt = citation?.at ?? problem.episode.last
    problem.episode.healer = citation
    if (problem.episode.healedAt ?? problem.episode.last) - problem.episode.began >= settling {
      corrected.append((node, variant, problem))
    }
  }

  /// Extracts the quoted part of an error message.
  ///
  ///     The IPv4 address("10.0.0.1.8848") is incorrect.
  private static func quoted(_ message: String) -> String {
    let parts = message.split(separator: "\"", omittingEmptySubsequences: false)
    return parts.count > 2 ? String(parts[1]) : message
  }

  /// A configured list changes only with events that this detector receives; after that, a node may leave.
  var isIdle: Bool { !hasOutdatedList && confs.allSatisfy { $0.problems[.alone] == nil } }

  private mutating func findDepartures(_ cluster: ClusterState) {
    for node in confs.indices.dropFirst() {
      let departure = cluster.membership.departure(of: node)
      guard let since = departure ?? cluster.membership.end(ofMembers: confs[node].knownMembers)
      else {
        confs[node].hasLeft = false
        continue
      }
      let lastSeen = cluster.nodes[node].lastSeen ?? since
      // A removed node that runs until the logs end still serves its clients. It logs each of its pre-votes.
      let runsOn = isFinished && departure != nil && cluster.now - lastSeen <= Tolerance.preVoteGap
      confs[node].hasLeft =
        cluster.history(of: node).retirement != nil || lastSeen - since < settling && !runsOn
    }
  }

  mutating func advance(to second: Instant, _ cluster: ClusterState) {
    findDepartures(cluster)
    if hasOutdatedList {
      let first = confs.dropFirst().first?.knownMembers
      hasOutdatedList = confs.dropFirst(2).contains { $0.knownMembers != first }
    }
    for node in confs.indices {
      if confs[node].members.isEmpty, !node.isNone {
        let file = cluster.membership.configuredList(of: node)
        if !file.isEmpty { confs[node].fileMembers = file }
      }
      guard let alone = confs[node].problems[.alone], alone.episode.count > 1,
        second - alone.episode.last > ClusterConfRules.waiting
      else { continue }
      resolve(node, .alone, nil)
    }
  }

  mutating func finish(_ cluster: ClusterState) {
    isFinished = true
    findDepartures(cluster)
    let lines = cluster.servers.compactMap { cluster.nodes[$0].standalone }.sorted { $0.at < $1.at }
    guard let last = lines.last else { return }
    sideBySide = lines.filter { line in
      let end =
        cluster.nodes[line.node].lastStop?.at ?? cluster.nodes[line.node].lastSeen ?? line.at
      return end - last.at >= settling
    }
  }

  // MARK: findings

  mutating func forget(_ retention: Retention) {
    corrected.removeAll { retention.drops($0.2.episode) }
    for node in confs.indices {
      confs[node].strangers = confs[node].strangers.filter { !retention.drops($0.value) }
    }
  }

  func findings(at now: Instant) -> [Finding] {
    var all = corrected.map { finding([$0], $1, $2, at: now) }
    for node in confs.indices {
      if let unreadable = confs[node].problems[.unreadable] {
        all.append(finding([node], .unreadable, unreadable, at: now))
      } else if let unlisted = confs[node].problems[.main] {
        all.append(finding([node], .main, unlisted, at: now))
      } else if let alone = confs[node].problems[.alone],
        isFinished || alone.episode.last - alone.episode.began >= settling
      {
        all.append(finding([node], .alone, alone, at: now))
      } else if let start = confs[node].emptyStart, start.last - start.began >= settling {
        all.append(finding([node], .starting, ClusterConfProblem(episode: start), at: now))
      }
    }
    let known = Set(all.flatMap(\.affected))
    all += differing(except: known, at: now)
    all += strangers(
      except: Set(all.flatMap(\.affected)), announced: Set(all.map(\.detail)), at: now)
    if sideBySide.count > 1, let last = sideBySide.last {
      all.append(
        Finding(
          rule: .clusterMisconfigured, severity: .warning, verdict: .likely, began: last.at,
          ended: now, healed: false, affected: sideBySide.map(\.node).sorted(),
          evidence: sideBySide, opener: last, variant: .standalone))
    }
    return all.inOrder()
  }

  private func finding(
    _ nodes: [NodeID], _ variant: RuleVariant, _ problem: ClusterConfProblem, at now: Instant
  ) -> Finding {
    let (episode, detail) = (problem.episode, problem.detail)
    var finding = Finding(
      .clusterMisconfigured, episode.healedAt == nil ? .critical : .warning, .proved, episode,
      at: now, affected: nodes, key: detail, detail: detail, variant: variant)
    finding.measured = [:]
    return finding
  }

  /// Reports nodes whose member list differs from the majority; without a majority, all are reported.
  private func differing(except known: Set<NodeID>, at now: Instant) -> [Finding] {
    let comparable = confs.indices.filter {
      !confs[$0].knownMembers.isEmpty && !confs[$0].hasLeft && !known.contains($0)
    }
    var counts: [Set<String>: Int] = [:]
    for node in comparable { counts[confs[node].knownMembers, default: 0] += 1 }
    guard counts.count > 1 else { return [] }
    let usual = counts.filter { $0.value > 1 }.max {
      ($0.value, $1.key.sorted().joined()) < ($1.value, $0.key.sorted().joined())
    }?.key
    let common =
      usual
      ?? comparable.reduce(confs[comparable[0]].knownMembers) {
        $0.intersection(confs[$1].knownMembers)
      }
    // Nodes without a common member are two clusters.
    let odd = comparable.filter {
      (usual == nil || confs[$0].knownMembers != usual)
        && !confs[$0].knownMembers.isDisjoint(with: common)
    }
    // The odd node may have kept its list while the others changed theirs.
    let witnesses = odd.contains { confs[$0].source != nil } ? odd : comparable
    var sources = witnesses.compactMap { confs[$0].source }.sorted { $0.at < $1.at }
    let changes = comparable.compactMap { confs[$0].change }.sorted { $0.at < $1.at }
    if let own = sources.last, let change = changes.last, change.at > own.at {
      sources = changes.filter { $0.at > own.at }
    }
    guard let first = sources.first, !odd.isEmpty, let last = sources.last,
      isFinished || now - last.at >= settling
    else { return [] }
    let differences = odd.reduce(into: Set<String>()) {
      $0.formUnion(confs[$1].knownMembers.symmetricDifference(common))
    }
    var episode = LogEpisode(first)
    for source in sources.dropFirst() { episode.append(source) }
    let problem = ClusterConfProblem(
      episode: episode, detail: differences.sorted().joined(separator: ", "))
    return [finding(odd, .differing, problem, at: now)]
  }

  /// Reports peers that act as members but are missing from the lists of the nodes they report to.
  private func strangers(
    except known: Set<NodeID>, announced: Set<String>, at now: Instant
  ) -> [Finding] {
    var found: [String: (nodes: [NodeID], episode: LogEpisode)] = [:]
    for node in confs.indices where !known.contains(node) {
      for (peer, episode) in confs[node].strangers
      where !announced.contains(peer) && episode.last - episode.began >= settling / 2 {
        let before = found[peer]
        found[peer] = (
          (before?.nodes ?? []) + [node],
          before.map { $0.episode.began < episode.began ? $0.episode : episode } ?? episode
        )
      }
    }
    return found.sorted { $0.key < $1.key }.map { peer, one in
      finding(one.nodes, .stranger, ClusterConfProblem(episode: one.episode, detail: peer), at: now)
    }
  }
}

extension RuleDescriptor {
  static let clusterMisconfigured = RuleDescriptor(
    .clusterMisconfigured, about: .nodes, severities: [.warning, .critical],
    detector: ClusterConfRules.self,
    events: [
      .selfUnlisted, .membersUnreadable, .membersAwaited, .strangerReported, .memberList,
      .memberLookup, .nodeStarting, .nodeStarted, .stillStarting,
    ], role: .reason, limits: [RuleLimit("settling", \ClusterConfRules.settling)])
}
