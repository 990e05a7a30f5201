package import Cluster
import Events
package import Primitives

extension Facts.NodeProblem {
  package indirect enum Origin: Sendable {
    case observed(Details)
    case stored(StoredText)
  }

  /// The signs and circumstances of a problem, whether logs or the answers of the members show it.
  package struct Details: Sendable {
    /// A connection that fails, for a test from one node.
    package struct Probe: Sendable {
      package let from: InputText
      package let command: InputText
    }

    package let problem: NodeProblem
    /// The names of the nodes at fault, and of the others.
    package let nodes: [InputText]
    package internal(set) var others: [InputText] = []
    /// The number of the raft port of the first node.
    package internal(set) var raftPort = 0
    /// The error of a raft group, the members that only some lists have, or a number of instances.
    package internal(set) var detail: InputText = ""
    /// True if the problem comes from answers, which show a state but no events.
    package internal(set) var isFromAnswers = false
    package internal(set) var isSingleServer = false
    package internal(set) var isStandalone = false
    package internal(set) var isInPod = false
    /// True if the logs of some members were not read.
    package internal(set) var hasUnreadMembers = false
    package internal(set) var durationMs: Int64
    /// The two ends of a link of which only one has logs.
    package internal(set) var reporter: InputText?
    package internal(set) var peer: InputText?
    package internal(set) var resetPeers: ResetPeersRequest?
    package internal(set) var probe: Probe?
    /// The parts of Nacos that still do not work because of the problem.
    package internal(set) var malfunctions: [Facts.Finding] = []
    /// The main error in the console of the container that ended.
    @Boxed package internal(set) var consoleError: Facts.Finding?
    /// The clock for the times in the status of a pod; nil unless that describes the problem.
    package internal(set) var podClock: NodeClock?

    /// True for a closed port without any sign of recovery.
    package var isPortStillClosed: Bool {
      guard !isFromAnswers, !problem.isOver, !problem.isPartlyRecovered else { return false }
      return problem.kind == .portClosed && problem.candidates.isEmpty
    }

    /// True if a single line shows the problem, so that its duration is unknown.
    package var isMomentary: Bool { !isFromAnswers && durationMs < Tolerance.sameMoment }

    /// True if vanished instances stayed away for so long that the smaller registry counts as intended.
    package var isAccepted: Bool { problem.isOver && durationMs >= RegistrySize.acceptanceMs }

    package var syncPort: Int { raftPort - MemberPort.raft.rawValue + MemberPort.sync.rawValue }

    /// True if the repair of a malfunction comes first, because the problem has no repair of its own.
    package var isLedByMalfunction: Bool {
      problem.pod == nil && (problem.isUnresponsive || problem.cause == nil)
    }
  }

  /// Nil in a stored report.
  package var details: Details? { if case .observed(let details) = origin { details } else { nil } }

  var observed: NodeProblem? { details?.problem }

  /// The doubt that a statement about the problem must add, given one of its own.
  ///
  /// A lack of CPU is always inferred from stalls, so its name already says "probably".
  package func verdictOfSentence(atMost limit: Certainty = .proved) -> Certainty {
    guard let details, details.problem.cause == .cpu, kind == .slow,
      details.problem.longestStallMs > 0, candidates.isEmpty
    else { return min(verdict, limit) }
    return .proved
  }

  /// The problem without the test of its connection.
  package var withoutProbe: Self {
    guard var details else { return self }
    details.probe = nil
    var problem = self
    problem.origin = .observed(details)
    return problem
  }

  /// True if nothing is to be learnt from an outage that is over: a first start, a departure or an orderly restart.
  var isUneventfulOutage: Bool {
    guard kind == .down, isOver else { return false }
    switch origin {
    case .stored(let text): return text.steps.isEmpty
    case .observed(let details):
      let problem = details.problem
      guard details.podClock == nil, details.malfunctions.isEmpty else { return false }
      if problem.isFirstStart || problem.hasLeft { return true }
      guard !details.isFromAnswers, !problem.isStarting, !problem.lacksEarlierLogs else {
        return false
      }
      return problem.isOrderly || problem.ended <= problem.began
    }
  }

  /// Ends an outage whose end the logs do not show yet.
  mutating func endOutage(at time: Int64) {
    isOver = true
    interval.to = time
    guard pod == nil else { return }
    let outage = NodeProblem(
      kind: .down, nodes: [], began: Instant(start), ended: Instant(time), isOver: true,
      verdict: verdict, isOrderly: isOrderly)
    origin = .observed(Details(problem: outage, nodes: nodes, durationMs: time - start))
  }
}
