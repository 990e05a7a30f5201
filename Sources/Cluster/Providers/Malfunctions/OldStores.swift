package import Events
package import Primitives

/// The second store that 2.0 and 2.1 keep for 1.x, and the periods in which a node listed from it.
package final class OldStores {
  /// A run of one node's lines that say that it is in 1.x mode.
  package struct Period {
    package var first: Citation
    package var last: Citation
    /// Nil while it lasts.
    package var end: Instant?
    /// The contents of the store, by service and address.
    var holdings: [ServiceID: [AddressID: Steps<ProviderLife.Holding>]] = [:]

    package var node: NodeID { first.node }

    /// The time for which the mode may last without being a problem, in ms.
    package var allowedMs: Int64 {
      let hasEmptiedService = holdings.values.contains { addresses in
        !addresses.isEmpty && addresses.values.allSatisfy { $0.last.state == .absent }
      }
      return hasEmptiedService ? Tolerance.harmfulOldMode : Tolerance.oldMode
    }
  }

  /// In time order.
  package private(set) var periods: [Period] = []
  /// The index in `periods` of each node's present one.
  private var open: [NodeID: Int] = [:]
  /// A datum gives only its difference from the last one, also across a restart, so the store is always followed.
  private var present: [NodeID: [InstanceID: ProviderLife.Holding]] = [:]
  /// The services of `present` that a node has not logged since its restart, and so may no longer have.
  private var unloaded: [NodeID: Set<ServiceID>] = [:]

  /// True if some nodes are in 1.x mode, but fewer than all.
  func isUneven(nodeCount: Int) -> Bool { !open.isEmpty && open.count < nodeCount }

  func recordPending(_ event: Event, _ names: SymbolTable) {
    if let index = open[event.node] { return periods[index].last = Citation(event) }
    var period = Period(first: Citation(event), last: Citation(event))
    for (instance, holding) in present[event.node] ?? [:]
    where unloaded[event.node]?.contains(names.service(instance)) != true {
      period.holdings[names.service(instance), default: [:]][names.address(instance)] = Steps(
        holding)
    }
    open[event.node] = periods.count
    periods.append(period)
  }

  /// Ends the node's 1.x mode at `moment` or, without one, at its last line about it.
  func end(on node: NodeID, at moment: Instant? = nil) {
    if let index = open.removeValue(forKey: node) {
      periods[index].end = moment ?? periods[index].last.at
    }
  }

  func recordRestart(of node: NodeID, _ names: SymbolTable) {
    unloaded[node] = present[node].map { Set($0.keys.map { names.service($0) }) }
  }

  /// Records that a node has logged a list of a service, which has the instances of its last one unless it says otherwise.
  func recordList(_ event: Event, _ names: SymbolTable) {
    guard unloaded[event.node]?.remove(event.service) != nil else { return }
    if event.isFromFirstDatum {
      present[event.node] = present[event.node]?.filter { names.service($0.key) != event.service }
    }
    guard let index = open[event.node] else { return }
    for (instance, holding) in present[event.node] ?? [:]
    where names.service(instance) == event.service {
      periods[index].holdings[event.service, default: [:]][
        names.address(instance), default: Steps(.init(state: .absent))
      ].set(holding, from: event.at)
    }
  }

  func recordDatum(_ event: Event, _ names: SymbolTable) {
    guard !event.instance.isNone else { return }
    recordList(event, names)
    let isHeld = event.kind != .datumRemoved
    let holding = ProviderLife.Holding(
      state: isHeld ? .held : .absent, isEnabled: isHeld ? event.kind != .datumDisabled : nil,
      line: Citation(event))
    present[event.node, default: [:]][event.instance] = isHeld ? holding : nil
    guard let index = open[event.node] else { return }
    periods[index].holdings[event.service, default: [:]][
      names.address(event.instance), default: Steps(.init(state: .absent))
    ].set(holding, from: event.at)
  }

  func forget(before horizon: Instant) {
    for index in periods.indices {
      let isOver = periods[index].end ?? horizon < horizon
      periods[index].holdings =
        isOver
        ? [:]
        : periods[index].holdings.mapValues {
          $0.filter { $1.last.state == .held || $1.last.line?.at ?? horizon >= horizon }
        }
    }
  }
}
