import Cluster
import Events
import Primitives

extension LogEpisode {
  /// The first and last record, plus the one that showed recovery.
  var evidence: [Citation] {
    [opener] + (count > 1 ? [latest] : []) + (healer.map { [$0] } ?? [])
  }
}

extension LogEpisode? {
  /// Appends a record, creating the episode if there is none.
  mutating func extend(_ record: Citation) {
    if self == nil { self = LogEpisode(record) } else { self?.append(record) }
  }
}

extension EpisodeTracker {
  mutating func forget(_ retention: Retention) { forget { retention.drops($0) } }
}

/// A dictionary key for one instance on one node.
struct InstanceOnNode: Hashable {
  var instance: InstanceID
  var node: NodeID
}

extension [Finding] {
  /// The findings sorted by start time, first node and key.
  func inOrder() -> [Finding] {
    sorted {
      ($0.began, $0.affected.first ?? .none, $0.key) < (
        $1.began, $1.affected.first ?? .none, $1.key
      )
    }
  }
}

extension Finding {
  /// Creates a finding with the times, healed state and evidence of an episode.
  ///
  /// An unhealed episode lasts until `now`.
  init(
    _ rule: Rule, _ severity: Severity, _ verdict: Certainty, _ episode: LogEpisode,
    at now: Instant,
    subject: Subject = Subject(), from: NodeID = .none, to: NodeID = .none, affected: [NodeID],
    measured: [Measure: Int64] = [:], key: String = "", detail: String = "",
    variant: RuleVariant = .main
  ) {
    self.init(
      rule: rule, severity: severity, verdict: verdict, began: episode.began,
      ended: episode.healedAt ?? max(now, episode.last), healed: episode.healedAt != nil,
      subject: subject, from: from, to: to, affected: affected, measured: measured,
      evidence: episode.evidence, opener: episode.opener, key: key, detail: detail, variant: variant
    )
    self.measured[.count] = episode.count
  }
}
