package import Detectors

/// Remembers which incidents people have heard of, and decides which changes they hear of next.
///
/// An update counts only once it is applied, which the caller does when its message is delivered.
package struct IncidentTracker {
  /// A change of the entries, and the message that goes with it.
  package struct Update {
    package var replaced: [ChangeTracker.Entry]
    package var entry: ChangeTracker.Entry?
    package var change: IncidentChange?

    /// Marks the incident as one that has had no message.
    package mutating func silence() {
      change = nil
      entry?.wasPrinted = replaced.contains(where: \.wasPrinted)
    }
  }

  package private(set) var tracker: ChangeTracker
  /// Whether time alone may bring a message, as of the last `updates`.
  package private(set) var mayChange = false

  package init(_ saved: SavedChanges?) { tracker = ChangeTracker(saved) }

  package var isChanged: Bool {
    get { tracker.isChanged }
    set { tracker.isChanged = newValue }
  }

  /// Whether the end of a node problem, such as a restart, has yet to be announced.
  package var hasOpenCause: Bool {
    tracker.entries.values.contains { $0.phase != .over && !$0.causes.isEmpty }
  }

  package mutating func apply(_ update: Update) {
    tracker.replace(update.replaced.map(\.id), with: update.entry)
  }

  package mutating func forget(_ ids: Set<String>) { tracker.forget(ids) }

  /// Treats a diagnosis as already announced.
  ///
  /// A saved incident stays open, so that its end is announced exactly once. If the input `lacksOldLogs`, an open one
  /// may only seem to be over, and is closed without a message.
  package mutating func adopt(_ diagnosis: Diagnosis, at moment: FollowMoment, lacksOldLogs: Bool) {
    let history = IncidentHistory(diagnosis, after: tracker)
    let seemingEnds = Set(history.present.filter { $0.phase(at: nil) == .over }.map(\.lead.id))
    for var update in updates(for: history, at: moment) {
      update.silence()
      if let saved = update.replaced.first, seemingEnds.contains(update.entry?.lead?.id ?? "") {
        update.entry?.phase = lacksOldLogs ? .over : saved.phase
      }
      // The previous run has seen a later or a final report, which is more complete than this one.
      update.entry?.members.merge(update.replaced.flatMap(\.members), uniquingKeysWith: max)
      apply(update)
    }
  }

  /// The updates that the incidents of a diagnosis call for.
  package mutating func updates(
    for diagnosis: Diagnosis, at moment: FollowMoment
  )
    -> [Update]
  {
    updates(for: IncidentHistory(diagnosis, after: tracker), at: moment)
  }

  /// Like `updates`, and also ends the incidents that later lines have disproved.
  ///
  /// `dispositions` gives what was decided about a logged error that is no finding any more.
  package mutating func advance(
    to diagnosis: Diagnosis, at moment: FollowMoment,
    dispositions: (Facts.Finding) -> [Disposition]
  ) -> [Update] {
    let history = IncidentHistory(diagnosis, after: tracker)
    let changed = updates(for: history, at: moment)
    tracker.remove {
      $0.phase == .over && $0.changedAt < moment.newest - moment.retentionMs
        && !history.remembered.contains($0.id)
    }
    let disproved = tracker.disproved(
      among: moment.isBlind ? [] : history.missing, in: diagnosis.facts.scope, at: moment)
    return disproved.map { entry in
      let change = IncidentChange(disproved: entry, dispositions: dispositions, at: moment)
      return Update(replaced: [entry], change: change)
    } + changed
  }

  private mutating func updates(for history: IncidentHistory, at moment: FollowMoment) -> [Update] {
    for entry in history.grown.values { tracker.replace([], with: entry) }
    mayChange = history.present.contains { $0.mayChange(at: moment.now) }
    var newIDs: Set<String> = []
    return zip(history.present, history.earlier).compactMap { incident, earlier in
      let announcement = IncidentAnnouncement(incident, after: earlier, at: moment)
      if announcement.isDeferred { mayChange = true }
      guard announcement.isNeeded else { return nil }
      let id =
        announcement.previous?.id ?? tracker.unusedID(like: incident.lead.id, besides: newIDs)
      newIDs.insert(id)
      return Update(
        replaced: earlier, entry: announcement.entry(id: id), change: announcement.change)
    }
  }
}
