package import Events
package import Primitives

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

/// What the nodes offer of each service, by their own lines.
package struct Services: ClusterPart {
  let cluster: ClusterState

  /// Size of the last list of `service` that `node` pushed; -1 where it pushed none.
  package func lastDelivered(of service: ServiceID, on node: NodeID) -> Int32 {
    cluster.views.knownSlot(service, node).map { cluster.views.lastDelivered($0) } ?? -1
  }

  /// The last list of `service` that `node` pushed, as far back as lists are kept.
  package func lastList(of service: ServiceID, on node: NodeID) -> Citation? {
    guard let slot = cluster.views.knownSlot(service, node) else { return nil }
    return cluster.views.observations(of: slot).last { $0.kind == .push }?.event
  }

  /// Replays `service` on every node that logged it, in node order.
  ///
  /// `moment` must be recent enough that its observations are still retained.
  package func replays(_ service: ServiceID, until moment: Instant = .distantFuture)
    -> [ServiceReplay]
  {
    let open = operations.switches(of: service)
    return cluster.views.replays(of: service, open, until: moment, names: names)
  }

  /// The services that once had an instance and have none at `moment`, sorted by id.
  /// - Complexity: O(services), and a replay for each whose last list was empty
  package func emptied(at moment: Instant) -> [EmptyService] {
    cluster.viewsOfService.keys.sorted { $0.rawValue < $1.rawValue }.compactMap {
      emptied($0, at: moment)
    }
  }

  /// A quick check, without a replay, of whether the views of the nodes running at `moment` may all be empty.
  private func mayBeEmpty(_ own: [Int32], at moment: Instant) -> Bool {
    let running = own.filter {
      cluster.history(of: cluster.views.views[Int($0)].node).isRunning(at: moment)
    }
    // Only a complete list reveals instances registered before the logs begin.
    guard
      running.contains(where: {
        let node = nodes[cluster.views.views[Int($0)].node]
        return cluster.views.lastDelivered(Int($0)) >= 0 || node.hasDatum || !node.hasV2Core
          || coverage.isLoggedSinceStart(node.node, at: moment)
      })
    else { return false }
    // After a shutdown nearly every list is empty, so use the state before it.
    return moment < now
      ? !running.contains { cluster.views.showedAny(Int($0), at: moment) }
      : cluster.views.areEmpty(running)
  }

  /// Describes a service that recently became empty; nil if it has an available instance.
  package func emptied(_ service: ServiceID, at moment: Instant) -> EmptyService? {
    let own = cluster.viewsOfService[service] ?? []
    let most = cluster.views.peakInstanceCount(of: own)
    guard most > 0, mayBeEmpty(own, at: moment) else { return nil }
    return ServiceHistory(linesOf: service, until: moment, cluster).emptied(
      peakCount: most, at: moment)
  }

  /// True if any running node has an online instance of the service.
  package func isOffered(_ service: ServiceID) -> Bool {
    ServiceHistory(linesOf: service, until: now, cluster).isOffered
  }

  /// The time at which some node first added an instance of the service after a recent moment.
  package func firstAddition(to service: ServiceID, after moment: Instant) -> Instant? {
    (cluster.viewsOfService[service] ?? []).flatMap { (view: Int32) in
      cluster.views.latestObservations(of: Int(view))
    }.filter { ($0.kind == .add || $0.kind == .datumAdded) && $0.at > moment }.map(\.at).min()
  }

  /// The addresses of the 1.x instances that any node holds at the end of the logs.
  /// - Complexity: a replay of each service
  package func offeredAddresses() -> Set<AddressID> {
    let all = cluster.viewsOfService.keys.flatMap {
      ServiceHistory(linesOf: $0, until: cluster.closing, cluster).datumInstances(
        at: cluster.closing)
    }
    return Set(all.map(names.address))
  }

  /// The service of the same group and name that some node offers in another namespace; nil where there is none.
  package func twin(of service: ServiceID) -> ServiceID? {
    let (name, group) = (names.serviceName(service), names.group(service))
    return cluster.viewsOfService.keys.filter {
      $0 != service && names.serviceName($0) == name && names.group($0) == group && isOffered($0)
    }.min { $0.rawValue < $1.rawValue }
  }

  /// The services with a logged change or push since the last call, which is why only one rule may ask.
  package func takeChangedServices() -> Set<ServiceID> { cluster.views.takeChangedServices() }

  /// A number that keeps changing while a wrong listing may begin or end without any other finding.
  /// - Complexity: O(changes of the last seconds)
  package var listingRevision: Int {
    let running = servers.filter {
      coverage.has(.namingServer, on: $0) && cluster.history(of: $0).isRunning(at: now)
    }
    let recent = registrations.entries.reversed().prefix { [now] in
      now - $0.first.at <= 2 * Tolerance().split
    }
    let isUneven = recent.contains {
      now - $0.first.at > Tolerance.usualSync && !registrations.isShared($0, by: running)
    }
    let mayMalfunction =
      !cluster.silentConnections.isIdle || cluster.oldStores.isUneven(nodeCount: cluster.nodeCount)
      || now - Tolerance().split <= cluster.failedChanges.lastChange
    return isUneven || mayMalfunction ? Int(now.milliseconds / NacosTiming.distroVerify) : 0
  }
}
