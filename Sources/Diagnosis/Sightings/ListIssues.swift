import Detectors
import Events
import Primitives

/// Derives tasks from saved lists that differ or have no instance to call, and from pasted writes that no list confirms.
struct ListIssues {
  private typealias Issue = Facts.UnresolvedIssue

  /// Lists that were taken further apart than this may differ because the instance changed in between, in ms.
  private static let maxSpreadMs = OwnDuration.minutes(1)

  let reader: InstanceListReader
  let lists: SavedLists

  var all: [Facts.UnresolvedIssue] {
    lists.rows.compactMap { difference(in: lists.status.instances[$0.index], $0.sightings) }
      + reader.writes.grouped(by: \.subject).compactMap(\.last).compactMap(unconfirmed)
      + reader.lists.filter(\.isProtected).grouped(by: \.service).map(protected)
      + lists.readings.filter(needsCheck).map(nothingToCall)
  }

  var readingsWithoutTask: [ListReading] {
    lists.readings.filter { $0.isWorthReporting && !needsCheck($0) }
  }

  /// True if a whole list has no instance to call, and no pasted request asked for that.
  private func needsCheck(_ reading: ListReading) -> Bool {
    guard reading.callableCount == 0, !reading.isPartial else { return false }
    let last = reader.writes.last { $0.service.listedService == reading.service }
    return last?.stopsCalls != true
  }

  private func nothingToCall(_ reading: ListReading) -> Issue {
    let obstacles = reading.obstacles.map(\.obstacle)
    let step: Remedy.Step =
      switch obstacles.first {
      case .offline: .enableInstance
      case .zeroWeight: .raiseWeight
      case .unhealthy: obstacles.contains(.persistent) ? .checkProbe : .checkHeartbeats
      case nil, .persistent, .cluster: .compareNames
      }
    return Issue(
      kind: .empty, subject: reading.service, nodes: reading.nodes,
      observation: .nothingToCall(reading), repair: .own(Remedy(step: step)))
  }

  private func protected(_ lists: [InstanceList]) -> Issue {
    Issue(
      kind: .protected, isCertain: true, subject: lists[0].service,
      nodes: lists.map(\.node).distinct,
      observation: .protected, repair: .own(Remedy(step: .checkRealHealth)))
  }

  /// A difference is certain if a list shows each side, rather than a log, and the lists were taken at about the same time.
  private func difference(in row: ClusterStatus.Row, _ sightings: [Sighting]) -> Issue? {
    guard !sightings.isEmpty else { return nil }
    let listing = lists.status.nodes.filter { row.nodes[$0]?.state.isListed == true }
    let others = lists.status.nodes.filter { row.nodes[$0]?.state.isListed == false }
    guard !listing.isEmpty, !others.isEmpty else {
      return attributeDifference(on: listing, sightings).map {
        Issue(
          kind: .listsDiffer, subject: row.subject, nodes: listing, observation: $0,
          repair: .own(Remedy(step: .findCause)))
      }
    }
    let asked = sightings.map(\.node)
    let times = sightings.compactMap(\.at)
    let spread = Facts.Interval(from: times.min(), to: times.max()).durationMs
    let isCertain =
      spread <= Self.maxSpreadMs
      && [listing, others].allSatisfy { $0.contains(where: asked.contains) }
    let isOffline = others.allSatisfy { row.nodes[$0]?.state == .offline }
    return Issue(
      kind: .listsDiffer, isCertain: isCertain, subject: row.subject, nodes: listing,
      observation: .listedBySome(others: others, isOffline: isOffline),
      repair: .own(Remedy(step: isCertain ? .findCause : .askTogether)))
  }

  /// How the nodes that all list an instance differ about its health or else its weight.
  private func attributeDifference(on nodes: [InputText], _ sightings: [Sighting]) -> Issue
    .Observation?
  {
    let asked = nodes.compactMap { node in sightings.first { $0.node == node } }
    let byHealth = asked.grouped(by: \.state).map { $0.map(\.node) }
    if byHealth.count > 1 {
      return .healthDiffers(nodes: byHealth[0], others: Array(byHealth[1...].joined()))
    }
    let byWeight = asked.grouped(by: \.weight).map { $0.map(\.node) }
    guard byWeight.count > 1 else { return nil }
    return .weightDiffers(nodes: byWeight[0], others: Array(byWeight[1...].joined()))
  }

  /// The task for a write that was not refused, unless all nodes show its result.
  private func unconfirmed(_ write: InstanceRequest) -> Issue? {
    let subject = write.subject
    let isDelete = write.method == "DELETE"
    let shouldBeListed = !isDelete && write["enabled"] != "false"
    let states = listedStates(after: write)
    guard states.isEmpty || states.contains(where: { $0 != shouldBeListed }) else { return nil }
    let mayReturn = isDelete && write["ephemeral"] != "false"
    return Issue(
      kind: .unconfirmed, subject: subject,
      observation: .unconfirmedWrite(
        isAnswered: write.isAnswered, mayReturn: mayReturn,
        written: isDelete ? nil : ListReading(write, of: subject)),
      repair: .own(Remedy(step: mayReturn ? .stopOrDisable : .compareLists)),
      request: .list(ListRequest(subject, addresses: [InputText(write.host)], api: reader.api)))
  }

  /// Whether each node lists the instance of a write; nil where that is unknown.
  private func listedStates(after write: InstanceRequest) -> [Bool?] {
    let subject = write.subject
    let row = lists.status.instances.first { row in
      (row.subject.ip, row.subject.port) == (subject.ip, subject.port)
        && row.subject.listedService == subject.listedService
    }
    if let row { return row.nodes.values.map(\.state.isListed) }
    return reader.lists.filter { $0.service == subject.listedService }.map {
      $0.stateIfAbsent(cluster: write["clusterName"] ?? "DEFAULT", version: nil)?.isListed
    }
  }
}

extension InstanceRequest {
  fileprivate var stopsCalls: Bool {
    method == "DELETE" || self["enabled"] == "false" || self["weight"].flatMap(Double.init) == 0
  }

  fileprivate var subject: Facts.Subject {
    var subject = service
    subject.ip = self["ip"].map { InputText($0) }
    subject.port = self["port"].flatMap { Int($0) }
    return subject
  }
}

extension Facts {
  /// The maximum number of tasks from instance lists; `status` shows all differences.
  private static let maxListIssues = 1_000

  /// Adds the issues from saved lists, except for instances about which the logs gave one.
  mutating func add(_ issues: [UnresolvedIssue], besides logged: [UnresolvedIssue]) {
    let covered = Set(logged.map { [$0.subject.service, $0.subject.address] })
    let new = issues.filter { !covered.contains([$0.subject.service, $0.subject.address]) }
    for issue in new.prefix(Self.maxListIssues) { add(issue) }
    recordOmitted(new.count - Self.maxListIssues, from: "open")
  }

  /// A certain difference may instead name the instance of a lag that the logs already show.
  private mutating func add(_ issue: UnresolvedIssue) {
    let same = unresolvedIssues.firstIndex { lag in
      guard lag.isLag, lag.nodes == issue.nodes, lag.subject.port == nil else { return false }
      return [nil, issue.subject.ip].contains(lag.subject.ip)
        && lag.subject.listedService == issue.subject.listedService
    }
    guard let same, issue.isCertain else { return unresolvedIssues.append(issue) }
    unresolvedIssues[same].subject = issue.subject
    unresolvedIssues[same].observation = issue.observation
    unresolvedIssues[same].isCertain = true
  }
}
