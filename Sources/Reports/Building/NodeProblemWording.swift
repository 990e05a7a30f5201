import Primitives
import Analysis

/// Words a node problem, whether logs or the answers of the members show it.
struct NodeProblemWording {
  let problem: NodeProblem
  /// The names of the nodes at fault, and of the others.
  let nodes: [InputText]
  let others: [InputText]
  /// The number of the raft port of the first node.
  let raftPort: Int
  /// The error of a raft group, the members that only some lists have, or a number of instances.
  var detail: InputText = ""
  /// True if the problem comes from answers, which show a state but no events.
  var isFromAnswers = false
  var isSingleServer = false
  /// How long the problem lasted, in ms.
  var durationMs: Int64 = 0
  /// The two ends of a link of which only one has logs.
  var ends: (reporter: InputText, peer: InputText) = ("–", "–")

  private var peers: NameList { NameList(problem.peers.map { InputText($0) }) }

  private var otherNames: any MessageArgument {
    guard others.isEmpty else { return NameList(others) }
    return problem.peers.isEmpty ? WordingNote.otherNodes : peers
  }

  /// The problem with its kind, nodes, state and texts.
  var worded: Report.NodeProblem {
    let texts = templates.texts(
      detail: detail, groups: NameList(problem.groups.map { InputText($0) }),
      longest: RoundedDuration(problem.longest), nodes: NameList(nodes), others: otherNames,
      peer: ends.peer, peers: peers, port: problem.port, raftPort: raftPort,
      reporter: ends.reporter, time: RoundedDuration(durationMs))
    var made = Report.NodeProblem(
      kind: problem.kind, nodes: nodes, isOver: problem.isOver, verdict: problem.verdict)
    made.isPortStillClosed =
      problem.kind == .portClosed && !problem.isOver && !problem.isPartlyRecovered && !isFromAnswers
      && problem.candidates.isEmpty
    (made.title, made.text) = (ongoingTitle?.message ?? texts.title, texts.text)
    made.advice =
      made.isPortStillClosed
      ? [WordingTask.openPort(port: problem.port).message]
      : texts.advice.map { AdviceFormatter.safe($0) }
    made.wording = (templates, problem.port)
    made.isRestart = problem.kind == .down && problem.isOver && problem.isOrderly
    (made.isIntermittent, made.candidates) = (problem.isIntermittent, problem.candidates)
    made.isFromAnswers = isFromAnswers
    return made
  }

  private var isCutOrPort: Bool { problem.candidates == [.cut, .syncPort] }

  private var templates: WordingNodeProblem {
    let one = problem
    return switch one.kind {
    case .cutOff where one.isInboundOnly && !(isFromAnswers && isCutOrPort): .inboundBlocked
    case .cutOff where one.candidates.isEmpty: isFromAnswers ? .inboundBlocked : .cutOff
    case .cutOff: isCutOrPort ? .cutOffOrPort : .missedByPeers
    case .link where one.nodes.count > 2: .allLinks
    case .link: one.reporter.isNone ? .link : .unreached
    case .unreachable: .unreachable
    case .slow: one.longest > 0 ? .slowAndFelt : .slow
    case .logHole: .logHole
    case .misconfigured where isFromAnswers: .memberListsDiffer
    case .misconfigured: one.isIdentityMismatch ? .identity : .misconfigured
    case .portClosed where isFromAnswers: .raftBehind
    case .portClosed where !one.candidates.isEmpty: .raftPortOrCut
    case .portClosed where !one.reporter.isNone: .portUnanswered
    case .portClosed where one.isPartlyRecovered: .portPartlyRecovered
    case .portClosed: one.isDataPort ? .dataPortClosed : .portClosed
    case .outsideRaft where !detail.isEmpty: .groupFailed
    case .outsideRaft where one.isOver: .wasOutsideRaft
    case .outsideRaft: one.sparesOfflines ? .outsidePersistentRaft : .outsideRaft
    case .addressChanged where one.isOver: .addressHadChanged
    case .addressChanged where one.sparesOfflines: .persistentAddressChanged
    case .addressChanged: isSingleServer ? .singleAddressChanged : .addressChanged
    case .leaderless where one.sparesOfflines: .persistentLeaderless
    case .leaderless: isSingleServer ? .singleLeaderless : .leaderless
    case .missingCopy: .missingCopy
    case .paused where !one.candidates.isEmpty: .pausedOrRestarted
    case .paused: one.isIntermittent ? .pausedRepeatedly : .paused
    case .silent: .silent
    case .down where one.isStarting: .stillStarting
    case .down where !one.isOver: .stillDown
    case .down where one.lacksEarlierLogs: .replaced
    case .down where one.isOrderly: .restarted
    case .down where one.ended > one.began: .down
    case .down: one.hadFailed ? .cameUp : .startedAgain
    }
  }

  /// The title in the present tense, for a problem that continues.
  private var ongoingTitle: WordingTask? {
    let (one, nodes, others) = (problem, NameList(nodes), otherNames)
    return switch one.kind {
    case _ where one.isOver || one.isPartlyRecovered || !one.reporter.isNone: nil
    case .portClosed where isFromAnswers: .isBehind(nodes: nodes)
    case .portClosed where one.candidates.isEmpty: .portIsClosed(nodes: nodes, port: one.port)
    case .cutOff where one.isInboundOnly: .isUnreachable(nodes: nodes, others: others)
    case .cutOff where one.candidates.isEmpty: .isCutOff(nodes: nodes, others: others)
    case .cutOff where isCutOrPort: .isCutOffOrPort(nodes: nodes, others: others, port: one.port)
    case .cutOff: .isUnreachable(nodes: nodes, others: others)
    case .unreachable: .cannotReach(nodes: nodes, peers: peers)
    case .silent: .isSilent(nodes: nodes)
    case .outsideRaft where detail.isEmpty: .isOutsideRaft(nodes: nodes)
    case .addressChanged: .hasNewAddress(nodes: nodes)
    case .leaderless: .hasNoLeader
    case .misconfigured where isFromAnswers:
      .listDiffers(detail: detail, nodes: nodes, others: others)
    case .missingCopy: .lacksCopy(detail: detail, nodes: nodes)
    default: nil
    }
  }
}
