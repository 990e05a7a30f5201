import Analysis
import Detectors
import Primitives

/// One cause with its consequences, or a finding that stands alone, as of one report of a live run.
///
/// It has no stable id, because it grows, merges with others and gets its cause late.
struct LiveIncident: Trackable {
  static let merges = true

  let base: Incident
  /// The node problems as findings, in order of start time.
  let causes: [Report.Finding]
  /// The causes and findings; the unresolved issues only if there is nothing else.
  let members: [Report.Finding]
  /// The member that names the incident.
  let lead: Report.Finding
  let severity: Report.Severity
  /// The log time until which further consequences are to be expected, so that the end is not announced yet.
  private(set) var settlesAt = Int64.min

  /// How long a cause may take to show in the logs after its first symptom, in ms.
  static let causeDelayMs = OwnDuration.minutes(1)
  /// How long a warning waits for the cause and the worse consequences that usually follow it, in ms.
  static let onsetMs = OwnDuration.seconds(15)
  /// How long an incident that keeps hurting further instances must have stopped doing so, in ms.
  private static let quietMs = OwnDuration.minutes(1)
  /// How long consequences usually outlast their cause, in ms.
  private static let recoveryMs = OwnDuration.seconds(30)

  /// The incidents of a report, the most severe first.
  /// - Complexity: O(n log n) in the findings and operations
  static func all(in report: Report, tasks: [Report.Task]) -> [LiveIncident] {
    var incidents = IncidentGrouping.occurrences(in: report, tasks: tasks)
    let grouped = Set(incidents.lazy.flatMap(\.findings).map(\.id))
    // The line of an operation says all that a remark about its instance would.
    let others = report.findings.filter {
      !grouped.contains($0.id) && ($0.severity > .info || !$0.isAboutInstance)
    }
    // A standing risk is the same for every instance that shows it.
    incidents += others.grouped { $0.isAboutInstance ? $0.kind : $0.id }.map {
      Incident(kind: .other, interval: Report.Interval(around: $0.map(\.interval)), findings: $0)
    }
    let errors = incidents.filter(\.hasOnlyMinorErrors).flatMap(\.findings)
    let emptied = incidents.filter { $0.kind == .emptyService }
    incidents.removeAll { $0.hasOnlyMinorErrors || $0.kind == .emptyService }
    let keepsDeadCopies = report.keepsDeadCopies
    return (incidents + bursts(of: errors) + joinedBySameLine(emptied))
      .compactMap { LiveIncident($0, keepsDeadCopies: keepsDeadCopies) }
      .sorted(on: \.severity, by: >)
  }

  /// Joins the services that one line emptied, such as the disconnect of their only client.
  private static func joinedBySameLine(_ incidents: [Incident]) -> [Incident] {
    incidents.indices.grouped { incidents[$0].findings.first?.evidence.first ?? "\($0)" }.map {
      let all = $0.map { incidents[$0] }
      return Incident(
        kind: .emptyService, interval: Report.Interval(around: all.map(\.interval)),
        isOver: all.allSatisfy { $0.isOver && !$0.findings.contains(where: \.isStillEmpty) },
        operations: all.flatMap(\.operations), findings: all.flatMap(\.findings),
        unresolvedIssues: all.flatMap(\.unresolvedIssues), tasks: all.flatMap(\.tasks),
        subjects: all.flatMap(\.subjects))
    }
  }

  /// Groups the errors that begin together and either say the same or are about raft.
  private static func bursts(of errors: [Report.Finding]) -> [Incident] {
    errors.sorted(on: \.start, by: <).grouped { $0.isRaftError ? "" : $0.kind }.flatMap { alike in
      var start = alike[0].start
      return alike.grouped { error in
        if error.start - start > causeDelayMs { start = error.start }
        return start
      }.map {
        Incident(
          kind: .loggedError, interval: Report.Interval(around: $0.map(\.interval)),
          isOver: !$0.contains(where: \.isUnsettledError), findings: $0)
      }
    }
  }

  private init?(_ base: Incident, keepsDeadCopies: Bool) {
    var own = Report()
    own.findings = base.findings
    let causes = base.nodeProblems.map { $0.asFinding(of: own) }
    let known = causes + base.findings
    let members = known.isEmpty ? base.unresolvedIssues.map(\.asMember) : known
    guard let worst = members.max(by: { $0.severity < $1.severity }) else { return nil }
    let mainID = base.mainProblem?.id
    let main = base.mainFinding.flatMap { $0.severity == worst.severity ? $0 : nil }
    self.base = base
    self.causes = causes
    self.members = members
    var lead = causes.first { $0.id == mainID } ?? main ?? worst
    lead.title = base.titleOfDifferences ?? lead.title
    self.lead = lead
    // As for `--fail-on`, something that has to be done is at least a warning.
    severity = max(worst.severity, base.tasks.contains(where: \.isCertain) ? .warning : .info)
    let starts = harm.filter { $0.calls == nil && !$0.isEmptyService }.map(\.start)
    guard let first = starts.min(), let last = starts.max() else { return }
    let isSpreading =
      base.nodeProblems.interval.to.map { last > $0 + Self.recoveryMs }
      ?? (last > first + Self.onsetMs)
    if isSpreading { settlesAt = last + Self.quietMs }
    if keepsDeadCopies, let up = base.nodeProblems.filter({ $0.kind == .down }).interval.to {
      settlesAt = max(settlesAt, up + Tolerance.deadConnection)
    }
  }

  var memberIDs: [String] { members.map(\.id) }
  var start: Int64 { causes.first?.start ?? lead.start }
  var callCount: Int { base.findings.callCount }

