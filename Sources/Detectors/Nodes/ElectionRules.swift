import Cluster
import Events
import Primitives

/// Detects `raft-elections`: the leadership of a raft group moves repeatedly.
///
/// A group elects a new leader when its followers hear nothing from the old one for 5 s (jraft's election timeout). Once is
/// a hiccup or a restart; again and again it means a slow link, a node that stands still, or a disk that cannot follow.
/// While it elects, an offline or online fails or hangs (2.x and later).
struct ElectionRules: UntimedDetector {
  /// Minimum number of elections in one group to report.
  var minCount: Int64 = 3
  /// The time window in which elections are counted, in ms.
  var within = OwnDuration.minutes(10)
  /// Time without an election after which the leadership counts as stable, in ms.
  var quiet = OwnDuration.minutes(2)

  /// The elections of one group that are reported together.
  private struct ElectionSeries: Sendable {
    let group: String
    var episode: LogEpisode
    var leaders: Set<NodeID>
    /// The first three and the last three elections.
    var evidence: [Citation]

    init(_ group: String, _ first: Citation) {
      self.group = group
      (episode, leaders, evidence) = (LogEpisode(first), [first.node], [first])
    }

    mutating func append(_ election: Citation) {
      episode.append(election)
      leaders.insert(election.node)
      evidence.append(election)
      if evidence.count > 6 { evidence.remove(at: 3) }
    }
  }
  /// The elections within the time window of each group that has too few to report, oldest first.
  private var recent: [NameID: [Citation]] = [:]
  private var open: [NameID: ElectionSeries] = [:]
  private var closed: [ElectionSeries] = []

  mutating func observe(_ event: Event, _ cluster: ClusterState) {
    // Starts and stops move leaders, and a rolling restart moves them all. A standalone node elects itself.
    guard event.kind == .raftBecameLeader, !event.name.isNone, event.groupSize != 1,
      !cluster.servers.contains(where: { isUnsettled($0, at: event.at, cluster) })
    else { return }
    let election = Citation(event)
    if var series = open.removeValue(forKey: event.name) {
      guard election.at - series.episode.last > within else {
        series.append(election)
        open[event.name] = series
        return
      }
      closed.append(series)
    }
    let elections =
      recent[event.name, default: []].filter { election.at - $0.at <= within } + [election]
    recent[event.name] = elections.count < minCount ? elections : nil
    guard elections.count >= minCount else { return }
    var series = ElectionSeries(cluster.names.text(event.name), elections[0])
    for later in elections.dropFirst() { series.append(later) }
    open[event.name] = series
  }

  /// True if a node is starting or stopping.
  ///
  /// Without a "started" line, the first three minutes count as starting.
  private func isUnsettled(_ node: NodeID, at moment: Instant, _ cluster: ClusterState) -> Bool {
    guard cluster.runsNormally(node, at: moment) else { return true }
    let state = cluster.nodes[node]
    guard state.started.isEmpty, let first = state.firstSeen else { return false }
    return moment < first + Tolerance.longestStart
  }

  mutating func forget(_ retention: Retention) {
    closed.removeAll { retention.drops($0.episode) }
    open = open.filter { !retention.drops($0.value.episode) }
  }

  func findings(at now: Instant) -> [Finding] {
    (closed + open.values).map { series in
      let episode = series.episode
      return Finding(
        rule: .raftElections, severity: .warning, verdict: .proved, began: episode.began,
        ended: episode.last, healed: now - episode.last > quiet, affected: series.leaders.sorted(),
        measured: [.count: episode.count, .withinMs: episode.last - episode.began],
        evidence: series.evidence, opener: episode.opener, key: series.group, detail: series.group)
    }.sorted { ($0.began, $0.key) < ($1.began, $1.key) }
  }
}

extension RuleDescriptor {
  static let raftElections = RuleDescriptor(
    .raftElections, about: .nodes, severities: [.warning], detector: ElectionRules.self,
    events: [.raftBecameLeader], consequence: .ofCluster, needs: [.raft],
    limits: [
      RuleLimit("least", \ElectionRules.minCount), RuleLimit("within", \ElectionRules.within),
    ])
}
