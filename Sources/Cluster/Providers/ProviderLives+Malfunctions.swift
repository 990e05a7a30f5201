package import Events
package import Primitives

// Corrects the lives where a part of Nacos does not work, so that its lines about clients are not the whole truth.
extension ProviderLives {
  // MARK: dead connections

  /// The silences that no fault of a node and no reconnect explains, in time order.
  package var unexplainedSilences: [SilentConnections.Silence] {
    cluster.silentConnections.lasting.filter { silence in
      let isOfNode = clientFaults.all.contains {
        $0.nodes.contains(silence.node) && $0.lasts(at: silence.overdue)
      }
      let hasReconnected = connections(at: silence.host).contains {
        (silence.began...silence.overdue).contains(Instant(names.epochMilliseconds($0)))
      }
      return silence.overdue <= moment && !isOfNode && !hasReconnected
    }
  }

  func findDeadConnections() -> [SilentConnections.Silence] {
    unexplainedSilences.filter {
      !dropsSilentConnections($0.node) && cluster.coverage.has(.namingServer, on: $0.node)
    }
  }

  /// True if a connection that the node keeps must belong to a client that still sends.
  ///
  /// Every release but 2.2 drops a silent one that ignores a probe, and logs those checks outside nacos.log.
  /// Source: `ConnectionManager` up to 2.1, `NacosRuntimeConnectionEjector` from 2.3 on.
  package func dropsSilentConnections(_ node: NodeID) -> Bool {
    if let version = cluster.version(of: node) { return (version.major, version.minor) != (2, 2) }
    return [.remoteDigest, .pluginControlConnection].contains {
      cluster.coverage.isRegular($0, on: node)
    }
  }

  /// False if the logs show that the provider is another process on the host than the silent one.
  private func mayBeSilent(_ life: ProviderLife, in silence: SilentConnections.Silence) -> Bool {
    let during = (silence.began + Tolerance().lag)..<max(silence.overdue, silence.last.at)
    guard
      let client = life.connections.last(where: {
        Instant(names.epochMilliseconds($0)) <= silence.overdue
      })
    else { return life.connections.isEmpty }
    let lines = log.lines(of: .connection(client), on: cluster.servers, until: moment)
    let changes = lines.filter { $0.kind != .disconnected && !isLoad($0) && !isRepair($0) }
    if changes.contains(where: { $0.node == silence.node && during.contains($0.at) }) {
      return false
    }
    // The node that has a connection logs each of its changes first.
    guard let first = changes.first, first.at == lines[0].at else { return true }
    return first.node == silence.node || !cluster.clocks.isOrdered(first.node, silence.node)
  }

  /// True if the logs show every connection of a silent host, and so all that it has registered.
  ///
  /// A push names the address that the client reports, and a connection that of its socket. Behind NAT they differ.
  package func showsRegistrations(of silence: SilentConnections.Silence) -> Bool {
    cluster.coverage.showsAllRegistrations(on: silence.node, at: silence.began)
      && names.clients(at: silence.host, limit: .max, where: names.isConnection)?.isEmpty == false
  }

  func withDeadConnections(_ logged: [ProviderLife], at host: NameID) -> [ProviderLife] {
    guard let silences = deadConnectionsByHost[host] else { return logged }
    var all = logged + unloggedLives(at: host, besides: logged, silences[0])
    for silence in silences {
      for index in all.indices
      where !all[index].sharesHost && all[index].stages[silence.overdue].kind.shouldBeListed == true
        && mayBeSilent(all[index], in: silence)
      {
        let next = all[index].stages.all.first { $0.from > silence.overdue }?.from ?? .distantFuture
        all[index].stages.set(.init(.unknown, since: silence.began), from: silence.began, to: next)
        all[index].stages.set(
          .init(.unresponsive, since: silence.overdue, line: silence.first), from: silence.overdue,
          to: min(next, silence.end(asOf: moment) ?? next))
      }
    }
    return all
  }

