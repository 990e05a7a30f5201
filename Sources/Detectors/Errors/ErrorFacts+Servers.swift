import Cluster
import Events
import Primitives

// The conditions under which the servers' logs explain an application's error.
extension ErrorFacts {
  /// True for an error about Nacos that began when all servers were shut down.
  var followsClusterShutdown: Bool {
    guard isBesideServers, concernsNacos || isAboutInstance, context.cluster.shutdown != nil
    else { return false }
    return error.began >= context.cluster.closing
      && !SyntheticTime.holds(error.began.milliseconds)
  }

  /// True for an error about Nacos or an affected instance that began during a node problem and ended with it.
  var isConsequenceOfNodeProblem: Bool {
    guard isBesideServers,
      let index = NodeProblemFinder.cause(ofApplicationError: error, among: context.nodeProblems)
    else { return false }
    let problem = context.nodeProblems[index]
    let silence = (state.lastSeen ?? error.ended) - error.ended
    let hasStopped = isOver || error.ended <= problem.ended || silence > 2 * logged.repeatIntervalMs
    guard hasStopped || !problem.isOver else { return false }
    guard isAboutInstance else { return concernsNacos }
    let affected = context.affectedByProblem[index] ?? []
    return affected.contains(logged.peer)
      || logged.placeholders["name"].map(affected.contains) == true
  }

  /// True for an error of a running application about its own database, cache or code.
  ///
  /// With the servers' logs the question is whether Nacos works; without them, the application's errors are the question.
  var isApplicationsOwn: Bool {
    // A log that begins in the middle shows by its repetitions that the error did not end the process.
    let isRunning =
      state.ran(at: error.began)
      || state.launches.began.isEmpty && state.stopping.isEmpty && logged.isRepeated
    return isBesideServers && !isOver && isRunning && !isAboutInstance
      && logged.callTargets.allSatisfy(\.isNone)
      && (logged.isExplained ? !concernsNacos : logged.isApplicationLogic)
  }

  var isBesideServers: Bool { !context.cluster.isPrimary(state.node) }

  private var namesServer: Bool { context.cluster.node(of: logged.peer) != nil }

  private var concernsNacos: Bool {
    logged.isAboutNacos || logged.isNacosConnectionError || namesServer
      || logged.suppressionConditions.contains(.disturbed)
  }

  /// True if the application found no instance of a service, or did not reach one that a node problem affected.
  private var isAboutInstance: Bool {
    logged.suppressionConditions.contains(.offered)
      || context.affectedByProblem.values.contains { $0.contains(logged.peer) }
  }
}

extension NodeProblemFinder {
  /// The index of the latest node problem within which an application's error began and ended, or nil.
  static func cause(ofApplicationError error: Finding, among all: [NodeProblem]) -> Int? {
    func covers(_ problem: NodeProblem, _ moment: Instant) -> Bool {
      problem.blockage.explains([.clients, .distro, .raft], at: moment)
    }
    // An error recurs with each node of a rolling restart.
    guard all.contains(where: { covers($0, error.began) }) else { return nil }
    return all.lastIndex { covers($0, error.ended) || !$0.isOver && covers($0, error.began) }
  }

  /// The service names and instance addresses in the findings that each node problem caused, by its index.
  static func affected(
    by problems: NodeProblemIndex, _ findings: [Finding], _ names: SymbolTable
  ) -> [Int: Set<String>] {
    var affected: [Int: Set<String>] = [:]
    for finding in findings where !finding.subject.service.isNone {
      guard let index = cause(of: finding, among: problems) else { continue }
      affected[index, default: []].insert(names.serviceName(finding.subject.service))
      if !finding.subject.instance.isNone {
        affected[index]?.insert(names.text(names.address(finding.subject.instance)))
      }
    }
    return affected
  }
}
