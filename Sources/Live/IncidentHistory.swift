import Detectors
import Primitives

/// Compares the incidents of a report with those that were announced.
///
/// An analysis can change its mind about what belongs together, but a reader cannot take back what they have read. So
/// an open incident keeps its members, and one that has ended gets nothing more: what comes after it is a new incident.
struct IncidentHistory {
  /// The incidents that have not been announced as over, the most severe first.
  private(set) var present: [LiveIncident] = []
  /// For each of them, the open entries that it continues.
  private(set) var earlier: [[ChangeTracker.Entry]] = []
  /// The open entries that nothing continues.
  private(set) var missing: [ChangeTracker.Entry] = []
  /// The ended entries that have gained members of which nobody needs to hear.
  private(set) var grown: [String: ChangeTracker.Entry] = [:]
  /// The ids of the ended entries of which the report still has a member.
  private(set) var remembered: Set<String> = []

  private let builder: IncidentBuilder
  private let ended: [ChangeTracker.Entry]
  /// The id of the open entry of each member, and the index in `ended` of the last that had it.
  private let openOwners: [String: String]
  private let endedOwners: [String: Int]

  /// - Complexity: O(n log n) in the findings and operations, plus O(entries) for each incident that is new
  init(_ diagnosis: Diagnosis, after tracker: ChangeTracker) {
    builder = diagnosis.incidentBuilder
    let entries = tracker.entries.values.sorted { ($0.changedAt, $0.id) > ($1.changedAt, $1.id) }
    let open = entries.filter { $0.phase != .over }
    let ended = entries.filter { $0.phase == .over }
    self.ended = ended
    openOwners = Dictionary(firstOf: open.flatMap { one in one.members.keys.map { ($0, one.id) } })
    endedOwners = Dictionary(
      firstOf: ended.indices.flatMap { index in ended[index].members.keys.map { ($0, index) } })
    let occurrences = diagnosis.occurrences
    var remaining: [LiveIncident] = []
    for incident in occurrences + risks(besides: occurrences) {
      if let rest = LiveIncident(incident, builder).flatMap({ news(in: $0) }) {
        remaining.append(rest)
      }
    }
    present = rejoined(remaining).sorted(on: \.severity, by: >)
    (earlier, missing) = tracker.match(present) { $0.phase != .over }
  }

  /// The findings that are in no incident, each as one.
  private func risks(besides incidents: [Incident]) -> [Incident] {
    let grouped = Set(incidents.lazy.flatMap { $0.findings.borrowed.map { $0.id } })
    // The line of an operation says all that a remark about its instance would.
    let others = builder.facts.findings.borrowed.filter {
      ($0.severity > .info || !$0.isAboutInstance) && !grouped.contains($0.id)
    }
    // A standing risk is the same for every instance that shows it.
    return others.grouped { $0.isAboutInstance ? $0.kind : $0.id }.map(builder.risk)
  }

  /// The part of an incident that no ended entry covers; nil if there is none.
  private mutating func news(in incident: LiveIncident) -> LiveIncident? {
    let ids = incident.memberIDs
    var past = Set(ids.compactMap { endedOwners[$0] })
    if past.isEmpty, !ids.contains(where: { openOwners[$0] != nil }) {
      // A later line can change the ids of all members, and a remark is the same after every start.
      past = Set(
        ended.indices.filter { index in
          guard let lead = ended[index].lead else { return false }
          if incident.isRemark { return lead.isSameKind(as: incident.lead) }
          return incident.start <= ended[index].changedAt
            && incident.members.contains { $0.isSame(as: lead) }
        })
    }
    guard let last = past.min().map({ ended[$0] }) else { return incident }
    remembered.formUnion(past.map { ended[$0].id })
    let announced = past.map { ended[$0].severity }.max() ?? .info
    let wasSevere = announced >= .warning
    let isOpen = Set(
      incident.base.openTasks.map { task in
        if case .open(let issue) = task.source { issue.memberID } else { task.id }
      } + incident.base.nodeProblems.filter { !$0.isOver }.map(\.id))
    let (causeIDs, isRemark) = (Set(incident.causes.map(\.id)), incident.isRemark)
    func isNews(_ one: Facts.Finding) -> Bool {
      if openOwners[one.id] != nil { return true }
      let owner = endedOwners[one.id].map { ended[$0] }
      let endedAt = (owner ?? last).changedAt
      guard one.severity >= .warning || causeIDs.contains(one.id) else {
        // The late notices of a fault are its evidence.
        return causeIDs.isEmpty && !wasSevere && !isRemark && one.latestStart > endedAt
      }
      let isBack = owner == nil || one.interval.to ?? .max > endedAt
      let isWorse =
        one.severity > announced
        && (owner == nil || !wasSevere && owner?.members[one.id] != one.severity)
      if one.isStandingRisk { return one.healed == false && isBack || isWorse }
      return one.latestStart > endedAt || isOpen.contains(one.id) && isBack
        || isWorse && (owner == nil || !causeIDs.contains(one.id))
    }
    let news = Set(incident.members.borrowed.filter(isNews).map(\.id))
    for one in incident.members where endedOwners[one.id] == nil && !news.contains(one.id) {
      grown[last.id, default: last].members[one.id] = one.severity
    }
    guard !news.isEmpty else { return nil }
    var rest = incident.base
    rest.nodeProblems.removeAll { !news.contains($0.id) }
    rest.findings.removeAll { !news.contains($0.id) }
    rest.unresolvedIssues.removeAll { !news.contains($0.memberID) }
    let asked = Set(rest.unresolvedIssues.map(\.operation))
    rest.operations.removeAll { !asked.contains($0.id) && $0.began ?? .min <= last.changedAt }
    rest.wrongListings.removeAll {
      $0.isOver && $0.to <= last.changedAt && !news.contains($0.finding ?? "")
    }
    rest.departure = nil
    return LiveIncident(builder.completed(rest), builder)
  }

  /// Joins the incidents that were announced as one, unless each has a cause of its own.
  private func rejoined(_ incidents: [LiveIncident]) -> [LiveIncident] {
    guard !openOwners.isEmpty else { return incidents }
    var groups: [[LiveIncident]] = []
    var places: [String: Int] = [:]
    for incident in incidents.filter({ !$0.causes.isEmpty }) + incidents.filter(\.causes.isEmpty) {
      let owners = incident.memberIDs.compactMap { openOwners[$0] }
      let shared = incident.causes.isEmpty ? owners.lazy.compactMap { places[$0] }.first : nil
      if shared == nil { groups.append([]) }
      let place = shared ?? groups.count - 1
      groups[place].append(incident)
      for owner in owners where places[owner] == nil { places[owner] = place }
    }
    return groups.compactMap {
      $0.count == 1 ? $0[0] : LiveIncident(builder.merged($0.map(\.base)), builder)
    }
  }
}
