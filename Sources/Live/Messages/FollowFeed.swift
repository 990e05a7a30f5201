import Detectors
import Events
import Primitives

/// Turns the successive reports of a live run into messages for people.
///
/// These are a few per incident, a line per operation, and an all-clear. An incident counts as announced only after
/// its message is delivered. All times are log times, which the caller passes in.
package struct FollowFeed {
  private typealias Update = IncidentTracker.Update

  private struct Pending {
    var message: FollowMessage
    var updates: [Update] = []
  }

  private var incidents: IncidentTracker
  private var operations = OperationFeed()
  /// Nil unless the user has asked for late changes.
  private var lateChanges: LateChangeFeed?
  private var routine = RoutineNotices()
  private var queue: ArraySlice<Pending> = []
  private var lastTime = Int64.min
  /// The highest severity that was open since the last all-clear; nil if no all-clear is owed.
  private var alarmLevel: Severity?
  /// The time since which nothing has been wrong.
  private var clearSince: Int64?
  /// The severities of the tracked entries that this run has printed, by id.
  private var printedEntries: [String: Severity] = [:]
  /// The number of printed entries that are no longer tracked, by severity.
  private var formerCounts: [Severity: Int] = [:]
  /// False if the saved state has no tasks, so that nothing shows the end of an incident that only it has.
  package var trustsSavedIncidents = true
  /// Whether time alone may bring a message, so that the feed needs reports even if no finding changes.
  package private(set) var needsUpdates = false
  /// Whether that message may be an alarm, and not only an end, an all-clear or a count.
  package var awaitsAlarm: Bool { incidents.mayAlarm }
  /// Whether the next line calls for a report, even if no finding changes.
  package private(set) var awaitsLines = false

  /// How long nothing must be wrong before the all-clear, in ms.
  private static let allClearDelayMs = OwnDuration.seconds(10)
  /// The maximum number of similar changes in one report that get a message each.
  private static let maxSimilar = 10
  /// The maximum number of past incidents to print individually at the first start.
  private static let maxPastIncidents = 5

  /// Continues from the `encoded` state of a previous run, if any.
  package init(_ saved: SavedChanges? = nil, lateAfterMs: Int64? = nil) {
    incidents = IncidentTracker(saved)
    lateChanges = lateAfterMs.map(LateChangeFeed.init)
  }

  package var encoded: [UInt8] { incidents.tracker.encoded }

  /// Whether a message was delivered or `encoded` has changed since the caller last reset this flag.
  package var isChanged: Bool {
    get { incidents.tracker.isChanged }
    set { incidents.tracker.isChanged = newValue }
  }

  // MARK: the past

  /// Treats a report as already announced, and the operations before `horizon` too.
  package mutating func adopt(
    _ diagnosis: Diagnosis, at moment: FollowMoment, horizon: Int64? = nil,
    lacksOldLogs: Bool = false
  ) {
    incidents.adopt(diagnosis, at: moment, lacksOldLogs: lacksOldLogs)
    operations.adopt(diagnosis.facts, at: moment, includingWaiting: true)
    lateChanges?.adopt(diagnosis, at: moment)
    guard let horizon else { return }
    operations.horizon = horizon
    if moment.isLast { operations.tracker.previousRun.completedUntil = horizon }
  }

  /// Skips the completed operations, and the incidents that are over if there are many; returns their severities.
  package mutating func skipPast(_ diagnosis: Diagnosis, at moment: FollowMoment) -> [Severity] {
    operations.adopt(diagnosis.facts, at: moment, includingWaiting: false)
    lateChanges?.adopt(diagnosis, at: moment)
    let past = incidents.updates(for: diagnosis, at: moment).filter { $0.entry?.isOver == true }
    guard past.count > Self.maxPastIncidents else { return [] }
    for var update in past {
      update.silence()
      incidents.apply(update)
    }
    return past.compactMap(\.entry?.severity)
  }

  // MARK: messages

  /// Passes the messages that are due to `deliver`, until it returns false.
  /// - Parameters:
  ///   - diagnosis: the latest one, without known issues.
  ///   - moment: when the report was made.
  ///   - known: the ids of known issues, which are announced again once they are no longer known.
  ///   - isHistory: whether a previous run has already dealt with the time of a finding.
  ///   - deliver: prints a message, and returns false if it has to be offered again.
  /// - Returns: Whether messages are undelivered, or a retraction needs another report to confirm it.
  package mutating func update(
    _ diagnosis: Diagnosis, at moment: FollowMoment, known: Set<String> = [],
    isHistory: (Facts.Finding) -> Bool = { _ in false }, deliver: (FollowMessage) -> Bool
  ) -> Bool {
    guard drain(deliver) else { return true }
    incidents.tracker.forget(known)
    for (id, severity) in printedEntries where incidents.tracker.entries[id] == nil {
      printedEntries[id] = nil
      formerCounts[severity, default: 0] += 1
    }
    raiseAlarmLevel()
    let scope = diagnosis.facts.scope
    var announced: [Update] = []
    for var update in incidents.advance(to: diagnosis, at: moment) {
      if let change = update.change, update.replaced.isEmpty,
        isHistory(change.lead) || change.lead.isBeforeRetention(of: scope)
      {
        update.silence()
      }
      if let change = update.change, routine.count(change) {
        update.silence()
        formerCounts[change.severity, default: 0] += 1
      }
      if update.change == nil { apply(update) } else { announced.append(update) }
    }
    let source = FollowMessage.Source(diagnosis)
    var lines = operations.lines(for: diagnosis.facts, at: moment)
    lines += lateChanges?.lines(for: diagnosis, at: moment) ?? []
    if let counts = routine.takeCounts(at: moment) {
      lines.append((.routine(counts), moment.newest))
    }
    let pending = lines.map { Pending(message: FollowMessage($0.content, at: $0.at, source)) }
    queue = (pending + messages(for: announced, source)).sorted(on: \.message.at, by: <)[...]
    source.citedIDs = queue.compactMap { $0.updates.first?.change?.lead.evidence.first }
    guard drain(deliver) else { return true }
    queueAllClear(source, at: moment)
    let hasDeferredLines = operations.hasDeferredLines || lateChanges?.hasDeferredLine == true
    needsUpdates = hasDeferredLines || clearSince != nil || incidents.mayChange
    let holdsRecovery = moment.isBlind && (alarmLevel != nil || operations.isWaiting)
    // A change can be late for the user without causing a finding.
    awaitsLines = holdsRecovery || lateChanges != nil
    guard drain(deliver) else { return true }
    return !moment.isBlind && incidents.tracker.awaitsConfirmation
  }

  /// One message per update, except that a storm of similar ones shares a message.
  private func messages(for updates: [Update], _ source: FollowMessage.Source) -> [Pending] {
    updates.grouped { $0.change.map { "\($0.kind) \($0.severity.rawValue) \($0.lead.kind)" } }
      .flatMap { $0.count > Self.maxSimilar ? [$0] : $0.map { [$0] } }
      .compactMap { alike in
        guard var change = alike[0].change,
          let id = alike[0].entry?.id ?? alike[0].replaced.first?.id
        else { return nil }
        change.similarCount = alike.count - 1
        let content = FollowMessage.Content.incident(change, id: id)
        return Pending(message: FollowMessage(content, at: change.at, source), updates: alike)
      }
  }

  /// Records the severity of the open incidents, and returns whether there are any.
  @discardableResult private mutating func raiseAlarmLevel() -> Bool {
    guard let open = incidents.tracker.openEntries.map(\.severity).max(), open >= .warning else {
      return false
    }
    if trustsSavedIncidents || incidents.tracker.openEntries.contains(where: { $0.lead != nil }) {
      alarmLevel = max(open, alarmLevel ?? open)
    }
    return true
  }

  private mutating func queueAllClear(_ source: FollowMessage.Source, at moment: FollowMoment) {
    let facts = source.diagnosis.facts
    guard !raiseAlarmLevel(), let level = alarmLevel, source.diagnosis.tasks.isEmpty,
      !operations.isWaiting, !incidents.hasOpenCause, !moment.isBlind, facts.isFullyRead,
      facts.starting.isEmpty, facts.shutdown == nil
    else {
      clearSince = nil
      return
    }
    let since = clearSince ?? moment.now
    clearSince = since
    guard moment.hasReached(since + Self.allClearDelayMs) else { return }
    queue.append(Pending(message: FollowMessage(.allClear(level), at: moment.newest, source)))
    alarmLevel = nil
    clearSince = nil
  }

  /// Delivers the queued messages, and returns whether none is left.
  private mutating func drain(_ deliver: (FollowMessage) -> Bool) -> Bool {
    while var next = queue.first {
      next.message.at = max(next.message.at, lastTime)
      guard deliver(next.message) else { return false }
      lastTime = next.message.at
      isChanged = true
      for update in next.updates { apply(update) }
      queue.removeFirst()
    }
    // An empty slice would keep the messages and their report alive.
    queue = []
    return true
  }

  private mutating func apply(_ update: Update) {
    incidents.apply(update)
    guard update.entry != nil || update.change?.kind == .takenBack else { return }
    let wasPrinted = update.replaced.count { printedEntries.removeValue(forKey: $0.id) != nil } > 0
    if let entry = update.entry, wasPrinted || update.change != nil {
      printedEntries[entry.id] = entry.severity
    }
  }

  /// Whether this run has delivered any message.
  package var hasDelivered: Bool { lastTime != .min }

  /// The closing message, with the counts of this run and the tasks of its final report.
  package func summary(of diagnosis: Diagnosis, at moment: FollowMoment) -> FollowMessage {
    let counts = Array(formerCounts) + printedEntries.values.map { (key: $0, value: 1) }
    let totals = FollowMessage.Totals(
      incidents: counts.filter { $0.key >= .warning }.reduce(0) { $0 + $1.value },
      notices: counts.filter { $0.key < .warning }.reduce(0) { $0 + $1.value },
      operations: operations.count,
      isComplete: diagnosis.facts.isFullyRead && moment.disconnected.isEmpty,
      endsInSilence: moment.isSilent && alarmLevel != nil)
    return FollowMessage(.summary(totals), at: moment.newest, FollowMessage.Source(diagnosis))
  }
}

extension Facts {
  fileprivate var isFullyRead: Bool {
    inputProblems.isEmpty && unreadNodes.isEmpty && hasLogsOrAnswers
  }
}
