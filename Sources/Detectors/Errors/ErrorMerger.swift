import Cluster
import Events
import Primitives

/// Merges the episodes of each kind of error into one finding.
struct ErrorMerger {
  private(set) var errors: [Finding] = []
  private var indices: [MergeKey: Int] = [:]

  /// The properties that errors must have in common to be merged into one finding.
  ///
  /// Different patterns of the same `group` share a key.
  private struct MergeKey: Hashable {
    var id: [String]
    var node: [NodeID]
    var key: String
    var subject: Finding.Subject
  }

  /// Adds an episode, which must not begin before those already added.
  mutating func append(_ episode: Finding, _ context: ErrorContext) {
    guard let logged = episode.logged else { return }
    var error = episode
    let (starts, cluster) = (context.starts, context.cluster)
    let kind = MergeKey(
      id: logged.mergeID, node: error.affected, key: error.key, subject: error.subject)
    // Do not merge a few new lines with an earlier process's error, or a failed start with one before a successful
    // start.
    if let index = indices[kind],
      !logged.isBrief && !starts.isGivenUp(of: error) && starts.followsStartClosely(error)
        || !starts.separate(errors[index], from: error),
      !Self.isNewOccurrence(error, after: errors[index], cluster),
      !Self.isOfAnotherFault(error, than: errors[index], context)
    {
      if Self.goesOn(errors[index], with: error, cluster) { error.verdict = .proved }
      errors[index].join(error)
    } else {
      indices[kind] = errors.count
      errors.append(error)
    }
  }

  /// True if an ongoing application error is a new occurrence rather than a continuation of one that ended long ago.
  private static func isNewOccurrence(
    _ error: Finding, after earlier: Finding, _ cluster: ClusterState
  ) -> Bool {
    guard let logged = error.logged, logged.isFromApplication, !logged.isMinor,
      let node = error.affected.first, error.healed != true, earlier.healed == true
    else { return false }
    // Requests that fail within one run have had no fix in between.
    let isOfOneRun = !logged.endsOnReconnect && cluster.nodes[node].ran(at: earlier.began)
    return !isOfOneRun && error.began - earlier.began > 6 * LoggedErrorRules.quietAfterSingleMs
  }

  /// True if two episodes of a server's error do not lie within the same node problem, and one lies within another.
  private static func isOfAnotherFault(
    _ error: Finding, than earlier: Finding, _ context: ErrorContext
  ) -> Bool {
    guard error.logged?.isFromApplication == false, earlier.healed == true,
      !context.nodeProblems.isEmpty, error.logged?.mayBeMistaken == false
    else { return false }
    func problem(around episode: Finding) -> Int? {
      context.problemIndex.blocking(NodeChannel.immediate, at: episode.began).last {
        let one = context.nodeProblems[$0]
        // Errors that a node logs at every start are one matter, however often it was started.
        return !one.isMild && !(one.kind == .down && one.nodes == episode.affected)
          && one.blockage.explains(NodeChannel.immediate, at: episode.ended)
      }
    }
    return problem(around: earlier) != problem(around: error)
  }

  /// True if a proved fault resumes after a short pause at the end of the logs, so that it needs no new proof of
  /// persisting.
  private static func goesOn(_ fault: Finding, with last: Finding, _ cluster: ClusterState) -> Bool
  {
    guard let node = last.affected.first, !node.isNone, let logged = last.logged else {
      return false
    }
    return fault.logged?.isProved == true && fault.severity > .notice && logged.doubt == nil
      && (cluster.isStandalone || !logged.suppressionConditions.contains(.disturbed))
      && last.began - fault.ended < LoggedErrorRules.quietAfterSingleMs
      && cluster.now(of: cluster.role(of: node)) - last.ended < LoggedErrorRules.near
      && cluster.nodes[node].runsContinuously(from: fault.ended, to: last.ended)
  }
}

extension Finding {
  /// Merges a later error of the same kind into this one.
  fileprivate mutating func join(_ later: Finding) {
    // A console stack trace only inherits the time of the line above it, so prefer the copy in a log file.
    if evidence.allSatisfy({ $0.log == .startOut }), logged?.isError == false,
      later.evidence.first?.log != .startOut
    {
      self = later
      return
    }
    let earlier = (ended, measured)
    measured[.count, default: 0] += later.measured[.count] ?? 0
    measured[.episodes, default: 1] += 1
    let hurtsStorage = logged?.hurtsStorage == true || later.logged?.hurtsStorage == true
    // For an error that needs a restart, use the details from the latest process.
    if logged?.isLasting == true { logged = later.logged }
    logged?.hurtsStorage = hurtsStorage
    // An ongoing error is described with its latest values.
    if later.healed != true, let places = later.logged?.placeholders {
      logged?.placeholders = places
    }
    logged?.isRepeated = true
    logged?.earlier = earlier
    logged?.recurredAt = later.began
    decidedBy = later.decidedBy
    logged?.doubt = later.logged?.doubt
    logged?.isOld = later.logged?.isOld == true
    severity = max(severity, later.severity)
    ended = max(ended, later.ended)
    (healed, verdict) = (later.healed, later.healed == true ? verdict : later.verdict)
    evidence = [evidence.first, later.evidence.last].compactMap { $0 }
  }
}
