import Primitives

/// Words a node problem, whether logs or the answers of the members show it.
struct NodeProblemWording {
  let details: Facts.NodeProblem.Details
  /// Replaces the nodes of the problem, in a text for several problems of its kind.
  var names: [InputText]?

  private var problem: NodeProblem { details.problem }
  private var isFromAnswers: Bool { details.isFromAnswers }
  /// True if the evidence leaves several causes open.
  private var isAmbiguous: Bool { !problem.candidates.isEmpty }
  private var nodes: NameList { NameList(names ?? details.nodes) }
  private var peers: NameList { NameList(problem.peers.map { InputText($0) }) }

  private var otherNames: any MessageArgument {
    guard details.others.isEmpty else { return NameList(details.others) }
    return problem.peers.isEmpty ? WordingNote.otherNodes : peers
  }

  /// The old and the new address of a single server; only the ports if it has kept its host.
  private var move: (from: String, to: String, isOfPort: Bool) {
    guard let (from, to) = problem.move else { return ("–", "–", false) }
    let (old, new) = (from.split(separator: ":"), to.split(separator: ":"))
    guard old.dropLast() == new.dropLast(), let oldPort = old.last, let newPort = new.last
    else { return (from, to, false) }
    return (String(oldPort), String(newPort), true)
  }

  var texts: ProblemTexts {
    var texts = ownTexts.worded(isStandalone: details.isStandalone)
    if details.resetPeers?.api.isV3 == true {
      texts.advice = texts.advice.map { [$0, WordingTask.successProvesNothing.message].paragraph }
    }
    if let outage = problem.pod, let clock = details.podClock {
      let pod = PodOutageWording(
        outage: outage, isOver: problem.isOver, clock: NodeTimeFormatter(clock),
        error: details.consoleError)
      texts = pod.texts
    }
    // The task also says what the problem breaks elsewhere, with its bug and its repair.
    for malfunction in details.malfunctions {
      let consequence = WordingBug.consequence(what: malfunction.title).message
      // The advice for a full heap has the restart already.
      let isRepaired = problem.kind == .heapFull && !details.isLedByMalfunction
      let repair = isRepaired ? nil : malfunction.repair
      let parts = [repair, consequence, malfunction.bug?.sentence].compactMap(\.self)
      texts.advice =
        details.isLedByMalfunction
        ? [parts.paragraph] + texts.advice : texts.advice.continued(by: parts)
    }
    return texts
  }

  private var ownTexts: ProblemTexts {
    var texts = filledTemplates
    if !problem.isOver, let ongoing = texts.ongoingTitle { texts.title = ongoing }
    if problem.isOver, let followUp = texts.followUp { texts.advice = [followUp] }
    // One line shows no duration, so a text that states one is replaced.
    if details.isMomentary, texts.text.hasPlaceholder("time") {
      texts.text = WordingNote.onlyAMoment.message
    }
    texts.advice = texts.advice.map { AdviceFormatter.safe($0) }
    if details.isPortStillClosed {
      texts.advice = [WordingTask.openPort(port: problem.port).message]
    }
    if problem.kind == .unidentified { describeUnidentified(&texts) }
    if let probe, let first = texts.advice.first {
      let test = WordingTask.probe(command: probe.command, node: probe.from)
      texts.advice[0] = [first, test.message].paragraph
    }
    if problem.isShared {
      texts.text = [texts.text, WordingUnidentified.sharedHost.message].paragraph
    }
    return texts
  }

  /// The test of the connection that fails.
  var probe: Facts.NodeProblem.Details.Probe? {
    problem.isOver || names != nil ? nil : details.probe
  }

  var filledTemplates: ProblemTexts {
    templates.texts(
      count: problem.count, detail: problem.decidingLog.map { InputText($0) } ?? details.detail,
      groups: NameList(problem.groups.map { InputText($0) }),
      longest: RoundedDuration(problem.longest), movedFrom: InputText(move.from),
      movedTo: InputText(move.to), nodes: nodes, observed: observed,
      others: otherNames, peer: details.peer ?? "–", peers: peers, port: problem.port,
      raftPort: details.raftPort, reporter: details.reporter ?? "–",
      stall: RoundedDuration(problem.longestStallMs), time: RoundedDuration(details.durationMs))
  }

  private var observed: Message {
    var signs = NodeSign.allCases.filter { problem.signs[$0] == true }.map(\.message)
    if problem.signs[.runsLate] == false { signs.append(WordingUnidentified.ranOnTime.message) }
    return signs.joined(separator: Bilingual("; ", "；"))
  }

  /// Adds what the observations exclude, and where to look next.
  private func describeUnidentified(_ made: inout ProblemTexts) {
    if !problem.excluded.isEmpty {
      let causes = problem.excluded.map(\.message).joined(separator: Bilingual(", ", "、"))
      made.text = [made.text, WordingUnidentified.rulesOut(causes: causes).message].paragraph
    }
    let signs = problem.signs.filter(\.value).keys
    let ofNode = WordingUnidentified.checkNode(nodes: nodes)
    let ofNetwork = WordingUnidentified.checkPorts(
      nodes: nodes, port: details.syncPort, raftPort: details.raftPort)
    var checks = [ofNode]
    if !signs.allSatisfy(\.isOwnEvidence) {
      checks = signs.contains(where: \.isOwnEvidence) ? [ofNode, ofNetwork] : [ofNetwork, ofNode]
    }
    made.advice = checks.map(\.message)
  }

