import Primitives

/// Words a node problem, whether logs or the answers of the members show it.
struct NodeProblemWording {
  let details: Facts.NodeProblem.Details

  private var problem: NodeProblem { details.problem }

  private var peers: NameList { NameList(problem.peers.map { InputText($0) }) }

  private var otherNames: any MessageArgument {
    guard details.others.isEmpty else { return NameList(details.others) }
    return problem.peers.isEmpty ? WordingNote.otherNodes : peers
  }

  var texts: ProblemTexts {
    var texts = ownTexts.worded(isStandalone: details.isStandalone)
    if details.resetPeers?.api.isV3 == true {
      texts.advice = texts.advice.map { [$0, WordingTask.successProvesNothing.message].paragraph }
    }
    if let outage = problem.pod, let clock = details.podClock {
      texts =
        PodOutageWording(
          outage: outage, isOver: problem.isOver, clock: NodeTimeFormatter(clock),
          error: details.consoleError
        ).texts
    }
    // The task also says what the problem breaks elsewhere, with its bug and its repair.
    for malfunction in details.malfunctions {
      let consequence = WordingBug.consequence(what: malfunction.title).message
      let parts = [malfunction.repair, consequence, malfunction.bug?.sentence].compactMap(\.self)
      texts.advice =
        details.isLedByMalfunction
        ? [parts.paragraph] + texts.advice : texts.advice.continued(by: parts)
    }
    return texts
  }

  private var ownTexts: ProblemTexts {
    var texts = filledTemplates
    if !problem.isOver, let ongoing = texts.ongoingTitle { texts.title = ongoing }
    // One line shows no duration, so a text that states one is replaced.
    if details.isMomentary, texts.text.hasPlaceholder("time") {
      texts.text = WordingNote.onlyAMoment.message
    }
    texts.advice = texts.advice.map { AdviceFormatter.safe($0) }
    if details.isPortStillClosed {
      texts.advice = [WordingTask.openPort(port: problem.port).message]
    }
    if problem.kind == .unidentified { describeUnidentified(&texts) }
    if problem.isShared {
      texts.text = [texts.text, WordingUnidentified.sharedHost.message].paragraph
    }
    return texts
  }

  private var filledTemplates: ProblemTexts {
    templates.texts(
      count: problem.count, detail: problem.decidingLog.map { InputText($0) } ?? details.detail,
      groups: NameList(problem.groups.map { InputText($0) }),
      longest: RoundedDuration(problem.longest), nodes: NameList(details.nodes), observed: observed,
      others: otherNames, peer: details.peer ?? "–", peers: peers, port: problem.port,
      raftPort: details.raftPort,
      reporter: details.reporter ?? "–", stall: RoundedDuration(problem.longestStallMs),
      time: RoundedDuration(details.durationMs))
  }

  private var observed: Message {
    let signs = NodeSign.allCases.filter { problem.signs[$0] == true }.map(\.message)
    let onTime = problem.signs[.runsLate] == false ? [WordingUnidentified.ranOnTime.message] : []
    return (signs + onTime).joined(separator: Bilingual("; ", "；"))
  }

  /// Adds what the observations exclude, and where to look next.
  private func describeUnidentified(_ made: inout ProblemTexts) {
    if !problem.excluded.isEmpty {
      let causes = problem.excluded.map(\.message).joined(separator: Bilingual(", ", "、"))
      made.text = [made.text, WordingUnidentified.rulesOut(causes: causes).message].joined(
        separator: Bilingual(" ", ""))
    }
    let signs = problem.signs.filter(\.value).keys

    let ofNode = WordingUnidentified.checkNode(nodes: NameList(details.nodes))
    let ofNetwork = WordingUnidentified.checkPorts(
      nodes: NameList(details.nodes), port: details.syncPort, raftPort: details.raftPort)
    let checks: [WordingUnidentified] =
      signs.allSatisfy(\.isOwnEvidence)
      ? [ofNode]
      : signs.contains(where: \.isOwnEvidence) ? [ofNode, ofNetwork] : [ofNetwork, ofNode]
    made.advice = checks.map(\.message)
  }

  private var isCutOrPort: Bool {
    problem.candidates.filter { $0 != .oneWay } == [.cut, .syncPort]
  }

