import Events
package import Primitives

/// Tracks how instances are stored: as persistent or ephemeral, and on 1.x in which nodes' datums.
package final class InstanceStorage {
  private let names: SymbolTable
  private(set) var twins = TwinInstances()
  private var servicesByName = ServicesByName()
  /// The time at which each 1.x instance left a node's list, keyed by instance and node; the distant future while it is
  /// listed.
  private var listedUntil: [UInt64: Instant] = [:]
  /// The keys of `listedUntil` whose removal only naming-event.log showed, so that no datum may show their return.
  private var removedByList: Set<UInt64> = []
  /// The keys whose addition only naming-event.log showed, so that no datum may show their removal.
  private var addedByList: Set<UInt64> = []
  /// Instances that were registered as persistent, and not as ephemeral since.
  private var persistent: Set<InstanceID> = []
  /// Whether the clients of each service are ephemeral; from 2.0 on a service has only one kind.
  package private(set) var hasEphemeralClients = IDMap<ServiceID, Bool>()

  init(names: SymbolTable) { self.names = names }

  func restart(_ node: NodeID) { twins.removeAll(on: node) }

  func expire(before limit: Instant) {
    guard listedUntil.values.contains(where: { $0 < limit }) else { return }
    listedUntil = listedUntil.filter { $0.value >= limit }
    removedByList = removedByList.filter { listedUntil[$0] != nil }
  }

  /// Applies a change from naming-event.log, which matters only where the datums do not show it.
  func applyListChange(_ event: inout Event, _ cluster: ClusterState) {
    // `{IP-DEAD}` names no namespace, but the list that follows it does.
    if event.kind == .unlisted, event.b == 1, isListedInSeveralNamespaces(event) { return }
    let hasDatums = cluster.coverage.showsDatums(on: event.node, at: event.at)
    // From 2.0 on these lists are only a late copy, and just naming-server.log shows the mode.
    if !hasDatums, cluster.nodes[event.node].hasClientSyncs { return }
    guard event.kind == .listed, event.isStillListed else {
      if hasDatums, isFirstLineOfDeparted(&event, cluster) { return applyDatum(&event, cluster) }
      let isMissing = event.kind == .unlisted && event.b == 0 && twins.removeAssumed(event)
      let key = event.instance.key(on: event.node)
      let endsListChange = (event.kind == .listed ? removedByList : addedByList).contains(key)
      // A node's first datum of a service shows no removal, although other lines have shown the instance.
      let isOnlyInLists =
        event.kind == .unlisted && listedUntil[key] == nil
        && cluster.heartbeats.isRegisteredOverHTTP(event.instance)
      return hasDatums && !isMissing && !endsListChange && !isOnlyInLists
        ? () : applyDatum(&event, cluster)
    }
    guard listedUntil[event.instance.key(on: event.node)] != .distantFuture else {
      return
    }
    if hasDatums { twins.assume(event, isPersistent: !isPersistent(event.instance)) }
    cluster.requestReader.recordTwin(of: event)
    applyDatum(&event, cluster)
  }

  /// True for the `{IP-DEAD}` of an instance that registered before the logs begin, if its namespace is clear.
  private func isFirstLineOfDeparted(_ event: inout Event, _ cluster: ClusterState) -> Bool {
    guard event.kind == .unlisted, event.b == 1, !event.instance.isNone,
      !cluster.coverage.isLoggedSinceStart(event.node, at: event.at),
      namesakes(of: event).allSatisfy({ listedUntil[$0.key(on: event.node)] == nil })
    else { return false }
    let others = servicesByName.of(event.service, names).filter {
      $0 != event.service && names.group($0) == names.group(event.service)
    }
    guard let other = others.first else { return true }
    guard others.count == 1, cluster.views.knownSlot(event.service, event.node) == nil else {
      return false
    }
    (event.service, event.instance) = (other, names.instance(other, names.address(event.instance)))
    return true
  }

  func applyDatum(_ event: inout Event, _ cluster: ClusterState) {
    // 2.0.x writes 1.x lines beside the v2 ones, 4 s late: not a sync delay (docs/contributing/nacos.md, Storage).
    let node = event.node
    guard !cluster.nodes[node].hasV2Core || cluster.nodes[node].isBeingUpgraded else { return }
    var kind: ServiceObservation.Kind =
      switch event.kind {
      case .datumAdded, .listed: .datumAdded
      case .datumRemoved, .unlisted: .datumRemoved
      case .datumEnabled: .datumEnabled
      default: .datumDisabled
      }
    if event.kind != .listed, event.kind != .unlisted {
      guard let combined = twins.apply(kind, of: event) else { return }
      kind = combined
      // The first datum after a hole repeats what the lists have shown meanwhile.
      if kind == .datumRemoved, removedByList.contains(event.instance.key(on: node)) { return }
    }
    if event.kind == .listed, !event.isStillListed {
      addedByList.insert(event.instance.key(on: node))
    } else if !addedByList.isEmpty {
      addedByList.remove(event.instance.key(on: node))
    }
    if event.kind == .unlisted {
      removedByList.insert(event.instance.key(on: event.node))
    } else if !removedByList.isEmpty {
      removedByList.remove(event.instance.key(on: event.node))
    }
    if kind == .datumAdded {
      cluster.marks.everHeld.insert(event.instance)
      listedUntil[event.instance.key(on: event.node)] = .distantFuture
      if event.kind == .datumAdded {
        recordPersistence(event.instance, event.flags.contains(.persistent))
      }
    } else if kind == .datumRemoved {
      let isGone = listedUntil.updateValue(
        event.at, forKey: event.instance.key(on: event.node))
      // The line for the single instance may come before or after the list without it.
      if event.kind == .unlisted, let isGone, event.at - isGone < Tolerance.sameMoment,
        isGone <= event.at
      {
        return
      }
    }
    // In a log that begins mid-run, the first datum lists existing instances, not new ones.
    let isFromBefore =
      event.isFromFirstDatum && !(event.kind == .listed && event.isStillListed)
      && !cluster.coverage.isLoggedSinceStart(event.node, at: event.at)
    cluster.recordObservation(
      &event, kind, service: event.service, marks: isFromBefore ? .isFromBefore : [])
    let change: RegistrationLog.Kind =
      switch kind {
      case .datumAdded: isFromBefore ? .found : .added
      case .datumRemoved: .removed
      case .datumEnabled: .enabled
      default: .disabled
      }
    if change == .added, event.isFromFirstDatum {
      cluster.registrations.recordFirstList(with: event.instance, at: event.at)
    }
    cluster.recordRegistration(change, of: event.instance, &event)
    if kind == .datumEnabled || kind == .datumDisabled {
      cluster.recent.flips.append(
        RecentEvents.LoggedNodeEvent(event, disabled: kind == .datumDisabled))
    }
  }

  /// Corrects the namespace for the lines of 1.x that omit it, for which `public` was assumed.
  @inline(__always)
  func resolveNamespace(_ event: inout Event) {
    switch event.kind {
    case .autoDelete, .autoDeleteFailed, .unhealthy, .healthy, .unlisted:
      if !listedUntil.isEmpty { findNamespace(&event) }
    default: break
    }
  }

  /// True if a node lists the instance or did so very recently.
  ///
  /// Some lines about a removal come after it.
  private func isRecentlyListed(_ instance: InstanceID, on node: NodeID, at moment: Instant) -> Bool
  {
    listedUntil[instance.key(on: node)].map { moment - $0 <= Tolerance.oneExpiry } ?? false
  }

  /// Sets an event's namespace if its node has the instance in exactly one other namespace.
  private func findNamespace(_ event: inout Event) {
    guard !event.instance.isNone, names.namespace(event.service) == "public",
      !isRecentlyListed(event.instance, on: event.node, at: event.at)
    else { return }
    let found = namesakes(of: event).filter { isRecentlyListed($0, on: event.node, at: event.at) }
    guard found.count == 1 else { return }
    event.instance = found[0]
    event.service = names.service(found[0])
  }

  private func isListedInSeveralNamespaces(_ event: Event) -> Bool {
    namesakes(of: event).count { listedUntil[$0.key(on: event.node)] == .distantFuture } > 1
  }

  /// The known instances with the event's address, service name and group, in all namespaces.
  private func namesakes(of event: Event) -> [InstanceID] {
    servicesByName.learn(names)
    let (address, group) = (names.address(event.instance), names.group(event.service))
    return servicesByName.of(event.service, names).filter { names.group($0) == group }
      .compactMap { names.knownInstance($0, address) }
  }

  func recordKind(ofClient event: borrowing Event) {
    guard !event.service.isNone, !event.client.isNone else { return }
    hasEphemeralClients[event.service] = !names.isPersistent(event.client)
  }

  func recordPersistence(_ instance: InstanceID, _ isPersistent: Bool) {
    if isPersistent {
      persistent.insert(instance)
    } else if !persistent.isEmpty {
      persistent.remove(instance)
    }
  }

  /// True if the instance was last registered as persistent.
  ///
  /// A request to remove an ephemeral instance then has no effect on it.
  package func isPersistent(_ instance: InstanceID) -> Bool { persistent.contains(instance) }

  /// True if any node lists the instance as ephemeral 1.x data.
  func isEphemeral(_ instance: InstanceID, on servers: [NodeID], at moment: Instant) -> Bool {
    !isPersistent(instance) && servers.contains { isRecentlyListed(instance, on: $0, at: moment) }
  }
}

extension InstanceID {
  func key(on node: NodeID) -> UInt64 { UInt64(rawValue) << 16 | UInt64(node.rawValue) }
}
