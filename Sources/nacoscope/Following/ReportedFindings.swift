import Input
import Reports

/// Tracks which findings `follow` has reported to programs, and in which state.
///
/// A finding is reported once, again if it worsens or heals, and retracted if it proves false. Undelivered findings do
/// not count as reported. With `--state` this is saved, so a restart rereads the logs without repeating findings.
struct ReportedFindings {
  private var reported: [String: ReportedState] = [:]
  static let section = "told-findings/1"

  private struct ReportedState {
    var rank: Int
    var healed: Bool
    /// A short copy of the finding to print if it is retracted; nil if only a previous run found it.
    var finding: Report.Finding?
    var isMissing = false
    /// Whether the finding was marked as reported without being printed, so it needs no retraction.
    var wasNeverPrinted = false
  }

  /// Whether every finding id gets an outcome, as the JSON lines on stdout promise.
  ///
  /// A finding's id changes when a later line adds details about its subject; otherwise it counts as the same finding.
  var reportsEveryID = false

  var former: PreviousRun?

  /// Decodes the output of `encoded`: one line per finding, with its id, severity rank and healed flag.
  init(decoding bytes: [UInt8]) {
    for line in String(decoding: bytes, as: UTF8.self).split(separator: "\n") {
      let parts = line.split(separator: " ")
      guard parts.count == 3, let rank = Int(parts[1]) else { continue }
      reported[String(parts[0])] = ReportedState(rank: rank, healed: parts[2] == "1")
    }
  }

  var encoded: [UInt8] {
    let lines = reported.sorted { $0.key < $1.key }
      .map { "\($0.key) \($0.value.rank) \($0.value.healed ? 1 : 0)" }
    return Array(lines.joined(separator: "\n").utf8)
  }

  /// Whether the reported findings have changed since the caller last saved them and reset this flag.
  var isChanged = false

  /// Marks a node problem as reported if one of its findings was, since nacoscope 0.1.0 reported them individually.
  mutating func adoptNodeProblems(of report: Report) {
    for problem in report.nodeProblems
    where reported[problem.id] == nil && problem.findings.contains(where: { reported[$0] != nil }) {
      markReported(problem.asFinding(of: report))
    }
  }

  /// Marks all findings of a report as already reported.
  ///
  /// A previous run that completed its analysis has already retracted its false findings.
  mutating func adopt(_ report: Report) {
    for finding in candidates(report) {
      let isUnprinted = reported[finding.id] == nil && former?.begins.isFinal != false
      markReported(finding)
      reported[finding.id]?.wasNeverPrinted = isUnprinted
    }
  }

  /// The report without the findings and node problems that were not reported yet.
  func reportedPart(of report: Report) -> Report {
    let ids = report.findings.map(\.id) + report.nodeProblems.map(\.id)
    return report.without(Set(ids.filter { reported[$0] == nil }))
  }

  /// The maximum number of past findings to send at the first start.
  private static let maxPastFindings = 5

  /// Marks the findings that are already over as reported, if there are many.
  mutating func skipPast(_ report: Report) {
    let past = candidates(report).filter { reported[$0.id] == nil && $0.healed != false }
    guard past.count > ReportedFindings.maxPastFindings else { return }
    for finding in past { markReported(finding) }
  }

  /// Reports the findings that changed since the last call.
  ///
  /// A node problem is reported as one item, plus the consequences that outlast it. A finding is retracted once it is
  /// missing from two consecutive reports, or from the final one (`isLast`). Findings in `known` are forgotten instead,
  /// so they are reported again when their entry no longer applies.
  /// - Returns: Whether changes are pending, because the reader is slow or a retraction needs confirmation.
  mutating func reportChanges(
    _ report: Report, known: Set<String>, isLast: Bool = false, _ session: FollowSession
  ) -> Bool {
    for id in known where reported.removeValue(forKey: id) != nil { isChanged = true }
    let present = Set(report.findings.map(\.id)).union(report.nodeProblems.map(\.id))
    let isHistory = former?.history(in: report)
    for (id, state) in reported
    where !present.contains(id) && state.finding?.precedesLogs(of: report) == true {
      reported[id]?.finding = nil
    }
    var gone = reported.filter { !present.contains($0.key) && $0.value.finding != nil }
    session.setReport(report)
    defer { session.setReport(nil) }
    let candidates = candidates(report).sorted {
      $0.interval.from ?? .min < $1.interval.from ?? .min
    }
    // Read all evidence in one call: a compressed file must be decompressed from its start.
    let lines = report.evidence.read(
      candidates.filter { change($0, isLast: isLast) != nil }.flatMap(\.evidence))
    let cited = Dictionary(firstOf: lines.map { ($0.id, $0) })
    for finding in candidates {
      if !reportsEveryID, !gone.isEmpty { transferState(finding, &gone) }
      guard let change = change(finding, isLast: isLast) else {
        reported[finding.id]?.isMissing = false
        if reported[finding.id]?.finding == nil { reported[finding.id]?.finding = finding.brief }
        continue
      }
      // Later lines will show whether the error persists and what caused it.
      if change == .new, !isLast, finding.isUnsettledError { continue }
      if change == .new, isHistory?(finding) == true {
        markReported(finding)
        continue
      }
      let evidence = finding.evidence.compactMap { cited[$0] }
      guard session.reportChange(finding, change, evidence) else { return true }
      markReported(finding)
    }
    // A finding that is missing from a truncated list may still be valid.
    return report.omittedCounts["findings"] == nil
      && retractAll(except: present, isLast: isLast, session)
  }

