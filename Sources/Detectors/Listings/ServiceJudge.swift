import Cluster
import Events
import Primitives

/// What the records of one service's instances show.
struct ServiceListings {
  /// An instance whose history a report may draw.
  enum Drawable {
    case drawn(InstanceRecord)
    /// Without a site, the key itself finds the life of the provider.
    case wrong(InstanceKey, ProviderLives.Site?)
  }

  let service: ServiceID
  /// Each list is sorted by the name of the instance.
  var rows: [WrongListing] = []
  var batchRows: [WrongListing] = []
  var drops: [DroppedInstance] = []
  var changes: [ProviderChange] = []
  /// Deliveries and returns recomputed from each instance's full history, by request id.
  var deliveries: [Int: [Delivery]] = [:]
  var returns: [Int: [Return]] = [:]
  var drawable: [Drawable] = []
  var omittedRowCount = 0
  /// True if the service has no healthy instance at the end without the dropped ones.
  var isEmptied = false

  /// True if a node still lists an instance wrongly or lacks a change, which time alone makes longer.
  var hasOpen: Bool {
    let all = Array(deliveries.values) + changes.map(\.deliveries)
    return !batchRows.isEmpty || rows.borrowed.contains { $0.to == nil }
      || all.contains { $0.borrowed.contains { $0.isOngoing } }
  }
}

/// Builds the records of a service's instances, and keeps only what follows from them.
///
/// Each thread has its own.
final class ServiceJudge {
  private typealias Built = (record: InstanceRecord, site: ProviderLives.Site?)

  private static let maxFailedLoads = 10

  private let source: InstanceRecords
  private let history: ClusterHistory
  private lazy var extent = ListingExtent(history)

  init(_ source: InstanceRecords) { (self.source, history) = (source, source.history) }

  func judge(_ selection: InstanceSelection) -> ServiceListings {
    history.lives.limitCache()
    let names = history.cluster.names
    let built = records(selection).sorted(
      on: { built in
        let key = built.record.key
        return (names.text(key.host), names.text(key.address), names.text(key.client))
      }, by: <)
    var listings = ServiceListings(service: selection.service)
    var rows: [WrongListing] = []
    var tracks: [InstanceKey: [ListingTrack]] = [:]
    built.borrowed.visit { built in
      var record = built.record
      let completed = record.completeRequests(history)
      listings.deliveries.merge(completed.deliveries) { $1 }
      listings.returns.merge(completed.returns) { $0.contains(where: \.isCertain) ? $0 : $1 }
      let changes = record.providerChanges(history)
      listings.changes += changes
      var own = record.wrongListings(changes, history)
      listings.omittedRowCount += Self.removeOldRepeats(from: &own)
      rows += own
      if let drop = DroppedInstance(built.record, history) { listings.drops.append(drop) }
      guard let life = built.record.life else { return }
      if tracks[life.key] == nil { tracks[life.key] = built.record.tracks }
    }
    rows = Self.withoutSecondViews(rows)
    let wrongKeys = Set(rows.borrowed.map { $0.key })
    built.borrowed.visit { record, site in
      guard record.key.client.isNone, !record.key.host.isNone else { return }
      if record.isDrawn {
        listings.drawable.append(.drawn(record))
      } else if wrongKeys.contains(record.key) {
        listings.drawable.append(.wrong(record.key, site))
      }
    }
    rows += selection.batchRows
    extent.add(to: &rows, of: selection.service, tracks: tracks)
    addConnections(to: &rows)
    listings.batchRows = rows.suffix(selection.batchRows.count)
    rows.removeLast(selection.batchRows.count)
    listings.rows = rows
    listings.isEmptied = extent.isEmptied(selection.service, by: listings.drops, tracks: tracks)
    return listings
  }

  private func records(_ selection: InstanceSelection) -> [Built] {
    let lives = history.lives
    var all: [Built] = []
    var keys: Set<InstanceKey> = []
    var judgedRequests: Set<Int> = []
    func append(_ record: InstanceRecord, at site: ProviderLives.Site? = nil) {
      for request in record.requests { judgedRequests.insert(request.operation.id) }
      all.append((record, site))
    }
    func add(
      _ key: InstanceKey, _ life: ProviderLife?, at site: ProviderLives.Site? = nil,
      isDrawn: Bool = false
    ) {
      guard keys.insert(life?.key ?? key).inserted else { return }
      var record = source.record(of: key, life)
      if isDrawn { record.isDrawn = true }
      append(record, at: site)
    }
    for key in selection.drawn { add(key, lives.life(of: key)) }
    for life in selection.askedLives { add(life.key, life, isDrawn: !life.sharesHost) }
    for key in selection.askedKeys { add(key, lives.life(of: key), isDrawn: true) }
    for site in selection.unusualSites {
      lives.lives(at: site).borrowed.visit { life in
        if life.key.service == selection.service { add(life.key, life, at: site) }
      }
    }
    for request in selection.requests where !judgedRequests.contains(request.operation.id) {
      let key = InstanceKey(request.operation, history.cluster.names)
      if key.host.isNone {
        append(source.record(ofTarget: request.operation))
      } else {
        add(key, lives.life(of: key))
      }
    }
    return all
  }

  /// Keeps the rows of one instance for the last starts after which a node never got it, and counts the others.
  ///
  /// If its disconnect is lost, an instance gets such a row at every later start, so that their number grows with the
  /// square of the time.
  private static func removeOldRepeats(from rows: inout [WrongListing]) -> Int {
    let count = rows.count
    guard count > maxFailedLoads else { return 0 }
    let loads = rows.borrowed.indices { $0.mechanism == .notLoaded && $0.isCutShort }
    let old = Set(loads.sorted { rows[$0].from < rows[$1].from }.dropLast(maxFailedLoads))
    if !old.isEmpty { rows = rows.indices.filter { !old.contains($0) }.map { rows[$0] } }
    return count - rows.count
  }

  /// A record without a port repeats the rows of the instance that its requests name.
  private static func withoutSecondViews(_ rows: [WrongListing]) -> [WrongListing] {
    let named = Set(rows.borrowed.map { $0.key.address.isNone ? [] : $0.operations }.joined())
    return rows.borrowed.filter {
      !$0.key.address.isNone || !$0.key.client.isNone || named.isDisjoint(with: $0.operations)
    }
  }

  private func addConnections(to rows: inout [WrongListing]) {
    var provider: (key: InstanceKey, life: ProviderLife?)?
    for index in rows.indices {
      let (key, from) = (rows[index].key, rows[index].from)
      if provider?.key != key { provider = (key, history.lives.life(of: key)) }
      guard let connection = provider?.life?.connections.last else { continue }
      rows[index].connection = (connection, provider?.life?.stages[from].kind == .reconnecting)
    }
  }
}
