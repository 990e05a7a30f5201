import Events
import Primitives

/// The connections over which one application receives its lists, and the periods without them.
struct NamingConnections: Sendable {
  /// A gRPC connection, or for a 1.x client a series of UDP pushes from one node.
  struct Connection: Sendable {
    /// The name of the RPC client, of which Dubbo has several; none for 1.x.
    var owner: NameID
    var server: NameID
    var client: ClientID
    var node: NodeID?
    var from: Instant
    /// The time at which it was replaced, or the application stopped.
    var until = Instant.distantFuture
  }

  /// The number of connections and of outages that are kept; the oldest give way to new ones.
  private static let maxCount = 256
  /// The longest pause between failed polls of a 1.x client, including its timeouts, in ms.
  private static let maxPollGapMs = NacosTiming.clientPollBackoff + OwnDuration.seconds(30)

  private(set) var connections: [Connection] = []
  private var outages: [(from: Citation, until: Citation?)] = []
  /// The RPC clients that have no connection now.
  private var lost: Set<NameID> = []
  /// The last failed poll of the open outage of a 1.x client, which does not log successful polls.
  private var failedPoll: Citation?

  func disconnections(now: Instant) -> [(from: Citation, until: Citation?)] {
    var copy = self
    copy.expireFailedPoll(at: now)
    return copy.outages
  }

  /// The number of named RPC clients that are in use.
  var clientCount: Int { connections.count { !$0.owner.isNone && $0.until == .distantFuture } }

  func knowsClient(named name: NameID) -> Bool { connections.contains { $0.owner == name } }

  /// Applies a `connected` or `pushReceived` event.
  mutating func connect(_ event: Event) {
    recordContact(event)
    // The Python client does not name itself at its first connection.
    let owners = event.client.isNone ? [event.name] : [event.name, .none]
    let wasLost = !lost.isDisjoint(with: owners)
    lost.subtract(owners)
    if wasLost, lost.isEmpty { endOutage(by: Citation(event)) }
    guard !event.peer.isNone else { return }
    if let index = connections.lastIndex(where: { owners.contains($0.owner) }),
      connections[index].until == .distantFuture
    {
      if connections[index].server == event.peer, connections[index].client == event.client {
        return
      }
      connections[index].until = event.at
    }
    if connections.count == Self.maxCount {
      connections.remove(at: connections.firstIndex { $0.until != .distantFuture } ?? 0)
    }
    connections.append(
      Connection(owner: event.name, server: event.peer, client: event.client, from: event.at))
  }

  /// Applies a `connectionLost` event.
  mutating func disconnect(_ event: Event) {
    expireFailedPoll(at: event.at)
    if event.name.isNone, event.client.isNone {
      // A gRPC client also polls, but its connection's own lines are more exact.
      guard lost.isEmpty, connections.last.map({ $0.owner.isNone && $0.client.isNone }) ?? true
      else { return }
      failedPoll = Citation(event)
    } else if event.name.isNone {
      // The stream of a connection that has been replaced ends too.
      guard let own = connections.last(where: { $0.client == event.client }),
        own.until == .distantFuture
      else { return }
      lost.insert(own.owner)
    } else {
      failedPoll = nil
      lost.insert(event.name)
    }
    if let last = outages.last, last.until == nil { return }
    if outages.count == Self.maxCount { outages.removeFirst() }
    outages.append((Citation(event), nil))
  }

  /// Ends the outage of a 1.x client, because it has heard from a node.
  mutating func recordContact(_ event: Event) {
    expireFailedPoll(at: event.at)
    if failedPoll != nil { endOutage(by: Citation(event)) }
  }

  mutating func stop(by citation: Citation) {
    expireFailedPoll(at: citation.at)
    if !(outages.last?.from.at).happened(after: citation.at) {
      endOutage(by: citation)
      lost = []
    }
    for index in connections.indices where connections[index].from <= citation.at {
      connections[index].until = min(connections[index].until, citation.at)
    }
  }

  /// Sets the node of the current connections that have none yet.
  mutating func identifyNodes(_ find: (Connection) -> NodeID?) {
    for index in connections.indices
    where connections[index].node == nil && connections[index].until == .distantFuture {
      connections[index].node = find(connections[index])
    }
  }

  private mutating func expireFailedPoll(at moment: Instant) {
    if let failedPoll, moment - failedPoll.at > Self.maxPollGapMs { endOutage(by: failedPoll) }
  }

  private mutating func endOutage(by citation: Citation) {
    failedPoll = nil
    if let last = outages.indices.last, outages[last].until == nil {
      outages[last].until = citation
    }
  }
}
