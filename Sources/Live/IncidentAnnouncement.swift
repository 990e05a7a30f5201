import Analysis
import Detectors
import Primitives

/// Decides what to say about an incident, given the open entries under which its members were announced.
///
/// An incident gets a message when it begins, at most one a minute while its cause or severity changes, and one when
/// it ends.
struct IncidentAnnouncement {
  private let incident: LiveIncident
  private let moment: FollowMoment
  /// The phase that the incident has reached, whether or not a message has said so.
  private let phase: ChangeTracker.Phase
  /// Earlier members that may be missing only because a node is not connected.
  private let hidden: [(String, Severity)]
  private let isMerged: Bool
  /// The earlier entries merged into one; nil if there are none.
  let previous: ChangeTracker.Entry?

  /// The shortest time between two messages about an incident that goes on, in ms.
  private static let pauseMs = OwnDuration.minutes(1)

  init(_ incident: LiveIncident, after earlier: [ChangeTracker.Entry], at moment: FollowMoment) {
    (self.incident, self.moment, isMerged) = (incident, moment, earlier.count > 1)
    var merged = earlier.max { ($0.severity, $1.changedAt) < ($1.severity, $0.changedAt) }
    if isMerged {
      merged?.causes = earlier.flatMap(\.causes)
      merged?.wasPrinted = earlier.contains(where: \.wasPrinted)
    }
    // The state file has only the ids of what an earlier run announced.
    if let saved = merged, saved.lead == nil {
      merged?.causes += incident.causes.filter { saved.members[$0.id] != nil }.map(\.brief)
    }
    previous = merged
    let ids = moment.disconnected.isEmpty ? nil : Set(incident.memberIDs)
    hidden = ids.map { ids in earlier.flatMap(\.members).filter { !ids.contains($0.key) } } ?? []
    // Errors also stop when a node's logs no longer arrive.
    let isUnobserved = moment.disconnected.contains { node in
      incident.members.contains { $0.nodes.affected.contains(node) }
    }
    // A single server or an application may have nothing more to log once its error is over.
    let needsLines = !incident.lead.isLoggedError && !incident.lead.restsOnAnswers
    if let merged, isUnobserved || !hidden.isEmpty || moment.isSilent && needsLines {
      phase = merged.phase
    } else {
      phase = incident.phase(at: moment.isLast ? nil : moment.now)
    }
  }

  /// An error that recurs while its incident is open does not move the start.
  private var start: Int64 { min(incident.start, previous?.began ?? .max) }

  /// Whether the entries have to change.
  var isNeeded: Bool {
    guard let previous else { return moment.isLast || incident.isReady(at: moment.now) }
    return isMerged || phase == .over || change != nil || previous.isMissing
      || previous.lead?.id != incident.lead.id
      || previous.members.count != incident.members.count + hidden.count
      || incident.members.contains { previous.members[$0.id] != $0.severity }
  }

  /// Whether a change waits for the end of the pause after the last message.
  var isDeferred: Bool { previous.flatMap(development) != nil && change == nil }

  /// The entry after `change` was delivered, or without one.
  func entry(id: String) -> ChangeTracker.Entry {
    var entry = previous ?? ChangeTracker.Entry(id: id, phase: .ongoing, changedAt: moment.newest)
    (entry.id, entry.lead, entry.isMissing) = (id, incident.lead.brief, false)
    entry.members = Dictionary(firstOf: incident.members.map { ($0.id, $0.severity) } + hidden)
    entry.began = start
    entry.callCount = incident.base.findings.callCount
    let change = change
    guard change != nil || phase == .over else { return entry }
    entry.severity = max(incident.severity, entry.severity)
    entry.changedAt = moment.newest
    entry.wasPrinted = change != nil || entry.wasPrinted
    // What remains is said once, and a cause is not announced twice.
    if phase != .ongoing { entry.phase = phase }
    // A planned stop says nothing about the node staying away.
    entry.causes += zip(incident.causes, incident.base.nodeProblems).map { cause, problem in
      Facts.Finding.marker(rule: cause.rule, nodes: problem.isPlanned ? [] : cause.nodes.affected)
    }.filter { one in
      !entry.causes.contains { $0.rule == one.rule && $0.nodes.affected == one.nodes.affected }
    }
    return entry
  }

  /// The message to send; nil if the incident has only grown, or the change has to wait.
  var change: IncidentChange? {
    guard let previous else { return make(.new, incident.lead) }
    let isPaging = previous.severity >= .warning
    if phase == .over {
      if !isPaging, incident.severity >= .warning { return make(.new, incident.lead) }
      return previous.wasPrinted || isPaging ? make(.healed, incident.lead) : nil
    }
    guard let kind = development(since: previous) else { return nil }
    // The first message that wakes somebody does not wait for a pause after a notice.
    let isDue =
      isPaging
      ? moment.now - Self.pauseMs >= previous.changedAt : !incident.isUnfolding(at: moment.now)
    guard isDue || moment.isLast else { return nil }
    if kind == .remains { return make(kind, incident.leftover ?? incident.lead) }
    let isKnown = kind == .cause && previous.causes.contains(where: isSameCause)
    return make(kind, isKnown ? furtherOutage(since: previous) ?? incident.lead : incident.lead)
  }

  /// What has changed about an incident that goes on; a notice gets no further message unless it becomes more.
  private func development(since previous: ChangeTracker.Entry) -> IncidentChange.Kind? {
    guard incident.severity >= .warning else { return nil }
    if !previous.wasPrinted, previous.severity < .warning { return .new }
    if !incident.causes.isEmpty, !previous.causes.contains(where: isSameCause) { return .cause }
    if incident.severity > previous.severity { return .worse }
    if furtherOutage(since: previous) != nil { return .cause }
    return phase == .aftermath && previous.phase != .aftermath ? .remains : nil
  }

  /// An unplanned problem that goes on, of a node that no message has named.
  private func furtherOutage(since previous: ChangeTracker.Entry) -> Facts.Finding? {
    let named = Set(previous.causes.flatMap(\.nodes.affected))
    return zip(incident.causes, incident.base.nodeProblems).first {
      !$1.isOver && !$1.isPlanned && !named.isSuperset(of: $1.nodes)
    }?.0
  }

  private func isSameCause(_ announced: Facts.Finding) -> Bool {
    announced.rule == incident.lead.rule
  }

  private func make(_ kind: IncidentChange.Kind, _ lead: Facts.Finding) -> IncidentChange {
    let severity = max(incident.severity, previous?.severity ?? .info)
    let began = kind == .remains ? lead.start : start
    var change = IncidentChange(kind, lead, severity, at: kind == .new ? began : moment.newest)
    (change.incident, change.began) = (incident, began)
    if phase == .over, previous != nil || lead.healed == true {
      // No finding records when a task was done.
      let isTimed = lead.healed == true && previous?.phase != .aftermath
      change.healedAt = max(began, isTimed ? incident.end ?? moment.newest : moment.newest)
    }
    if kind == .healed { change.at = change.healedAt ?? change.at }
    return change
  }
}
