package import Explaining
package import Primitives

/// What the saved list of a service shows that would explain missing calls.
package struct ListReading: Sendable {
  /// A property of an instance that can keep calls from it, or send them to a stopped one.
  package enum Obstacle: Sendable, Hashable {
    case offline, unhealthy, zeroWeight
    case persistent
    /// A Nacos cluster other than `DEFAULT`.
    case cluster(InputText)

    package init(_ state: LineValues.State) {
      self =
        switch state {
        case .offline: .offline
        case .unhealthy: .unhealthy
        case .zeroWeight: .zeroWeight
        case .persistent: .persistent
        }
    }

    /// True if no consumer selects such an instance.
    var blocksCalls: Bool { [.offline, .unhealthy, .zeroWeight].contains(self) }
  }

  package let service: Facts.Subject
  /// The nodes that gave the list.
  package let nodes: [InputText]
  package let instanceCount: Int
  package let callableCount: Int
  /// Each obstacle with the addresses that have it, those that block calls first.
  package let obstacles: [(obstacle: Obstacle, addresses: [InputText])]
  /// True if paging or a filter may have left instances out.
  package let isPartial: Bool

  /// False if the lists of several nodes show nothing beyond their agreement.
  var isWorthReporting: Bool {
    nodes.count == 1 || callableCount == 0 || !obstacles.isEmpty
      || service.ownNamespace != nil || service.ownGroup != nil
  }

  /// Reads the lists of one service, given in time order.
  ///
  /// Nil if the nodes differ about who gets calls, or hide the real health; both have their own tasks.
  init?(_ lists: [InstanceList]) {
    let latest = lists.grouped(by: \.node).compactMap(\.last)
    let callable = latest.map { Set($0.entries.filter(\.value.isCallable).keys) }
    guard Set(callable).count == 1, !latest.contains(where: \.isProtected) else { return nil }
    var entries = Dictionary(firstOf: latest.flatMap(\.entries).map { ($0.key, $0.value) })
    // The list for consumers omits offline instances, so that of the console still explains their absence.
    if !latest.contains(where: \.includesOffline), let full = lists.last(where: \.includesOffline) {
      entries.merge(full.entries.filter { $0.value.state == .offline }) { own, _ in own }
    }
    let found = entries.map { (Facts.Subject(ip: InputText($0.ip), port: $0.port), $1) }
      .sorted { $0.0.order < $1.0.order }
      .flatMap { subject, entry in entry.obstacles.map { (obstacle: $0, subject: subject) } }
      .grouped(by: \.obstacle)
      .map { (obstacle: $0[0].obstacle, addresses: $0.compactMap(\.subject.address)) }
    service = latest[0].service
    nodes = latest.map(\.node)
    instanceCount = entries.count
    callableCount = callable[0].count
    obstacles = found.prioritizing { $0.obstacle.blocksCalls }
    isPartial = latest.allSatisfy(\.isPartial)
  }

  /// Reads the instance that a pasted request registers or changes.
  init(_ write: InstanceRequest, of subject: Facts.Subject) {
    let isOffline = (write["enabled"] ?? write["enable"])?.lowercased() == "false"
    let entry = InstanceList.Entry(
      state: isOffline ? .offline : .online, cluster: write["clusterName"],
      weight: write["weight"].flatMap(Double.init),
      isHealthy: write["healthy"]?.lowercased() != "false",
      isPersistent: write["ephemeral"]?.lowercased() == "false")
    (service, nodes, isPartial) = (write.service, [], true)
    (instanceCount, callableCount) = (1, entry.isCallable ? 1 : 0)
    obstacles = subject.address.map { address in entry.obstacles.map { ($0, [address]) } } ?? []
  }
}

extension InstanceList.Entry {
  /// The Java client's `selectInstances` returns those that are enabled and healthy, and have a weight above 0.
  var isCallable: Bool { !obstacles.contains(where: \.blocksCalls) }

  fileprivate var obstacles: [ListReading.Obstacle] {
    var all: [ListReading.Obstacle] = []
    if state == .offline { all.append(.offline) }
    if !isHealthy { all.append(.unhealthy) }
    if let weight, weight <= 0 { all.append(.zeroWeight) }
    if isPersistent { all.append(.persistent) }
    if let cluster, !["", "DEFAULT"].contains(cluster) { all.append(.cluster(InputText(cluster))) }
    return all
  }
}
