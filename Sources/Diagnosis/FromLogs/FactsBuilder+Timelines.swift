import Analysis
import Detectors
package import Primitives

// The histories of instances, and their wrong listings.
extension FactsBuilder {
  /// Selects the services and hosts that `askedNames` stand for.
  package var isAsked: ((ServiceID, NameID) -> Bool)? {
    guard let word = askedNames.last else { return nil }
    let names = clusterState.names
    return { service, host in
      let (name, ip) = (names.serviceName(service), names.text(host))
      return word == name || word == "\(names.group(service))@@\(name)" || word == ip
        || word.hasPrefix("\(ip):") || word.hasPrefix("[\(ip)]:")
    }
  }

  /// The rows to report, each with the index of its finding.
  func shownRows(of table: ListingTable, _ findings: [Finding]) -> [(
    row: WrongListing, finding: Int?
  )] {
    guard comparesNodes else { return [] }
    return zip(table.rows, table.reporters(among: findings)).filter { row, finding in
      let end = row.to ?? .distantFuture
      let isSelected =
        finding != nil || !row.operations.isEmpty && (selection.hasAllRules || row.to == nil)
      return isSelected && selection.includes(from: row.from, to: end) && end >= retention.horizon
    }
  }

  func wrongListings(
    _ rows: [(row: WrongListing, finding: Int?)], of table: ListingTable,
    _ findings: [Facts.Finding], _ problems: [NodeProblem]
  ) -> [Facts.WrongListing] {
    let problems = NodeProblemIndex(problems)
    let lags = Dictionary(
      firstOf: facts.operations.borrowed.filter { $0.hasLag }.map { ($0.id, $0.effects) })
    let subscribers = Dictionary(
      uniqueKeysWithValues: Set(rows.borrowed.map { $0.row.subscribers }).map {
        ($0, $0.compactMap(name).sorted())
      })
    var subjects: [InstanceKey: Facts.Subject] = [:]
    return rows.map { row, finding in
      let instance = subjects[row.key] ?? subject(of: row.key)
      subjects[row.key] = instance
      var made = Facts.WrongListing(
        row, instance, on: node(row.node) ?? "", at: table.history.moment)
      made.operations = row.operations.map { clusterState.operations[$0] }.map {
        id(of: $0, subject(Finding.Subject($0)))
      }
      let lagCause = made.operations.first.flatMap { lags[$0] }?.first { $0.node == made.node }?
        .lag?.cause
      made.cause = lagCause ?? row.cause(among: problems).map { facts.nodeProblems[$0].id }
      (made.finding, made.evidence) = (
        finding.map { findings.borrowed.withElement(at: $0) { $0.id } }, evidence.ids(row.evidence)
      )
      made.subscribers = subscribers[row.subscribers] ?? []
      return made
    }
  }

  /// The histories to draw: the archived ones, and as many again of those with a wrong listing.
  ///
  /// With `--since` or `--until`, only those that were asked for, that `calls` went to, or that changed in that time.
  func drawnRecords(of table: ListingTable, _ rows: [WrongListing], _ calls: [FailedCalls])
    -> [InstanceRecord]
  {
    let wrong = Set(rows.reversed().map(\.key).distinct.prefix(HistoryArchive.maxCount))
    let all = table.records.filter {
      $0.key.client.isNone && !$0.key.host.isNone && ($0.isArchived || wrong.contains($0.key))
    }
    .map { record in
      var drawn = record
      drawn.tracks = table.history.withAllAbsences(record.tracks)
      return drawn
    }
    guard selection.hasTimeRange else { return all }
    let called = Dictionary(grouping: calls) { clusterState.names.ip($0.instance) }
    let isAsked = isAsked
    return all.filter { one in
      if one.filterIndex != nil || wrong.contains(one.key)
        || isAsked?(one.key.service, one.key.host) == true
      {
        return true
      }
      return called[one.key.host]?.contains { $0.service == one.key.service } == true
        || one.tracks.contains {
          $0.steps.dropFirst().contains { selection.includes(from: $0.from, to: $0.from) }
        }
    }
  }

  func addInstances(of finding: Finding, to made: inout Facts.Finding) {
    made.instances = finding.instances.map {
      Facts.AffectedInstance(
        subject: subject(of: $0.key),
        period: Facts.Interval(from: $0.from.milliseconds, to: $0.to?.milliseconds))
    }
    made.emptyServices = finding.emptyServices.map { subject($0, .none, .none, persistent: nil) }
  }

  private func subject(of key: InstanceKey) -> Facts.Subject {
    let names = clusterState.names
    let instance = key.address.isNone ? nil : names.knownInstance(key.service, key.address)
    var made = subject(key.service, instance ?? .none, key.client, persistent: nil)
    made.ip = name(key.host)
    if instance == nil, !key.address.isNone { made.port = names.port(key.address) }
    return made
  }

  func timeline(_ record: InstanceRecord, _ history: ClusterHistory) -> Facts.Timeline {
    var made = Facts.Timeline(subject: subject(of: record.key), trace: record.filterIndex)
    made.nodes = zip(clusterState.servers, record.tracks).map { node, track in
      Facts.Timeline.NodeHistory(
        node: self.node(node) ?? "", periods: periods(of: track))
    }
    made.removalPeriods = record.removals.map { _, period in
      Facts.Interval(
        from: period.lowerBound.milliseconds,
        to: period.upperBound == .distantFuture ? nil : period.upperBound.milliseconds)
    }
    if !askedNames.isEmpty || record.filterIndex != nil {
      made.nodesNotShown = nodes(record.nodesNotShown(history))
      made.events = record.events.map(Facts.Timeline.Event.init)
    }
    return made
  }

  func usualDelayMs(on node: NodeID) -> Int64 {
    Tolerance(isV1: clusterState.state(of: node).isV1(at: clusterState.now)).lag
  }

  private func periods(of track: ListingTrack) -> [Facts.Timeline.VisibilityPeriod] {
    var periods: [Facts.Timeline.VisibilityPeriod] = []
    for (index, step) in track.steps.enumerated() {
      let end = track.end(of: index)
      let to = end == .distantFuture ? nil : end.milliseconds
      let reason = step.state == .unknown ? step.reason.map(Facts.Timeline.Doubt.init) : nil
      if let last = periods.indices.last, periods[last].state == .init(step.state),
        periods[last].reason == reason
      {
        periods[last].to = to
        continue
      }
      periods.append(
        Facts.Timeline.VisibilityPeriod(
          from: index == 0 ? nil : step.from.milliseconds, to: to, state: .init(step.state),
          reason: reason,

          evidence: evidence.ids(step.evidence)))
    }
    return periods
  }

}
