/// Settings seen in logged requests, which the requests that nacoscope suggests must reuse.
package struct RequestSettings: Sendable {
  /// `server.servlet.context-path` of the naming API; empty for the root.
  package private(set) var contextPath = "/nacos"
  /// True if requests carry a token, or were checked or refused for their permissions.
  package internal(set) var needsLogin = false
  /// `InstanceWeight.stored` by instance id; 0 where no request named a weight.
  private var weights: ContiguousArray<Int32> = []

  /// The weight that the latest logged request gave the instance.
  package func weight(of instance: InstanceID) -> InstanceWeight? {
    let index = Int(instance.rawValue)
    return index < weights.count ? InstanceWeight(stored: weights[index]) : nil
  }

  /// Records a registration, an update or a removal from an access log.
  mutating func record(_ event: Event, _ names: SymbolTable) {
    if event.flags.contains(.hasToken) || event.status == 401 || event.status == 403 {
      needsLogin = true
    }
    // The console of 3.x has a port and a context path of its own.
    if event.status < 400, !event.flags.contains([.v3, .console]) {
      contextPath = event.contextPath.map { $0.isNone ? "" : names.text($0) } ?? "/nacos"
    }
    // The console sends the current weight with an offline, so a failed one shows it too.
    guard !event.instance.isNone, event.status < 400 || event.flags.contains(.disabled) else {
      return
    }
    let resetsWeight = event.kind == .update && !event.isPartial && event.status < 400
    guard event.weight != nil || resetsWeight else { return }
    let index = Int(event.instance.rawValue)
    if index >= weights.count {
      weights.append(contentsOf: repeatElement(0, count: 2 * index + 64 - weights.count))
    }
    weights[index] = event.weight?.stored ?? 0
  }
}
