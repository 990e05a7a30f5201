import Cluster
package import Detectors
import Events
package import Primitives

/// The stopgap that limits the harm of all ongoing node problems until they are repaired.
///
/// There is one for the whole cluster, because a step that is safe for one problem can be fatal beside another.
/// docs/contributing/tasks.md has the evidence for each step.
package struct Plan: Sendable {
  package enum Step: Equatable, Sendable {
    /// The removal of an ephemeral instance travels through Distro, so it arrives where an offline does not.
    case stopProviders
    /// The removal of these would not arrive, or may not; for the `persistent` among them that is certain.
    case keepProviders([Facts.Subject], persistent: [Facts.Subject])
    /// Offlines travel through Raft, and hide an instance whichever connection holds it.
    case takeOffline
    /// The clients of a stopped node move to the others, whose lists are right.
    case stopNodes([InputText])
    /// Nothing is wrong yet, but any change would be.
    case pauseChanges
    /// The node is still loading the instances.
    case wait
    /// No step is safe; `out` are the members without which no further one can be spared.
    case nothing(out: [InputText])

    package var isHelpless: Bool { if case .nothing = self { true } else { false } }

    /// True if it says what to do with providers, which the answer about one instance decides for itself.
    package var isAboutProviders: Bool {
      switch self {
      case .stopProviders, .keepProviders, .pauseChanges: true
      case .takeOffline, .stopNodes, .wait, .nothing: false
      }
    }
  }

  /// Nil unless a node problem goes on that blocks changes or has left a list wrong.
  package private(set) var step: Step?
  /// The test that comes before stopping a node, since a stopped node fails every test.
  package private(set) var test: Facts.NodeProblem.Details.Probe?
  /// The ids of the node problems that it is for.
  private let problemIDs: Set<String>
  let cluster: ClusterCondition

  package var bugOfStoppedMember: NacosBug? { cluster.bugOfStoppedMember }
  package var bugOfMovedClients: NacosBug? { cluster.bugOfMovedClients }

  init(_ facts: Facts) {
    cluster = ClusterCondition(facts)
    let problems = facts.nodes.count > 1 ? facts.nodeProblems.filter(\.needsStopgap) : []
    problemIDs = Set(problems.map(\.id))
    guard !problems.isEmpty else { return }
    let rows = facts.wrongListings.borrowed.filter { !$0.isOver }
    let own = problems.map { problem in
      (problem: problem, harm: problem.harm(among: rows, problemIDs))
    }
    .sorted(on: \.harm.weightMs, by: >)
    .map { (problem: $0.problem, step: ownStep(for: $0.problem, $0.harm, facts)) }
    let toStop = own.filter { $0.step == .stopNodes($0.problem.nodes) }.map(\.problem)
    if toStop.isEmpty {
      step = own.compactMap(\.step).preferring { !$0.isHelpless }.first
    } else if let nodes = cluster.nodesToStop(for: toStop) {
      step = .stopNodes(nodes)
      test = toStop.lazy.compactMap(\.details?.probe).first
    } else {
      step = .nothing(out: cluster.out(besides: toStop.flatMap(\.nodes)))
    }
  }

  /// The step, if it is for a problem of this incident.
  package func step(for incident: Incident) -> Step? {
    incident.nodeProblems.contains { problemIDs.contains($0.id) } ? step : nil
  }

  /// True if stopping the provider of an instance is the way to take it off every list.
  func allowsStop(of subject: Facts.Subject) -> Bool {
    switch step {
    case .stopProviders: removalArrives(of: subject)
    case .keepProviders(let kept, _):
      removalArrives(of: subject) && !kept.contains { $0.ip != nil && $0.ip == subject.ip }
    default: false
    }
  }

  private func removalArrives(of subject: Facts.Subject) -> Bool {
    cluster.carriesRemovals && cluster.isEphemeral(subject) == true
  }

  /// The issue with the step that agrees with the plan.
  func aligned(_ issue: Facts.UnresolvedIssue) -> Facts.UnresolvedIssue {
    guard issue.keepsProviderRunning, allowsStop(of: issue.subject) else { return issue }
    var issue = issue
    (issue.repair, issue.request) = (.own(Remedy(step: .stopNow)), nil)
    return issue
  }

  /// The step against the worst harm of one problem, before checking that the cluster can spare its nodes.
  private func ownStep(for problem: Facts.NodeProblem, _ harm: Harm, _ facts: Facts) -> Step? {
    let mechanisms = harm.byMechanism.compactMap { $0.first?.mechanism }
    let isRaftOnly = problem.observed?.isRaftOnly == true && cluster.blocksOnlyOfflines
    if isRaftOnly, mechanisms.first?.isOfOffline != false { return stepForProviders(harm, facts) }
    // A request that failed is repeated, which needs no stopgap.
    guard let mechanism = mechanisms.first(where: { $0 != .requestFailed }) else {
      return problem.observed?.definition.place == .network ? .pauseChanges : nil
    }
    let canStop = problem.observed?.isUnresponsive == false && problem.kind != .majorityLost
    let lastResort: Step = canStop ? .stopNodes(problem.nodes) : .nothing(out: [])
    return switch mechanism {
    case .oldConnection, .deadConnection: cluster.hidesOldConnections ? .takeOffline : lastResort
    // A node loads through Distro, and retries for ever while that is blocked.
    case .notLoaded: cluster.blocksDistro ? lastResort : .wait
    case .offlineNotReceived, .cameBack, .removalNotReceived, .registrationNotReceived,
      .droppedWhileAlive, .copyFailed:
      lastResort
    case .requestFailed, .registrationFailed, .oldStore, .unknown: .nothing(out: [])
    }
  }

  private func stepForProviders(_ harm: Harm, _ facts: Facts) -> Step {
    let waiting = facts.unresolvedIssues.filter(\.keepsProviderRunning).map(\.subject)
    let harmed = waiting + harm.of(.stale).instances.map { $0[0].subject }
    let kept = harmed.filter { !removalArrives(of: $0) }
    guard !kept.isEmpty else { return cluster.carriesRemovals ? .stopProviders : .pauseChanges }
    let persistent = kept.filter { cluster.isEphemeral($0) == false }
    return .keepProviders(
      kept.map(\.instanceOnly).distinct, persistent: persistent.map(\.instanceOnly).distinct)
  }
}

