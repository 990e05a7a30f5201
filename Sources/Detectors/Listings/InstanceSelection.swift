import Cluster
import Events
import Primitives

/// The instances of one service that get a record.
struct InstanceSelection {
  let service: ServiceID
  var drawn: [InstanceKey] = []
  var askedLives: [ProviderLife] = []
  var askedKeys: [InstanceKey] = []
  var unusualSites: [ProviderLives.Site] = []
  /// The requests that failed, that a node applied late, or that were undone.
  var requests: [OperationResult] = []
  /// The rows for the instances that a batch added; no line has their addresses.
  var batchRows: [WrongListing] = []

  /// Changes when an instance is added.
  var fingerprint: Int {
    let others = [askedLives.count, askedKeys.count, requests.count, batchRows.count]
    return ([drawn.hashValue, unusualSites.hashValue] + others).hashValue
  }

  /// The selections of all services that have one, sorted by name; ids depend on the reading order.
  static func all(in source: InstanceRecords, isAsked: ((ServiceID, NameID) -> Bool)?) -> [Self] {
    let (names, lives) = (source.history.cluster.names, source.history.lives)
    var all: [ServiceID: Self] = [:]
    func select(_ service: ServiceID, _ add: (inout Self) -> Void) {
      add(&all[service, default: Self(service: service)])
    }
    for key in source.store.drawnKeys(names) { select(key.service) { $0.drawn.append(key) } }
    if let isAsked {
      for life in lives.lives(where: isAsked) {
        select(life.key.service) { $0.askedLives.append(life) }
      }
      for key in names.allInstances.map({ InstanceKey($0, names) })
      where isAsked(key.service, key.host) {
        select(key.service) { $0.askedKeys.append(key) }
      }
    }
    for (service, sites) in lives.unusualSites() { select(service) { $0.unusualSites = sites } }
    source.results.borrowed.visit { result in
      let isLate = result.deliveries.borrowed.contains { $0.lackedMs > Tolerance.usualSync }
      guard isLate || !result.returns.isEmpty || result.operation.hasFailedToHide else { return }
      select(result.operation.service) { $0.requests.append(result) }
    }
    for row in source.history.rowsOfFailedBatches {
      select(row.key.service) { $0.batchRows.append(row) }
    }
    return Array(all.values).sorted(
      on: { (names.serviceName($0.service), names.group($0.service), names.namespace($0.service)) },
      by: <)
  }
}
