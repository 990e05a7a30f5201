import Primitives

extension ShortAnswerBuilder {
  /// The present state of the instances that the report is narrowed to, if nothing else is said about them.
  func presentStates() -> [RichText] {
    guard let name = facts.askedName, let status = facts.status, facts.operations.isEmpty
    else { return [] }
    let named = facts.subjects(named: name)
    let rows = status.instances.filter { !$0.nodes.isEmpty && named.contains($0.subject) }
    let rest = rows.count - Self.maxNames
    return rows.prefix(Self.maxNames).map { presentState(of: $0, in: status) }
      + (rest > 0 ? [words(WordingStatusTable.moreInstances(count: rest))] : [])
  }

  /// A sentence such as "10.0.1.21:8080 (orders): online on all nodes since 07:44:18".
  private func presentState(of row: ClusterStatus.Row, in status: ClusterStatus) -> RichText {
    let groups = row.nodes.sorted { $0.key < $1.key }.grouped(by: \.value.state)
    let isEverywhere = groups.count == 1 && row.nodes.count > 1 && status.membersWithoutLogs.isEmpty
    let clauses = groups.map { group -> RichText in
      let state = group[0].value.state
      let nodes = isEverywhere ? words(WordingTask.allNodes) : wording.list(group.map(\.key))
      guard let time = time(group.compactMap(\.value.since).max()) else {
        return words(WordingStatusTable.stateOn(nodes: nodes, state: state))
      }
      return words(WordingStatusTable.stateOnSince(nodes: nodes, state: state, time: time))
    }
    return wording.subject(row.subject.short) + words.colon
      + clauses.joined(separator: words.semicolon) + words.stop
  }
}
