public import Events
public import Primitives

/// A series of related log records, ended by a record that shows recovery or by silence.
public struct LogEpisode: Sendable {
  /// The time of the newest record.
  public var last: Instant
  /// The number of records.
  public var count: Int64 = 1
  /// The first record.
  public var opener: Citation
  /// The record that was appended last.
  public var latest: Citation
  /// The time of recovery.
  public var healedAt: Instant?
  /// The record that showed recovery.
  public var healer: Citation?
  /// The time of the first record.
  @inlinable public var began: Instant { opener.at }

  /// Creates an episode of one record.
  @inlinable
  public init(_ record: Citation) {
    last = record.at
    opener = record
    latest = record
  }

  /// Adds a record.
  @inlinable
  public mutating func append(_ record: Citation) {
    last = max(last, record.at)
    latest = record
    count += 1
  }

  /// Marks the episode as healed by `record`.
  @inlinable
  public mutating func heal(by record: Citation) {
    healedAt = record.at
    healer = record
  }

  /// Reopens an episode that had been marked as healed.
  @inlinable
  public mutating func relapse() {
    healedAt = nil
    healer = nil
  }
}

/// Groups a rule's log records into episodes, with rule-specific data in `note`.
///
/// A `Key` says what an episode is about, such as a node or a client. Each key has at most one open episode.
///
/// Methods that take a minimum count discard shorter episodes when closing them.
///
/// Only detectors use it, but their module is optimised file by file and could not specialise it. That cost 5 % of a
/// run with many errors.
public struct EpisodeTracker<Key: Hashable & Sendable, Note: Sendable>: Sendable {
  /// An episode with its key and note.
  public typealias Entry = (key: Key, episode: LogEpisode, note: Note)

  /// The open episodes; only `begin` may add one or make its `last` earlier.
  public var open: BoundedTable<Key, Entry>
  /// The closed episodes, in the order in which they were closed.
  public var closed: [Entry] = []
  /// A lower bound of `last` in the open episodes, so that `closeSilent` searches only when one may be due.
  @usableFromInline var earliestLast = Instant.distantFuture

  /// Creates a tracker whose table of open episodes has the given name and size limit.
  public init(_ name: String, maxCount: Int = TableCapacity.defaultCount) {
    open = BoundedTable(name, maxCount: maxCount)
  }

  /// The capacity of the table of open episodes.
  @inlinable public var capacity: TableCapacity {
    get { open.capacity }
    set { open.capacity = newValue }
  }

  /// Opens an episode, replacing any open one with the same key; a full table refuses a new key.
  @inlinable
  public mutating func begin(_ key: Key, _ record: Citation, _ note: Note) {
    begin(key, LogEpisode(record), note)
  }

  /// Opens an episode that may already have several records.
  @inlinable
  public mutating func begin(_ key: Key, _ episode: LogEpisode, _ note: Note) {
    open[key] = (key, episode, note)
    earliestLast = min(earliestLast, episode.last)
  }

  /// Adds a record to the open episode; false if there is none.
  ///
  /// If the gap since its last record exceeds the maximum, the episode is closed instead. Otherwise `update` receives
  /// the note and that gap in ms, which saves the caller a lookup and a copy of the entry.
  @inlinable
  public mutating func append(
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
  @inlinable
  public mutating func extend(
    _ key: Key, _ record: Citation, maxGapMs apart: Int64 = .max, or note: @autoclosure () -> Note
  ) {
    if !append(record, to: key, maxGapMs: apart) { begin(key, record, note()) }
  }

  /// Closes an episode as healed by `record`.
  @inlinable
  public mutating func heal(_ key: Key, by record: Citation, minCount least: Int64 = 1) {
    guard open.update(key, { $0.episode.heal(by: record) }) != nil else { return }
    close(key, minCount: least)
  }

  /// Closes the open episode of a key, if there is one.
  @inlinable
  public mutating func close(_ key: Key, minCount least: Int64 = 1) {
    guard !open.isEmpty, let entry = open.removeValue(forKey: key) else { return }
    if entry.episode.count >= least { closed.append(entry) }
  }

  /// Closes all episodes that have been silent for longer than the given gap in ms.
  ///
  /// With `isHealthy`, they count as healed at their last record.
  @inlinable
  public mutating func closeSilent(
    at now: Instant, maxGapMs apart: Int64, minCount least: Int64 = 1, isHealthy: Bool = false
  ) {
    guard now - earliestLast > apart else { return }
    earliestLast = .distantFuture
    // Closing an episode during the iteration would copy the table.
    var silent: [Key] = []
    for entry in open.values {
      if now - entry.episode.last > apart {
        silent.append(entry.key)
      } else {
        earliestLast = min(earliestLast, entry.episode.last)
      }
    }
    for key in silent {
      if isHealthy { open.update(key) { $0.episode.healedAt = $0.episode.last } }
      close(key, minCount: least)
    }
  }

  /// Drops the open and closed episodes that are no longer needed.
  public mutating func forget(where isDropped: (LogEpisode) -> Bool) {
    closed.removeAll { isDropped($0.episode) }
    open.forget { isDropped($0.episode) }
  }

  /// The closed episodes, followed by the open ones that have enough records.
  public func all(minCount least: Int64 = 1) -> [Entry] {
    closed + open.values.filter { $0.episode.count >= least }
  }
}
