import Detectors
package import Primitives

/// What stops the harm of a node problem before it is repaired; docs/contributing/tasks.md has the evidence for each.
package enum Stopgap: Equatable, Sendable {
  /// Removals travel through Distro, so they arrive where offlines do not.
  case stopProvider
  /// Offlines travel through Raft, and hide an instance whichever connection holds it.
  case takeOffline
  /// The clients of a stopped node move to the others, whose lists are right.
  case stopNodes([InputText])
  /// Nothing is wrong yet, but any change would be.
  case pauseChanges
  /// The node is still loading the instances.
  case wait
  case nothing

  /// Nil unless a node problem goes on that blocks changes or has left a list wrong.
  package init?(_ incident: Incident, in facts: Facts) {
    guard let problem = incident.mainProblem, !problem.isOver, !problem.isPlanned,
      !problem.isFromAnswers,
      problem.verdict > .possible, facts.nodes.count > 1,
      case .observed(let details) = problem.origin
    else { return nil }
    let isV1 = facts.scope.writers.contains(where: \.isV1)
    let hasDistro = !details.problem.blocks(.distro)
    let hasRaft = !details.problem.blocks(.raft) && !isV1
    let canStopProvider = hasDistro && !hasRaft && !isV1 && !details.problem.sparesOfflines
    guard let mechanism = incident.harm.ongoing.byMechanism.first?.first?.mechanism else {
      guard canStopProvider || !hasDistro && details.problem.definition.place == .network else {
        return nil
      }
      self = canStopProvider ? .stopProvider : .pauseChanges
      return
    }
    // The other nodes must keep a majority, and a node that is down has lost its clients already.
    let isMinority = 2 * problem.nodes.count < problem.memberCount
    let isRunning = problem.kind != .down && problem.kind != .silent
    let lastResort: Stopgap =
      isMinority && isRunning && !problem.nodes.isEmpty ? .stopNodes(problem.nodes) : .nothing
    switch mechanism {
    case .offlineNotReceived, .cameBack, .requestFailed:
      self = canStopProvider ? .stopProvider : lastResort
    case .oldConnection, .deadConnection:
      self = hasRaft || !isRunning && isMinority && !isV1 ? .takeOffline : lastResort
    case .removalNotReceived, .registrationNotReceived, .droppedWhileAlive, .copyFailed, .oldStore:
      self = lastResort
    case .notLoaded: self = .wait
    case .registrationFailed, .unknown: self = .nothing
    }
  }
}
