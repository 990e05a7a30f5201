import Cluster
import Events
import Primitives

/// Finds the Nacos service that a failed call was meant for.
struct CalledServiceFinder {
  let cluster: ClusterState

  /// The service in the consumer's lists or, if it logs none, on the nodes; none if the target is no known service.
  func service(of key: CallSeries.Key, client: CallClient) -> ServiceID {
    let (names, lists) = (cluster.names, cluster.consumers)
    let subscribed = lists.services(of: key.consumer)
    let services = subscribed.isEmpty ? Array(cluster.viewsOfService.keys) : subscribed
    let name = key.name.isNone ? "" : names.text(key.name).lowercased()
    let byName = name.isEmpty ? [] : services.filter { isCalled($0, name) }
    if byName.count == 1 { return byName[0] }
    guard !key.address.isNone else { return .none }
    let address = names.address(names.text(key.address))
    // An address can pass from one service to another, so the latest holder counts.
    let holders = (byName.isEmpty ? services : byName).compactMap {
      service -> (service: ServiceID, until: Instant)? in
      guard let instance = names.knownInstance(service, address) else { return nil }
      let consumers = subscribed.isEmpty ? lists.consumers(of: service) : [key.consumer]
      let period = consumers.lazy.flatMap { lists.periods(of: $0, service).reversed() }
        .first { $0.instance == instance }
      let isOnNodes =
        subscribed.isEmpty && cluster.named.byService[service]?.contains(instance) == true
      return period != nil || isOnNodes ? (service, period?.until?.at ?? .distantFuture) : nil
    }
    // Other libraries also call programs on the same host that are not registered.
    if holders.isEmpty, subscribed.isEmpty, client == .gateway || client == .dubbo {
      return onlyService(among: services, at: names.ip(address))
    }
    return holders.max {
      ($0.until, names.serviceName($1.service)) < ($1.until, names.serviceName($0.service))
    }?.service ?? .none
  }

  /// The one service with a provider at a host whose port the nodes did not log, as for a gRPC client.
  private func onlyService(among services: [ServiceID], at host: NameID) -> ServiceID {
    let served = services.filter {
      cluster.consumerNamespaces.wasServed($0, at: host) && cluster.named.of($0, at: host).isEmpty
    }
    return served.count == 1 ? served[0] : .none
  }

  /// Whether callers know a service by this name; Dubbo registers an interface as `providers:NAME:VERSION:GROUP`.
  private func isCalled(_ service: ServiceID, _ name: String) -> Bool {
    let own = cluster.names.serviceName(service).lowercased()
    return own == name || own.hasPrefix("providers:\(name):")
  }
}
