import Cluster
package import Detectors
import Events
import Primitives

/// An incident, or a finding that stands alone, as of one report of a live run.
///
/// It has no stable id, because it grows, merges with others and gets its cause late.
package struct LiveIncident: Trackable {
  static let merges = true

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
    self.base = base
    self.causes = causes
    members = known + issues
    lead = causes.first { $0.id == mainID } ?? main ?? worst
    settlesAt = builder.settlement(of: base)
  }

  package var severity: Severity { base.severity }
  var memberIDs: [String] { members.borrowed.map { $0.id } }
  package var start: Int64 { causes.first?.start ?? lead.latestStart }

  /// The end of the causes, or of their effect on instances if that lasted clearly longer.
  package var end: Int64? {
    guard let recovery = base.nodeProblems.interval.to else { return base.interval.to }
    let others = base.harmfulFindings.filter { $0.isAboutCalls || $0.isEmptyService }
      .filter { $0.healed == true }.compactMap(\.interval.to)
    let last = (others + base.wrongListings.filter(\.isOver).map(\.to)).reduce(recovery, max)
    return last - recovery > Tolerance().lag ? last : recovery
  }

  /// The first thing that is still wrong, apart from the node problems themselves.
  var leftover: Facts.Finding? {
    let issue = base.unresolvedIssues.first { !$0.isUnnamed }
    return issue?.asMember ?? base.openTasks.first?.asFinding(among: [])
  }

  /// The phase at the log time `now`; nil stands for the end of the run.
  func phase(at now: Int64?) -> ChangeTracker.Phase {
    if let now, now < settlesAt { return .ongoing }
    guard !hasOpenCause else { return .ongoing }
    guard causes.isEmpty else { return base.isOver ? .over : .aftermath }
    // An instance that is back for now may leave again, so flapping ends only after a quiet time.
    let isFlapping = members.contains { $0.matches(.serviceFlapping) && $0.healed == nil }
    let isLasting = lead.healed == false && lead.disposition?.isTask != false
    guard base.isOver, !isLasting, !isFlapping else { return .ongoing }
    return .over
  }

  private var hasOpenCause: Bool { base.nodeProblems.contains { !$0.isOver } }

  /// Whether the logs would show that the incident goes on.
  func isObserved(at moment: FollowMoment) -> Bool {
    // Errors also stop when a node's logs no longer arrive.
    let nodes = members.lazy.flatMap(\.nodes.affected)
    if moment.disconnected.contains(where: nodes.contains) { return false }
    // A single server or an application may have nothing more to log once its error is over.
    return !moment.isSilent || lead.isLoggedError || lead.restsOnAnswers
  }

  /// Whether to announce the incident now, rather than wait for a cause that may explain it.
  func isReady(at now: Int64) -> Bool {
    if base.isOutageNow { return true }
    if lead.isUnresolvedIssue { return now >= start + Self.issueDelayMs }
    guard hasOnlyMinorErrors else { return !isUnfolding(at: now) }
    if isEarlyWarning { return true }
    return now >= start + Self.causeDelayMs && !members.allSatisfy(\.isUnsettledError)
  }

  /// Whether the incident may be only the first seconds of a node problem, whose cause the next message could not give.
  func isUnfolding(at now: Int64) -> Bool {
    guard severity >= .warning, now < unfoldsUntil, base.findings.callCount == 0,
      !lead.restsOnAnswers, !base.isOutageNow
    else { return false }
    if causes.isEmpty { return lead.dependsOnCluster && !lead.isStandingRisk }
    return severity == .warning || lead.verdict < .proved
  }

  /// An error that has stopped is not urgent, so it can wait as long as a cause may take to show.
  private var unfoldsUntil: Int64 {
    guard lead.isLoggedError, lead.healed == true else {
      return start + IncidentBuilder.unfoldingMs
    }
    return (lead.interval.to ?? start) + Self.causeDelayMs
  }

  /// Whether time alone may still bring a message or the end.
  func mayChange(at now: Int64) -> Bool {
    guard now >= settlesAt, !hasOpenCause, !isUnfolding(at: now) else { return true }
    return !lead.isStandingRisk && now < start + 2 * Self.causeDelayMs
  }

  private var hasOnlyMinorErrors: Bool { base.kind == .loggedError && severity < .warning }

  /// Whether it consists of log messages that are known to need no action.
  var isRemark: Bool { hasOnlyMinorErrors && members.allSatisfy { $0.verdict == .proved } }

  /// Whether it is a notice about an instance that leaves nothing to do, as deployments bring them all the time.
  package var isRoutine: Bool {
    guard severity < .warning, base.kind == .other, base.tasks.isEmpty else { return false }
    return lead.isAboutInstance && !lead.isHostLoss
  }

  /// Whether several nodes keep logging raft errors, which is the first sign of a cut or a closed port.
  package var isEarlyWarning: Bool {
    guard hasOnlyMinorErrors else { return false }
    let lasting = members.filter { $0.isRaftError && $0.isUnsettledError && $0.healed == false }
    guard Set(lasting.flatMap(\.nodes.affected)).count > 1, let end = base.interval.to else {
      return false
    }
    return end >= start + NacosTiming.electionTimeout
  }

  /// Whether the incident accounts for a finding that has left the report.
  func absorbs(_ former: Facts.Finding) -> Bool {
    let isContinued = members.borrowed.contains { member in
      if member.isSame(as: former) { return true }
      guard former.isAboutInstance || former.isUnresolvedIssue else { return false }
      return member.subject.isSame(as: former.subject) && member.isNear(former)
    }
    return isContinued || mayHaveCaused(former)
  }

  private func mayHaveCaused(_ symptom: Facts.Finding) -> Bool {
    guard symptom.dependsOnCluster else { return false }
    let period = Instant(symptom.start)...Instant(max(symptom.start, symptom.end))
    let windows = base.nodeProblems.compactMap {
      $0.blockage.window(for: NodeChannel.immediate + symptom.needs)
    }
    if windows.contains(where: { $0.overlaps(period) }) { return true }
    guard !symptom.isAboutInstance else { return false }
    return base.findings.borrowed.contains {
      $0.isReason && $0.isNear(symptom, withinMs: Trouble.gapMs)
    }
  }
}
