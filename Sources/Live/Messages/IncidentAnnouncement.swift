import Detectors
import Events
import Primitives

/// Decides what to say about an incident, given the open entries under which its members were announced.
///
/// An incident gets a message when it begins, when it becomes critical, when its cause is first known, at most one a
/// minute while that changes, and one when it ends.
struct IncidentAnnouncement {
  typealias Entry = ChangeTracker.Entry

  private let incident: LiveIncident
  private let moment: FollowMoment
  /// The phase that the incident has reached, whether or not a message has said so.
  private let phase: ChangeTracker.Phase
  /// Earlier members that may be missing only because a node is not connected, or their lines are gone.
  private var hidden: [(String, Severity)] = []
  private let isMerged: Bool
  /// The earlier entries merged into one; nil if there are none.
  let previous: Entry?

  /// The shortest time between two messages about an incident that goes on, in ms.
  private static let pauseMs = OwnDuration.minutes(1)

  init(
    _ incident: LiveIncident, after earlier: [Entry], _ past: PreviousMessages,
    at moment: FollowMoment
  ) {
    self.incident = incident
    self.moment = moment
    isMerged = earlier.count > 1
    var merged = earlier.max { ($0.severity, $1.changedAt) < ($1.severity, $0.changedAt) }
    if isMerged {
      merged?.causes = earlier.flatMap(\.causes)
      merged?.wasPrinted = earlier.contains(where: \.wasPrinted)
    }
    let known = merged?.causes.map(\.id) ?? []
    merged?.causes += incident.causes.filter { past.has($0) && !known.contains($0.id) }.map(\.brief)
    previous = merged
    let isUnknown = earlier.contains(where: moment.keepsOpen)
    if !moment.disconnected.isEmpty || isUnknown {
      let ids = Set(incident.memberIDs)
      hidden = earlier.flatMap(\.members).filter { !ids.contains($0.key) }
    }
    if let merged, isUnknown || !hidden.isEmpty || !incident.isObserved(at: moment) {
      phase = merged.phase
    } else {
      phase = incident.phase(at: moment.clock)
    }
  }

  /// An error that recurs while its incident is open does not move the start.
  private var start: Int64 { min(incident.start, previous?.began ?? .max) }

  /// Whether the entries have to change.
  var isNeeded: Bool {
    guard let previous else { return moment.isLast || incident.isReady(at: moment.now) }
    guard !isMerged, phase != .over, change == nil else { return true }
    return !isRecorded(in: previous)
  }

  /// Whether the entry is present, and has the lead and members of the incident.
  private func isRecorded(in entry: Entry) -> Bool {
    guard !entry.isMissing, entry.lead?.id == incident.lead.id,
      entry.members.count == incident.members.count + hidden.count
    else { return false }
    return incident.members.allSatisfy { entry.members[$0.id] == $0.severity }
  }

  /// Whether a change waits for the end of the pause after the last message.
  var isDeferred: Bool { previous.flatMap(development) != nil && change == nil }

  /// Whether time alone may still make the incident more alarming than its messages have said.
  ///
  /// Once it is announced as critical and with a cause, only its end is left, unless new lines show more.
  var mayAlarm: Bool {
    if isDeferred { return true }
    guard incident.mayChange(at: moment.now), !incident.isRoutine, !incident.isRemark else {
      return false
    }
    let isAnnounced = previous != nil || isNeeded
    return !isAnnounced || incident.severity < .critical || incident.causes.isEmpty
  }

  /// The entry after `change` was delivered, or without one.
  func entry(id: String) -> Entry {
    var entry = previous ?? Entry(id: id, phase: .ongoing, changedAt: moment.newest)
    entry.id = id
    entry.lead = incident.lead.brief
    entry.isMissing = false
    entry.members = Dictionary(firstOf: incident.members.map { ($0.id, $0.severity) } + hidden)
    entry.began = start
    entry.callCount = incident.base.findings.callCount
    let hasMessage = change != nil
    guard hasMessage || phase == .over else { return entry }
    entry.severity = max(incident.severity, entry.severity)
    entry.changedAt = moment.newest
    if hasMessage { entry.wasPrinted = true }
    // What remains is said once, and a cause is not announced twice.
    if phase != .ongoing { entry.phase = phase }
    // A planned stop says nothing about the node staying away.
    entry.causes += zip(incident.causes, incident.base.nodeProblems).map { cause, problem in
      Facts.Finding.marker(rule: cause.rule, nodes: problem.isPlanned ? [] : cause.nodes.affected)
    }.filter { cause in
      !entry.causes.contains { $0.rule == cause.rule && $0.nodes.affected == cause.nodes.affected }
    }
    return entry
  }

  /// The message to send; nil if the incident has only grown, or the change has to wait.
  var change: IncidentChange? {
    guard let previous else { return make(.new) }
    let isPaging = previous.severity >= .warning
    if phase == .over {
      if isPaging { return make(.healed) }
      if incident.severity >= .warning { return make(.new) }
      return previous.wasPrinted ? make(.healed) : nil
    }
    guard let kind = development(since: previous) else { return nil }
    // The first message that wakes somebody, the first critical one and the first cause wait for no pause.
    let isFirstCause = kind == .cause && previous.causes.isEmpty
    let isDue =
      if !isPaging {
        !incident.isUnfolding(at: moment.now)
      } else {
        incident.severity > previous.severity || isFirstCause
          || moment.now - Self.pauseMs >= previous.changedAt
      }
    guard isDue || moment.isLast else { return nil }
    return switch kind {
    case .remains: make(kind, about: incident.leftover)
    case .cause where namesCause(previous): make(kind, about: furtherOutage(since: previous))
    default: make(kind)
    }
  }

  /// What has changed about an incident that goes on; a notice gets no further message unless it becomes more.
  private func development(since previous: Entry) -> IncidentChange.Kind? {
    guard incident.severity >= .warning else { return nil }
    if !previous.wasPrinted, previous.severity < .warning { return .new }
    if !incident.causes.isEmpty, !namesCause(previous) { return .cause }
    if incident.severity > previous.severity { return .worse }
    if furtherOutage(since: previous) != nil { return .cause }
    guard phase == .aftermath, previous.phase != .aftermath else { return nil }
    return .remains
  }

  /// An unplanned problem that goes on, of a node that no message has named.
  private func furtherOutage(since previous: Entry) -> Facts.Finding? {
    let named = Set(previous.causes.flatMap(\.nodes.affected))
    return zip(incident.causes, incident.base.nodeProblems).first { _, problem in
      !problem.isOver && !problem.isPlanned && !named.isSuperset(of: problem.nodes)
    }?.0
  }

  /// Whether an earlier message gave the kind of cause that the incident has now.
  private func namesCause(_ previous: Entry) -> Bool {
    previous.causes.contains { $0.rule == incident.lead.rule }
  }

  /// The message with the title of `member`, or else of the incident's lead.
  private func make(_ kind: IncidentChange.Kind, about member: Facts.Finding? = nil)
    -> IncidentChange
  {
    let lead = member ?? incident.lead
    let severity = max(incident.severity, previous?.severity ?? .info)
    var change = IncidentChange(kind, lead, severity, at: kind == .new ? start : moment.newest)
    change.incident = incident
    if kind != .remains { change.began = start }
    guard phase == .over, previous != nil || lead.healed == true else { return change }
    var healedAt = moment.newest
    // No finding records when a task was done.
    if lead.healed == true, previous?.phase != .aftermath, let end = incident.end { healedAt = end }
    healedAt = max(change.began, healedAt)
    change.healedAt = healedAt
    if kind == .healed { change.at = healedAt }
    return change
  }
}