extension Facts.NodeProblem {
  fileprivate var needsStopgap: Bool {
    // One request ends 1.x mode, and the releases that have it suffer from a stopped member.
    guard !isOver, !isPlanned, !isFromAnswers, verdict > .possible, kind != .oldMode else {
      return false
    }
    return observed?.blocksChanges == true || kind == .clientsCut
  }

  /// The rows that it caused, and those that began with it and belong to none of the other `ongoing` problems.
  fileprivate func harm(among rows: [Facts.WrongListing], _ ongoing: Set<String>) -> Harm {
    let onset = start - Tolerance(memberCount: memberCount).detection
    return Harm(
      rows.filter { $0.cause == id || $0.from >= onset && $0.cause.map(ongoing.contains) != true })
  }
}

extension WrongListing.Mechanism {
  /// True if the provider still runs, and only its offline is missing.
  fileprivate var isOfOffline: Bool {
    [.offlineNotReceived, .cameBack, .requestFailed].contains(self)
  }
}

extension Facts.UnresolvedIssue {
  /// True if its step is to let the provider run until no node lists it.
  fileprivate var keepsProviderRunning: Bool {
    switch repair {
    case .own(let remedy): remedy.step.keepsProviderRunning
    case .like: isLag
    case .stored: false
    }
  }

  /// True if the plan has replaced that step.
  package var canBeStopped: Bool {
    if case .own(let remedy) = repair { remedy.step == .stopNow } else { false }
  }
}
