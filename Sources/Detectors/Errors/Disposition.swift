import Cluster
import Events
import Primitives

/// The action that a logged error needs from the user.
package enum Disposition: String, Sendable {
  case toDo = "to-do"
  case toCheck = "to-check"
  /// The error was a fault, and is over.
  case resolved
  case harmless
  /// Another finding or a node problem accounts for the error.
  case explained

  package var isTask: Bool { self == .toDo || self == .toCheck }
}

/// A named reason to give a logged error a disposition.
package struct DispositionRule: Sendable {
  /// The name that `-v` prints.
  package let name: String
  package let disposition: Disposition
  /// True if the error gets no finding in the report.
  let omits: Bool
  /// Replacements for the severity and certainty that the report shows; nil keeps those of the pattern.
  let severity: Severity?
  let certainty: Certainty?
  /// The context that the rule gives to the error's texts.
  let context: LoggedError.Context?
  let applies: @Sendable (ErrorFacts) -> Bool

  init(
    _ name: String, _ disposition: Disposition, omits: Bool = false, severity: Severity? = nil,
    certainty: Certainty? = nil, context: LoggedError.Context? = nil,
    if applies: @escaping @Sendable (ErrorFacts) -> Bool
  ) {
    self.name = name
    self.disposition = disposition
    self.omits = omits
    self.severity = severity
    self.certainty = certainty
    self.context = context
    self.applies = applies
  }
}

extension DispositionRule {
  /// The questions that are asked about each error, in order.
  ///
  /// Within a stage the first rule that applies wins. A later stage overrides an earlier one, unless that omitted the
  /// error.
  enum Stage: CaseIterable {
    /// Is an episode without a recovery line over?
    case ending
    /// If not, might it be?
    case doubt
    /// Is the episode part of a start or a stop?
    case lifecycle
    /// Does another finding account for the episode?
    case coverage
    /// Once episodes are merged: is the error only one symptom of a failure?
    case symptom
    /// Does the error need action?
    case action
  }

  /// The names of all rules, in the order in which they are tried.
  package static var names: [String] { Stage.allCases.flatMap { all[$0] ?? [] }.map(\.name) }

  static let all: [Stage: [DispositionRule]] = [
    .ending: [
      Self("subscriber-exited", .resolved) { $0.status.isFromEndedSubscriber },
      Self("pushes-ended", .resolved) { $0.isOfEndedPushFailures },
      Self("worked-since", .resolved) { $0.hasWorkedSince },
      Self("provider-dropped", .resolved) { $0.isAboutDroppedProviders },
      Self("too-new", .toCheck, severity: .notice, certainty: .likely) { $0.status.isTooNew },
      Self("left-cluster", .resolved) { $0.departure != nil },
      Self("restarted", .resolved) { $0.status.isRestarted },
      Self("no-longer-logged", .resolved) { $0.status.isSilent && !$0.status.isUntried },
      Self("others-connected", .resolved) { $0.status.isOverForOthers },
      Self("wrong-start-script", .resolved, severity: .notice) { $0.status.isFromWrongScript },
      Self("earlier-day", .resolved) { $0.status.isFromEarlierDay },
    ],
    .doubt: [
      Self("may-be-over", .toCheck, certainty: .likely) {
        $0.logged.doubt != nil || $0.status.isOverdue || $0.status.isUnwitnessed
      },
      Self("started-anyway", .toCheck, certainty: .likely) { $0.status.isFromLastStart },
      Self("application-kept-running", .toCheck, certainty: .likely) { $0.status.mayBeNoTask },
    ],
    .lifecycle: [
      Self("start-failure-explained", .explained, omits: true) { $0.isExplainedStartFailure },
      Self("may-block-start", .toCheck, severity: .notice, certainty: .likely) { $0.mayBlockStart },
      Self("start-or-stop", .harmless, omits: true) { $0.isPartOfStartOrStop || $0.isPartOfWaking },
      Self("leaving-cluster", .harmless, omits: true) { $0.departure.happened(by: $0.error.began) },
      Self("cluster-shutdown", .harmless, omits: true) { $0.followsClusterShutdown },
      Self("ordinary-start", .harmless, omits: true) { $0.isPartOfOrdinaryStart },
      Self("no-override-rules", .harmless, omits: true) { $0.logged.isAboutOverrides },
      Self("own-record", .harmless, omits: true) { $0.logged.cause == PatternDefinition.ownRecord },
      Self("below-threshold", .harmless, omits: true) { $0.isBelowThreshold },
    ],
    .coverage: [
      Self("failed-calls", .explained, omits: true) { $0.isCoveredByFailedCalls },
      Self("node-problem", .explained, omits: true) { $0.isCausedByNodeProblem },
      Self("peer-not-running", .harmless, omits: true) {
        $0.isAboutPeerThatDidNotRun || $0.isAboutAwaitedMember
      },
      Self("other-finding", .explained, omits: true) {
        $0.isCoveredByOtherFinding || $0.isAboutReportedSleep
      },
      Self("push-retried", .harmless, omits: true) { $0.isRoutinePushFailure },
      Self("transient-warning", .harmless, omits: true) { $0.error.isTransientWarning },
    ],
    .symptom: [
      Self("ghost-instance", .explained, omits: true) { $0.isAboutGhostInstance }
    ],
    .action: [
      Self("other-error", .explained, omits: true) { $0.logged.hasRootCause },
      Self("ended-with-node-problem", .explained) { $0.isConsequenceOfNodeProblem },
      Self("ended-with-fault", .resolved) { $0.hasEndedWithNodeProblem || $0.hasEndedWithBurst },
      Self("evidence-of-fault", .explained) { $0.isEvidenceOfNodeProblem },
      Self(
        "likely-mistaken", .harmless, severity: .notice, certainty: .likely,
        context: .likelyMistaken
      ) { $0.isLikelyMistaken },
      Self("not-about-nacos", .harmless, severity: .notice, context: .notAboutNacos) {
        $0.isApplicationsOwn
      },
      Self("write-not-repeated", .toDo, severity: .warning, certainty: .proved) { $0.isLostWrite },
      Self("keeps-failing", .toDo, severity: .warning, certainty: .proved) { $0.keepsFailing },
      Self("floods-log", .toCheck, certainty: .likely) { $0.isMinorInLongLog && $0.floodsLog },
      Self("minor", .harmless, severity: .notice, certainty: .proved) { $0.isMinorInLongLog },
      Self("recovered", .resolved) { $0.isOver && $0.error.disposition != .resolved },
      Self("known-notice", .harmless) { !$0.isOver && $0.error.isRemark },
      Self("ongoing-fault", .toDo) { !$0.isOver && $0.error.verdict == .proved },
      Self("unconfirmed", .toCheck) { !$0.isOver && $0.error.disposition != .toCheck },
    ],
  ]
}
