import Console
import Outputs
import Primitives

/// Reports what changed between two reports of `follow`: each finding to programs, each incident to people.
struct FollowReporter {
  private let session: FollowSession
  private var settings: FollowSettings { session.settings }
  /// Nil if there is no program to inform and no state to keep for one.
  private var findings: FindingFeed?
  /// Nil if neither stdout nor a chat is read by people.
  private var feed: FollowFeed?
  private let previous: PreviousRun?
  /// True until the first report of a run that started without saved state.
  private var isFirst: Bool
  /// Whether the saved state comes from a release that did not track node problems.
  private var hasLegacyState: Bool
  private let hasSavedFeed: Bool

  private static let findingsSection = "reported-findings/2"
  private static let feedSection = "reported-incidents/2"

  /// Continues from the sections of the state file; `position` is the log time up to which they are complete.
  init(
    _ session: FollowSession, sections: [String: [UInt8]], position: Int64?, begins: LogStartTimes?
  ) {
    self.session = session
    previous = position.flatMap { end in begins.map { PreviousRun(end: end, begins: $0) } }
    isFirst = sections.isEmpty
    hasLegacyState = position == nil && !sections.isEmpty
    let savedAt = position ?? WallClock.milliseconds
    let savedFindings =
      sections[Self.findingsSection].map(SavedChanges.current)
      ?? sections["told-findings/1"].map { .findings($0, position: savedAt) }
    let savedFeed =
      sections[Self.feedSection].map(SavedChanges.current)
      ?? sections["reported-incidents/1"].map { .undated($0, position: savedAt) }
    let settings = session.settings
    if settings.writesJSONLines || session.alarm != nil || settings.stateDirectory != nil {
      findings = FindingFeed(savedFindings, reportsEveryID: settings.writesJSONLines)
    }
    if !settings.writesJSONLines || session.alarm != nil {
      feed = FollowFeed(savedFeed, lateAfterMs: settings.overMs)
      feed?.trustsSavedIncidents = sections[OpenTasks.section] != nil
    }
    hasSavedFeed = savedFeed != nil
  }

  /// Whether the state has changed since `save`.
  var isChanged: Bool { findings?.isChanged == true || feed?.isChanged == true }

  /// Whether a message may become due although no finding changes.
  func needsUpdate(hasNewLines: Bool) -> Bool {
    feed?.needsUpdates == true || hasNewLines && feed?.awaitsLines == true
  }

  /// Whether an alarm may become due although no finding changes; `--over` asks for one about any late change.
  func awaitsAlarm(hasNewLines: Bool) -> Bool {
    feed?.awaitsAlarm == true || settings.overMs != nil && needsUpdate(hasNewLines: hasNewLines)
  }

  /// Returns the sections for the state file.
  mutating func save() -> [String: [UInt8]] {
    findings?.isChanged = false
    feed?.isChanged = false
    var sections: [String: [UInt8]] = [:]
    sections[Self.findingsSection] = findings?.encoded
    sections[Self.feedSection] = feed?.encoded
    return sections
  }

  /// Marks the previous run's findings as reported, since their ids may differ from those in the saved state.
  mutating func adopt(
    checkpoint: Facts?, beside report: Facts, disconnected: [InputText], unknownIDs: Set<String>
  ) {
    if let checkpoint {
      findings?.adopt(checkpoint, wasComplete: previous?.begins.isFinal != false)
      // The operations of a node that is not connected are missing here, and would be repeated later.
      let horizon = disconnected.isEmpty ? previous?.settledUntil : previous?.end
      let moment = FollowMoment(
        of: checkpoint, reached: previous?.end, isLast: previous?.begins.isFinal == true,
        disconnected: disconnected, unknownIDs: unknownIDs)
      feed?.adopt(
        Diagnosis(checkpoint), at: moment, horizon: horizon,
        lacksOldLogs: previous?.history(in: checkpoint) != nil)
    }
    guard hasLegacyState else { return }
    hasLegacyState = false
    findings?.adoptNodeProblems(of: report)
    if !hasSavedFeed, let past = findings?.reportedPart(of: report) {
      feed?.adopt(Diagnosis(past), at: FollowMoment(of: past, isLast: true))
    }
  }

  /// On the first start, summarises past problems in one line, or suppresses them for `--from now`.
  mutating func summarizePast(_ diagnosis: Diagnosis, at moment: FollowMoment) {
    let report = diagnosis.facts
    guard isFirst else { return }
    isFirst = false
    if settings.followsFromNow {
      findings?.adopt(report)
      feed?.adopt(diagnosis, at: FollowMoment(of: report, isLast: true))
    } else if settings.untilIdleMilliseconds == nil, !settings.writesJSONLines {
      findings?.skipPast(report)
      let (language, redactor) = (
        session.processEnvironment.language, session.processEnvironment.redactor
      )
      let counts = (feed?.skipPast(diagnosis, at: moment) ?? []).sorted(by: >).grouped { $0 }
        .map { "\($0.count) \(redactor($0[0].message.text(in: language)))" }
      guard !counts.isEmpty else { return }
      session.printLine(language.pick(FollowWords.problemsOver(counts: Language.list(counts))))
    }
  }

  /// Reports the changes since the last call, and returns whether some are still pending.
  mutating func reportChanges(
    _ diagnosis: Diagnosis, known: Set<String>, at moment: FollowMoment
  ) -> Bool {
    let report = diagnosis.facts
    let isHistory = previous?.history(in: report) ?? { _ in false }
    session.setReport(diagnosis)
    let areFindingsPending = findings?.update(
      report, at: moment, known: known, isHistory: isHistory, deliver: session.reportChange)
    session.setReport(nil)
    if let findings { session.alarm?.update(open: findings.openIDs(at: moment)) }
    let areMessagesPending = feed?.update(
      diagnosis, at: moment, known: known, isHistory: isHistory,
      deliver: session.announce)
    return areFindingsPending == true || areMessagesPending == true
  }

  /// Prints the summary, unless a run that ended by itself had nothing to say, as in a cron job.
  func printSummary(of diagnosis: Diagnosis, at moment: FollowMoment) {
    guard let feed, feed.hasDelivered || session.processEnvironment.signal() != 0 else { return }
    _ = session.announce(feed.summary(of: diagnosis, at: moment))
  }
}
