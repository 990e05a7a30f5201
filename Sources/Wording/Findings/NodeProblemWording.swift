import Primitives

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
  var isInPod = false
  /// True if the logs of some members were not read.
  var hasUnreadMembers = false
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
  var worded: Facts.NodeProblem {
    let texts = texts
    var made = Facts.NodeProblem(problem, nodes: nodes, isFromAnswers: isFromAnswers)
    (made.title, made.text) = (
      (problem.isOver ? nil : texts.ongoingTitle) ?? texts.title, texts.text
    )
    // One line shows no duration, so a text that states one is replaced.
    if durationMs < Tolerance.sameMoment, !isFromAnswers, texts.text.hasPlaceholder("time") {
      made.text = WordingNote.onlyAMoment.message
    }
    made.advice =
      made.isPortStillClosed
      ? [WordingTask.openPort(port: problem.port).message]
      : texts.advice.map { AdviceFormatter.safe($0) }
    made.wording = (templates.rawValue, problem.port)
    if problem.kind == .unidentified { describeUnidentified(&made) }
    if problem.isShared {
      made.text = [made.text, WordingUnidentified.sharedHost.message].paragraph
    }
    return made
  }

  private var texts: ProblemTexts {
    templates.texts(
      count: problem.count, detail: problem.decidingLog.map { InputText($0) } ?? detail,
      groups: NameList(problem.groups.map { InputText($0) }),
      longest: RoundedDuration(problem.longest), nodes: NameList(nodes), observed: observed,
      others: otherNames, peer: ends.peer, peers: peers, port: problem.port, raftPort: raftPort,
      reporter: ends.reporter, stall: RoundedDuration(problem.longestStallMs),
      time: RoundedDuration(durationMs))
  }

  private var observed: Message {
    let signs = NodeSign.allCases.filter { problem.signs[$0] == true }.map(\.message)
    let onTime = problem.signs[.runsLate] == false ? [WordingUnidentified.ranOnTime.message] : []
    return (signs + onTime).joined(separator: Bilingual("; ", "；"))
  }

  /// Adds what the observations exclude, and where to look next.
  private func describeUnidentified(_ made: inout Facts.NodeProblem) {
    if !problem.excluded.isEmpty {
      let causes = problem.excluded.map(\.message).joined(separator: Bilingual(", ", "、"))
      made.text = [made.text, WordingUnidentified.rulesOut(causes: causes).message].joined(
        separator: Bilingual(" ", ""))
    }
    let signs = problem.signs.filter(\.value).keys
    let port = raftPort - MemberPort.raft.rawValue + MemberPort.sync.rawValue
    let ofNode = WordingUnidentified.checkNode(nodes: NameList(nodes))
    let ofNetwork = WordingUnidentified.checkPorts(
      nodes: NameList(nodes), port: port, raftPort: raftPort)
    let checks: [WordingUnidentified] =
      signs.allSatisfy(\.isOwnEvidence)
      ? [ofNode]
      : signs.contains(where: \.isOwnEvidence) ? [ofNode, ofNetwork] : [ofNetwork, ofNode]
    made.advice = checks.map(\.message)
  }

  private var isCutOrPort: Bool {
    problem.candidates.filter { $0 != .oneWay } == [.cut, .syncPort]
  }

  private var templates: WordingNodeProblem {
    let one = problem
    return switch one.kind {
    case .cutOff where one.decidingLog != nil && !one.isInboundOnly,
      .paused where one.decidingLog != nil:
      one.candidates.contains(.pause) ? .pausedOrUnreached : .cutOffOrSlow
    case .lossy where one.candidates.contains(.cpu): .unreliableOrSlow
    case .lossy where !one.candidates.isEmpty || isFromAnswers: .unreliable
    case .oneWay where one.isInboundOnly && !one.candidates.isEmpty && !isFromAnswers: .oneWayOrPort
    case .paused where one.cause == .longCollection && one.collector == .g1: .longCollectionOfG1
    case .paused where one.cause == .longCollection && one.collector == .parallel:
      .longCollectionOfParallel
    case .down where one.isFirstStart: .startedLater
    case .cutOff where one.isInboundOnly:
      isFromAnswers && isCutOrPort ? .inboundOrPort : .inboundBlocked
    case .cutOff where one.candidates.isEmpty: isFromAnswers ? .cutOffByAnswers : .cutOff
    case .cutOff: isCutOrPort ? .cutOffOrPort : .missedByPeers
    case .link where isFromAnswers: .linkByAnswers
    case .link where one.nodes.count > 2: .allLinks
    case .link: one.reporter.isNone ? .link : .unreached
    case .unreachable: .unreachable
    case .split where !one.candidates.isEmpty: .splitOrPort
    case .split where one.signs[.lacksMajority] != false: .splitWithoutMajority
    case .split where isFromAnswers: .splitByAnswers
    case .oneWay where !one.isInboundOnly: isFromAnswers ? .outboundByAnswers : .outboundBlocked
    case .clientsCut where isFromAnswers:
      one.isOver && durationMs >= RegistrySize.acceptanceMs
        ? .instancesStayedAway : .instancesVanished
    case .majorityLost where isFromAnswers: .majoritySilent
    case .clientsCut where others.isEmpty && !hasUnreadMembers: .allClientsCut
    case .heapFull where one.count < 2: .outOfMemory
    case .slow where one.longestStallMs == 0: one.longest > 0 ? .slowAndFelt : .slow
    case .slow where !one.candidates.isEmpty:
      one.lacksEarlierCollections ? .cpuOrEarlierHeap : .cpuOrHeap
    case .logHole: .logHole
    case .misconfigured where isFromAnswers: .memberListsDiffer
    case .misconfigured: one.cause == .identity ? .identity : .misconfigured
    case .portClosed where isFromAnswers: .raftBehind
    case .portClosed where !one.candidates.isEmpty: .raftPortOrCut
    case .portClosed where !one.reporter.isNone: .portUnanswered
    case .portClosed where one.isPartlyRecovered: .portPartlyRecovered
    case .portClosed: one.cause == .syncPort ? .dataPortClosed : .portClosed
    case .outsideRaft where !detail.isEmpty: .groupFailed
    case .outsideRaft where one.isOver: .wasOutsideRaft
    case .outsideRaft: one.sparesOfflines ? .outsidePersistentRaft : .outsideRaft
    case .addressChanged where one.isOver: .addressHadChanged
    case .addressChanged where one.sparesOfflines: .persistentAddressChanged
    case .addressChanged: isSingleServer ? .singleAddressChanged : .addressChanged
    case .leaderless where !isFromAnswers: .neverLed
    case .leaderless where one.sparesOfflines: .persistentLeaderless
    case .leaderless: isSingleServer ? .singleLeaderless : .leaderless
    case .missingCopy: .missingCopy
    case .paused where !one.candidates.isEmpty: .pausedOrRestarted
    case .paused where one.cause == .pause: one.isIntermittent ? .pausedRepeatedly : .paused
    case .silent: .silent
    case .down where one.hasLeft: one.isOver ? .left : .leaving
    case .down where isFromAnswers: one.isPlanned ? .restartedByAnswers : .downByAnswers
    case .down where one.isPlanned && !one.isOver: isInPod ? .podShutDown : .shutDown
    case .down where one.isStarting: .stillStarting
    case .down where !one.isOver: isInPod ? .podStillDown : .stillDown
    case .down where one.lacksEarlierLogs: .replaced
    case .down where one.isOrderly: .restarted
    case .down where one.ended > one.began: one.decidingLog == nil ? .down : .downOrShutDown
    case .down: one.hadFailed ? .cameUp : .startedAgain
    default: one.cause.flatMap { WordingNodeProblem(rawValue: "\($0)") } ?? .unidentified
    }
  }
}

extension Facts.NodeProblem {
  /// Replaces the texts of an outage whose end the logs do not show yet.
  mutating func rewordAsEnded() {
    guard pod == nil else { return }
    let ended = Analysis.NodeProblem(
      kind: .down, nodes: [], began: Instant(start), ended: Instant(end), isOver: true,
      verdict: verdict, isOrderly: isOrderly)
    let worded = NodeProblemWording(
      problem: ended, nodes: nodes, others: [], raftPort: 0, durationMs: end - start
    ).worded
    (title, text, advice, wording) = (worded.title, worded.text, worded.advice, worded.wording)
  }
}
