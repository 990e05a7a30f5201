import Primitives
import Analysis

/// Words a node problem, whether logs or the answers of the members show it.
struct NodeProblemWording {
  let problem: NodeProblem
  /// The names of the nodes at fault, and of the others.
  let nodes: [String]
  let others: [String]
  /// The number of the raft port of the first node.
  let raftPort: Int
  /// The error of a raft group, the members that only some lists have, or a number of instances.
  var detail = ""
  /// True if the problem comes from answers, which show a state but no events.
  var isFromAnswers = false
  var isSingleServer = false
  /// Further values for the placeholders.
  var places: [String: Report.Text] = [:]

  /// The problem with its kind, nodes, state and texts.
  var worded: Report.NodeProblem {
    let places = places.merging([
      "nodes": Wording.list(nodes), "peers": Wording.list(problem.peers),
      "others": others.isEmpty && problem.peers.isEmpty
        ? Report.Text(en: "the other nodes", zh: "其他节点")
        : Wording.list(others.isEmpty ? problem.peers : others),
      "port": Report.Text(String(problem.port)), "raftPort": Report.Text(String(raftPort)),
      "groups": Wording.list(problem.groups), "detail": Report.Text(detail),
    ]) { own, _ in own }
    let words = templates
    var made = Report.NodeProblem(
      kind: problem.kind, nodes: nodes, isOver: problem.isOver, verdict: problem.verdict)
    made.isPortStillClosed =
      problem.kind == .portClosed && !problem.isOver && !problem.isPartlyRecovered && !isFromAnswers
      && problem.candidates.isEmpty
    made.title = Wording.fill(ongoingTitle?.text ?? words.title, places)
    made.text = Wording.fill(words.text, places)
    made.advice = (made.isPortStillClosed ? [WordingTask.openPort.text] : words.advice)
      .map { AdviceFormatter.fill($0, places) }
    made.groupTexts = (Wording.fill(words.many, places), words.manyAdvice)
    made.isRestart = problem.kind == .down && problem.isOver && problem.isOrderly
    (made.isIntermittent, made.candidates) = (problem.isIntermittent, problem.candidates)
    made.isFromAnswers = isFromAnswers
    return made
  }

  private var isCutOrPort: Bool { problem.candidates == [.cut, .syncPort] }

  private var templates: Wording.ProblemTexts {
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
    let one = problem
    return switch one.kind {
    case _ where one.isOver || one.isPartlyRecovered || !one.reporter.isNone: nil
    case .portClosed: isFromAnswers ? .isBehind : one.candidates.isEmpty ? .portIsClosed : nil
    case .cutOff where one.isInboundOnly: .isUnreachable
    case .cutOff:
      one.candidates.isEmpty ? .isCutOff : isCutOrPort ? .isCutOffOrPort : .isUnreachable
    case .unreachable: .cannotReach
    case .silent: .isSilent
    case .outsideRaft: detail.isEmpty ? .isOutsideRaft : nil
    case .addressChanged: .hasNewAddress
    case .leaderless: .hasNoLeader
    case .misconfigured: isFromAnswers ? .listDiffers : nil
    case .missingCopy: .lacksCopy
    default: nil
    }
  }
}
