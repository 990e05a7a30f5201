import Primitives

/// Words the result of a `DeployCheck`.
struct DeployCheckWording {
  /// The length of a headline; the table has every service.
  private static let maxSentences = 3

  let check: DeployCheck
  let facts: Facts
  /// The service that the check is limited to.
  let service: InputText?

  private var address: InputText { check.expectation.address }
  private var settleTime: RoundedDuration { RoundedDuration(check.expectation.settleMs) }

  var headline: Message {
    if let refusal = check.refusal { return sentence(on: refusal) }
    return switch (check.outcome, check.expectation.goal, service) {
    case (.yes, .online, _): text(.isOnline(address: address))
    case (.yes, .offline, nil): text(.isOffline(address: address))
    case (.yes, .offline, let service?): text(.isOfflineIn(address: address, service: service))
    case (_, .online, _): text(.maybeOnline(address: address))
    case (_, .offline, _): text(.maybeOffline(address: address))
    }
  }

  var doubts: [Message] {
    check.doubts.map { sentence(on: $0) } + check.caveats.map { sentence(on: $0) }
  }

  private func sentence(on obstacle: DeployCheck.Obstacle) -> Message {
    switch obstacle {
    case .otherState(let dissents):
      dissents.prefix(Self.maxSentences).enumerated().map { sentence(on: $1, isFirst: $0 == 0) }
        .joined(separator: Bilingual(" ", ""))
    case .noWeight(let services): text(.hasNoWeight(address: address, service: list(services)))
    case .missingAnswers: facts.missingAnswers ?? Message()
    case .noServers: text(.noServers)
    case .membersUnknown: text(.membersUnknown)
    case .missingMembers(let names): text(.missingMembers(names: list(names)))
    case .shutDown(let time): text(.shutDown(time: NodeTimeFormatter(facts).second(time)))
    case .neverNamed: text(.neverNamed(address: address))
    case .neverSeen: WordingRegistry.neverSeen(address: address).message
    case .portNotLogged: text(.portNotLogged(address: address))
    case .otherPorts: text(.otherPorts(address: address))
    case .unreadInput: text(.unreadInput)
    case .damagedLines(let places): text(.damaged(place: list(places)))
    case .unknownStates(let names): text(.unknownOn(names: list(names)))
    case .incompleteLists(let names, let until):
      text(.mayBeIncomplete(names: list(names), time: roundedUp(until)))
    case .heldByTwo: text(.heldByTwo(address: address))
    case .heldTwice(let until, let nodes):
      text(.heldTwice(address: address, nodes: restarted(nodes), time: roundedUp(until)))
    case .needsTimeout: WordingRegistry.needsTimeout.message
    case .startUnknown: text(.sinceUnknown)
    case .notConfirmed: text(.notConfirmed(address: address))
    case .notSettled(let heldMs):
      text(.notSettled(address: address, held: RoundedDuration(heldMs), settle: settleTime))
    }
  }

  private func sentence(on dissent: DeployCheck.Dissent, isFirst: Bool) -> Message {
    let count = dissent.names.count
    let names = list(dissent.names)
    let service = list(dissent.services)
    return switch (check.expectation.goal, isFirst) {
    case (.offline, true):
      text(.stillListed(address: address, count: count, names: names, service: service))
    case (.offline, false): text(.alsoListed(count: count, names: names, service: service))
    case (.online, true): text(.notOnline(address: address, names: names, service: service))
    case (.online, false): text(.alsoNotOnline(names: names, service: service))
    }
  }

  private func sentence(on caveat: DeployCheck.Caveat) -> Message {
    switch caveat {
    case .otherServices(let names): text(.otherServices(address: address, names: list(names)))
    case .lastInstance(let services): text(.lastInstance(service: list(services)))
    case .offlineInReply(let version): text(.offlineInReply(version: version))
    }
  }

  /// The nodes whose restart left a second copy, or "a node" if neither logs nor answers name one.
  private func restarted(_ nodesDown: [InputText]) -> Message {
    guard nodesDown.isEmpty else { return NameList(nodesDown).message }
    return facts.status?.restartedNode?.message ?? WordingTask.someNode.message
  }

  private func roundedUp(_ milliseconds: Int64) -> Message {
    Message(NodeTimeFormatter(facts).roundedUp(milliseconds).plainText)
  }

  private func list(_ names: [InputText]) -> Message { StatusVerdict.list(names) }

  private func text(_ wording: WordingStatusVerdict) -> Message { wording.message }
}