  var templates: WordingNodeProblem {
    switch problem.kind {
    case .cutOff where problem.decidingLog != nil && !problem.isInboundOnly,
      .paused where problem.decidingLog != nil:
      problem.candidates.contains(.pause) ? .pausedOrUnreached : .cutOffOrSlow
    case .lossy where problem.candidates.contains(.cpu): .unreliableOrSlow
    case .lossy where !problem.candidates.isEmpty || details.isFromAnswers: .unreliable
    case .oneWay
    where problem.isInboundOnly && !problem.candidates.isEmpty && !details.isFromAnswers:
      .oneWayOrPort
    case .paused where problem.cause == .longCollection && problem.collector == .g1:
      .longCollectionOfG1
    case .paused where problem.cause == .longCollection && problem.collector == .parallel:
      .longCollectionOfParallel
    case .down where problem.isFirstStart: .startedLater
    case .cutOff where problem.isInboundOnly:
      details.isFromAnswers && isCutOrPort ? .inboundOrPort : .inboundBlocked
    case .cutOff where problem.candidates.isEmpty:
      details.isFromAnswers ? .cutOffByAnswers : .cutOff
    case .cutOff: isCutOrPort ? .cutOffOrPort : .missedByPeers
    case .link where details.isFromAnswers: .linkByAnswers
    case .link where problem.nodes.count > 2: .allLinks
    case .link: problem.reporter.isNone ? .link : .unreached
    case .unreachable: .unreachable
    case .split where !problem.candidates.isEmpty: .splitOrPort
    case .split where problem.signs[.lacksMajority] != false: .splitWithoutMajority
    case .split where details.isFromAnswers: .splitByAnswers
    case .oneWay where !problem.isInboundOnly:
      details.isFromAnswers ? .outboundByAnswers : .outboundBlocked
    case .clientsCut where details.isFromAnswers:
      details.isAccepted
        ? .instancesStayedAway : .instancesVanished
    case .majorityLost where details.isFromAnswers: .majoritySilent
    case .clientsCut where details.others.isEmpty && !details.hasUnreadMembers: .allClientsCut
    case .heapFull where problem.count < 2: .outOfMemory
    case .slow where problem.longestStallMs == 0: problem.longest > 0 ? .slowAndFelt : .slow
    case .slow where !problem.candidates.isEmpty:
      problem.lacksEarlierCollections ? .cpuOrEarlierHeap : .cpuOrHeap
    case .logHole: .logHole
    case .misconfigured where details.isFromAnswers: .memberListsDiffer
    case .misconfigured: problem.cause == .identity ? .identity : .misconfigured
    case .portClosed where details.isFromAnswers: .raftBehind
    case .portClosed where !problem.candidates.isEmpty: .raftPortOrCut
    case .portClosed where !problem.reporter.isNone: .portUnanswered
    case .portClosed where problem.isPartlyRecovered: .portPartlyRecovered
    case .portClosed: problem.cause == .syncPort ? .dataPortClosed : .portClosed
    case .outsideRaft where !details.detail.isEmpty: .groupFailed
    case .outsideRaft where problem.isOver: .wasOutsideRaft
    case .outsideRaft: problem.sparesOfflines ? .outsidePersistentRaft : .outsideRaft
    case .addressChanged where problem.isOver: .addressHadChanged
    case .addressChanged where problem.sparesOfflines: .persistentAddressChanged
    case .addressChanged: details.isSingleServer ? .singleAddressChanged : .addressChanged
    case .leaderless where !details.isFromAnswers: .neverLed
    case .leaderless where problem.sparesOfflines: .persistentLeaderless
    case .leaderless: details.isSingleServer ? .singleLeaderless : .leaderless
    case .missingCopy: .missingCopy
    case .paused where !problem.candidates.isEmpty: .pausedOrRestarted
    case .paused where problem.cause == .pause: problem.isIntermittent ? .pausedRepeatedly : .paused
    case .silent: .silent
    case .down where problem.hasLeft: problem.isOver ? .left : .leaving
    case .down where details.isFromAnswers: problem.isPlanned ? .restartedByAnswers : .downByAnswers
    case .down where problem.isPlanned && !problem.isOver:
      details.isInPod ? .podShutDown : .shutDown
    case .down where problem.isStarting: .stillStarting
    case .down where !problem.isOver: details.isInPod ? .podStillDown : .stillDown
    case .down where problem.lacksEarlierLogs: .replaced
    case .down where problem.isOrderly: .restarted
    case .down where problem.ended > problem.began:
      problem.decidingLog == nil ? .down : .downOrShutDown
    case .down: problem.hadFailed ? .cameUp : .startedAgain
    default: problem.cause.flatMap { WordingNodeProblem(rawValue: "\($0)") } ?? .unidentified
    }
  }
}
