package import Events
package import Primitives

/// A change of one instance that the lists of all nodes should show.
package struct Change: Sendable {
  package enum Kind: String, Sendable, CaseIterable {
    case registration, offline, online, removal

    package var hides: Bool { self == .offline || self == .removal }

    /// Nil for a request that changes no list.
    ///
    /// A write whose body was not logged is taken for an offline.
    package init?(_ request: Operation.Kind) {
      switch request {
      case .offline, .write: self = .offline
      case .online: self = .online
      case .deregister, .delete: self = .removal
      case .register, .update, .beatStop, .expire: return nil
      }
    }
  }

  package var kind: Kind
  package var key: InstanceKey
  /// The node that made it, and the period within which it did.
  package var origin: NodeID
  package var made: ClosedRange<Instant>
  package var channel = Channel.distro
  var isRequested = false
  /// When the next request about the instance came.
  package var followedAt = Instant.distantFuture
  /// From when no node owes it any more, because the instance was put back or taken away.
  package var revokedAt = Instant.distantFuture

  /// A change that a provider or a timer made with this line.
  package init(_ kind: Kind, of key: InstanceKey, by line: Citation, _ cluster: ClusterState) {
    (self.kind, self.key, origin) = (kind, key, line.node)
    let slack = cluster.clocks.uncertainty(line.node)
    made = (line.at - slack.before)...(line.at + slack.after)
  }

  /// The change that a request asked for; nil if the logs do not show that.
  package init?(_ operation: Operation, _ cluster: ClusterState) {
    guard !operation.service.isNone, let span = operation.span, let kind = Kind(operation.kind),
      operation.kind != .write || operation.isUnnamedOffline
    else { return nil }
    (self.kind, key, origin) = (kind, InstanceKey(operation, cluster.names), span.node)
    (made, channel) = (span.from...max(span.from, span.to), cluster.requests.channel(of: operation))
    (isRequested, followedAt) = (true, operation.closedAt ?? .distantFuture)
    if operation.closedBy?.hides != kind.hides { revokedAt = followedAt }
    revokedAt = min(revokedAt, cluster.requests.replacement(of: operation.id) ?? .distantFuture)
  }
}

/// A registration or departure that no request accounts for.
package struct ProviderChange: Sendable {
  package let change: Change
  package let line: Citation
  /// The provider's connection; `.none` if it registers over HTTP.
  package let client: ClientID
  /// One for each server, in node order.
  package let deliveries: [Delivery]

  package init(_ change: Change, line: Citation, client: ClientID, _ deliveries: [Delivery]) {
    (self.change, self.line) = (change, line)
    (self.client, self.deliveries) = (client, deliveries)
  }
}
