package import Primitives

// Services that have no available instance.
extension ClusterState {
  /// A service that has no available instance on any node.
  package struct EmptyService: Sendable {
    package var service: ServiceID
    /// The largest number of instances that the service ever listed.
    package var peakCount: Int
    /// Instances that are registered and offline.
    package var hidden: Int
    /// The transition that emptied the service, on the first node to log it.
    package var last: VisibilityTransition
    /// Earlier than that if the last instance was offline before it left.
    package var since: Instant
    /// The nodes whose logs show the service.
    package var nodes: [NodeID]
  }

  /// The services that once had an instance and have none at `moment`, sorted by id.
  /// - Complexity: O(services), and a replay for each whose last list was empty
  package func emptied(at moment: Instant) -> [EmptyService] {
    viewsOfService.keys.sorted { $0.rawValue < $1.rawValue }.compactMap { emptied($0, at: moment) }
  }

  /// A quick check, without a replay, of whether the views of the nodes running at `moment` may all be empty.
  private func mayBeEmpty(_ own: [Int32], at moment: Instant) -> Bool {
    let running = own.filter { history(of: views.views[Int($0)].node).isRunning(at: moment) }
    // Only a complete list reveals instances registered before the logs begin.
    guard
      running.contains(where: {
        let node = nodes[Int(views.views[Int($0)].node.rawValue)]
        return views.lastDelivered(Int($0)) >= 0 || node.hasDatum || !node.hasV2Core
          || node.isLoggedSinceStart(at: moment)
      })
    else { return false }
    // After a shutdown nearly every list is empty, so use the state before it.
    return moment < now
      ? !running.contains { views.showedAny(Int($0), at: moment) } : views.areEmpty(running)
  }

  /// Describes a service that recently became empty; nil if it has an available instance.
  package func emptied(_ service: ServiceID, at moment: Instant) -> EmptyService? {
    let own = viewsOfService[service] ?? []
    let most = views.peakInstanceCount(of: own)
    guard most > 0, mayBeEmpty(own, at: moment) else { return nil }
    return ServiceHistory(linesOf: service, until: moment, self).emptied(
      peakCount: most, at: moment)
  }

  /// True if any running node has an online instance of the service.
  package func isOffered(_ service: ServiceID) -> Bool {
    ServiceHistory(linesOf: service, until: now, self).isOffered
  }

  /// The time at which some node first added an instance of the service after a recent moment.
  package func firstAddition(to service: ServiceID, after moment: Instant) -> Instant? {
    (viewsOfService[service] ?? []).flatMap { views.latestObservations(of: Int($0)) }
      .filter { ($0.kind == .add || $0.kind == .datumAdded) && $0.at > moment }.map(\.at).min()
  }

  /// The addresses of the 1.x instances that any node holds at the end of the logs.
  /// - Complexity: a replay of each service
  package func offeredAddresses() -> Set<AddressID> {
    let all = viewsOfService.keys.flatMap {
      ServiceHistory(linesOf: $0, until: closing, self).datumInstances(at: closing)
    }
    return Set(all.map(names.address))
  }

  /// The service of the same group and name that some node offers in another namespace; nil where there is none.
  package func twin(of service: ServiceID) -> ServiceID? {
    let (name, group) = (names.serviceName(service), names.group(service))
    return viewsOfService.keys.filter {
      $0 != service && names.serviceName($0) == name && names.group($0) == group && isOffered($0)
    }.min { $0.rawValue < $1.rawValue }
  }

  /// The services with a logged change or push since the last call, which is why only one rule may ask.
  package func takeChangedServices() -> Set<ServiceID> { views.takeChangedServices() }
}
