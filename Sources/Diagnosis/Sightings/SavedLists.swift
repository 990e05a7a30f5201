import Events
package import Input
import Primitives

extension Facts {
  /// The facts with the lists, writes and member lists of pasted or saved HTTP responses, up to `until`.
  ///
  /// `status` must have a row for every instance.
  package func applying(_ transcripts: [HTTPTranscript], until: Int64?) -> Facts {
    let logged = LoggedStatus(self)
    let reader = InstanceListReader(transcripts, facts: self, status: logged.status)
    let lists = SavedLists(reader, until: until, logged: logged, facts: self)
    var facts = self
    facts.api = reader.api
    facts.inputProblems += reader.problems
    let troubled = Set(wrongListings.map(\.subject.ip) + unresolvedIssues.map(\.subject.ip))
    for sighting in lists.rows.flatMap(\.sightings) where troubled.contains(sighting.subject.ip) {
      facts.apply(sighting)
    }
    let issues = ListIssues(reader: reader, lists: lists)
    facts.add(issues.all, besides: unresolvedIssues)
    facts.listReadings = issues.readingsWithoutTask
    let memberLists = facts.addMemberLists(transcripts, reader.naming)
    let complete = Set(reader.lists.filter { !$0.isPartial }.map(\.service))
    let isComplete =
      reader.lists.allSatisfy { complete.contains($0.service) }
      && lists.rows.allSatisfy { $0.sightings.count == reader.nodes.count }
    facts.responses = Responses(
      files: transcripts.count, lists: reader.lists.count, writes: reader.writes.count,
      memberLists: memberLists, nodes: reader.nodes.count,
      areComparable: reader.nodes.count > 1 && !lists.rows.isEmpty && isComplete)
    for transcript in transcripts {
      // The rest of a file with log lines is already counted as a log.
      let bytes = Int64(transcript.byteCount - (transcript.remainder?.count ?? 0))
      if transcript.remainder == nil { facts.coverage.files += 1 }
      facts.coverage.bytes += bytes
      facts.coverage.parsed += bytes
    }
    facts.status = lists.status
    return facts
  }
}

/// The sightings in saved lists, and the status that they give.
struct SavedLists {
  private(set) var status: ClusterStatus
  /// The index of each row of a service that has a list, and the last sighting that decided each of its cells.
  private(set) var rows: [(index: Int, sightings: [Sighting])] = []
  /// One for each service; none beside full logs or answers, which say more about the same instances.
  private(set) var readings: [ListReading] = []
  private let logged: LoggedStatus
  private let facts: Facts

