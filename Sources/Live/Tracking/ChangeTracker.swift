import Detectors

// Messages of `follow` are the differences between successive reports. `ChangeTracker` remembers what was reported,
// and recognises it in the next report with `Matching`, which `compare` uses too. `FindingFeed` gives programs each
// finding, and `FollowFeed` gives people and chats each operation and the changes of incidents that `IncidentTracker`
// selects. Only a changed incident is redacted and worded.

/// Something that a `ChangeTracker` recognises in successive reports: a finding, an incident or an operation.
protocol Trackable {
  /// Whether one item can continue several entries.
  static var merges: Bool { get }
  /// The ids of its parts.
  var memberIDs: [String] { get }
  /// Whether it accounts for an entry whose ids have left the report.
  func absorbs(_ former: Facts.Finding) -> Bool
}

/// Remembers what `follow` has reported and in which state, and finds what a new report continues or lacks.
///
/// The feeds decide which differences deserve a message, and apply an update only once its message is delivered.
struct ChangeTracker {
  enum Phase: UInt8 {
    case over
    /// The cause has ended, but something that it caused is still wrong.
    case aftermath
    case ongoing
  }

  /// An item as its reader last heard of it.
  struct Entry {
    /// The same for all messages about the item.
    var id: String
    var severity = Severity.info
    var phase: Phase
    var callCount = 0
    /// The severity of each member, by its id.
    var members: [String: Severity] = [:]
    /// The log time at which the entry last changed.
    var changedAt: Int64
    /// Nil if only a previous run has seen the item, or if its logs are gone.
    var lead: Facts.Finding?
    /// The start of an incident, if this run has seen it.
    var began: Int64?
    /// The causes that its messages have given.
    var causes: [Facts.Finding] = []
    var wasPrinted = true
    var isMissing = false

    var isOver: Bool { phase == .over }

    /// Keeps what a previous run has reported about the item, which may be newer.
    mutating func adopt(_ saved: Entry) {
      if saved.isOver { phase = .over }
      severity = max(severity, saved.severity)
    }

    /// Ends the item without a message, and keeps only what the state file has of it.
    fileprivate mutating func close() {
      phase = .over
      lead = nil
      causes = []
    }
  }

  private(set) var entries: [String: Entry] = [:]
  /// Whether the entries differ from those that were last saved.
  var isChanged = false
  var previousRun = PreviousMessages()

  var openEntries: [Entry] { entries.values.filter { !$0.isOver } }

  /// The reported severity of each member, by its id.
  var reportedSeverities: [String: Severity] {
    Dictionary(entries.values.flatMap(\.members), uniquingKeysWith: max)
  }

  /// The id of the entry that an item continues, or else `id`, with a suffix if an entry or `others` has it.
  func id(continuing previous: Entry?, orLike id: String, besides others: Set<String> = [])
    -> String
  {
    if let previous { return previous.id }
    var id = id
    while entries[id] != nil || others.contains(id) { id += "+" }
    return id
  }

  mutating func replace(_ ids: [String], with entry: Entry?) {
    for id in ids { entries[id] = nil }
    if let entry { entries[entry.id] = entry }
    isChanged = true
  }

  mutating func store(_ entry: Entry) { replace([], with: entry) }

  mutating func remove(where isDropped: (Entry) -> Bool) {
    let ids = entries.values.filter(isDropped).map(\.id)
    if !ids.isEmpty { replace(ids, with: nil) }
  }

  /// Forgets findings, so that they are reported again when they return.
  mutating func forget(_ ids: Set<String>) {
    guard !ids.isEmpty else { return }
    for var entry in entries.values where entry.members.keys.contains(where: ids.contains) {
      entry.members = entry.members.filter { !ids.contains($0.key) }
      entry.severity = entry.members.values.max() ?? .info
      if ids.contains(entry.lead?.id ?? entry.id) { entry.close() }
      replace([entry.id], with: entry.members.isEmpty ? nil : entry)
    }
  }

  /// The entries that each item continues, and those that none does.
  func match<Item: Trackable>(
    _ items: [Item], among isCandidate: (Entry) -> Bool = { _ in true }
  ) -> (earlier: [[Entry]], missing: [Entry]) {
    let old = entries.values.filter(isCandidate).sorted { $0.id < $1.id }
    let matching = Matching(
      old: old.map { Matching.Item(ids: Array($0.members.keys), leadID: $0.lead?.id) },
      new: items.map { Matching.Item(ids: $0.memberIDs) }, merges: Item.merges
    ) { old[$0].lead.map(items[$1].absorbs) == true }
    return (matching.earlier.map { $0.map { old[$0] } }, matching.missing.map { old[$0] })
  }

  /// Returns the `missing` entries that later lines have disproved: two consecutive reports lack them, or the final one.
  ///
  /// An entry that has only gone out of sight is closed without a message, and dropped after `moment.retentionMs`.
  mutating func disproved(
    among missing: [Entry], in scope: Facts.Scope, at moment: FollowMoment
  ) -> [Entry] {
    // A finding that is missing from a truncated list may still be valid.
    guard scope.hasAllFindings else { return [] }
    var disproved: [Entry] = []
    for var entry in missing {
      if moment.keepsOpen(entry) {
        entries[entry.id]?.isMissing = false
        continue
      }
      let isOutOfSight = entry.lead?.precedesLogs(of: scope) ?? true
      let isClosed = isOutOfSight && entry.isOver
      if isClosed, moment.hasExpired(entry) {
        replace([entry.id], with: nil)
      } else if !isClosed, !entry.isMissing, !moment.isLast {
        entry.isMissing = true
        store(entry)
      } else if !isOutOfSight {
        disproved.append(entry)
      } else if !isClosed || entry.lead != nil {
        entry.close()
        entry.isMissing = false
        store(entry)
      }
    }
    return disproved
  }

  /// Whether a missing entry needs another report to confirm its absence.
  var awaitsConfirmation: Bool { entries.values.contains(where: \.isMissing) }
}
