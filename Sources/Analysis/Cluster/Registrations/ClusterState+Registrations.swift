import Primitives

// Feeds the registration log.
extension ClusterState {
  /// Records a line of 2.0 or later about a client.
  func recordRegistration(_ kind: RegistrationLog.Kind, ofClient event: inout Event) {
    guard !event.client.isNone, kind == .disconnected || !event.service.isNone else { return }
    guard !names.isConnection(event.client) else {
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
    }
  }

  func recordRegistration(
    _ kind: RegistrationLog.Kind, of instance: InstanceID, _ event: inout Event
  ) {
    guard !instance.isNone else { return }
    registrations.record(kind, of: .address(names.address(instance)), &event)
    switch kind {
    case .removed, .unhealthy: registrations.heartbeats.recordDrop(of: instance, at: event.at)
    case .added, .healthy: registrations.heartbeats.recordReturn(of: instance, at: event.at)
    default: break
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
    return isUneven ? Int(now.milliseconds / NacosTiming.distroVerify) : 0
  }

  func lastBeat(of instance: InstanceID) -> Instant? {
    var last: Instant?
    eachBeat(of: instance, from: now - Self.beatMemory, to: now, onlyLast: true) { _, _, at in
      last = max(last ?? at, at)
    }
    return last
  }
}
