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
