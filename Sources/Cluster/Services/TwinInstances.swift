import Events
import Primitives

/// Combines the persistent and the ephemeral instance of one address, which 1.x stores and changes separately.
///
/// Consumers get the address while either is listed, so the views see only the combined state.
struct TwinInstances {
  private struct Pair {
    var ephemeral: ServiceView.Visibility?
    var persistent: ServiceView.Visibility?
    /// True if only naming-event.log shows the instance, so that no datum may show its removal.
    var isAssumed = false

    subscript(isPersistent isPersistent: Bool) -> ServiceView.Visibility? {
      get { isPersistent ? persistent : ephemeral }
      set { if isPersistent { persistent = newValue } else { ephemeral = newValue } }
    }

    var combined: ServiceView.Visibility? { ephemeral == .shown ? .shown : persistent ?? ephemeral }
  }

  private var pairs: [NodeID: [InstanceID: Pair]] = [:]
  /// The addresses that had both instances at once, and still have one.
  private var doubled: Set<InstanceID> = []

  /// Applies a change in a datum, and returns the resulting change of the address, if any.
  mutating func apply(_ change: ServiceObservation.Kind, of event: Event) -> ServiceObservation
    .Kind?
  {
    var pair = pairs[event.node]?[event.instance] ?? Pair()
    let (isPersistent, before) = (event.flags.contains(.persistent), pair.combined)
    pair[isPersistent: isPersistent] =
      change == .datumRemoved ? nil : change == .datumDisabled ? .hidden : .shown
    pairs[event.node, default: [:]][event.instance] = pair.combined == nil ? nil : pair
    guard pair[isPersistent: !isPersistent] != nil else {
      if change == .datumRemoved, !doubled.isEmpty { doubled.remove(event.instance) }
      return change
    }
    doubled.insert(event.instance)
    return pair.combined == before ? nil : pair.combined == .shown ? .datumEnabled : .datumDisabled
  }

  /// Records an instance that a list has after the other one at its address was removed.
  mutating func assume(_ event: Event, isPersistent: Bool) {
    var pair = Pair(isAssumed: true)
    pair[isPersistent: isPersistent] = .shown
    pairs[event.node, default: [:]][event.instance] = pair
    doubled.insert(event.instance)
  }

  /// Forgets an assumed instance that a list no longer has; false if there is none.
  mutating func removeAssumed(_ event: Event) -> Bool {
    guard doubled.contains(event.instance), pairs[event.node]?[event.instance]?.isAssumed == true
    else { return false }
    pairs[event.node]?[event.instance] = nil
    return true
  }

  mutating func removeAll(on node: NodeID) { pairs[node] = nil }

  func isDoubled(_ instance: InstanceID) -> Bool { doubled.contains(instance) }

  /// True if any node lists the persistent, or the ephemeral, instance of an address.
  func lists(_ instance: InstanceID, persistent isPersistent: Bool) -> Bool {
    pairs.values.contains { $0[instance]?[isPersistent: isPersistent] == .shown }
  }
}
