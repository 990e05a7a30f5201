package import Cluster
import Detectors
import Events
package import Primitives

extension Incident {
  /// The first step in the chain of causes.
  package enum Trigger {
    case nodeProblem(Facts.NodeProblem)
    case finding(Facts.Finding)
    case departure(HostDeparture)
  }

  /// Nil if only the main finding is left to name, and other causes already explain it.
  package func trigger(in facts: Facts, hasOtherCauses: Bool) -> Trigger? {
    let lagCause = operations.first?.overdue.compactMap(\.cause).first
    // A cause that is acknowledged in `--known` belongs to no incident.
    if let problem = mainProblem ?? facts.nodeProblems.first(where: { $0.id == lagCause }) {
      return reason(for: problem).map(Trigger.finding) ?? .nodeProblem(problem)
    }
    if let malfunction { return .finding(malfunction) }
    if let departure { return .departure(departure) }
    if kind != .loggedError,
      let reason = findings.borrowed.first(where: { $0.isReason && $0.severity >= .warning })
    {
      return .finding(reason)
    }
    if let calls = mainCalls?.calls, calls.has(.noInstance),
      let emptied = emptyServices.first(where: { $0.subject.service == calls.service })
    {
      return .finding(emptied)
    }
    guard !hasOtherCauses || kind == .loggedError || mainFinding?.isStanding == true else {
      return nil
    }
    let finding = mainFinding ?? findings.borrowed.first { $0.severity > .info }
    return (finding ?? unresolvedIssues.first?.asFinding).map(Trigger.finding)
  }

  /// The fatal error or wrong setting behind a node problem.
  package func reason(for problem: Facts.NodeProblem) -> Facts.Finding? {
    findings.borrowed.first(where: problem.isExplained)
  }

  /// True if a fatal error was logged, which explains why a node stopped.
  package var hasCrash: Bool {
    findings.borrowed.contains { $0.isLoggedError && $0.severity == .critical }
  }

  /// The finding that one of these nodes could not get the state that an offline had set.
  package func raftOutage(of nodes: [InputText], after operation: Facts.Operation) -> Facts.Finding?
  {
    guard [.offline, .write].contains(operation.guess.kind) else { return nil }
    return faults(.raftGroupStuck).first { outage in
      if let began = operation.began, outage.interval.ends(before: began) { return false }
      return outage.matches(.raftGroupStuck, .metadata)
        && outage.nodes.affected.contains(where: nodes.contains)
    }
  }

  /// Nil unless the same Raft outage explains all these rows.
  package func raftOutage(explaining harm: Harm, after operation: Facts.Operation) -> Facts.Finding?
  {
    guard let outage = raftOutage(of: harm.nodes, after: operation),
      harm.nodes.allSatisfy(outage.nodes.affected.contains)
    else { return nil }
    return outage
  }
}

extension Certainty {
  /// The certainty of a cause that follows from how Nacos works, and that no line states.
  package static var ofInferredCause: Certainty { .likely }
}

extension Facts.Finding {
  /// The logs prove an error, but its text gives only the usual cause.
  package var certaintyAsCause: Certainty {
    isLoggedError ? min(verdict, .ofInferredCause) : verdict
  }

  /// True if the finding reports a bad result of a requested operation.
  fileprivate var isOperationResult: Bool {
    guard severity >= .warning, subject != Facts.Subject() else { return false }
    return nodes.operated != nil || nodes.executed != nil
  }
}

extension [Facts.Cause] {
  /// The causes that are at least possible, the most certain first.
  package var open: Self {
    var open = filter { $0.verdict >= .possible }.sorted { $0.verdict > $1.verdict }
    // The copy from a peer also looks like a new client, so that is no sign of a registration.
    if open.contains(where: { $0.cause == .undoneByPeer && $0.verdict > .possible }) {
      open.removeAll { $0.cause == .reregisteredAfterOffline && $0.verdict == .possible }
    }
    return open
  }
}

extension Facts.NodeProblem {
  /// How certain it is that the problem made these nodes lag; never proved unless it explains each of them.
  package func certainty(asCauseOf lagging: [Facts.Delivery]) -> Certainty {
    let explainsAll = lagging.allSatisfy { $0.cause == id }
    return verdictOfSentence(atMost: explainsAll ? .proved : .likely)
  }

  /// True if the nodes needed noticeably long to recover after the repair.
  package var hasRecoveredSlowly: Bool {
    guard isOver, let repairedAt else { return false }
    return end - repairedAt > Tolerance().split
  }

  /// The time of the repair; nil if it cannot be told from the end of the problem.
  package var separateRepairTime: Int64? {
    guard let repairedAt, end - repairedAt > Tolerance.usualSync else { return nil }
    return repairedAt
  }
}

extension Facts {
  /// The indices of the findings that no node problem caused, and of all failed calls and results of operations.
  package var independentFindings: [Int] {
    let caused = consequenceIDs
    return findings.borrowed.indices {
      !caused.contains($0.id) || $0.isOperationResult || $0.isAboutCalls
    }
  }

  /// The histories of the instances that the incident's operations and findings are about, the main one first.
  package func instanceHistories(of incident: Incident) -> [Timeline] {
    var remaining = Dictionary(grouping: timelines.indices) { timelines[$0].subject.ip }
    let subjects = incident.operations.map(\.guess.subject) + incident.subjects
    return (subjects + incident.findings.map(\.subject)).compactMap { subject in
      let matches = remaining[subject.ip, default: []].filter {
        timelines[$0].subject.isSame(as: subject)
      }
      // A history without a port is a second view of the same instance.
      guard let best = matches.first(where: { timelines[$0].subject.port != nil }) ?? matches.first
      else { return nil }
      remaining[subject.ip]?.removeAll { timelines[$0].subject.isSame(as: timelines[best].subject) }
      return timelines[best]
    }
  }

  /// The lines of a row from its own time; others only show that the instance had registered.
  package func evidence(near row: WrongListing) -> [String] {
    row.evidence.filter { evidence[$0]?.at ?? .min >= row.from - Tolerance().split }
  }
}

extension Harm {
  /// The rows of the same instance that began together with `first`.
  package func beginning(with first: Facts.WrongListing) -> Harm {
    Harm(
      rows.borrowed.filter {
        $0.subject == first.subject && $0.from - first.from <= Tolerance.usualSync
      })
  }
}

extension [Facts.FailedCalls] {
  /// The calls that followed a stop of their provider, with one group for each stop.
  package var byProviderStop: [[Facts.FailedCalls]] {
    filter { $0.stoppedAt != nil }.grouped(by: \.instance).flatMap { calls in
      calls.runs(within: Tolerance.recovery) { $0.stoppedAt ?? 0 }
    }
  }
}