  fileprivate init(_ reader: InstanceListReader, until: Int64?, logged: LoggedStatus, facts: Facts)
  {
    self.logged = logged
    self.facts = facts
    status = logged.status
    status.nodes += reader.nodes.filter { !logged.status.nodes.contains($0) }
    status.membersWithoutLogs.removeAll(where: reader.nodes.contains)
    var lists = reader.lists.map(onReferenceClock)
    if let until { lists.removeAll { $0.time?.lowerBound ?? .max > until } }
    status.at = status.at ?? lists.compactMap(\.time?.lowerBound).max()
    let byService = Dictionary(grouping: status.instances.indices) {
      status.instances[$0].subject.listedService
    }
    for var own in lists.grouped(by: \.service) {
      if own.allSatisfy({ $0.time != nil }) {
        own = own.sorted(on: { $0.time?.upperBound ?? 0 }, by: <)
      }
      if !facts.input.isHistory, facts.registry == nil,
        let reading = ListReading(own.filter { !predatesLogs($0) })
      {
        readings.append(reading)
      }
      for index in addRows(for: own, to: byService[own[0].service, default: []]) {
        rows.append((index, apply(own, toRow: index)))
      }
    }
    rows.sort { $0.index < $1.index }
    for index in status.instances.indices {
      status.instances[index].markUnknown(on: status.nodes) { .noList(node: $0) }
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
    let withoutPort = logged.filter { status.instances[$0].subject.port == nil }
    let portless = Dictionary(grouping: withoutPort) { status.instances[$0].subject.ip }
    let added = Set(lists.filter { !predatesLogs($0) }.flatMap(\.entries.keys)).subtracting(known)
    for addresses in added.sorted(by: { ($0.ip, $0.port) < ($1.ip, $1.port) }).grouped(by: \.ip) {
      if addresses.count == 1, let same = portless[InputText(addresses[0].ip)], same.count == 1 {
        status.instances[same[0]].subject.port = addresses[0].port
        continue
      }
      for address in addresses {
        var row = ClusterStatus.Row()
        row.subject = lists[0].service
        row.subject.ip = InputText(address.ip)
        row.subject.port = address.port
        rows.append(status.instances.count)
        status.instances.append(row)
      }
    }
    return rows
  }

  private func predatesLogs(_ list: InstanceList) -> Bool {
    guard let time = list.time else { return false }
    return facts.span.begins(after: time.upperBound)
  }

  private mutating func apply(_ lists: [InstanceList], toRow index: Int) -> [Sighting] {
    let before = status.instances[index]
    let entries = lists.map { list in before.subject.listedAddress.flatMap { list.entries[$0] } }
    let cluster =
      entries.lazy.compactMap { $0?.cluster }.first ?? before.subject.cluster?.unredacted
    var row = before
    var decisive: [InputText: Sighting] = [:]
    for (list, entry) in zip(lists, entries)
    where !predatesLogs(list) && !list.isAmbiguous(about: row.subject) {
      let version = facts.nodes.first { $0.id == list.node }?.serverVersion
      guard let state = entry?.state ?? list.stateIfAbsent(cluster: cluster, version: version)
      else {
        guard row.nodes[list.node]?.state.isListed == nil else { continue }
        var doubt = ClusterStatus.ListDoubt.partial
        if list.isOnlyOfDefault(on: version), !list.isPartial { doubt = .onlyDefault }
        let reason = ClusterStatus.Reason.list(doubt, node: list.node, source: list.source)
        row.nodes[list.node] = .init(state: .unknown, reason: reason)
        continue
      }
      let sighting = Sighting(
        subject: row.subject, node: list.node, state: state, weight: entry?.weight,
        source: .list(list.source, time: list.time))
      guard var cell = logged.cell(after: sighting, in: before) else { continue }
      // A list that only lacks the instance does not undo what an earlier one said about the reason.
      if cell.state == .hidden, let earlier = row.nodes[list.node], earlier.state.isListed == false
      {
        cell.state = earlier.state
      }
      row.nodes[list.node] = cell
      guard cell.state != .unknown else { continue }
      decisive[list.node] = sighting
      if let weight = sighting.weight, list.time != nil || before.weight == nil {
        row.weight = weight
      }
    }
    let weights = [row.weight] + decisive.values.map(\.weight)
    row.updateAttention(nodes: status.nodes, hasZeroWeight: weights.contains(0))
    status.instances[index] = row
    return decisive.sorted { $0.key < $1.key }.map { node, sighting in
      var settled = sighting
      settled.state = row.nodes[node, default: .unknown].state
      return settled
    }
  }
}

extension InstanceList {
  /// Without a port, a row may be any of the instances at its IP, or none of them.
  fileprivate func isAmbiguous(about subject: Facts.Subject) -> Bool {
    guard subject.port == nil else { return false }
    guard let ip = subject.ip?.unredacted else { return !entries.isEmpty }
    return entries.keys.contains { $0.ip == ip }
  }
}

extension ClusterStatus.Row {
  /// Gives an unknown state to each of these nodes that has no cell.
  mutating func markUnknown(
    on all: [InputText], because reason: (InputText) -> ClusterStatus.Reason?
  ) {
    for node in all where nodes[node] == nil {
      nodes[node] = .init(state: .unknown, reason: reason(node))
    }
  }
}
