/// Remembers which incidents people have heard of, and decides which changes they hear of next.
///
/// An update counts only once it is applied, which the caller does when its message is delivered.
struct IncidentTracker {
  /// A change of the entries, and the message that goes with it.
  struct Update {
    var replaced: [ChangeTracker.Entry]
    var entry: ChangeTracker.Entry?
    var change: IncidentChange?

    /// Marks the incident as one that has had no message.
    mutating func silence() {
      change = nil
      entry?.wasPrinted = replaced.contains(where: \.wasPrinted)
    }
  }

  var tracker: ChangeTracker
  /// Whether time alone may bring a message, as of the last `updates`.
  private(set) var mayChange = false
  /// Whether that message may be an alarm.
  private(set) var mayAlarm = false

  init(_ saved: SavedChanges?) { tracker = ChangeTracker(saved) }

  /// Whether the end of a node problem, such as a restart, has yet to be announced.
  var hasOpenCause: Bool { tracker.openEntries.contains { !$0.causes.isEmpty } }

  mutating func apply(_ update: Update) {
    tracker.replace(update.replaced.map(\.id), with: update.entry)
  }

  /// Treats a diagnosis as already announced.
  ///
  /// A saved incident stays open, so that its end is announced exactly once. If the input `lacksOldLogs`, an open one
  /// may only seem to be over, and is closed without a message.
  mutating func adopt(_ diagnosis: Diagnosis, at moment: FollowMoment, lacksOldLogs: Bool) {
    let history = IncidentHistory(diagnosis, after: tracker)
    let seemingEnds = Set(history.present.filter { $0.phase(at: nil) == .over }.map(\.lead.id))
    for var update in updates(for: history, at: moment) {
      update.silence()
      if let saved = update.replaced.first, let lead = update.entry?.lead,
        seemingEnds.contains(lead.id), !update.replaced.contains(where: moment.keepsOpen)
      {
        update.entry?.phase = lacksOldLogs ? .over : saved.phase
      }
      // The previous run has seen a later or a final report, which is more complete than this one.
      update.entry?.members.merge(update.replaced.flatMap(\.members), uniquingKeysWith: max)
      apply(update)
    }
  }

  /// The updates that the incidents of a diagnosis call for.
  mutating func updates(for diagnosis: Diagnosis, at moment: FollowMoment) -> [Update] {
    updates(for: IncidentHistory(diagnosis, after: tracker), at: moment)
  }

  /// Like `updates`, and also ends the incidents that later lines have disproved.
  mutating func advance(to diagnosis: Diagnosis, at moment: FollowMoment) -> [Update] {
    let history = IncidentHistory(diagnosis, after: tracker)
    let changed = updates(for: history, at: moment)
    tracker.remove { $0.isOver && moment.hasExpired($0) && !history.remembered.contains($0.id) }
    guard !moment.isBlind else { return changed }
    let facts = diagnosis.facts
    return tracker.disproved(among: history.missing, in: facts.scope, at: moment).map { entry in
      Update(replaced: [entry], change: IncidentChange(disproved: entry, by: facts, at: moment))
    } + changed
  }

  private mutating func updates(for history: IncidentHistory, at moment: FollowMoment) -> [Update] {
    for entry in history.grown.values { tracker.store(entry) }
    mayChange = history.present.contains { $0.mayChange(at: moment.now) }
    mayAlarm = false
    var newIDs: Set<String> = []
    return zip(history.present, history.earlier).compactMap { incident, earlier in
      let announcement = IncidentAnnouncement(
        incident, after: earlier, tracker.previousRun, at: moment)
      if announcement.isDeferred { mayChange = true }
      if announcement.mayAlarm { mayAlarm = true }
      guard announcement.isNeeded else { return nil }
      let id = tracker.id(
        continuing: announcement.previous, orLike: incident.lead.id, besides: newIDs)
      newIDs.insert(id)
      return Update(
        replaced: earlier, entry: announcement.entry(id: id), change: announcement.change)
    }
  }
}
