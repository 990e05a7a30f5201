import Analysis
package import Detectors
import Primitives

/// An incident, or a finding that stands alone, as of one report of a live run.
///
/// It has no stable id, because it grows, merges with others and gets its cause late.
package struct LiveIncident: Trackable {
  package static let merges = true

  package let base: Incident
  /// The node problems as findings, in order of start time.
  package let causes: [Facts.Finding]
  /// The causes, findings and unresolved issues.
  package let members: [Facts.Finding]
  /// The member that names the incident.
  package let lead: Facts.Finding
  /// The log time until which further consequences are to be expected, so that the end is not announced yet.
  private let settlesAt: Int64

  /// How long a cause may take to show in the logs after its first symptom, in ms.
  static let causeDelayMs = OwnDuration.minutes(1)
  /// How long an unresolved issue waits for a finding that says more, in ms.
  private static let issueDelayMs = OwnDuration.seconds(30)

  /// Nil if the incident has only operations, which get lines of their own.
  init?(_ base: Incident, _ builder: IncidentBuilder) {
    let causes = base.nodeProblems.map { $0.asFinding(among: base.findings) }
    let issues = base.unresolvedIssues.map(\.asMember)
    let known = causes + base.findings
    guard let worst = (known.isEmpty ? issues : known).max(by: { $0.severity < $1.severity })
    else { return nil }
    let mainID = base.mainProblem?.id
    let main = base.mainFinding.flatMap { $0.severity == worst.severity ? $0 : nil }
    (self.base, self.causes, members) = (base, causes, known + issues)
    lead = causes.first { $0.id == mainID } ?? main ?? worst
    settlesAt = builder.settlement(of: base)
  }

  package var severity: Severity { base.severity }
  package var memberIDs: [String] { members.borrowed.map { $0.id } }
  package var start: Int64 { causes.first?.start ?? lead.latestStart }

  /// The end of the causes, or of their effect on instances if that lasted clearly longer.
  package var end: Int64? {
    guard let recovery = base.nodeProblems.interval.to else { return base.interval.to }
    let others = base.harmfulFindings.filter {
      $0.healed == true && ($0.calls != nil || $0.isEmptyService)
    }
    .compactMap(\.interval.to)
    let last = (others + base.wrongListings.filter(\.isOver).map(\.to)).max() ?? recovery
    return last - recovery > Tolerance().lag ? last : recovery
  }

  /// The first thing that is still wrong, apart from the node problems themselves.
  var leftover: Facts.Finding? {
    let issue = base.unresolvedIssues.first { !$0.isUnnamed }
    return issue?.asMember ?? base.openTasks.first?.asFinding(among: [])
  }

  /// The phase at the log time `now`; nil stands for the end of the run.
  package func phase(at now: Int64?) -> ChangeTracker.Phase {
    guard base.nodeProblems.allSatisfy(\.isOver), now ?? .max >= settlesAt else { return .ongoing }
    guard causes.isEmpty else { return base.isOver ? .over : .aftermath }
    // An instance that is back for now may leave again, so flapping ends only after a quiet time.
    let isFlapping = members.contains { $0.matches(.serviceFlapping) && $0.healed == nil }
    let isLasting = lead.healed == false && lead.disposition?.isTask != false
    return base.isOver && !isLasting && !isFlapping ? .over : .ongoing
  }

  /// Whether to announce the incident now, rather than wait for a cause that may explain it.
  package func isReady(at now: Int64) -> Bool {
    if lead.isUnresolvedIssue { return now >= start + Self.issueDelayMs }
    guard hasOnlyMinorErrors else { return !isUnfolding(at: now) }
    return isEarlyWarning
      || now >= start + Self.causeDelayMs && !members.allSatisfy(\.isUnsettledError)
  }

  /// Whether the incident may be only the first seconds of a node problem, whose cause the next message could not give.
  func isUnfolding(at now: Int64) -> Bool {
    // An error that has stopped is not urgent, so it can wait as long as a cause may take to show.
    let dueAt =
      lead.isLoggedError && lead.healed == true
      ? (lead.interval.to ?? start) + Self.causeDelayMs : start + IncidentBuilder.unfoldingMs
    guard severity >= .warning, now < dueAt, base.findings.callCount == 0,
      !lead.restsOnAnswers
    else { return false }
    return causes.isEmpty
      ? lead.dependsOnCluster && !lead.isStandingRisk
      : severity == .warning || lead.verdict < .proved
  }

  /// Whether time alone may still bring a message or the end.
  package func mayChange(at now: Int64) -> Bool {
    if now < settlesAt || base.nodeProblems.contains(where: { !$0.isOver }) { return true }
    return isUnfolding(at: now) || !lead.isStandingRisk && now < start + 2 * Self.causeDelayMs
  }

  private var hasOnlyMinorErrors: Bool { base.kind == .loggedError && severity < .warning }

  /// Whether it consists of log messages that are known to need no action.
  var isRemark: Bool { hasOnlyMinorErrors && members.allSatisfy { $0.verdict == .proved } }

  /// Whether it is a notice about an instance that leaves nothing to do, as deployments bring them all the time.
  package var isRoutine: Bool {
    severity < .warning && base.kind == .other && base.tasks.isEmpty && lead.isAboutInstance
      && !lead.isHostLoss
  }

  /// Whether several nodes keep logging raft errors, which is the first sign of a cut or a closed port.
  package var isEarlyWarning: Bool {
    guard hasOnlyMinorErrors else { return false }
    let lasting = members.filter { $0.isRaftError && $0.isUnsettledError && $0.healed == false }
    return Set(lasting.flatMap(\.nodes.affected)).count > 1
      && base.interval.to ?? start >= start + NacosTiming.electionTimeout
  }

  /// Whether the incident accounts for a finding that has left the report.
  package func absorbs(_ former: Facts.Finding) -> Bool {
    members.borrowed.contains { one in
      if one.isSame(as: former) { return true }
      guard former.isAboutInstance || former.isUnresolvedIssue else { return false }
      return one.subject.isSame(as: former.subject) && one.isNear(former)
    } || former.dependsOnCluster && coincides(with: former)
  }

  private func coincides(with symptom: Facts.Finding) -> Bool {
    let period = Instant(symptom.start)...Instant(max(symptom.start, symptom.interval.to ?? .min))
    return base.nodeProblems.contains {
      $0.blockage.window(for: NodeChannel.immediate + symptom.needs)?.overlaps(period) == true
    }
      || !symptom.isAboutInstance
        && base.findings.borrowed.contains {
          $0.isReason && $0.isNear(symptom, withinMs: Trouble.gapMs)
        }
  }
}
