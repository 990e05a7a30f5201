import Cluster
import Events
import Primitives

// The conditions under which a logged push failure needs no action.
extension ErrorFacts {
  /// Number of failed pushes in one lasting episode that is no longer routine.
  private static let manyFailedPushes: Int64 = 10

  private var isPushTimeout: Bool { logged.pattern == LoggedErrorRules.pushTimeout }

  private var isPushFailure: Bool { logged.event == .pushFailed || isPushTimeout }

  /// True for failed pushes of a node whose other pushes succeed, unless `push-failed` reports their subscriber.
  ///
  /// The subscriber had just exited, or answered too early and gets the list again.
  var isRoutinePushFailure: Bool {
    guard isPushFailure, !logged.isPasted, showsWorkingPushes else { return false }
    // An exit fails one push for each service.
    let isPassing = logged.isBrief || error.measured[.count] ?? 1 < Self.manyFailedPushes
    return isPassing && !context.others.hasPushFailure(on: state.node, around: error)
  }

  /// True if `push-failed` reports the subscribers of an error up to its last line, and all their failures have ended.
  var isOfEndedPushFailures: Bool {
    guard isPushFailure else { return false }
    let (others, node) = (context.others, state.node)
    return !others.hasPushFailure(on: node, around: error) { $0.healed != true }
      && others.hasPushFailure(on: node, around: error) {
        error.ended <= $0.ended + LoggedErrorRules.near
      }
  }

  /// True if some pushes of the node arrived, and its logs are more than an excerpt that was chosen for the failures.
  private var showsWorkingPushes: Bool {
    let (coverage, node) = (context.cluster.coverage, state.node)
    let isWhole =
      coverage.hasConnectionChecks(on: node) || coverage.isRegular(.namingServer, on: node)
    return state.hasPushes && isWhole
      || state.hasPushAnswers
        && (coverage.has(.access, on: node) || coverage.showsLastStart(in: .namingServer, of: node))
  }
}
