import Analysis
import Detectors

/// Derives tasks from instance lists that differ, and from pasted writes that no list confirms.
struct InstanceListIssues {
  let reader: InstanceListReader
  let merger: InstanceListMerger

  /// Lists that were taken further apart than this may differ because the instance changed in between.
  private static let maxSpreadMs: Int64 = 60_000

  var all: [Report.UnresolvedIssue] {
    merger.observations.sorted { $0.key < $1.key }.compactMap {
      difference(in: merger.status.instances[$0.key], $0.value)
    } + reader.writes.grouped(by: Self.subject).compactMap(\.last).compactMap(unconfirmed)
      + reader.lists.filter(\.isProtected).grouped(by: \.service).map(protected)
  }

  private func protected(_ lists: [InstanceList]) -> Report.UnresolvedIssue {
    let (service, nodes) = (lists[0].service, lists.map(\.node).distinct)
    let places = ["subject": Report.Text(service.service ?? "?"), "nodes": Wording.list(nodes)]
    return Report.UnresolvedIssue(
      kind: .protected, isCertain: true, subject: service, nodes: nodes,
      text: WordingList.protected.filled(places), advice: [WordingList.checkRealHealth.text])
  }

  private func difference(
    in row: ClusterStatus.Row, _ seen: [String: InstanceListMerger.Observation]
  ) -> Report.UnresolvedIssue? {
    guard !seen.isEmpty else { return nil }
    let listing = merger.status.nodes.filter { row.nodes[$0]?.state.isListed == true }
    let others = merger.status.nodes.filter { row.nodes[$0]?.state.isListed == false }
    let times = seen.values.compactMap(\.at).sorted()
    var issue = Report.UnresolvedIssue(
      kind: .listsDiffer, reason: .unknown, subject: row.subject, nodes: listing)
    var places = ["subject": Self.name(row.subject), "nodes": Wording.list(listing)]
    guard !listing.isEmpty, !others.isEmpty else {
      let asked = listing.filter { seen[$0] != nil }
      let byHealth = asked.grouped { row.nodes[$0]?.state }
      let groups = byHealth.count > 1 ? byHealth : asked.grouped { seen[$0]?.weight }
      guard groups.count > 1 else { return nil }
      places["nodes"] = Wording.list(groups[0])
      places["others"] = Wording.list(Array(groups.dropFirst().joined()))
      issue.text = (byHealth.count > 1 ? WordingList.healthDiffers : .weightDiffers).filled(places)
      issue.advice = [WordingList.findCause.text]
      return issue
    }
    places["others"] = Wording.list(others)
    let isOffline = others.allSatisfy { row.nodes[$0]?.state == .offline }
    issue.isCertain =
      [listing, others].allSatisfy { $0.contains { seen[$0] != nil } }
      && (times.last ?? 0) - (times.first ?? 0) <= Self.maxSpreadMs
    issue.text = (isOffline ? WordingList.offlineOnSome : .listedBySome).filled(places)
    issue.advice = [(issue.isCertain ? WordingList.findCause : .askTogether).text]
    return issue
  }

  /// The task for a write that was not refused, unless all nodes show its result.
  private func unconfirmed(_ write: InstanceRequest) -> Report.UnresolvedIssue? {
    let subject = Self.subject(of: write)
    let isDelete = write.method == "DELETE"
    let shouldBeListed = !isDelete && write["enabled"] != "false"
    let row = merger.status.instances.first {
      $0.subject.ip == subject.ip && $0.subject.port == subject.port
        && $0.subject.listedService == subject.listedService
    }
    let states =
      row?.nodes.values.map(\.state.isListed)
      ?? reader.lists.filter { $0.service == subject.listedService }.map {
        $0.stateIfAbsent(cluster: write["clusterName"] ?? "DEFAULT")?.isListed
      }
    guard states.isEmpty || states.contains(where: { $0 != shouldBeListed }) else { return nil }
    let mayReturn = isDelete && write["ephemeral"] != "false"
    let answer = write.isAnswered ? WordingList.answeredOK : .answerMissing
    let command = reader.command.text(for: subject, addresses: [write.host])
    return Report.UnresolvedIssue(
      kind: .unconfirmed, reason: .unknown, subject: subject,
      text: (mayReturn ? WordingList.deleteAccepted : .writeAccepted)
        .filled(["subject": Self.name(subject), "answer": answer.text]),
      advice: [(mayReturn ? WordingList.stopOrDisable : .compareLists).text], command: command)
  }

  private static func subject(of write: InstanceRequest) -> Report.Subject {
    var subject = write.service
    (subject.ip, subject.port) = (write["ip"], write["port"].flatMap { Int($0) })
    return subject
  }

  private static func name(_ subject: Report.Subject) -> Report.Text {
    guard let address = subject.address else { return WordingList.someInstance.text }
    return Report.Text(subject.service.map { "\(address) (\($0))" } ?? address)
  }
}
