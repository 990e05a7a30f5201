import Primitives

// Why a state is unknown, or a cause is or is not likely.
extension Facts.Timeline.Doubt: MessageArgument {
  package var message: Message {
    switch self {
    case .wasDown: WordingDoubt.wasDown.message
    case .stoodStill: WordingDoubt.stoodStill.message
    case .sharedAddress: WordingDoubt.sharedAddress.message
    case .notNamed: WordingDoubt.notNamed.message
    case .onlySizes: WordingDoubt.onlySizes.message
    case .heldTwice: WordingDoubt.heldTwice.message
    case .noLog: Delivery.Reason.noLog.message
    case .silent: Delivery.Reason.silent.message
    case .noPush: Delivery.Reason.noPush.message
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

extension Facts.Cause.Reason: MessageArgument {
  package var message: Message {
    because.message(
      aside: node.map { WordingNote.aside(what: $0).message } ?? Message(),
      ms: RoundedDuration(number), n: number, node: node ?? "–")
  }
}
