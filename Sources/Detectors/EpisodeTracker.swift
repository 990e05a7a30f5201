import Analysis
import Primitives

/// A series of related log records, ended by a record that shows recovery or by silence.
struct LogEpisode: Sendable {
  var last: Instant
  var count: Int64 = 1
  var opener: Citation
  var latest: Citation
  var healedAt: Instant?
  var healer: Citation?
  var began: Instant { opener.at }

  init(_ record: Citation) {
    last = record.at
    opener = record
    latest = record
  }

  mutating func append(_ record: Citation) {
    last = max(last, record.at)
    latest = record
    count += 1
  }

  mutating func heal(by record: Citation) {
    healedAt = record.at
    healer = record
  }

  /// Reopens an episode that had been marked as healed.
  mutating func relapse() {
    healedAt = nil
    healer = nil
  }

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

/// Groups a rule's log records into episodes, with rule-specific data in `note`.
///
/// A `Key` says what an episode is about, such as a node or a client. Each key has at most one open episode.
///
/// Methods that take a minimum count discard shorter episodes when closing them.
struct EpisodeTracker<Key: Hashable & Sendable, Note: Sendable>: Sendable {
  typealias Entry = (key: Key, episode: LogEpisode, note: Note)

  var open: BoundedTable<Key, Entry>
  /// The closed episodes, in the order in which they were closed.
  private(set) var closed: [Entry] = []

  /// Creates a tracker whose table of open episodes has the given name and size limit.
  init(_ name: String, maxCount: Int = TableCapacity.defaultCount) {
    open = BoundedTable(name, maxCount: maxCount)
  }

  /// The capacity of the table of open episodes.
  var capacity: TableCapacity {
    get { open.capacity }
    set { open.capacity = newValue }
  }

  /// Opens an episode, replacing any open one with the same key; a full table refuses a new key.
  mutating func begin(_ key: Key, _ record: Citation, _ note: Note) {
    open[key] = (key, LogEpisode(record), note)
  }

  /// Adds a record to the open episode; false if there is none.
  ///
  /// If the gap since its last record exceeds the maximum, the episode is closed instead. Otherwise `update` receives
  /// the note and that gap in ms, which saves the caller a lookup and a copy of the entry.
  mutating func append(
    _ record: Citation, to key: Key, maxGapMs apart: Int64 = .max, minCount least: Int64 = 1,
    update: (inout Note, _ gapMs: Int64) -> Void = { _, _ in }
  ) -> Bool {
    func append(to entry: inout Entry) -> Bool {
      let gapMs = record.at - entry.episode.last
      guard gapMs <= apart else { return false }
      entry.episode.append(record)
      update(&entry.note, gapMs)
      return true
    }
    guard let isAppended = open.update(key, append(to:)) else { return false }
    if !isAppended { close(key, minCount: least) }
    return isAppended
  }

  /// Adds a record to the open episode as `append` does, or opens one.
  mutating func extend(
    _ key: Key, _ record: Citation, maxGapMs apart: Int64 = .max, or note: @autoclosure () -> Note
  ) {
    if !append(record, to: key, maxGapMs: apart) { begin(key, record, note()) }
  }

  /// Closes an episode as healed by `record`.
  mutating func heal(_ key: Key, by record: Citation, minCount least: Int64 = 1) {
    open[key]?.episode.heal(by: record)
    close(key, minCount: least)
  }

  mutating func close(_ key: Key, minCount least: Int64 = 1) {
    guard let entry = open.removeValue(forKey: key) else { return }
    if entry.episode.count >= least { closed.append(entry) }
  }

  /// Closes all episodes that have been silent for longer than the given gap in ms.
  ///
  /// With `isHealthy`, they count as healed at their last record.
  mutating func closeSilent(
    at now: Instant, maxGapMs apart: Int64, minCount least: Int64 = 1, isHealthy: Bool = false
  ) {
    guard !open.isEmpty else { return }
    for (key, entry) in open where now - entry.episode.last > apart {
      if isHealthy { open[key]?.episode.healedAt = entry.episode.last }
      close(key, minCount: least)
    }
  }

  mutating func forget(_ retention: Retention) {
    closed.removeAll { retention.drops($0.episode) }
    open.forget { retention.drops($0.episode) }
  }

  /// The closed episodes, followed by the open ones that have enough records.
  func all(minCount least: Int64 = 1) -> [Entry] {
    closed + open.values.filter { $0.episode.count >= least }
  }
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
