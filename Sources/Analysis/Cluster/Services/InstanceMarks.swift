package import Primitives

/// Facts about instances that are logged once and stay true for longer than observations are retained.
package struct InstanceMarks: Sendable {
  struct Health: Sendable {
    var node: NodeID
    var isHealthy: Bool
    var since: Instant
  }

  /// The instances that some node has held under their `ip:port`, which excludes those of gRPC clients.
  var everHeld = IDSet<InstanceID>()
  /// The time at which Nacos last discarded the offline state and weight of each instance.
  private(set) var metadataExpiries = BoundedTable<InstanceID, Instant>("metadata-expiries")
  /// The last change of each instance's weight in a 1.x datum.
  package private(set) var weights = BoundedTable<InstanceID, InstanceWeight>("instance-weights")
  private var health = BoundedTable<UInt64, Health>("instance-health")

  /// The last change of health that `node` logged.
  func health(of instance: InstanceID, on node: NodeID) -> Health? {
    health[instance.key(on: node)]
  }

  mutating func recordHealth(_ event: Event, isHealthy: Bool) {
    let key = event.instance.key(on: event.node)
    guard !event.instance.isNone else { return }
    health[key] = Health(node: event.node, isHealthy: isHealthy, since: event.at)
  }

  mutating func recordWeight(_ event: Event) {
    weights[event.instance] = event.weight
  }

  mutating func recordMetadataExpiry(_ event: Event) {
    metadataExpiries[event.instance] = event.at
  }

  mutating func forEachTable(_ body: (inout TableCapacity) -> Void) {
    body(&metadataExpiries.capacity)
    body(&weights.capacity)
    body(&health.capacity)
  }

  mutating func forget(_ instance: InstanceID) { metadataExpiries[instance] = nil }

  /// Forgets the health and the 1.x weight, which do not outlast a registration.
  mutating func recordRemoval(of instance: InstanceID, on node: NodeID) {
    if !health.isEmpty { health[instance.key(on: node)] = nil }
    if !weights.isEmpty { weights[instance] = nil }
  }
}
