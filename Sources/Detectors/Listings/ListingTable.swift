package import Cluster
import Events
package import Primitives

/// Every delivery and wrong listing of the instances that are not routine or were asked about.
package final class ListingTable {
  typealias Place = InstanceRecords.Place

  package let source: InstanceRecords
  package let history: ClusterHistory
  /// In order of start time.
  package let rows: [WrongListing]
  /// The number of further rows, which only repeat later ones.
  package let omittedRowCount: Int
  /// In order of start time.
  let drops: [DroppedInstance]
  /// The services that have no healthy instance at the end without the dropped ones.
  let emptiedServices: Set<ServiceID>
  /// The registrations and departures that some node did not show in the usual time.
  let changes: [ProviderChange]
  /// Deliveries and returns recomputed from each instance's full history, by request id.
  let deliveries: [Int: [Delivery]]
  let returns: [Int: [Return]]

  /// Sorted by name.
  private let drawable: [ServiceListings.Drawable]

  var cluster: ClusterState { history.cluster }

  /// Judges each service by itself, so the result is the same with any number of threads.
  ///
  /// Several threads need a finished cluster state. `isAsked` selects services and hosts whose instances all get a record.
  /// With a `cache`, one thread judges the services that have changed.
  package init(
    _ source: InstanceRecords, isAsked: ((ServiceID, NameID) -> Bool)? = nil, threads: Int = 1,
    cache: ListingCache? = nil
  ) {
    (self.source, history) = (source, source.history)
    let selections = InstanceSelection.all(in: source, isAsked: isAsked)
    let helperCount = min(threads, selections.count) - 1
    let sources = [source] + (0..<max(0, helperCount)).map { _ in source.detached() }
    let judges = sources.map { ServiceJudge($0).judge }
    let services =
      cache?.listings(of: selections, in: source.history, judge: judges[0])
      ?? selections.map(spreadOver: judges)
    let lists = services.map(\.rows) + services.map(\.batchRows)
    let places = lists.indices.flatMap { list in
      lists[list].indices.map { (from: lists[list][$0].from, list: list, index: $0) }
    }
    rows = places.sorted { $0.from < $1.from }.map { lists[$0.list][$0.index] }
    omittedRowCount = services.reduce(0) { $0 + $1.omittedRowCount }
    drops = services.flatMap(\.drops).sorted(on: { $0.since }, by: <)
    emptiedServices = Set(services.filter(\.isEmptied).map(\.service))
    changes = services.flatMap(\.changes)
    deliveries = Dictionary(firstOf: services.flatMap { $0.deliveries.map { ($0, $1) } })
    returns = Dictionary(firstOf: services.flatMap { $0.returns.map { ($0, $1) } })
    drawable = services.flatMap(\.drawable)
  }

  /// The records of the drawn instances and of those in `keys` that have a row, sorted by name.
  ///
  /// The others are built again, because the records of a day with faults take more memory than its report.
  package func records(drawnOrIn keys: Set<InstanceKey>) -> [InstanceRecord] {
    drawable.compactMap { instance in
      switch instance {
      case .drawn(let record): return record
      case .wrong(let key, let site):
        guard keys.contains(key) else { return nil }
        let life = site.flatMap { history.lives.lives(at: $0).first { $0.key == key } }
        return source.record(of: key, life ?? history.lives.life(of: key))
      }
    }
  }

  /// Calls `body` for each registration and departure without a request; routine ones only if they can be over `limitMs` late.
  package func eachChange(over limitMs: Int64 = 0, _ body: (ProviderChange) -> Void) {
    changes.borrowed.visit(body)
    history.failedBatches.forEach(body)
    history.eachRoutineChange(
      minDelayMs: max(0, limitMs - Tolerance.listWindow.lowerBound),
      except: Set(changes.borrowed.map { $0.line.ref }), body)
  }

  func place(_ subject: Finding.Subject) -> Place { source.place(subject) }
}
