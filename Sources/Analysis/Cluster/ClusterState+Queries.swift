package import Primitives

// Queries about instance lists and heartbeats, used by the detectors.
extension ClusterState {
  /// Size of the last list of `service` that `node` pushed; -1 where it pushed none.
  package func lastDelivered(of service: ServiceID, on node: NodeID) -> Int32 {
    views.knownSlot(service, node).map { views.lastDelivered($0) } ?? -1
  }

  /// The last list of `service` that `node` pushed, as far back as lists are kept.
  package func lastList(of service: ServiceID, on node: NodeID) -> Citation? {
    guard let slot = views.knownSlot(service, node) else { return nil }
    return views.observations(of: slot).last { $0.kind == .push }?.event
  }

  /// True if `node` has logged that `client` registered an instance of any service.
  package func hasPublished(_ client: ClientID, on node: NodeID) -> Bool {
    !servicesByClient[Int(node.rawValue)].isNew(client)
  }

  /// True if a successful offline or removal request explains why an instance left.
  package func isRequested(_ leaving: RecentEvents.InstanceDeparture) -> Bool {
    operations.ids(of: leaving.service).contains { id in
      guard operations[id].kind.hides, operations[id].status < 400, let span = operations[id].span,
        span.from <= leaving.at, span.to >= leaving.at - Tolerance(isV1: true).late
      else { return false }
      let target = operations[id].instance
      if !target.isNone, !leaving.instance.isNone { return target == leaving.instance }
      let host = operations[id].target.host(names)
      // With NAT, the connection has another IP address than its instance.
      return host == leaving.host || host.isNone || leaving.host.isNone
        || !consumerNamespaces.wasServed(leaving.service, at: host)
    }
  }

  /// The node that an address text (`ip`, `ip:8848`, `ip:7848`) belongs to, as learned so far.
  package func node(of address: String) -> NodeID? { nodeNames.node(ofText: address) }

  /// The node that an interned address belongs to; the timeline has already parsed those of peers.
  package func node(of address: NameID) -> NodeID? {
    nodeNames.node(of: address) ?? node(of: names.text(address))
  }

  /// Replays `service` on every node that logged it, in node order.
  ///
  /// `moment` must be recent enough that its observations are still retained.
  package func replays(_ service: ServiceID, until moment: Instant = .distantFuture)
    -> [ServiceReplay]
  {
    let open = operations.switches(of: service)
    return views.replays(of: service, open, until: moment, names: names)
  }

  /// The slowest heartbeat that `node` answered in a period, and its end time on the reference clock.
  /// - Complexity: O(heartbeats of that node since `from`)
  package func slowestBeat(
    on node: NodeID, from: Instant, to: Instant
  ) -> (beat: Heartbeat, at: Instant)? {
    let skew = clocks.ahead(node)
    var slowest: Heartbeat?
    for index in routines.indices where routines[index].node == node {
      guard let beat = routines[index].slowest(from: from + skew, to: to + skew),
        beat.durationMs > slowest?.durationMs ?? 0
      else { continue }
      slowest = beat
    }
    return slowest.map { ($0, $0.written - skew) }
  }

  /// Calls `body` for each heartbeat of `instance` in a period, with its node and its time on the reference clock.
  ///
  /// With `onlyLast`, each access log contributes only its last such heartbeat.
  package func eachBeat(
    of instance: InstanceID, from: Instant, to: Instant, onlyLast: Bool = false,
    _ body: (NodeID, Heartbeat, Instant) -> Void
  ) {
    // Iterate by index over an array that `body` cannot change; otherwise each table is copied.
    let routines = routines
    for index in routines.indices where routines[index].count > 0 {
      let node = routines[index].node
      let skew = clocks.ahead(node)
      routines[index].each(of: instance, from: from + skew, to: to + skew) { beat in
        body(node, beat, beat.written - skew)
        return !onlyLast
      }
    }
  }

  package func clock(_ node: NodeID) -> ClockOffsetBounds? { clocks.bounds(of: node) }
  package func setClock(_ node: NodeID, _ to: ClockOffsetBounds?) { clocks.setClock(node, to) }
  package func zoneMinutes(of node: NodeID) -> Int { clocks.zoneMinutes(of: node) }

  /// When a connection was made that replaced an earlier one; nil for other clients.
  package func reconnectTime(of client: ClientID) -> Instant? {
    !client.isNone && isReconnect(client) ? Instant(names.epochMilliseconds(client)) : nil
  }

  /// The time after which a node drops the copy of a connection that nobody verifies, in ms.
  package func clientExpiry(on node: NodeID) -> Int64 {
    version(of: node) == ServerVersion(2, 0, 0)
      ? NacosTiming.firstClientExpiry : NacosTiming.clientExpiry
  }

  /// Copies what the timeline has learnt about a node's clock and zone.
  ///
  /// `inout` only to avoid copying the timeline, which took 4 % of a day's analysis.
  package func updateClock(of node: NodeID, from timeline: inout Timeline) {
    clocks.setClock(node, timeline.clock(of: node))
    if let zone = timeline.zones(of: node).last {
      clocks.setZone(node, minutes: Int(zone.minutes), isKnown: zone.basis != .assumed)
    }
  }

  /// Copies the nodes' addresses from the timeline, and returns whether the servers' logs have ended before `second`.
  package func updateAddresses(from timeline: inout Timeline, at second: Instant) -> Bool {
    if nodeNames.revision != timeline.names.revision { nodeNames = timeline.names }
    nodeNames.horizon = timeline.names.horizon
    return timeline.isAfterServerLogs(second)
  }

  /// Takes over the durations of the syncs that the timeline has measured.
  package func updateRoundTrips(from timeline: inout Timeline) {
    guard !timeline.pairing.roundTrips.pending.isEmpty else { return }
    for send in timeline.pairing.roundTrips.pending { observations.record(send) }
    timeline.pairing.roundTrips.pending.removeAll(keepingCapacity: true)
  }
}