  /// The instances of a connection from before the logs that only requests name.
  private func unloggedLives(
    at host: NameID, besides logged: [ProviderLife], _ silence: SilentConnections.Silence
  ) -> [ProviderLife] {
    guard !cluster.coverage.showsAllRegistrations(on: silence.node, at: silence.began) else {
      return []
    }
    let instances = cluster.named.byService.keys.compactMap { cluster.named.only($0, at: host) }
      .filter {
        instance in
        !cluster.marks.everHeld.contains(instance)
          && !logged.contains { $0.key.service == names.service(instance) }
      }
    let clients = connections(at: host).filter { cluster.clients.predatesLogs($0) }
    let ends = clients.flatMap {
      log.lines(of: .connection($0), on: cluster.servers, until: moment)
    }.filter { $0.kind == .disconnected && $0.at >= silence.overdue }
    return instances.map { instance in
      var life = ProviderLife(key: InstanceKey(instance, names), connections: clients)
      life.enter(.running, at: .distantPast)
      if let line = silence.disconnect { life.enter(.disconnected, at: line.at, line) }
      life.holdings = nodes.servers.map {
        knowledge.holdings(of: .init(origin: .existed(at: silence.overdue)), from: ends, on: $0)
      }
      return life
    }
  }

  /// True if a host had connections, and every node has logged the end of each, the last of them after `time`.
  package func hasDisconnected(_ host: NameID, after time: Instant) -> Bool {
    let ends = connections(at: host).compactMap { log.last(of: .connection($0)) }
    return ends.contains { $0.first.at > time }
      && ends.allSatisfy { $0.kind == .disconnected && log.isShared($0, by: cluster.servers) }
  }

  // MARK: dropped clients

  /// The connections from before the logs that ended after `time`, and of which no line names a service.
  package func unnamedDisconnects(after time: Instant) -> [(client: ClientID, at: Instant)] {
    log.entries[log.entries.partitioningIndex { $0.first.at > time }...].compactMap { entry in
      guard case .connection(let client) = entry.holder, entry.kind == .disconnected,
        entry.previous == 0
      else { return nil }
      return (client, entry.first.at)
    }
  }

  /// The services with an address that no registration accounts for, such as one that only heartbeats name.
  ///
  /// Nil if an access log is missing, so that any service may have one.
  /// - Complexity: O(instances)
  package func servicesWithUnloggedAddresses() -> Set<ServiceID>? {
    guard cluster.coverage.hasAllAccessLogs else { return nil }
    let unlogged = names.allInstances.filter {
      !log.has(.address(names.address($0))) && connections(at: names.ip($0)).isEmpty
    }
    return Set(unlogged.map(names.service))
  }

  // MARK: failed changes

  func withFailedRegistrations(_ logged: [ProviderLife], at address: AddressID) -> [ProviderLife] {
    var all = logged
    for instance in rejectedInstances[address] ?? [] {
      guard let attempts = cluster.failedChanges.registrations[instance] else { continue }
      let key = InstanceKey(instance, names)
      let index = all.firstIndex { $0.key == key } ?? all.count
      if index == all.count {
        let subject = Knowledge.Subject(
          origin: .created(earliest: attempts.last, logged: attempts.began))
        let holdings = nodes.servers.map { knowledge.holdings(of: subject, from: [], on: $0) }
        all.append(ProviderLife(key: key, holdings: holdings))
      }
      let next = all[index].stages.all.first { $0.from > attempts.began }?.from ?? .distantFuture
      all[index].stages.set(
        .init(.rejected, since: attempts.began, line: attempts.opener), from: attempts.began,
        to: min(next, attempts.last + Tolerance.beatExpiry))
    }
    return all
  }

  /// The change that a client had made on another node just before its copy failed.
  package func origin(of copy: FailedChanges.Copy) -> (service: ServiceID, line: Citation)? {
    let lines = log.lines(of: Holder(copy.client, names), on: cluster.servers, until: copy.line.at)
    return lines.last {
      $0.node != copy.line.node && !$0.service.isNone && copy.line.at - $0.at <= Tolerance().split
    }.map { ($0.service, $0.citation) }
  }

