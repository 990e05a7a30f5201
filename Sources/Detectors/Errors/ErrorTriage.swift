package import Cluster
import Events
import Primitives

/// Decides the disposition of every logged error by the rules in `DispositionRule.all`.
package struct ErrorTriage {
  /// The findings to report: those of other rules, and the errors that no rule omitted, merged by kind.
  package private(set) var findings: [Finding]
  /// The errors that get no finding in the report.
  package private(set) var omitted: [Finding] = []
  /// Ids of the patterns whose lines were all harmless.
  package private(set) var harmlessPatterns: Set<String> = []

  /// Triages the errors among `standing`, the findings without an operation; `judged` holds those about operations.
  package init(
    _ standing: [Finding], beside judged: [Finding], problems: [NodeProblem],
    _ cluster: ClusterState
  ) {
    findings = standing.borrowed.filter { !$0.isLoggedError }
    var episodes = standing.borrowed.filter { $0.isLoggedError }
    guard !episodes.isEmpty else { return }
    let context = ErrorContext(
      episodes, standing: findings, judged: judged, problems: problems, cluster)
    for index in episodes.indices { decideStatus(&episodes[index], context) }
    context.indexStartFailures(episodes)
    let merged = merge(consume episodes, context)
    let errors = remaining(merged, after: .symptom, context)
    context.serverErrors = errors.filter { $0.logged?.isFromApplication == false }
    // An instance whose removal failed did not expire.
    let unremoved = Set(errors.map(\.subject.instance)).subtracting([.none])
    findings.removeAll {
      unremoved.contains($0.subject.instance) && $0.rule.descriptor.events.contains(.autoDelete)
    }
    let reported = remaining(LoggedErrorRules.markingRootCauses(errors), after: .action, context)
    findings += reported.map(Self.loweredIfOver)
  }

  /// Makes an error that is over at most a warning; what it did to the lists has findings of its own.
  private static func loweredIfOver(_ error: Finding) -> Finding {
    guard error.healed == true, error.logged?.hurtsStorage == false else { return error }
    var lowered = error
    lowered.severity = min(error.severity, .warning)
    return lowered
  }

  /// Applies the first matching rule of a stage, and returns it.
  ///
  /// Nothing else chooses a disposition.
  @discardableResult
  private mutating func decide(
    _ error: inout Finding, _ stage: DispositionRule.Stage, _ context: ErrorContext
  ) -> DispositionRule? {
    guard let facts = ErrorFacts(error, context),
      let rule = DispositionRule.all[stage]?.borrowed.first(where: { $0.applies(facts) })
    else { return nil }
    error.decidedBy = rule
    error.logged?.context = rule.context
    error.severity = rule.severity ?? error.severity
    error.verdict = rule.certainty ?? error.verdict
    if rule.disposition == .resolved { error.healed = true }
    if rule.omits {
      omitted.append(error)
      if rule.disposition == .harmless { harmlessPatterns.insert(facts.logged.pattern) }
    }
    return rule
  }

  /// Returns the errors that a stage does not omit; no earlier stage may have omitted any of them.
  private mutating func remaining(
    _ errors: consuming [Finding], after stage: DispositionRule.Stage, _ context: ErrorContext
  ) -> [Finding] {
    for index in errors.indices { decide(&errors[index], stage, context) }
    errors.removeAll { $0.decidedBy?.omits == true }
    return errors
  }

  /// Decides whether an episode is still active at the end of the logs.
  private mutating func decideStatus(_ error: inout Finding, _ context: ErrorContext) {
    let hasHistory =
      error.logged?.isFromApplication == true && ErrorFacts(error, context)?.hasHistory == true
    error.logged?.hasHistory = hasHistory
    let hurtsStorage =
      error.severity == .critical && ErrorFacts(error, context)?.hurtsStorage == true
    error.logged?.hurtsStorage = hurtsStorage
    guard error.healed != true, decide(&error, .ending, context) == nil,
      let status = ErrorFacts(error, context)?.status
    else { return }
    error.logged?.doubt = status.doubt
    error.logged?.isOld = status.isOld
    if !error.isRemark { decide(&error, .doubt, context) }
  }

  /// Merges the episodes that are neither harmless nor covered by another finding.
  private mutating func merge(_ episodes: consuming [Finding], _ context: ErrorContext) -> [Finding]
  {
    let candidates = remaining(episodes, after: .lifecycle, context)
    let faults = candidates.borrowed.map { $0.isTransientWarning ? nil : $0.logged?.pattern }
    var merger = ErrorMerger()
    for episode in remaining(consume candidates, after: .coverage, context) {
      merger.append(episode, context)
    }
    harmlessPatterns.subtract(
      faults.compactMap(\.self))
    return merger.errors
  }
}
