/// Decides what to say about an incident, given the entries under which its members were announced.
struct IncidentAnnouncement {
  private let incident: LiveIncident
  private let earlier: [ChangeTracker.Entry]
  /// The members that are new or more severe.
  private let fresh: [Report.Finding]
  private let unseenCauses: [Report.Finding]
  private let moment: FollowMoment
  private let phase: ChangeTracker.Phase
  /// Earlier members that may be missing only because a node is not connected.
  private let hidden: [(String, Report.Severity)]
  /// The earlier entries merged into one; nil if there are none.
  let previous: ChangeTracker.Entry?

  init(
    _ incident: LiveIncident, after earlier: [ChangeTracker.Entry],
    reported: [String: Report.Severity], at moment: FollowMoment
  ) {
    self.incident = incident
    self.earlier = earlier
    fresh = incident.members.filter { one in reported[one.id].map { $0 < one.severity } ?? true }
    unseenCauses = incident.causes.filter { reported[$0.id] == nil }
    self.moment = moment
    var merged = earlier.max { $0.severity < $1.severity }
    if earlier.count > 1 {
      merged?.phase = earlier.map(\.phase).max { $0.rawValue < $1.rawValue } ?? .over
      merged?.callCount = earlier.reduce(0) { $0 + $1.callCount }
      merged?.causes = earlier.flatMap(\.causes)
      merged?.wasPrinted = earlier.contains(where: \.wasPrinted)
    }
    previous = merged
    hidden =
      moment.disconnected.isEmpty
      ? []
      : earlier.flatMap(\.members).filter { member in
        !incident.members.contains { $0.id == member.key }
      }
    // Errors also stop when a node's logs no longer arrive.
    let isUnobserved = moment.disconnected.contains { node in
      incident.members.contains { $0.nodes.affected.contains(node) }
    }
    // A single server or an application may have nothing more to log once its error is over.
    let needsLines = !incident.lead.isLoggedError && !incident.lead.restsOnAnswers
    if isUnobserved || !hidden.isEmpty || moment.isSilent && needsLines, let merged,
      merged.phase != .over
    {
      phase = merged.phase
    } else {
      // The time to recover never reopens an incident.
      let mayRecover = !moment.isLast && (merged?.phase ?? .ongoing) == .ongoing
      let present = incident.phase(at: mayRecover ? moment.now : nil)
      let hasEnded = merged.map { $0.phase == .over && $0.severity >= .warning } ?? false
      if present == .over, !hasEnded, !moment.isLast, moment.now < incident.settlesAt {
        phase = merged?.phase == .aftermath ? .aftermath : .ongoing
      } else {
        phase = present
      }
    }
  }

  /// Whether the entries have to change.
  var isNeeded: Bool {
    guard let previous else {
      return fresh.isEmpty || moment.isLast || incident.isReady(at: moment.now)
    }
    if previous.severity < .warning, !moment.isLast, incident.isUnfolding(at: moment.now) {
      return false
    }
    return earlier.count > 1 || !fresh.isEmpty || previous.phase != phase || previous.isMissing
      || previous.lead?.id != incident.lead.id
      || previous.members.count != incident.members.count + hidden.count
      || incident.severity > previous.severity || hasFinalCallCount || hasOtherCause
  }

  /// Whether the cause has turned out to be of another kind, such as a crash that looked like a pause.
  private var hasOtherCause: Bool {
    previous?.causes.contains { $0.id == incident.lead.id && $0.rule != incident.lead.rule } == true
  }

  /// Failed calls are not announced one by one, but their last message has the final count.
  private var hasFinalCallCount: Bool {
    incident.callCount > previous?.callCount ?? 0 && (moment.isLast || phase == .over)
  }

  func entry(id: String, isPrinted: Bool) -> ChangeTracker.Entry {
    ChangeTracker.Entry(
      id: id, severity: max(incident.severity, previous?.severity ?? .info), phase: phase,
      callCount: isPrinted ? incident.callCount : previous?.callCount ?? incident.callCount,
      members: Dictionary(firstOf: incident.members.map { ($0.id, $0.severity) } + hidden),
      changedAt: previous?.phase == phase && !isPrinted ? previous?.changedAt ?? 0 : moment.newest,
      lead: incident.lead.brief, causes: incident.causes.map(\.brief),
      wasPrinted: isPrinted || previous?.wasPrinted == true)
  }

  /// The message to send; nil if the incident has only grown.
  var change: IncidentChange? {
    guard let previous else { return fresh.isEmpty ? nil : make(.new, incident.lead) }
    let cause = unseenCauses.last { one in !previous.causes.contains { one.isSame(as: $0) } }
    if let cause {
      let isFurther = unseenCauses.count < incident.causes.count
      return isFurther ? make(.new, cause) : make(.cause, incident.lead)
    }
    if phase == .over, previous.phase != .over, incident.severity <= previous.severity {
      let isExpected = previous.wasPrinted || previous.severity >= .warning
      return isExpected ? make(.healed, incident.lead) : nil
    }
    if hasOtherCause { return make(.cause, incident.lead) }
    if phase == .aftermath, previous.phase != .aftermath {
      return make(previous.phase == .over ? .new : .remains, incident.leftover ?? incident.lead)
    }
    if incident.severity > previous.severity {
      return make(previous.wasPrinted ? .worse : .new, incident.lead)
    }
    if let fault = fresh.first(where: isNewsworthy) {
      return make(previous.phase == .over && incident.causes.isEmpty ? .new : .worse, fault)
    }
    if previous.phase == .over, phase == .ongoing, incident.severity >= .warning {
      return make(.worse, incident.lead)
    }
    guard hasFinalCallCount, let calls = incident.base.mainCalls else { return nil }
    return make(phase == .over ? .healed : .worse, calls)
  }

  /// Whether a finding that joins the incident says more than the messages so far.
  private func isNewsworthy(_ finding: Report.Finding) -> Bool {
    guard finding.severity >= .warning, !finding.isStandingRisk,
      !earlier.contains(where: { $0.lead.map { finding.isSame(as: $0) } == true })
    else { return false }
    if previous?.phase == .over, incident.causes.isEmpty {
      return finding.start > previous?.lead?.interval.to ?? .max
    }
    // Consumers notice these, so the first of each is announced.
    guard finding.calls != nil || finding.isEmptyService else { return false }
    func isAlike(_ one: Report.Finding) -> Bool {
      one.rule == finding.rule && one.severity >= .warning
    }
    return incident.members.count(where: isAlike) == fresh.count(where: isAlike)
  }

  private func make(_ kind: IncidentChange.Kind, _ lead: Report.Finding) -> IncidentChange {
    var change = IncidentChange(
      kind, lead, incident.severity, at: kind == .new ? lead.start : moment.newest)
    change.incident = incident
    let wasOpen = (previous?.phase ?? .over) != .over
    if phase == .over, wasOpen || lead.healed == true {
      // No finding records when a task was done.
      let isTimed = lead.healed == true && previous?.phase != .aftermath
      let end = isTimed ? incident.end ?? moment.newest : moment.newest
      change.healedAt = max(end, lead.start)
    }
    if kind == .healed {
      change.severity = max(incident.severity, previous?.severity ?? .info)
      change.at = change.healedAt ?? change.at
      change.began = incident.start
    }
    return change
  }
}
