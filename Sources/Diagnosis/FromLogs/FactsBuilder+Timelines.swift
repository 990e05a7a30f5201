import Cluster
import Detectors
import Events
package import Primitives

// The histories of instances, and their wrong listings.
extension FactsBuilder {
  /// Selects the services and hosts that `askedNames` stand for.
  package var isAsked: ((ServiceID, NameID) -> Bool)? {
    guard let word = askedNames.last else { return nil }
    let names = cluster.names
    return { service, host in
      let name = names.serviceName(service)
      if word == name || word == "\(names.group(service))@@\(name)" { return true }
      let ip = names.text(host)
      return word == ip || word.hasPrefix("\(ip):") || word.hasPrefix("[\(ip)]:")
    }
  }

  /// The rows to report, each with the index of its finding.
  func shownRows(of table: ListingTable, _ findings: [Finding]) -> [ShownRow] {
    guard comparesNodes else { return [] }
    func isShown(_ row: WrongListing, finding: Int?) -> Bool {
      guard selection.includes(from: row.from, to: row.end), row.end >= retention.horizon else {
        return false
      }
      if finding != nil { return true }
      return !row.operations.isEmpty && (selection.hasAllRules || row.to == nil)
    }
    return table.reporters(among: findings).enumerated().compactMap { row, finding in
      table.rows.borrowed.withElement(at: row) { isShown($0, finding: finding) }
        ? (row, finding) : nil
    }
  }

  func wrongListings(_ shown: [ShownRow], of table: ListingTable, _ problems: NodeProblemIndex)
    -> [Facts.WrongListing]
  {
    let (rows, moment) = (table.rows, table.history.moment)
    let overdue = Dictionary(
      firstOf: facts.operations.borrowed.filter { $0.isOverdue }.map { ($0.id, $0.deliveries) })
    let subscribers = Dictionary(
      uniqueKeysWithValues: Set(shown.map { rows[$0.row].subscribers }).map {
        ($0, $0.compactMap(name).sorted())
      })
    var subjects: [InstanceKey: Facts.Subject] = [:]
    func convert(_ row: WrongListing, finding: Int?) -> Facts.WrongListing {
      let instance = subjects[row.key] ?? subject(of: row.key)
      subjects[row.key] = instance
      var made = Facts.WrongListing(row, instance, on: nodeName(row.node), at: moment)
      made.operations = row.operations.map { id(of: cluster.operations[$0]) }
      let delivery = made.operations.first.flatMap { overdue[$0] }?.first { $0.node == made.node }
      made.cause = delivery?.cause ?? row.cause(among: problems).map { facts.nodeProblems[$0].id }
      made.finding = finding.map { facts.findings.borrowed.withElement(at: $0) { $0.id } }
      made.evidence = evidence.ids(row.evidence)
      made.subscribers = subscribers[row.subscribers, default: []]
      return made
    }
    return shown.map { row, finding in
      rows.borrowed.withElement(at: row) { convert($0, finding: finding) }
    }
  }

  /// The histories to draw: those that the store has chosen, and as many again of those with a wrong listing.
  ///
  /// With `--since` or `--until`, only those that were asked for, that `calls` went to, or that changed in that time.
  func drawnRecords(of table: ListingTable, _ rows: [ShownRow], _ calls: [FailedCalls])
    -> [InstanceRecord]
  {
    let keys = rows.reversed().map { table.rows[$0.row].key }
    let wrong = Set(keys.distinct.prefix(ListingStore.maxCount))
    let all = table.records(drawnOrIn: wrong).map { record in
      var drawn = record
      drawn.tracks = table.history.withAllAbsences(record.tracks)
      return drawn
    }
    guard selection.hasTimeRange else { return all }
    let called = Dictionary(grouping: calls) { cluster.names.ip($0.instance) }
    let isAsked = isAsked
    return all.filter { record in
      let key = record.key
      let isWanted = record.filterIndex != nil || isAsked?(key.service, key.host) == true
      let wasCalled = called[key.host]?.contains { $0.service == key.service } == true
      if isWanted || wasCalled || wrong.contains(key) { return true }
      return record.tracks.contains { track in
        track.steps.dropFirst().contains { selection.includes(from: $0.from, to: $0.from) }
      }
    }
  }

  func subject(of key: InstanceKey) -> Facts.Subject {
    let names = cluster.names
    let instance = key.address.isNone ? nil : names.knownInstance(key.service, key.address)
    var made = subject(service: key.service, instance: instance ?? .none, client: key.client)
    made.ip = name(key.host)
    if instance == nil, !key.address.isNone { made.port = names.port(key.address) }
    return made
  }

  func timeline(_ record: InstanceRecord, _ history: ClusterHistory, consumers: [ConsumerRecord])
    -> Facts.Timeline
  {
    var made = Facts.Timeline(subject: subject(of: record.key), trace: record.filterIndex)
    made.nodes = zip(cluster.servers, record.tracks).map { node, track in
      Facts.Timeline.NodeHistory(node: nodeName(node), periods: periods(of: track))
    }
    made.consumers = consumers.map { self.history($0, of: record.key.service) }
    made.removalPeriods = record.removals.map { _, period in
      Facts.Interval(from: period.lowerBound.milliseconds, to: period.upperBound.endMs)
    }
    if !askedNames.isEmpty || record.filterIndex != nil {
      made.nodesNotShown = nodes(record.nodesNotShown(history))
      made.events = record.events.map(Facts.Timeline.Event.init)
    }
    return made
  }

  private func periods(of track: ListingTrack) -> [Period] {
    var periods: [Period] = []
    for (index, step) in track.steps.enumerated() {
      var next = Period(to: track.end(of: index).endMs, state: .init(step.state))
      if step.state == .unknown { next.reason = step.reason.map(Facts.Timeline.Doubt.init) }
      if periods.last?.state == next.state, periods.last?.reason == next.reason {
        periods[periods.count - 1].to = next.to
        continue
      }
      if index > 0 { next.from = step.from.milliseconds }
      next.evidence = evidence.ids(step.evidence)
      periods.append(next)
    }
    return periods
  }
}

extension WrongListing {
  var end: Instant { to ?? .distantFuture }
}

extension Instant {
  /// The time as the end of an interval; nil if that is open.
  fileprivate var endMs: Int64? { self == .distantFuture ? nil : milliseconds }
}
