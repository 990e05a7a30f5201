import Arguments
import Primitives
import Reports

/// Reports what changed between two reports of `follow`: each finding to programs, each incident to people.
struct FollowReporter {
  private let options: Options
  private let session: FollowSession
  /// Nil if there is no program to inform and no state to keep for one.
  private var findings: ReportedFindings?
  /// Nil if neither stdout nor a chat is read by people.
  private var feed: FollowFeed?
  private let previous: PreviousRun?
  /// True until the first report of a run that started without saved state.
  private var isFirst: Bool
  /// Whether the saved state comes from a release that did not track node problems.
  private var hasLegacyState: Bool
  private let hasSavedFeed: Bool

  private static let feedSection = "reported-incidents/1"

  /// Continues from the sections of the state file; `position` is the log time up to which they are complete.
  init(
    _ options: Options, _ session: FollowSession, sections: [String: [UInt8]], position: Int64?,
    begins: LogStartTimes?
  ) {
    self.options = options
    self.session = session
    previous = position.flatMap { end in begins.map { PreviousRun(end: end, begins: $0) } }
    isFirst = sections.isEmpty
    hasLegacyState = position == nil && !sections.isEmpty
    if options.writesJSONLines || session.alarm != nil || options.stateDirectory != nil {
      findings = ReportedFindings(decoding: sections[ReportedFindings.section] ?? [])
      findings?.reportsEveryID = options.writesJSONLines
      findings?.former = previous
    }
    if !options.writesJSONLines || session.alarm != nil {
      feed = FollowFeed(decoding: sections[Self.feedSection] ?? [])
    }
    hasSavedFeed = sections[Self.feedSection] != nil
  }

  /// Whether the state has changed since `save`.
  var isChanged: Bool { findings?.isChanged == true || feed?.isChanged == true }

  /// Whether a message may become due although no finding changes.
  func needsUpdate(hasNewLines: Bool) -> Bool {
    feed?.needsUpdates == true || hasNewLines && feed?.awaitsLines == true
  }

  /// Returns the sections for the state file.
  mutating func save() -> [String: [UInt8]] {
    findings?.isChanged = false
    feed?.isChanged = false
    var sections: [String: [UInt8]] = [:]
    sections[ReportedFindings.section] = findings?.encoded
    sections[Self.feedSection] = feed?.encoded
    return sections
  }

  /// Marks the previous run's findings as reported, since their ids may differ from those in the saved state.
  mutating func adopt(checkpoint: Report?, beside report: Report, disconnected: [String]) {
    if let checkpoint {
      findings?.adopt(checkpoint)
      // The operations of a node that is not connected are missing here, and would be repeated later.
      let horizon = disconnected.isEmpty ? previous?.settledUntil : previous?.end
      let moment = FollowMoment(
        of: checkpoint, reached: previous?.end, isLast: previous?.begins.isFinal == true,
        disconnected: disconnected)
      feed?.adopt(
        checkpoint, at: moment, horizon: horizon,
        lacksOldLogs: previous?.history(in: checkpoint) != nil)
    }
    guard hasLegacyState else { return }
    hasLegacyState = false
    findings?.adoptNodeProblems(of: report)
    if !hasSavedFeed, let past = findings?.reportedPart(of: report) {
      feed?.adopt(past, at: FollowMoment(of: past, isLast: true))
    }
  }

  /// On the first start, summarises past problems in one line, or suppresses them for `--from now`.
  mutating func summarizePast(_ report: Report, at moment: FollowMoment) {
    guard isFirst else { return }
    isFirst = false
    if options.followsFromNow {
      findings?.adopt(report)
      feed?.adopt(report, at: FollowMoment(of: report, isLast: true))
    } else if options.untilIdleMilliseconds == nil, !options.writesJSONLines {
      findings?.skipPast(report)
      let language = session.processEnvironment.language
      let counts = (feed?.skipPast(report, at: moment) ?? []).sorted(by: >).grouped { $0 }
        .map { "\($0.count) \(language.pick($0[0].text))" }
      guard !counts.isEmpty else { return }
      let line = language.pick(RunWords.problemsOver(counts: Language.list(counts)))
      _ = session.processEnvironment.offer(Array(line.utf8))
    }
  }

  /// Reports the changes since the last call, and returns whether some are still pending.
  mutating func reportChanges(_ report: Report, known: Set<String>, at moment: FollowMoment) -> Bool
  {
    let areFindingsPending = findings?.reportChanges(
      report, known: known, isLast: moment.isLast, session)
    let areMessagesPending = feed?.update(
      report, at: moment, known: known, isHistory: previous?.history(in: report) ?? { _ in false },
      deliver: session.announce)
    return areFindingsPending == true || areMessagesPending == true
  }

  /// Prints the summary, unless a run that ended by itself had nothing to say, as in a cron job.
  func printSummary(of report: Report, at moment: FollowMoment) {
    guard let feed, feed.hasDelivered || session.processEnvironment.signal() != 0 else { return }
    _ = session.announce(feed.summary(of: report, at: moment))
  }
}

/// The extent of the run that wrote the state file.
struct PreviousRun {
  /// The time up to which it reported all findings, in ms since the epoch.
  let end: Int64
  let begins: LogStartTimes

  /// How far times may shift between runs, in ms, since fewer lines give less accurate clock estimates.
  private static let slackMs: Int64 = 60_000

  /// The time before which that run had identified all operations.
  var settledUntil: Int64 { begins.isFinal ? end : max(0, end) - Self.slackMs }

  /// A test for findings that appear only because old logs were deleted; nil if none were deleted.
  ///
  /// The previous run did not report such a finding, and the lines that explained it are gone. If that run did not
  /// complete, findings in the later half of its range may have been undecided.
  func history(in report: Report) -> ((Report.Finding) -> Bool)? {
    guard let begin = report.span.from, begin < end, LogStartTimes(report).isWithoutSome(of: begins)
    else { return nil }
    let middle = begins.isFinal ? .max : begin + (end - begin) / 2
    return { finding in
      guard let last = finding.interval.to ?? finding.interval.from else { return false }
      return last <= end + Self.slackMs && finding.interval.from ?? last < middle
    }
  }
}
