package import Primitives

// Services that have no available instance.
extension ClusterState {
  /// Replays a service up to `moment` on each node that was running at that time.
  private func running(_ service: ServiceID, at moment: Instant) -> [ServiceReplay] {
    replays(service, until: moment).filter { isRunning($0.node, at: moment) }
  }

  /// A service that has no available instance on any node.
  package struct EmptyService: Sendable {
    package var service: ServiceID
    /// The largest number of instances that the service ever listed.
    package var peakCount: Int
    /// Instances that are registered and offline.
    package var hidden: Int
    /// The transition that emptied the service, on the first node to log it.
    package var last: VisibilityTransition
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
    let running = own.filter { isRunning(views.views[Int($0)].node, at: moment) }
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
    return most > 0 && mayBeEmpty(own, at: moment) ? emptied(service, most, at: moment) : nil
  }

  /// True if any running node has an online instance of the service.
  package func isOffered(_ service: ServiceID) -> Bool {
    running(service, at: now).contains(where: \.offersAny)
  }

  /// The addresses of the 1.x instances that any node holds at the end of the logs.
  /// - Complexity: a replay of each service
  package func offeredAddresses() -> Set<AddressID> {
    let all = viewsOfService.keys.flatMap { running($0, at: closing) }
    return Set(all.flatMap(\.state.instances.keys).map(names.address))
  }

  /// The service of the same group and name that some node offers in another namespace; nil where there is none.
  package func twin(of service: ServiceID) -> ServiceID? {
    let (name, group) = (names.serviceName(service), names.group(service))
    return viewsOfService.keys.filter {
      $0 != service && names.serviceName($0) == name && names.group($0) == group && isOffered($0)
    }.min { $0.rawValue < $1.rawValue }
  }

  /// A counter that increases with every logged change or push of the service, so that callers can skip unchanged
  /// services.
  package func changes(of service: ServiceID) -> Int {
    (viewsOfService[service] ?? []).reduce(0) { $0 &+ views.newestRow(Int($1)) }
  }

  private func emptied(_ service: ServiceID, _ most: Int, at moment: Instant) -> EmptyService? {
    var last: VisibilityTransition?
    var hidden = 0
    let informative = running(service, at: moment).filter { !$0.namesNoPublisher }
    // Only a complete list reveals instances registered before the logs begin.
    guard
      informative.contains(where: {
        $0.isV1 || $0.state.delivered >= 0
          || nodes[Int($0.node.rawValue)].isLoggedSinceStart(at: moment)
      })
    else { return nil }
    // Only a list shows whether an instance is offline.
    let listed = informative.filter { $0.state.delivered >= 0 }
    for replay in listed.isEmpty ? informative : listed {
      guard !replay.offersAny, !replay.holdsUnloggedClients else { return nil }
      hidden = max(
        hidden, replay.state.clients.count + replay.state.instances.count)
      if let own = replay.transitions.last(where: { $0.kind == .gone || $0.kind == .hidden }),
        own.changedAt < last?.changedAt ?? .distantFuture
      {
        last = own
      }
    }
    return last.map {
      EmptyService(
        service: service, peakCount: most, hidden: hidden, last: $0,
        nodes: (listed.isEmpty ? informative : listed).map(\.node))
    }
  }
}
