import Detectors
import Primitives

/// Turns the successive reports of a live run into changes of single findings, for programs.
///
/// A finding is reported once, again if it worsens, heals or comes back, and retracted if it proves false.
package struct FindingFeed {
  private typealias Entry = ChangeTracker.Entry
  private typealias Pair = (finding: Facts.Finding, before: Entry?)

  package struct Message {
    /// The id of the finding's first message, which stays the same if a later line changes the finding's own.
    package var id: String
    package var finding: Facts.Finding
    package var change: FindingChange
    package var evidence: [Facts.Evidence] = []
  }

  private struct Item: Trackable {
    static let merges = false
    var finding: Facts.Finding
    var canBeRenamed: Bool
    var memberIDs: [String] { [finding.id] }
    func absorbs(_ former: Facts.Finding) -> Bool { canBeRenamed && finding.isSame(as: former) }
  }

  private var tracker: ChangeTracker
  /// Whether every finding id gets an outcome, as the JSON lines on stdout promise.
  private let reportsEveryID: Bool

  /// The maximum number of past findings to send at the first start.
  private static let maxPastFindings = 5

  package init(_ saved: SavedChanges? = nil, reportsEveryID: Bool = false) {
    tracker = ChangeTracker(saved)
    self.reportsEveryID = reportsEveryID
  }

  package var encoded: [UInt8] { tracker.encoded }

  /// Whether `encoded` has changed since the caller last reset this flag.
  package var isChanged: Bool {
    get { tracker.isChanged }
    set { tracker.isChanged = newValue }
  }

  /// The message ids of the findings that are not over, and that this run has seen or cannot see.
  package func openIDs(at moment: FollowMoment) -> Set<String> {
    Set(tracker.openEntries.filter { $0.lead != nil || moment.keepsOpen($0) }.map(\.id))
  }

  // MARK: the past

  /// Treats a report as already reported, but keeps the saved state of a finding, which may be newer.
  ///
  /// If the previous run `wasComplete`, it has already retracted the findings that it did not save.
  package mutating func adopt(_ facts: Facts, wasComplete: Bool = true) {
    for (finding, saved) in match(facts).pairs {
      var entry = entry(finding, after: saved, facts)
      entry.wasPrinted = saved != nil || !wasComplete
      if let saved { entry.adopt(saved) }
      tracker.store(entry)
    }
  }

  /// Marks a node problem as reported if one of its findings was, since nacoscope 0.1.0 reported them individually.
  package mutating func adoptNodeProblems(of facts: Facts) {
    let reported = tracker.reportedSeverities
    for problem in facts.nodeProblems
    where reported[problem.id] == nil && problem.findings.contains(where: { reported[$0] != nil }) {
      tracker.store(entry(problem.asFinding(among: facts.findings), after: nil, facts))
    }
  }

  /// The report without the findings and node problems that were not reported yet.
  package func reportedPart(of facts: Facts) -> Facts {
    let ids = Set(facts.findings.map(\.id) + facts.nodeProblems.map(\.id))
    return facts.without(ids.subtracting(tracker.reportedSeverities.keys))
  }

  /// Marks the findings that are already over as reported, if there are many.
  package mutating func skipPast(_ facts: Facts) {
    let past = match(facts).pairs.filter { $1 == nil && $0.healed != false }
    guard past.count > Self.maxPastFindings else { return }
    for (finding, _) in past { tracker.store(entry(finding, after: nil, facts)) }
  }

  // MARK: messages

  /// Passes the changes since the last call to `deliver`, until it returns false; the parameters are those of `FollowFeed.update`.
  ///
  /// - Returns: Whether changes are pending, because the reader is slow or a retraction needs confirmation.
  package mutating func update(
    _ facts: Facts, at moment: FollowMoment, known: Set<String> = [],
    isHistory: (Facts.Finding) -> Bool = { _ in false }, deliver: (Message) -> Bool
  ) -> Bool {
    tracker.forget(known)
    let (pairs, missing) = match(facts)
    let scope = facts.scope
    let changes = pairs.map { finding, before -> FindingChange? in
      let change = change(finding, after: before, isLast: moment.isLast)
      return change == .healed && before.map(moment.keepsOpen) == true ? nil : change
    }
    // Read all evidence in one call: a compressed file must be decompressed from its start.
    let ids = zip(pairs, changes).filter { $1 != nil }.flatMap(\.0.finding.evidence)
    let cited = Dictionary(firstOf: facts.evidence.read(ids).map { ($0.id, $0) })
    for ((finding, before), change) in zip(pairs, changes) {
      guard let change else {
        if let before { refresh(before, with: finding) }
        continue
      }
      // Later lines will show whether the error persists and what caused it.
      if change == .new, !moment.isLast, finding.isUnsettledError { continue }
      let entry = entry(finding, after: before, facts)
      let isPast = change == .new && (isHistory(finding) || finding.isBeforeRetention(of: scope))
      if !isPast {
        let evidence = finding.evidence.compactMap { cited[$0] }
        guard deliver(Message(id: entry.id, finding: finding, change: change, evidence: evidence))
        else { return true }
      }
      tracker.store(entry)
    }
    // The findings of a node that has never been connected are still to come.
    let absent = missing.filter { $0.lead != nil || moment.disconnected.isEmpty }
    for entry in tracker.disproved(among: absent, in: scope, at: moment) {
      if entry.wasPrinted, let finding = entry.lead,
        !deliver(
          Message(
            id: entry.id, finding: finding, change: facts.confirms(finding) ? .healed : .takenBack))
      {
        return true
      }
      tracker.replace([entry.id], with: nil)
    }
    return facts.omittedCounts["findings"] == nil
      && absent.contains { tracker.entries[$0.id]?.isMissing == true }
  }

  /// Keeps the entry of an unchanged finding recognisable in the next report.
  private mutating func refresh(_ former: Entry, with finding: Facts.Finding) {
    let isCurrent = (former.lead?.id, former.lead?.healed) == (finding.id, finding.healed)
    guard former.isMissing || !isCurrent else { return }
    var entry = former
    entry.lead = finding.brief
    entry.isMissing = false
    entry.members = [finding.id: entry.severity]
    tracker.store(entry)
  }

  private func entry(_ finding: Facts.Finding, after before: Entry?, _ facts: Facts) -> Entry {
    Entry(
      id: tracker.id(continuing: before, orLike: finding.id), severity: finding.severity,
      phase: finding.healed == true ? .over : .ongoing, members: [finding.id: finding.severity],
      changedAt: facts.span.to ?? finding.start, lead: finding.brief)
  }

  private func change(_ finding: Facts.Finding, after before: Entry?, isLast: Bool)
    -> FindingChange?
  {
    guard let before else { return .new }
    if finding.severity > before.severity { return .worsened }
    // Failed calls are not reported one by one, but their last message has the final count.
    let hasNewCalls = (isLast || before.isOver) && finding.hasOtherCalls(than: before.lead)
    if finding.healed == true { return hasNewCalls || !before.isOver ? .healed : nil }
    if hasNewCalls { return .worsened }
    guard before.isOver, finding.healed == false, let end = finding.interval.to,
      end > before.changedAt
    else { return nil }
    return .worsened
  }

  /// The node problems and findings to report individually, oldest first, with the entries that they continue.
  ///
  /// A consequence of a node problem is included only if it was already reported, outlasts the problem, or is about
  /// failed calls.
  private func match(_ facts: Facts) -> (pairs: [Pair], missing: [Entry]) {
    let over = Set(facts.nodeProblems.filter(\.isOver).flatMap(\.findings))
    let caused = facts.consequenceIDs
    let reported = tracker.reportedSeverities
    let single = facts.findings.reversed().filter { finding in
      guard caused.contains(finding.id), reported[finding.id] == nil, !finding.isAboutCalls else {
        return true
      }
      return over.contains(finding.id) && finding.isAboutInstance && finding.healed == false
    }
    let findings = (facts.nodeProblems.map { $0.asFinding(among: facts.findings) } + single)
      .sorted(on: \.interval.lowerBound, by: <)
    let (earlier, missing) = tracker.match(
      findings.map { Item(finding: $0, canBeRenamed: !reportsEveryID) })
    return (zip(findings, earlier).map { ($0, $1.first) }, missing)
  }
}

extension Facts.Finding {
  fileprivate func hasOtherCalls(than earlier: Self?) -> Bool {
    guard let calls, let former = earlier?.calls else { return false }
    guard calls.count == former.count, calls.causes == former.causes else { return true }
    return calls.instance ?? "" != former.instance ?? ""
  }
}
