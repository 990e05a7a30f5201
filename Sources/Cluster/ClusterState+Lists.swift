package import Events
import Primitives

// Passes registrations, removals and pushed lists on to the parts that they concern.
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
      if kind == .disconnected, !registrations.has(holder), !clients.predatesLogs(event.client) {
        return
      }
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
    let own = nodes[load.node]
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
        servicesByClient[load.node].remove(removal.client, entry.service)
      else { continue }
      recordRegistration(.removed, ofClient: &removal)
      recordObservation(&removal, .remove, service: entry.service)
    }
  }

  /// Drops what a node is known to hold, because its naming-server.log has a hole; it is then like a log that begins late.
  ///
  /// A 1.x node needs none of that, since each of its lines has the whole list.
  func forgetHoldings(of node: NodeID, at line: Citation) {
    guard !nodes[node].isV1(at: now) else { return }
    nodes[node].forgetConnections()
    servicesByClient[node].clear()
    var end = Event(written: now, node: node, log: line.log, kind: .none, evidence: line.ref)
    for index in views.views.indices where views.views[index].node == node {
      views.append(&end, .restart, view: index)
    }
  }

  /// True if a host that got the node's last list of a service has not closed a connection to it since.
  func hasSubscriber(of service: ServiceID, on node: NodeID) -> Bool {
    // In 1.x mode, the lines about clients describe only a copy.
    guard !nodes[node].isV1(at: now),
      let listedAt = pushLog.lastList(toConnectedHostOf: service, on: node, names)
    else { return false }
    return coverage.shows(.namingServer, on: node, from: listedAt, to: now, proof: .start).isYes
  }

  func recordObservation(
    _ event: inout Event, _ kind: ServiceObservation.Kind, service: ServiceID,
    marks: ServiceViews.ObservationFlags = []
  ) {
    guard !service.isNone else { return }
    let slot = views.slot(service, event.node)
    views.append(&event, kind, marks: marks, view: slot)
    if kind == .add { leadingClients.insert(event.client, of: service, names) }
    guard kind == .remove || kind == .datumRemoved else { return }
    recordDeparture(event, service: service, isV1: kind == .datumRemoved)
    // Only a complete list reveals instances registered before the logs begin.
    if views.isEmptied(slot),
      kind == .datumRemoved || views.lastDelivered(slot) >= 0
        || coverage.isLoggedSinceStart(event.node, at: event.at)
    {
      recent.emptied.append(.init(at: event.at, service: service))
    }
  }

  /// The further pushes of the list just observed that would change nothing but the time; nil if any of them may.
  package func repeats(of push: inout Event) -> PushRepeats? {
    guard push.listSize > 0, !push.flags.contains(.forSubscriber),
      let slot = views.knownSlot(push.service, push.node), nodes[push.node].starting == nil,
      push.listSize >= push.publishedSize || !names.hasSeveralClusters(push.service)
    else { return nil }
    let last = views.summary(of: slot)
    let moment = push.at - Event.pushLag(push.sinceRebuilt)
    guard last.isOfSameChange(push, at: moment, []), last.delivered >= push.listSize else {
      return nil
    }
    let first =
      moment - Int64(Int32(truncatingIfNeeded: moment.milliseconds &- Int64(last.rebuilt)))
    return PushRepeats(rebuilt: (first - Tolerance.oneChange)...(first + Tolerance.oneChange))
  }

  func push(_ event: inout Event) {
    guard !event.service.isNone else { return }
    if !silentConnections.isIdle { silentConnections.recordSignOfLife(of: event.name) }
    let slot = views.slot(event.service, event.node)
    let lag = Event.pushLag(event.sinceRebuilt)
    lineProofs.recordList(&event, after: views.summary(of: slot))
    pushLog.record(&event, builtAt: event.at - lag, size: event.listSize)
    let isNew = event.flags.contains(.forSubscriber)
    if partialLists.record(&event, at: event.at - lag, view: slot, self) { return }
    let marks: ServiceViews.ObservationFlags = isNew ? .forSubscriber : []
    let before = views.summary(of: slot)
    var isOdd = views.append(&event, .push, lag: lag, marks: marks, view: slot)
    if views.newestRow(slot) != before.row,
      listSizes.mayRevealPriorState(&event, after: before, self)
    {
      isOdd = listSizes.learnFromList(event, after: before, view: slot, self) || isOdd
    }
    if isOdd { recent.unexplainedLists.append(.init(at: event.at - lag, service: event.service)) }
    if event.listSize == 0 {
      recent.emptied.append(.init(at: event.at - lag, service: event.service))
    }
  }

  private func recordDeparture(_ event: Event, service: ServiceID, isV1: Bool) {
    var instance = event.instance
    var host = names.ip(event.client)
    if isV1 {
      host = names.ip(instance)
    } else if !names.isConnection(event.client) {
      instance = names.knownInstance(service, names.address(event.client)) ?? .none
    }
    marks.recordRemoval(of: instance)
    recent.departures.append(
      RecentEvents.InstanceDeparture(
        at: event.at, service: service, instance: instance, host: host, isV1: isV1,
        isDeregistration: event.kind == .clientRemove && names.isConnection(event.client),
        citation: Citation(event)))
  }
}