  // MARK: choice of templates

  /// The texts that fit the problem; within a kind, the first case that matches wins.
  var templates: WordingNodeProblem {
    switch problem.kind {
    case .cutOff: cutOffTemplates
    case .down: downTemplates
    case .paused where problem.decidingLog != nil: undecidedTemplates
    case .paused where problem.cause == .longCollection && problem.collector == .g1:
      .longCollectionOfG1
    case .paused where problem.cause == .longCollection && problem.collector == .parallel:
      .longCollectionOfParallel
    case .paused where isAmbiguous: .pausedOrRestarted
    case .paused where problem.cause == .pause: problem.isIntermittent ? .pausedRepeatedly : .paused
    case .lossy where problem.candidates.contains(.cpu): .unreliableOrSlow
    case .lossy where isAmbiguous || isFromAnswers: .unreliable
    case .oneWay where !problem.isInboundOnly: isFromAnswers ? .outboundByAnswers : .outboundBlocked
    case .oneWay where isAmbiguous && !isFromAnswers: .oneWayOrPort
    case .link where isFromAnswers: .linkByAnswers
    case .link where problem.nodes.count > 2: .allLinks
    case .link: problem.reporter.isNone ? .link : .unreached
    case .split where isAmbiguous: .splitOrPort
    case .split where problem.signs[.lacksMajority] != false: .splitWithoutMajority
    case .split where isFromAnswers: .splitByAnswers
    case .clientsCut where isFromAnswers:
      details.isAccepted ? .instancesStayedAway : .instancesVanished
    case .clientsCut where details.others.isEmpty && !details.hasUnreadMembers: .allClientsCut
    case .majorityLost where isFromAnswers: .majoritySilent
    case .majorityLost where problem.signs[.isMissed] == true: .majorityApart
    case .heapFull where problem.count < 2: .outOfMemory
    case .slow where problem.longestStallMs == 0: problem.longest > 0 ? .slowAndFelt : .slow
    case .slow where isAmbiguous: problem.lacksEarlierCollections ? .cpuOrEarlierHeap : .cpuOrHeap
    case .misconfigured where isFromAnswers: .memberListsDiffer
    case .misconfigured where problem.cause == .identity: identityTemplates
    case .misconfigured: .misconfigured
    case .portClosed where isFromAnswers: .raftBehind
    case .portClosed where isAmbiguous: .raftPortOrCut
    case .portClosed where !problem.reporter.isNone: .portUnanswered
    case .portClosed where problem.isPartlyRecovered: .portPartlyRecovered
    case .portClosed: problem.cause == .syncPort ? .dataPortClosed : .portClosed
    case .outsideRaft where !details.detail.isEmpty: .groupFailed
    case .outsideRaft where problem.isOver: .wasOutsideRaft
    case .outsideRaft: problem.sparesOfflines ? .outsidePersistentRaft : .outsideRaft
    case .addressChanged where problem.isOver: .addressHadChanged
    case .addressChanged where problem.sparesOfflines: .persistentAddressChanged
    case .addressChanged where details.isSingleServer && problem.move != nil:
      move.isOfPort ? .singlePortChanged : .singleHostChanged
    case .addressChanged: details.isSingleServer ? .singleAddressChanged : .addressChanged
    case .leaderless where !isFromAnswers: .neverLed
    case .leaderless where problem.sparesOfflines: .persistentLeaderless
    case .leaderless: details.isSingleServer ? .singleLeaderless : .leaderless
    case .unreachable: problem.isFirstStart ? .startedFirst : .unreachable
    case .logHole: .logHole
    case .missingCopy: .missingCopy
    case .silent: .silent
    default: problem.cause.flatMap { WordingNodeProblem(rawValue: "\($0)") } ?? .unidentified
    }
  }

  /// For a problem whose cause only a missing log could decide.
  private var undecidedTemplates: WordingNodeProblem {
    problem.candidates.contains(.pause) ? .pausedOrUnreached : .cutOffOrSlow
  }

  private var identityTemplates: WordingNodeProblem {
    if problem.nodes.count > 1 { return .identity }
    return problem.signs[.isMissed] == true ? .identityApart : .identityRefused
  }

  private var cutOffTemplates: WordingNodeProblem {
    let isCutOrPort = problem.candidates.filter { $0 != .oneWay } == [.cut, .syncPort]
    if problem.isInboundOnly {
      return isFromAnswers && isCutOrPort ? .inboundOrPort : .inboundBlocked
    }
    if problem.decidingLog != nil { return undecidedTemplates }
    if isAmbiguous { return isCutOrPort ? .cutOffOrPort : .missedByPeers }
    return isFromAnswers ? .cutOffByAnswers : .cutOff
  }

  private var downTemplates: WordingNodeProblem {
    if problem.isFirstStart { return .startedLater }
    if problem.hasLeft { return problem.isOver ? .left : .leaving }
    if isFromAnswers { return problem.isPlanned ? .restartedByAnswers : .downByAnswers }
    if problem.isPlanned, !problem.isOver { return details.isInPod ? .podShutDown : .shutDown }
    if problem.isStarting { return .stillStarting }
    if !problem.isOver { return details.isInPod ? .podStillDown : .stillDown }
    if problem.lacksEarlierLogs { return .replaced }
    if problem.isOrderly { return .restarted }
    if problem.ended > problem.began { return problem.decidingLog == nil ? .down : .downOrShutDown }
    return problem.hadFailed ? .cameUp : .startedAgain
  }
}
