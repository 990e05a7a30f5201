package import Detectors

// Messages of `follow` are the differences between successive reports. `ChangeTracker` remembers what was reported,
// and recognises it in the next report with `Matching`, which `compare` uses too. `FindingFeed` gives programs each
// finding, and `FollowFeed` gives people and chats each operation and the changes of incidents that `IncidentTracker`
// selects. Only a changed incident is redacted and worded.

/// Something that a `ChangeTracker` recognises in successive reports: a finding, an incident or an operation.
package protocol Trackable {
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
package struct ChangeTracker {
  package enum Phase: UInt8 {
    case over
    /// The cause has ended, but something that it caused is still wrong.
    case aftermath
    case ongoing
  }

  /// An item as its reader last heard of it.
  package struct Entry {
    /// The same for all messages about the item.
    package var id: String
    package internal(set) var severity = Severity.info
    package var phase: Phase
    package var callCount = 0
    /// The severity of each member, by its id.
    package var members: [String: Severity] = [:]
    /// The log time at which the entry last changed.
    package var changedAt: Int64
    /// Nil if only a previous run has seen the item, or if its logs are gone.
    package var lead: Facts.Finding?
    /// The start of an incident, if this run has seen it.
    var began: Int64?
    /// The causes that its messages have given.
    package var causes: [Facts.Finding] = []
    package var wasPrinted = true
    package var isMissing = false

    package init(
      id: String, severity: Severity = .info, phase: Phase, callCount: Int = 0,
      members: [String: Severity] = [:], changedAt: Int64, lead: Facts.Finding? = nil,
      causes: [Facts.Finding] = [], wasPrinted: Bool = true, isMissing: Bool = false
    ) {
      (self.id, self.severity, self.phase) = (id, severity, phase)
      (self.callCount, self.members, self.changedAt) = (callCount, members, changedAt)
      (self.lead, self.causes, self.wasPrinted) = (lead, causes, wasPrinted)
      self.isMissing = isMissing
    }

    /// Keeps what a previous run has reported about the item, which may be newer.
    package mutating func adopt(_ saved: Entry) {
      if saved.phase == .over { phase = .over }
      severity = max(severity, saved.severity)
    }
  }

  package private(set) var entries: [String: Entry] = [:]
  /// Whether the entries differ from those that were last saved.
  package var isChanged = false

  /// The highest severity that is still open.
  package var openSeverity: Severity? {
    entries.values.lazy.filter { $0.phase != .over }.map(\.severity).max()
  }

  /// The reported severity of each member, by its id.
  package var reportedSeverities: [String: Severity] {
    Dictionary(entries.values.flatMap(\.members), uniquingKeysWith: max)
  }

  /// The given id, with a suffix if an entry or `others` has it.
  package func unusedID(like id: String, besides others: Set<String> = []) -> String {
    entries[id] == nil && !others.contains(id) ? id : unusedID(like: id + "+", besides: others)
  }

  package mutating func replace(_ ids: [String], with entry: Entry?) {
    for id in ids { entries[id] = nil }
    if let entry { entries[entry.id] = entry }
    isChanged = true
  }

  package mutating func remove(where isDropped: (Entry) -> Bool) {
    let ids = entries.values.filter(isDropped).map(\.id)
    if !ids.isEmpty { replace(ids, with: nil) }
  }

  /// Forgets findings, so that they are reported again when they return.
  package mutating func forget(_ ids: Set<String>) {
    guard !ids.isEmpty else { return }
    for var entry in entries.values where entry.members.keys.contains(where: ids.contains) {
      entry.members = entry.members.filter { !ids.contains($0.key) }
      entry.severity = entry.members.values.max() ?? .info
      if ids.contains(entry.lead?.id ?? entry.id) {
        (entry.lead, entry.causes, entry.phase) = (nil, [], .over)
      }
      replace([entry.id], with: entry.members.isEmpty ? nil : entry)
    }
  }

  /// The entries that each item continues, and those that none does.
  package func match<Item: Trackable>(
    _ items: [Item], among isCandidate: (Entry) -> Bool = { _ in true }
  )
    -> (earlier: [[Entry]], missing: [Entry])
  {
    let old = entries.values.filter(isCandidate).sorted { $0.id < $1.id }
    let matching = Matching(
      old: old.map { Matching.Item(ids: Array($0.members.keys), leadID: $0.lead?.id) },
      new: items.map { Matching.Item(ids: $0.memberIDs) }, merges: Item.merges
    ) { old[$0].lead.map(items[$1].absorbs) ?? false }
    return (matching.earlier.map { $0.map { old[$0] } }, matching.missing.map { old[$0] })
  }

  /// Returns the `missing` entries that later lines have disproved: two consecutive reports lack them, or the final one.
  ///
  /// An entry that has only gone out of sight is closed without a message, and dropped after `moment.retentionMs`.
  package mutating func disproved(
    among missing: [Entry], in scope: Facts.Scope, at moment: FollowMoment
  )
    -> [Entry]
  {
    // A finding that is missing from a truncated list may still be valid.
    guard scope.hasAllFindings else { return [] }
    var disproved: [Entry] = []
    for var entry in missing {
      let isOutOfSight = entry.lead?.precedesLogs(of: scope) ?? true
      if isOutOfSight, entry.phase == .over {
        let isExpired = moment.newest - moment.retentionMs > entry.changedAt
        guard isExpired || entry.lead != nil else { continue }
        (entry.lead, entry.causes, entry.isMissing) = (nil, [], false)
        replace([entry.id], with: isExpired ? nil : entry)
      } else if !entry.isMissing, !moment.isLast {
        entry.isMissing = true
        replace([], with: entry)
      } else if isOutOfSight {
        (entry.phase, entry.lead, entry.causes, entry.isMissing) = (.over, nil, [], false)
        replace([], with: entry)
      } else {
        disproved.append(entry)
      }
    }
    return disproved
  }

  /// Whether a missing entry needs another report to confirm its absence.
  package var awaitsConfirmation: Bool { entries.values.contains(where: \.isMissing) }
}
