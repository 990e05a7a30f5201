import Primitives

// Which message describes an unknown state or an operation.

extension Facts.Timeline.Doubt: MessageArgument {
  package var message: Message {
    switch self {
    case .wasDown: WordingDoubt.wasDown.message
    case .stoodStill: WordingDoubt.stoodStill.message
    case .sharedAddress: WordingDoubt.sharedAddress.message
    case .notNamed: WordingDoubt.notNamed.message
    case .onlySizes: WordingDoubt.onlySizes.message
    case .heldTwice: WordingDoubt.heldTwice.message
    case .noLog: OperationEffect.Reason.noLog.message
    case .silent: OperationEffect.Reason.silent.message
    case .noPush: OperationEffect.Reason.noPush.message
    case .noList: WordingConsumer.noList.message
    case .consumerStopped: WordingConsumer.stopped.message
    }
  }
}

extension ClusterStatus.Reason: MessageArgument {
  /// A whole sentence that names the node: why its state is unknown and which log would show it, or why it lags.
  package var message: Message {
    switch self {
    case .logged(let reason, let writer, let since, let durationMs):
      reason.message(
        duration: RoundedDuration(durationMs, wholeSeconds: true), node: writer, time: since.second)
    case .notAsked(let namespace): WordingRegistry.notAsked(namespace: namespace).message
    case .noList(let node): WordingList.noList(node: node).message
    case .list(let doubt, let node, let source): doubt.message(node: node, source: source)
    }
  }
}

extension WordingRemoval {
  /// The participle for a request that ended a listing, such as "taken offline".
  init(_ kind: Operation.Kind?) { self = kind.flatMap { Self(rawValue: $0.rawValue) } ?? .unknown }
}

extension Facts.Operation {
  /// The operation's row in `trace`: its kind, its nodes, and how certainly the instance was identified.
  package var traceText: Message {
    var parts: [WordingTrace] = []
    if let via { parts.append(via == .grpc ? .via(way: via.rawValue) : .via(way: via)) }
    if let asked = requestedAt?.node {
      let node = executedAt?.node ?? asked
      parts.append(asked == node ? .executed(node: node) : .forwarded(asked: asked, node: node))
    }
    if let status, status > 0 { parts.append(.status(status: status)) }
    if let sender = by?.address { parts.append(.sender(address: sender)) }
    if identified != .proved {
      parts.append(identified == .likely ? .likely : .possible(verdict: identified.rawValue))
    }
    let name: WordingTrace = kind == .write ? .write : .kind(id: kind.rawValue, name: kind)
    return ([name] + parts).map(\.message).joined(separator: Bilingual(""))
  }
}
