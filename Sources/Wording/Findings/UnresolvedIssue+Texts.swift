package import Primitives

extension Facts.UnresolvedIssue {
  /// What is wrong, on the nodes that the issue has now.
  package var text: Message { says.message }

  private var says: any MessageArgument {
    switch observation {
    case .logs(let details): text(details).worded(isStandalone: details.isStandalone)
    case .listedBySome(let others, isOffline: true):
      WordingList.offlineOnSome(nodes: NameList(nodes), others: NameList(others), subject: instance)
    case .listedBySome(let others, isOffline: false):
      WordingList.listedBySome(nodes: NameList(nodes), others: NameList(others), subject: instance)
    case .healthDiffers(let nodes, let others):
      WordingList.healthDiffers(nodes: NameList(nodes), others: NameList(others), subject: instance)
    case .weightDiffers(let nodes, let others):
      WordingList.weightDiffers(nodes: NameList(nodes), others: NameList(others), subject: instance)
    case .protected: WordingList.protected(nodes: NameList(nodes), subject: service)
    case .nothingToCall(let reading): reading.text
    case .unconfirmedWrite(let isAnswered, mayReturn: true, _):
      WordingList.deleteAccepted(answer: Self.answer(isAnswered), subject: instance)
    case .unconfirmedWrite(let isAnswered, mayReturn: false, let written):
      ([WordingList.writeAccepted(answer: Self.answer(isAnswered), subject: instance).message]
        + (written?.reasons ?? [])).paragraph
    case .answers(let difference): difference.title
    case .stored: Message()
    }
  }

  package var advice: [Message] {
    switch repair {
    case .own(let remedy): advice(remedy)
    case .like(let difference): difference.advice
    case .stored: []
    }
  }

  /// A shell command that fixes or settles the issue, or nil if no single request does.
  package var command: InputText? {
    switch request {
    case nil: nil
    case .change(let request): request.command
    case .list(let request): request.command
    }
  }

  private var service: InputText { subject.service ?? "?" }
  private var instance: Message {
    subject.address == nil ? WordingList.someInstance.message : subject.described
  }

  private static func answer(_ isAnswered: Bool) -> WordingList {
    isAnswered ? .answeredOK : .answerMissing
  }

  private var nodeNames: any CountedArgument {
    isOnAllNodes ? Counted(WordingTask.allNodes, nodes.count) : NameList(nodes)
  }

  private func text(_ details: Details) -> Message {
    details.situation.message(
      candidates: details.candidates.map(\.described).joined(separator: Bilingual(", ")),
      failed: details.failedNode?.message ?? WordingTask.someNode.message, from: details.namespace,
      hidden: details.hiddenCount, node: details.node ?? "–", nodes: nodeNames,
      removal: WordingRemoval(details.request), service: service, status: details.status,
      subject: details.loggedSubject.described, to: details.newNamespace, who: details.sender ?? "–"
    )
  }

  private func advice(_ remedy: Remedy) -> [Message] {
    let names = NameList(remedy.names)
    var step = AdviceFormatter.safe(
      remedy.step.message(blocked: names, from: names, nodes: nodeNames, through: names, who: names)
    )
    if case .logs(let details) = observation {
      step = step.worded(isStandalone: details.isStandalone)
    }
    if let expiry = remedy.connectionExpiry {
      step = [step, WordingTask.connectionExpires(time: expiry.second).message].paragraph
    }
    if !remedy.blockedNodes.isEmpty {
      let first = WordingTask.fixFirst(blocked: NameList(remedy.blockedNodes))
      step = [AdviceFormatter.safe(first), step].paragraph
    }
    if let instance = remedy.instance {
      step = [step, AdviceFormatter.safe(WordingTask.onlineOne(instance: instance))].paragraph
    }
    return [step].adding(remedy.caveat).naming(remedy.bug)
  }
}
