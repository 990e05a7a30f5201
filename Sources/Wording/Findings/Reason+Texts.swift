import Primitives

// Why a state is unknown, or a cause is or is not likely.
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
