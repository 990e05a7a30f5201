package import Events
package import Primitives

/// The changes that a node was asked to make, and that failed there with an error.
package final class FailedChanges {
  /// A peer's copy of a client that threw an exception.
  package struct Copy: Sendable {
    package var client: ClientID
    package var line: Citation
    /// True if the client had turned its registration into a batch.
    package var isOfBatch: Bool
    /// When the node next changed or dropped the client.
    package var end: Instant?
  }

  /// In time order.
  package private(set) var copies: [Copy] = []
  /// The indices in `copies` of those without an end.
  private var openCopies: [ClientID: [Int]] = [:]
  /// The last copy that each node received, by node id; the error does not name its client.
  private var received: NodeTable<(client: ClientID, at: Instant)>
  /// The last run of failed requests of each instance to register.
  private(set) var registrations: [InstanceID: LogEpisode] = [:]
  private(set) var lastChange = Instant.distantPast

  init(nodeCount: Int) {
    received = NodeTable(repeating: (.none, .distantPast), nodeCount: nodeCount)
  }

  var hasOpenCopies: Bool { !openCopies.isEmpty }

  @inline(__always)
  func recordCopy(_ event: inout Event) {
    received[event.node] = (event.client, event.at)
  }

  func recordFailedCopy(_ event: Event) {
    let (client, at) = received[event.node]
    guard !client.isNone, event.at - Tolerance.oneChange <= at,
      openCopies[client]?.contains(where: { copies[$0].line.node == event.node }) != true
    else { return }
    openCopies[client, default: []].append(copies.count)
    copies.append(Copy(client: client, line: Citation(event), isOfBatch: event.isOfBatch))
    lastChange = event.at
  }

  /// Records a node's change or removal of a client; one that belongs to the failed copy itself repairs nothing.
  func recordChange(_ event: Event) {
    guard let open = openCopies[event.client] else { return }
    for index in open
    where copies[index].line.node == event.node
      && event.at - copies[index].line.at > Tolerance.oneChange
    {
      (copies[index].end, lastChange) = (event.at, event.at)
      openCopies[event.client] = open.count > 1 ? open.filter { $0 != index } : nil
    }
  }

  func recordFailedRegistration(_ event: Event) {
    guard !event.instance.isNone else { return }
    lastChange = event.at
    if let last = registrations[event.instance]?.last, event.at - last <= Tolerance.retryGap {
      registrations[event.instance]?.append(Citation(event))
    } else {
      registrations[event.instance] = LogEpisode(Citation(event))
    }
  }

  func forget(before horizon: Instant) {
    registrations = registrations.filter { $0.value.last >= horizon }
    if openCopies.isEmpty { copies.removeAll { $0.end ?? horizon < horizon } }
  }
}
