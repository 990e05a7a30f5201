import Primitives

/// The instances whose `ip:port` a line has named, with the time at which each was last in use.
struct NamedInstances {
  private(set) var byService: [ServiceID: [InstanceID]] = [:]
  /// The last use in `ticks`, or one of the two marks below, indexed by instance id.
  private var lastUses: ContiguousArray<Int32> = []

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
    }
    let isNew = lastUses[index] <= Self.forgotten
    lastUses[index] = Self.ticks(moment)
    if isNew { byService[names.service(instance), default: []].append(instance) }
    return isNew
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
