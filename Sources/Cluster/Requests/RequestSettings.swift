package import Events
package import Primitives

/// Settings seen in logged requests, which the requests that nacoscope suggests must reuse.
package struct RequestSettings: Sendable {
  /// `server.servlet.context-path` of the naming API; empty for the root.
  package private(set) var contextPath = "/nacos"
  /// True if requests carry a token, or were checked or refused for their permissions.
  package internal(set) var needsLogin = false
  /// By instance id.
  private var weights: ContiguousArray<LoggedWeight> = []
  /// The number of successful updates whose parameters were not logged, and which may have set a weight.
  private var hiddenUpdates: Int32 = 0

  private struct LoggedWeight {
    /// `InstanceWeight.stored` of the latest registration; 0 if none named a weight.
    var registered: Int32 = 0
    /// The same of the latest update, if any, which from 2.0 on overrides later registrations.
    var updated: Int32?
    /// `RequestSettings.hiddenUpdates` at that update.
    var hiddenUpdates: Int32 = 0
  }

  /// The weight of the instance according to the logged requests, and whether no hidden update can have changed it.
  package func weight(of instance: InstanceID) -> (value: InstanceWeight, isCertain: Bool)? {
    guard Int(instance.rawValue) < weights.count else { return nil }
    let logged = weights[Int(instance.rawValue)]
    return InstanceWeight(stored: logged.updated ?? logged.registered).map {
      ($0, logged.hiddenUpdates == hiddenUpdates)
    }
  }

  /// Records that Nacos discarded the values that an operator had set.
  mutating func expireUpdate(of instance: InstanceID) {
    if Int(instance.rawValue) < weights.count { weights[Int(instance.rawValue)].updated = nil }
  }

  /// Records a registration, an update or a removal from an access log.
  mutating func record(_ event: Event, _ names: SymbolTable) {
    if event.flags.contains(.hasToken) || event.status == 401 || event.status == 403 {
      needsLogin = true
    }
    // The console of 3.x has a port and a context path of its own.
    if event.wasAccepted, !event.flags.contains([.v3, .console]) {
      contextPath = event.contextPath.map { $0.isNone ? "" : names.text($0) } ?? "/nacos"
    }
    if event.kind == .update, event.instance.isNone, event.wasAccepted { hiddenUpdates &+= 1 }
    // The console sends the current weight with an offline, so a failed one shows it too.
    guard !event.instance.isNone, event.wasAccepted || event.flags.contains(.disabled) else {
      return
    }
    let resetsWeight = event.kind == .update && !event.isPartial && event.wasAccepted
    guard event.weight != nil || resetsWeight else { return }
    let index = Int(event.instance.rawValue)
    if index >= weights.count {
      weights.append(
        contentsOf: repeatElement(LoggedWeight(), count: 2 * index + 64 - weights.count))
    }
    let stored = event.weight?.stored ?? 0
    if event.kind == .update {
      (weights[index].updated, weights[index].hiddenUpdates) = (stored, hiddenUpdates)
    } else {
      weights[index].registered = stored
    }
  }
}
