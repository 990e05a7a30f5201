import Primitives

extension Facts.Operation {
  /// The operation's row in `trace`: its kind, its nodes, and how certainly the instance was identified.
  package var traceText: Message {
    var parts: [WordingTrace] = []
    if let via { parts.append(.via(way: WordingChannel(via))) }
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

extension WordingChannel {
  init(_ channel: Operation.RequestChannel) {
    self =
      switch channel {
      case .console: .console
      case .openapi: .openAPI
      case .client: .client
      case .grpc: .grpc
      case .server: .server
      case .unlogged: .unlogged
      }
  }
}
