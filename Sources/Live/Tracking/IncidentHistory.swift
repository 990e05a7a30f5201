import Detectors
import Primitives

/// Compares the incidents of a report with those that were announced.
///
/// An analysis can change its mind about what belongs together, but a reader cannot take back what they have read. So
/// an open incident keeps its members, and one that has ended gets nothing more: what comes after it is a new incident.
struct IncidentHistory {
  typealias Entry = ChangeTracker.Entry

  /// The incidents that have not been announced as over, the most severe first.
  private(set) var present: [LiveIncident] = []
  /// For each of them, the open entries that it continues.
  private(set) var earlier: [[Entry]] = []
  /// The open entries that nothing continues.
  private(set) var missing: [Entry] = []
  /// The ended entries that have gained members of which nobody needs to hear.
  private(set) var grown: [String: Entry] = [:]
  /// The ids of the ended entries of which the report still has a member.
  private(set) var remembered: Set<String> = []

  private let builder: IncidentBuilder
  private let ended: [Entry]
  /// The id of the open entry of each member, and the index in `ended` of the last that had it.
  private let openOwners: [String: String]
  private let endedOwners: [String: Int]

  /// - Complexity: O(n log n) in the findings and operations, plus O(entries) for each incident that is new
  init(_ diagnosis: Diagnosis, after tracker: ChangeTracker) {
    builder = diagnosis.incidentBuilder
    let entries = tracker.entries.values.sorted { ($0.changedAt, $0.id) > ($1.changedAt, $1.id) }
    let open = entries.filter { !$0.isOver }
    let ended = entries.filter(\.isOver)
    self.ended = ended
    openOwners = Dictionary(
      firstOf: open.flatMap { entry in entry.members.keys.map { ($0, entry.id) } })
    endedOwners = Dictionary(
      firstOf: ended.indices.flatMap { index in ended[index].members.keys.map { ($0, index) } })
    let occurrences = diagnosis.occurrences
    let remaining = (occurrences + risks(besides: occurrences)).compactMap { incident in
      LiveIncident(incident, builder).flatMap { news(in: $0) }
    }
    present = rejoined(remaining).sorted(on: \.severity, by: >)
    (earlier, missing) = tracker.match(present) { !$0.isOver }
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

  /// The indices of the ended entries under which the incident was announced.
  private func endedEntries(of incident: LiveIncident) -> Set<Int> {
    let ids = incident.memberIDs
    let owners = Set(ids.compactMap { endedOwners[$0] })
    guard owners.isEmpty, ids.allSatisfy({ openOwners[$0] == nil }) else { return owners }
    // A later line can change the ids of all members, and a remark is the same after every start.
    let alike = ended.indices.filter { index in
      guard let lead = ended[index].lead else { return false }
      if incident.members.allSatisfy(ended[index].covers) { return true }
      if incident.isRemark { return lead.isSameKind(as: incident.lead) }
      guard incident.start <= ended[index].changedAt else { return false }
      return incident.members.contains { $0.isSame(as: lead) }
    }
    return Set(alike)
  }

  /// The part of an incident that no ended entry covers; nil if there is none.
  private mutating func news(in incident: LiveIncident) -> LiveIncident? {
    let past = endedEntries(of: incident)
    guard let last = past.min().map({ ended[$0] }) else { return incident }
    remembered.formUnion(past.map { ended[$0].id })
    let announced = past.map { ended[$0].severity }.reduce(.info, max)
    let news = newMembers(of: incident, after: last, announced: announced)
    for member in incident.members where endedOwners[member.id] == nil && !news.contains(member.id)
    { grown[last.id, default: last].members[member.id] = member.severity }
    guard !news.isEmpty else { return nil }
    var rest = incident.base
    rest.nodeProblems.removeAll { !news.contains($0.id) }
    rest.findings.removeAll { !news.contains($0.id) }
    rest.unresolvedIssues.removeAll { !news.contains($0.memberID) }
    let asked = Set(rest.unresolvedIssues.map(\.operation))
    rest.operations.removeAll { !asked.contains($0.id) && $0.began ?? .min <= last.changedAt }
    rest.wrongListings.removeAll { row in
      if let finding = row.finding, news.contains(finding) { return false }
      return row.isOver && row.to <= last.changedAt
    }
    rest.departure = nil
    return LiveIncident(builder.completed(rest), builder)
  }

  /// The ids of the members that are still announced as open, or that began, returned or worsened after the end.
  private func newMembers(
    of incident: LiveIncident, after last: Entry, announced: Severity
  ) -> Set<String> {
    let wasSevere = announced >= .warning
    let openIDs = Set(
      incident.base.openTasks.map { task in
        if case .open(let issue) = task.source { issue.memberID } else { task.id }
      } + incident.base.nodeProblems.filter { !$0.isOver }.map(\.id))
    let causeIDs = Set(incident.causes.map(\.id))
    // The late notices of a fault are its evidence.
    let reportsNotices = causeIDs.isEmpty && !wasSevere && !incident.isRemark
    let news = incident.members.borrowed.filter { member in
      if openOwners[member.id] != nil { return true }
      let owner = endedOwners[member.id].map { ended[$0] }
      let endedAt = (owner ?? last).changedAt
      let isLater = member.latestStart > endedAt
      if wasSevere, member.isLoggedError, member.end <= endedAt { return false }
      let isCause = causeIDs.contains(member.id)
      guard member.severity >= .warning || isCause else { return reportsNotices && isLater }
      if member.severity > announced {
        guard let owner else { return true }
        let hasWorsened = !wasSevere && owner.members[member.id] != member.severity
        if hasWorsened, member.isStandingRisk || !isCause { return true }
      }
      let isBack = owner == nil || member.interval.upperBound > endedAt
      if member.isStandingRisk { return isBack && member.healed == false }
      return isLater || isBack && openIDs.contains(member.id)
    }
    return Set(news.map(\.id))
  }

  /// Joins the incidents that were announced as one, unless each has a cause of its own.
  private func rejoined(_ incidents: [LiveIncident]) -> [LiveIncident] {
    guard !openOwners.isEmpty else { return incidents }
    var groups: [[LiveIncident]] = []
    var places: [String: Int] = [:]
    for incident in incidents.filter({ !$0.causes.isEmpty }) + incidents.filter(\.causes.isEmpty) {
      let owners = incident.memberIDs.compactMap { openOwners[$0] }
      var place = groups.count
      if incident.causes.isEmpty, let shared = owners.lazy.compactMap({ places[$0] }).first {
        place = shared
        groups[shared].append(incident)
      } else {
        groups.append([incident])
      }
      for owner in owners where places[owner] == nil { places[owner] = place }
    }
    return groups.compactMap {
      $0.count == 1 ? $0[0] : LiveIncident(builder.merged($0.map(\.base)), builder)
    }
  }
}

extension ChangeTracker.Entry {
  /// True for an error that a fault of the cluster can cause, and that was logged only while this one lasted.
  fileprivate func covers(_ finding: Facts.Finding) -> Bool {
    guard finding.isLoggedError, finding.dependsOnCluster, !causes.isEmpty, let began else {
      return false
    }
    return began <= finding.start && finding.end <= changedAt
  }
}
