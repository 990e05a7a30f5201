package import Primitives

// Feeds the registration log.
extension ClusterState {
  /// Records a line of 2.0 or later about a client.
  func recordRegistration(_ kind: RegistrationLog.Kind, ofClient event: inout Event) {
    guard !event.client.isNone, kind == .disconnected || !event.service.isNone else { return }
    if failedChanges.hasOpenCopies { failedChanges.recordChange(event) }
    guard !names.isConnection(event.client) else {
      if kind == .disconnected, !silentConnections.isIdle {
        silentConnections.recordDisconnect(event, of: names.ip(event.client))
      }
      let holder = RegistrationLog.Holder.connection(event.client)
      // A connection that is logged from its start and has published nothing is only a subscriber.
      if kind == .disconnected, !registrations.has(holder), !predatesLogs(event.client) { return }
      return registrations.record(kind, of: holder, &event)
    }
    let address = names.address(event.client)
    guard !address.isNone else { return }
    if kind != .disconnected {
      recordRegistration(kind, of: names.instance(event.service, address), &event)
    } else if registrations.has(.address(address)) {
      registrations.record(kind, of: .address(address), &event)
    } else {
      registrations.recordDrop(ofUnlogged: address, event)
    }
  }

  func recordRegistration(
    _ kind: RegistrationLog.Kind, of instance: InstanceID, _ event: inout Event
  ) {
    guard !instance.isNone else { return }
    registrations.record(kind, of: .address(names.address(instance)), &event)
    switch kind {
    case .removed, .unhealthy:
      registrations.heartbeats.recordDrop(of: instance, on: event.node, at: event.at)
    case .added, .healthy:
      registrations.heartbeats.recordReturn(of: instance, on: event.node, at: event.at)
    default: break
    }
  }

  /// Applies the removals of persistent instances that a node had missed; a snapshot brings them without a line.
  func applyRaftSnapshot(_ load: Event) {
    let own = state(of: load.node)
    guard RaftGroup(rawValue: names.text(load.name)) == .persistentInstances, own.downSince == nil
    else { return }
    let recent = registrations.entries.reversed().prefix { $0.first.at > own.processStart }
    for entry in recent.filter({ $0.kind == .removed && $0.time(on: load.node) == nil }) {
      guard case .address(let address) = entry.holder else { continue }
      let lines = registrations.lines(of: entry.holder, on: servers, until: load.at).filter {
        $0.service == entry.service && $0.at >= entry.first.at
      }
      var removal = load
      (removal.client, removal.service) = (
        names.client("\(names.text(address))#false"), entry.service
      )
      guard !lines.contains(where: { $0.kind == .added }),
        servicesByClient[Int(load.node.rawValue)].remove(removal.client, entry.service)
      else { continue }
      recordRegistration(.removed, ofClient: &removal)
      recordObservation(&removal, .remove, service: entry.service)
    }
  }

  /// A number that keeps changing while a wrong listing may begin or end without any other finding.
  /// - Complexity: O(changes of the last seconds)
  package var listingRevision: Int {
    let running = servers.filter {
      coverage.has(.namingServer, on: $0) && history(of: $0).isRunning(at: now)
    }
    let recent = registrations.entries.reversed().prefix { [now] in
      now - $0.first.at <= 2 * Tolerance().split
    }
    let isUneven = recent.contains {
      now - $0.first.at > Tolerance.usualSync && !registrations.isShared($0, by: running)
    }
    let mayMalfunction =
      !silentConnections.isIdle || oldStores.isUneven(nodeCount: nodeCount)
      || now - Tolerance().split <= failedChanges.lastChange
    return isUneven || mayMalfunction ? Int(now.milliseconds / NacosTiming.distroVerify) : 0
  }

  package func lastBeat(of instance: InstanceID, until end: Instant = .distantFuture) -> Instant? {
    var last: Instant?
    eachBeat(of: instance, from: now - Self.beatMemory, to: min(end, now), onlyLast: true) {
      _, _, at in
      last = max(last ?? at, at)
    }
    return last
  }
}
