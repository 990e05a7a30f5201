import Detectors

/// Tracks which incidents `follow` has announced, and decides which of their changes deserve a message.
///
/// Incidents have no stable id: they grow, merge and get their cause late. An incident therefore continues the entries
/// under which any of its members was announced.
struct ReportedIncidents {
  /// An incident as the user last heard of it.
  struct Entry {
    var id: String
    var severity: Report.Severity
    var phase: LiveIncident.Phase
    var callCount = 0
    /// The severity of each member, by its id.
    var members: [String: Report.Severity] = [:]
    /// Nil if only a previous run has seen the incident.
    var lead: Report.Finding?
    var causes: [Report.Finding] = []
    var wasPrinted = true
    var isMissing = false
  }

  /// A change of the entries, to apply once its message is delivered.
  struct Update {
    var replaced: [String]
    var entry: Entry?
    var change: IncidentChange?
  }

  private(set) var entries: [String: Entry] = [:]
  /// Whether the entries differ from those that were last saved.
  var isChanged = false

  mutating func apply(_ update: Update) {
    for id in update.replaced { entries[id] = nil }
    if let entry = update.entry { entries[entry.id] = entry }
    isChanged = true
  }

  /// Forgets findings, so that they are announced again when they return.
  mutating func forget(_ ids: Set<String>) {
    guard !ids.isEmpty else { return }
    for var entry in entries.values where entry.members.keys.contains(where: ids.contains) {
      entry.members = entry.members.filter { !ids.contains($0.key) }
      entry.severity = entry.members.values.max() ?? .info
      if ids.contains(entry.lead?.id ?? entry.id) {
        (entry.lead, entry.causes, entry.phase) = (nil, [], .over)
      }
      apply(Update(replaced: [entry.id], entry: entry.members.isEmpty ? nil : entry))
    }
  }

  /// The differences between the entries and the incidents of a report.
  func updates(for incidents: [LiveIncident], in report: Report, at moment: FollowMoment)
    -> [Update]
  {
    var owners: [String: String] = [:]
    for entry in entries.values {
      for id in entry.members.keys { owners[id] = entry.id }
    }
    // If an incident has split, its most severe part keeps the entry.
    var unclaimed = entries
    var earlier = incidents.map { incident in
      incident.members.compactMap { owners[$0.id].flatMap { unclaimed.removeValue(forKey: $0) } }
    }
    var updates: [Update] = []
    for entry in unclaimed.values.sorted(by: { $0.id < $1.id }) {
      if entry.lead?.precedesLogs(of: report) == true {
        updates.append(Update(replaced: [entry.id]))
      } else if let lead = entry.lead, let index = incidents.firstIndex(where: { $0.absorbs(lead) })
      {
        earlier[index].append(entry)
      } else if !moment.isBlind, report.omittedCounts["findings"] == nil {
        updates.append(update(missing: entry, in: report, at: moment))
      }
    }
    var usedIDs = Set(entries.keys)
    for (incident, earlier) in zip(incidents, earlier) {
      let fresh = incident.members.filter { one in
        owners[one.id].flatMap { entries[$0]?.members[one.id] }.map { $0 < one.severity } ?? true
      }
      let unseenCauses = incident.causes.filter { owners[$0.id] == nil }
      let transition = IncidentTransition(
        incident, after: earlier, fresh: fresh, unseenCauses: unseenCauses, at: moment)
      guard transition.isNeeded else { continue }
      let change = transition.change
      var id = change?.lead.id ?? incident.lead.id
      if let kept = transition.previous?.id, change?.kind != .new {
        id = kept
      } else {
        while !usedIDs.insert(id).inserted { id += "+" }
      }
      let entry = transition.entry(id: id, isPrinted: change != nil)
      updates.append(Update(replaced: earlier.map(\.id), entry: entry, change: change))
    }
    return updates
  }

  /// Ends an entry once it is missing from two consecutive reports, or from the final one.
  private func update(missing entry: Entry, in report: Report, at moment: FollowMoment) -> Update {
    var update = Update(replaced: [entry.id])
    guard entry.isMissing || moment.isLast else {
      update.entry = entry
      update.entry?.isMissing = true
      return update
    }
    guard let lead = entry.lead, entry.wasPrinted else { return update }
    let dispositions = report.errorDecisions.filter {
      lead.isLoggedError && $0.patterns.first == lead.variant && lead.nodes.affected == [$0.node]
    }.map(\.disposition)
    var change = IncidentChange(.takenBack, lead, entry.severity, at: moment.newest)
    if lead.isUnresolvedIssue || dispositions.contains(.resolved) {
      guard entry.phase != .over else { return update }
      (change.kind, change.healedAt) = (.healed, moment.newest)
    } else if dispositions.contains(.explained) {
      return update
    }
    update.change = change
    return update
  }
}

extension ReportedIncidents {
  /// Decodes the output of `encoded`, skipping invalid lines.
  init(decoding bytes: [UInt8]) {
    for line in String(decoding: bytes, as: UTF8.self).split(separator: "\n") {
      let parts = line.split(separator: " ").map(String.init)
      guard parts.count >= 4, let severity = Report.Severity(rawValue: parts[1]),
        let phase = UInt8(parts[2]).flatMap(LiveIncident.Phase.init), let calls = Int(parts[3])
      else { continue }
      var entry = Entry(id: parts[0], severity: severity, phase: phase, callCount: calls)
      for index in stride(from: 5, to: parts.count, by: 2) {
        entry.members[parts[index - 1]] = Report.Severity(rawValue: parts[index])
      }
      entries[entry.id] = entry
    }
  }

  /// One line per entry: its id, severity, phase and call count, then the id and severity of each member.
  var encoded: [UInt8] {
    let lines = entries.values.map { entry in
      "\(entry.id) \(entry.severity.rawValue) \(entry.phase.rawValue) \(entry.callCount)"
        + entry.members.map { " \($0.key) \($0.value.rawValue)" }.sorted().joined()
    }
    return Array(lines.sorted().joined(separator: "\n").utf8)
  }
}
