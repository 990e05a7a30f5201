import Analysis
import Primitives
import Detectors

/// Derives tasks from instance lists that differ, and from pasted writes that no list confirms.
struct InstanceListIssues {
  let reader: InstanceListReader
  let merger: InstanceListMerger

  var all: [Facts.UnresolvedIssue] {
    merger.observations.sorted { $0.key < $1.key }.compactMap {
      difference(in: merger.status.instances[$0.key], $0.value)
    } + reader.writes.grouped(by: Self.subject).compactMap(\.last).compactMap(unconfirmed)
      + reader.lists.filter(\.isProtected).grouped(by: \.service).map(protected)
  }

  private func protected(_ lists: [InstanceList]) -> Facts.UnresolvedIssue {
    let (service, nodes) = (lists[0].service, lists.map(\.node).distinct)
    var issue = Facts.UnresolvedIssue.protected(service, on: nodes)
    issue.text =
      WordingList.protected(nodes: NameList(nodes), subject: service.service ?? "?").message
    issue.advice = [WordingList.checkRealHealth.message]
    return issue
  }

  private func difference(
    in row: ClusterStatus.Row, _ seen: [InputText: InstanceListMerger.Observation]
  ) -> Facts.UnresolvedIssue? {
    guard !seen.isEmpty else { return nil }
    let listing = merger.status.nodes.filter { row.nodes[$0]?.state.isListed == true }
    let others = merger.status.nodes.filter { row.nodes[$0]?.state.isListed == false }
    var issue = Facts.UnresolvedIssue.listsDiffer(
      about: row.subject, listedBy: listing, notBy: others, askedAt: seen.mapValues(\.at))
    let subject = Self.name(row.subject)
    guard !listing.isEmpty, !others.isEmpty else {
      let asked = listing.filter { seen[$0] != nil }
      let byHealth = asked.grouped { row.nodes[$0]?.state }
      let groups = byHealth.count > 1 ? byHealth : asked.grouped { seen[$0]?.weight }
      guard groups.count > 1 else { return nil }
      let (nodes, rest) = (NameList(groups[0]), NameList(Array(groups.dropFirst().joined())))
      let text: WordingList =
        byHealth.count > 1
        ? .healthDiffers(nodes: nodes, others: rest, subject: subject)
        : .weightDiffers(nodes: nodes, others: rest, subject: subject)
      issue.text = text.message
      issue.advice = [WordingList.findCause.message]
      return issue
    }
    let (nodes, rest) = (NameList(listing), NameList(others))
    let isOffline = others.allSatisfy { row.nodes[$0]?.state == .offline }
    let text: WordingList =
      isOffline
      ? .offlineOnSome(nodes: nodes, others: rest, subject: subject)
      : .listedBySome(nodes: nodes, others: rest, subject: subject)
    issue.text = text.message
    issue.advice = [(issue.isCertain ? WordingList.findCause : .askTogether).message]
    return issue
  }

  /// The task for a write that was not refused, unless all nodes show its result.
  private func unconfirmed(_ write: InstanceRequest) -> Facts.UnresolvedIssue? {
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
        $0.stateIfAbsent(cluster: write["clusterName"] ?? "DEFAULT", version: nil)?.isListed
      }
    guard states.isEmpty || states.contains(where: { $0 != shouldBeListed }) else { return nil }
    let mayReturn = isDelete && write["ephemeral"] != "false"
    let answer = write.isAnswered ? WordingList.answeredOK : .answerMissing
    let command = reader.command.text(for: subject, addresses: [InputText(write.host)])
    let name = Self.name(subject)
    let text: WordingList =
      mayReturn
      ? .deleteAccepted(answer: answer, subject: name)
      : .writeAccepted(answer: answer, subject: name)
    return Facts.UnresolvedIssue(
      kind: .unconfirmed, reason: .unknown, subject: subject,
      text: text.message,
      advice: [(mayReturn ? WordingList.stopOrDisable : .compareLists).message], command: command)
  }

  private static func subject(of write: InstanceRequest) -> Facts.Subject {
    var subject = write.service
    (subject.ip, subject.port) = (
      write["ip"].map { InputText($0) }, write["port"].flatMap { Int($0) }
    )
    return subject
  }

  private static func name(_ subject: Facts.Subject) -> Message {
    guard let address = subject.address else { return WordingList.someInstance.message }
    return subject.service.map { ("\(address) (\($0))" as InputText).message } ?? address.message
  }
}
