import Primitives
import Analysis

// Instance lists often have no time, so they do not become events. Discovery cuts them out of the input
// (`HTTPTranscript`), and `InstanceListMerger` applies them to the finished `ClusterStatus`.

/// Merges instance lists into the state that the logs show.
struct InstanceListMerger {
  /// The part of a list that decided a cell.
  struct Observation {
    var at: Int64?
    var weight: Double?
  }

  private(set) var status: ClusterStatus
  /// The observations by row index and node, for each row of a service that has a list.
  private(set) var observations: [Int: [InputText: Observation]] = [:]
  private let facts: Facts
  /// The time of the last write to an unknown instance, by service; nil stands for an unknown service.
  private let unidentifiedWrites: [InputText?: Int64]

  /// Merges the lists that were taken up to `until` into `logged`, which must have a row for every instance.
  init(_ reader: InstanceListReader, into logged: ClusterStatus, facts: Facts, until: Int64?) {
    (status, self.facts) = (logged, facts)
    let writes = facts.operations.filter { $0.kind == .write }
    unidentifiedWrites = Dictionary(
      writes.map { ($0.subject.service, $0.began ?? .min) }, uniquingKeysWith: max)
    status.nodes += reader.nodes.filter { !logged.nodes.contains($0) }
    status.membersWithoutLogs.removeAll(where: reader.nodes.contains)
    let lists = reader.lists.map(onReferenceClock).filter { list in
      until.map { list.time?.lowerBound ?? .max <= $0 } ?? true
    }
    status.at = status.at ?? lists.compactMap(\.time?.lowerBound).max()
    let rows = Dictionary(grouping: logged.instances.indices) {
      logged.instances[$0].subject.listedService
    }
    for var own in lists.grouped(by: \.service) {
      if own.allSatisfy({ $0.time != nil }) {
        own.sort { $0.time?.upperBound ?? 0 < $1.time?.upperBound ?? 0 }
      }
      for index in addRows(for: own, to: rows[own[0].service] ?? []) { merge(own, intoRow: index) }
    }
    for node in status.nodes {
      let reason = WordingList.noList(node: node).message
      for index in status.instances.indices where status.instances[index].nodes[node] == nil {
        status.instances[index].nodes[node] = .init(state: .unknown, reason: reason)
      }
    }
  }

  /// Corrects the time of a list, or drops it if the time zone of the logs is only assumed.
  private func onReferenceClock(_ list: InstanceList) -> InstanceList {
    var list = list
    let ahead = Int64(facts.nodes.first { $0.id == list.node }?.clock?.appliedMs ?? 0)
    list.time = list.time.map { $0.lowerBound - ahead...$0.upperBound - ahead }
    if facts.nodes.contains(where: { $0.zone.last?.basis == .assumed }) { list.time = nil }
    return list
  }

  /// Adds rows for the instances that only the lists name, and returns all rows of the service.
  private mutating func addRows(for lists: [InstanceList], to logged: [Int]) -> [Int] {
    var rows = logged
    let known = logged.compactMap { status.instances[$0].subject.listedAddress }
    let portless = Dictionary(grouping: logged.filter { status.instances[$0].subject.port == nil })
    {
      status.instances[$0].subject.ip
    }
    let added = Set(lists.filter { !predatesLogs($0) }.flatMap(\.entries.keys)).subtracting(known)
    for addresses in added.sorted(by: { ($0.ip, $0.port) < ($1.ip, $1.port) }).grouped(by: \.ip) {
      if addresses.count == 1, let same = portless[InputText(addresses[0].ip)], same.count == 1 {
        status.instances[same[0]].subject.port = addresses[0].port
        continue
      }
      for address in addresses {
        var row = ClusterStatus.Row()
        row.subject = lists[0].service
        (row.subject.ip, row.subject.port) = (InputText(address.ip), address.port)
        rows.append(status.instances.count)
        status.instances.append(row)
      }
    }
    return rows
  }

  private func predatesLogs(_ list: InstanceList) -> Bool {
    list.time?.upperBound ?? .max < facts.span.from ?? .min
  }

