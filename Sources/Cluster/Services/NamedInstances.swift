import Events
package import Primitives

/// The instances whose `ip:port` a line has named, with the time at which each was last in use.
package struct NamedInstances {
  package private(set) var byService: [ServiceID: [InstanceID]] = [:]
  /// The last use in `ticks`, or one of the two marks below, indexed by instance id.
  private var lastUses: ContiguousArray<Int32> = []

  /// The newest instance that was ever named for each service and host, and for each instance the one before it.
  private var newestAtHost = IDHashTable()
  private var previousAtHost: ContiguousArray<InstanceID> = []

  private static let unnamed = Int32.min
  private static let forgotten = Int32.min + 1

  /// A time in units of about a minute.
  private static func ticks(_ moment: Instant) -> Int32 {
    max(forgotten + 1, Int32(clamping: moment.milliseconds >> 16))
  }

  /// Records that a line names an instance, and returns whether it is new.
  mutating func record(_ instance: InstanceID, at moment: Instant, _ names: SymbolTable) -> Bool {
    let index = Int(instance.rawValue)
    if index >= lastUses.count {
      lastUses += repeatElement(Self.unnamed, count: index * 2 + 64 - lastUses.count)
      previousAtHost += repeatElement(.none, count: lastUses.count - previousAtHost.count)
    }
    if lastUses[index] == Self.unnamed {
      let key = names.service(instance).key(with: names.ip(instance))
      previousAtHost[index] = InstanceID(newestAtHost.find(key))
      newestAtHost.set(key, instance.rawValue)
    }
    let isNew = lastUses[index] <= Self.forgotten
    lastUses[index] = Self.ticks(moment)
    if isNew { byService[names.service(instance), default: []].append(instance) }
    return isNew
  }

  /// The instances of a service at a host, in the order in which they were named.
  package func of(_ service: ServiceID, at host: NameID) -> [InstanceID] {
    var found: [InstanceID] = []
    var instance = host.isNone ? .none : InstanceID(newestAtHost.find(service.key(with: host)))
    while !instance.isNone {
      if !isForgotten(instance) { found.append(instance) }
      instance = previousAtHost[Int(instance.rawValue)]
    }
    return found.count > 1 ? found.reversed() : found
  }

  /// The instance of a service at a host, if exactly one was named.
  package func only(_ service: ServiceID, at host: NameID) -> InstanceID? {
    let all = of(service, at: host)
    return all.count == 1 ? all.first : nil
  }

  func isForgotten(_ instance: InstanceID) -> Bool {
    Int(instance.rawValue) < lastUses.count && lastUses[Int(instance.rawValue)] == Self.forgotten
  }

  /// Removes and returns the instances of a service that were last used before `horizon`.
  ///
  /// Those for which `isInUse` holds count as used at `now`.
  mutating func forget(
    of service: ServiceID, before horizon: Instant, now: Instant, isInUse: (InstanceID) -> Bool
  ) -> [InstanceID] {
    let all = byService[service] ?? []
    for instance in all {
      let index = Int(instance.rawValue)
      if isInUse(instance) { lastUses[index] = Self.ticks(now) }
      if lastUses[index] < Self.ticks(horizon) { lastUses[index] = Self.forgotten }
    }
    let kept = all.filter { !isForgotten($0) }
    byService[service] = kept.isEmpty ? nil : kept
    return all.filter(isForgotten)
  }
}
