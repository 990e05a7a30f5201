package import Events
package import Primitives

/// Facts about instances that are logged once and stay true for longer than observations are retained.
package struct InstanceMarks: Sendable {
  /// The instances that some node has held under their `ip:port`, which excludes those of gRPC clients.
  var everHeld = IDSet<InstanceID>()
  /// The time at which Nacos last discarded the offline state and weight of each instance.
  private(set) var metadataExpiries = BoundedTable<InstanceID, Instant>("metadata-expiries")
  /// The last change of each instance's weight in a 1.x datum.
  package private(set) var weights = BoundedTable<InstanceID, InstanceWeight>("instance-weights")

  mutating func recordWeight(_ event: Event) {
    weights[event.instance] = event.weight
  }

  mutating func recordMetadataExpiry(_ event: Event) {
    metadataExpiries[event.instance] = event.at
  }

  mutating func forEachTable(_ body: (inout TableCapacity) -> Void) {
    body(&metadataExpiries.capacity)
    body(&weights.capacity)
  }

  mutating func forget(_ instance: InstanceID) { metadataExpiries[instance] = nil }

  /// Forgets the 1.x weight, which does not outlast a registration.
  mutating func recordRemoval(of instance: InstanceID) {
    if !weights.isEmpty { weights[instance] = nil }
  }
}