  /// Transfers the reported state to a finding whose id has changed.
  private mutating func transferState(
    _ finding: Report.Finding, _ gone: inout [String: ReportedState]
  ) {
    guard reported[finding.id] == nil else { return }
    let former = gone.first { $0.value.finding.map { finding.isSame(as: $0) } ?? false }
    guard let former else { return }
    reported[finding.id] = former.value
    reported[former.key] = nil
    gone[former.key] = nil
    isChanged = true
  }

  private mutating func retractAll(
    except present: Set<String>, isLast: Bool, _ session: FollowSession
  ) -> Bool {
    var waits = false
    let missing = reported.filter { !present.contains($0.key) }
    for (id, state) in missing.sorted(by: { $0.key < $1.key }) {
      guard let finding = state.finding else { continue }
      guard state.isMissing || isLast else {
        reported[id]?.isMissing = true
        waits = true
        continue
      }
      guard state.wasNeverPrinted || session.reportChange(finding, .takenBack, []) else {
        return true
      }
      reported[id] = nil
      isChanged = true
    }
    return waits
  }

  private mutating func markReported(_ finding: Report.Finding) {
    reported[finding.id] = ReportedState(
      rank: finding.severity.rank, healed: finding.healed == true, finding: finding.brief)
    isChanged = true
  }

  /// The change to report for a finding, or nil if there is none.
  private func change(_ finding: Report.Finding, isLast: Bool) -> FindingChange? {
    guard let before = reported[finding.id] else { return .new }
    if finding.severity.rank > before.rank { return .worsened }
    // Failed calls are not reported one by one, but their last message has the final count.
    if let former = before.finding?.calls, let calls = finding.calls, isLast || before.healed,
      (calls.count, calls.instance ?? "", calls.causes) != (
        former.count, former.instance ?? "", former.causes
      )
    {
      return finding.healed == true ? .healed : .worsened
    }
    return finding.healed == true && !before.healed ? .healed : nil
  }

  /// The node problems and findings to report individually.
  ///
  /// A consequence of a node problem is included only if it was already reported, outlasts the problem, or is about
  /// failed calls.
  private func candidates(_ report: Report) -> [Report.Finding] {
    let over = Set(report.nodeProblems.filter(\.isOver).flatMap(\.findings))
    let caused = report.consequenceIDs
    return report.nodeProblems.map { $0.asFinding(of: report) }
      + report.findings.reversed().filter { finding in
        !caused.contains(finding.id) || reported[finding.id] != nil || finding.calls != nil
          || over.contains(finding.id) && finding.isAboutInstance && finding.healed == false
      }
  }
}

/// Separates known issues (`--known`) from the findings to report.
///
/// Suppressed findings are remembered, so that a later run reports them once their entry is removed.
struct KnownIssueFilter {
  var entries: [Report.KnownIssue]
  /// The ids of the findings suppressed in the latest report.
  private(set) var present: Set<String> = []
  /// The ids that the previous run suppressed, kept until its findings are marked as reported.
  private var former: Set<String> = []

  static let section = "known-findings/1"

  /// Restores the suppressed ids from a previous run's `encoded` bytes, if any.
  init(_ entries: [Report.KnownIssue], decoding bytes: [UInt8]?) {
    self.entries = entries
    let ids = String(decoding: bytes ?? [], as: UTF8.self).split(separator: "\n")
    former = Set(ids.map(String.init))
  }

  /// The suppressed ids, one per line; nil if there are none.
  var encoded: [UInt8]? {
    let ids = present.union(former)
    return ids.isEmpty ? nil : Array(ids.sorted().joined(separator: "\n").utf8)
  }

  mutating func partition(_ report: Report) -> (whole: Report, told: Report) {
    var whole = report
    whole.match(entries)
    present = Set(whole.known.flatMap(\.matches))
    return (whole, whole.withoutKnown)
  }

  /// Returns the previous run's findings without those that it suppressed.
  mutating func previouslyReported(of conclusions: Report) -> Report {
    defer { former = [] }
    return conclusions.without(former)
  }
}

/// The start time of each log, saved so that a later run can detect deleted logs.
struct LogStartTimes {
  static let section = "logs-begin/1"

  /// Start times in ms, keyed by node and log or by node alone.
  private(set) var begins: [String: Int64] = [:]
  /// Whether the run analysed everything up to the last line, as `analyze` does.
  let isFinal: Bool

  init(begins: [String: Int64]) {
    self.begins = begins
    isFinal = false
  }

  init(_ report: Report, isFinal: Bool = false) {
    self.isFinal = isFinal
    for node in report.nodes {
      for log in node.logs { begins["\(node.id)/\(log.log)"] = log.span.from }
    }
  }

  /// Decodes the output of `encoded`; nil if the bytes are invalid.
  init?(decoding bytes: [UInt8]) {
    var reader = StateReader(bytes)
    do throws(CheckpointError) {
      isFinal = try reader.read(UInt8.self) == 1
      let rows = try reader.readList { reader throws(CheckpointError) in
        (try reader.readText(), try reader.read(Int64.self))
      }
      begins = Dictionary(rows) { first, _ in first }
    } catch {
      return nil
    }
  }

  var encoded: [UInt8] {
    var writer = StateWriter()
    writer.write(isFinal ? 1 as UInt8 : 0)
    writer.write(list: begins.sorted { $0.key < $1.key }) { writer, row in
      writer.write(row.key)
      writer.write(row.value)
    }
    return writer.bytes
  }

  /// Whether any log in `former` now starts later or is missing.
  func isWithoutSome(of former: LogStartTimes) -> Bool {
    former.begins.contains { name, begin in begins[name].map { $0 > begin } ?? true }
  }
}