  /// The end of the causes, or of their effect on instances if that lasted clearly longer.
  var end: Int64? {
    guard let recovery = base.nodeProblems.interval.to else { return base.interval.to }
    let last = harm.filter { $0.healed == true }.compactMap(\.interval.to).max() ?? recovery
    return last - recovery > OperationProgress.settlingMs ? last : recovery
  }

  private var harm: [Report.Finding] {
    base.findings.filter { $0.severity >= .warning && ($0.isAboutInstance || $0.calls != nil) }
  }

  /// The first thing that is still wrong, apart from the node problems themselves.
  var leftover: Report.Finding? {
    let issue = base.unresolvedIssues.first { !$0.isUnnamed }
    return issue?.asMember ?? base.tasks.first?.asFinding(of: Report())
  }

  /// The phase at the log time `now`; nil stands for the end of the run.
  func phase(at now: Int64?) -> ChangeTracker.Phase {
    guard !causes.isEmpty else {
      // An instance that is back for now may leave again, so flapping ends only after a quiet time.
      let isFlapping = members.contains { $0.matches(.serviceFlapping) && $0.healed == nil }
      return base.isOver && lead.healed != false && !isFlapping ? .over : .ongoing
    }
    guard base.nodeProblems.allSatisfy(\.isOver) else { return .ongoing }
    let isRecovering = now ?? .max < (base.nodeProblems.interval.to ?? start) + Self.recoveryMs
    guard base.isOver else { return isRecovering ? .ongoing : .aftermath }
    return isRecovering && harm.contains { $0.healed == false } ? .ongoing : .over
  }

  /// Whether to announce the incident now, rather than wait for a cause that may explain it.
  func isReady(at now: Int64) -> Bool {
    if lead.isUnresolvedIssue { return now >= start + Self.recoveryMs }
    guard base.hasOnlyMinorErrors else { return !isUnfolding(at: now) }
    return isEarlyWarning
      || now >= start + Self.causeDelayMs && !members.allSatisfy(\.isUnsettledError)
  }

  /// Whether the incident is a warning that may be only the first seconds of a node problem.
  func isUnfolding(at now: Int64) -> Bool {
    // An error that has stopped is not urgent, so it can wait as long as a cause may take to show.
    let waitMs = lead.isLoggedError && lead.healed == true ? Self.causeDelayMs : Self.onsetMs
    return severity == .warning && now < start + waitMs && callCount == 0
      && (!causes.isEmpty || lead.isReason || lead.mayFollowNodeProblem)
  }

  /// Whether it is a notice about an instance that leaves nothing to do, as deployments bring them all the time.
  var isRoutine: Bool {
    severity < .warning && base.kind == .other && base.tasks.isEmpty && lead.isAboutInstance
      && !lead.isHostLoss
  }

  /// Whether several nodes keep logging raft errors, which is the first sign of a cut or a closed port.
  var isEarlyWarning: Bool {
    guard base.hasOnlyMinorErrors else { return false }
    let lasting = members.filter { $0.isRaftError && $0.isUnsettledError && $0.healed == false }
    return Set(lasting.flatMap(\.nodes.affected)).count > 1
      && base.interval.to ?? start >= start + NacosTiming.electionTimeout
  }

  /// Whether the incident accounts for a finding that has left the report.
  func absorbs(_ former: Report.Finding) -> Bool {
    members.contains { one in
      if one.isSame(as: former) { return true }
      guard former.isAboutInstance || former.isUnresolvedIssue else { return false }
      return one.subject.isSame(as: former.subject) && one.isNear(former)
    } || !former.isUnresolvedIssue && explains(symptom: former)
  }

  private func explains(symptom: Report.Finding) -> Bool {
    func isRelated(to cause: Report.Finding) -> Bool {
      // An error does not say which peer it is about, and a node whose logs were missing had only an address.
      symptom.isLoggedError || symptom.rule == cause.rule
        || cause.nodes.affected.contains(where: symptom.nodes.affected.contains)
    }
    let period = Instant(symptom.start)...Instant(max(symptom.start, symptom.interval.to ?? .min))
    let blocking = zip(causes, base.nodeProblems).filter {
      $1.blockage.window(for: symptom.isLoggedError ? NodeChannel.allCases : symptom.needs)?
        .overlaps(period) == true
    }.map(\.0)
    if symptom.isAboutInstance { return symptom.mayFollowNodeProblem && !blocking.isEmpty }
    let reasons = base.findings.filter {
      $0.isReason && $0.isNear(symptom, withinMs: Self.recoveryMs)
    }
    return (blocking + reasons).contains(where: isRelated)
  }
}

extension Incident {
  fileprivate var hasOnlyMinorErrors: Bool {
    kind == .loggedError && findings.allSatisfy { $0.isLoggedError && $0.severity < .warning }
  }
}

extension Report.UnresolvedIssue {
  fileprivate static let idPrefix = "u-"

  /// The issue as a finding with an id of its own.
  fileprivate var asMember: Report.Finding {
    let names = [subject.namespace, subject.group, subject.service, subject.ip]
    let parts = [kind.rawValue] + names.map { $0?.unredacted ?? "" } + [operation ?? ""]
    let key = Array(parts.joined(separator: "\n").utf8)
    var finding = asFinding
    finding.id = Self.idPrefix + SHA256.hexadecimal(key.span).prefix(16)
    finding.verdict = isCertain ? finding.verdict : .possible
    return finding
  }
}

extension Report.Finding {
  var isUnresolvedIssue: Bool { id.hasPrefix(Report.UnresolvedIssue.idPrefix) }
}
