package import Cluster
package import Events
package import Primitives

/// Something that is left to do, or to be checked, when the logs end.
package struct UnresolvedIssue: Sendable {
  /// The type of unresolved issue.
  package enum Kind: String, CaseIterable, Sendable {
    /// An instance that was taken offline or removed is still listed.
    case stillShown = "still-shown"
    /// A service without an instance.
    case empty
    /// Saved instance lists of the nodes differ.
    case listsDiffer = "lists-differ"
    /// No list shows the result of a pasted request.
    case unconfirmed
    /// A saved list has reached the protection threshold of its service.
    case protected
  }

  /// The cause of an unresolved issue.
  package enum Reason: String, CaseIterable, Sendable {
    /// The request failed and did nothing.
    case failed
    /// The request was answered with 200 but had no effect.
    case withoutEffect = "without-effect"
    /// The change took effect and was reverted without a request.
    case undone
    /// The client registered the instance again.
    case registeredAgain = "registered-again"
    /// The change never reached the nodes that still list the instance.
    case neverArrived = "never-arrived"
    /// The provider deregistered after a reconnect, and nodes still hold its earlier connection.
    case heldTwice = "held-twice"
    /// A DELETE found no HTTP client, and the logs do not show whether a gRPC client publishes the instance.
    case nothingRemoved = "nothing-removed"
    /// An unrelated update put the offline instance online.
    case updated
    /// The request removed an ephemeral instance but the registered one is persistent, or vice versa.
    case otherKind = "other-kind"
    /// The request named another Nacos cluster than the instance's.
    case otherCluster = "other-cluster"
    /// The request changed only one of a persistent and an ephemeral instance with the same address.
    case twin
    /// The request failed or was undone, and the instance's final state is unknown.
    case unknown
    /// A click in the console failed, and no line names its instance.
    case unnamed
    /// The service's instances are all registered but offline.
    case takenOffline = "taken-offline"
    /// The service's providers deregistered.
    case deregistered
    /// The service's providers stopped sending heartbeats or disconnected.
    case lost
    /// The service became empty for no logged reason.
    case vanished
    /// The service is now available in another namespace.
    case moved
  }

  package var kind: Kind
  package var reason: Reason
  /// True if action is needed regardless of what the operator intended.
  package var isCertain: Bool
  /// How certain it is that the operation was about this instance.
  package var identified = Certainty.proved
  /// True if the issue itself is only possible, so that it gets no command.
  package var isGuess = false
  package var subject = Finding.Subject()
  /// The nodes that still list the instance, or on which the service is empty.
  package var nodes: [NodeID] = []
  package var since: Instant
  /// Id of the unresolved operation, or -1.
  package var operation = -1
  /// The kind of the unresolved operation.
  package var asked: Operation.Kind?
  /// The node that received the request.
  package var operated = NodeID.none
  package var status: UInt16 = 0
  /// The caller's address, or `.none` if unknown.
  package var remote = NameID.none
  /// Number of offline instances of an empty service.
  package var hidden = 0
  /// The same service in the namespace in which it is offered now.
  package var twin = ServiceID.none
  /// The possible targets of a failed console click; empty if there are too many to list.
  package var candidates: [Finding.Subject] = []
  /// True if the sender of a failed click probably repeated it.
  package var isRetried = false
  package var evidence: [Citation] = []
}

extension UnresolvedIssue {
  /// Creates an issue for an operation whose instance is still listed on the given nodes.
  init(
    _ reason: Reason, of operation: Operation, on nodes: [NodeID] = [], since: Instant? = nil
  ) {
    self.init(
      kind: .stillShown, reason: reason, isCertain: false, identified: operation.identified,
      subject: Finding.Subject(operation),
      nodes: nodes, since: since ?? operation.span?.from ?? operation.opener.at,
      operation: operation.id, asked: operation.kind,
      operated: (operation.requested ?? operation.executed)?.node ?? .none,
      status: operation.status, remote: operation.remote,
      evidence: [Citation(operation.opener)])
  }
}
