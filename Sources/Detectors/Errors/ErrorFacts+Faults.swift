import Cluster
import Events
import Primitives

// The conditions under which a server's error is evidence of a fault, and ends with it.
extension ErrorFacts {
  /// The number of kinds of error, on all nodes, from which those that begin together are one burst.
  private static let burstCount = 3

  /// True if the error stopped with the node problem during which it began.
  var hasEndedWithNodeProblem: Bool {
    guard let problem = simultaneousProblem, problem.isOver else { return false }
    // The silence of the problem's own error is what has ended it.
    return error.ended <= problem.ended + Tolerance.recovery
      && (hasMissedRepeats || context.problemIndex.shortage(shownBy: error) != nil)
  }

  /// True for a single line during a node problem that goes on.
  var isEvidenceOfNodeProblem: Bool {
    !logged.isRepeated && simultaneousProblem?.isOver == false
  }

  /// True for an unknown error that began together with others, and has not been logged for minutes.
  ///
  /// Alone it would have to stay away for longer, because nothing says what triggers it.
  var hasEndedWithBurst: Bool {
    isOpenServerError && !logged.shape.isEmpty && !logged.isLasting && hasMissedRepeats
      && silenceMs > 2 * Tolerance.retryGap
      && context.serverErrorCount(near: error.began) >= Self.burstCount
  }

  /// True for a failed connection to a peer that had logged its shutdown, or was started later than this node.
  var isAboutPeerThatDidNotRun: Bool {
    guard !logged.isFromApplication, !logged.isPasted, !logged.isLasting,
      logged.suppressionConditions.contains(.disturbed)
        || logged.suppressionConditions.contains(.reconnected)
    else { return false }
    let cluster = context.cluster
    let peers = cluster.servers.filter { $0 != state.node }
    let named = peers.filter { peer in
      peer == error.to
        || logged.server.map { host in
          cluster.nodeNames.addresses(of: peer).contains { $0.hasPrefix("\(host):") }
        } == true
    }
    // An address that belongs to no known node may be that of a peer whose logs do not state their own.
    let unnamed = peers.filter {
      logged.server == nil || cluster.nodeNames.addresses(of: $0).isEmpty
    }
    return (named.isEmpty ? unnamed : named).map { cluster.nodes[$0] }.contains { peer in
      if let stop = peer.lastStop, stop.at - Tolerance.sameRequest <= error.began {
        return state.lastStop != nil
      }
      guard let own = state.firstStart, let other = peer.firstStart else { return false }
      return error.began <= own.upperBound && error.ended <= other.upperBound
    }
  }

  /// True for the failed raft connections with which a node starts, if no log shows that its peers ran by then.
  var isAboutAwaitedMember: Bool {
    let cluster = context.cluster
    guard let start = state.raftStart, error.opener?.log == .alipayJraft, !logged.isLasting,
      logged.suppressionConditions.contains(.disturbed) || logged.event == .raftRpcFailed,
      cluster.nodes[state.node].standalone == nil
    else { return false }
    // A leader sends to the third member only after the second has come; `RaftRules` reports a later failure.
    let isOfLeader = logged.event == .raftRpcFailed && error.began >= start
    let peers =
      cluster.node(of: logged.peer).map { [$0] }
      ?? cluster.servers.filter { $0 != state.node && cluster.nodeNames.addresses(of: $0).isEmpty }
    let starts = peers.compactMap { cluster.nodes[$0].firstStart }
    if isOfLeader, starts.contains(where: { error.ended <= $0.upperBound }) { return true }
    return cluster.servers.count == 1 && !cluster.coverage.has(.nacosCluster, on: state.node)
      && (isOfLeader || abs(error.began - start) <= Tolerance.elections)
      && error.ended - start <= MemberWait.patienceMs
  }

  /// The value for `LoggedError.hurtsStorage`.
  var hurtsStorage: Bool {
    guard !logged.isFromApplication, logged.resource == .disk || logged.resource == .database
    else { return false }
    // A pool warns when it replaces a connection that has broken, and then goes on.
    guard logged.isError || error.ended - error.began > Tolerance.sameRequest else { return false }
    let history = context.cluster.history(of: state.node)
    // A start that fails can take minutes, and can leave a process that keeps trying.
    return [error.began, error.ended].contains {
      state.wasUp(at: $0) && history.isRunning(at: $0) && history.isSettled(at: $0)
    }
  }

  /// True for the error about a stall that a finding reports as a sleep, or a short one on a machine that keeps sleeping.
  var isAboutReportedSleep: Bool {
    guard logged.resource == .stall else { return false }
    return !logged.isSleep && context.sleepers.contains(error.affected)
      || [error.began, error.ended].allSatisfy { moment in
        context.sleeps.contains {
          $0.affected == error.affected && abs($0.ended - moment) <= Tolerance.recovery
        }
      }
  }

  private var isOpenServerError: Bool {
    !isOver && !logged.isFromApplication && !logged.isPasted
      && !SyntheticTime.holds(error.ended.milliseconds)
  }

  private var silenceMs: Int64 { (state.lastSeen ?? error.ended) - error.ended }

  private var hasMissedRepeats: Bool {
    let pauseMs = logged.earlier.flatMap { earlier in logged.recurredAt.map { $0 - earlier.ended } }
    return !logged.isRepeated || silenceMs > 2 * max(logged.repeatIntervalMs, pauseMs ?? 0)
  }

  /// The problem that the error shows, or else the latest during which it began.
  private var simultaneousProblem: NodeProblem? {
    guard isOpenServerError else { return nil }
    let index = context.problemIndex
    if let shown = index.shortage(shownBy: error) { return index.all[shown] }
    return index.blocking(NodeChannel.immediate, at: error.began).map { index.all[$0] }.last {
      if $0.kind == .heapFull, logged.resource == .memory { return $0.nodes == error.affected }
      // A lasting error needs a restart, and one of a node's own start may be why it is not up.
      return !logged.isLasting && !$0.isMild && $0.kind != .logHole
        && $0.definition.place != .configuration
        && !($0.kind == .down && $0.nodes == error.affected)
        && (!$0.isOver || error.began <= $0.ended + Tolerance.recovery)
        && error.began - $0.began <= Tolerance.offlineStateExpiry
    }
  }
}
