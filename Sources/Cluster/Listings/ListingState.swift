/// The state of an instance on a node or in a consumer's list.
package enum ListingState: String, Sendable, CaseIterable {
  /// In the list that consumers get.
  case online
  /// In that list, marked unhealthy.
  case unhealthy
  /// Registered, with `enabled=false`.
  case offline
  /// Not registered.
  case gone
  /// Not in the list; the logs do not show whether it is offline or gone.
  case hidden
  case unknown

  /// Whether consumers get the instance; nil if unknown.
  package var isListed: Bool? { self == .unknown ? nil : self == .online || self == .unhealthy }
}

/// How the state of an instance on a node is known.
package enum ListingCertainty: Sendable {
  /// The node's own lines show it.
  case logged
  /// It follows from later lines, a request or other nodes, and the logs would show an exception.
  case inferred
  /// It is the likely state, but an exception would have left no line.
  case presumed
}
