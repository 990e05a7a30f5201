import Events
package import Primitives

// Keeps a long live run from growing.
extension ClusterState {
  /// Calls `body` with the capacity of each table that refuses entries when it is full.
  package func forEachTable(_ body: (inout TableCapacity) -> Void) {
    marks.forEachTable(body)
    disabledRegistrations.forEachTable(body)
    ports.forEachTable(body)
    body(&consumerNamespaces.hostCapacity)
    body(&consumers.capacity)
  }

  /// Drops the operations that ended before `horizon` and the instances that have been gone since then.
  ///
  /// The operations in `kept` stay, with their instances. So do the writes that decide the state of a registered instance.
  /// `wronglyListed` has the hosts with a wrong listing at `horizon`, and the time from which each needs its history.
  /// - Complexity: One replay per service and node
  package func forget(
    before horizon: Instant, except kept: Set<Int>, wronglyListed: [NameID: Instant]
  ) {
    historyBegin = max(historyBegin, wronglyListed.values.reduce(horizon, min))
    var inUse = Set(Set(viewsOfService.keys).union(consumers.allServices).flatMap(hostsInUse))
    let deciding = decidingWrites(to: inUse, before: horizon)
    let targets = kept.map { Host(InstanceKey(operations[$0], names)) }
    inUse.formUnion(targets)
    operations.forget(
      before: horizon, except: kept.union(deciding).union(listSizes.unnamedOfflines.values.joined())
    )
    consumers.forget(before: horizon)
    pushLog.forget(before: horizon)
    logBreaks.forget(before: horizon)
    silentConnections.forget(before: horizon)
    oldStores.forget(before: horizon)
    failedChanges.forget(before: horizon)
    forgetRegistrations(
      before: horizon, inUse: Set(inUse.map(\.ip)),
      open: Set(wronglyListed.keys).union(targets.map(\.ip)))
    defer {
      let logged = named.byService.values.joined().map { (names.service($0), names.ip($0)) }
      consumerNamespaces.forgetProviders(except: logged + inUse.map { ($0.service, $0.ip) })
    }
    for service in Array(named.byService.keys) {
      let gone = named.forget(of: service, before: horizon, now: now) {
        inUse.contains(Host(service: service, ip: names.ip($0)))
      }
      for instance in gone {
        marks.forget(instance)
        let host = names.ip(instance)
        guard named.of(service, at: host).isEmpty else { continue }
        ports.forget(service, at: host, names)
        disabledRegistrations.forget(service, at: host, names)
        for view in viewsOfService[service] ?? [] { views.forget(host: host, in: Int(view)) }
      }
    }
  }

  /// Keeps the whole past of the `open` hosts, and of the others in use as much as decides their state.
  private func forgetRegistrations(before horizon: Instant, inUse: Set<NameID>, open: Set<NameID>) {
    let running = servers.filter {
      coverage.has(.namingServer, on: $0) && history(of: $0).isRunning(at: horizon)
    }
    registrations.forget(before: horizon, names) { holder in
      let host = holder.host(names)
      let isRecent = registrations.last(of: holder)?.first.at ?? horizon >= horizon
      guard isRecent || inUse.contains(host) else { return horizon }
      return open.contains(host)
        ? .distantPast : registrations.beginOfState(of: holder, at: horizon, on: running)
    }
  }

  /// True if a node holds an instance of the service on the instance's host, or a consumer lists one.
  package func isInUse(_ instance: InstanceID) -> Bool {
    hostsInUse(names.service(instance)).contains { $0.ip == names.ip(instance) }
  }

  /// A host of a service, which is all that the lines say about a gRPC instance.
  private struct Host: Hashable {
    var service: ServiceID
    var ip: NameID

    init(service: ServiceID, ip: NameID) { (self.service, self.ip) = (service, ip) }
    init(_ key: InstanceKey) { self.init(service: key.service, ip: key.host) }
  }

  private func hostsInUse(_ service: ServiceID) -> [Host] {
    var hosts: [NameID] = []
    for replay in services.replays(service) {
      hosts += replay.state.clients.keys.map { names.ip($0) }
      hosts += replay.state.instances.keys.map { names.ip($0) }
    }
    for consumer in consumers.consumers(of: service) {
      hosts += consumers.list(of: consumer, service)?.current.map { names.ip($0.instance) } ?? []
    }
    return hosts.map { Host(service: service, ip: $0) }
  }

  /// The last old write of each kind and outcome to each target that is in use or unknown.
  private func decidingWrites(to inUse: Set<Host>, before horizon: Instant) -> [Int] {
    struct Write: Hashable {
      var target: InstanceKey
      var kind: Operation.Kind
      var hasFailed: Bool
    }
    var last: [Write: Int] = [:]
    for operation in operations.all where operations.start(of: operation.id) < horizon {
      var target = InstanceKey(operation, names)
      target.client = .none
      guard operation.kind == .write || inUse.contains(Host(target)) else { continue }
      last[Write(target: target, kind: operation.kind, hasFailed: !operation.wasAccepted)] =
        operation.id
    }
    return Array(last.values)
  }
}
