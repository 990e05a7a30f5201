import Events
package import Primitives

// Selects providers by the entries of the registration log, without reading their lives.
extension ProviderLives {
  /// The lines from which the lives of one or more providers are read together.
  package enum Site: IntegerKey {
    /// The connections from a host.
    case host(NameID)
    case address(AddressID)
    /// A connection whose host no line shows.
    case connection(ClientID)

    package var bits: UInt64 {
      switch self {
      case .host(let host): host.bits << 2
      case .address(let address): address.bits << 2 | 1
      case .connection(let client): client.bits << 2 | 2
      }
    }
  }

  func site(of holder: Holder) -> Site {
    switch holder {
    case .address(let address): .address(address)
    case .connection(let client):
      names.ip(client).isNone ? .connection(client) : .host(names.ip(client))
    }
  }

  /// The sites of each service that are not routine: a node missed one of their changes, or a fault may have touched them.
  /// - Complexity: O(entries of the log)
  package func unusualSites() -> [ServiceID: [Site]] {
    let unlogged =
      deadConnections.map { Site.host($0.host) } + rejectedInstances.keys.map(Site.address)
    var sites: [ServiceID: [Site]] = [:]
    for site in unlogged.distinct {
      for service in lives(at: site).map(\.key.service).distinct {
        sites[service, default: []].append(site)
      }
    }
    for site in sitesOfUnusualEntries {
      for service in services(at: site) { sites[service, default: []].append(site) }
    }
    return sites
  }

  private var sitesOfUnusualEntries: [Site] {
    let logging = cluster.servers.filter { cluster.coverage.has(.namingServer, on: $0) }
    let lastRestart = restarts.joined().map(\.lowerBound).max() ?? .distantPast
    let (oldTimes, faultTimes) = (
      oldModes.times(), clientFaults.all.times(within: Tolerance.recovery)
    )
    return sites(of: log.entries) { entry in
      let at = entry.first.at
      if oldTimes.contains(at) { return true }
      guard entry.kind != .unhealthy, let last = log.last(of: entry.holder) else { return true }
      if at < lastRestart, !last.kind.isDeparture { return true }
      if entry.kind.isDeparture {
        // Only its heartbeats show whether an HTTP instance left for a reason.
        if case .address = entry.holder,
          !last.kind.isDeparture || last.first.at - at > Tolerance.oneExpiry
        {
          return true
        }
        if faultTimes.contains(at) { return true }
      }
      return !log.isShared(entry, by: logging)
        && !log.isShared(entry, by: logging.filter { cluster.membership.wasMember($0, at: at) })
    }
  }

  /// The services that the lines of a site name; `.none` if they name none.
  private func services(at site: Site) -> [ServiceID] {
    let holders: [Holder] =
      switch site {
      case .host(let host): connections(at: host).map(Holder.connection)
      case .address(let address): [.address(address)]
      case .connection(let client): [.connection(client)]
      }
    let named = holders.flatMap { log.services(of: $0, until: moment) }.distinct
    return named.isEmpty ? [.none] : named
  }

  /// The lives of all providers that a service or a host has had.
  package func lives(where isWanted: (ServiceID, NameID) -> Bool) -> [ProviderLife] {
    sites(of: log.entries) { !$0.service.isNone && isWanted($0.service, $0.holder.host(names)) }
      .flatMap(lives).filter { isWanted($0.key.service, $0.key.host) }
  }

  /// The lives of the providers that a service may have had during these periods.
  package func lives(of service: ServiceID, during periods: PeriodSet) -> [ProviderLife] {
    sites(of: entriesByService[service, default: []].map { log.entries[$0] }) { entry in
      guard let last = log.last(of: entry.holder) else { return false }
      let begin = entry.kind == .added ? entry.first.at : .distantPast
      let end = last.kind == .disconnected ? last.first.at : .distantFuture
      return periods.overlaps(from: begin, through: end)
    }.flatMap { lives(at: $0).borrowed.filter { $0.key.service == service } }
  }

  private func sites(
    of entries: [RegistrationLog.Entry], where isSelected: (RegistrationLog.Entry) -> Bool
  ) -> [Site] {
    entries.compactMap { isSelected($0) ? site(of: $0.holder) : nil }.distinct
  }
}
