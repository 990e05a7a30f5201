package import Primitives

/// Facts about instances that are logged once and stay true for longer than observations are retained.
package struct InstanceMarks: Sendable {
  struct Health: Sendable {
    var node: NodeID
    var isHealthy: Bool
    var since: Instant
  }

  private static let maxCount = 200_000

  /// The instances that some node has held under their `ip:port`, which excludes those of gRPC clients.
  var everHeld = IDSet<InstanceID>()
  /// The time at which Nacos last discarded the offline state and weight of each instance.
  private(set) var metadataExpiries: [InstanceID: Instant] = [:]
  /// The last change of each instance's weight in a 1.x datum.
  package private(set) var weights: [InstanceID: InstanceWeight] = [:]
  private var health: [UInt64: Health] = [:]

  /// The last change of health that `node` logged.
  func health(of instance: InstanceID, on node: NodeID) -> Health? {
    health[ClusterState.key(instance, node)]
  }

  mutating func recordHealth(_ event: Event, isHealthy: Bool) {
    let key = ClusterState.key(event.instance, event.node)
    guard !event.instance.isNone, health.count < Self.maxCount || health[key] != nil else { return }
    health[key] = Health(node: event.node, isHealthy: isHealthy, since: event.at)
  }

  mutating func recordWeight(_ event: Event) {
    if weights.count < Self.maxCount { weights[event.instance] = event.weight }
  }

  mutating func recordMetadataExpiry(_ event: Event) {
    guard metadataExpiries.count < Self.maxCount || metadataExpiries[event.instance] != nil else {
      return
    }
    metadataExpiries[event.instance] = event.at
  }

  mutating func forget(_ instance: InstanceID) { metadataExpiries[instance] = nil }

  /// Forgets the health and the 1.x weight, which do not outlast a registration.
  mutating func recordRemoval(of instance: InstanceID, on node: NodeID) {
    if !health.isEmpty { health[ClusterState.key(instance, node)] = nil }
    if !weights.isEmpty { weights[instance] = nil }
  }
}