  // MARK: 1.x mode

  /// Replaces the holdings of each node in 1.x mode with the content of its old store.
  func withOldStores(_ life: ProviderLife) -> ProviderLife {
    var life = life
    for problem in oldModes {
      guard
        let period = cluster.oldStores.periods.last(where: { problem.evidence.first == $0.first })
      else { continue }
      let (node, end) = (period.node, problem.isOver ? problem.ended : .distantFuture)
      let stored = holdings(of: life, in: period)
      // A node keeps the list that it built from its old store until it rebuilds that.
      if problem.isOver,
        stored[end].state != life.holdings[node][end].state || stored[end].state == .held
      {
        let next = life.holdings[node].all.first { $0.from > end }?.from ?? .distantFuture
        // It logs the end of the mode with its next check, so a list from just before may be new already.
        let first = firstRebuild(
          of: life.key.service, on: period.node, after: end - NacosTiming.upgradeCheck)
        let isKept = first.map { $0 > end } == true
        let rebuilt =
          isKept ? first : firstRebuild(of: life.key.service, on: period.node, after: end)
        var kept = isKept ? stored[end] : ProviderLife.Holding(state: .unknown)
        kept.isInOldStore = true
        if isKept || stored[end].state != life.holdings[node][end].state {
          life.holdings[node].set(kept, from: end, to: min(next, rebuilt ?? next))
        }
      }
      for (range, var holding) in stored.periods {
        holding.isInOldStore = true
        life.holdings[node].set(
          holding, from: max(range.lowerBound, problem.began), to: min(range.upperBound, end))
      }
    }
    return life
  }

  /// The first line, push or request after `time` for which a node rebuilt its list of a service.
  private func firstRebuild(of service: ServiceID, on node: NodeID, after time: Instant) -> Instant?
  {
    let logged = [
      firstChange(of: service, on: node, after: time),
      cluster.pushLog.firstList(of: service, on: node, after: time),
    ].compactMap(\.self).min()
    guard let logged else { return nil }
    let all = cluster.operations.all
    let later = all[all.partitioningIndex { $0.opener.at > time - Tolerance.accessLogDelay }...]
    let request = later.prefix { $0.opener.at <= logged }.first {
      $0.opener.at > time && ($0.service == service || $0.service.isNone)
    }
    return request?.opener.at ?? logged
  }

  /// The periods in which a node in 1.x mode held an instance, and so got its heartbeats.
  func timesInOldStores(_ life: ProviderLife) -> [Range<Instant>] {
    guard !oldModes.isEmpty else { return [] }
    return withOldStores(life).holdings.flatMap {
      $0.ranges { $0.isInOldStore && $0.state == .held }
    }
  }

  private func holdings(of life: ProviderLife, in period: OldStores.Period) -> Steps<
    ProviderLife.Holding
  > {
    let (key, stored) = (life.key, period.holdings[life.key.service])
    let own = (stored ?? [:]).filter {
      key.address.isNone ? names.ip($0.key) == key.host : $0.key == key.address
    }
    let isLogged =
      stored != nil || cluster.coverage.showsAllRegistrations(on: period.node, at: period.last.at)
    guard isLogged, own.count < 2, !life.sharesHost, !key.host.isNone else {
      return Steps(.init(state: .unknown))
    }
    return own.first?.value ?? Steps(.init(state: .absent, line: period.first))
  }
}

extension NodeProblem {
  /// Whether the fault had begun when a provider's heartbeat failed to appear in the access logs.
  func canExplain(beatMissingAt due: Instant) -> Bool {
    // A process that is killed, or still stands still, has not written the last seconds of its access log.
    let lacksLastLines = kind == .down ? !isOrderly : isUnresponsive && !isOver
    return due >= began - (lacksLastLines ? Tolerance.accessLogDelay : Tolerance.sameRequest)
  }
}