  private mutating func merge(_ lists: [InstanceList], intoRow index: Int) {
    let logged = status.instances[index]
    let entries = lists.map { list in logged.subject.listedAddress.flatMap { list.entries[$0] } }
    let cluster =
      entries.lazy.compactMap { $0?.cluster }.first ?? logged.subject.cluster?.unredacted
    var row = logged
    var seen: [InputText: Observation] = [:]
    for (list, entry) in zip(lists, entries) where !predatesLogs(list) {
      // Without a port, the row may be any of the instances at its IP, or none of them.
      if row.subject.port == nil,
        list.entries.keys.contains(where: { $0.ip == row.subject.ip?.unredacted ?? $0.ip })
      {
        continue
      }
      let version = facts.nodes.first { $0.id == list.node }?.version.flatMap {
        ServerVersion($0.value.unredacted)
      }
      guard let state = entry?.state ?? list.stateIfAbsent(cluster: cluster, version: version)
      else {
        if row.nodes[list.node]?.state.isListed == nil {
          row.nodes[list.node] = Self.unknown(
            list.isOnlyOfDefault(on: version) && !list.isPartial
              ? .onlyDefault(node: list.node, source: list.source)
              : .partial(node: list.node, source: list.source))
        }
        continue
      }
      guard var cell = cell(state, from: list, logged: logged) else { continue }
      if cell.state == .hidden, let earlier = row.nodes[list.node], earlier.state.isListed == false
      {
        cell.state = earlier.state
      }
      row.nodes[list.node] = cell
      guard cell.state != .unknown else { continue }
      seen[list.node] = Observation(at: list.time?.lowerBound, weight: entry?.weight)
      if list.time != nil || logged.weight == nil { row.weight = entry?.weight ?? row.weight }
    }
    row.updateAttention(
      nodes: status.nodes,
      hasZeroWeight: row.weight == 0 || seen.values.contains { $0.weight == 0 })
    (status.instances[index], observations[index]) = (row, seen)
  }

  /// The cell for a state that a list shows; nil if the logs are newer.
  private func cell(_ state: ListingState, from list: InstanceList, logged row: ClusterStatus.Row)
    -> ClusterStatus.Cell?
  {
    var logged = row.nodes[list.node] ?? ClusterStatus.Cell(state: .unknown)
    let changed = [logged.since, row.lastChange?.at].compactMap(\.self).max() ?? .min
    if let time = list.time, time.upperBound < changed { return nil }
    let isNewer = list.time.map { $0.lowerBound >= changed } ?? false
    if logged.state.isListed == state.isListed {
      if isNewer || logged.state == .hidden { logged.state = state }
      if isNewer { logged.isInferred = false }
      return logged
    }
    if logged.state == .unknown,
      hasUnidentifiedWrite(list.service, after: list.time?.upperBound ?? .max)
    {
      return nil
    }
    let deniesLastChange =
      state.isListed == false && [.online, .register].contains(row.lastChange?.kind)
      && !row.nodes.values.contains { $0.state.isListed == false }
      && !hasUnidentifiedWrite(list.service, after: changed)
    guard isNewer || logged.state == .unknown && !deniesLastChange else {
      return Self.unknown(.undated(node: list.node, source: list.source))
    }
    // A list that was taken while the change was under way says nothing about the time after it.
    let settled = changed + Tolerance.usualSync
    if logged.isInferred, list.time?.upperBound ?? .max < settled, status.at ?? .min > settled {
      return Self.unknown(.tooEarly(node: list.node, source: list.source))
    }
    // The state may be older, but it is proved only from the time of the list.
    return ClusterStatus.Cell(
      state: state, since: list.time?.upperBound,
      reason: logged.state == .unknown
        ? nil : WordingList.newerThanLogs(node: list.node, source: list.source).message)
  }

  private func hasUnidentifiedWrite(_ service: Facts.Subject, after time: Int64) -> Bool {
    [service.service, nil].contains { unidentifiedWrites[$0] ?? .min > time }
  }

  private static func unknown(_ reason: WordingList) -> ClusterStatus.Cell {
    ClusterStatus.Cell(state: .unknown, reason: reason.message)
  }
}
