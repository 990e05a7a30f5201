import Detectors
package import Primitives

extension ClusterStatus.Row {
  /// The groups of a table of instances, from top to bottom.
  package enum Rank: Comparable {
    case disputed, needsAttention
    /// Some node's state is unknown, and nothing else is remarkable.
    case onlyUnknown
    case ordinary
  }

  package var rank: Rank {
    if hasDisagreement { return .disputed }
    guard nodes.values.contains(where: { $0.state == .unknown }) else {
      return needsAttention ? .needsAttention : .ordinary
    }
    // Whoever took an instance out of service needs to see that the result is unknown.
    if [.offline, .deregister].contains(lastChange?.kind) || weight == 0 { return .needsAttention }
    let states = Set(nodes.values.map(\.state) + consumers.values.map(\.state))
    return states.isDisjoint(with: [.offline, .unhealthy, .hidden]) ? .onlyUnknown : .needsAttention
  }

  /// The cells of the nodes, then those of the consumers, each sorted by name.
  package var cells: [(name: InputText, cell: ClusterStatus.Cell)] {
    [nodes, consumers].flatMap { $0.sorted { $0.key < $1.key }.map { ($0.key, $0.value) } }
  }

  /// The nodes and consumers whose state matches.
  package func names(where matches: (ClusterStatus.State) -> Bool) -> [InputText] {
    cells.filter { matches($0.cell.state) }.map(\.name)
  }
}

extension [ClusterStatus.Row] {
  /// The rows by rank and then by name, so that a change to one row does not reorder the others.
  package var ranked: Self { sorted(on: \.subject.order, by: <).sorted(on: \.rank, by: <) }
}

extension ClusterStatus {
  /// The status as a table shows it: ranked, and with rows that are only unknown counted unless the query asks for them.
  package func tabulated(for query: StatusQuery) -> ClusterStatus {
    var status = self
    status.instances = instances.filter { query.listsEveryMatch || $0.rank != .onlyUnknown }.ranked
    status.unknownCount += instances.count - status.instances.count
    return status
  }
}
